"""A plain plan is checked and recorded like a sequence, without further writes."""

import pytest

from countersign.api.phase import Phase
from countersign.cluster.interface import ObjectPath
from countersign.errors import ApiError
from tests.support.fakes.metrics import CHECK, StoredMetrics
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness, without_safeguards
from tests.support.objects.builders import policy, under
from tests.support.objects.interrupted_requests import config_map, deletion
from tests.support.virtual_time import LoopClock, in_virtual_time


def path(name):
    return ObjectPath("v1", "configmaps", "shop", name)


async def approved(*objects, **spec):
    harness = ReconcilerHarness(clock=LoopClock(), verify={"enabled": False}, **spec)
    for live in objects:
        harness.cluster.put(live)
    await harness.approve()
    return harness


def labeled(name, value):
    live = config_map(name)
    live["metadata"]["labels"] = {"tier": value}
    return live


def label(*names):
    return f"kubectl label configmap {' '.join(names)} tier=new --overwrite"


@pytest.mark.usefixtures("form")
@in_virtual_time
async def test_nothing_is_written_if_a_later_object_has_changed():
    harness = await approved(labeled("a", "old"), labeled("b", "old"), action=label("a", "b"))
    harness.cluster.change(path("b"), lambda live: live["metadata"]["labels"].update(tier="fix"))
    await harness.reconcile()
    assert (harness.condition("Planned"), harness.request.progress) == ("False/Stale", None)
    assert "effect" not in harness.journal


@pytest.mark.slow
@in_virtual_time
async def test_the_check_costs_as_much_for_each_object_however_many_are_unchanged():
    async def calls(count):
        same = [labeled(f"same-{number}", "new") for number in range(count)]
        names = [live["metadata"]["name"] for live in same]
        harness = await approved(*same, labeled("z", "old"), action=label(*names, "z"))
        await harness.reconcile()
        assert harness.phase is Phase.SUCCEEDED
        return len(harness.cluster.calls)

    few, more, many = [await calls(count) for count in (2, 4, 6)]
    assert more - few == many - more


@in_virtual_time
async def test_a_deletion_goes_on_if_one_of_its_objects_is_gone_already():
    harness = await approved(
        config_map("a"), config_map("b"), action=None, operation=deletion("a", "b")
    )
    del harness.cluster.objects[path("b")]
    await harness.reconcile()
    assert (harness.phase, harness.request.status.progress.in_effect) == (Phase.SUCCEEDED, (0,))


@without_safeguards
@in_virtual_time
async def test_one_write_stores_the_result_with_the_record_of_each_step():
    harness = await approved(labeled("a", "old"), labeled("b", "old"), action=label("a", "b"))
    await harness.reconcile()
    [status] = harness.status_writer.saved
    assert (status.phase, status.progress.in_effect) == (Phase.SUCCEEDED, (0, 1))


@in_virtual_time
async def test_after_an_internal_error_no_step_is_said_not_to_have_run():
    harness = await approved(labeled("a", "old"), labeled("b", "old"), action=label("a", "b"))
    harness.cluster.faults["patch"] += [None, KeyError("a bug")]
    await harness.reconcile()
    assert harness.condition("Executed") == "False/InternalError"
    assert harness.request.status.progress.possibly_applied == (0, 1)


@in_virtual_time
async def test_an_attempt_whose_writes_keep_conflicting_ends_before_its_first_change():
    harness = await approved(action=SCALE, rollback_on_failure=True)
    harness.status_writer.save_error = ApiError("changed meanwhile", code=409)
    step = await harness.reconcile()
    assert (harness.phase, harness.replicas) == (Phase.APPROVED, 3)
    assert step.requeue_at > harness.clock.now()


@in_virtual_time
async def test_an_action_can_have_a_check_like_a_step():
    harness = await approved(action=f"sleep 30 && {SCALE}")
    started = harness.clock.now()
    await harness.reconcile()
    assert (harness.phase, harness.replicas) == (Phase.SUCCEEDED, 5)
    assert (harness.clock.now() - started).total_seconds() >= 30


@in_virtual_time
async def test_a_metric_that_has_become_better_keeps_a_change_without_a_workload():
    harness = ReconcilerHarness(clock=LoopClock(), action=label("web"))
    harness.cluster.put(labeled("web", "old"))
    harness.policies.circumstances = under(policy(rollbackOnFailure=True, checks=[CHECK]))
    harness.prometheus = StoredMetrics(lambda second: [1 if second < 1 else 0.03])
    harness.reconciler = harness.started()
    await harness.approve()
    await harness.reconcile()
    assert (harness.phase, harness.request.rollback_outcome) == (Phase.FAILED, None)
    assert harness.request.progress.is_kept_for_helping
