"""``ShownChanges``: what summaries show of a step whose exact changes would mislead or bury."""

from __future__ import annotations

from pydantic import Field

from countersign.operations.model.change import Change
from countersign.schema.models import Model

MAX_SHOWN = 64


class ShownChanges(Model):
    """A step's changes as people think of them. The details always have the exact ones."""

    changes: tuple[Change, ...] = Field(
        default=(),
        description="With replaces or like: the fields that differ from that object, whose new "
        "values are those of the step. Otherwise: the changes of lists whose entries have no "
        "names, matched by their content.",
        max_length=MAX_SHOWN,
    )
    replaces: str | None = Field(
        default=None,
        description="For a generated ConfigMap: the name of the one that workloads used before.",
        max_length=253,
    )
    replaces_uid: str | None = Field(
        default=None, description="The UID of that ConfigMap.", max_length=64
    )
    like: str | None = Field(
        default=None,
        description="For a new Job: the name of the plan's existing workload that it is compared "
        "with, which has a container from the same image repository.",
        max_length=253,
    )
    shares_secrets: bool | None = Field(
        default=None, description="True if that Job reads Secrets of that workload."
    )
    shares_privileges: bool | None = Field(
        default=None, description="True if that Job has other dangers of that workload."
    )
