"""What a dry run reports about the objects that a release has, and that its files lack."""

from enum import StrEnum

from pydantic import Field

from countersign.operations.model.target import ObjectReference
from countersign.schema.models import Model


class Fate(StrEnum):
    """What a pipeline's run does with a leftover."""

    DELETE = "Delete"
    DELETE_FIRST = "DeleteFirst"
    NAME = "Name"


class Leftover(Model):
    """An object that has the label of a release, and that the release's files lack."""

    target: ObjectReference = Field(description="The object.")
    fate: Fate = Field(
        description="Delete: after the release. DeleteFirst: it is an autoscaler, and the files "
        "set the replicas. Name: it may hold data, so a run only names it."
    )
