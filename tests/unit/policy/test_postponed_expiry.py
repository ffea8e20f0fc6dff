"""A request that is proposed at hour 0 for a later hour, under a policy that expires it at hour 4."""

import pytest

from countersign.api.phase import Phase
from countersign.policy.replay import Replay, finished_request
from countersign.view.blocks import block_sentences
from tests.support.harnesses.reconciler import UNWATCHED, ReconcilerHarness
from tests.support.objects.builders import absolute, after, policy, signed, under

WARNING = "Even with all approvals, the request expires before it can run."


def hour(number):
    return after(3600 * number)


async def until(harness, number):
    """Let the operator process the request at this hour."""
    await harness.until(hour(number))
    while (await harness.reconcile()).status is not None:
        pass
    return harness.phase


async def scheduled(start, require=None, **spec):
    harness = ReconcilerHarness(not_before=hour(start), **UNWATCHED, **spec)
    harness.policies.circumstances = under(policy(expiresAfter="4h", **require or {}))
    await until(harness, 0)
    return harness


@pytest.mark.parametrize("start", [13, 24])
async def test_a_request_that_is_approved_in_time_runs_at_its_time(start):
    harness = await scheduled(start)
    assert (harness.request.status.expires_at, block_sentences(harness.request)) == (hour(4), ())
    assert "expires" not in harness.message
    harness.sign("alice")
    await until(harness, 3.9)
    assert harness.request.status.expires_at == hour(start + 4)
    assert await until(harness, 5) is Phase.PENDING
    assert await until(harness, start) is Phase.SUCCEEDED
    request = harness.request
    past = finished_request(request, request.status.plan, hour(start), hour(start))
    assert not list(Replay(harness.policies.circumstances).run([past], []))


async def test_an_approval_that_the_operator_counts_too_late_postpones_nothing():
    harness = await scheduled(13)
    harness.sign("alice")
    assert await until(harness, 4) is Phase.EXPIRED


@pytest.mark.parametrize(("withdrawn", "phase"), [(5, Phase.EXPIRED), (14, Phase.PENDING)])
async def test_losing_the_approval_restores_the_deadline_only_before_the_start(withdrawn, phase):
    harness = await scheduled(13)
    harness.sign("alice")
    await until(harness, 1)
    harness.request = signed(harness.request)
    assert await until(harness, withdrawn) is phase
    assert await until(harness, 17) is Phase.EXPIRED


async def test_an_automatic_approval_postpones_it_too():
    harness = await scheduled(13, {"autoApprove": {"riskAtMost": "medium"}})
    assert await until(harness, 13) is Phase.SUCCEEDED


@pytest.mark.parametrize(
    ("start", "options"),
    [
        (25, {}),
        (13, {"expires_after": "6h"}),
        (13, {"require": {"freezeWindows": [absolute(12, 18)]}}),
    ],
)
async def test_approvers_read_that_it_would_still_expire(start, options):
    harness = await scheduled(start, **options)
    assert block_sentences(harness.request)[-1] == WARNING
    assert "will not run" in harness.message
    harness.sign("alice")
    await until(harness, 1)
    assert await until(harness, 17) is Phase.EXPIRED
    assert block_sentences(harness.request) == ()


async def test_a_freeze_that_ends_before_the_postponed_expiry_is_no_reason_to_warn():
    harness = await scheduled(13, {"freezeWindows": [absolute(12, 15)]})
    assert "expires" not in " ".join((harness.message, *block_sentences(harness.request)))
