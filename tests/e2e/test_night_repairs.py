"""The usual repairs of a night need no approver, as a command or as a file, and nor do their undos.

tests/unit/policy/test_emergency.py has what is not covered.
"""

import json
from copy import deepcopy

import pytest
import yaml

from tests.support.cases.objects import apply
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import delete_policies
from tests.support.cluster.team import temporary_team
from tests.support.objects.workloads import autoscaler, config_map, workload

ALONE = {"groups": ["on-call"]}
TASK = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example/report:1"}]}
REPORT = {
    "apiVersion": "batch/v1",
    "kind": "CronJob",
    "metadata": {"name": "report"},
    "spec": {"schedule": "0 0 31 2 *", "jobTemplate": {"spec": {"template": {"spec": TASK}}}},
}
SUSPEND = """kubectl patch cronjob/report -p '{"spec": {"suspend": true}}'"""


@pytest.fixture
def night(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield OnCall.of(team)
        delete_policies(team)


def deploy(team, *objects, manager="kubectl-client-side-apply"):
    text = json.dumps({"apiVersion": "v1", "kind": "List", "items": objects})
    team.kubectl("apply", f"--field-manager={manager}", "-f-", input=text)


def having(item, container=None, **spec):
    result = deepcopy(item)
    result["spec"] |= spec
    if container:
        result["spec"]["template"]["spec"]["containers"][0] |= container
    return result


@pytest.mark.extended
def test_each_repair_is_covered_as_a_command_and_as_a_file(night):
    team, scaled = night.team, autoscaler("workers", 1, 3)
    api = having(workload("Deployment", "api"), {"envFrom": [{"configMapRef": {"name": "conf"}}]})
    agent = workload("DaemonSet", "agent")
    deploy(
        team,
        api,
        agent,
        config_map("conf", pool="1"),
        REPORT,
        scaled,
        workload("StatefulSet", "db"),
    )
    team.settled("api")
    team.settled("db", kind="StatefulSet")
    [pod] = team.every("Pod", "app=api")
    commands = [
        "kubectl rollout restart deploy/api",
        "kubectl scale deploy/api --replicas=4",
        "kubectl scale deploy/api --replicas=0",
        f"kubectl delete pod {pod['metadata']['name']}",
        "kubectl delete pod db-0",
        "kubectl set resources deploy/api --limits=memory=1Gi",
        "kubectl set env deploy/api QUEUE=orders",
        """kubectl patch configmap/conf -p '{"data": {"pool": "9"}}'""",
        SUSPEND,
        """kubectl patch hpa/workers -p '{"spec": {"maxReplicas": 9}}'""",
        "kubectl set image deploy/api main=example/web:9",
    ]
    files = [
        having(api, replicas=4),
        having(api, {"resources": {"limits": {"memory": "1Gi"}}}),
        having(api, {"env": [{"name": "QUEUE", "value": "orders"}]}),
        having(api, {"image": "example/web:9"}),
        having(agent, {"image": "example/web:9"}),
        config_map("conf", pool="9"),
        having(REPORT, suspend=True),
        having(scaled, maxReplicas=9),
    ]
    specs = [{"action": command} for command in commands]
    specs += ({"operation": apply(file, clientSide=True)} for file in files)
    for number, spec in enumerate(specs):
        assert night.propose(f"r{number}", **spec)["ownApproval"] == ALONE, spec


def helm_release(version):
    labels = {"helm.sh/chart": f"api-{version}.0", "app.kubernetes.io/version": str(version)}
    api = having(workload("Deployment", "api"), {"image": f"example/web:{version}"})
    api["metadata"]["labels"] = labels
    template = api["spec"]["template"]["metadata"]
    template["labels"] = template["labels"] | labels
    template["annotations"] = {"checksum/config": f"0a{version}"}
    return [api]


def kustomize_release(team, folder, version):
    """The real Kustomize chooses the names of the ConfigMap and the Secret."""
    sources = [{"configMapRef": {"name": "conf"}}, {"secretRef": {"name": "db"}}]
    api = having(
        workload("Deployment", "api"), {"image": f"example/web:{version}", "envFrom": sources}
    )
    generators = {
        f"{kind}Generator": [{"name": name, "literals": [f"version={version}"]}]
        for kind, name in (("configMap", "conf"), ("secret", "db"))
    }
    (folder / "api.yaml").write_text(json.dumps(api))
    (folder / "kustomization.yaml").write_text(
        json.dumps({"resources": ["api.yaml"], **generators})
    )
    return list(yaml.safe_load_all(team.cluster.kubectl("kustomize", folder).stdout))


def undo_alone(night, name):
    olga = ("--as=olga", "--as-group=on-call")
    said = People(night.team).run("admin", "undo", name, f"--name=undo-{name}", *olga)
    assert said.status == 0, said.err
    assert night.team.planned(f"undo-{name}")["ownApproval"] == ALONE


@pytest.mark.extended
@pytest.mark.parametrize("tool", ["helm", "kustomize"])
def test_a_return_to_the_previous_release_is_covered_and_so_is_its_undo(night, tool, tmp_path):
    team = night.team
    for version in (1, 2):
        by_helm = tool == "helm"
        objects = helm_release(version) if by_helm else kustomize_release(team, tmp_path, version)
        deploy(team, *objects, manager=tool)
        team.settled("api")
    assert night.repair("back", action="kubectl rollout undo deploy/api")["phase"] == "Succeeded"
    [container] = team.get("Deployment", "api")["spec"]["template"]["spec"]["containers"]
    assert container["image"] == "example/web:1"
    undo_alone(night, "back")


def test_the_undo_of_a_suspension_is_covered_although_resuming_is_not(night):
    night.team.create(REPORT)
    night.repair("suspend", action=SUSPEND)
    undo_alone(night, "suspend")
    resume = night.propose("resume", action=SUSPEND.replace("true", "false"))
    assert "spec.suspend" in resume["ownApproval"]["whyNot"]
