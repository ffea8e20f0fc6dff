"""`helm --wait` for a chart that contains a request."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.cluster.caller import request_object
from tests.support.eventually import eventually
from tests.support.services.helm import Helm

SCALE = "kubectl scale deployment/web --replicas=2"


@pytest.fixture
def install(team, tmp_path):
    """Install the chart, or upgrade to it, and wait up to a timeout."""
    team.deploy(replicas=1)
    chart = tmp_path / "gate"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: gate, version: 1.0.0}")
    (chart / "templates/request.yaml").write_text(json.dumps(request_object("gate", action=SCALE)))
    command = ("upgrade", "--install", "gate", str(chart), "-n", team.namespace, "--wait")
    helm = Helm(tmp_path, team.cluster.env)
    return lambda timeout: helm.run(*command, f"--timeout={timeout}", check=False)


def test_helm_waits_for_a_request_that_is_new_or_pending(team, install):
    with team.cluster.operators_stopped():
        assert "InProgress" in install("2s").stderr
        assert team.request("gate")["status"] == {"observedGeneration": -1}
    team.planned("gate")
    assert "InProgress" in install("2s").stderr


@pytest.mark.parametrize(("decision", "status"), [("Approve", 0), ("Deny", 1)])
def test_helm_ends_as_the_request_does(team, install, decision, status):
    with ThreadPoolExecutor() as background:
        helm = background.submit(install, "2m")
        eventually(lambda: team.find("ApprovalRequest", "gate"), what="the request")
        team.planned("gate")
        team.sign("gate", decision=decision)
    assert helm.result().returncode == status, helm.result().stderr
    assert ("Denied by alice" in helm.result().stderr) == (decision == "Deny")
    assert team.get("Deployment", "web")["spec"]["replicas"] == (1 if status else 2)
