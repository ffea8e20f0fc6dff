"""What ``exec`` sends, and what it prints besides the output of the command."""

import re

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.objects.builders import item

SUMMARY = "Run in Pod shop/web-7d4b9, container mesh-proxy: df -h"


@pytest.fixture
def api(api: StoringApi) -> StoringApi:
    """An API server in which each new request has a plan, and is then denied."""
    api.status = item(phase="Denied")["status"]
    api.status["plan"]["summary"] = SUMMARY
    return api


@pytest.mark.usefixtures("api")
def test_the_pod_and_the_container_are_named_on_standard_error(
    capsys: pytest.CaptureFixture[str],
) -> None:
    invoke(["exec", "deploy/web", "--", "df", "-h"])
    printed = capsys.readouterr()
    assert (printed.out, printed.err.count(SUMMARY)) == ("", 1)


def test_the_option_that_an_error_advises_is_accepted(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    search = ["--", "grep", "-c", "token=expired", "/var/log/app.log"]
    assert invoke(["exec", "deploy/web", *search]) == Exit.REFUSED
    [advised] = re.findall(r"--not-password=\w+", capsys.readouterr().err)
    invoke(["exec", "deploy/web", advised, *search])
    assert [each["spec"]["notPasswords"] for each in api.created] == [["token"]]
