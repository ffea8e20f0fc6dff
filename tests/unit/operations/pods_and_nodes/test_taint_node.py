"""TaintNode: the list of taints as kubectl would leave it."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError, StaleError
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from countersign.operations.taint_node import Taint, TaintNodeParameters, TaintRemoval
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness
from tests.support.virtual_time import START

TARGET = Target(kind="Node", name="node-1")
DB = {"key": "dedicated", "value": "db", "effect": "NoSchedule"}
OLD = {"key": "old", "effect": "NoExecute", "timeAdded": "2026-01-01T00:00:00Z"}
OTHER = {"key": "dedicated", "value": "x", "effect": "NoExecute"}


def node(*taints: JsonObject) -> JsonObject:
    metadata = {"name": "node-1", "annotations": {}}
    return {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "spec": {"taints": [*taints]}}


def taint(
    add: tuple[str, ...] = (), remove: tuple[str, ...] = (), *, overwrite: bool = False
) -> Operation:
    """Taints as ``key=value:Effect``. The effect is optional, and so is the value in a removal."""

    def parts(text: str) -> dict[str, Any]:
        pair, _, effect = text.partition(":")
        key, equals, value = pair.partition("=")
        said: dict[str, Any] = {"key": key} | ({"value": value} if equals else {})
        return said | ({"effect": effect} if effect else {})

    parameters = TaintNodeParameters(
        add=tuple(Taint(**parts(each)) for each in add),
        remove=tuple(TaintRemoval(**parts(each)) for each in remove),
        overwrite=overwrite,
    )
    return OPERATIONS["TaintNode"](target=TARGET, parameters=parameters)


@for_each(
    ("operation", "before", "after"),
    [
        (taint(("dedicated=db:NoSchedule",)), [], [DB]),
        (taint(("dedicated=db:NoSchedule",)), [OLD, OTHER], [DB, OLD, OTHER]),
        (
            taint(("new:NoExecute",)),
            [OLD],
            [{"key": "new", "value": "", "effect": "NoExecute"}, OLD],
        ),
        (taint(("dedicated=x:NoSchedule",), overwrite=True), [DB, OLD], [DB | {"value": "x"}, OLD]),
        (taint(("old:NoExecute",)), [OLD], [OLD]),
        (taint((), ("dedicated",)), [DB, OLD, OTHER], [OLD]),
        (taint((), ("dedicated:NoSchedule",)), [DB, OLD, OTHER], [OLD, OTHER]),
        (taint((), ("dedicated=db:NoSchedule",)), [DB], []),
        (taint((), ("old=:NoExecute",)), [OLD], []),
        (taint(("dedicated=db:NoSchedule",), ("old",)), [OLD], [DB]),
        (taint(("dedicated=db:NoSchedule",), ("dedicated:NoExecute",)), [OTHER], [DB]),
    ],
)
def test_the_list_is_what_kubectl_would_leave(
    operation: Operation, before: list[JsonObject], after: list[JsonObject]
) -> None:
    live = node(*before)
    operation.check(live)
    assert operation.patch(live, START) == {"spec": {"taints": after}}
    assert (operation.changes(live) == ()) == (before == after)


@for_each(
    ("operation", "before", "words"),
    [
        (taint(("dedicated=x:NoSchedule",)), [DB], "dedicated=db:NoSchedule; set overwrite: true"),
        (taint(("dedicated:NoSchedule",)), [DB], "set overwrite"),
        (taint(("old=x:NoExecute",)), [OLD], "the taint old:NoExecute; set overwrite"),
        (taint((), ("absent",)), [DB], "Node node-1 has no taint absent"),
        (taint((), ("old", "absent:NoSchedule")), [OLD], "no taint absent:NoSchedule"),
        (taint((), ("dedicated:PreferNoSchedule",)), [DB], "no taint dedicated:PreferNoSchedule"),
        (taint((), ("dedicated=x:NoSchedule",)), [DB], "dedicated=db:NoSchedule, not the value x"),
        (taint((), ("dedicated=db",)), [DB, OTHER], "dedicated=x:NoExecute, not the value db"),
        (taint(("a=1:NoSchedule",), ("a",)), [], "both added and removed"),
        (taint(("a=1:NoSchedule",), ("a:NoSchedule",)), [], "both added and removed"),
        (taint(("a=1:NoSchedule", "a=2:NoSchedule")), [], "a:NoSchedule appears twice"),
        (taint(), [DB], "No taint is given"),
    ],
)
def test_what_kubectl_would_reject_is_rejected(
    operation: Operation, before: list[JsonObject], words: str
) -> None:
    with pytest.raises(RejectedError, match=words) as refused:
        operation.check(node(*before))
    assert refused.value.reason == "Invalid"


def test_changes_and_summary_name_each_taint() -> None:
    operation = taint(("dedicated=x:NoSchedule", "new:NoSchedule"), ("old",), overwrite=True)
    live = node(DB, OLD)
    assert [(each.field, each.before, each.after) for each in operation.changes(live)] == [
        ("spec.taints[dedicated:NoSchedule]", "dedicated=db:NoSchedule", "dedicated=x:NoSchedule"),
        ("spec.taints[old:NoExecute]", "old:NoExecute", None),
        ("spec.taints[new:NoSchedule]", None, "new:NoSchedule"),
    ]
    assert operation.summary(live) == (
        "Taints of Node node-1: add dedicated=x:NoSchedule, new:NoSchedule; remove old:NoExecute"
    )
    assert "already" in taint(("dedicated=db:NoSchedule",)).summary(node(DB))


def test_undo_restores_the_previous_taints() -> None:
    operation = taint(("dedicated=x:NoSchedule", "new:NoSchedule"), ("old",), overwrite=True)
    back = operation.undo(node(DB, OLD))
    assert back == taint(
        ("dedicated=db:NoSchedule", "old:NoExecute"), ("new:NoSchedule",), overwrite=True
    )
    after = node(*operation.patch(node(DB, OLD), START)["spec"]["taints"])
    back.check(after)
    assert taint(("dedicated=db:NoSchedule",)).undo(node(DB)) is None
    only_new = taint(("new:NoSchedule",)).undo(node(DB))
    assert only_new == taint((), ("new:NoSchedule",))
    assert taint((), ("old",)).undo(node(OLD)) == taint(("old:NoExecute",))


def test_there_is_no_undo_for_a_taint_that_no_operation_can_name() -> None:
    odd = {"key": "odd key", "effect": "NoSchedule"}
    live = node({**odd, "key": "a"}, odd)
    assert taint((), ("a",)).undo(live) is not None
    other = node({"key": "a", "effect": "Odd"})
    assert taint((), ("a",)).undo(other) is None


async def test_a_taint_that_comes_meanwhile_is_kept() -> None:
    harness = OperationHarness(taint(("dedicated=db:NoSchedule",)), node(OLD))
    made = await harness.plan()
    cluster, path = harness.cluster, harness.path
    cluster.faults["patch"].append(
        lambda: cluster.change(path, lambda live: live["spec"]["taints"].append(OTHER))
    )
    effect = await harness.execute(made)
    assert effect.changed
    assert harness.live["spec"]["taints"] == [DB, OLD, OTHER]


async def test_a_taint_that_someone_else_removes_first_makes_the_plan_stale() -> None:
    harness = OperationHarness(taint((), ("old",)), node(OLD))
    made = await harness.plan()
    cluster, path = harness.cluster, harness.path
    cluster.change(path, lambda live: live["spec"].update(taints=[]))
    with pytest.raises(StaleError, match="has no taint old"):
        await harness.execute(made)
