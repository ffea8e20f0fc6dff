"""Annotate: any text beside the stamp, except what holds a Secret's data."""

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.label import AnnotateParameters
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from tests.support.harnesses.operation import OperationHarness
from tests.support.objects.builders import UID, workload
from tests.support.virtual_time import START

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
NOTE = "example.com/note"


def annotate(
    put: dict[str, str] | None = None,
    *remove: str,
    kind: str = "Deployment",
    overwrite: bool = False,
) -> Operation:
    target = Target(kind=kind, name="web", namespace="shop")
    parameters = AnnotateParameters(put=put or {}, remove=remove, overwrite=overwrite)
    return OPERATIONS["Annotate"](target=target, parameters=parameters)


def secret(**annotations: str) -> JsonObject:
    metadata = {"name": "web", "namespace": "shop", "annotations": dict(annotations)}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": {"p": "eA=="}}


def test_the_change_is_one_entry() -> None:
    live = workload(annotations={NOTE: "old", STAMP: "x"})
    [change] = annotate({NOTE: "new text"}, overwrite=True).changes(live)
    assert (change.field, change.before, change.after) == (
        f"metadata.annotations[{NOTE}]",
        "old",
        "new text",
    )
    patch = annotate({NOTE: "new text"}).patch(live, START)
    assert patch == {"metadata": {"annotations": {NOTE: "new text"}}}


def test_another_value_needs_overwrite() -> None:
    with pytest.raises(RejectedError, match=r"the annotation example\.com/note with another value"):
        annotate({NOTE: "new"}).check(workload(annotations={NOTE: "old"}))


def test_users_cannot_write_or_remove_the_stamp() -> None:
    for operation in (annotate({STAMP: "x"}, overwrite=True), annotate(None, STAMP)):
        with pytest.raises(RejectedError, match="reserved for Countersign"):
            operation.check(workload(annotations={STAMP: "x"}))


def test_the_data_in_a_secrets_annotation_is_not_shown_and_not_kept() -> None:
    live, operation = secret(**{LAST_APPLIED: "TOP"}), annotate(None, LAST_APPLIED, kind="Secret")
    operation.check(live)
    [change] = operation.changes(live)
    assert (change.before, change.after) == ("(hidden)", None)
    assert operation.undo(live) is None
    assert "TOP" not in operation.summary(live)


def test_no_one_writes_a_secrets_data_into_its_annotation() -> None:
    operation = annotate({LAST_APPLIED: "TOP"}, kind="Secret", overwrite=True)
    with pytest.raises(RejectedError, match="contains a copy of the object"):
        operation.check(secret())


def test_other_annotations_of_a_secret_are_like_any() -> None:
    live, operation = secret(**{NOTE: "old"}), annotate(None, NOTE, kind="Secret")
    [change] = operation.changes(live)
    assert change.before == "old"
    assert operation.undo(live) == annotate({NOTE: "old"}, kind="Secret", overwrite=True)


def test_an_undo_repeats_only_an_old_value_that_is_plainly_harmless() -> None:
    assert annotate(None, NOTE).undo(workload(annotations={NOTE: "30s"})) is not None
    assert annotate(None, NOTE).undo(workload(annotations={NOTE: "call 555 1234"})) is None


async def test_the_stamp_stands_beside_the_annotation() -> None:
    harness = OperationHarness(annotate({NOTE: "new"}), workload(annotations={STAMP: "earlier"}))
    await harness.execute(await harness.plan())
    assert harness.live["metadata"]["annotations"] == {
        NOTE: "new",
        STAMP: f"{UID},earlier",
    }
