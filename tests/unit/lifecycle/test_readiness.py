"""The conditions Ready, Reconciling and Stalled agree with `wait` and with Argo CD.

`test_one_outcome.py` holds the same for each simulated incident.
"""

import pytest

from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.evidence.results.outcome import status_patch
from tests.support.fakes.api_server import forbidden
from tests.support.fakes.pages import pages
from tests.support.harnesses.readiness import agreed_readiness
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness
from tests.support.objects.builders import policy, roll_out, under
from tests.support.virtual_time import LoopClock, in_virtual_time

SUMMING_UP = (ConditionType.READY, ConditionType.RECONCILING, ConditionType.STALLED)


def proposed(**spec):
    return ReconcilerHarness(
        clock=LoopClock(), **({"action": SCALE, "verify": {"enabled": False}} | spec)
    )


def as_of_an_earlier_release(harness, **fields):
    status = harness.request.status
    conditions = tuple(each for each in status.conditions if each.type not in SUMMING_UP)
    older = status.model_copy(update={"conditions": conditions, **fields})
    harness.request = harness.request.with_status(older)


@in_virtual_time
async def test_a_request_is_open_until_it_has_succeeded():
    harness = proposed(status={"observedGeneration": -1})
    await harness.reconcile()
    assert (harness.phase, agreed_readiness(harness.request)) == (Phase.PENDING, "open")
    harness.sign("alice")
    await harness.reconcile()
    assert (harness.phase, agreed_readiness(harness.request)) == (Phase.APPROVED, "open")
    await harness.reconcile()
    assert agreed_readiness(harness.request) == "well"


@pytest.mark.parametrize(
    ("spec", "phase", "readiness"),
    [
        ({"dry_run": True}, "Succeeded", "well"),
        ({"action": "do something"}, "Failed", "badly"),
        ({"cancelled": True}, "Cancelled", "badly"),
        ({"expires_after": "1s"}, "Expired", "badly"),
        ({"signatures": [{"signer": "alice", "decision": "Deny"}]}, "Denied", "badly"),
    ],
)
@in_virtual_time
async def test_all_agree_on_a_request_that_ends_without_running(spec, phase, readiness):
    harness = proposed(**spec)
    await harness.reconcile()
    await harness.pass_time(2)
    await harness.reconcile()
    assert (harness.phase, agreed_readiness(harness.request)) == (phase, readiness)


@in_virtual_time
async def test_stalled_has_the_reason_of_a_failure():
    harness = proposed()
    await harness.approve()
    harness.cluster.faults["patch"].append(forbidden())
    await harness.reconcile()
    assert agreed_readiness(harness.request) == "badly"
    assert harness.request.status.condition(ConditionType.STALLED).message == harness.message


@pytest.mark.slow
@pytest.mark.parametrize(("replicas", "readiness"), [(3, "badly"), (0, "well")])
@in_virtual_time
async def test_a_success_that_is_failing_ends_badly_unless_it_is_no_repair(replicas, readiness):
    harness = proposed(action=f"kubectl scale deployment/web --replicas={replicas}")
    harness.policies.circumstances = under(policy(urlChecks=[{"name": "a", "url": "http://a/"}]))
    harness.url_rounds = pages(lambda _: 503)
    harness.reconciler = harness.started()
    await harness.approve()
    harness.later(30, roll_out)
    await harness.reconcile()
    assert (harness.phase, harness.request.status.outcome.health) == ("Succeeded", "Failing")
    assert agreed_readiness(harness.request) == readiness


@in_virtual_time
async def test_an_open_request_of_an_earlier_release_gets_them_and_keeps_its_plan():
    harness = proposed()
    await harness.reconcile()
    plan = harness.request.status.plan
    as_of_an_earlier_release(harness)
    await harness.reconcile()
    assert (agreed_readiness(harness.request), harness.request.status.plan) == ("open", plan)


@in_virtual_time
async def test_a_restored_copy_of_an_earlier_release_does_not_run():
    harness = proposed()
    await harness.approve()
    as_of_an_earlier_release(harness, uid="that-of-the-original")
    await harness.reconcile()
    assert (agreed_readiness(harness.request), harness.replicas) == ("badly", 3)


@in_virtual_time
async def test_a_request_that_has_finished_before_the_upgrade_does_not_get_them():
    harness = proposed(cancelled=True)
    await harness.reconcile()
    as_of_an_earlier_release(harness)
    later = harness.request.status.model_copy(update={"undone_by": "undo"})
    assert "conditions" not in status_patch(harness.request, later, harness.clock.now())
