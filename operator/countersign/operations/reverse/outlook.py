"""How much of a plan can be undone, and why not all of it.

Plans, results, the rollback section and ``kubectl countersign undo`` all take the answer from here.
"""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Literal

from countersign.i18n.phrase import Phrase
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.reverse.dependencies import blocking_steps, needed_steps, reversible


@dataclass(frozen=True)
class LastingStep:
    """Why a step stays applied.

    ``no-reverse``: no operation undoes it, or what its command does. ``blocked``: the step with the
    index ``blocked_by`` deletes its target, or makes that immutable. ``needed``: a step that stays
    applied needs it.
    """

    reason: Literal["no-reverse", "blocked", "needed"]
    blocked_by: int = 0


@dataclass(frozen=True)
class UndoOutlook:
    """What an undo does with the applied steps, which are named by their indexes.

    ``undone`` are reversed, last step first. ``limits`` says what the reverse of some of them does
    not restore. ``lasting`` stay applied. A restart that the undo repeats is in none of them.
    """

    undone: tuple[int, ...]
    limits: dict[int, Phrase]
    lasting: dict[int, LastingStep]

    @property
    def extent(self) -> Literal["all", "part", "none"]:
        if not self.undone:
            return "none"
        return "part" if self.lasting or self.limits else "all"


def undo_outlook(plan: Plan, applied: Collection[int] | None = None) -> UndoOutlook:
    """Return what an undo does after the ``applied`` steps have run; by default, after all."""
    indexes = range(len(plan.steps)) if applied is None else sorted(applied)
    changing = [index for index in indexes if plan.steps[index].stays_applied]
    undone, needed = reversible(plan, changing), needed_steps(plan, changing)
    limits = {}
    lasting = {index: LastingStep("no-reverse") for index in indexes if plan.steps[index].is_test}
    for index in changing:
        step = plan.steps[index]
        if index in undone:
            if limit := _limit(plan, step):
                limits[index] = limit
        elif index in needed:
            lasting[index] = LastingStep("needed")
        elif step.undo is not None:
            blocking = (later for later in blocking_steps(plan, index) if later in changing)
            lasting[index] = LastingStep("blocked", next(blocking))
        elif not step.operation.is_restart or {*undone}.isdisjoint(step.restart_after or ()):
            lasting[index] = LastingStep("no-reverse")
    # A temporary hook leaves nothing, apart from the work of a Job.
    gone = {plan.steps[at].target.identity for at in changing if plan.steps[at].ends_temporary_hook}
    for index in list(lasting):
        if plan.steps[index].target.identity in gone and not plan.steps[index].creates_job:
            del lasting[index]
    return UndoOutlook(tuple(undone), limits, lasting)


def steps_without_rollback(plan: Plan) -> list[int]:
    """Return the steps whose changes would outlast a rollback."""
    outlook = undo_outlook(plan)
    return [
        index
        for index, step in enumerate(plan.steps)
        if index in outlook.limits or (index in outlook.lasting and step.operation.leaves_a_change)
    ]


def _limit(plan: Plan, step: PlanStep) -> Phrase | None:
    """Return what the reverse of a step does not restore; None if it restores everything."""
    if step.deletes:
        return Phrase("Deleted data stays lost.")
    if step.target.uid is None and step.target.kind in ("Job", "Pod"):
        return Phrase("An undo deletes the Job or pod, but does not reverse what it did.")
    if plan.leaves_new_pods(step):
        return Phrase("Pausing the rollout again does not bring back the old pods.")
    if step.undo is not None and step.undo.spares_secret:
        return Phrase(
            "Its Secret stays, with the new values. The object stays too if its controller could "
            "delete the Secret."
        )
    return step.operation.undo_limit(step.planned)
