"""Functions that read API objects and label selectors.

Fields may be missing or have a wrong type; then these functions return the default.
"""

import re
from collections.abc import Mapping
from typing import Any

from countersign.cluster.interface import JsonObject

ALLOWED_OPERATIONS = "countersign.dev/operations"
"""Annotation of a service account: a comma-separated list of the operations that may use it."""
_TERM = re.compile(
    r"(?P<absent>!\s*)?(?P<key>[^\s!=<>(),]+)\s*"
    r"(?:(?P<operator>==?|!=|[<>]|in\b|notin\b)\s*(?P<values>\([^)]*\)|[^\s,]*))?"
)
_OPERATORS = {"=": "In", "==": "In", "in": "In", "!=": "NotIn", "notin": "NotIn", "<": "", ">": ""}


def part(live: JsonObject | None, *path: str) -> JsonObject:
    """Return the object at a path of fields; by default an empty one."""
    found: Any = live
    for field in path:
        found = found.get(field) if isinstance(found, dict) else None
    return found if isinstance(found, dict) else {}


def listed(live: JsonObject | None, field: str) -> list[JsonObject]:
    """Return the objects in a list; by default none."""
    found = (live or {}).get(field)
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []


def number(live: JsonObject, field: str, default: int = 0) -> int:
    """Return an integer."""
    found = live.get(field)
    return found if isinstance(found, int) else default


def strings(live: JsonObject | None, *path: str) -> dict[str, str]:
    """Return a map of strings, such as labels, at a path of fields; by default an empty one."""
    return {key: value for key, value in part(live, *path).items() if isinstance(value, str)}


def has_condition(live: JsonObject | None, type_: str) -> bool:
    """Whether the condition of this type is True in an object's status."""
    conditions = listed(part(live, "status"), "conditions")
    return any((c.get("type"), c.get("status")) == (type_, "True") for c in conditions)


def allowed_operations(account: JsonObject | None) -> list[str] | None:
    """Return the operations that may use a service account; None if it does not limit them."""
    names = strings(account, "metadata", "annotations").get(ALLOWED_OPERATIONS)
    return None if names is None else [name.strip() for name in names.split(",") if name.strip()]


def int_or_percent(value: object, of: int, *, up: bool) -> int | None:
    """Return the number that an int-or-percent value means; None if it is neither.

    A percentage is taken ``of`` a number, and rounded ``up`` or down.
    """
    if isinstance(value, int):
        return value
    if not isinstance(value, str) or not value.endswith("%") or not value[:-1].isdecimal():
        return None
    hundredths = int(value[:-1]) * of
    return -(-hundredths // 100) if up else hundredths // 100


# --- Selectors ------------------------------------------------------------------------------------


def matches(selector: JsonObject | None, labels: Mapping[str, str]) -> bool:
    """Whether a LabelSelector matches labels. An empty one matches everything, None nothing."""
    if selector is None:
        return False
    return strings(selector, "matchLabels").items() <= labels.items() and all(
        _expression_matches(each, labels) for each in listed(selector, "matchExpressions")
    )


def selects(service: JsonObject, labels: Mapping[str, str]) -> bool:
    """Whether a Service selects pods with these labels. An empty selector selects none."""
    spec = service.get("spec") or {}
    wanted = strings(spec, "selector")
    return bool(wanted) and spec.get("type") != "ExternalName" and wanted.items() <= labels.items()


def selector_query(selector: JsonObject) -> str:
    """Return a LabelSelector in the format of the query parameter ``labelSelector``."""
    terms = [f"{key}={value}" for key, value in strings(selector, "matchLabels").items()]
    terms += [_expression_query(each) for each in listed(selector, "matchExpressions")]
    return ",".join(sorted(terms))


def parse_selector(query: str) -> JsonObject:
    """The LabelSelector of a ``labelSelector`` that the API server has accepted."""
    expressions = []
    for term in _TERM.finditer(query):
        operator = _OPERATORS.get(term["operator"], "DoesNotExist" if term["absent"] else "Exists")
        values = [value.strip() for value in (term["values"] or "").strip("()").split(",")]
        expressions.append({"key": term["key"], "operator": operator, "values": values})
    return {"matchExpressions": expressions}


def escape_field_value(value: str) -> str:
    """Escape a value for the query parameter ``fieldSelector``."""
    return value.replace("\\", r"\\").replace(",", r"\,").replace("=", r"\=")


def _expression_matches(requirement: JsonObject, labels: Mapping[str, str]) -> bool:
    value = labels.get(str(requirement.get("key")))
    values = requirement.get("values") or []
    match requirement.get("operator"):
        case "In":
            return value is not None and value in values
        case "NotIn":
            return value is None or value not in values
        case "Exists":
            return value is not None
        case "DoesNotExist":
            return value is None
        case _:
            return False


def _expression_query(requirement: JsonObject) -> str:
    key = requirement.get("key")
    values = ",".join(str(each) for each in requirement.get("values") or [])
    match requirement.get("operator"):
        case "In":
            return f"{key} in ({values})"
        case "NotIn":
            return f"{key} notin ({values})"
        case "DoesNotExist":
            return f"!{key}"
        case _:
            return str(key)
