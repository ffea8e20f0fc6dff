"""The main job on the real control plane: propose, plan, approve, execute, verify, record."""

import re
from typing import Any

import pytest

from tests.support.cluster.audit_trail import (
    AuditTrail,
    assert_cost,
    health_polls,
    now,
    once_logged,
)
from tests.support.cluster.team import Team, condition

pytestmark = pytest.mark.oldest


@pytest.mark.core
def test_a_signed_restart_runs_once_and_can_be_read_with_kubectl(team: Team) -> None:
    team.deploy("web")
    team.settled()
    team.propose("restart", action="kubectl rollout restart deployment/web", description="leak")
    planned = team.planned("restart")
    assert (planned["phase"], planned["signed"]) == ("Pending", "0/1")
    team.sign("restart", user="alice")
    status = team.ended("restart")
    done = team.request("restart")
    assert done["spec"]["requestedBy"] == "agent"
    assert status["phase"] == "Succeeded", status
    for kind in ("Planned", "Approved", "Executed", "Verified", "Recorded"):
        assert condition(status, kind)["status"] == "True", kind
    assert status["result"]["changed"] is True
    assert "kopf" not in status
    [writer] = [of for of in done["metadata"]["managedFields"] if of.get("subresource") == "status"]
    assert writer["manager"] == "countersign"
    assert team.revisions("web") == 2
    stamp = team.get("deployment", "web")["metadata"]["annotations"]["countersign.dev/executed"]
    assert stamp == done["metadata"]["uid"]
    team.assert_events("restart", "Planned", "Approved", "Succeeded")
    described = team.kubectl("describe", "approval/restart").stdout.rpartition("\nEvents:")[2]
    assert re.findall(r"Normal +(\w+)", described) == ["Planned", "Approved", "Succeeded"]
    table = team.kubectl("get", "approvals").stdout
    assert table.split("\n")[0].split() == [
        "NAME", "PHASE", "OPERATION", "TARGET", "RISK", "SIGNED", "REQUESTED-BY", "AGE",
        "HEALTH", "CHANGE",
    ]  # fmt: skip
    assert table.split("\n")[1].split()[8:] == ["Healthy", "Applied"]
    assert table.split("\n")[1].split()[:7] == [
        "restart", "Succeeded", "RestartRollout", "Deployment/web", "medium", "1/1", "agent",
    ]  # fmt: skip
    for awaited in ("Executed", "Finished"):
        team.kubectl("wait", "approval/restart", f"--for=condition={awaited}", "--timeout=5s")


@pytest.mark.core
def test_anyone_who_waits_for_a_request_notices_that_it_is_denied(team: Team) -> None:
    team.deploy("web", replicas=1)
    team.settled()
    team.propose("restart", action="kubectl rollout restart deployment/web")
    team.planned("restart")
    team.sign("restart", decision="Deny")
    team.kubectl("wait", "approval/restart", "--for=condition=Finished", "--timeout=60s")
    assert team.request("restart")["status"]["phase"] == "Denied"


@pytest.mark.core
def test_the_knowledge_entry_is_in_a_config_map_under_the_requests_uid(team: Team) -> None:
    team.deploy("web", replicas=1)
    team.settled()
    done = team.executed("r", action="kubectl rollout restart deployment/web")
    uid = done["uid"]
    assert done["knowledge"]["entry"] == uid
    entry = team.knowledge(uid)
    assert entry["tags"] == ["human_approved", "success", "general", "execution"]
    assert entry["request"] == "r"
    assert entry["namespace"] == team.namespace


RESTART_COST = (
    "kubectl rollout restart deployment/web",
    23,  # Six of them list the other workloads, before and after the restart.
    ["get", "patch", "get", "list", "patch", "watch", "list"],
)


@pytest.mark.parametrize(
    ("spec", "action", "requests", "on_the_target"),
    [
        # One of them lists what was taken back, which a restart does not need.
        ({}, "kubectl label deployment/web a=b", 14, ["get", "patch", "get", "patch"]),
        ({}, *RESTART_COST),
        ({"replicas": 1, "minReadySeconds": 3}, *RESTART_COST),
    ],
    ids=["label", "restart", "slow restart"],
)
def test_a_successful_request_costs_few_requests_to_the_api_server(
    team: Team,
    audit: AuditTrail,
    spec: dict[str, Any],
    action: str,
    requests: int,
    on_the_target: list[str],
) -> None:
    team.deploy("web", **spec)
    team.settled()
    team.allow("Label", "RestartRollout")
    since = now()
    # Created, not applied: after kubectl apply, the operator also writes the field managers.
    team.propose("one", action=action)
    # With the digest: an approval without one also costs the mark that identifies copies.
    team.sign("one", plan=team.planned("one")["plan"]["digest"])
    assert team.ended("one")["phase"] == "Succeeded"
    asked = audit.for_requests_in(team.namespace, since=since)
    assert_cost(asked, requests)
    targets = [a for a in asked if "/deployments" in a.uri]
    executor = f"system:serviceaccount:{team.namespace}:countersign-executor"
    assert {a.impersonated for a in targets} == {executor}
    verbs = [a.verb for a in targets if a not in health_polls(asked)]
    if "list" in verbs:  # The workload and its neighbors are read concurrently.
        verbs[2:4] = sorted(verbs[2:4])
    assert verbs == on_the_target


def test_each_signature_below_the_quorum_costs_one_status_write(
    team: Team, audit: AuditTrail
) -> None:
    """It keeps the column Signed (1/2) and the timeline current; see docs/contributing/decisions."""
    team.deploy("web", replicas=1)
    team.settled()
    action = "kubectl rollout restart deployment/web"
    team.propose("two", action=action, requiredSignatures=2)
    planned = team.planned("two")
    assert planned["signed"] == "0/2"
    team.assert_event("two", "Planned")
    since = now()
    team.sign("two", user="alice", plan=planned["plan"]["digest"])
    assert condition(team.request("two")["status"], "Approved")["status"] == "False"
    half = team.when("two", lambda status: status.get("signed") == "1/2")
    assert "approved by alice" in condition(half, "Approved")["message"]
    asked = once_logged(1, lambda: audit.by_operator(team.namespace, since=since))
    assert [(a.verb, a.uri.rsplit("/", 1)[1]) for a in asked] == [("patch", "status")]
