"""An approval is fresh, counts once, and is not the author's. A request does not wait forever."""

from datetime import timedelta

import pytest

from countersign.api.phase import Phase
from countersign.errors import ApiError
from countersign.lifecycle.approval import used_approvals
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness
from tests.support.objects.builders import (
    START,
    absolute,
    policy,
    request,
    signature,
    signed,
    under,
)

DAY = 24 * 3600
TODAY = f"{START:%Y-%m-%d}"
WEEK = timedelta(days=7)


def from_git(signer="dave", date=TODAY, **entry):
    return signature(signer, recorded_by="gitops", date=date, **entry)


async def decided(harness):
    """Reconcile until the request is approved or waits, and return the last step."""
    while True:
        step = await harness.reconcile()
        if step.status is None or harness.phase is not Phase.PENDING:
            return step


async def synced(*entries, uid="first", before=None, now=START, metadata=(), **spec):
    """Git creates a request. `before` is a harness in the same cluster, whose operator is gone."""
    of = signed(request(**spec), *entries)
    metadata = of.metadata.model_copy(update={"uid": uid, **dict(metadata)})
    harness = ReconcilerHarness(of.model_copy(update={"metadata": metadata}))
    harness.clock.advance(seconds=(now - START).total_seconds())
    if before is not None:
        harness.reviews.config_maps = before.reviews.config_maps
    await decided(harness)
    return harness


# --- Approvals from Git ---------------------------------------------------------------------------


@pytest.mark.parametrize("date", [TODAY, f"{TODAY}T00:00:00Z", f"{TODAY}T08:00:00+08:00"])
async def test_an_approval_counts_for_one_request_however_its_date_is_spelled(date):
    first = await synced(from_git())
    assert first.phase is Phase.APPROVED

    second = await synced(from_git(date=date), uid="second", before=first)

    assert (second.phase, second.request.status.signed) == (Phase.PENDING, "0/1")
    assert "dave's approval does not count: it has already counted" in second.message
    second.sign("alice")
    await decided(second)
    assert second.request.status.approval.signers == ("alice",)


async def test_an_approval_is_used_even_if_its_request_never_ran():
    first = await synced(from_git(), required_signatures=2)
    assert first.request.status.signed == "1/2"
    second = await synced(from_git(), from_git("eve"), uid="second", before=first)
    assert second.request.status.approval.signers == ("eve",)


async def test_a_hook_uses_its_approval_once_under_all_its_names():
    hook = {"generate_name": "migrate-"}
    first = await synced(from_git(), metadata=hook | {"name": "migrate-1"})
    second = await synced(from_git(), uid="2", before=first, metadata=hook | {"name": "migrate-2"})
    assert (first.phase, second.phase) == (Phase.APPROVED, Phase.PENDING)


@pytest.mark.parametrize("other", [{"name": "other"}, {"namespace": "mail"}])
async def test_another_request_can_have_the_same_signer_and_date(other):
    first = await synced(from_git())
    second = await synced(from_git(), uid="second", before=first, metadata=other)
    assert [check.result for check in second.request.status.signature_checks] != ["Used"]


async def test_a_crash_after_the_memory_was_written_does_not_use_up_the_approval():
    first = await synced(from_git())
    again = await synced(from_git(), before=first)
    assert again.phase is Phase.APPROVED


async def test_nothing_is_approved_while_the_memory_cannot_be_written():
    harness = ReconcilerHarness(signed(request(), from_git()))
    harness.reviews.error = ApiError("etcd is down", code=503)
    with pytest.raises(ApiError):
        await decided(harness)
    assert harness.phase is Phase.PENDING


@pytest.mark.parametrize(
    ("date", "why"),
    [
        (
            None,
            f'it has no date. To approve the request today, add this line to it: date: "{TODAY}"',
        ),
        (f"{START - WEEK:%Y-%m-%d}", "its date is seven or more days ago"),
        (f"{START + timedelta(days=2):%Y-%m-%d}", "its date is more than a day ahead"),
        ("9999-12-31", "its date is more than a day ahead"),
        ("0001-01-01T00:00:00+14:00", "its date is not valid"),
        ("2027-02-30", "its date is not valid"),
    ],
)
async def test_an_approval_without_a_current_date_does_not_count(date, why):
    harness = await synced(from_git(date=date))
    assert (harness.phase, harness.reviews.config_maps) == (Phase.PENDING, {})
    assert why in harness.message


