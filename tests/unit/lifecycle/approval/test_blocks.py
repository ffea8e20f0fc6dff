"""The status reports the emergency stops and freeze windows that block a request."""

from datetime import timedelta

from countersign.api.phase import Phase
from countersign.policy.approval_policy import ParsedPolicy
from countersign.schema.models import format_seconds
from countersign.view.blocks import block_sentences
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import absolute, policy, signature, signed, under
from tests.support.virtual_time import START

STOP = policy("stop", suspend=True, suspendMessage="Failover.")
FREEZE = policy("freeze", freezeWindows=[absolute(-1, 2, overrideGroups=["leads"])])


async def planned(*policies: ParsedPolicy) -> ReconcilerHarness:
    harness = ReconcilerHarness()
    harness.policies.circumstances = under(*policies)
    await harness.reconcile()
    return harness


def reasons(harness: ReconcilerHarness) -> list[str]:
    return [block.reason for block in harness.request.status.blocks]


async def test_blocks_are_written_with_the_plan() -> None:
    stop, freeze = (await planned(FREEZE, STOP)).request.status.blocks
    assert stop.to_json() == {"reason": "Suspended", "policy": "stop", "message": "Failover."}
    assert (freeze.policy, freeze.window) == ("freeze", "release")
    assert (freeze.until, freeze.override_groups) == (START + timedelta(hours=2), ("leads",))


async def test_the_message_mentions_a_freeze_without_another_write() -> None:
    harness = await planned(FREEZE)
    first = harness.request
    assert "freeze window release of policy freeze" in harness.message
    await harness.reconcile()
    assert harness.request == first


@for_each("others", [(), (STOP,)])
async def test_blocks_follow_the_start_and_end_of_a_window(
    others: tuple[ParsedPolicy, ...],
) -> None:
    harness = await planned(policy(freezeWindows=[absolute(0.05, 0.1)]), *others)
    await harness.reconcile()
    for minutes, is_frozen in ((3, True), (6, False)):
        step = await harness.reconcile()
        assert step.requeue_at == START + timedelta(minutes=minutes)
        await harness.until(step.requeue_at)
        await harness.reconcile()
        assert ("FreezeWindow" in reasons(harness)) == is_frozen


async def test_blocks_follow_the_policies() -> None:
    harness = await planned()
    for policies, expected in (((STOP,), ["Suspended"]), ((), [])):
        harness.policies.circumstances = under(*policies)
        await harness.reconcile()
        assert reasons(harness) == expected


async def test_an_approval_overrides_a_freeze_but_not_a_stop() -> None:
    harness = await planned(FREEZE, STOP)
    harness.request = signed(harness.request, signature("alice", groups=["leads"]))
    await harness.reconcile()
    assert [block.overridden for block in harness.request.blocks] == [False, True]
    assert "can run during freeze window" in block_sentences(harness.request)[1]


async def test_a_freeze_that_begins_before_another_ends_is_a_block_too() -> None:
    later = [absolute(1, 50), absolute(60, 70) | {"name": "unrelated"}]
    blocks = (await planned(FREEZE, policy("next", freezeWindows=later))).request.blocks
    assert [block.until for block in blocks] == [START + timedelta(hours=h) for h in (2, 50)]
    assert [block.upcoming for block in blocks] == [False, True]


@for_each("is_approved", [False, True])
async def test_the_message_names_the_end_of_the_last_adjoining_freeze(is_approved: bool) -> None:
    harness = await planned(FREEZE, policy("next", freezeWindows=[absolute(2, 50)]))
    if is_approved:
        harness.request = signed(harness.request, signature("alice"))
        await harness.reconcile()
    assert format_seconds(START + timedelta(hours=50)) in harness.message


@for_each(("decision", "phase"), [("Approve", Phase.APPROVED), ("Deny", Phase.DENIED)])
async def test_a_decision_ignores_the_recorded_blocks_and_clears_them(
    decision: str, phase: Phase
) -> None:
    harness = await planned(STOP)
    harness.policies.circumstances = under()
    harness.request = signed(harness.request, signature("alice", decision), signature("bob"))
    await harness.reconcile()
    assert (harness.phase, reasons(harness)) == (phase, [])
