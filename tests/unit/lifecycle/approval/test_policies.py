"""Reconciling requests with policies, also if these change after the approval."""

import asyncio
import itertools
from typing import Any

import pytest

from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode
from countersign.errors import ApiError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.policy.approval_policy import ParsedPolicy
from tests.support.fakes.api_server import unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness, approved_steps, single_action
from tests.support.objects.builders import (
    UID,
    absolute,
    policy,
    policy_body,
    request,
    signature,
    signed,
    under,
)
from tests.support.virtual_time import START, FakeClock, LoopClock, in_virtual_time, settle

pytestmark = pytest.mark.usefixtures("form")
AUTO = policy("auto", autoApprove={"riskAtMost": "medium"})
RATE = {"count": 9, "per": "1h"}
OFF = policy("off", suspend=True, suspendMessage="Incident.")


def set_policies(harness: ReconcilerHarness, *policies: ParsedPolicy) -> None:
    harness.policies.circumstances = under(*policies)


async def planned(*policies: ParsedPolicy, **spec: Any) -> ReconcilerHarness:
    harness = ReconcilerHarness(**{"verify": {"enabled": False}, **spec})
    set_policies(harness, *policies)
    await harness.reconcile()
    return harness


async def approved(*policies: ParsedPolicy, **spec: Any) -> ReconcilerHarness:
    harness = await planned(*policies, **spec)
    harness.sign("alice", "bob")
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED
    harness.journal.clear()
    return harness


async def test_the_plan_has_the_requirements_of_the_policies() -> None:
    harness = await planned(policy("p", signatures=3, expiresAfter="1h"))
    status = harness.request.status
    assert (status.signed, status.required_signatures) == ("0/3", 3)
    assert status.expires_at == harness.request.metadata.creation_timestamp.replace(hour=13)
    assert [each.name for each in status.policies] == ["default", "p"]


async def test_an_automatic_approval_names_its_policies_and_their_confidence() -> None:
    sure = policy("sure", autoApprove={"riskAtMost": "high", "confidenceAtLeast": 0.65})
    harness = await planned(AUTO, sure, confidence=0.9)
    await harness.reconcile()
    approval = harness.request.status.approval
    assert approval is not None
    assert approval.reason == "autoApprove of auto, sure (confidenceAtLeast: 0.65)"


async def test_an_automatic_approval_has_an_event() -> None:
    harness = await planned(AUTO)
    assert harness.condition("Approved") == "False/Deciding", "it waits for no signatures"
    assert "signature" not in harness.message
    step = await harness.reconcile()
    assert harness.phase is Phase.APPROVED
    [event_draft] = step.events
    assert (event_draft.reason, event_draft.type, event_draft.step) == (
        "AutoApproved",
        "Normal",
        "approved-1",
    )
    assert harness.request.status.approval is not None
    assert harness.request.status.approval.mode is ApprovalMode.AUTOMATIC
    assert harness.request.status.timeline[-1].actor_role == "policy"
    assert harness.policies.claimed == [UID]


@for_each("policies", [(AUTO,), (AUTO, OFF)])
async def test_the_copy_of_an_automatically_approved_request_fails(
    policies: tuple[ParsedPolicy, ...],
) -> None:
    """Also if it was made while the request still had to wait."""
    original = await planned(*policies)
    await original.reconcile()
    copied = original.request.metadata.model_copy(update={"uid": "another"})
    copy = ReconcilerHarness(request().model_copy(update={"metadata": copied}))
    set_policies(copy, AUTO)
    await copy.reconcile()
    assert copy.condition("Planned") == "False/Restored"


async def test_a_request_that_users_approve_is_not_marked_as_original() -> None:
    harness = await approved()
    assert harness.request.metadata.original is None


async def test_an_approval_by_a_quorum_has_an_event() -> None:
    harness = await planned()
    harness.sign("alice")
    await harness.reconcile()
    assert harness.events()[-1] == ("approved-1", "Normal", "Approved")


RELEASED = {
    "a policy that went away": (
        [policy("strict", signatures=3)],
        [],
        "policy strict no longer applies",
    ),
    "one that has changed": (
        [policy("strict", signatures=3)],
        [policy("strict", signatures=2)],
        "policy strict has changed",
    ),
    "one that is new": ([], [AUTO], "policy auto applies now"),
    "several": (
        [policy("strict", signatures=3)],
        [AUTO],
        "policy strict no longer applies, policy auto applies now",
    ),
}


