"""Keeps a file from competing with a controller that has only respelled the file's values.

An equal value is not enough for that, because a user can change ``60s`` to ``1m`` for a program
that reads only one of them, or add ``replicas: 0``. So the last-applied record or the field's owner
has to show that the present form is the controller's.
"""

from collections.abc import Iterator
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.objects.differences import ABSENT, LAST_APPLIED, is_same, manifest_in
from countersign.operations.objects.fields import managers
from countersign.operations.objects.gitops import deploys_files
from countersign.operations.objects.spelling import can_be_respelled, means_the_same

_Keys = tuple[str, ...]


def in_present_spelling(manifest: JsonObject, live: JsonObject) -> JsonObject:
    """Return a manifest with the values that a controller has respelled or dropped as they are."""

    def adopted(path: _Keys, wanted: Any, present: Any, applied: Any) -> Any:
        if not can_be_respelled(live, path):
            return wanted
        if isinstance(wanted, dict) and isinstance(present, dict):
            fields = {
                key: adopted((*path, key), value, present.get(key, ABSENT), _field(applied, key))
                for key, value in wanted.items()
            }
            return {key: value for key, value in fields.items() if value is not ABSENT}
        if wanted is None or is_same(wanted, present) or not means_the_same(wanted, present):
            return wanted
        is_from_controller = is_same(wanted, applied) or _has_controller(live, path, present)
        return present if is_from_controller else wanted

    respelled: JsonObject = adopted((), manifest, live, _record(live))
    return respelled


def respelled_fields(live: JsonObject) -> list[str]:
    """Return the fields that mean what was last applied in another form, like ``.spec.duration``.

    A controller owns such a field, although it has not chosen its value. A list is one field.
    """

    def below(path: _Keys, applied: Any, present: Any) -> Iterator[str]:
        if not can_be_respelled(live, path) or is_same(applied, present):
            return
        if isinstance(applied, dict) and isinstance(present, dict):
            for key in applied.keys() & present.keys():
                yield from below((*path, key), applied[key], present[key])
        elif means_the_same(applied, present):
            yield "".join(f".{key}" for key in path)

    return list(below((), _record(live), live))


def _record(live: JsonObject) -> JsonObject:
    return manifest_in(part(live, "metadata", "annotations").get(LAST_APPLIED)) or {}


def _field(value: Any, key: str) -> Any:
    return value.get(key, ABSENT) if isinstance(value, dict) else ABSENT


def _has_controller(live: JsonObject, path: _Keys, present: Any) -> bool:
    """Whether a program that deploys no files has written a field. A missing one has no owner."""
    names = managers(live, path) if present is not ABSENT else []
    return any(not deploys_files(name) for name in names)
