"""An approver keeps a change during its observation, on virtual time.

`tests/e2e/steps/test_keeping.py` tests who may do that.
"""

import asyncio
from math import inf
from unittest.mock import AsyncMock

import pytest

from countersign.client.records import audit
from countersign.i18n.language import Language, Locale
from countersign.incidents.knowledge import execution_record
from countersign.lifecycle.execution.context import interruption
from countersign.timing.stopping import Stop
from countersign.view.offers import ROLL_BACK, Permissions, offers
from countersign.view.result.build import result_of
from countersign.view.result.message import result_text
from countersign.view.state import label_of
from tests.support.cluster.steps import smoke
from tests.support.fakes.api_server import unavailable
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.interfaces import state_of
from tests.support.harnesses.timelines import NEW_IMAGE, OK, Timeline, Workload, proposed
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

CRASHING = Behavior(ready_after=inf, crashes_after=1)
RELEASE = Timeline("a release", (), Workload(3), observe=600)


def page(before, after):
    return lambda harness: after if harness.container["image"] == NEW_IMAGE else before


async def kept(timeline, *, when=lambda request: request.is_observed, wait=12, **cancel):
    """Run a timeline, and cancel with `spec.keep` some seconds after `when` is true."""
    harness, stop = await proposed(timeline), Stop()
    admission = cancel.pop("admission", True)

    async def is_checked_by(policy, request):
        if isinstance(admission, Exception):
            raise admission
        return admission

    harness.incident_repository.is_checked_by = is_checked_by
    await harness.approve()
    attempt = asyncio.create_task(harness.reconciler.execute(harness.request, stop))
    while not when(harness.request):
        assert not attempt.done(), harness.message
        await asyncio.sleep(1)
    await asyncio.sleep(wait)
    keep(harness, stop, **cancel)
    await attempt
    return harness


def keep(harness, stop, **cancel):
    harness.before = harness.request
    fields = {"cancelled": True, "cancelled_by": "alice", "keep": True} | cancel
    spec = harness.request.spec.model_copy(update=fields)
    harness.request = harness.request.model_copy(update={"spec": spec})
    interruption(harness.request, stop)


def is_translated(harness):
    chinese = result_text(harness.request, Language(Locale.ZH_TW))
    return not any(word in chinese for word in ("Kept", "observation", "cut short", "healthy"))


@in_virtual_time
async def test_a_healthy_change_succeeds_and_names_the_approver_and_the_checks():
    harness = await kept(RELEASE.having(url=page(200, 200), metric=[0], rollback="required"))
    assert (harness.phase, harness.condition("Verified")) == ("Succeeded", None)
    assert (harness.request.finished_early_by, state_of(harness.request)) == (
        "alice",
        ("Succeeded, kept early", "warn"),
    )
    assert harness.result.caveats == ("alice ended the observation early.",)
    assert "Kept by alice, so it is not verified. The observation ended after 1" in harness.details
    assert "Checks that were cut short: errors, cart." in harness.details
    assert "passed" not in result_text(harness.request)
    assert harness.container["image"] == NEW_IMAGE
    assert is_translated(harness)
    exported = dict(zip(audit.COLUMNS, audit.row(harness.request), strict=True))
    assert exported["Cancellation"].startswith("Kept by alice, so")
    assert "cut short: errors, cart." in exported["Cancellation"]
    assert "Observed" not in exported["Safeguards"]


@in_virtual_time
async def test_a_kept_repair_neither_earns_nor_costs_trust_whatever_the_later_check_finds():
    repair = Timeline("a repair", (), Workload(3, CRASHING, OK), observe=600, metric=[0])
    harness = await kept(repair, wait=1)
    assert harness.phase == "Succeeded"
    await harness.follow_up()
    assert harness.request.status.helped.proof != "Metrics"
    assert execution_record(harness.request, harness.clock.now()).inconclusive


