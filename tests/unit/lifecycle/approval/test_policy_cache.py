"""The policy cache. Decisions wait until it is complete."""

import asyncio
from datetime import datetime, timedelta
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.lifecycle.approval import policy_cache as cache
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.policy.decision import Cancel
from countersign.policy.facts import facts_of
from countersign.policy.requirements.limits import FLAPPING_WITHIN, cooled_down_at
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    UID,
    after,
    approval_of,
    approved,
    finished,
    operation,
    plan,
    planned,
    policy_body,
    request,
    signature,
    signed,
    with_status,
)
from tests.support.virtual_time import START, FakeClock

SELECTS = {"namespaceSelector": {"matchLabels": {"tier": "prod"}}}
WEEK = 168 * 3600


@pytest.fixture
def clean_up_every(monkeypatch: pytest.MonkeyPatch) -> int:
    """After how many approvals old ones are removed: fewer than usual."""
    monkeypatch.setattr(cache, "_CLEAN_UP_EVERY", 8)
    return 8


def policy_cache(*bodies: dict[str, Any]) -> PolicyCache:
    """A complete cache with these policies."""
    made = PolicyCache(FakeClock())
    made.replace_policies(bodies)
    made.history_loaded(made.required_history)
    return made


def of_version(of: ApprovalRequest, version: int) -> ApprovalRequest:
    metadata = of.metadata.model_copy(update={"resource_version": str(version)})
    return of.model_copy(update={"metadata": metadata})


def with_uid(of: ApprovalRequest, uid: str) -> ApprovalRequest:
    return of.model_copy(update={"metadata": of.metadata.model_copy(update={"uid": uid})})


async def is_answered(by: PolicyCache, of: ApprovalRequest | None) -> bool:
    """Whether the cache returns the context of a request or, without one, the approvals."""
    asking: asyncio.Task[object] = asyncio.create_task(by.context(of) if of else by.approvals())
    for _ in range(5):
        await asyncio.sleep(0)
    answered = asking.done()
    asking.cancel()
    return answered


async def test_decisions_wait_until_the_policies_are_listed() -> None:
    made = PolicyCache(FakeClock())
    assert not await is_answered(made, planned())
    assert not await is_answered(made, approved())
    assert not await is_answered(made, None)
    assert made.missing == "policies"
    made.history_loaded(FLAPPING_WITHIN)
    assert not await is_answered(made, planned())
    made.replace_policies([])
    assert await is_answered(made, planned())
    assert await is_answered(made, None)


async def test_a_finished_request_does_not_wait_for_policies() -> None:
    of = planned()
    over = with_status(of, of.status.model_copy(update={"phase": Phase.DENIED}))
    assert await is_answered(PolicyCache(FakeClock()), over)


async def test_waiting_decisions_use_the_listed_policies() -> None:
    made = PolicyCache(FakeClock())
    made.history_loaded(FLAPPING_WITHIN)
    asking = asyncio.create_task(made.context(planned()))
    await asyncio.sleep(0)
    made.replace_policies([policy_body("a", signatures=2)])
    assert [each.name for each in (await asking).policies] == ["a"]


async def test_decisions_wait_while_the_watch_is_lost() -> None:
    made = policy_cache(policy_body(signatures=1))
    made.lose_policies()
    assert not await is_answered(made, planned())
    made.replace_policies([policy_body(signatures=1)])
    assert await is_answered(made, planned())


async def test_decisions_wait_for_namespaces_if_a_policy_selects_them() -> None:
    made = policy_cache(policy_body(match=SELECTS, signatures=1))
    assert not await is_answered(made, planned())
    made.replace_namespaces({"shop": {"tier": "prod"}})
    assert await is_answered(made, planned())
    made.lose_namespaces()
    assert not await is_answered(made, planned())
    made.delete_policy("p")
    assert await is_answered(made, planned())


async def test_decisions_wait_for_recent_approvals() -> None:
    made = PolicyCache(FakeClock())
    made.replace_policies([])
    assert not await is_answered(made, planned())
    assert made.missing == "earlier approvals"
    made.history_loaded(FLAPPING_WITHIN)
    assert await is_answered(made, planned())


def test_pending_requests_and_suspending_policies_are_counted() -> None:
    invalid = policy_body("b", freezeWindows=[{"name": "w", "timeZone": "Mars/Olympus"}])
    made = policy_cache(policy_body("a", suspend=True), invalid, policy_body("c", signatures=1))
    assert (made.suspending(), made.invalid()) == (1, 1)
    assert (made.pending(), made.oldest_pending()) == (0, 0)
    made.add_request(request(uid="new", created=after(-60)))
    made.add_request(request(uid="old", created=after(-3600)))
    made.add_request(with_uid(approved(), "approved"))
    assert (made.pending(), made.oldest_pending()) == (2, 3600)
    made.remove_request("old")
    assert (made.pending(), made.oldest_pending()) == (1, 60)


