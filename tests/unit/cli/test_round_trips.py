"""How often a command waits for the API server, which matters most if that is far away."""

from contextlib import nullcontext

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands.completion import suggestions
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.distant_api import DistantApi
from tests.support.objects.builders import NOW, RESTART_WEB, incident, item


@pytest.fixture
def api(monkeypatch: pytest.MonkeyPatch) -> DistantApi:
    """An API server with a Pending request, which succeeds as soon as it is watched."""
    api = DistantApi()
    api.put("approvalrequests", item())
    api.watches = [[{"type": "MODIFIED", "object": item(phase="Succeeded")}]]
    connection = nullcontext((api, "shop"))
    monkeypatch.setattr("countersign.client.api.connect_as_user", lambda *_, **__: connection)
    monkeypatch.setattr("countersign.timing.clock.ServerClock.now", lambda _: NOW)
    return api


def test_propose_looks_for_duplicates_then_creates_then_watches(api: DistantApi) -> None:
    api.status, api.watches = {}, [[{"type": "MODIFIED", "object": item()}]]
    assert invoke(["propose", RESTART_WEB]) == Exit.DONE
    methods = [[call.method for call in trip] for trip in api.round_trips]
    assert methods == [["GET", "GET", "GET"], ["POST"], ["GET"]]  # One reads the cluster's name.


@pytest.mark.parametrize(
    ("words", "round_trips"),
    [(["list"], 1), (["wait", "scale-web"], 2), (["approve", "scale-web", "-y"], 4)],
)
def test_a_command_needs_few_round_trips(
    api: DistantApi, words: list[str], round_trips: int
) -> None:
    uncounted = item()
    del uncounted["status"]["conditions"][1]
    api.put("approvalrequests", uncounted)
    assert invoke(words) == Exit.DONE
    assert len(api.round_trips) == round_trips


@pytest.mark.parametrize(
    ("phase", "risks"),
    [
        ("Pending", {"medium"}),
        ("Pending", {"low"}),
        ("Executing", {"medium"}),
        ("Succeeded", set()),
    ],
)
def test_show_reads_everything_about_a_request_in_its_second_round_trip(
    api: DistantApi, phase: str, risks: set[str]
) -> None:
    api.risks = risks
    api.put("incidents", incident(name="inc-1").to_json())
    request = item(phase=phase, spec={"incident": "inc-1"})
    request["status"]["plan"]["managedBy"] = ["Argo CD"]
    api.put("approvalrequests", request)
    assert invoke(["show", "scale-web"]) == Exit.DONE
    assert len(api.round_trips) == 2


def test_approve_asks_for_confirmation_after_two_round_trips(
    api: DistantApi, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke(["approve", "scale-web"]) == Exit.REFUSED
    assert "Cannot ask for confirmation" in capsys.readouterr().err
    assert len(api.round_trips) == 2


def test_completion_needs_one_round_trip(api: DistantApi) -> None:
    assert suggestions(["show", ""]) == ["scale-web"]
    assert len(api.round_trips) == 1
