"""``ShownChanges``: what summaries show of a step whose exact changes would mislead or bury."""

from collections.abc import Iterable
from typing import Literal

from pydantic import Field

from countersign.operations.model.change import MAX_PLAN_BYTES, Change
from countersign.operations.model.field_path import FieldPath
from countersign.schema.models import Model

MAX_SHOWN = 64
Again = Literal["Created", "Run"]


class ShownChanges(Model):
    """A step's changes as people think of them. The details always have the exact ones."""

    changes: tuple[Change, ...] = Field(
        default=(),
        description="With lists: their changes. Otherwise: what differs from the other object, "
        "without the new values that the step has.",
        max_length=MAX_SHOWN,
    )
    lists: tuple[str, ...] = Field(
        default=(),
        description="The lists without names whose entries are matched by their content.",
        max_length=MAX_SHOWN,
        json_schema_extra={"items": {"type": "string", "maxLength": MAX_PLAN_BYTES}},
    )
    replaces: str | None = Field(
        default=None,
        description="For a generated ConfigMap: the name of the one that workloads used before.",
        max_length=253,
    )
    again: Again | None = Field(
        default=None,
        description="Created: it is compared with its deleted namesake. Run: it is a hook Job, "
        "compared with its last run.",
    )
    replaces_uid: str | None = Field(
        default=None, description="The UID of the replaced object.", max_length=64
    )
    like: str | None = Field(
        default=None,
        description="For a new Job: the plan's workload that it is compared with.",
        max_length=253,
    )
    differs_in: tuple[str, ...] = Field(
        default=(),
        description="What else that Job has in another way, without a danger: labels, variables, "
        "mounts, resources or security.",
        max_length=8,
        json_schema_extra={"items": {"type": "string", "maxLength": 63}},
    )
    shares_secrets: bool | None = Field(
        default=None, description="True if that Job reads Secrets of that workload."
    )
    shares_privileges: bool | None = Field(
        default=None, description="True if that Job has other dangers of that workload."
    )

    @property
    def list_paths(self) -> list[FieldPath]:
        return [*map(FieldPath.parse, self.lists)]


def is_in_lists(path: FieldPath, lists: Iterable[FieldPath]) -> bool:
    return any(path != outer and path.starts_with(outer) for outer in lists)


def names_config_map(change: Change) -> bool:
    """Whether a change is to the reference of a pod's volume or variable to a ConfigMap."""
    return change.path.matches("**.configMap|configMapRef|configMapKeyRef.name")