def test_recent_signers_are_kept_with_their_groups() -> None:
    made = policy_cache()
    people = [signature(f"user-{n}", groups=("sre",)) for n in range(32)]
    others = (signature("eve", "Deny"), signature("from-git", recorded_by="argocd"))
    for start in range(3):
        entries = (each.model_copy(update={"signer": f"{each.signer}-{start}"}) for each in people)
        made.add_request(signed(request(uid=str(start)), *entries, *others))
    assert len(made.signers) == 64
    assert list(made.signers.items())[-1] == ("user-31-2", ("sre",))
    assert not {"user-0-0", "eve", "from-git"} & made.signers.keys()
    made.add_request(signed(request(uid="again"), signature("user-0-1")))
    assert list(made.signers)[-1] == "user-0-1"


LONGER = {
    "a cooldown": {"cooldown": "3h"},
    "a rate": {"rateLimit": {"count": 1, "per": "3h"}},
}


@for_each("what", LONGER)
async def test_decisions_wait_for_the_history_that_a_new_policy_needs(
    what: str,
) -> None:
    made = policy_cache(policy_body(cooldown="1h"))
    assert await is_answered(made, planned())
    made.update_policy(policy_body("q", **LONGER[what]))
    assert not await is_answered(made, planned())
    made.history_loaded(timedelta(hours=3))
    assert await is_answered(made, planned())


# --- Which requests a change affects --------------------------------------------------------------


def waiting_in(made: PolicyCache) -> None:
    made.add_request(planned(request(uid="web"), plan()))
    made.add_request(approved(request(uid="approved"), plan()))
    made.add_request(request(uid="unplanned"))
    over = planned(request(uid="over"))
    made.add_request(with_status(over, over.status.model_copy(update={"phase": Phase.DENIED})))


def test_a_new_policy_affects_unfinished_requests_that_it_matches() -> None:
    made = policy_cache()
    waiting_in(made)
    assert sorted(made.update_policy(policy_body(signatures=2))) == ["approved", "unplanned", "web"]
    other = policy_body("q", match={"targetNames": ["db"]}, signatures=2)
    assert sorted(made.update_policy(other)) == ["unplanned"]


def test_an_unchanged_policy_affects_no_request() -> None:
    made = policy_cache(policy_body(signatures=2))
    waiting_in(made)
    same = policy_body(signatures=2)
    same["status"] = {"conditions": []}
    assert made.update_policy(same) == []
    assert made.replace_policies([same]) == []


def test_a_policy_that_no_longer_matches_affects_its_former_requests() -> None:
    made = policy_cache(policy_body(signatures=2))
    waiting_in(made)
    changed = policy_body(match={"targetNames": ["db"]}, signatures=2)
    assert "web" in sorted(made.update_policy(changed))
    assert sorted(made.delete_policy("p")) == ["unplanned"]
    assert made.delete_policy("p") == []


def test_policies_that_were_deleted_while_the_watch_was_away_are_noticed() -> None:
    made = policy_cache(policy_body("a", signatures=2), policy_body("b", signatures=2))
    waiting_in(made)
    made.lose_policies()
    assert "web" in sorted(made.replace_policies([policy_body("a", signatures=2)]))
    assert [each.name for each in made.snapshot().policies] == ["a"]


@for_each("how", ["deleted", "missing from the list"])
def test_approvals_in_a_deleted_namespace_still_count(how: str) -> None:
    made = policy_cache(policy_body(match=SELECTS, rateLimit={"count": 1, "per": "1h"}))
    made.replace_namespaces({"shop": {"tier": "prod"}, "calm": {"tier": "dev"}})
    made.add_request(approved())
    if how == "deleted":
        made.update_namespace("shop", None)
    else:
        made.replace_namespaces({"calm": {"tier": "dev"}})
    context = made.snapshot()
    [policy], [earlier] = context.policies, context.past
    assert context.namespaces.complete
    assert policy.matches(earlier.facts, context.namespaces)


def test_labels_of_deleted_namespaces_are_kept_as_long_as_approvals(clean_up_every: int) -> None:
    made = policy_cache(policy_body(match=SELECTS, cooldown="1h"))
    made.replace_namespaces({"shop": {"tier": "prod"}, "calm": {"tier": "prod"}})
    made.add_request(approved())
    made.replace_namespaces({})
    other = approved()
    for number in range(clean_up_every):
        made.add_request(with_uid(other, f"other-{number}"))
    assert set(made.snapshot().namespaces.former) == {"shop"}