async def test_a_waiting_request_notices_when_the_date_runs_out():
    harness = await synced(from_git(), required_signatures=2, expires_after="720h")
    end = from_git().given_at + WEEK
    harness.clock.advance(seconds=(end - START).total_seconds() - 1)
    assert (await decided(harness)).requeue_at == end
    harness.clock.advance(seconds=1)
    await decided(harness)
    assert harness.request.status.signed == "0/2"


async def test_a_denial_and_an_approval_of_the_plan_need_no_date_and_no_memory():
    denied = await synced(signature("dave", "Deny", recorded_by="gitops"))
    approved = await synced()
    digest = approved.request.status.plan.digest
    approved.request = signed(approved.request, from_git(date=None, plan=digest))
    await decided(approved)
    assert (denied.phase, approved.phase) == (Phase.DENIED, Phase.APPROVED)
    assert denied.reviews.config_maps == approved.reviews.config_maps == {}


async def test_a_full_memory_forgets_only_what_no_longer_counts(monkeypatch):
    monkeypatch.setattr(used_approvals, "MOST_REMEMBERED", 1)
    first = await synced(from_git())
    full = await synced(from_git("eve"), uid="second", before=first)
    assert "too many approvals from Git" in full.message

    later = START + timedelta(days=8)
    entry = from_git("eve", f"{later:%Y-%m-%d}")
    third = await synced(entry, uid="third", before=first, now=later)
    [stored] = third.reviews.config_maps.values()
    assert (third.phase, len(stored["data"])) == (Phase.APPROVED, 1)


# --- Approvals that wait --------------------------------------------------------------------------


async def half_approved(signer="alice"):
    harness = await synced(required_signatures=2)
    harness.sign(signer)
    await decided(harness)
    assert harness.request.status.signed == "1/2"
    return harness


async def test_an_approval_stops_counting_while_its_user_lacks_the_role():
    harness = await half_approved()
    harness.reviews.able.remove("alice")
    harness.reconciler = harness.started()
    harness.sign("bob")
    step = await decided(harness)

    assert (harness.phase, harness.request.status.signed) == (Phase.PENDING, "1/2")
    assert "alice's approval does not count: the user has lost the permission" in harness.message
    assert step.requeue_at == harness.clock.now() + timedelta(seconds=30)
    harness.reviews.able.add("alice")
    await decided(harness)
    assert harness.phase is Phase.APPROVED


async def test_an_approval_that_no_review_has_ever_allowed_keeps_counting():
    harness = await half_approved("from-the-cloud")
    harness.sign("bob")
    await decided(harness)
    assert harness.request.status.approval.signers == ("from-the-cloud", "bob")


async def test_a_role_that_is_lost_between_the_approval_and_the_start_holds_the_request_back():
    harness = await half_approved()
    harness.sign("bob")
    await decided(harness)
    harness.reviews.able.remove("alice")
    await harness.reconcile()
    assert harness.phase is Phase.PENDING
    assert "has lost the permission" in harness.message


async def test_an_approval_that_does_not_wait_costs_no_access_review():
    harness = await synced()
    harness.sign("alice")
    await decided(harness)
    assert (harness.phase, harness.reviews.asked) == (Phase.APPROVED, [])


# --- The author -----------------------------------------------------------------------------------


async def test_the_author_can_deny_but_not_approve():
    from_a_merge = await synced(from_git("alice"), author="alice")
    assert "authors cannot approve their own changes" in from_a_merge.message
    harness = await synced(author="alice")
    harness.sign("alice")
    await decided(harness)
    assert (harness.phase, harness.request.status.signed) == (Phase.PENDING, "0/1")
    harness.request = signed(harness.request, signature("alice", "Deny"))
    await decided(harness)
    assert harness.phase is Phase.DENIED


# --- Expiry ---------------------------------------------------------------------------------------


async def expires_after(harness, days):
    """Whether the request expires exactly this many days from now."""
    harness.clock.advance(seconds=days * DAY - 1)
    await decided(harness)
    was_pending = harness.phase is Phase.PENDING
    harness.clock.advance(seconds=1)
    step = await decided(harness)
    return was_pending and [(e.type, e.reason) for e in step.events] == [("Warning", "Expired")]


async def test_a_request_expires_after_seven_days():
    harness = await synced()
    assert harness.request.status.expires_at == START + WEEK
    assert await expires_after(harness, 7)


