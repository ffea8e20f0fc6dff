"""What can be undone of a finished request."""

from collections.abc import Sequence

from countersign.api.request.stored import StoredRequest
from countersign.api.step_states import Step
from countersign.operations.model.operation import Operation
from countersign.operations.reverse.dependencies import is_created, restarts, reversible


class UndoFacts(StoredRequest):
    """The steps whose changes are in place, and their reverses."""

    @property
    def changed_steps(self) -> tuple[Step, ...]:
        """The steps that made a change and were not rolled back; empty until the request ends."""
        if not self.phase.terminal or (progress := self.progress) is None:
            return ()
        in_effect = progress.in_effect
        return tuple(step for step in self.steps if step.index in in_effect)

    @property
    def undoable_steps(self) -> tuple[Step, ...]:
        """The changed steps that can be undone, last first, including those already undone."""
        changed = {step.index: step for step in self.changed_steps}
        plan = self.status.plan
        return tuple(changed[index] for index in reversible(plan, changed)) if plan else ()

    def undo_of(self, steps: Sequence[Step]) -> list[tuple[Step, Operation]]:
        """Return the operations that undo these steps, in order, each with its step.

        ``steps`` are some of ``undoable_steps``. The result ends with the restarts of workloads
        whose pods have read a restored ConfigMap.
        """
        undoing: list[tuple[Step, Operation]] = []
        for step in steps:
            undo = step.planned.undo
            is_repeated = is_created(step.planned) and any(undo == pair[1] for pair in undoing)
            undoing += [(step, undo)] if undo is not None and not is_repeated else []
        if (plan := self.status.plan) is not None:
            changed = {step.index: step for step in self.changed_steps}
            needed = restarts(plan, changed, [step.index for step in steps])
            undoing += ((changed[index], restart) for index, restart in needed.items())
        return [(step, undo.in_namespace(self.metadata.namespace)) for step, undo in undoing]

    @property
    def left_to_undo(self) -> tuple[Step, ...]:
        """The steps that can be undone, and that no request has undone yet."""
        return tuple(step for step in self.undoable_steps if step.state != "Undone")

    @property
    def has_lost_old_values(self) -> bool:
        """Whether its undo needs ConfigMap values that have expired, or that were not kept."""
        steps = self.left_to_undo or self.undoable_steps
        return self.has_expired_undo or any(step.lacks_copy for step in steps)

    @property
    def has_expired_undo(self) -> bool:
        """Whether the request's undo needs saved ConfigMap values that have expired."""
        saved = self.status.old_values
        if saved is None or (saved.state == "Kept" and not saved.error):
            return False
        return any(step.saves_old_values for step in self.left_to_undo or self.undoable_steps)

    @property
    def undone_by(self) -> tuple[str, ...]:
        """The names of the requests that have undone this one, or some of its steps."""
        names = (*(each.by for each in self.status.undone_steps), self.status.undone_by)
        return tuple(dict.fromkeys(filter(None, names)))
