"""What users can do about a step that has not succeeded."""

from collections.abc import Iterator

from countersign.operations.model.operation import Operation, Polled
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.rollback_rollout import rollback_of
from countersign.parsing.render import render
from countersign.schema.notices import Notice, sentence
from countersign.text.quoting import quoted
from countersign.text.suggestions import suggested


def deleting_pods(deletion: Operation) -> Notice:
    """Return the advice for a rollout that waits for pods that a user may have to delete."""
    text = "The rollout waits for its old pods; if they stay unready, delete them"
    return Notice.of("DeletePods", text, command=_proposal(deletion))


def continuation(plan: Plan, step: PlanStep) -> Iterator[Notice]:
    """Yield the notice that Kubernetes goes on applying a failed step, and how to undo it."""
    if plan.safeguards.rollback or step.held or step.is_test:
        return  # The result of the request reports what stays applied.
    if isinstance(step.operation, Polled):
        if step.operation.leaves:
            yield Notice.of("Continues", sentence(step.operation.leaves))
    elif step.target.kind != "Service" or step.is_deletion:
        yield Notice.of("Continues", "Kubernetes continues to apply the change.")
        # The reverse of a rollback would restore the broken revision.
        if not (step.undo or step.operation.restores_revision) and (rollback := rollback_of(step)):
            yield Notice.of("RollBack", "To undo it", step.key, _proposal(rollback))


def _proposal(operation: Operation) -> str:
    """Return the command that proposes an operation. Most teams cannot run it with kubectl."""
    namespace = next(iter(operation.all_targets)).namespace
    return suggested(f"propose -n {namespace} {quoted(render(operation))}")