@pytest.mark.parametrize(
    ("timeline", "sign"),
    [
        (
            RELEASE.having(url=lambda harness: 502 if harness.request.is_observed else 200),
            "HTTP status 502",
        ),
        (RELEASE.having(workloads=(Workload(3, new=Behavior(crashes_after=60)),)), "exit code 1"),
    ],
    ids=["a URL", "a pod"],
)
@in_virtual_time
async def test_a_change_that_shows_harm_stays_but_fails(timeline, sign):
    harness = await kept(timeline, when=lambda r: state_of(r)[1] == "bad", wait=0)
    assert state_of(harness.before) == ("Executing, failing", "bad")
    first = result_of(harness.before)
    assert (first.tone, sign in first.account) == ("bad", True)
    assert first.account.endswith("If it keeps failing, it is rolled back automatically.")
    assert [offer.action for offer in offers(harness.before)] == ["roll-back"]
    assert state_of(harness.request) == ("Cancelled, change kept, failing", "bad")
    assert sign in harness.message.partition("It is not known to be healthy.")[2]
    assert harness.container["image"] == NEW_IMAGE


@in_virtual_time
async def test_a_workload_that_still_has_no_ready_pod_cannot_be_kept_as_a_success():
    """No pod is new, and none is lost, so only the count shows that nothing serves."""
    outage = Workload(2, CRASHING, CRASHING, change="mounted file")
    harness = await kept(RELEASE.having(workloads=(outage,)))
    assert not any(record.trouble for record in harness.request.status.workloads)
    assert [offer.action for offer in offers(harness.before)] == ["roll-back"]
    assert (harness.phase, harness.request.progress.kept_by) == ("Failed", None)
    assert "It is not known to be healthy." in harness.message


@in_virtual_time
async def test_a_check_that_fails_at_the_same_moment_is_harm():
    """The cancellation arrives while the operator still writes the failed measurement."""
    harness, stop = await proposed(RELEASE.having(metric=[1])), Stop()
    harness.incident_repository.is_checked_by = AsyncMock(return_value=True)
    save = harness.status_writer.save_if_unchanged

    async def save_slowly(*arguments, **options):
        saved = await save(*arguments, **options)
        progress = harness.request.progress
        has_failed = progress and any(check.state == "Failed" for check in progress.checks)
        if has_failed and not harness.request.spec.cancelled:
            keep(harness, stop)
            await asyncio.sleep(1)
        return saved

    harness.status_writer.save_if_unchanged = save_slowly
    await harness.approve()
    await harness.reconciler.execute(harness.request, stop)
    assert (harness.phase, harness.request.finished_early_by) == ("Failed", None)
    assert "The metric check errors failed" in harness.message
    assert "It is not known to be healthy. Check errors has failed." in harness.details


@in_virtual_time
async def test_a_url_that_was_failing_before_is_no_harm_but_is_reported():
    harness = await kept(RELEASE.having(url=page(502, 502)))
    assert state_of(harness.request) == ("Applied, failing", "bad")


@in_virtual_time
async def test_a_rollout_that_is_not_complete_is_no_success():
    harness = await kept(RELEASE, when=lambda request: request.progress, wait=0)
    assert (harness.phase, harness.request.finished_early_by) == ("Failed", None)


@in_virtual_time
async def test_an_unknown_outcome_is_no_success():
    timeline = RELEASE.having(then=smoke("example/missing"))
    harness = await kept(timeline, when=lambda r: r.progress and r.progress.observed_since)
    assert (harness.phase, harness.request.finished_early_by) == ("Failed", None)


@pytest.mark.parametrize("admission", [False, unavailable()])
@in_virtual_time
async def test_the_field_counts_only_if_admission_is_known_to_have_checked_it(admission):
    harness = await kept(RELEASE, admission=admission)
    assert (harness.phase, harness.request.finished_early_by) == ("Failed", None)
    assert "countersign-keeping" in harness.message


@pytest.mark.parametrize("user", ["agent", None])
@in_virtual_time
async def test_the_requester_cannot_avoid_a_required_rollback_with_it(user):
    harness = await kept(RELEASE.having(rollback="required"), cancelled_by=user)
    assert label_of(harness.request) == "Failed, rolled back"


@in_virtual_time
async def test_a_plain_cancellation_still_fails_and_other_users_cannot_keep_the_change():
    harness = await kept(RELEASE, keep=None)
    assert (harness.phase, label_of(harness.request)) == ("Failed", "Failed, change kept")
    assert state_of(harness.request) == ("Cancelled, change kept", "warn")
    assert offers(harness.before, Permissions("bob", keep=False)) == (ROLL_BACK,)