@for_each("what", RELEASED)
async def test_a_request_that_is_released_by_a_policy_change_reports_it(what: str) -> None:
    before, after, said = RELEASED[what]
    harness = await planned(*before)
    if AUTO not in after:
        harness.sign("alice", "bob")
    await harness.reconcile()
    assert harness.phase is Phase.PENDING
    set_policies(harness, *after)
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED
    assert harness.message.endswith(f". While the request was pending, {said}.")
    event = harness.request.status.timeline[-1]
    assert (event.description or "").endswith(f". While the request was pending, {said}.")
    assert "Approved automatically" not in (event.description or "")  # That is its title.
    assert harness.status_writer.posted[-1].note == harness.message


async def test_a_signature_after_a_change_that_released_nothing_does_not_mention_it() -> None:
    harness = await planned(policy("strict", signatures=2, expiresAfter="9h"))
    set_policies(harness, policy("strict", signatures=2, expiresAfter="9h", rateLimit=RATE))
    await harness.reconcile()
    assert harness.phase is Phase.PENDING
    harness.sign("alice", "bob")
    await harness.reconcile()
    assert harness.message == "Approved by alice, bob."


async def test_break_glass_has_a_warning_event_with_its_reason() -> None:
    harness = await planned(policy("p", signatures=3, breakGlass={"groups": ["sre"]}))
    made = harness.request.status.plan
    assert made is not None
    entry = signature(
        "alice", plan=made.digest, groups=("sre",), comment="Site is down.", break_glass=True
    )
    harness.request = signed(harness.request, entry)
    [event_draft] = (await harness.reconcile()).events
    assert (event_draft.reason, event_draft.type) == ("BreakGlass", "Warning")
    assert event_draft.note == "Approved with break-glass by alice: Site is down."
    assert harness.request.status.timeline[-1].title == "Emergency approval"
    assert harness.request.status.timeline[-1].signers == ("alice",)
    await harness.reconcile()
    found = await harness.entry()
    assert found is not None
    assert "break_glass" in found.tags
    assert "break-glass: Site is down." in found.content


async def test_the_entry_of_an_automatic_approval_is_marked_as_automatic() -> None:
    harness = await planned(AUTO)
    await harness.reconcile()
    await harness.reconcile()
    found = await harness.entry()
    assert found is not None
    assert found.created_by == "auto_execute"
    assert found.tags[0] == "auto_executed"


async def test_an_approval_waits_until_the_policies_are_known() -> None:
    harness, known = await planned(), PolicyCache(FakeClock())
    harness.sign("alice")
    known.history_loaded(known.required_history)
    harness.decided_by(known)
    advancing = asyncio.create_task(harness.reconcile())
    await settle()
    assert not advancing.done()
    known.replace_policies([policy_body("off", suspend=True)])
    await advancing
    assert harness.condition("Approved") == "False/Suspended"


async def test_an_execution_waits_until_the_policies_are_known() -> None:
    harness, known = await approved(), PolicyCache(FakeClock())
    known.history_loaded(known.required_history)
    harness.decided_by(known)
    executing = asyncio.create_task(harness.reconcile())
    await settle()
    assert not executing.done()
    assert UID not in str(harness.cluster.objects[harness.path])
    known.replace_policies([])
    await executing
    assert harness.phase is Phase.SUCCEEDED


@pytest.mark.slow
@in_virtual_time
async def test_planning_is_delayed_more_and_more_for_a_target_that_keeps_changing() -> None:
    labelled = {"type": "merge", "patch": '{"metadata": {"labels": {"a": "b"}}}'}
    target = {"kind": "Deployment", "name": "web"}
    harness = ReconcilerHarness(
        clock=LoopClock(),
        action=None,
        operation={"type": "Patch", "target": target, "patch": labelled},
    )
    set_policies(harness, policy("auto", autoApprove={"riskAtMost": "high"}))
    patch, writes = harness.cluster.patch, itertools.count()

    async def with_a_webhook(*args: Any, **kwargs: Any) -> Any:
        after = await patch(*args, **kwargs)
        after["metadata"]["annotations"][f"seen-by-webhook-{next(writes)}"] = "yes"
        return after

    harness.cluster.patch = with_a_webhook  # type: ignore[method-assign]
    pauses = []
    while len(pauses) < 3:
        step = await harness.reconcile()
        if step.status is None:
            assert step.requeue_at is not None
            pauses.append((step.requeue_at - harness.clock.now()).total_seconds())
            await asyncio.sleep(pauses[-1])
    assert pauses == [30, 60, 120]
    assert next(writes) < 20
    assert harness.request.status.plan is not None
    assert harness.request.status.plan.revision == 6


# --- Approved and not begun -----------------------------------------------------------------------

