"""Scale: what it changes, and what it rejects."""

import pytest

from countersign.errors import RejectedError
from countersign.operations.model.change import Change
from countersign.operations.model.risk import Risk
from tests.support.for_each import for_each
from tests.support.objects.builders import after, operation, workload
from tests.support.objects.builders import step as step_of
from tests.support.virtual_time import START

OWNER = {"kind": "Deployment", "name": "web", "controller": True}


def test_the_change_is_one_number() -> None:
    live = workload(replicas=3)
    assert operation(replicas=5).changes(live) == (
        Change(field="spec.replicas", before="3", after="5"),
    )
    assert operation(replicas=5).patch(None, START) == {"spec": {"replicas": 5}}
    assert operation(replicas=5).patch(None, after(9)) == {"spec": {"replicas": 5}}


def test_a_workload_that_has_that_many_already_is_not_changed() -> None:
    assert operation(replicas=3).changes(workload(replicas=3)) == ()
    assert "already has 3 replicas" in operation(replicas=3).summary(workload(replicas=3))


def test_no_number_of_replicas_means_one() -> None:
    live = workload()
    del live["spec"]["replicas"]
    assert operation(replicas=1).changes(live) == ()
    [change] = operation(replicas=0).changes(live)
    assert (change.before, change.after) == ("1", "0")


def test_the_summary_reports_from_and_to() -> None:
    summary = operation(replicas=5).summary(workload(replicas=3))
    assert summary == "Scale Deployment shop/web from 3 to 5 replicas"


def test_a_precondition_that_does_not_hold_is_rejected() -> None:
    with pytest.raises(RejectedError, match="has 3 replicas, not 2"):
        operation(replicas=5, current=2).check(workload(replicas=3))


@for_each("current", [3, None])
def test_a_precondition_that_holds_is_accepted(current: int | None) -> None:
    operation(replicas=5, current=current).check(workload(replicas=3))


def test_a_precondition_of_zero_replicas_is_enforced() -> None:
    with pytest.raises(RejectedError, match="has 3 replicas, not 0"):
        operation(replicas=5, current=0).check(workload(replicas=3))


def test_a_replica_set_that_belongs_to_a_deployment_is_rejected() -> None:
    live = workload("ReplicaSet")
    live["metadata"]["ownerReferences"] = [{"kind": "Team", "name": "shop"}, OWNER]
    with pytest.raises(RejectedError, match="belongs to Deployment web; change the owner instead"):
        operation("ReplicaSet", replicas=5).check(live)


def test_a_replica_set_of_its_own_can_be_scaled() -> None:
    live = workload("ReplicaSet")
    operation("ReplicaSet", replicas=5).check(live)
    live["metadata"]["ownerReferences"] = [OWNER | {"controller": False}]
    operation("ReplicaSet", replicas=5).check(live)


def test_undo_scales_back_to_what_it_was_without_a_precondition() -> None:
    undo = operation(replicas=5, current=3).undo(workload(replicas=3))
    assert undo == operation(replicas=3)


def test_there_is_no_undo_without_a_change_or_above_the_replica_limit() -> None:
    assert operation(replicas=3).undo(workload(replicas=3)) is None
    assert operation(replicas=3).undo(workload(replicas=10_001)) is None
    assert operation(replicas=3).undo(workload(replicas=10_000)) == operation(replicas=10_000)


@for_each(
    ("kind", "replicas", "reason"),
    [
        ("Deployment", 5, (Risk.MEDIUM, "the number of replicas changes")),
        ("Deployment", 0, (Risk.HIGH, "it scales the workload to zero")),
        ("StatefulSet", 5, (Risk.HIGH, "it is a StatefulSet")),
    ],
)
def test_the_risk_is_explained(kind: str, replicas: int, reason: tuple[Risk, str]) -> None:
    assert operation(kind, replicas=replicas).risk(workload(kind)) == reason


def test_scaling_is_done_when_that_many_are_available() -> None:
    live = workload(replicas=5)
    assert (
        step_of(operation(replicas=5))
        .operation.progress(step_of(operation(replicas=5)).planned, live)
        .state
        == "done"
    )
    live["status"]["availableReplicas"] = 4
    assert (
        step_of(operation(replicas=5))
        .operation.progress(step_of(operation(replicas=5)).planned, live)
        .state
        == "underway"
    )


def test_scaling_is_over_when_someone_scales_to_another_number() -> None:
    progress = step_of(operation(replicas=5)).operation.progress(
        step_of(operation(replicas=5)).planned, workload(replicas=7)
    )
    assert progress.state == "done"
    assert "has since been scaled to 7" in progress.message
