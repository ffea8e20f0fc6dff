"""Cases: cordon, uncordon, taint and drain a node of the test's own."""

from collections.abc import Callable
from typing import Any

from tests.support.cases.case import Case
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.workloads import node, preferring, workload

_CAN = "countersign-can-nodes"


def _node(name: str) -> JsonObject:
    return {"kind": "Node", "name": f"NODE-{name}"}


def _own_node(name: str, **spec: Any) -> Callable[[Team], tuple[JsonObject, ...]]:
    return lambda team: (node(f"{team.node}-{name}", **spec),)


def _node_with_a_pod(team: Team) -> tuple[JsonObject, ...]:
    name, body = f"{team.node}-drain", workload("Deployment", "drained")
    body["spec"]["template"]["spec"] |= preferring(name)
    return (node(name), body)


def _right_to_nodes(team: Team) -> tuple[JsonObject, ...]:
    return (team.binding("ClusterRoleBinding", _CAN),)


def _is_cordoned(live: JsonObject) -> bool:
    return live["spec"].get("unschedulable") is True


def _taints(live: JsonObject) -> set[str]:
    return {f"{each['key']}={each.get('value', '')}" for each in live["spec"].get("taints", [])}


_CORDON = Case(
    name="cordon",
    operation={"type": "CordonNode", "target": _node("cordon")},
    text="kubectl cordon NODE-cordon",
    risk="medium",
    rights=_right_to_nodes,
    objects=_own_node("cordon"),
    changes=(("spec.unschedulable", "false", "true"),),
    done=_is_cordoned,
    undo="UncordonNode",
    later_change=("merge", {"spec": {"unschedulable": True}}),
)
_UNCORDON = Case(
    name="uncordon",
    operation={"type": "UncordonNode", "target": _node("uncordon")},
    text="kubectl uncordon NODE-uncordon",
    risk="medium",
    rights=_right_to_nodes,
    objects=_own_node("uncordon", unschedulable=True),
    changes=(("spec.unschedulable", "true", "false"),),
    done=lambda live: not _is_cordoned(live),
    undo="CordonNode",
    later_change=("merge", {"spec": {"unschedulable": None}}),
)
_TAINT = Case(
    name="taint",
    operation={
        "type": "TaintNode",
        "target": _node("taint"),
        "taintNode": {"add": [{"key": "dedicated", "value": "db", "effect": "NoSchedule"}]},
    },
    text="kubectl taint nodes NODE-taint dedicated=db:NoSchedule",
    risk="medium",
    rights=_right_to_nodes,
    objects=_own_node("taint"),
    changes=(("spec.taints[dedicated:NoSchedule]", None, "dedicated=db:NoSchedule"),),
    done=lambda live: "dedicated=db" in _taints(live),
    undo="TaintNode",
)
_DRAIN = Case(
    name="drain",
    operation={
        "type": "DrainNode",
        "target": _node("drain"),
        "drainNode": {"ignoreDaemonSets": True},
    },
    text="kubectl drain NODE-drain --ignore-daemonsets",
    risk="high",
    rights=_right_to_nodes,
    objects=_node_with_a_pod,
    changes=(("spec.unschedulable", "false", "true"),),
    done=_is_cordoned,
    undo="UncordonNode",
)

CASES = (_CORDON, _UNCORDON, _TAINT, _DRAIN)
