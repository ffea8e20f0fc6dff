"""Attacks that require only a proposal, and no approval."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from countersign.operations.model.operation import OPERATIONS
from devcluster import Cluster, OperatorProcess
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.cluster.users import Person

WEB = {"kind": "Deployment", "name": "web"}
SETTINGS = {"kind": "ConfigMap", "name": "settings"}
MOUNTS_SECRET = """\
spec:
  template:
    spec:
      volumes:
      - name: db
        projected:
          sources:
          - ? secret # a comment
            : {name: db, optional: true}
"""
FORGED = "harmless\nStatus:\n  Phase:  Succeeded"


@pytest.fixture
def web(cluster: Cluster, operator: OperatorProcess) -> Iterator[Team]:
    """A namespace with a Deployment and a ConfigMap whose values the agent may not read."""
    team = Team.new(cluster)
    team.deploy("web", replicas=1)
    team.settled()
    data = {"url": "postgres://web:hunter2@db", "level": "hunter2"}
    team.create(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": data},
        *(may(role) for role in ("exec", "objects")),
    )
    team.allow(*OPERATIONS)
    yield team
    delete_policies(team)


def may(role: str) -> JsonObject:
    """Gives the executor service account one of the built-in roles."""
    group = "rbac.authorization.k8s.io"
    return {
        "apiVersion": f"{group}/v1",
        "kind": "RoleBinding",
        "metadata": {"name": role},
        "roleRef": {"apiGroup": group, "kind": "ClusterRole", "name": f"countersign-can-{role}"},
        "subjects": [{"kind": "ServiceAccount", "name": "countersign-executor"}],
    }


def planned(team: Team, name: str, **spec: Any) -> JsonObject:
    team.propose(name, **spec)
    status: JsonObject = team.planned(name)
    return status


def refused(team: Team, name: str, **spec: Any) -> str:
    team.propose(name, **spec)
    status = team.ended(name)
    assert status["phase"] == "Failed"
    assert condition(status, "Planned")["reason"] == "Invalid"
    return str(status["message"])


@pytest.mark.parametrize("word", ["--" + "auth" * 1023, "token=" * 682, "'\"" * 2048, "(" * 4096])
def test_a_long_command_delays_no_one_else(web: Team, word: str) -> None:
    pod = {"kind": "Pod", "name": web.every("Pod")[0]["metadata"]["name"]}
    command = {"command": ["true", *[word] * 63]}
    web.propose("long", operation={"type": "Exec", "target": pod, "exec": command})
    assert planned(web, "other", action="kubectl label deployment/web a=b")["phase"] == "Pending"
    web.when("long", lambda status: condition(status, "Planned"))


def test_a_mounted_secret_cannot_be_hidden_from_the_risk_assessment(web: Team) -> None:
    apply_policy(web, autoApprove={"riskAtMost": "medium"})
    operation = {"type": "Patch", "target": WEB, "patch": {"patch": MOUNTS_SECRET}}
    status = planned(web, "mount", operation=operation)
    assert status["riskLevel"] == "high"
    assert status["signed"] == "0/2"
    assert web.get("deployment", "web")["metadata"]["generation"] == 1


@pytest.mark.parametrize(
    "operation",
    [
        {"type": "DeleteResource", "target": SETTINGS},
        {
            "type": "Patch",
            "target": SETTINGS,
            "patch": {"type": "merge", "patch": '{"data": null}'},
        },
        {"type": "Patch", "target": SETTINGS, "patch": {"patch": '{"data": {"level": "debug"}}'}},
    ],
    ids=["delete", "empty", "replace"],
)
def test_a_dry_run_reveals_no_value_that_the_requester_may_not_read(
    web: Team, operation: JsonObject
) -> None:
    web.propose("look", operation=operation, dryRun=True)
    status = web.ended("look")
    assert status["phase"] == "Succeeded", status["message"]
    assert "hunter2" not in json.dumps(status)
    undo = status["plan"]["steps"][0].get("undo")
    assert undo is None or "valuesFrom" in undo["patch"]
    assert status["plan"]["summary"].endswith("; this cannot be undone") == (undo is None)


@pytest.mark.parametrize(
    ("step", "why"),
    [
        ({"op": "copy", "from": "/data/level", "path": "/metadata/labels/a"}, "cannot copy"),
        ({"op": "move", "from": "/data/level", "path": "/metadata/labels/a"}, "cannot move"),
        ({"op": "test", "path": "/data/level", "value": "hunter2"}, "cannot test"),
    ],
    ids=lambda value: value["op"] if isinstance(value, dict) else "",
)
def test_a_json_patch_cannot_read_or_guess_a_value(web: Team, step: JsonObject, why: str) -> None:
    patch = {"type": "json", "patch": json.dumps([step])}
    assert why in refused(
        web, "guess", operation={"type": "Patch", "target": SETTINGS, "patch": patch}
    )


@pytest.mark.parametrize(
    ("target", "patch", "why"),
    [
        (SETTINGS, {"type": "merge", "patch": '{"data": {"a": 5}}'}, "cannot unmarshal number"),
        (
            WEB,
            {"patch": "{spec: {template: {spec: {containers: [{image: a}]}}}}"},
            "does not contain declared merge key: name",
        ),
    ],
    ids=["type", "key"],
)
def test_a_failing_patch_is_reported_without_a_copy_of_the_object(
    web: Team, target: JsonObject, patch: JsonObject, why: str
) -> None:
    web.propose("misfit", operation={"type": "Patch", "target": target, "patch": patch})
    status = web.ended("misfit")
    assert why in status["message"]
    assert "hunter2" not in json.dumps(status)


def test_a_letter_that_looks_like_another_is_rejected(web: Team) -> None:
    image = "ex\u0430mple/web:2"  # Cyrillic.
    operation = {
        "type": "SetImage",
        "target": WEB,
        "setImage": {"images": [{"container": "web", "image": image}]},
    }
    agent = Person(web.cluster, web.namespace, "agent")
    agent.propose("typed", operation=operation).refused("should match", 422)
    body = {"spec": {"template": {"spec": {"containers": [{"name": "web", "image": image}]}}}}
    patch = {"patch": json.dumps(body, ensure_ascii=True)}
    message = refused(web, "patched", operation={"type": "Patch", "target": WEB, "patch": patch})
    assert "U+0430 CYRILLIC SMALL LETTER A, which looks like another letter" in message


@pytest.mark.parametrize(
    "spec",
    [
        {"description": FORGED},
        {"description": "a\n\u0420hase: b"},
        {"description": "a\n\u0420\u04bb\u0430\u0455\u0435: b"},
        {"description": "a\nS\u200ctatus: b"},
        {"description": "a\nPhas\u0435: b"},
        {"action": FORGED, "operation": None},
        {"blastRadius": {"dataImpact": FORGED}},
        {"blastRadius": {"relatedServices": [FORGED]}},
        {"incident": FORGED},
        {"operation": {"type": "Annotate", "target": WEB, "annotate": {"set": {"a": FORGED}}}},
        {"operation": {"type": "SetEnv", "target": WEB, "setEnv": {"set": {"A": FORGED}}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": FORGED}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": "a\nStatus\u00a0: b"}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": "a\nSta\u200btus: b"}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": "a\nStatus\uff1a b"}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": "a\n\u0405tatus: b"}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": "a\nSt\u0430tus: b"}}},
        {"operation": {"type": "Patch", "target": WEB, "patch": {"patch": "a\n # Phase : b"}}},
        {"operation": {"type": "Apply", "apply": {"manifest": FORGED}}},
        {
            "operation": {
                "type": "Exec",
                "target": {"kind": "Pod", "name": "x"},
                "exec": {"command": ["echo", FORGED]},
            }
        },
    ],
    ids=lambda spec: "-".join([*spec, str((spec.get("operation") or {}).get("type", ""))]),
)
def test_no_text_can_forge_a_status_in_kubectl_describe(team: Team, spec: JsonObject) -> None:
    label = {"type": "Label", "target": WEB, "label": {"set": {"a": "b"}}}
    given = {key: value for key, value in ({"operation": label} | spec).items() if value}
    agent = Person(team.cluster, team.namespace, "agent")
    agent.propose("forged", **given).refused(
        "Status:" if spec.keys() & {"operation", "description"} else "one line", 422
    )


def test_other_lines_with_a_colon_are_accepted_in_every_text(team: Team) -> None:
    core_dns = """\
data:
  Corefile: |
    .:53 {}
  welcome: |
    Subject: Welcome
    Größe: 副本: 3
    Status page: https://status.example.com
"""
    manifest = f"# Source: dns/templates/settings.yaml\napiVersion: v1\nkind: ConfigMap\n{core_dns}"
    patch = {"type": "Patch", "target": WEB, "patch": {"patch": core_dns}}
    agent = Person(team.cluster, team.namespace, "agent")
    for name, spec in {
        "applying": {"operation": {"type": "Apply", "apply": {"manifest": manifest}}},
        "patching": {
            "operation": patch,
            "description": "Names fail.\nImpact: none\nRollback: undo\nПричина: сбой\nРежим: тест\n"
            "Ενέργεια: καμία\nPod не готов: web\nAPI نمی\u200cتواند: web",
        },
        "in-text": {"action": f"kubectl patch cm coredns -p '{core_dns}'"},
    }.items():
        agent.propose(name, **spec).accepted()


def test_no_signer_can_forge_a_status_either(web: Team) -> None:
    planned(web, "label", action="kubectl label deployment/web a=b", requiredSignatures=2)
    alice = Person(web.cluster, web.namespace, "alice")
    alice.sign("label", comment=FORGED).refused("must be one line", 422)
