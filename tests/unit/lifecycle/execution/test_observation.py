"""After its last step, a request ends in the same way however its action is written."""

import asyncio

import pytest

from countersign.api.phase import Phase
from countersign.api.progress import RollbackOutcome
from countersign.cluster.interface import CommandResult
from countersign.timing.stopping import Stop
from countersign.view.offers import UNDO, offers
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness, without_safeguards
from tests.support.objects.builders import after, roll_out, workload
from tests.support.virtual_time import LoopClock, in_virtual_time

ARGO_CD, AUTOSCALER = "argocd-controller", "kube-controller-manager"
BOTH = "kubectl scale deployment/web deployment/db --replicas=5"
FORMS = {
    "action": lambda action: {"action": action},
    "steps": lambda action: {"action": None, "steps": [{"action": action}]},
    "rollback": lambda action: FORMS["steps"](action) | {"rollback_on_failure": True},
}
every_form = pytest.mark.parametrize("written", FORMS)


def scales(replicas, manager, **entry):
    def edit(live):
        fields = {"f:spec": {"f:replicas": {}}}
        live["metadata"]["managedFields"] = [{"manager": manager, "fieldsV1": fields, **entry}]
        live["spec"]["replicas"] = replicas
        roll_out(live)

    return edit


async def approved(written, action=SCALE, *, is_managed=True):
    """Its steps scale from 3 to 5 replicas, and are verified after one second each."""
    harness = ReconcilerHarness(clock=LoopClock(), **FORMS[written](action))
    harness.db = harness.cluster.put(workload(name="db", uid="db"))
    if is_managed:
        harness.cluster.change(harness.path, scales(3, ARGO_CD))
    await harness.approve()
    harness.later(1, roll_out)
    harness.later(2, roll_out, harness.db)
    return harness


def states(harness):
    return [(step.state, step.applied) for step in harness.request.steps]


@every_form
@pytest.mark.parametrize("seconds", [0.5, 10], ids=["in verification", "afterward"])
@pytest.mark.parametrize(
    "autoscaler",
    [scales(3, AUTOSCALER), scales(3, "custom-autoscaler", subresource="scale")],
    ids=["built-in", "custom"],
)
@in_virtual_time
async def test_an_autoscaler_that_restores_the_replicas_fails_the_request_without_a_rollback(
    written, seconds, autoscaler
):
    harness = await approved(written)
    harness.later(seconds, autoscaler)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Superseded")
    assert "spec.replicas was changed back by " in harness.message
    assert harness.request.rollback_outcome is None
    assert UNDO not in offers(harness.request)
    assert harness.clock.now() < after(seconds + 3)


@every_form
@in_virtual_time
async def test_an_autoscaler_that_scales_further_leaves_the_request_unverified(written):
    harness = await approved(written)
    harness.later(10, scales(8, AUTOSCALER))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, None)
    assert harness.result.caveats == ("Nothing shows whether it has taken effect.",)
    assert "it was scaled to 8 since" in harness.details


@every_form
@in_virtual_time
async def test_a_target_that_is_deleted_while_it_is_watched_fails_the_request(written):
    harness = await approved(written)
    asyncio.get_running_loop().call_later(10, harness.cluster.vanish, harness.path)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Degraded")
    assert "The target was deleted" in harness.message


@every_form
@in_virtual_time
async def test_a_third_value_during_the_watch_for_reverts_fails_the_request(written):
    harness = await approved(written)
    harness.later(10, scales(1, "kubectl"))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Superseded")
    assert (harness.replicas, harness.request.rollback_outcome) == (1, None)


@pytest.mark.parametrize("is_managed", [True, False])
@in_virtual_time
async def test_a_third_value_later_in_the_observation_leaves_the_request_unverified(is_managed):
    harness = await approved("rollback", is_managed=is_managed)
    harness.later(60, scales(1, "kubectl"))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, None)
    assert harness.result.alarms == ("Another writer, kubectl, has overwritten the change.",)
    assert "Observed for 2m: spec.replicas was changed again by kubectl." in harness.details


@pytest.mark.parametrize("written", ["action", "steps"])
@without_safeguards
@in_virtual_time
async def test_an_overwritten_step_is_not_reported_as_still_applied(written):
    harness = await approved(written, BOTH)
    harness.later(10, scales(3, ARGO_CD))
    await harness.reconcile()
    note = harness.request.status.result.note
    assert harness.result.alarms == (
        "Another writer has overwritten values of step 1.",
        "Step 2 is still in place.",
    )
    assert note.cause.startswith("Deployment shop/web: spec.replicas was changed back by argocd")


@in_virtual_time
async def test_a_revert_by_another_writer_is_not_described_as_a_rollback():
    harness = await approved("rollback")
    harness.later(10, scales(3, ARGO_CD))
    await harness.reconcile()
    assert harness.result.alarms == ("Another writer has overwritten the change.",)
    assert "rolled back" not in harness.message


@pytest.mark.slow
@in_virtual_time
async def test_a_revert_of_one_target_rolls_back_the_others():
    harness = await approved("rollback", BOTH)
    harness.later(10, scales(3, ARGO_CD))
    harness.later(20, roll_out, harness.db)
    await harness.reconcile()
    assert harness.cluster.objects[harness.db]["spec"]["replicas"] == 3
    assert harness.request.rollback_outcome == RollbackOutcome.COMPLETE


