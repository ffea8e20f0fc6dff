"""Label and Annotate: set and remove labels or annotations of any object.

They change the object's own metadata, not that of a pod template.
"""

import re
from collections.abc import Sequence
from datetime import datetime
from typing import Any, ClassVar

from pydantic import Field, ValidationError, field_validator

from countersign.cluster.interface import JsonObject, PatchType
from countersign.cluster.metadata import custom_owner_of, labels_of
from countersign.cluster.objects import part
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods, single_pod, that_use
from countersign.operations.model.change import HIDDEN, Change
from countersign.operations.model.command import Command
from countersign.operations.model.field_path import FieldPath, entry_path
from countersign.operations.model.operation import Operation, register
from countersign.operations.model.outcome import Progress
from countersign.operations.model.parameters import (
    KEY,
    LABEL_VALUE,
    LONGEST_TEXT,
    MAX_ITEMS,
    PAIR,
    Overwrite,
    Parameters,
    read_pairs,
    several_lines,
    strings,
    write_pairs,
)
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk, highest, of_labels, of_metadata
from countersign.operations.model.roles import OBJECTS
from countersign.operations.model.target import reserved
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.hiding import shown_annotation
from countersign.operations.objects.secrets import contains_secret
from countersign.schema.models import is_our_group, is_reserved_key
from countersign.text.untrusted import clip, odd_character

_LONGEST_KEY, _LONGEST_LABEL = 317, 63


class _EntriesParameters(Parameters):
    put: dict[str, str] = Field(default_factory=dict, alias="set")
    remove: tuple[str, ...] = ()
    overwrite: Overwrite = False

    _sorted = field_validator("remove")(lambda value: tuple(sorted(set(value))))


class LabelParameters(_EntriesParameters):
    """Parameters of Label."""

    put: dict[str, str] = Field(
        default_factory=dict,
        alias="set",
        description="Labels to set, with their new values.",
        max_length=MAX_ITEMS,
        json_schema_extra={"additionalProperties": strings(LABEL_VALUE, _LONGEST_LABEL)},
    )
    remove: tuple[str, ...] = Field(
        default=(),
        description="Keys of the labels to remove.",
        max_length=MAX_ITEMS,
        json_schema_extra={"items": strings(KEY, _LONGEST_KEY)},
    )
    overwrite: Overwrite = Field(
        default=False, description="Allow overwriting a label that already has a different value."
    )


class AnnotateParameters(_EntriesParameters):
    """Parameters of Annotate."""

    put: dict[str, str] = Field(
        default_factory=dict,
        alias="set",
        description="Annotations to set, with their new values.",
        max_length=MAX_ITEMS,
        json_schema_extra={"additionalProperties": several_lines(LONGEST_TEXT)},
    )
    remove: tuple[str, ...] = Field(
        default=(),
        description="Keys of the annotations to remove.",
        max_length=MAX_ITEMS,
        json_schema_extra={"items": strings(KEY, _LONGEST_KEY)},
    )
    overwrite: Overwrite = Field(
        default=False,
        description="Allow overwriting an annotation that already has a different value.",
    )