async def test_another_deadline_replaces_the_seven_days():
    assert await expires_after(await synced(expires_after="240h"), 10)


async def test_the_days_start_at_not_before():
    harness = await synced(not_before=START + timedelta(days=30))
    assert not harness.request.status.expires_before_start
    assert await expires_after(harness, 37)


@pytest.mark.parametrize(
    "block", [{"suspend": True}, {"freezeWindows": [absolute(48, 24 * 22)]}], ids=str
)
async def test_the_days_of_a_freeze_or_a_suspension_do_not_count(block):
    harness = await synced()
    harness.clock.advance(seconds=2 * DAY)
    harness.policies.circumstances = under(policy(**block))
    await decided(harness)
    status = harness.request.status
    assert (status.expires_at, status.expires_before_start) == (None, None)

    harness.clock.advance(seconds=20 * DAY)
    harness.policies.circumstances = under()
    harness.reconciler = harness.started()
    await decided(harness)
    assert await expires_after(harness, 5)


async def test_the_days_of_an_earlier_release_s_request_start_at_the_upgrade():
    harness = await synced()
    old = harness.request.status.model_copy(update={"lifetime": None, "expires_at": None})
    harness.request = harness.request.with_status(old)
    harness.clock.advance(seconds=100 * DAY)
    await decided(harness)
    assert await expires_after(harness, 7)


# --- A cluster that Git fills again ---------------------------------------------------------------


@pytest.mark.parametrize(("days", "phase"), [(0, "Approved"), (1, "Approved"), (2, "Pending")])
async def test_an_approval_may_be_only_a_day_older_than_its_namespace(days, phase):
    harness = ReconcilerHarness(signed(request(), from_git()))
    harness.clock.advance(seconds=days * DAY)
    harness.reviews.namespace_created = harness.clock.now().isoformat()
    await decided(harness)
    assert harness.phase == phase
    assert ("older than this namespace" in harness.message) == (phase == "Pending")


async def automatic(uid, before=None, days=0, action=SCALE, **metadata):
    """A deployment tool creates a request that a policy approves."""
    of = request(action=action)
    fields = {"uid": uid, "annotations": {"meta.helm.sh/release-name": "shop"}} | metadata
    fields["creation_timestamp"] = START + timedelta(days=days)
    harness = ReconcilerHarness(
        of.model_copy(update={"metadata": of.metadata.model_copy(update=fields)})
    )
    harness.policies.circumstances = under(policy(autoApprove={"riskAtMost": "high"}))
    harness.clock.advance(seconds=days * DAY)
    if before is not None:
        harness.reviews = before.reviews
        harness.reconciler = harness.started()
    await decided(harness)
    return harness


@pytest.mark.parametrize(
    ("difference", "phase"),
    [
        ({}, "Pending"),
        ({"days": 90}, "Pending"),
        ({"name": "other"}, "Approved"),
        ({"action": "kubectl scale deployment/web --replicas=4"}, "Approved"),
        ({"annotations": {}}, "Approved"),
        ({"generate_name": "scale-"}, "Approved"),
    ],
    ids=str,
)
async def test_a_deployment_tool_does_not_run_an_automatic_request_again(difference, phase):
    first = await automatic("first")
    second = await automatic("second", first, **difference)
    assert (first.phase, second.phase) == ("Approved", phase), second.message


@pytest.mark.parametrize(("exists", "phase"), [(True, "Pending"), (False, "Approved")])
async def test_a_full_memory_forgets_only_automatic_requests_that_are_gone(
    monkeypatch, exists, phase
):
    monkeypatch.setattr(used_approvals, "MOST_REMEMBERED", 1)
    first = await automatic("first")
    first.reviews.request_names = [first.request.metadata.name] if exists else []
    second = await automatic("second", first, days=9, name="other")
    assert second.phase == phase, second.message


async def test_the_author_is_recognized_in_another_case():
    harness = await synced(from_git("dave@example.com"), author="Dave@Example.com")
    assert (harness.phase, harness.request.status.signed) == (Phase.PENDING, "0/1")


async def test_a_password_is_not_kept_by_a_request_that_is_canceled_before_its_plan():
    harness = await synced(action="kubectl set env deploy/web PASSWORD=hunter2", cancelled=True)
    assert (harness.phase, harness.request.status.temporary) == (Phase.CANCELLED, "Password")
