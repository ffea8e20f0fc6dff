"""A result names what is gone or still runs, and calls nothing healthy that does not exist."""

import asyncio

import pytest

from countersign.api.conditions import ConditionType
from countersign.api.outcome import OverwrittenStep
from countersign.api.status_draft import StatusDraft
from countersign.timing.stopping import Stop
from countersign.view.result.build import result_of
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.harnesses.timelines import Timeline, Workload, executed, proposed
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import CRASHING, named

pytestmark = pytest.mark.slow


@in_virtual_time
async def test_failing_pods_of_another_release_are_told_beside_the_healthy_old_ones():
    harness = await executed(named("another release crashes after a good one"))
    assert "Other pods are failing (exit code 1)." in harness.message


@in_virtual_time
async def test_an_undo_that_has_not_ended_is_not_another_writer():
    harness = await executed(named("old pods stop slowly"))
    undo = OverwrittenStep(step=0, at=harness.clock.now(), request="back", is_undo=True)
    status = harness.request.status.model_copy(update={"overwritten_steps": (undo,)})
    result = result_of(harness.request.with_status(status))
    assert (result.alarms, result.next_step) == ((), "")
    assert result.account == "Request back has started to undo the change."


@in_virtual_time
async def test_only_workloads_that_had_lost_pods_are_healthy_again():
    harness = await executed(named("one ConfigMap repairs a restarted and a crashing workload"))
    assert harness.result.state == "worker and web are healthy again."
    records = harness.request.status.workloads
    well = records[0].baseline.model_copy(update={"ready": 2, "fault": None})
    records = (records[0].model_copy(update={"baseline": well}), records[1])
    status = harness.request.status.model_copy(update={"workloads": records})
    assert result_of(harness.request.with_status(status)).state == "web and worker are healthy."


REPAIR = "a corrected ConfigMap and a restart end a crash loop"


@in_virtual_time
async def test_a_repair_that_a_user_has_rolled_back_is_not_told_as_one_that_never_worked():
    repaired = Workload(3, old=CRASHING, kind="Recreate")
    result = (await executed(Timeline("repair", (), repaired, canceled_at=60))).result
    assert result.state == "web is down again."
    assert "With the change, web had more ready pods." in result.caveats
    assert result.next_step == "Decide whether to propose the change again."


@pytest.mark.parametrize(
    ("fault", "state", "next_step"),
    [
        ("crashing: OOMKilled", "web is down again.", "Decide whether"),
        (None, "The health of web is unknown.", "Check whether it works"),
    ],
)
@in_virtual_time
async def test_a_later_revert_that_leaves_no_ready_pod_asks_for_action(fault, state, next_step):
    harness = await executed(named(REPAIR))
    await asyncio.sleep(60)
    request, now = harness.request, harness.clock.now()
    draft = StatusDraft(request, now)
    draft.set(ConditionType.REVERTED, "True", "Reverted", "It was changed back.")
    [record] = request.status.workloads
    draft.fields["workloads"] = (record.model_copy(update={"ready": 0, "fault": fault}),)
    draft.fields["overwritten_steps"] = (OverwrittenStep(step=0, at=now),)
    result = result_of(request.with_status(draft.done(request.status.message)))
    assert (result.state, result.details) == (state, ())
    assert result.next_step.startswith(next_step)


@in_virtual_time
async def test_a_deletion_that_the_rollback_cannot_reverse_is_named_first():
    crashing = incident(repair="harmful", new_fault="image")
    harness = IncidentHarness(crashing, "kubectl delete configmap legacy", *crashing.runbook)
    legacy = {"name": "legacy", "namespace": "shop", "uid": "legacy"}
    harness.cluster.put({"apiVersion": "v1", "kind": "ConfigMap", "metadata": legacy, "data": {}})
    result = (await harness.repaired()).result
    assert result.heading[0] == "ConfigMap legacy stays deleted."
    assert result.next_step == "Check whether anything needs what was deleted."


@in_virtual_time
async def test_an_undone_request_points_to_the_undo_for_the_health():
    request = (await executed(named("old pods stop slowly"))).request
    result = result_of(request.with_status(request.status.model_copy(update={"undone_by": "back"})))
    assert result.state == "The change was undone by back."
    assert result.account == (
        "web was healthy when this request ended. "
        "The result of request back has the health since then."
    )


@in_virtual_time
async def test_a_planned_stop_says_that_its_url_is_down():
    def page(harness):
        return 503 if harness.request.progress and harness.request.progress.steps else 200

    harness = await executed(Timeline("stop", (), Workload(2, change="scale", to=0), url=page))
    assert harness.result.state == "web is scaled to zero, as planned, and the URL cart is down."


@in_virtual_time
async def test_a_canceled_runbook_names_the_workload_whose_pods_were_not_counted():
    steps = "kubectl set image deployment/web main=localhost/web:2\nkubectl scale deployment/worker --replicas=2"
    workloads = Workload(2, new=CRASHING, change="none"), Workload(2, change="scale", to=0)
    harness = await proposed(Timeline("runbook", (), *workloads, then=steps))
    await harness.approve()
    stop = Stop()
    attempt = asyncio.create_task(harness.reconciler.execute(harness.request, stop))
    while len(harness.request.progress.steps if harness.request.progress else ()) < 2:
        await asyncio.wait([attempt], timeout=0.1)
    stop.because("cancelled")
    await attempt
    assert harness.result.heading[0] == "worker was left with 0 replicas."
    assert "The health of web is unknown." in harness.result.caveats


@pytest.mark.parametrize(
    ("timeline", "outlook"),
    [
        (
            Timeline("useless", (), Workload(2), url=lambda _: 503),
            "It was failing before too, so that alone causes no rollback.",
        ),
        (
            Timeline(
                "half a repair",
                (),
                Workload(2, old=CRASHING, new=[Behavior(), CRASHING], kind="Recreate"),
            ),
            "If it keeps failing, it is rolled back, unless it has helped.",
        ),
    ],
)
@in_virtual_time
async def test_a_running_repair_promises_no_rollback_that_may_not_come(timeline, outlook):
    harness = await executed(timeline)
    messages = [status.message for status in harness.status_writer.saved]
    assert any(outlook in message for message in messages), messages
    assert not harness.request.progress.rolled_back
