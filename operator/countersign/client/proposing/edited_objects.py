"""Turns the difference between an object and its edited copy into a patch.

The patch contains only what was edited, so it keeps what other writers have changed meanwhile, and
shows no other value to the users who can read the request.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from copy import deepcopy
from difflib import SequenceMatcher
from typing import Any

from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.bases.stamp import STAMP
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.fields import SET_BY_SERVER


def editable(live: JsonObject) -> JsonObject:
    """Return a copy of an object without the fields that a patch must not change."""
    copy = deepcopy({key: value for key, value in live.items() if key != "status"})
    for key in SET_BY_SERVER:
        copy["metadata"].pop(key, None)
    for key in (STAMP, LAST_APPLIED):
        part(copy, "metadata", "annotations").pop(key, None)
    return copy


def patch_between(before: JsonObject, after: Any) -> JsonObject:
    """Return the parameters of the operation Patch. Raises ``ClientError``.

    A merge patch would replace whole lists, so an edit in a list becomes a JSON patch.
    """
    if not isinstance(after, dict) or _identity(before) != _identity(after):
        raise ClientError("An edit cannot change apiVersion, kind, name or namespace. Restore it.")
    if "annotations" in before["metadata"]:  # It has those that the editor did not show.
        after["metadata"]["annotations"] = after["metadata"].get("annotations") or {}
    steps = list(_steps("", before, after))
    if any(key.isdecimal() for step in steps for key in step["path"].split("/")):
        return {"type": "json", "patch": _text(steps)}
    return {"type": "merge", "patch": _text(_merge_patch(before, after))}


def _identity(manifest: JsonObject) -> list[Any]:
    names = (part(manifest, "metadata").get(key) for key in ("name", "namespace"))
    return [manifest.get("apiVersion"), manifest.get("kind"), *names]


def _merge_patch(before: Any, after: Any) -> Any:
    if not (isinstance(before, dict) and isinstance(after, dict)):
        return after
    changed = (key for key in before | after if _text(before.get(key)) != _text(after.get(key)))
    return {key: _merge_patch(before.get(key), after.get(key)) for key in changed}


def _steps(path: str, before: Any, after: Any) -> Iterator[JsonObject]:
    if isinstance(before, dict) and isinstance(after, dict):
        for key in before | after:
            own = f"{path}/{key.replace('~', '~0').replace('/', '~1')}"
            if key not in after:
                yield {"op": "remove", "path": own}
            elif key not in before:
                yield {"op": "add", "path": own, "value": after[key]}
            else:
                yield from _steps(own, before[key], after[key])
    elif isinstance(before, list) and isinstance(after, list):
        yield from _list_steps(path, before, after)
    elif _text(before) != _text(after):
        yield {"op": "replace", "path": path, "value": after}


def _list_steps(path: str, before: list[Any], after: list[Any]) -> Iterator[JsonObject]:
    """Edit a list from its end. A test makes sure that each index still has the same element."""
    old, new = ([_text(_test("", element)) for element in own] for own in (before, after))
    blocks = SequenceMatcher(None, old, new).get_opcodes()
    for tag, start, end, new_start, new_end in reversed(blocks):
        for index in reversed(range(start, end)):
            own = f"{path}/{index}"
            steps = [{"op": "remove", "path": own}]
            if tag == "equal":
                steps = list(_steps(own, before[index], after[new_start + index - start]))
            yield from [_test(own, before[index]), *steps] if steps else ()
        for index, element in enumerate(after[new_start:new_end] if tag != "equal" else (), start):
            yield {"op": "add", "path": f"{path}/{index}", "value": element}


def _test(path: str, element: Any) -> JsonObject:
    if isinstance(element, dict) and "name" in element:
        return {"op": "test", "path": f"{path}/name", "value": element["name"]}
    return {"op": "test", "path": path, "value": element}


def _text(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, sort_keys=True)
