"""``Setback``: the warning that a plan would reverse what the team has decided since."""

from enum import StrEnum

from pydantic import Field

from countersign.operations.model.change import Change
from countersign.schema.models import Model, Time
from countersign.schema.object_key import ObjectKey

TEXT_LIMIT = 256


class SetbackReason(StrEnum):
    """What has happened to the values of a plan. All but the last mean that it brings them back."""

    ROLLED_BACK = "RolledBack"
    UNDONE = "Undone"
    RETURNED = "Returned"
    """A ``rollout undo`` has returned their workload to an earlier revision."""
    OUTDATED = "Outdated"


class OtherRevision(Model):
    """The latest earlier revision that is not known to have been reversed."""

    number: int = Field(description="Its number, for --to-revision.", ge=1)
    image: Change | None = Field(default=None, description="How it would change an image.")


class Setback(Model):
    """A plan brings back what was reversed, or overwrites a request that was proposed later."""

    reason: str = Field(
        description="RolledBack, Undone or Returned (by a rollout undo) if the plan brings values "
        "back, or Outdated. Accept other values too.",
        max_length=63,
    )
    request: str = Field(
        description="The request, in the same namespace, that was rolled back or undone, that ran "
        "the rollout undo, or that was proposed later.",
        max_length=253,
    )
    at: Time = Field(description="When the values were reversed, or the later request set them.")
    target: ObjectKey = Field(description="For example, Deployment shop/web.")
    change: Change = Field(
        description="One of the plan's changes that bring values back, or one of the later "
        "request's changes. Long values are cut."
    )
    cause: str | None = Field(
        default=None, description="The cause of the rollback, such as UrlWorse.", max_length=63
    )
    subject: str | None = Field(
        default=None,
        description="The URL check, metric check, workload or Job that failed.",
        max_length=400,
    )
    undone_by: str | None = Field(default=None, description="The undo's request.", max_length=253)
    comment: str | None = Field(
        default=None,
        description="The reason that a user gave for taking the values back.",
        max_length=TEXT_LIMIT,
    )
    other_revision: OtherRevision | None = Field(
        default=None, description="For a rollout undo: where it could go instead."
    )

    @property
    def is_outdated(self) -> bool:
        return self.reason == SetbackReason.OUTDATED

    @property
    def summary(self) -> str:
        """One sentence for status messages. ``view/setback.py`` words the whole warning."""
        if self.is_outdated:
            return f"It would overwrite the later request {self.request}."
        return f"It brings back values that were taken back (request {self.request})."
