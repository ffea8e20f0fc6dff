"""Why a plan lacks the rollback that a request gets by default."""

from enum import StrEnum

from pydantic import Field

from countersign.schema.models import Model

DETAIL_LIMIT = 256


class Obstacle(StrEnum):
    """What rules the default rollback out. The status stores these values."""

    NOTHING_WATCHED = "NothingWatched"
    NOT_VERIFIED = "NotVerified"
    UNDO = "Undo"
    PROGRAM = "Program"
    DELETION = "Deletion"
    NODE = "Node"
    CUSTOM_KIND = "CustomKind"
    STORED_DATA = "StoredData"
    """The new image may upgrade files, which the old one then cannot read."""
    STOP = "Stop"
    NO_REVERSE = "NoReverse"
    UNOBSERVED = "Unobserved"
    INCOMPLETE = "Incomplete"
    HIGHER_RISK = "HigherRisk"
    POLICY = "Policy"
    NOT_PLANNED = "NotPlanned"


class NoRollback(Model):
    """Why a request that does not set rollbackOnFailure gets no rollback."""

    reason: str = Field(
        description="For example NothingWatched, Program, Deletion, StoredData or NoReverse. "
        "Accept other values too.",
        max_length=63,
    )
    step: int | None = Field(
        default=None, description="The index of the step that rules it out, if one does.", ge=0
    )
    detail: str | None = Field(
        default=None,
        description="The warning or the error that planning the rollback has met.",
        max_length=DETAIL_LIMIT,
    )
