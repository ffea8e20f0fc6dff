"""The status messages of a request while it runs. ``view/result`` builds its result."""

from collections.abc import Iterable

from countersign.api.progress import ExecutionProgress
from countersign.lifecycle.execution.actions import StepRef
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.notices import with_period

COMMAND_FAILED = "CommandFailed"
NOTHING_LEFT = "Nothing is left to restore"


def starting_message(plan: Plan, ref: StepRef, step: PlanStep) -> str:
    """Return the status message for the start of a step or of its rollback."""
    if title := _title(plan, ref):
        return f"{title}: {step.bare_summary}."
    return "Started." if step.operation.repeatable else "Started; this action cannot be retried."


def verifying_message(plan: Plan, ref: StepRef, seen: str) -> str:
    """Return the message while a step is verified. ``seen`` is its target's state, or empty."""
    title = _title(plan, ref)
    applied = f"{title}: applied" if title else "Applied"
    return with_period(f"{applied}; {seen or 'verifying the result'}")


def error_message(plan: Plan, ref: StepRef, error: Exception) -> str:
    """Return the status message for a step's error, as in ``Step 2 of 3: timeout``."""
    return ": ".join(filter(None, (_title(plan, ref), str(error))))


def suspended_message(progress: ExecutionProgress, index: int, reason: str) -> str:
    """Return the status message of a suspended request.

    It lists the steps that are applied, names the step with this index as waiting, and ends with
    the policy's ``reason``.
    """
    unknown = [entry.step for entry in progress.steps if entry.changed is None]
    groups = {"Applied": progress.in_effect, "Unknown whether applied": unknown}
    state = " ".join(f"{name}: {_step_list(steps)}." for name, steps in groups.items() if steps)
    if not state:  # What the command of a test has done is not known.
        has_tested = any(entry.removed for entry in progress.steps)
        state = "Only the test has run." if has_tested else "Nothing was changed."
    return f"{state} Waiting before step {index + 1}. {reason}"


def _step_list(indexes: Iterable[int]) -> str:
    """Return, for example, ``step 1, step 3``."""
    return ", ".join(f"step {index + 1}" for index in indexes)


def _title(plan: Plan, ref: StepRef) -> str:
    """Return a title such as ``Step 2 of 3``; empty for the only step of a plan."""
    number, count = ref.index + 1, len(plan.steps)
    if ref.is_rollback:
        return f"Rolling back step {number} of {count}"
    return f"Step {number} of {count}" if count > 1 else ""
