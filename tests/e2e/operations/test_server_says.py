"""The API server's responses to a change: approvers see as much as users of kubectl."""

import json
from typing import Any

import pytest

from tests.support.cases.objects import apply
from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import workload

pytestmark = pytest.mark.oldest
REQUEST = "reported"
MISSPELT = {"template": {"spec": {"serviceAccountNam": "ci"}}, "replicas": 2}


def patch(form: str, body: Any) -> dict[str, Any]:
    target = {"kind": "Deployment", "name": "web"}
    return {"type": "Patch", "target": target, "patch": {"type": form, "patch": json.dumps(body)}}


@pytest.mark.parametrize(
    "operation",
    [
        patch("strategic", {"spec": MISSPELT}),
        patch("merge", {"spec": MISSPELT}),
        patch(
            "json",
            [
                {"op": "replace", "path": "/spec/replicas", "value": 2},
                {"op": "add", "path": "/spec/template/spec/serviceAccountNam", "value": "ci"},
            ],
        ),
        apply({**workload("Deployment"), "spec": MISSPELT}),
    ],
    ids=["strategic", "merge", "json", "apply"],
)
def test_a_field_that_the_server_would_drop_is_rejected_and_named(
    team: Team, operation: dict[str, Any]
) -> None:
    team.add(workload("Deployment"))
    team.propose(REQUEST, operation=operation)
    planned = condition(team.ended(REQUEST), "Planned")
    assert planned["reason"] == "Invalid"
    assert "spec.template.spec.serviceAccountNam" in planned["message"]


def test_what_kubectl_would_print_is_in_the_plan_and_changes_no_signature(team: Team) -> None:
    team.add(workload("Deployment"))
    action = "kubectl set resources deployment/web --limits=memory=512m"
    team.propose(REQUEST, action=action)
    [step] = team.planned(REQUEST)["plan"]["steps"]
    [warning] = step["serverWarnings"]
    assert 'fractional byte value "512m" is invalid' in warning
    level = {"pod-security.kubernetes.io/warn": "restricted"}
    team.patch("Namespace", team.namespace, {"metadata": {"labels": level}})
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    assert (status["phase"], status["plan"]["revision"]) == ("Succeeded", 1), status["message"]


def test_ports_that_the_server_will_allocate_are_not_invented(team: Team) -> None:
    ports = [{"port": 80, "name": "http"}]
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}}
    team.create({**service, "spec": {"ports": ports, "selector": {"app": "web"}}})
    action = """kubectl patch service/web --patch='{"spec": {"type": "NodePort"}}'"""
    team.propose(REQUEST, action=action)
    [step] = team.planned(REQUEST)["plan"]["steps"]
    after = {change["field"]: change["after"] for change in step["changes"]}
    assert after["spec.ports[http].nodePort"] == "what the API server allocates"
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    assert status["phase"] == "Succeeded", status["message"]
    assert team.get("Service", "web")["spec"]["ports"][0]["nodePort"] >= 30000


VALUE = "a\tb  c\nSubject: d"


@pytest.mark.parametrize(
    ("name", "action"),
    [
        ("patch", """kubectl patch cm settings -p '{"data": {"a": "a\\tb  c\\nSubject: d"}}'"""),
        ("raw-tab", """kubectl patch cm settings -p '{"data": {"a": "a\tb  c\\nSubject: d"}}'"""),
        ("yaml", "kubectl patch cm settings -p 'data:\n  a: |-\n    a\tb  c\n    Subject: d'"),
    ],
)
def test_a_value_arrives_as_it_was_written(team: Team, name: str, action: str) -> None:
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
    team.create({**settings, "data": {"a": "x"}})
    status = team.executed(name, action=action)
    assert status["phase"] == "Succeeded", status["message"]
    assert team.get("ConfigMap", "settings")["data"] == {"a": VALUE}
