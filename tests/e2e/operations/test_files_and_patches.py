"""A file has the risk of the patch with the same effect, whoever has deployed the object."""

import json
import random
from copy import deepcopy

import pytest

from tests.support.cases.objects import apply
from tests.support.cluster.team import condition
from tests.support.objects.workloads import workload

SERVER_SIDE = ("apply", "--server-side")
TOOLS = {
    # The command of kubectl that writes like the tool, its field manager, and the plan's warning.
    "kubectl": (("apply",), "kubectl-client-side-apply", None),
    "kubectl, server-side": (SERVER_SIDE, "kubectl", None),
    "Helm 3": (("create",), "helm", "Helm"),
    "Helm 4": (SERVER_SIDE, "helm", "Helm"),
    "Argo CD": (("apply",), "argocd-controller", "GitOps"),
    "Argo CD, server-side": (SERVER_SIDE, "argocd-controller", "GitOps"),
    "Flux": (SERVER_SIDE, "kustomize-controller", "GitOps"),
    "Flux with Helm": (("create",), "helm-controller", "GitOps"),
}
USUAL = ("Helm 3", "Argo CD, server-side")
CONTAINER = {
    "image": ("example/web:1", "example/web:2", "other/web:1"),
    "resources": tuple({"limits": {"memory": size}} for size in ("512Mi", "64Mi", "1Gi")),
    "securityContext": tuple({"runAsUser": user} for user in (1000, 0, 2000)),
    "envFrom": tuple([{"secretRef": {"name": name}}] for name in ("db", "api")),
}
POD = {"hostPID": (False, True), "automountServiceAccountToken": (False, True)}
EDITS_PER_TOOL = 3


def deployment(name, container, pod):
    body = workload("Deployment", name, replicas=0)
    spec = body["spec"]["template"]["spec"]
    spec["containers"][0] |= container
    spec |= pod
    return body


def edit(name, chance):
    """Return an object, and a copy with a new image and up to two other changed fields."""
    old = {key: chance.choice(values) for key, values in (CONTAINER | POD).items()}
    new = deepcopy(old)
    for key in {"image", *chance.sample(sorted(old), 2)}:
        new[key] = chance.choice([value for value in (CONTAINER | POD)[key] if value != old[key]])
    return [
        deployment(name, {key: fields[key] for key in CONTAINER}, {key: fields[key] for key in POD})
        for fields in (old, new)
    ]


def assessment(status):
    plan = status["plan"]
    changes = [change for change in plan["steps"][0]["changes"] if "spec." in change["field"]]
    warnings = {notice["reason"] for notice in plan.get("notices", ())}
    return status["riskLevel"], plan["riskReasons"], changes, warnings


@pytest.mark.extended
@pytest.mark.parametrize(
    "tool",
    [pytest.param(tool, marks=() if tool in USUAL else pytest.mark.extended) for tool in TOOLS],
)
def test_a_file_has_the_risk_of_the_patch_with_the_same_effect(team, tool):
    command, manager, warning = TOOLS[tool]
    chance = random.Random(tool)
    edits = [edit(f"web-{number}", chance) for number in range(EDITS_PER_TOOL)]
    deployed = json.dumps({"apiVersion": "v1", "kind": "List", "items": [old for old, _ in edits]})
    team.kubectl(*command, f"--field-manager={manager}", "-f-", input=deployed)
    for _, new in edits:
        name = new["metadata"]["name"]
        ways = {
            "patch": {
                "action": f"kubectl patch deploy/{name} -p '{json.dumps({'spec': new['spec']})}'"
            },
            "file": {"operation": apply(new, clientSide=True)},
            "server-side": {"operation": apply(new)},
            "forced": {"operation": apply(new, clientSide=True, forceConflicts=True)},
        }
        for way, spec in ways.items():
            team.propose(f"{name}-{way}", **spec)
        as_patch, *as_files = (assessment(team.planned(f"{name}-{way}")) for way in ways)
        assert as_files == [as_patch] * 3
        assert as_patch[3] == ({warning} if warning else set())
    team.approve(f"{name}-server-side")
    assert condition(team.ended(f"{name}-server-side"), "Executed")["status"] == "True"


def test_a_file_warns_that_the_fields_of_a_server_side_tool_stay(team):
    def with_env(*env):
        return deployment("web", {"env": list(env)}, {})

    url, debug = {"name": "URL", "value": "a"}, {"name": "DEBUG", "value": "1"}
    team.patch("Deployment", "web", with_env(url, debug), form="apply", manager="argocd-controller")
    from_secret = {"name": "URL", "valueFrom": {"secretKeyRef": {"name": "db", "key": "url"}}}
    for name, env in {"omits": [url], "replaces": [from_secret, debug]}.items():
        team.propose(name, operation=apply(with_env(*env), clientSide=True))
    advice = "argocd-controller has applied, and they stay. To remove them, propose kubectl patch."
    assert team.planned("omits")["plan"]["warnings"][0].endswith(advice)
    assert condition(team.ended("replaces"), "Planned")["message"].endswith(advice)
