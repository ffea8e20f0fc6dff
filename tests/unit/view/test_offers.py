"""What users are offered depends on the state of a request and on their permissions."""

import asyncio

import pytest

from countersign.view.offers import Permissions, advised_undo, offers
from countersign.view.request import view_of
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.interfaces import state_of
from tests.support.harnesses.reconciler import OperatorHarness, ReconcilerHarness
from tests.support.harnesses.rollbacks import IMAGE, failed, spec_of
from tests.support.objects.builders import after
from tests.support.objects.rollout_history import keeper, template
from tests.support.virtual_time import LoopClock, in_virtual_time

VIEWER = Permissions("ann", approve=False, cancel=False, propose=False)


def actions(request, *may):
    return [offer.action for offer in offers(request, *may)]


@in_virtual_time
async def test_only_a_user_who_can_propose_is_advised_to_undo():
    request = await failed(IMAGE, rollbackOnFailure=False)
    assert (actions(request), actions(request, VIEWER)) == (["undo"], ["ask"])
    assert not offers(request, VIEWER)[0].command


@pytest.mark.slow
@pytest.mark.parametrize(("roll_back", "image"), [(None, "web:2"), (True, "web:1")])
@in_virtual_time
async def test_an_observed_change_can_be_kept_or_rolled_back_now(roll_back, image):
    harness = OperatorHarness(**spec_of(IMAGE))
    pods = PodController(harness)
    await harness.carried_out()
    await asyncio.sleep(40)
    assert (actions(harness.request), actions(harness.request, VIEWER)) == (
        ["keep", "roll-back"],
        [],
    )
    spec = harness.request.spec.model_copy(update={"cancelled": True, "roll_back": roll_back})
    harness.request = harness.request.model_copy(update={"spec": spec})
    await asyncio.sleep(30 if roll_back else 120)
    request = harness.request
    assert (pods.container["image"], request.progress.changes_stay_on_purpose) == (
        image,
        not roll_back,
    )
    assert harness.condition("Verified") == "False/Stopped"
    assert not request.status.result.note.needs_attention
    assert (harness.result.state, harness.counts()[-1]) == ("web is healthy.", "2/2")
    assert state_of(request)[0] == (
        "Rolled back, cancelled" if roll_back else "Cancelled, change kept"
    )


@in_virtual_time
async def test_a_failed_rollout_undo_is_not_answered_with_its_undo():
    runbook = [{"action": "kubectl rollout undo deployment/web"}, {"action": "sleep 60"}]
    harness = ReconcilerHarness(clock=LoopClock(), action=None, steps=runbook)
    pods = PodController(harness)
    for number, image in ((1, "web:0"), (2, "web:1")):
        harness.cluster.put(keeper("Deployment", number, template(image)))
    pods.fault_of = lambda *_: "crashes" if harness.clock.now() >= after(20) else None
    await harness.approve()
    await harness.reconcile()
    request = harness.request
    assert (request.phase, bool(request.left_to_undo)) == ("Failed", True)
    assert (actions(request), advised_undo(request)) == ([], "")


@in_virtual_time
async def test_after_a_failed_first_check_no_rollback_is_needed():
    runbook = ["kubectl get configmap settings &&", "kubectl scale deploy/web --replicas=5"]
    steps = [{"action": action} for action in runbook]
    harness = ReconcilerHarness(clock=LoopClock(), action=None, steps=steps, rollbackOnFailure=True)
    PodController(harness)
    await harness.approve()
    await harness.reconcile()
    [section] = (s for s in view_of(harness.request).sections if s.title == "Rollback")
    assert section.lines == ("Not needed: nothing was changed.",)