def test_an_approval_from_the_future_blocks_for_no_longer_than_the_policys_cooldown(
    clean_up_every: int,
) -> None:
    clock, ahead = FakeClock(), approved(now=after(30 * 86400))
    made = PolicyCache(clock)
    made.replace_policies([policy_body(cooldown="1h")])
    assert ahead.status.plan is not None
    facts = facts_of(ahead, ahead.status.plan)

    def blocked(version: int) -> bool:
        made.add_request(of_version(ahead, version))
        return (
            cooled_down_at(facts, timedelta(hours=1), made.snapshot().past, clock.now()) is not None
        )

    assert blocked(101)
    clock.advance(seconds=3599)
    assert blocked(102)
    clock.advance(seconds=1)
    assert not blocked(103)
    clock.advance(seconds=WEEK)
    other = approved(request(), plan(operation(name="db")), now=clock.now())
    for number in range(clean_up_every):  # What is old is forgotten meanwhile.
        made.add_request(with_uid(other, str(number)))
    assert not blocked(104)


def test_changed_labels_affect_requests_if_a_policy_selects_namespaces() -> None:
    made = policy_cache(policy_body(match=SELECTS, signatures=2))
    waiting_in(made)
    assert "web" in sorted(made.replace_namespaces({"shop": {"tier": "dev"}}))
    assert made.update_namespace("shop", {"tier": "dev"}) == []
    assert made.update_namespace("other", {"tier": "prod"}) == []
    assert "web" in sorted(made.update_namespace("shop", {"tier": "prod"}))
    assert "web" in sorted(made.update_namespace("shop", None))


def test_a_policy_affects_requests_with_targets_in_its_namespaces() -> None:
    made = policy_cache(policy_body(match=SELECTS, signatures=2))
    made.replace_namespaces({"shop": {"tier": "dev"}, "bank": {"tier": "dev"}})
    made.add_request(planned(request(), plan(operation(namespace="bank"))))
    assert sorted(made.update_namespace("bank", {"tier": "prod"})) == [UID]
    assert sorted(made.update_policy(policy_body(match=SELECTS, signatures=3))) == [UID]
    assert (
        made.update_policy(
            policy_body(
                "dev", match={"namespaceSelector": {"matchLabels": {"tier": "x"}}}, signatures=3
            )
        )
        == []
    )


def test_executions_count_in_the_namespace_of_their_targets() -> None:
    made = policy_cache(policy_body(match=SELECTS, rateLimit={"count": 1, "per": "1h"}))
    made.replace_namespaces({"shop": {"tier": "dev"}, "bank": {"tier": "prod"}})
    made.add_request(approved(request(), plan(operation(namespace="bank"))))
    [policy], [earlier] = made.snapshot().policies, made.snapshot().past
    assert policy.matches(earlier.facts, made.snapshot().namespaces)
    made.replace_namespaces({"shop": {"tier": "dev"}, "bank": {"tier": "dev"}})
    assert not policy.matches(earlier.facts, made.snapshot().namespaces)


def test_finished_and_deleted_requests_are_removed() -> None:
    made, of = policy_cache(), planned(request(), plan(operation()))
    over = with_status(of, transitions.ended_unapproved(of, Cancel(), after(1)))
    for ending in (lambda: made.add_request(over), lambda: made.remove_request(of.metadata.uid)):
        made.add_request(of)
        assert made.update_policy(policy_body(signatures=2)) == [of.metadata.uid]
        ending()
        assert made.delete_policy("p") == []


# --- What was approved before ---------------------------------------------------------------------


def uids(made: PolicyCache) -> list[str]:
    return sorted(each.facts.uid for each in made.snapshot().past)


def looking_back() -> PolicyCache:
    return policy_cache(policy_body(cooldown="168h"))


def test_an_approval_counts_before_it_is_written() -> None:
    made, of = looking_back(), planned()
    of = signed(of, signature("alice", plan=of.status.plan.digest))  # type: ignore[union-attr]
    made.approved(of, transitions.approved(of, approval_of(of), START))
    assert uids(made) == [UID]


def test_an_approval_that_cannot_be_written_does_not_count() -> None:
    made, of = looking_back(), planned()
    of = signed(of, signature("alice", plan=of.status.plan.digest))  # type: ignore[union-attr]
    made.approved(of, transitions.approved(of, approval_of(of), START))
    made.add_request(of)
    assert uids(made) == []


