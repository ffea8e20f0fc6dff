"""Limits how often targets are changed, and warns if one is changed again and again."""

from collections.abc import Collection, Iterable, Iterator
from datetime import datetime, timedelta

from pydantic import Field

from countersign.api.duration import Duration, format_duration
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.policy.facts import PastApproval, RequestFacts, TargetRef
from countersign.policy.requirement import MAX_HISTORY, Delay, Requirement, Review, with_rules
from countersign.schema.models import LeanModel, format_seconds, rule, schema
from countersign.text.untrusted import clip

FLAPPING_WITHIN = timedelta(hours=2)
FLAPPING_FROM = 3
"""Approvers are warned if this many requests have changed a target within that time."""
_MAX_NAMED = 3
_UP_TO_A_WEEK = "duration({0}) > duration('0s') && duration({0}) <= duration('168h')"


def up_to_a_week(name: str) -> dict[str, str]:
    """The rule of a field with a duration for which earlier approvals are known."""
    return rule(_UP_TO_A_WEEK.format("self"), f"{name} must be greater than 0 and at most 168h.")


class Cooldown(Requirement):
    """A target is not changed again for some time."""

    cooldown: Duration | None = Field(
        default=None,
        description="Minimum time between executions on the same target. At most 168h.",
        json_schema_extra=schema(validations=[up_to_a_week("cooldown")]),
    )

    def delays(self, review: Review) -> Iterator[Delay]:
        if self.cooldown is None:
            return
        until = cooled_down_at(review.facts, self.cooldown, review.earlier(), review.now)
        if until is not None:
            message = (
                f"waits until {format_seconds(until)} (cooldown of "
                f"{format_duration(self.cooldown)} after the last execution on this target, "
                f"policy {review.policy})"
            )
            yield Delay(reason="Cooldown", message=message, until=until)

    def history(self, age: timedelta = MAX_HISTORY) -> timedelta:
        del age
        return self.cooldown or timedelta()


class Rate(LeanModel):
    """A number of requests in a period."""

    model_config = with_rules(
        rule(_UP_TO_A_WEEK.format("self.per"), "per must be greater than 0 and at most 168h.")
    )

    count: int = Field(
        description="Maximum number of approvals in the period. A request counts once for each "
        "object that it changes.",
        ge=1,
        le=1000,
    )
    per: Duration = Field(description="Length of the period, for example 1h. At most 168h.")


class RateLimit(Requirement):
    """Limits how many of the policy's requests are approved in a period."""

    rate_limit: Rate | None = Field(
        default=None,
        description="Limits how many of the requests that the policy matches are approved "
        "in a period.",
    )

    def delays(self, review: Review) -> Iterator[Delay]:
        if (limit := self.rate_limit) is None:
            return
        earlier = review.earlier_under_policy()
        until = below_rate_at(limit.count, limit.per, earlier, review.now, review.facts.size)
        if until is not None:
            message = (
                f"waits until {format_seconds(until)} (rate limit of {limit.count} in "
                f"{format_duration(limit.per)}, policy {review.policy})"
            )
            yield Delay(reason="RateLimited", message=message, until=until)

    def history(self, age: timedelta = MAX_HISTORY) -> timedelta:
        del age
        return self.rate_limit.per if self.rate_limit else timedelta()


def cooled_down_at(
    facts: RequestFacts, cooldown: timedelta, past: Iterable[PastApproval], now: datetime
) -> datetime | None:
    """When the cooldown of the last action on any of the targets ends; None if it has ended."""
    targets = set(facts.targets)
    times = (each.last_active for each in past if not targets.isdisjoint(each.facts.targets))
    latest = max(times, default=None)
    until = latest + cooldown if latest is not None else None
    return until if until is not None and until > now else None


def below_rate_at(
    count: int, per: timedelta, past: Iterable[PastApproval], now: datetime, size: int = 1
) -> datetime | None:
    """When ``size`` more objects stay within ``count`` in ``per``; None if they do now.

    If they are more than ``count``, it is when the period has no other approval.
    """
    recent = (approval for approval in past if approval.approved_at > now - per)
    times = sorted(a.approved_at for a in recent for _ in range(a.facts.size))
    too_many = max(count - size, 0) + 1
    return times[-too_many] + per if len(times) >= too_many else None


def flapping(
    targets: Collection[TargetRef], past: Iterable[PastApproval], now: datetime
) -> str | None:
    """A warning if targets have been changed repeatedly, else None."""
    times: dict[TargetRef, int] = {}
    for each in past:
        if each.approved_at <= now - FLAPPING_WITHIN:
            continue
        for target in each.changed.intersection(targets):
            times[target] = times.get(target, 0) + 1
    often = [(target, count) for target, count in times.items() if count >= FLAPPING_FROM]
    if not often:
        return None
    often.sort(key=lambda pair: (-pair[1], str(pair[0])))
    named = ", ".join(f"{_described(target)} {count} times" for target, count in often[:_MAX_NAMED])
    more = f", and {len(often) - _MAX_NAMED} more" if len(often) > _MAX_NAMED else ""
    hours = FLAPPING_WITHIN / timedelta(hours=1)
    return clip(
        f"Other requests have changed this in the last {hours:g} h: {named}{more}.", VALUE_LIMIT
    )


def _described(target: TargetRef) -> str:
    place = f"{target.namespace}/" if target.namespace else ""
    return f"{target.kind} {place}{target.name}"