STRICTER = {
    "the kill switch": (OFF, "Suspended"),
    "one more signature": (policy("p", signatures=3), "SignaturesMissing"),
    "a freeze window": (policy("p", freezeWindows=[absolute(-1, 1)]), "FreezeWindow"),
    "a policy that cannot be applied": (
        policy("p", freezeWindows=[absolute(0, 1, timeZone="Mars/Base")]),
        "PolicyInvalid",
    ),
}


@for_each("what", STRICTER)
async def test_stricter_policies_hold_back_an_approved_request(what: str) -> None:
    stricter, reason = STRICTER[what]
    harness = await approved()
    set_policies(harness, stricter)
    step = await harness.reconcile()
    assert harness.phase is Phase.PENDING
    assert harness.condition("Approved") == f"False/{reason}"
    assert harness.condition("Planned") == "True/Planned"
    assert UID not in str(harness.cluster.objects[harness.path])
    assert [each for each in harness.journal if "status" in each] == ["status Pending"]
    assert harness.request.status.approved_at is None
    assert harness.request.status.approval is None
    [event_draft] = step.events
    assert (event_draft.step, event_draft.reason) == (f"held-{int(START.timestamp())}", "HeldBack")
    assert ("decided", "HeldBack") in harness.meter.counted
    assert harness.request.status.timeline[-1].title == "Held back"
    assert bool(harness.request.status.missing_signatures) == (reason == "SignaturesMissing")
    assert await harness.entry() is None


async def test_a_request_that_was_held_back_keeps_its_signatures_and_continues() -> None:
    harness = await approved()
    set_policies(harness, OFF)
    await harness.reconcile()
    await harness.reconcile()  # The approvals now wait, so they are checked.
    assert (await harness.reconcile()).status is None  # The wait was already reported.
    set_policies(harness)
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


async def test_a_new_policy_can_deny_an_approved_request() -> None:
    harness = await approved()
    set_policies(harness, policy("p", deny={"message": "Not any more."}))
    await harness.reconcile()
    assert harness.condition("Approved") == "False/PolicyChanged"
    await harness.reconcile()
    assert harness.phase is Phase.DENIED
    assert harness.message == "Denied by policy p: Not any more."


@pytest.mark.slow
@for_each("what", [what for what, (stricter, _) in STRICTER.items() if stricter is not OFF])
@in_virtual_time
async def test_a_request_between_two_attempts_is_not_held_back(what: str) -> None:
    harness = await approved()
    harness.cluster.faults["patch"].append(unavailable())
    step = await harness.reconcile()
    set_policies(harness, STRICTER[what][0])
    await harness.until(step.requeue_at)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


async def test_a_change_of_an_earlier_process_is_not_held_back() -> None:
    harness = await approved()
    await harness.crash_before_the_outcome()
    assert harness.journal.count("effect") == 1
    set_policies(harness, OFF)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


@single_action
async def test_a_request_whose_target_is_gone_is_not_held_back() -> None:
    harness = await approved()
    del harness.cluster.objects[harness.path]
    set_policies(harness, OFF)
    await harness.reconcile()
    assert harness.condition("Executed") == "False/TargetNotFound"


@in_virtual_time
async def test_a_suspended_command_is_not_marked_as_begun() -> None:
    harness = await approved_steps("Exec")
    set_policies(harness, OFF)
    await harness.reconcile()
    assert harness.executor.ran == []
    assert harness.condition("Approved") == "False/Suspended"
    assert harness.condition("Executed") is None


@in_virtual_time
async def test_a_command_that_waits_for_a_slot_is_held_back() -> None:
    harness = await approved_steps("Exec")
    async with harness.slots_taken():
        executing = asyncio.create_task(harness.reconcile())
        await asyncio.sleep(1)
        set_policies(harness, OFF)
    await executing
    assert (harness.condition("Approved"), harness.executor.ran) == ("False/Suspended", [])


@in_virtual_time
async def test_a_request_that_waits_for_a_slot_is_held_back() -> None:
    harness = ReconcilerHarness(clock=LoopClock(), parallel=1, verify={"enabled": False})
    await harness.approve()
    async with harness.slots_taken():
        executing = asyncio.create_task(harness.reconcile())
        await asyncio.sleep(1)
        set_policies(harness, OFF)
    await executing
    assert harness.condition("Approved") == "False/Suspended"
    assert UID not in str(harness.cluster.objects[harness.path])


async def test_a_request_with_an_unreadable_target_is_held_back() -> None:
    harness = await approved()

    async def down(*_: Any, **__: Any) -> Any:
        raise ApiError("connection refused")

    harness.cluster.get = down  # type: ignore[method-assign]
    set_policies(harness, OFF)
    await harness.reconcile()
    assert harness.condition("Approved") == "False/Suspended"
