"""The outcome of a plan of format 3: what state it leaves, the cause, and the next step."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.progress import ExecutionProgress, Failure
from countersign.api.status import Attempt
from countersign.lifecycle.execution.run import REASONS
from countersign.lifecycle.execution.status import STOPPED, Ending
from countersign.operations.model.plan import VALUE_LIMIT, Plan
from countersign.text.untrusted import clip, clip_before


def ending_of(
    request: ApprovalRequest, plan: Plan, progress: ExecutionProgress, attempt: Attempt
) -> Ending:
    """How the request ended."""
    failure, steps = progress.failure, progress.steps
    is_applied = len(steps) == len(plan.steps) and all(
        each.state == "Succeeded"
        or (each.changed and failure and failure.reason in REASONS.values())
        for each in steps
    )
    verified: bool | None = None
    if failure is not None:
        verified = False if is_applied else None
    elif not _unverified(plan, progress):
        verified = True
    return Ending(
        outcome_message(request, plan, progress),
        attempt,
        reason=failure.reason if failure else REASONS["done"],
        executed=is_applied,
        verified=verified,
        changed=any(each.changed for each in steps),
        output=progress.output or "",
    )


def outcome_message(request: ApprovalRequest, plan: Plan, progress: ExecutionProgress) -> str:
    if progress.failure is None:
        return clip(" ".join(_success(plan, progress)), VALUE_LIMIT)
    state = " ".join((_headline(plan, progress.failure), *_state(plan, progress)))
    causes = [f"Error: {progress.failure.message.rstrip('.')}."]
    causes += (
        f"Rollback of step {each.step + 1}: {(each.message or '').rstrip('.')}."
        for each in progress.rollback
        if each.state == "Failed"
    )
    if progress.failure.roll_back and still_to_roll_back(plan, progress):
        causes.append("The rollback was stopped.")
    advice = ""
    applied = [plan.steps[each] for each in progress.in_effect]
    if applied and not progress.rollback and all(each.undo for each in applied):
        name, namespace = request.metadata.name, request.metadata.namespace
        advice = f" To undo it: kubectl countersign undo {name} -n {namespace}"
    return clip_before(f"{state} {' '.join(causes)}", advice)


def still_to_roll_back(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """The steps that a rollback has yet to deal with, last step first."""
    ended = {each.step for each in progress.rollback if each.has_ended}
    changed = (each.step for each in reversed(progress.steps) if each.may_have_changed)
    return [each for each in changed if plan.steps[each].rollback and each not in ended]


def _success(plan: Plan, progress: ExecutionProgress) -> Iterator[str]:
    if not progress.in_effect:
        yield "No step had anything to change."
    elif len(plan.steps) == 1:
        yield f"{plan.steps[0].summary}: done."
    else:
        yield f"All {len(plan.steps)} steps succeeded."
    if unverified := _unverified(plan, progress):
        yield f"Applied, not verified: {_steps(unverified)}."
    if progress.observation:
        yield progress.observation
    if progress.checks:
        yield "All metric checks passed."


def _unverified(plan: Plan, progress: ExecutionProgress) -> list[int]:
    """The steps whose effect was not seen. A command has its exit status instead."""
    changed = (each for each in progress.steps if each.changed and not each.verified)
    return [each.step for each in changed if plan.steps[each.step].operation.repeatable]


def _headline(plan: Plan, failure: Failure) -> str:
    if failure.step is None:
        return (
            "Stopped after the last step."
            if failure.reason == STOPPED
            else "Failed after the last step."
        )
    position = f"{failure.step + 1} of {len(plan.steps)}"
    return (
        f"Stopped at step {position}." if failure.reason == STOPPED else f"Step {position} failed."
    )


def _state(plan: Plan, progress: ExecutionProgress) -> Iterator[str]:
    """Accounts for every step that changed something, may have, or did not run."""
    unknown = {each.step for each in (*progress.steps, *progress.rollback) if each.changed is None}
    unknown -= set(progress.rolled_back)
    groups = {
        "Rolled back": progress.rolled_back,
        "Still applied": [each for each in progress.in_effect if each not in unknown],
        "Unknown whether applied": sorted(unknown),
    }
    if not any(groups.values()):
        yield "Nothing was changed."
    groups["Not run"] = range(len(progress.steps), len(plan.steps))
    yield from (f"{name}: {_steps(steps)}." for name, steps in groups.items() if steps)


def _steps(indexes: Iterable[int]) -> str:
    return ", ".join(f"step {each + 1}" for each in indexes)
