"""The stages in which an attempt waits, and the role that each source of evidence has in them.

``make generate`` writes this table into docs/reference/verdicts.md.
"""

from enum import Enum
from typing import NamedTuple


class Stage(Enum):
    """Each value is the stage's description in the manual."""

    VERIFICATION = "The operator waits for a step to take effect."
    LAST_ROLLOUT = "The same, for a rolling update that is the last change."
    WAIT = "A wait or a check runs between two changes, or while the page may be down on purpose."
    FINAL_WAIT = "A wait or a check runs after the last change."
    FINAL_POLL = "The earlier steps of a request without an observation are read once more."
    OBSERVATION = "The steps have ended, and the observation and the checks run."
    OVERLAP = "A later request has replaced values, and is still running."
    OTHER = "Any other work, such as the baseline or the rollback, which reads what it needs."


class Role(Enum):
    """Whether a source does not run, is only recorded, or can also end a stage with a failure."""

    OFF = "Off"
    REPORTS = "Reports"
    DECIDES = "Decides"


class Roles(NamedTuple):
    """The role of each source in a stage. Other writers are noticed by the loops of the others."""

    pods: Role
    urls: Role
    metrics: Role
    controllers: Role
    other_writers: Role


OFF, REPORTS, DECIDES = Role
ROLES = {
    #                         pods     URLs     metrics  control. writers
    Stage.VERIFICATION: Roles(DECIDES, OFF,     OFF,     OFF,     OFF),
    Stage.LAST_ROLLOUT: Roles(DECIDES, DECIDES, OFF,     OFF,     OFF),
    Stage.WAIT:         Roles(DECIDES, OFF,     OFF,     OFF,     OFF),
    Stage.FINAL_WAIT:   Roles(DECIDES, DECIDES, OFF,     OFF,     REPORTS),
    Stage.FINAL_POLL:   Roles(DECIDES, OFF,     OFF,     OFF,     DECIDES),
    Stage.OBSERVATION:  Roles(DECIDES, DECIDES, DECIDES, REPORTS, DECIDES),
    Stage.OVERLAP:      Roles(DECIDES, DECIDES, OFF,     OFF,     DECIDES),
    Stage.OTHER:        Roles(OFF,     OFF,     OFF,     OFF,     OFF),
}  # fmt: skip
