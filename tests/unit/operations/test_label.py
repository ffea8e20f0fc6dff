"""Label: the object's own labels, with kubectl's care for values that are there."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError, StaleError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.label import LabelParameters
from countersign.operations.model.first_format import MAX_CHANGES
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness
from tests.support.objects.builders import UID, workload
from tests.support.virtual_time import START

WEB = Target(kind="Deployment", name="web", namespace="shop")


def label(put: dict[str, str] | None = None, *remove: str, overwrite: bool = False) -> Operation:
    parameters = LabelParameters(put=put or {}, remove=remove, overwrite=overwrite)
    return OPERATIONS["Label"](target=WEB, parameters=parameters)


def labelled(**labels: str) -> JsonObject:
    live = workload()
    live["metadata"]["labels"] = dict(labels)
    return live


def changes_of(operation: Operation, live: JsonObject) -> list[tuple[str, str | None, str | None]]:
    return [(each.field, each.before, each.after) for each in operation.changes(live)]


def test_labels_are_set_changed_and_removed() -> None:
    operation = label({"tier": "web", "app": "shop"}, "old", overwrite=True)
    live = labelled(app="web", old="1", other="2")
    operation.check(live)
    assert changes_of(operation, live) == [
        ("metadata.labels[app]", "web", "shop"),
        ("metadata.labels[tier]", None, "web"),
        ("metadata.labels[old]", "1", None),
    ]
    patch = {"metadata": {"labels": {"app": "shop", "tier": "web", "old": None}}}
    assert operation.patch(live, START) == patch
    summary = operation.summary(live)
    assert summary == "Labels of Deployment shop/web: change app, tier; remove old"
    assert label({"tier": "web"}).summary(live) == "Labels of Deployment shop/web: set tier"
    summary = label({"a" * 65: "1"}, "b" * 65).summary(labelled(**{"b" * 65: "1"}))
    assert summary == f"Labels of Deployment shop/web: set {'a' * 63}…; remove {'b' * 63}…"


def test_the_pod_template_is_left_alone() -> None:
    patch = label({"tier": "web"}).patch(workload(), START)
    assert patch == {"metadata": {"labels": {"tier": "web"}}}


def test_an_object_in_the_desired_state_does_not_change() -> None:
    operation = label({"app": "web"}, "absent")
    operation.check(labelled(app="web"))
    assert operation.changes(labelled(app="web")) == ()
    assert "already" in operation.summary(labelled(app="web"))
    assert operation.undo(labelled(app="web")) is None


def test_an_object_without_labels_has_none_to_remove() -> None:
    assert label(None, "a").changes(workload()) == ()
    assert changes_of(label({"a": ""}), workload()) == [("metadata.labels[a]", None, "")]


def test_another_value_needs_overwrite() -> None:
    with pytest.raises(
        RejectedError, match="the label app with another value; set overwrite: true"
    ):
        label({"app": "shop"}).check(labelled(app="web"))
    with pytest.raises(RejectedError, match="another value"):
        label({"app": "shop"}).check(labelled(app=""))
    label({"app": "shop"}, overwrite=True).check(labelled(app="web"))


@for_each(
    ("operation", "words"),
    [
        (label({"countersign.dev/executed": "x"}), "reserved for Countersign"),
        (label({"a.countersign.dev/x": "x"}), "reserved for Countersign"),
        (label(None, "countersign.dev/executed"), "reserved for Countersign"),
        (label({"a": "1"}, "a"), "both set and removed"),
        (label(), "specify set or remove"),
        (label({"a" * 318: "1"}), f'"{"a" * 63}…" cannot be a key'),
        (label({"a b": "1"}), "cannot be a key"),
        (label({"a": "1" * 64}), "cannot be the value of a label"),
        (label({"a": "1" * 65}), f'"{"1" * 63}…" cannot be'),
        (label({"a": "1 2"}), "cannot be the value of a label"),
    ],
)
def test_invalid_labels_are_rejected(operation: Operation, words: str) -> None:
    with pytest.raises(RejectedError, match=words) as refused:
        operation.check(workload())
    assert refused.value.reason == "Invalid"


def test_a_key_that_only_looks_like_ours_is_allowed_and_so_is_a_long_one() -> None:
    label({"notcountersign.dev/x": "1", "countersign.dev": "1"}).check(workload())
    label({"a" * 317: "1" * 63}).check(workload())


def test_our_own_objects_are_not_labelled_by_requests() -> None:
    live = workload() | {"apiVersion": "countersign.dev/v1alpha1"}
    with pytest.raises(RejectedError, match="no request can change it"):
        label({"a": "1"}).check(live)


def test_undo_restores_the_previous_labels() -> None:
    operation = label({"tier": "web", "app": "shop"}, "old", overwrite=True)
    live = labelled(app="web", old="1", other="2")
    back = operation.undo(live)
    assert back == label({"app": "web", "old": "1"}, "tier", overwrite=True)
    after = labelled(app="shop", tier="web", other="2")
    back.check(after)
    patch = {"metadata": {"labels": {"app": "web", "old": "1", "tier": None}}}
    assert back.patch(after, START) == patch


def test_there_is_no_undo_if_it_would_exceed_the_limits_of_an_operation() -> None:
    keys = [f"k{number}" for number in range(32)]
    put = {f"p{number}": "2" for number in range(32)}
    operation = label(put, *keys, overwrite=True)
    assert operation.undo(labelled(**dict.fromkeys([*keys, *put], "1"))) is None
    assert len(operation.changes(labelled(**dict.fromkeys([*keys, *put], "1")))) <= MAX_CHANGES


async def test_the_labels_and_the_stamp_are_one_write() -> None:
    harness = OperationHarness(label({"tier": "web"}, "app"), labelled(app="web"))
    made = await harness.plan()
    outcome = await harness.execute(made)
    again = await harness.execute(made)
    live = harness.live
    assert live["metadata"]["labels"] == {"tier": "web"}
    assert live["metadata"]["annotations"][STAMP] == UID
    assert (outcome.changed, outcome.earlier, again.earlier) == (True, False, True)
    assert harness.cluster.count("patch") == 1
    assert made.operation.progress(made.planned, live).state == "done"


@for_each("field", ["tier", "app"])
async def test_a_label_that_someone_has_changed_since_makes_the_plan_stale(field: str) -> None:
    harness = OperationHarness(label({"tier": "web"}, "app"), labelled(app="web"))
    made = await harness.plan()

    def change(live: Any) -> None:
        live["metadata"]["labels"][field] = "else"

    harness.cluster.change(harness.path, change)
    with pytest.raises(StaleError):
        await harness.execute(made)
