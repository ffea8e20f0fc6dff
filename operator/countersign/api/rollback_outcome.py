"""How the rollback of a request ended."""

from __future__ import annotations

from typing import Literal

from countersign.api.progress import ExecutionProgress

RollbackOutcome = Literal["rolled back", "partly rolled back", "rollback failed"]


def rollback_outcome(progress: ExecutionProgress | None) -> RollbackOutcome | None:
    """The outcome for a request that has ended; None if no rollback was started.

    It is "rolled back" only if no step is still applied, or may be, and no rollback step failed.
    """
    if progress is None or not progress.rollback:
        return None
    if any(each.state != "Succeeded" for each in progress.rollback):
        return "rollback failed"
    changed = {each.step for each in progress.steps if each.may_have_changed}
    return "rolled back" if changed <= set(progress.rolled_back) else "partly rolled back"
