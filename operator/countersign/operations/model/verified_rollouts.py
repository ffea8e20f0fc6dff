"""Finds the step whose verification already waits for the rollout that a wait names."""

from collections.abc import Sequence

from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait


def step_that_verifies(wait: Wait, so_far: Sequence[PlanStep]) -> int | None:
    """Return the index of the last step that a ``kubectl rollout status`` only confirms.

    The wait follows the steps ``so_far``. If those are verified, it normally ends immediately.
    Returns None for any other wait.
    """
    if wait.until != "rolledOut":
        return None
    indexes = [_step_that_rolls_out(target, so_far) for target in wait.targets]
    return None if None in indexes else max(filter(None, indexes), default=0)


def _step_that_rolls_out(target: Target, so_far: Sequence[PlanStep]) -> int | None:
    for index in reversed(range(len(so_far))):
        step = so_far[index]
        if step.key == target.key:
            rolls_out = any(change.is_spec for change in step.in_full)
            is_verified = (step.verified_after or 0) < len(so_far)
            return index if rolls_out and is_verified and not step.is_deletion else None
        if step.target.kind != target.kind:
            break  # After a step such as the deletion of a pod, the rollout has to complete again.
    return None
