"""The stages in which an attempt waits, and the role that each source of evidence has in them.

``make generate`` writes the table into the manual, with the first line of each stage's docstring.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from typing import NamedTuple

from countersign.lifecycle.execution.actions import Observe, StepRef


@dataclass(frozen=True)
class Preparation:
    """The operator measures the baseline of the URLs, or runs the checks before the first step."""


@dataclass(frozen=True)
class Verification:
    """A step is verified. It fails by itself if another writer replaces its own values."""

    step: StepRef


class LastRollout(Verification):
    """A step is verified, and belongs to a rolling update that is the request's last change."""


@dataclass(frozen=True)
class Waiting:
    """A wait or a check runs between two changes, or while the page may be down on purpose."""

    step: StepRef
    since: datetime
    message: str


class FinalWait(Waiting):
    """A wait or a check runs after the last change."""


@dataclass(frozen=True)
class FinalPoll:
    """The earlier steps of a request without an observation are read once more."""

    since: datetime


@dataclass(frozen=True)
class Observation:
    """The steps have ended, and the observation and the checks run."""

    since: datetime
    periods: Observe


@dataclass(frozen=True)
class Overlap:
    """A later request has replaced values, and is still running."""

    since: datetime
    observed_until: datetime
    """Until when the pods of the other steps are observed."""


@dataclass(frozen=True)
class SparingUrls:
    """The request has failed, and the URLs can change which steps its rollback spares."""


@dataclass(frozen=True)
class SparingMetrics:
    """The request has failed, and a step is spared only if no metric shows harm."""

    since: datetime
    message: str
    excuses_missing_baseline: bool
    """Whether a failure in series without a baseline is no harm, because pods prove the repair."""


@dataclass(frozen=True)
class Rollback:
    """The rollback counts pods to choose its steps, runs them, and waits for the recovery."""


@dataclass(frozen=True)
class ControllerWait:
    """The result is decided, and another controller is still at work."""


@dataclass(frozen=True)
class LastRounds:
    """The result is decided, and the latest round of a URL is outdated."""

    since: datetime
    """When the last change or the rollback has ended."""


Stage = (
    Preparation | Verification | Waiting | FinalPoll | Observation | Overlap
    | SparingUrls | SparingMetrics | Rollback | ControllerWait | LastRounds
)  # fmt: skip


class Role(Enum):
    """Whether a source is not read, is only recorded, or can also end a stage with a failure."""

    OFF = "Off"
    REPORTS = "Reports"
    DECIDES = "Decides"


class Roles(NamedTuple):
    """The role of each source in one stage."""

    pods: Role
    other_writers: Role
    urls: Role
    metrics: Role
    controllers: Role


OFF, REPORTS, DECIDES = Role
ROLES: dict[type[Stage], Roles] = {
    #                     pods     writers  URLs     metrics  controllers
    Preparation:    Roles(OFF,     OFF,     OFF,     OFF,     OFF),
    Verification:   Roles(DECIDES, OFF,     OFF,     OFF,     OFF),
    LastRollout:    Roles(DECIDES, OFF,     DECIDES, OFF,     OFF),
    Waiting:        Roles(DECIDES, OFF,     OFF,     OFF,     OFF),
    FinalWait:      Roles(DECIDES, REPORTS, DECIDES, OFF,     OFF),
    FinalPoll:      Roles(DECIDES, DECIDES, OFF,     OFF,     OFF),
    Observation:    Roles(DECIDES, DECIDES, DECIDES, DECIDES, REPORTS),
    Overlap:        Roles(DECIDES, DECIDES, DECIDES, OFF,     OFF),
    SparingUrls:    Roles(OFF,     OFF,     REPORTS, OFF,     OFF),
    SparingMetrics: Roles(OFF,     OFF,     OFF,     DECIDES, OFF),
    Rollback:       Roles(OFF,     OFF,     OFF,     OFF,     OFF),
    ControllerWait: Roles(OFF,     OFF,     OFF,     OFF,     REPORTS),
    LastRounds:     Roles(OFF,     OFF,     REPORTS, OFF,     OFF),
}  # fmt: skip


def roles_in(stage: Stage) -> Roles:
    """Return the row of the table for a stage."""
    return ROLES[type(stage)]