class _MetadataOperation(PatchOperation):
    """Changes ``metadata.labels`` or ``metadata.annotations``."""

    parameters: _EntriesParameters
    kinds = None
    role = OBJECTS
    earns_trust = False  # The label differs each time.
    form = PatchType.MERGE
    entries: ClassVar[str]
    """``labels`` or ``annotations``."""
    what: ClassVar[str]
    """``label`` or ``annotation``."""

    def risk(self, live: JsonObject | None) -> Reason:
        return of_metadata(self.one)

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        return read_pairs(words, cls.what)

    def write_arguments(self) -> list[str]:
        return write_pairs(self.parameters.put, self.parameters.remove)

    def flat_parameters(self) -> dict[str, Any]:
        parameters = self.parameters
        entries = {**parameters.put, **dict.fromkeys(parameters.remove)}
        return {self.entries: entries} | ({"overwrite": True} if parameters.overwrite else {})

    def check_parameters(self) -> None:
        parameters = self.parameters
        keys = [*parameters.put, *parameters.remove]
        if not keys:
            message = f"{self.type} has no {self.entries}; specify set or remove."
            raise RejectedError("Invalid", message)
        for key in keys:
            name = clip(key, 64)
            if not re.fullmatch(KEY, key) or len(key) > _LONGEST_KEY:
                odd = odd_character(key)
                why = f"has {odd}" if odd else "does not begin and end with a letter or digit"
                message = f'"{name}" cannot be a key, because it {why}. Retype it.'
                raise RejectedError("Invalid", message)
            if is_reserved_key(key):
                raise RejectedError("Invalid", f"{name} is reserved for Countersign; remove it.")
            if key in parameters.put and key in parameters.remove:
                message = f"{name} cannot be both set and removed; choose one."
                raise RejectedError("Invalid", message)
            if key == LAST_APPLIED and key in parameters.put:
                message = f"{name} belongs to kubectl apply and contains a copy of the object."
                raise RejectedError("Invalid", f"{message} Remove it.")

    def check(self, live: JsonObject) -> None:
        super().check(live)
        parameters, where = self.parameters, self.one.described
        if is_our_group(str(live.get("apiVersion", "")).rpartition("/")[0]):
            raise reserved(self.one)
        now = self._entries(live)
        for key, value in sorted(parameters.put.items()):
            if not parameters.overwrite and now.get(key, value) != value:
                message = (
                    f"{where} has the {self.what} {clip(key, 64)} with another value; "
                    "set overwrite: true (--overwrite) to change it."
                )
                raise RejectedError("Invalid", message)

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        now = self._entries(live)
        changes = []
        for key, value in self._edits(live).items():
            field = entry_path(f"metadata.{self.entries}", key)
            change = Change(field=field, before=now.get(key), after=value)
            change = change.hiding(self._shown(key, now.get(key)), _unless_secret(key, value))
            changes.append(change if change.after == value else change.with_after(value))
        return tuple(changes)

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        return {"metadata": {self.entries: self._edits(live)}}

    def undo(self, live: JsonObject) -> Operation | None:
        """Restore the old entries; None if one is hidden, or kubectl apply owns it."""
        now, edits = self._entries(live), self._edits(live)
        if not edits or LAST_APPLIED in edits:
            return None
        put = {key: now[key] for key in edits if key in now}
        removed = tuple(key for key in edits if key not in now)
        if any(self._shown(key, value) != value for key, value in put.items()):
            return None
        back = {"set": put, "remove": removed, "overwrite": True}
        try:
            return Operation.model_validate(
                {"type": self.type, "target": self.target, self.field(): back}
            )
        except ValidationError:  # There are too many entries, or one has an invalid key.
            return None

    def summary(self, live: JsonObject) -> str:
        where, now = self.one.described, self._entries(live)
        edits = self._edits(live)
        if not edits:
            return f"{where} already has these {self.entries}"
        put = [clip(key, 64) for key, value in edits.items() if value is not None]
        gone = [clip(key, 64) for key, value in edits.items() if value is None]
        verb = "change" if any(key in now for key in put) else "set"
        parts = [f"{verb} {', '.join(put)}"] if put else []
        parts += [f"remove {', '.join(gone)}"] if gone else []
        return f"{self.what.capitalize()}s of {where}: {'; '.join(parts)}"

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return Progress("done", f"{planned.described} has the planned metadata")

    def _shown(self, key: str, old: str | None) -> str | None:
        """Return an old value as far as the readers of a request may see it."""
        text = _unless_secret(key, old)
        if text is None or self.entries != "annotations":
            return text
        return shown_annotation(FieldPath(("metadata", self.entries, key)), text)

    def _entries(self, live: JsonObject) -> dict[str, str]:
        return dict(part(live, "metadata", self.entries))

    def _edits(self, live: JsonObject) -> dict[str, str | None]:
        """The new values of the entries that change; None for an entry that is removed."""
        parameters, now = self.parameters, self._entries(live)
        put: dict[str, str | None] = {
            key: value for key, value in sorted(parameters.put.items()) if now.get(key) != value
        }
        return put | {key: None for key in parameters.remove if key in now}


@register
class Label(_MetadataOperation):
    """Like ``kubectl label``."""

    parameters: LabelParameters = Field(alias="label")

    headline = Phrase("Change the labels of {name}")
    sets_labels = True
    example = {"set": {"tier": "web"}}
    command = Command(
        "label",
        arguments=PAIR,
        all="with the flag",
        sentences={
            "{object} {pair}": (
                '"label" target "with"? pair place?',
                '"add" "label" pair _TO target',
                "(_BA | _AS) target _ADD_LABEL pair",
            )
        },
    )
    entries = "labels"
    what = "label"

    def risk(self, live: JsonObject | None) -> Reason:
        return of_labels(self.one, live)

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        """Return the target if it is a pod that loses a label, because a selector may need that."""
        if self.one.kind != "Pod":
            return NO_PODS
        has, parameters = labels_of(live), self.parameters
        changed = any(key in has and has[key] != value for key, value in parameters.put.items())
        removed = any(key in has for key in parameters.remove)
        return single_pod(live) if changed or removed else NO_PODS

    def check_parameters(self) -> None:
        parameters = self.parameters
        super().check_parameters()
        for value in parameters.put.values():
            if not re.fullmatch(LABEL_VALUE, value) or len(value) > _LONGEST_LABEL:
                odd = odd_character(value)
                why = f", because it has {odd}" if odd else ""
                message = f'"{clip(value, 64)}" cannot be the value of a label{why}.'
                raise RejectedError(
                    "Invalid", f"{message} Use kubectl annotate for free-form text."
                )


@register
class Annotate(_MetadataOperation):
    """Like ``kubectl annotate``."""

    parameters: AnnotateParameters = Field(alias="annotate")

    headline = Phrase("Change the annotations of {name}")
    example = {"set": {"note": "text"}}
    command = Command(
        "annotate",
        arguments=PAIR,
        all="with the flag",
        sentences={"{object} {pair}": ('"annotate" target "with"? pair place?',)},
    )
    entries = "annotations"
    what = "annotation"

    def risk(self, live: JsonObject | None) -> Reason:
        """Return the risk: an annotation can tell an operator to restart pods or to delete data."""
        if (owner := custom_owner_of(live or {})) is None:
            return super().risk(live)
        reason = f"the controller of its {owner} may act on the annotation"
        return highest(super().risk(live), (Risk.MEDIUM, reason))

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return that_use(self.one, changes)


def _unless_secret(key: str, value: str | None) -> str | None:
    if value is None:
        return None
    return HIDDEN if key == LAST_APPLIED or contains_secret({key: value}) else value
