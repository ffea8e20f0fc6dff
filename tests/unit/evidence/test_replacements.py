"""Which pods a wait for a deletion ignores."""

from datetime import UTC, datetime, timedelta

import pytest

from countersign.evidence.pods.waits import is_replacement
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from countersign.schema.models import format_seconds
from tests.support.objects import plans

START = datetime(2026, 1, 1, tzinfo=UTC)


def step(type_, kind, name, **fields):
    planned = plans.step(type_, name, kind=kind, **fields)
    planned["target"] |= {"apiVersion": "apps/v1" if kind == "StatefulSet" else "v1", "uid": "old"}
    return PlanStep.model_validate(planned)


TO_ZERO = [{"field": "spec.replicas", "before": "2", "after": "0"}]
RESTART = step("RestartRollout", "StatefulSet", "db", pods=2, changes=[])
SCALE_DOWN = step("Scale", "StatefulSet", "db", with_={"replicas": 0}, pods=2, changes=TO_ZERO)
DELETE_SAME = step("DeletePod", "Pod", "db-0", workload="StatefulSet shop/db")
DELETE_OTHER = step("DeletePod", "Pod", "db-1", workload="StatefulSet shop/db")
DELETE_BARE = step("DeletePod", "Pod", "debug")
DRAIN = step("DrainNode", "Node", "worker")


def is_ignored(steps, *, owner="StatefulSet", created=5, **metadata):
    """The steps start ten seconds apart, and the pod is ``created`` seconds after the first."""
    pod = {
        "name": "db-0",
        "namespace": "shop",
        "uid": "new",
        "creationTimestamp": format_seconds(START + timedelta(seconds=created)),
        "ownerReferences": [{"kind": owner, "name": "db", "controller": True}],
    }
    started = [(s, START + timedelta(seconds=10 * index)) for index, s in enumerate(steps)]
    target = Target(kind="Pod", name="db-0", namespace="shop")
    return is_replacement(started, target, {"metadata": pod | metadata})


@pytest.mark.parametrize("removal", [RESTART, DELETE_OTHER, DRAIN])
def test_only_a_pod_created_since_the_removal_is_a_replacement(removal):
    assert is_ignored([removal])
    assert not is_ignored([removal], created=-1)


def test_a_replacement_that_is_being_deleted_is_awaited():
    assert not is_ignored([RESTART], deletionTimestamp=format_seconds(START))


def test_the_uid_tells_a_deleted_pod_from_its_replacement():
    assert is_ignored([DELETE_SAME])
    assert not is_ignored([DELETE_SAME], uid="old")


def test_a_drain_does_not_make_the_pod_of_a_job_a_replacement():
    assert not is_ignored([DRAIN], owner="Job")


def test_the_deletion_of_a_pod_without_a_controller_has_no_replacement():
    assert not is_ignored([DELETE_BARE])


def test_scaling_down_has_no_replacements():
    assert not is_ignored([SCALE_DOWN], created=0)


def test_a_later_step_on_the_workload_removes_earlier_replacements():
    assert not is_ignored([DELETE_SAME, SCALE_DOWN])
    assert not is_ignored([DELETE_OTHER, RESTART])


def test_the_deletion_of_another_pod_keeps_earlier_replacements():
    assert is_ignored([RESTART, DELETE_OTHER])