def test_an_older_event_does_not_remove_an_approval() -> None:
    made = looking_back()
    made.add_request(of_version(approved(), 105))
    made.add_request(of_version(planned(), 104))
    assert uids(made) == [UID]


def test_a_stale_plan_does_not_count_as_an_execution() -> None:
    made, of = looking_back(), approved()
    made.add_request(of)
    made.add_request(of_version(with_status(of, transitions.stale(of, "Changed.", START)), 101))
    assert uids(made) == []


def test_the_end_of_an_execution_affects_requests_with_the_same_operation() -> None:
    made, first = looking_back(), planned(request(uid="first"), plan())
    made.add_request(planned(request(uid="second"), plan()))
    made.add_request(planned(request(uid="other"), plan(operation(name="db"))))
    made.add_request(first)
    running = of_version(approved(first, plan()), 101)
    for after_it in (
        transitions.stale(running, "Changed.", START),
        finished(running, "It may not.").status,
    ):
        made.approved(first, running.status)
        assert made.add_request(running) == []
        ended = of_version(with_status(running, after_it), 102)
        assert made.add_request(ended) == ["second"]
        assert made.add_request(ended) == []
        made.remove_request("first")
        made = looking_back()
        made.add_request(planned(request(uid="second"), plan()))


async def test_resource_versions_order_executions_and_proposals() -> None:
    """All within a second."""
    made, facts = looking_back(), facts_of(request(), plan())
    made.add_request(of_version(request(uid="early"), 100))
    running = of_version(approved(request(uid="first"), plan()), 103)
    made.add_request(running)
    ended = finished(running)
    for version in (104, 106):  # It is written again after its end.
        made.add_request(of_version(ended, version))
    made.add_request(of_version(request(uid="late"), 105))
    [first] = made.snapshot().past

    async def is_repeated(uid: str, proposed_at: datetime = START) -> bool:
        context = await made.context(request(uid=uid))
        return first.repeats(facts, proposed_at, context.first_version)

    assert await is_repeated("early")
    assert not await is_repeated("late")
    assert await is_repeated("of another process")
    assert not await is_repeated("of another process", after(9))


def test_a_request_that_is_deleted_during_its_execution_counts_as_ended() -> None:
    made = looking_back()
    made.add_request(approved())
    [running] = made.snapshot().past
    made.remove_request(UID)
    [ended] = made.snapshot().past
    assert (running.running, ended.running) == (True, False)


def test_a_deleted_request_still_counts_as_executed() -> None:
    made = looking_back()
    made.add_request(approved())
    made.remove_request(UID)
    assert uids(made) == [UID]
    assert made.update_policy(policy_body(signatures=2)) == []


@for_each(("seconds", "kept"), [(-WEEK, [UID]), (-WEEK - 1, [])])
def test_approvals_are_kept_for_as_long_as_the_policies_need(
    seconds: float, kept: list[str]
) -> None:
    made = looking_back()
    made.add_request(approved(now=after(seconds)))
    assert uids(made) == kept


HOURS = FLAPPING_WITHIN.total_seconds()


def test_without_policies_approvals_are_kept_for_some_hours() -> None:
    made = policy_cache(policy_body(signatures=1))
    made.add_request(approved(request(uid="lately"), now=after(1 - HOURS)))
    made.add_request(approved(request(uid="before"), now=after(-1 - HOURS)))
    assert uids(made) == ["lately"]
    made.update_policy(policy_body(cooldown="3h"))
    assert made.missing == "earlier approvals"  # They are read when they are first needed …
    made.history_loaded(timedelta(hours=3))
    made.update_policy(policy_body(signatures=1))
    made.add_request(approved(request(uid="before"), now=after(-1 - HOURS)))
    assert uids(made) == ["before", "lately"]  # … and kept from then on.


def test_without_policies_the_number_of_kept_approvals_is_limited(clean_up_every: int) -> None:
    clock = FakeClock()
    made = PolicyCache(clock)
    made.replace_policies([])
    kept = HOURS / 600
    for number in range(50):
        clock.advance(seconds=600)
        made.add_request(approved(request(uid=str(number)), now=clock.now()))
        assert min(number, kept) <= len(made.snapshot().past) <= kept + clean_up_every


def test_a_decision_sees_approvals_that_are_made_meanwhile() -> None:
    made = policy_cache()
    context = made.snapshot()
    made.add_request(approved())
    assert [each.facts.uid for each in context.past] == [UID]
    assert next(iter(context.past)) in context.past
