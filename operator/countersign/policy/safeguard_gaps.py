"""Finds what the safeguards of a plan do not cover. Such a plan is not approved automatically."""

from datetime import timedelta

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT, Verify
from countersign.api.duration import format_duration
from countersign.operations.impact.early_rounds import can_change_a_page, steps_with_early_rounds
from countersign.operations.impact.stops import only_stops_workloads
from countersign.operations.model.plan import Plan
from countersign.operations.model.safeguards import Safeguards
from countersign.operations.model.verified_rollouts import step_that_verifies
from countersign.operations.reverse.outlook import steps_without_rollback

_LONGEST_POSTPONEMENT = timedelta(minutes=2)


def gap_in_safeguards(plan: Plan, safeguards: Safeguards, verify: Verify) -> str | None:
    """Return why the dry run or a required safeguard does not cover all of a plan, if so."""
    if safeguards.url_checks and only_stops_workloads(plan.steps):
        return "It only stops workloads, so its URL checks trigger no rollback."
    return gap_in_rollback(plan, safeguards, verify)


def gap_in_rollback(plan: Plan, safeguards: Safeguards, verify: Verify) -> str | None:
    """The same for a requester's own approval, under which a URL also guards a stop."""
    if any(step.needs_earlier_step for step in plan.steps):
        return "The API server could not validate a step."
    if not safeguards.rollback_required:
        return None
    if lasting := steps_without_rollback(plan):
        return f"A policy requires a rollback, which cannot fully undo step {lasting[0] + 1}."
    if any(entry.unobserved for step in plan.steps for entry in step.affects or ()):
        return "A policy requires a rollback, but not all affected workloads can be observed."
    return _gap_in_time(plan, safeguards, verify)


def _gap_in_time(plan: Plan, safeguards: Safeguards, verify: Verify) -> str | None:
    """Return why a required rollback could come too late, if so."""
    by_waits = _postponement(plan, safeguards)
    total = by_waits + _postponement_by_timeout(plan, safeguards, verify)
    limit = format_duration(_LONGEST_POSTPONEMENT)
    if by_waits > _LONGEST_POSTPONEMENT:
        return (
            f"A policy requires a rollback, but waits could postpone it by "
            f"{format_duration(by_waits)}, which is more than {limit}. Shorten each sleep and "
            f"--timeout, so that they add up to at most {limit}."
        )
    if total > _LONGEST_POSTPONEMENT:
        longest = format_duration(DEFAULT_TIMEOUT + _LONGEST_POSTPONEMENT - by_waits)
        return (
            f"A policy requires a rollback, but a long timeout could postpone it by "
            f"{format_duration(total)}, which is more than {limit}. A --timeout and a "
            f"spec.verify.timeout of at most {longest} are short enough."
        )
    return None


def _postponement(plan: Plan, safeguards: Safeguards) -> timedelta:
    """Return how long the waits of a plan can keep harm from triggering its rollback.

    Between two changes, no URL is requested, and a workload may be stopped on purpose. After the
    last change, waits postpone only metric checks, which start when all steps and waits have ended.
    """
    steps = plan.steps
    first = next((index for index, step in enumerate(steps) if step.rollback), len(steps))
    last_change = max((index for index, step in enumerate(steps) if step.stays_applied), default=0)
    seconds = 0
    for index in range(first, len(steps) if safeguards.checks else last_change):
        for wait in steps[index].waits or ():
            if step_that_verifies(wait, steps[: index + 1]) is None:
                seconds += wait.seconds
    return timedelta(seconds=seconds)


def _postponement_by_timeout(plan: Plan, safeguards: Safeguards, verify: Verify) -> timedelta:
    """Return how much longer than by default a stuck step can keep URLs from being requested."""
    if not safeguards.url_checks or _is_watched_throughout(plan, safeguards):
        return timedelta()
    longest = max(map(verify.timeout_of, plan.steps), default=DEFAULT_TIMEOUT)  # A replay has none.
    return max(timedelta(), longest - DEFAULT_TIMEOUT)


def _is_watched_throughout(plan: Plan, safeguards: Safeguards) -> bool:
    """Whether the only step that can harm a page, or take long, is a rollout with early rounds.

    After an earlier change has broken the page, the rollout would have none.
    """
    watched = [
        at for at in steps_with_early_rounds(plan.steps) if can_change_a_page(plan.steps[at])
    ]
    if len(watched) != 1:
        return False
    has_earlier_change = any(step.stays_applied for step in plan.steps[: watched[0]])
    has_delay = any(check.initial_delay_seconds for check in safeguards.url_checks)
    return not (has_earlier_change or has_delay or any(step.runs_program for step in plan.steps))
