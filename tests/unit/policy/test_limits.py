"""Cooldowns and rate limits."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import Attempt
from countersign.lifecycle.execution import status as execution_status
from countersign.operations.model.risk import Risk
from countersign.policy.facts import (
    PastApproval,
    RequestFacts,
    TargetRef,
    earlier_approvals,
    history_selectors,
    past_approval,
)
from countersign.policy.requirements.limits import below_rate_at, cooled_down_at
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    UID,
    after,
    approved,
    finished,
    planned,
    request,
    with_status,
)
from tests.support.virtual_time import START

WEB, DB = TargetRef("Deployment", "shop", "web"), TargetRef("Deployment", "shop", "db")
HOUR = timedelta(hours=1)
UNKNOWN = execution_status.outcome_unknown("Exec", "The connection broke.", START)


def past(
    uid: str, seconds: float, *targets: TargetRef, latest: float | None = None
) -> PastApproval:
    facts = RequestFacts(uid, "shop", uid, "agent", Risk.LOW, (), targets or (WEB,))
    return PastApproval(facts, after(seconds), after(seconds if latest is None else latest))


def test_a_cooldown_starts_with_the_latest_change_of_the_target() -> None:
    facts = past("me", 0).facts
    before = [past("a", -100), past("b", -50), past("c", -1, DB)]
    assert cooled_down_at(facts, timedelta(seconds=60), before, START) == after(10)
    assert cooled_down_at(facts, timedelta(seconds=50), before, START) is None
    assert cooled_down_at(facts, HOUR, [], START) is None


def test_a_cooldown_begins_when_the_last_attempt_has_ended() -> None:
    facts = past("me", 0).facts
    assert cooled_down_at(facts, HOUR, [past("a", -100, latest=-10)], START) == after(3590)


def test_a_cooldown_applies_if_one_target_is_the_same() -> None:
    facts = past("me", 0, DB, WEB).facts
    assert cooled_down_at(facts, HOUR, [past("a", -60)], START) == after(3540)


def test_a_rate_limit_ends_when_the_oldest_approval_leaves_the_period() -> None:
    before = [past("a", -3000), past("b", -2000), past("c", -1000)]
    assert below_rate_at(4, HOUR, before, START) is None
    assert below_rate_at(3, HOUR, before, START) == after(600)
    assert below_rate_at(2, HOUR, before, START) == after(1600)
    assert below_rate_at(1, HOUR, before, START) == after(2600)
    assert below_rate_at(3, HOUR, before, after(600)) is None


def test_only_approved_requests_are_kept_as_history() -> None:
    assert past_approval(request(), START) is None
    assert past_approval(planned(), START) is None
    kept = past_approval(approved(), START)
    assert kept is not None
    assert (kept.approved_at, kept.last_active, kept.automatic) == (START, START, False)
    attempt = Attempt(started_at=after(1), finished_at=after(9))
    of = approved()
    of = with_status(of, of.status.model_copy(update={"attempts": (attempt,)}))
    again = past_approval(of, after(10))
    assert again is not None
    assert again.last_active == after(9)


def test_times_in_the_future_count_as_the_time_of_the_first_read() -> None:
    month = 30 * 86400
    seen = past_approval(approved(now=after(month)), START)
    assert seen is not None
    assert (seen.approved_at, seen.last_active) == (START, START)
    assert past_approval(approved(now=after(month)), after(600), seen) == seen
    assert past_approval(approved(now=after(500)), after(600), seen) != seen


@for_each(
    ("of", "failed"),
    [
        (finished(), False),
        (finished(error="It is forbidden."), True),
        (with_status(approved(), execution_status.finished(approved(), UNKNOWN, START)), False),
        (approved(), False),
    ],
)
def test_only_what_has_certainly_changed_nothing_counts_as_failed(
    of: ApprovalRequest, *, failed: bool
) -> None:
    kept = past_approval(of, START)
    assert kept is not None
    assert kept.failed == failed


def at(of: ApprovalRequest, seconds: float) -> ApprovalRequest:
    return with_status(of, of.status.model_copy(update={"approved_at": after(seconds)}))


def test_an_approval_knows_the_first_version_after_its_execution() -> None:
    running = past_approval(approved(request(version="7")), START)
    assert running is not None
    assert (running.running, running.ended_version) == (True, 0)
    ended = past_approval(finished(approved(request(version="9"))), after(5), running)
    assert ended is not None
    assert (ended.running, ended.ended_version) == (False, 9)
    recorded = past_approval(finished(approved(request(version="12"))), after(9), ended)
    assert recorded is not None
    assert recorded.ended_version == 9


def test_only_requests_approved_before_count_as_earlier() -> None:
    before = [past(UID, 5), past("earlier", 4), past("later", 6)]
    assert [each.facts.uid for each in earlier_approvals(before, planned())] == ["earlier", "later"]
    assert [each.facts.uid for each in earlier_approvals(before, at(approved(), 5))] == ["earlier"]


# --- Which requests have to be read ---------------------------------------------------------------

DAYS = {
    "today": (2, "12:00", ["17"]),
    "yesterday, as far as the time goes back": (2, "01:00", ["16", "17"]),
    "yesterday, where the clock that wrote it may be behind": (2, "02:04", ["16", "17"]),
    "tomorrow, where the clock that wrote it may be ahead": (2, "23:56", ["17", "18"]),
    "a week": (168, "12:00", ["10", "11", "12", "13", "14", "15", "16", "17"]),
}


@for_each("what", DAYS)
def test_only_relevant_days_of_complete_requests_are_read(what: str) -> None:
    hours, time, expected = DAYS[what]
    now = datetime.fromisoformat(f"2026-12-17T{time}").replace(tzinfo=UTC)
    incomplete, *days = history_selectors(timedelta(hours=hours), now)
    assert incomplete == "status.completedOn="
    assert days == [f"status.completedOn=2026-12-{day}" for day in expected]


def test_a_request_counts_toward_a_limit_once_for_each_object():
    both = replace(past("a", -3000), facts=replace(past("a", 0).facts, size=2))
    assert below_rate_at(3, HOUR, [both], START) is None
    assert below_rate_at(2, HOUR, [both], START) == after(600)
    assert below_rate_at(3, HOUR, [both], START, size=2) == after(600)
    assert below_rate_at(3, HOUR, [], START, size=9) is None
