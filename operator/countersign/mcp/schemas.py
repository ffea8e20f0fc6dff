"""Shortens the tools' output schemas, which some clients pass to the model.

Each tool's schema has to be complete, so six tools repeat that of a request.
"""

from __future__ import annotations

import json
from typing import Any

from countersign.cluster.interface import JsonObject

_OMITTED = ("title", "description", "maxLength", "minimum", "$defs")
_EMPTY: tuple[object, ...] = (None, "", [])


def compact(schema: JsonObject) -> JsonObject:
    """The same fields and types. Only the top-level fields keep their descriptions.

    Titles, limits and empty defaults are omitted, and a type that is used once is inlined.
    """
    definitions, text = schema.get("$defs", {}), json.dumps(schema)
    shared = [name for name in definitions if text.count(f'"#/$defs/{name}"') > 1]

    def short(node: JsonObject) -> JsonObject:
        name = node.get("$ref", "").rpartition("/")[2]
        if name and name not in shared:
            node = definitions[name] | {key: node[key] for key in node if key != "$ref"}
        return {
            key: inner(key, value)
            for key, value in node.items()
            if key not in _OMITTED and not (key == "default" and value in _EMPTY)
        }

    def inner(key: str, value: Any) -> Any:
        match key, value:
            case "properties", dict():
                return {name: short(field) for name, field in value.items()}
            case "anyOf", list():
                return [short(option) for option in value]
            case "items" | "additionalProperties", dict():
                return short(value)
            case _:
                return value

    result = short(schema)
    for name, field in schema.get("properties", {}).items():
        if "description" in field:
            result["properties"][name]["description"] = field["description"]
    if shared:
        result["$defs"] = {name: short(definitions[name]) for name in shared}
    return result
