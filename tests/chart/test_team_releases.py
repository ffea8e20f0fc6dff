"""A team's own Helm 4 release can be upgraded after a request has changed and restored it."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.steps import states, steps
from tests.support.cluster.team import temporary_team
from tests.support.objects.manifests import MANIFESTS, documents
from tests.support.objects.workloads import config_map, workload
from tests.support.services.helm import Helm

pytestmark = pytest.mark.extended

ARGS = json.dumps([{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "-v"}])
IMAGE = "kubectl set image deployment/web main=example/web:fix"
REPAIR = (
    IMAGE,
    "kubectl scale deployment/web --replicas=4",
    "kubectl set env deployment/web POOL=9 OLD-",
    "kubectl set resources deployment/web --limits=memory=9Gi",
    f"kubectl patch deployment/web --type=json -p '{ARGS}'",
    "kubectl label deployment/web release=fix --overwrite",
    """kubectl patch configmap/settings -p '{"data": {"level": "fix"}}'""",
)
FAILS = "kubectl wait --for=delete deployment/web --timeout=1s"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def upgrade(team, tmp_path):
    """Install release 1, and return a function that changes every repaired field."""
    helm, chart = Helm(tmp_path, team.cluster.env), tmp_path / "chart"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: web, version: 1.0.0}")

    def upgrade(number, *options, port=8080):
        web = workload("Deployment", replicas=number)
        web["metadata"]["labels"] = {"release": str(number)}
        web["spec"]["template"]["spec"]["containers"][0] |= {
            "image": f"example/web:{number}",
            "args": [f"--release={number}"],
            "env": [{"name": name, "value": str(number)} for name in ("POOL", "OLD")],
            "ports": [{"name": "http", "containerPort": port}],
            "resources": {"limits": {"memory": f"{number}Gi"}},
        }
        for body in (web, config_map("settings", level=str(number))):
            (chart / "templates" / f"{body['kind']}.yaml").write_text(json.dumps(body))
        place = (str(chart), f"--namespace={team.namespace}")
        return helm.run("upgrade", "--install", "web", *place, *options, check=False)

    assert upgrade(1).returncode == 0
    team.settled()
    return upgrade


def test_after_a_rollback(team, upgrade):
    before = team.get("Deployment", "web")["spec"]
    status = team.executed("fix", **steps(*REPAIR, FAILS, rollbackOnFailure=True))
    assert (0, "Succeeded") in states(status, "rollback"), status["message"]
    assert team.get("Deployment", "web")["spec"] == before
    assert upgrade(2).stderr == ""


def test_after_an_undo(team, upgrade):
    spec = steps(*REPAIR, rollbackOnFailure=True, observeFor="1s")
    assert team.executed("fix", **spec)["phase"] == "Succeeded"
    assert People(team).run("agent", "undo", "fix", "--name=back").status == 0
    assert "Helm" not in str(team.planned("back")["plan"].get("warnings"))
    team.approve("back")
    assert team.ended("back")["phase"] == "Succeeded"
    team.propose("again", action=IMAGE, dryRun=True)
    assert "needs --force-conflicts" in str(team.ended("again")["plan"]["warnings"])
    assert upgrade(2).stderr == ""


def test_a_repair_that_stays_needs_what_its_plan_names(team, upgrade):
    assert "needs --force-conflicts" in str(team.executed("fix", action=IMAGE)["plan"]["warnings"])
    team.executed("other", **steps(REPAIR[1], FAILS, rollbackOnFailure=True))
    conflict = upgrade(2).stderr
    assert ".image" in conflict
    assert ".replicas" not in conflict
    assert upgrade(2, "--force-conflicts").returncode == 0
    assert upgrade(3).returncode == 0


def test_a_restored_port_needs_an_upgrade_with_unchanged_values_first(team, upgrade):
    path = "/spec/template/spec/containers/0/ports/0/containerPort"
    patch = json.dumps([{"op": "replace", "path": path, "value": 9090}])
    repair = f"kubectl patch deployment/web --type=json -p '{patch}'"
    status = team.executed("fix", **steps(repair, FAILS, rollbackOnFailure=True))
    assert "can fail, even with --force-conflicts" in str(status["plan"]["warnings"])
    assert upgrade(1).stderr == ""
    assert upgrade(2, port=8081).stderr == ""


@pytest.mark.parametrize("server_side", ["true", "false"], ids=["Helm 4", "as Helm 3"])
def test_the_command_of_the_sample_job_rolls_a_release_back(team, tmp_path, server_side):
    helm, chart = Helm(tmp_path, team.cluster.env), tmp_path / "chart"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: shop, version: 1.0.0}")
    (chart / "templates/all.yaml").write_text(json.dumps(config_map(level="{{ .Values.level }}")))
    release = ("shop", str(chart), f"--namespace={team.namespace}", f"--server-side={server_side}")
    for level in ("good", "bad"):
        helm.run("upgrade", "--install", *release, f"--set=level={level}")
    team.patch("ConfigMap", "settings", {"data": {"level": "repaired"}})

    [job] = documents(MANIFESTS / "samples/helm-rollback.yaml")
    [container] = job["spec"]["template"]["spec"]["containers"]
    helm.run(*container["command"][1:], f"--namespace={team.namespace}")

    assert team.get("ConfigMap", "settings")["data"] == {"level": "good"}
