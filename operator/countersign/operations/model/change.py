"""``Change``: one field that an action changes, and the digests that approvals cover."""

import hashlib
import json
import re
from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from pydantic import Field
from pydantic.config import JsonDict
from pydantic.json_schema import SkipJsonSchema

from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.images import is_image
from countersign.schema.models import Model

MAX_PLAN_BYTES = 512 * 1024
"""The status contains more than the plan, and etcd stores objects of up to 1.5 MiB."""
_TEXT: JsonDict = {"maxLength": MAX_PLAN_BYTES}
"""For the schema alone: ``before`` can be any value of an object, and is left out if too long."""
APPROVAL_TIME = "the time of the approval"
DELETED_OBJECT = "object"
"""The field of the first change of a deletion."""
ORPHANED = "objects it owns"
"""The field of the change by which a deletion states that it leaves the object's dependents."""
HIDDEN = "(hidden)"
"""Replaces a secret value in a change."""
REPLICAS = "spec.replicas"
SCALED_REPLICAS = "replicas"
"""The field of the replicas that a custom kind has in its ``scale`` subresource."""
_ESCAPED_BY_GO = re.compile("[<>&\u2028\u2029]")


class Change(Model):
    """One field that the action changes."""

    field: str = Field(
        description="Path of the field, for example spec.replicas.", json_schema_extra=_TEXT
    )
    before: str | None = Field(
        default=None,
        description="The value before the change. Absent if the field is not set.",
        json_schema_extra=_TEXT,
    )
    after: str | None = Field(
        default=None,
        description="The value after the change. Absent if the field is removed.",
        json_schema_extra=_TEXT,
    )
    signed: SkipJsonSchema[tuple[Any, ...] | None] = Field(default=None, exclude=True, repr=False)
    """The data that the digest covers if the texts above are sentences, so that rewording them does
    not change the digest. Not stored."""
    actual: SkipJsonSchema[tuple[str | None, str | None] | None] = Field(
        default=None, exclude=True, repr=False
    )
    """The old and the new value, if the texts above hide a part of them. Not stored."""

    @property
    def path(self) -> FieldPath:
        return FieldPath.parse(self.field)

    @property
    def is_metadata(self) -> bool:
        """Whether it is to the metadata of the object itself, and not of a template."""
        return self.path[:1] == ("metadata",)

    @property
    def is_spec(self) -> bool:
        return self.path[:1] == ("spec",)

    @property
    def is_image(self) -> bool:
        return is_image(self.path, self.before, self.after)

    def hiding(self, before: str | None, after: str | None) -> Change:
        """Return the change with these texts in place of its values."""
        actual = (self.before, self.after)
        if actual == (before, after):
            return self
        return self.model_copy(update={"before": before, "after": after, "actual": actual})

    def with_after(self, after: str | None) -> Change:
        """Return the change with another new value for display, and with the same digest."""
        signed = self.signed or (self.field, self.before, self.after)
        return self.model_copy(update={"after": after, "signed": signed})


def is_hidden(text: str | None) -> bool:
    """Whether a plan hides a value, or some words of a command."""
    return HIDDEN in (text or "")


class Replicas(NamedTuple):
    """The number of replicas before and after a step. ``before`` is None for a new object."""

    before: int | None
    after: int


def replica_change(changes: Sequence[Change]) -> Replicas | None:
    """Return how changes scale their object; None if they do not set a number of replicas."""
    if changes and changes[0].field == DELETED_OBJECT:
        return None  # A deletion lists the replicas that are lost.
    for change in changes:
        before, after = change.before or "", change.after or "1"  # One is Kubernetes' default.
        if change.path.matches(REPLICAS, SCALED_REPLICAS) and after.isdecimal():
            return Replicas(int(before) if before.isdecimal() else None, int(after))
    return None


def touches(changes: Sequence[Change], *fields: str) -> bool:
    """Whether one of the fields changes, or a field that contains it or is part of it."""
    paths = [*map(FieldPath.parse, fields)]
    return any(change.path.overlaps(path) for change in changes for path in paths)


def sets(changes: Iterable[Change], field: str, value: str) -> bool:
    """Whether one of the changes gives a field this value."""
    return any(change.after == value and change.path.matches(field) for change in changes)


def changes_template(changes: Sequence[Change]) -> bool:
    """Whether the pod template of a workload changes."""
    return touches(changes, "spec.template")


def starts_rollout(changes: Sequence[Change]) -> bool:
    """Whether a workload gets a new pod template, or its paused rollout is resumed."""
    return resumes_rollout(changes) or changes_template(changes)


def resumes_rollout(changes: Sequence[Change]) -> bool:
    return any(change.before == "true" and change.path.matches("spec.paused") for change in changes)


def texts(changes: Iterable[Change]) -> list[tuple[str, str | None, str | None]]:
    """Return what a plan stores of each change: its field, and the old and the new value."""
    return [(change.field, change.before, change.after) for change in changes]


def words_of(value: str | None) -> list[str]:
    """Return the words of a command in a plan; none if the plan hides or shortens it."""
    try:
        words = json.loads(value or "")
    except ValueError:
        return []
    return words if isinstance(words, list) and all(isinstance(w, str) for w in words) else []


def compact(value: Any) -> str:
    """Return canonical JSON: with sorted keys and without spaces."""
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def escaped_like_go(text: str) -> str:
    """Return JSON with the characters escaped that Kubernetes programs escape for use in HTML."""
    return _ESCAPED_BY_GO.sub(lambda match: f"\\u{ord(match[0]):04x}", text)


def digest_of(value: Any) -> str:
    """Return the SHA-256 of the canonical JSON, as ``sha256:<hex>``."""
    digest = hashlib.sha256(compact(value).encode("utf-8", "surrogatepass"))
    return f"sha256:{digest.hexdigest()}"


def digest_of_changes(changes: Iterable[Change]) -> str:
    """Return the digest of all changes in full."""
    return digest_of(
        [
            (each.field, each.before, each.after) if each.signed is None else each.signed
            for each in changes
        ]
    )
