"""Writes whose effect a dry run shows are executed once, and only as approved."""

from contextlib import nullcontext
from dataclasses import replace
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import AbsentError, ApiError, ConflictError, RejectedError, StaleError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.target import Target
from tests.support.fakes.api_server import LostResponse, conflict
from tests.support.for_each import for_each
from tests.support.harnesses.operation import STAMPED, PatchHarness, changes_of, patch
from tests.support.objects.builders import UID, workload


async def test_an_object_that_changes_during_planning_is_read_again() -> None:
    harness = PatchHarness()
    harness.cluster.faults["dry-run"].append(lambda: harness.scaled(4))
    assert changes_of(await harness.plan()) == [("spec.replicas", "4", "5")]


async def test_planning_gives_up_on_an_object_that_keeps_changing() -> None:
    harness = PatchHarness()
    harness.cluster.faults["dry-run"].extend([conflict()] * 5)
    with pytest.raises(ApiError, match="keeps changing") as error:
        await harness.plan()
    assert isinstance(error.value, ConflictError)
    assert harness.cluster.count("dry-run") == 5


async def test_a_missing_object_is_not_created() -> None:
    target = Target(kind="Deployment", name="absent", namespace="shop")
    with pytest.raises(ApiError) as error:
        await PatchHarness().plan(patch({"spec": {"replicas": 5}}, target=target))
    assert isinstance(error.value, AbsentError)


async def test_our_own_objects_are_not_patched_by_requests() -> None:
    target = Target(kind="ApprovalRequest", name="x", namespace="shop")
    harness = PatchHarness({"kind": "ApprovalRequest", "metadata": {"name": "x"}, "spec": {}})
    with pytest.raises(RejectedError, match="reserved for Countersign"):
        await harness.plan(patch({"spec": {"cancelled": True}}, target=target))


async def test_a_second_run_finds_the_first_ones_effect() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.faults["patch"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(step)
    harness.scaled(9)  # A user changes it afterward.
    again = await harness.execute(step)
    assert (again.changed, again.earlier) == (True, True)
    assert harness.live["spec"]["replicas"] == 9
    assert harness.cluster.journal == ["effect"]


async def test_a_change_that_someone_has_reverted_is_not_made_again() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    with pytest.raises(StaleError, match="was changed as approved, and has since been reverted"):
        await harness.execute(step, replace(STAMPED, applied=True))
    assert harness.effects() == 0


@for_each(("count", "end"), [(3, ".c"), (4, ".c and 1 more")])
async def test_the_summary_names_the_first_fields(count: int, end: str) -> None:
    labels = dict.fromkeys("abcd"[:count], "1")
    step = await PatchHarness().plan(patch({"metadata": {"labels": labels}}))
    first = "metadata.labels.a, metadata.labels.b, metadata.labels"
    assert step.summary == f"Patch Deployment shop/web: {first}{end}"


async def test_another_requests_stamp_is_not_ours_and_is_kept() -> None:
    harness = PatchHarness(workload(annotations={STAMP: "earlier"}))
    step = await harness.plan(
        patch([{"op": "replace", "path": "/spec/replicas", "value": 5}], "json")
    )
    await harness.execute(step)
    assert harness.live["metadata"]["annotations"][STAMP] == f"{UID},earlier"


async def test_a_change_beside_the_patch_does_not_matter() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.faults["patch"].append(
        lambda: harness.cluster.change(harness.path, lambda live: live["status"].update(replicas=1))
    )
    outcome = await harness.execute(step)
    assert outcome.changed
    assert harness.cluster.count("patch") == 2


@for_each("moment", ["get", "dry-run", "patch"])
async def test_a_change_of_the_same_field_makes_the_plan_stale(moment: str) -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.faults[moment].append(lambda: harness.scaled(4))
    with pytest.raises(StaleError, match="has changed since the plan"):
        await harness.execute(step)
    assert harness.live["spec"]["replicas"] == 4


@for_each(
    ("planned", "now", "is_stale"),
    [
        ("2026-03-01T12:00:00Z", "2026-03-02T09:30:00.123Z", False),
        ("1772366400", "1772452800", False),
        ("2026-03-01T12:00:00Z", "example/web:2", True),
        ("v1", "v2", True),
        ("3", "4", True),
    ],
)
async def test_a_webhook_that_writes_the_time_makes_no_plan_stale(
    planned: str, now: str, is_stale: bool
) -> None:
    harness = PatchHarness()
    patched, written = harness.cluster.patched, planned

    def admitted(*of: Any, **how: Any) -> JsonObject:
        live = patched(*of, **how)
        live["metadata"]["annotations"]["example.com/admitted"] = written
        return live

    harness.cluster.patched = admitted  # type: ignore[method-assign]
    step = await harness.plan()
    written = now
    with pytest.raises(StaleError) if is_stale else nullcontext():
        await harness.execute(step)


async def test_another_object_of_the_same_name_makes_the_plan_stale() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.put(workload(uid="00000000-0000-4000-8000-00000000beef"))
    with pytest.raises(StaleError, match="deleted and recreated"):
        await harness.execute(step)


async def test_an_object_that_keeps_changing_is_a_transient_conflict() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.faults["patch"].extend([conflict()] * 5)
    with pytest.raises(ApiError, match="keeps changing"):
        await harness.execute(step)
    assert harness.cluster.count("patch") == 5


async def test_other_errors_pass_through() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.faults["dry-run"].append(ApiError("no", code=503))
    with pytest.raises(ApiError, match="no"):
        await harness.execute(step)


async def test_a_deleted_target_is_not_found() -> None:
    harness = PatchHarness()
    step = await harness.plan()
    harness.cluster.vanish(harness.path)
    with pytest.raises(ApiError) as error:
        await harness.execute(step)
    assert isinstance(error.value, AbsentError)
    assert step.operation.gone(step.planned).state == "deleted"
