"""The entries of ``ownRequests.also``, with which a team adds to the list for own requests."""

import json
import re

from pydantic import Field
from pydantic.config import JsonDict

from countersign.operations.model.change import Change
from countersign.operations.model.field_path import Element, FieldPath, written_key
from countersign.operations.model.target import ObjectReference
from countersign.schema.models import LeanModel, rule, schema

MAX_ENTRIES = 16
_ANY_ENTRY = "*"
_KEY = r"\.[A-Za-z0-9_-]+"
FIELD = rf"^[A-Za-z0-9_-]+({_KEY}|\[[^\]]+\])*({_KEY}|\[[^\]*]+\])$"
"""A wildcard at the end would cover all annotations, of which some run code in a controller."""
_IS_KIND = rule(
    r"self.matches(r'^[A-Z][A-Za-z0-9]*(\.[a-z0-9.-]+)?$')",
    "Write the kind as in a manifest, such as Ingress or ScaledObject.keda.sh.",
)
_IS_FIELD = rule(
    f"self.matches(r'{FIELD}')",
    "Write the whole path of one field, such as spec.rules[*].weight. It cannot end in [*].",
)
_FIELD_SCHEMA: JsonDict = {"type": "string", "maxLength": 256, **schema(validations=[_IS_FIELD])}


class OwnFields(LeanModel):
    """Fields of one kind that requesters can change with their own approval."""

    kind: str = Field(
        description="A built-in kind, such as Ingress, or a custom kind with its API group, such "
        "as VirtualService.networking.istio.io.",
        max_length=317,
        json_schema_extra=schema(validations=[_IS_KIND]),
    )
    fields: tuple[str, ...] = Field(
        description="Whole paths of single fields, from spec or metadata on. [*] stands for any "
        "entry of a list, as in spec.http[*].route[*].weight, and cannot be the last key.",
        min_length=1,
        max_length=MAX_ENTRIES,
        json_schema_extra={"items": _FIELD_SCHEMA},
    )

    @classmethod
    def naming(cls, target: ObjectReference, changes: list[Change]) -> OwnFields:
        """Return the entry for some changes, at any position of their lists."""
        fields = (_at_any_position(change.path) for change in changes)
        return cls.model_construct(kind=kind_of(target), fields=tuple(dict.fromkeys(fields)))

    @property
    def as_yaml(self) -> str:
        return f"{{kind: {self.kind}, fields: {json.dumps(self.fields, ensure_ascii=False)}}}"

    def is_for(self, target: ObjectReference) -> bool:
        """A built-in kind can be written with its group too, as in ``Deployment.apps``."""
        return self.kind in (kind_of(target), f"{target.kind}.{target.group}")

    def includes(self, target: ObjectReference, change: Change) -> bool:
        """Whether it names a change of one value. A map could bring other fields."""
        if not (self.is_for(target) and change.path.is_field) or _has_map(change):
            return False
        return any(re.fullmatch(FIELD, field) and _names(field, change) for field in self.fields)


def kind_of(target: ObjectReference) -> str:
    """A custom kind always has its group, so that none can pass for another one."""
    return f"{target.kind}.{target.group}" if target.is_custom else target.kind


def _at_any_position(path: FieldPath) -> str:
    """Write a path as an entry has it, with a wildcard for each index but one at its end."""
    text = ""
    for depth, key in enumerate(path, start=1):
        is_position = isinstance(key, Element) and key.isdecimal() and depth < len(path)
        text = f"{text}[{_ANY_ENTRY}]" if is_position else text + written_key(key)
    return text.removeprefix(".")


def _has_map(change: Change) -> bool:
    """Whether a value is a map, or a list with one. An annotation is always text."""
    if change.path.matches("**.metadata.annotations.*"):
        return False
    values = (change.before or "", change.after or "")
    return any(value.startswith(("{", "[")) and "{" in value for value in values)


def _names(field: str, change: Change) -> bool:
    wanted, keys = FieldPath.parse(field), change.path
    if len(wanted) != len(keys):
        return False
    others = [(own, key) for own, key in zip(wanted, keys, strict=True) if own != key]
    # A plan has the name of a list's entry only in its path, so a new backend could look like
    # a new weight.
    may_add_entry = None in (change.before, change.after)
    return all(own == _ANY_ENTRY and (key.isdecimal() or not may_add_entry) for own, key in others)
