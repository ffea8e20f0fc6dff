"""Describes the fields of an OpenAPI schema."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from countersign.api import duration
from countersign.manifests.crds import is_operation
from hack.reference.markdown import code, inline

Schema = dict[str, Any]
_LIMITS = {
    "minimum": "Minimum: {}.",
    "maximum": "Maximum: {}.",
    "maxLength": "At most {} characters.",
    "maxItems": "At most {} items.",
    "maxProperties": "At most {} entries.",
}


class SchemaField(NamedTuple):
    """A field and its path, such as ``spec.links[].url``."""

    path: str
    schema: Schema
    required: bool

    @property
    def type(self) -> str:
        return _type(self.schema)

    @property
    def description(self) -> str:
        return inline(self.schema["description"])

    @property
    def is_operation(self) -> bool:
        return is_operation(self.schema)

    @property
    def constraints(self) -> str:
        """Whether it is required, its values, its default and its limits, as sentences."""
        schema, found = self.schema, ["Required."] if self.required else []
        if values := schema.get("items", schema).get("enum"):
            found.append(f"Values: {', '.join(map(code, values))}.")
        if "default" in schema and "properties" not in schema:
            found.append(f"Default: {code(schema['default'])}.")
        if self.type != "duration":
            found += [
                text.format(f"{schema[k]:.15g}") for k, text in _LIMITS.items() if k in schema
            ]
        return " ".join(found)

    def children(self) -> Iterator[SchemaField]:
        """The fields of an object, or of the items of a list or map."""
        schema, path = self.schema, self.path
        for key, suffix in (("items", "[]"), ("additionalProperties", ".*")):
            if key in schema:
                schema, path = schema[key], path + suffix
        for name, child in schema.get("properties", {}).items():
            yield SchemaField(
                f"{path}.{name}".lstrip("."), child, name in schema.get("required", ())
            )

    def descendants(self) -> Iterator[SchemaField]:
        """All nested fields, except those of an operation."""
        for child in () if self.is_operation else self.children():
            yield child
            yield from child.descendants()


def _plural(type_: str) -> str:
    """Return ``lists of strings`` for ``list of strings``."""
    noun, of, rest = type_.partition(" of ")
    return f"{noun}s{of}{rest}"


def _type(schema: Schema) -> str:
    if "items" in schema:
        return f"list of {_plural(_type(schema['items']))}"
    if "additionalProperties" in schema:
        return f"map of {_plural(_type(schema['additionalProperties']))}"
    if schema.get("pattern") == duration.PATTERN:
        return "duration"
    formats = {"date-time": "timestamp", "date": "date"}
    return formats.get(schema.get("format", ""), str(schema["type"]))
