"""``propose`` for a repair whose incident is in another namespace."""

import json
import shlex

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.objects.builders import incident


def test_the_command_suggested_for_ssh_keeps_the_incident(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("incidents", incident().to_json())
    ssh = "ssh root@db-1 'systemctl restart postgresql; uptime'"
    assert invoke(["propose", "-n", "shop", ssh, "--incident", "inc-2031"]) == Exit.REFUSED
    suggested = shlex.split(capsys.readouterr().err.partition(": kubectl countersign ")[2])
    assert invoke([*suggested, "-o", "json"]) == Exit.DONE
    said = capsys.readouterr()
    created = json.loads(said.out)
    assert (created["metadata"]["namespace"], said.err) == ("bastion", "")
    assert created["spec"]["incident"] == "shop/inc-2031"
    assert created["spec"]["action"] == f"kubectl exec -n bastion bastion-0 -- {ssh}"


@pytest.mark.usefixtures("api")
def test_a_missing_incident_causes_a_warning(capsys: pytest.CaptureFixture[str]) -> None:
    action = "kubectl rollout restart deployment/web"
    assert invoke(["propose", action, "--incident", "inc-7", "-o", "name"]) == Exit.DONE
    assert "warning: There is no incident inc-7 in namespace shop." in capsys.readouterr().err
