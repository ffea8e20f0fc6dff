"""What the status of an object without a rollout shows about a change."""

from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.model.change import Change
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.rollout_status import change_progress
from tests.support.for_each import for_each

IMAGE = Change(field="spec.containers[main].image", before="web:1", after="web:2")
STORAGE = Change(field="spec.resources.requests.storage", before="10Gi", after="30Gi")
OTHER = Change(field="spec.size", after="2")


def state(
    kind: str, change: Change, status: JsonObject, *, uid: str | None = "1", **spec: Any
) -> str:
    version = {"Job": "batch/v1", "Widget": "example.com/v1"}.get(kind, "v1")
    target = ObjectReference(api_version=version, kind=kind, name="a", namespace="shop", uid=uid)
    live = {"metadata": {"name": "a", "generation": 2}, "spec": spec, "status": status}
    live["apiVersion"] = version
    return change_progress(PlannedChange("Patch", target, (change,), None), live).state


def having(type_: str, status: str = "True", **more: Any) -> JsonObject:
    return {"conditions": [{"type": type_, "status": status, **more}]}


@for_each(
    ("image", "ready", "expected"),
    [
        ("docker.io/library/web:1", True, "underway"),
        ("web:2", False, "underway"),
        ("docker.io/library/web:2", True, "done"),
        ("mirror.example/other:2", True, "unverified"),
    ],
)
def test_a_pod_has_to_be_ready_with_its_new_image(image: str, ready: bool, expected: str) -> None:
    containers = [{"name": "main", "image": image, "ready": ready}]
    assert state("Pod", IMAGE, having("Ready") | {"containerStatuses": containers}) == expected


@for_each(
    ("status", "expected"),
    [({"active": 1}, "underway"), (having("Complete"), "done"), (having("Failed"), "degraded")],
)
def test_a_new_job_has_to_complete(status: JsonObject, expected: str) -> None:
    assert state("Job", OTHER, status, uid=None) == expected
    assert state("Job", OTHER, status) == "unverified"


@for_each(
    ("capacity", "more", "expected"),
    [
        ("10Gi", {}, "underway"),
        ("30G", {}, "underway"),
        ("30720Mi", {}, "done"),
        ("1Ti", {}, "done"),
        ("10Gi", having("FileSystemResizePending"), "unverified"),
        ("10Gi", {"allocatedResourceStatuses": {"storage": "NodeResizeInfeasible"}}, "degraded"),
    ],
)
def test_a_claim_has_to_get_its_capacity(capacity: str, more: JsonObject, expected: str) -> None:
    status, wanted = {"capacity": {"storage": capacity}} | more, {"requests": {"storage": "30Gi"}}
    assert state("PersistentVolumeClaim", STORAGE, status, resources=wanted) == expected


def test_a_new_claim_does_not_wait_for_its_first_consumer() -> None:
    assert state("PersistentVolumeClaim", STORAGE, {"phase": "Pending"}, uid=None) == "unverified"


@for_each(
    ("status", "expected"),
    [
        ({}, "unverified"),
        (having("Ready"), "unverified"),
        ({"observedGeneration": 2}, "unverified"),
        ({"observedGeneration": 1} | having("Ready"), "underway"),
        ({"observedGeneration": 2} | having("Ready", observedGeneration=1), "underway"),
        ({"observedGeneration": 2} | having("Ready", "False"), "underway"),
        ({"observedGeneration": 2} | having("Stalled"), "degraded"),
        ({"observedGeneration": 2} | having("NotReady"), "underway"),
        ({"observedGeneration": 2} | having("NotReady", observedGeneration=1), "unverified"),
        ({"observedGeneration": 2} | having("Synced", "False"), "underway"),
        (having("Available", observedGeneration=1), "underway"),
        (having("Available", observedGeneration=2), "unverified"),
        (having("Synced", "False", reason="ReconcileError", observedGeneration=2), "underway"),
        ({"observedGeneration": 2} | having("Synced", "False", reason="Paused"), "unverified"),
        ({"observedGeneration": 2} | having("Warning", reason="UnknownFields"), "unverified"),
        ({"observedGeneration": 2} | having("Ready"), "done"),
        (having("Ready", observedGeneration=2), "done"),
    ],
)
def test_another_kind_has_to_be_ready_at_its_generation(status: JsonObject, expected: str) -> None:
    assert state("Widget", OTHER, status) == expected
    assert state("Widget", OTHER, status, suspend=True) == "unverified"


@for_each(
    ("conditions", "uid", "expected"),
    [
        ({"Ready": "False"}, "1", ("underway", True)),
        ({"Ready": "False"}, None, ("underway", False)),
        ({"Ready": "False/UpgradeFailed"}, "1", ("underway", False)),
        ({"Ready": "False/UnsupportedVersion"}, "1", ("underway", False)),
        ({"Ready": "False/VMINotExists"}, "1", ("underway", True)),
        ({"Ready": "False", "Reconciling": "True"}, "1", ("underway", False)),
        ({"Ready": "True", "Reconciling": "True"}, "1", ("underway", False)),
        ({"Ready": "True", "Reconciling": "False"}, "1", ("done", False)),
    ],
)
def test_readiness_alone_decides_neither_way(conditions, uid, expected):
    listed = [
        {"type": type_, "status": value.partition("/")[0], "reason": value.partition("/")[2]}
        for type_, value in conditions.items()
    ]
    target = ObjectReference(api_version="example.com/v1", kind="Widget", name="a", uid=uid)
    live = {
        "metadata": {"generation": 2},
        "status": {"observedGeneration": 2, "conditions": listed},
    }
    progress = change_progress(PlannedChange("Patch", target, (OTHER,), None), live)
    assert (progress.state, progress.inconclusive) == expected


def test_a_change_of_metadata_is_done_without_a_remark() -> None:
    target = ObjectReference(api_version="v1", kind="ConfigMap", name="state")
    change = OTHER.model_copy(update={"field": "metadata.finalizers"})
    progress = change_progress(PlannedChange("Patch", target, (change,), None), {})
    assert (progress.state, progress.message) == ("done", "")


def test_a_quota_is_complete_when_admission_enforces_it() -> None:
    for enforced, expected in (("1", "underway"), ("2", "done")):
        assert (
            state("ResourceQuota", OTHER, {"hard": {"pods": enforced}}, hard={"pods": "2"})
            == expected
        )


@for_each(
    ("version", "condition", "expected"),
    [
        (
            "autoscaling/v2",
            having("ScalingActive", "False", reason="FailedGetResourceMetric"),
            ("unverified", False),
        ),
        ("example.com/v1", having("Backup", "False", reason="BackupFailed"), ("underway", True)),
        ("example.com/v1", having("NotReady"), ("underway", False)),
    ],
)
def test_an_error_that_may_be_older_than_the_change_does_not_fail_it(version, condition, expected):
    kind = "Widget" if version.startswith("example") else "HorizontalPodAutoscaler"
    target = ObjectReference(api_version=version, kind=kind, name="a", uid="1")
    status = {"observedGeneration": 2} | condition
    live = {"apiVersion": version, "kind": kind, "metadata": {"generation": 2}, "status": status}
    progress = change_progress(PlannedChange("Patch", target, (OTHER,), None), live)
    assert (progress.state, progress.inconclusive) == expected


def test_a_condition_that_is_never_updated_fails_nothing() -> None:
    target = ObjectReference(api_version="example.com/v1", kind="Widget", name="a", uid="1")
    live = {"metadata": {"generation": 2}, "status": having("Created", observedGeneration=1)}
    assert change_progress(PlannedChange("Patch", target, (OTHER,), None), live).inconclusive
