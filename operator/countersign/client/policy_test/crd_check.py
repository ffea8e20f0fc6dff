"""Checks an object against the schema and the rules of its CRD, as the API server does.

Users who may not write an object cannot ask the API server, not even for a dry run. The CEL library
is slow to load, so only ``policy test`` imports this module.
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from datetime import datetime
from difflib import get_close_matches
from functools import cache
from typing import Any

from celpy import Environment, Runner
from celpy.adapter import json_to_cel
from celpy.evaluation import CELEvalError

from countersign.text.untrusted import clip

Schema = Mapping[str, Any]
_TYPES: Mapping[str, tuple[type, ...]] = {
    "object": (dict,),
    "array": (list,),
    "string": (str,),
    "boolean": (bool,),
    "integer": (int,),
    "number": (int, float),
}
_CHECKS: Mapping[str, tuple[Callable[[Any, Any], bool], str]] = {
    "enum": (lambda value, allowed: value in allowed, "is not one of {}"),
    "pattern": (lambda value, pattern: _matches(pattern, value), "does not match {}"),
    "format": (
        lambda value, name: name != "date-time" or _is_time(value),
        "is not a {} such as 2026-12-24T18:00:00Z",
    ),
    "minimum": (lambda value, least: value >= least, "is less than {}"),
    "maximum": (lambda value, most: value <= most, "is more than {}"),
    "minLength": (lambda value, least: len(value) >= least, "is shorter than {}"),
    "maxLength": (lambda value, most: len(value) <= most, "is longer than {} characters"),
    "minItems": (lambda value, least: len(value) >= least, "has fewer items than {}"),
    "maxItems": (lambda value, most: len(value) <= most, "has more items than {}"),
    "maxProperties": (lambda value, most: len(value) <= most, "has more entries than {}"),
}
_TIME = re.compile(r"\d{4}-\d\d-\d\dT([01]\d|2[0-3]):\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", re.ASCII)
_SHOWN = 60
"""The most characters of a wrong value in a message."""
_CEL = Environment()


def problems_of(value: Any, schema: Schema, path: str = "") -> Iterator[str]:
    """What the API server would reject, each with the path of the field.

    The content of a value is only checked if its type and size are valid. Rules are only evaluated
    if everything else is valid, because they rely on that.
    """
    kind = schema["type"]
    if not isinstance(value, _TYPES[kind]) or (isinstance(value, bool) and kind != "boolean"):
        yield f"{path}: {_shown(value)} is not of type {kind}"
        return
    for check in (_of_limits, _of_fields, _of_items, _of_duplicates, _of_rules):
        problems = check(value, schema, path)
        if first := next(problems, None):
            yield first
            yield from problems
            return


def _of_limits(value: Any, schema: Schema, path: str) -> Iterator[str]:
    for name, (is_valid, message) in _CHECKS.items():
        if name in schema and not is_valid(value, schema[name]):
            yield f"{path}: {_shown(value)} {message.format(_listed(schema[name]))}"


def _of_fields(value: Any, schema: Schema, path: str) -> Iterator[str]:
    if not isinstance(value, dict):
        return
    known, others = schema.get("properties", {}), schema.get("additionalProperties")
    for name in schema.get("required", ()):
        if name not in value:
            yield f"{_joined(path, name)} is missing"
    for name, each in value.items():
        if others or name in known:
            yield from problems_of(each, others or known[name], _joined(path, name))
        elif known:  # The metadata have no schema here.
            meant = get_close_matches(str(name)[:_SHOWN], known)
            hint = f"did you mean {meant[0]}?" if meant else f"valid fields: {', '.join(known)}"
            yield f"{_joined(path, name)}: unknown field ({hint})"


def _of_items(value: Any, schema: Schema, path: str) -> Iterator[str]:
    for number, each in enumerate(value if isinstance(value, list) else ()):
        yield from problems_of(each, schema["items"], f"{path}[{number}]")


def _of_duplicates(value: Any, schema: Schema, path: str) -> Iterator[str]:
    keys = schema.get("x-kubernetes-list-map-keys")
    if keys or schema.get("x-kubernetes-list-type") == "set":
        names = [[each.get(key) for key in keys] if keys else each for each in value]
        for number, name in enumerate(names):
            if name in names[:number]:
                yield f"{path}[{number}]: {_shown(name)} is a duplicate"


def _of_rules(value: Any, schema: Schema, path: str) -> Iterator[str]:
    for rule in schema.get("x-kubernetes-validations", ()):
        try:
            is_valid = holds(rule["rule"], value, schema)
        except CELEvalError:  # A duration can overflow. The API server rejects that too.
            is_valid = False
        if not is_valid:
            yield f"{path or 'metadata.name'}: {rule['message'].rstrip('.')}"


def _is_time(value: str) -> bool:
    """Whether a text is a date and a time with a zone, as in RFC 3339."""
    try:
        datetime.fromisoformat(value.upper())
    except ValueError:
        return False
    return _TIME.fullmatch(value.upper()) is not None


def _matches(pattern: str, value: str) -> bool:
    # In Python, $ also matches before a line break at the end.
    return re.search(pattern, value) is not None and not value.endswith("\n")


def _joined(path: str, name: object) -> str:
    shown = clip(str(name), _SHOWN)
    return f"{path}.{shown}" if path else shown


def _listed(limit: Any) -> str:
    return ", ".join(limit) if isinstance(limit, list) else str(limit)


def _shown(value: Any) -> str:
    """A wrong value, formatted as JSON."""
    text = json.dumps(value, ensure_ascii=False, default=str)
    return text if len(text) <= _SHOWN else f"{text[:_SHOWN]}…"


def holds(rule: str, value: Any, schema: Schema) -> bool:
    """Whether a rule of ``x-kubernetes-validations`` is true of a value that fits the schema.

    Raises ``CELEvalError`` if the rule cannot be evaluated for this value.
    """
    return bool(_program(rule).evaluate({"self": json_to_cel(_typed(value, schema))}))


@cache
def _program(rule: str) -> Runner:
    return _CEL.program(_CEL.compile(rule))


def _typed(value: Any, schema: Schema) -> Any:
    """A value with the types that the API server takes from the schema.

    Otherwise 0 could not be compared with 0.5, and times in two zones would be compared as text.
    """
    if isinstance(value, dict):
        known, others = schema.get("properties", {}), schema.get("additionalProperties", {})
        return {name: _typed(each, known.get(name, others)) for name, each in value.items()}
    if isinstance(value, list):
        return [_typed(each, schema.get("items", {})) for each in value]
    if schema.get("format") == "date-time":
        return datetime.fromisoformat(value.upper())
    return float(value) if schema.get("type") == "number" else value
