"""``status.hold``: whether a request's changes are still protected from GitOps syncs."""

from enum import StrEnum
from typing import Literal

from pydantic import Field

from countersign.operations.holds.marks import MAX_FIELDS
from countersign.operations.model.plan_format import MAX_STEPS, VALUE_LIMIT
from countersign.schema.models import Model, Time

HoldState = Literal["Held", "Persisted", "Superseded", "Expired", "Ended"]
_LOST = ("Superseded", "Expired")


class HoldCause(StrEnum):
    """Why a hold has ended, wholly or in part. The admission policy writes the first five too."""

    FIELD_EDITED = "FieldEdited"
    FIELD_SYNCED = "FieldSynced"
    PARTNER_SYNCED = "PartnerSynced"
    TAKEN_OVER = "TakenOver"
    TOO_LARGE = "TooLarge"
    OBJECT_DELETED = "ObjectDeleted"
    MARKS_REMOVED = "MarksRemoved"
    REQUEST_FAILED = "RequestFailed"
    REQUEST_DELETED = "RequestDeleted"
    RELEASED = "Released"
    UNDONE = "Undone"


class HeldObject(Model):
    """The hold on one object."""

    step: int = Field(description="Index of the first step that changes the object.", ge=0)
    state: HoldState = Field(description="The state of the hold on this object.")
    reason: str | None = Field(
        default=None,
        description="Why the hold is Superseded or Ended, for example FieldSynced or "
        "ObjectDeleted. While it is Held, why it has last ended for some fields.",
        max_length=63,
    )
    field: str | None = Field(
        default=None, description="The field that the reason is about.", max_length=VALUE_LIMIT
    )
    fields: tuple[str, ...] | None = Field(
        default=None,
        description="The fields that are still held, because no sync has brought their values yet.",
        max_length=MAX_FIELDS,
        json_schema_extra={"items": {"type": "string", "maxLength": 200}},
    )
    losses: int | None = Field(
        default=None, description="How often the hold was lost for some or all fields.", ge=1
    )

    @property
    def is_lost(self) -> bool:
        """Whether a field of the object lost its hold before Git had the change.

        A hold that a user or an undo has ended does not count as lost.
        """
        if self.state in ("Held", "Ended"):
            return self.reason not in (None, HoldCause.RELEASED, HoldCause.UNDONE)
        return self.state in _LOST


class HoldStatus(Model):
    """The state of a hold."""

    state: HoldState = Field(
        description="Held while any object is held. Then Persisted (Git has the approved values), "
        "Superseded (a held field got yet another value, or Git changed a related one), Expired, "
        "or Ended (by a user, an undo, a failure of the request or the deletion of the object)."
    )
    message: str = Field(description="The state in a sentence.", max_length=VALUE_LIMIT)
    until: Time = Field(description="The deadline: the time of the approval plus spec.hold.")
    expires_soon: bool | None = Field(
        default=None, description="True while the hold lasts and its deadline is near."
    )
    objects: tuple[HeldObject, ...] = Field(
        default=(), description="The objects that are or were held.", max_length=MAX_STEPS
    )

    @property
    def losses(self) -> int:
        """How often a part of the hold was lost. Other fields and objects can still be held."""
        return sum(held.losses or held.is_lost for held in self.objects) or int(self.state in _LOST)
