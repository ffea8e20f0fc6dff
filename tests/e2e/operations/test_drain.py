"""Draining a node: which pods are skipped, what blocks the drain, and when it is rejected."""

from typing import Any

import pytest

from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.objects.workloads import (
    disruption_budget,
    node,
    on_node,
    pod,
    spare_node,
    workload,
)

pytestmark = pytest.mark.extended

REQUEST = "drain-it"
REPLICA_SET = {
    "apiVersion": "apps/v1",
    "kind": "ReplicaSet",
    "name": "gone",
    "uid": "0",
    "controller": True,
}
DRAIN = {"ignoreDaemonSets": True}


def operation(team: Team, **parameters: Any) -> JsonObject:
    target = {"kind": "Node", "name": team.node}
    return {"type": "DrainNode", "target": target, "drainNode": parameters}


def on_the_node(team: Team, kind: str, name: str, **spec: Any) -> JsonObject:
    body = workload(kind, name, **spec)
    body["spec"]["template"]["spec"] |= on_node(team.node)
    return body


@pytest.fixture
def busy(team: Team) -> Team:
    """A node with two pods of a Deployment and one of a DaemonSet."""
    team.add(team.binding("ClusterRoleBinding", "countersign-can-nodes"), node(team.node))
    team.add(
        on_the_node(team, "Deployment", "web", replicas=2),
        on_the_node(team, "DaemonSet", "agent"),
    )
    return team


def pods_there(team: Team, app: str) -> set[str]:
    """UIDs of the pods of an app that are on the node and are not terminating."""
    return {
        each["metadata"]["uid"]
        for each in team.every("Pod", f"app={app}")
        if each["spec"].get("nodeName") == team.node and "deletionTimestamp" not in each["metadata"]
    }


def budgeted(team: Team) -> None:
    """The budget allows one eviction. The replacement is unschedulable, so the other pod stays."""
    team.add(disruption_budget("web"))

    def counted(live: JsonObject) -> bool:
        return (live.get("status") or {}).get("currentHealthy") == 2

    team.becomes("PodDisruptionBudget", "web", counted, "to count its pods")


def held_up(team: Team) -> None:
    """A drain that has evicted one of the two pods, and waits for the budget of the other."""
    budgeted(team)
    team.propose(REQUEST, operation=operation(team, **DRAIN))
    team.planned(REQUEST)
    team.approve(REQUEST)
    team.when(REQUEST, lambda status: status.get("phase") == "Executing", "to be held up")


def test_a_drain_evicts_pods_but_not_those_of_a_daemonset(busy: Team) -> None:
    busy.add(spare_node(busy.node))
    agents = pods_there(busy, "agent")
    busy.propose(REQUEST, operation=operation(busy, **DRAIN))
    status = busy.planned(REQUEST)
    assert status["plan"]["blastRadius"]["pods"] == 2
    assert "2 pods" in status["plan"]["summary"]
    busy.approve(REQUEST)
    status = busy.ended(REQUEST)
    assert status["phase"] == "Succeeded", status["message"]
    assert pods_there(busy, "web") == set()
    assert pods_there(busy, "agent") == agents
    assert busy.get("Node", busy.node)["spec"]["unschedulable"] is True


def test_a_drain_continues_once_the_budget_allows_it(busy: Team) -> None:
    held_up(busy)
    assert len(pods_there(busy, "web")) == 1
    busy.add(spare_node(busy.node))
    status = busy.ended(REQUEST)
    assert status["phase"] == "Succeeded", status["message"]
    assert pods_there(busy, "web") == set()


def test_a_drain_that_a_budget_blocks_names_the_budget_and_can_be_canceled(busy: Team) -> None:
    held_up(busy)
    busy.when(REQUEST, lambda status: "PodDisruptionBudget" in status["message"], "to say why")
    spec = {"cancelled": True, "cancelComment": "Later"}
    busy.patch("ApprovalRequest", REQUEST, {"spec": spec}, user="agent")
    status, left = busy.ended(REQUEST), pods_there(busy, "web")
    assert status["phase"] == "Failed"
    assert condition(status, "Verified")["reason"] == "Stopped"
    assert "cancelled by agent (Later)" in status["message"]
    advice = (each for each in status["result"]["note"]["advice"] if each["reason"] != "NextStep")
    assert next(advice)["text"] == "The node stays cordoned."
    assert status["message"].count("1 pod is left") == 1
    assert "initially" not in status["message"]
    assert status["undo"]["type"] == "UncordonNode"
    busy.patch("PodDisruptionBudget", "web", {"spec": {"minAvailable": 0}})
    busy.executed("undo", operation=status["undo"])
    assert left <= pods_there(busy, "web")


def test_a_pod_that_keeps_a_namespace_from_being_deleted_holds_no_drain(busy: Team) -> None:
    busy.add(spare_node(busy.node))
    other = Team.new(busy.cluster, account="none")
    stuck = pod("stuck", node=busy.node, owner=REPLICA_SET)
    stuck["metadata"]["finalizers"] = ["example.com/never-removed"]
    other.create(stuck)
    busy.cluster.kubectl("delete", "namespace", other.namespace, "--wait=false")
    other.becomes("Pod", "stuck", lambda live: "deletionTimestamp" in live["metadata"], "to go")
    status = busy.executed(REQUEST, operation=operation(busy, **DRAIN))
    assert status["phase"] == "Succeeded", status["message"]
    assert pods_there(busy, "web") == set()
    assert other.find("Pod", "stuck") is not None
    other.patch("Pod", "stuck", {"metadata": {"finalizers": None}})


def test_a_drain_that_kubectl_would_reject_is_rejected_at_planning(busy: Team) -> None:
    busy.propose("no-flags", operation=operation(busy))
    daemon = condition(busy.ended("no-flags"), "Planned")
    assert "ignoreDaemonSets" in daemon["message"]
    busy.create(pod("lone", node=busy.node))
    busy.propose("lone", operation=operation(busy, **DRAIN))
    lone = condition(busy.ended("lone"), "Planned")
    assert "lone" in lone["message"]
    assert "force" in lone["message"]
    assert busy.get("Node", busy.node)["spec"].get("unschedulable") is None
    busy.propose("forced", operation=operation(busy, **DRAIN, force=True))
    assert busy.planned("forced")["riskLevel"] == "critical"