@pytest.mark.slow
@in_virtual_time
async def test_an_autoscaler_on_one_target_does_not_hide_later_harm_to_another():
    harness = await approved("rollback", BOTH)
    harness.later(10, scales(3, AUTOSCALER))
    harness.later(60, lambda live: live.update(status={}), harness.db)
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Degraded"
    assert harness.cluster.objects[harness.db]["spec"]["replicas"] == 3


@every_form
@pytest.mark.parametrize(
    ("errors", "verified"),
    [([unavailable()] * 3, "True/Done"), ([forbidden()], "False/OutcomeUnknown")],
    ids=["for a moment", "for good"],
)
@in_virtual_time
async def test_a_target_that_cannot_be_read_is_not_evidence(written, errors, verified):
    harness = await approved(written)
    asyncio.get_running_loop().call_later(10, harness.cluster.faults["get"].extend, errors)
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == (verified, 5)


@pytest.mark.slow
@every_form
@in_virtual_time
async def test_a_new_process_continues_the_watch_for_reverts(written):
    harness = await approved(written)
    await harness.crash_after(5)
    assert harness.condition("Verified") == "Unknown/Observing"
    harness.later(5, scales(3, AUTOSCALER))
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Superseded"
    assert harness.journal.count("effect") == 1


@pytest.mark.parametrize(
    ("written", "verified"),
    [("action", "True/Done"), ("steps", "True/Done"), ("rollback", "False/Stopped")],
)
@without_safeguards
@in_virtual_time
async def test_canceling_after_the_verification_fails_only_a_request_with_a_safeguard(
    written, verified
):
    harness, stop = await approved(written), Stop()
    asyncio.get_running_loop().call_later(10, stop.because, "canceled")
    await harness.reconciler.execute(harness.request, stop)
    assert (harness.condition("Verified"), harness.replicas) == (verified, 5)
    assert harness.clock.now() == after(10)


@every_form
@in_virtual_time
async def test_a_command_that_ran_and_failed_has_changed_something(written):
    harness = ReconcilerHarness(
        clock=LoopClock(), **FORMS[written]("kubectl exec web-abc-1 -- migrate")
    )
    harness.cluster.put(pod())
    harness.cluster.endings.append(CommandResult(1, "dropped 3 tables", "no table orders"))
    await harness.approve()
    await harness.reconcile()
    assert harness.condition("Executed") == "False/CommandFailed"
    assert harness.request.status.result.changed


@without_safeguards
@in_virtual_time
async def test_a_single_action_stores_its_progress_and_writes_its_status_twice_if_it_is_watched():
    harness = await approved("action")
    await harness.reconcile()
    saved = harness.status_writer.saved
    assert [(status.phase, status.progress.in_effect) for status in saved] == [
        (Phase.EXECUTING, (0,)),
        (Phase.SUCCEEDED, (0,)),
    ]
    neighbors = ["select"] * 3
    assert harness.cluster.calls == ["get", *neighbors, "patch", "watch", *["get"] * 10, *neighbors]


@pytest.mark.parametrize(
    ("errors", "verified"), [(3, "True/Done"), (99, "False/OutcomeUnknown")], ids=["brief", "long"]
)
@without_safeguards
@in_virtual_time
async def test_an_outage_at_the_end_of_the_watch_extends_it_by_at_most_a_minute(errors, verified):
    harness = await approved("action")
    outage = [unavailable()] * errors
    asyncio.get_running_loop().call_later(20, harness.cluster.faults["get"].extend, outage)
    await harness.reconcile()
    assert harness.condition("Verified") == verified
    assert after(25) < harness.clock.now() < after(90)


@pytest.mark.slow
@in_virtual_time
async def test_a_target_that_cannot_be_read_during_the_observation_is_not_rolled_back():
    harness = await approved("rollback")
    asyncio.get_running_loop().call_later(60, harness.cluster.faults["get"].append, forbidden())
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.replicas) == ("False/OutcomeUnknown", 5)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("errors", "verified"),
    [
        ([unavailable()] * 3, "True/Done"),
        ([unavailable()] * 99, "False/OutcomeUnknown"),
        ([forbidden()] * 2, "False/OutcomeUnknown"),
    ],
    ids=["brief outage", "long outage", "forbidden"],
)
@without_safeguards
@in_virtual_time
async def test_an_earlier_step_must_be_readable_after_the_last_one(errors, verified):
    harness = await approved("steps", BOTH, is_managed=False)
    asyncio.get_running_loop().call_later(1.5, harness.cluster.faults["get"].extend, errors)
    await harness.reconcile()
    assert harness.condition("Verified") == verified
    assert harness.clock.now() < after(75)


@pytest.mark.parametrize(("action", "overwritten"), [(SCALE, True), (BOTH, None)])
@without_safeguards
@in_virtual_time
async def test_the_result_is_overwritten_only_if_all_its_changes_are(action, overwritten):
    harness = await approved("action", action)
    harness.later(10, scales(3, ARGO_CD))
    await harness.reconcile()
    assert (harness.phase, harness.request.status.result.overwritten) == (Phase.FAILED, overwritten)


@pytest.mark.slow
@in_virtual_time
async def test_another_process_can_take_over_during_the_observation_but_not_during_a_change():
    harness, stop = await approved("rollback"), Stop()
    is_watching = []

    def record():
        is_watching.append(stop.only_watching.is_set())

    harness.cluster.faults["patch"] += [record, record]
    asyncio.get_running_loop().call_later(5, record)
    harness.later(60, lambda live: live.update(status={}))
    await harness.reconciler.execute(harness.request, stop)
    assert (is_watching, harness.replicas) == ([False, True, False], 3)
