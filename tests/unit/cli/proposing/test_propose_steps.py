"""``propose`` with several steps, and with a rollback."""

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi

SCALE = "kubectl scale deployment/web --replicas=5"


def test_one_action_can_have_a_rollback(api: StoringApi) -> None:
    options = ["--rollback-on-failure", "--observe-for", "0s", "-o", "name"]
    assert invoke(["propose", SCALE, *options]) == Exit.DONE
    spec = {"action": SCALE, "rollbackOnFailure": True, "observeFor": "0s"}
    assert [each["spec"] for each in api.created] == [spec]


def test_the_verification_timeout_can_be_set(api):
    assert invoke(["propose", SCALE, "--verify-timeout", "20m", "-o", "name"]) == Exit.DONE
    assert api.created[0]["spec"] == {"action": SCALE, "verify": {"timeout": "20m"}}


def test_nothing_is_sent_if_a_step_or_an_option_is_rejected(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    rejected = {
        "at most 1h": [SCALE, "--rollback-on-failure", "--observe-for=61m"],
        "--observe-for: ": [SCALE, "--rollback-on-failure", "--observe-for=soon"],
        "password or token": [f"{SCALE} && kubectl set env deploy/web DB_PASSWORD=hunter22"],
    }
    for says, arguments in rejected.items():
        assert invoke(["propose", *arguments]) == Exit.REFUSED
        assert says in capsys.readouterr().err
    assert api.created == []
