"""``decide``: whether a stage goes on, fails, waits for a later request, or ends. It is pure."""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto
from typing import Generic, Literal, TypeAlias, TypeVar

from countersign.api.causes import Problem
from countersign.cluster.metadata import Workload
from countersign.lifecycle.execution.watch.stages import DECIDES, OFF, Overlap, Stage, roles_in

T = TypeVar("T")


class State(Enum):
    """The states of a source that has found no problem."""

    OPEN = auto()
    """It needs another sample."""
    SETTLED = auto()
    """It has nothing more to tell in this stage."""


class Interruption(Enum):
    """The reasons why a stage ends without a result."""

    STOPPED = auto()
    """The request was canceled or deleted."""
    REPLACED = auto()
    """The request has to wait for a later one. The stage starts again afterward."""


@dataclass(frozen=True)
class Failed:
    """A source has found a problem. ``workload`` is the one that got worse during a step."""

    problem: Problem
    workload: Workload | None = None


@dataclass(frozen=True)
class Done(Generic[T]):
    """What a stage has waited for is complete. Without work of its own, its result is None."""

    result: T


OPEN: Literal[State.OPEN] = State.OPEN
SETTLED: Literal[State.SETTLED] = State.SETTLED
Source: TypeAlias = Literal["work", "pods", "urls", "metrics", "controllers"]
"""The stage's own work, or a column of the table. The poll of the pods also reads other writers."""
Finding: TypeAlias = State | Failed | Done[object]
"""What the samples of one source have shown so far."""
Decision: TypeAlias = Done[T] | Failed | Interruption


@dataclass(frozen=True)
class Samples:
    """All that a decision rests on. Each URL has a finding of its own."""

    findings: tuple[tuple[Source, Finding], ...]
    is_stopped: bool = False
    is_replaced: bool = False
    """Whether a request that is still running has replaced values of this one."""


def decide(stage: Stage, samples: Samples) -> Decision[object] | None:
    """Return how a stage ends, or None if it goes on."""
    roles = roles_in(stage)
    for _, finding in samples.findings:
        if isinstance(finding, Done):
            return finding
    if samples.is_stopped:
        return Interruption.STOPPED
    # This comes before any failure, because the later request may be its cause.
    looks_for_later_requests = roles.other_writers is not OFF and not isinstance(stage, Overlap)
    if samples.is_replaced and looks_for_later_requests:
        return Interruption.REPLACED
    deciding = [
        finding
        for source, finding in samples.findings
        if source == "work" or getattr(roles, source) is DECIDES
    ]
    failures = [finding for finding in deciding if isinstance(finding, Failed)]
    if harm := [failure for failure in failures if failure.problem.is_harm]:
        return harm[0]
    # Any other failure, such as missing data, has to wait, because the rest can still find harm.
    # A source that only reports holds up a stage only if none decides.
    awaited = deciding or [finding for _, finding in samples.findings]
    if OPEN in awaited:
        return None
    return failures[0] if failures else Done(None)
