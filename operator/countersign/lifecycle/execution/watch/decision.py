"""``decide``: whether a stage goes on, fails, waits for a later request, or ends. It is pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Literal

from countersign.api.causes import Problem
from countersign.lifecycle.execution.watch.stages import OFF, ROLES, Stage


class Interruption(Enum):
    """The reasons why a stage ends without a result."""

    STOPPED = auto()
    """The request was canceled or deleted."""
    REPLACED = auto()
    """The request has to wait for a later one. The stage starts again afterward."""


@dataclass(frozen=True)
class Done[T]:
    """What a stage has waited for is complete."""

    result: T


type SourceState = Literal["running", "settled"] | Problem | Done[object]
"""A settled source has ended without a problem. ``Done`` also ends all the others."""
type Ending[T] = Done[T] | Problem | Interruption


def decide(
    stage: Stage, states: Sequence[SourceState], *, is_stopped: bool, is_replaced: bool
) -> Ending[object] | None:
    """Return how a stage ends, or None if it goes on.

    The ``states`` are those of its own work, and of its sources that decide. ``is_replaced`` means
    that a request that is still running has replaced values of this one.
    """
    if done := [state for state in states if isinstance(state, Done)]:
        return done[0]
    if is_stopped:
        return Interruption.STOPPED
    # This comes before any failure, because the later request may be its cause.
    looks_for_later_requests = ROLES[stage].other_writers is not OFF and stage is not Stage.OVERLAP
    if is_replaced and looks_for_later_requests:
        return Interruption.REPLACED
    problems = [state for state in states if isinstance(state, Problem)]
    if harm := [problem for problem in problems if problem.is_harm]:
        return harm[0]
    if "running" in states:  # Any other problem has to wait, because the rest can still find harm.
        return None
    return problems[0] if problems else Done(None)
