"""The part of JSONPath that a wait supports: one field in the status of an object.

A path has keys, indexes such as ``[0]``, and filters such as ``[?(@.type=="Ready")]``. None of
these can lead out of ``.status``.
"""

import json
import re
from typing import Any

from countersign.cluster.interface import JsonObject

_SEGMENT = re.compile(
    r"""\.(?P<key>(?:[\w/-]|\\\.)++)
      | \[(?P<index>0|-?[1-9][0-9]{0,3})\]
      | \[\?\(@\.(?P<field>\w++)[ ]?==[ ]?(?P<quote>["'])(?P<text>[\w./-]*+)(?P=quote)\)\]
    """,
    re.VERBOSE | re.ASCII,
)


def is_status_path(path: str) -> bool:
    """Whether a path is supported."""
    segments = "".join(segment[0] for segment in _SEGMENT.finditer(path))
    return path.startswith(".status.") and segments == path


def has_value(live: JsonObject, path: str, wanted: str | None) -> bool:
    """Whether a path leads to exactly one value, which kubectl would print as ``wanted``."""
    values: list[Any] = [{"status": live.get("status")}]
    for segment in _SEGMENT.finditer(path):
        values = [*_children(parent, segment) for parent in values]
    if len(values) != 1 or wanted is None:
        return len(values) == 1
    text = values[0] if isinstance(values[0], str) else json.dumps(values[0])
    return isinstance(values[0], str | int | float) and text.strip() == wanted.strip()


def _children(parent: Any, segment: re.Match[str]) -> list[Any]:
    if segment["key"]:
        key = segment["key"].replace("\\.", ".")
        return [parent[key]] if isinstance(parent, dict) and key in parent else []
    elements = parent if isinstance(parent, list) else []
    if segment["index"]:
        index = int(segment["index"])
        return [elements[index]] if -len(elements) <= index < len(elements) else []
    mappings = (element for element in elements if isinstance(element, dict))
    return [element for element in mappings if element.get(segment["field"]) == segment["text"]]
