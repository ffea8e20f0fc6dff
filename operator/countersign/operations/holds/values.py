"""Paths and values of held fields, written as the admission policy ``countersign-hold`` does."""

import json
from collections import Counter
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.model.field_path import Keys
from countersign.operations.objects.fields import value_at

MAX_DEPTH = 10
ABSENT = "none"
UNNAMED = ""
_ESCAPES = str.maketrans(
    {c: f"\\{name}" for c, name in zip('\a\b\f\n\r\t\v\\"', 'abfnrtv\\"', strict=True)}
)


def path_of(keys: Keys) -> str:
    return "/".join(key.replace("~", "~0").replace("/", "~1") for key in keys)


def keys_of(path: str) -> Keys:
    return tuple(key.replace("~1", "/").replace("~0", "~") for key in path.split("/"))


def members(value: Any) -> dict[str, Any] | None:
    """The members of a map, or the elements of a list by name; None for other values.

    The elements that a path cannot identify are one member, whose key is empty.
    """
    if not isinstance(value, list) or all(isinstance(element, str) for element in value):
        return value if isinstance(value, dict) else None
    names = Counter(map(_name, value))
    named: dict[str, Any] = {}
    for element in value:
        if (name := _name(element)) and path_of((name,)) == name and names[name] == 1:
            named[name] = element
        else:
            named.setdefault(UNNAMED, []).append(element)
    return named


def text_at(body: JsonObject, path: str) -> str | None:
    """Return the value at a path as the policy writes it. The policy knows no indexes."""
    return text_of(value_at(body, keys_of(path), None, only_by_name=True))


def text_of(value: Any) -> str | None:
    """Write a value as the admission policy for holds does; None if that cannot compare it.

    A map, or a list of named elements, is written as its sorted keys in braces.
    """
    if value is None:
        return ABSENT
    if isinstance(value, str):
        return f'"{value.translate(_ESCAPES)}"'
    if (inner := members(value)) is not None:
        keys = sorted(str(text_of(key)) for key in inner)
        return None if UNNAMED in inner else f"{{{','.join(keys)}}}"
    if isinstance(value, list):
        return f"[{','.join(str(text_of(element)) for element in value)}]"
    return json.dumps(value) if isinstance(value, int) else None


def _name(element: Any) -> str:
    name = element.get("name") if isinstance(element, dict) else None
    return name if isinstance(name, str) else UNNAMED
