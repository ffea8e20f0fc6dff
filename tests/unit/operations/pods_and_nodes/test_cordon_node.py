"""CordonNode and UncordonNode: one boolean, set and removed."""

from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.cordon_node import CordonNode, UncordonNode
from countersign.operations.model.change import Change
from countersign.operations.model.target import Target
from tests.support.objects.builders import step as step_of
from tests.support.virtual_time import START

TARGET = Target(kind="Node", name="node-1")
CORDON, UNCORDON = CordonNode(target=TARGET), UncordonNode(target=TARGET)


def node(**spec: Any) -> JsonObject:
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1"}, "spec": spec}


CORDONED = node(unschedulable=True)
OPEN = (node(), node(unschedulable=False), {**node(), "spec": None})


def test_an_open_node_is_cordoned() -> None:
    change = Change(field="spec.unschedulable", before="false", after="true")
    for live in OPEN:
        assert CORDON.changes(live) == (change,)
        assert CORDON.undo(live) == UNCORDON
        assert CORDON.summary(live) == "Cordon Node node-1"
    assert CORDON.patch({}, START) == {"spec": {"unschedulable": True}}


def test_a_cordoned_node_is_uncordoned() -> None:
    change = Change(field="spec.unschedulable", before="true", after="false")
    assert UNCORDON.changes(CORDONED) == (change,)
    assert UNCORDON.undo(CORDONED) == CORDON
    assert UNCORDON.summary(CORDONED) == "Uncordon Node node-1"
    assert UNCORDON.patch({}, START) == {"spec": {"unschedulable": None}}


def test_a_node_in_the_desired_state_is_not_changed() -> None:
    assert CORDON.changes(CORDONED) == ()
    assert CORDON.undo(CORDONED) is None
    assert CORDON.summary(CORDONED) == "Node node-1 is already cordoned"
    for live in OPEN:
        assert UNCORDON.changes(live) == ()
        assert UNCORDON.undo(live) is None
        assert UNCORDON.summary(live) == "Node node-1 is already uncordoned"


def test_cordoning_completes_immediately_whatever_runs_on_the_node() -> None:
    back = "the change to Node node-1 has since been reverted"
    for of, live, message in (
        (CORDON, CORDONED, "Node node-1 accepts no new pods"),
        (CORDON, node(), back),
        (UNCORDON, node(), "Node node-1 accepts new pods"),
        (UNCORDON, CORDONED, back),
    ):
        progress = step_of(of).operation.progress(step_of(of).planned, live)
        assert (progress.state, progress.message) == ("done", message)
