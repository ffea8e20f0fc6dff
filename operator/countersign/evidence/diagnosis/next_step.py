"""What users can do about a step that has not succeeded, as words of its message and as data."""

from __future__ import annotations

from typing import NamedTuple

from countersign.api.metadata import Metadata
from countersign.operations.model.operation import Operation, Polled
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.reverse.outlook import undo_outlook
from countersign.operations.rollback_rollout import rollback_of
from countersign.parsing.render import render
from countersign.schema.notices import UNDO, Notice, sentence

_CONTINUES = "Kubernetes continues to apply the change"


class NextStep(NamedTuple):
    """``text`` has no final period."""

    text: str = ""
    advice: tuple[Notice, ...] = ()


def undo_advice(request: Metadata) -> Notice:
    """The undo itself is not quoted, because more users can read a message than the request."""
    command = f"kubectl countersign undo {request.name} -n {request.namespace}"
    return Notice.of(UNDO, "To undo it", command=command)


def deleting_pods(deletion: Operation) -> NextStep:
    """Return the advice for a rollout that waits for pods that a user may have to delete."""
    text = (
        "Kubernetes first waits until all pods with the previous template are ready; if they "
        "never are, delete them"
    )
    advice = Notice.of("DeletePods", text, command=render(deletion))
    return NextStep(advice.written, (advice,))


def continuation(request: Metadata, plan: Plan, step: PlanStep) -> NextStep:
    """Report that an applied change, such as a rollout, continues, and how to undo it."""
    if plan.safeguards.rollback or step.held or step.is_test:
        return NextStep()  # The outcome of the request reports what stays applied.
    # With several steps, the outcome of the request names the undo.
    undo = undo_advice(request) if len(plan.steps) == 1 and undo_outlook(plan).undone else None
    if isinstance(step.operation, Polled):
        return _with_undo(step.operation.leaves, undo) if step.operation.leaves else NextStep()
    if step.target.kind == "Service" and not step.is_deletion:
        return NextStep(undo.written, (undo,)) if undo else NextStep()
    if step.operation.restores_revision:
        return _with_undo(_CONTINUES, None)  # Its undo would restore the broken revision.
    if not step.undo and (rollback := rollback_of(step)):
        undo = Notice.of("RollBack", "To undo it", step.described, render(rollback))
    return _with_undo(_CONTINUES, undo)


def _with_undo(text: str, undo: Notice | None) -> NextStep:
    continues = Notice.of("Continues", sentence(text))
    if undo is None:
        return NextStep(text, (continues,))
    return NextStep(f"{text} ({undo.command} undoes it)", (continues, undo))
