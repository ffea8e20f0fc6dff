"""What a patch must not change: the object's identity, Countersign's marks and a Secret's data."""

from collections.abc import Iterable
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.objects.differences import LAST_APPLIED, is_data
from countersign.schema.models import is_reserved_key
from countersign.text.untrusted import clip

_PROTECTED = frozenset(
    {
        "creationTimestamp",
        "deletionGracePeriodSeconds",
        "deletionTimestamp",
        "generateName",
        "generation",
        "managedFields",
        "name",
        "namespace",
        "resourceVersion",
        "selfLink",
        "uid",
    }
)
_DIRECTIVES = (
    "$deleteFromPrimitiveList/finalizers",
    "$setElementOrder/finalizers",
    "$setElementOrder/ownerReferences",
)
_MEMBERS = {
    "add": "value",
    "remove": "path",
    "replace": "value",
    "test": "value",
    "move": "from",
    "copy": "from",
}
"""The fields that the operations of a JSON patch (RFC 6902) need in addition to a path."""
_LONGEST = 64


def checked_merge(patch: JsonObject, kind: str) -> JsonObject:
    """Check a strategic or merge patch. Raises ``RejectedError``."""
    metadata = patch.get("metadata", {})
    _reject_directives("the object", patch)
    if not isinstance(metadata, dict):
        raise _untouchable("metadata as a whole")
    _reject_directives("metadata", metadata)
    for field, value in metadata.items():
        _reject_path("add", ("metadata", field), value)
    if kind == "Secret":
        _reject_secret_values(patch)
    return patch


def _reject_directives(where: str, fields: Iterable[str]) -> None:
    for field in fields:
        if field.startswith("$") and field not in _DIRECTIVES:
            raise _untouchable(f"{where} as a whole ({clip(field, _LONGEST)})")


def _reject_ours(field: str, entries: Any) -> None:
    if not isinstance(entries, dict):
        raise _untouchable(f"metadata.{field} as a whole")
    _reject_directives(f"metadata.{field}", entries)
    for key in entries:
        if is_reserved_key(key):
            raise _untouchable(f"metadata.{field}[{clip(key, _LONGEST)}]")


def _reject_secret_values(patch: JsonObject) -> None:
    for field in ("data", "stringData"):
        entries = patch.get(field)
        values = entries.values() if isinstance(entries, dict) else [entries]
        if any(value is not None for value in values):
            raise _holds_secret()
    annotations = (patch.get("metadata") or {}).get("annotations") or {}
    if annotations.get(LAST_APPLIED) is not None:
        raise _holds_secret()


def is_step(step: Any) -> bool:
    member = _MEMBERS.get(str(step.get("op"))) if isinstance(step, dict) else None
    return member is not None and {"path", member}.issubset(step)


def checked_step(step: JsonObject, kind: str) -> JsonObject:
    """Check a step of a JSON patch.

    A copied value would be shown in the plan, and a test could confirm a guess of a secret value.
    """
    op = step["op"]
    if op in ("copy", "move"):
        raise _rejected(f"A JSON patch cannot {op}. Write the value itself with add or replace.")
    kept = {name: step[name] for name in ("op", "path", _MEMBERS[op])}
    path = _pointer(kept["path"])
    if op == "test" and is_data(kind, "data") and _is_secret_path(path, kept["value"]):
        raise _rejected(f"A JSON patch cannot test the data of a {kind}. Remove the test.")
    if op != "test":
        _reject_path(op, path, kept.get("value"))
    if kind == "Secret" and "value" in kept and _is_secret_path(path, kept["value"]):
        raise _holds_secret()
    return kept


def _pointer(text: Any) -> tuple[str, ...]:
    """Parse a JSON pointer (RFC 6901)."""
    if not isinstance(text, str) or (text and not text.startswith("/")):
        raise _rejected(
            "A path in a JSON patch must begin with a slash. For example, use /spec/paused."
        )
    if "~" in text.replace("~0", "").replace("~1", ""):
        raise _rejected("In a JSON patch path, escape ~ as ~0, and / within a key as ~1.")
    return tuple(part.replace("~1", "/").replace("~0", "~") for part in text.split("/")[1:])


def _reject_path(op: str, path: tuple[str, ...], value: Any) -> None:
    """Reject changes to metadata that belongs to the API server or to Countersign."""
    match path:
        case () | ("metadata",):
            raise _untouchable("metadata as a whole")
        case ("metadata", field, *_) if field in _PROTECTED:
            raise _untouchable(f"metadata.{field}")
        case ("metadata", ("annotations" | "labels") as field):
            if op != "add":
                raise _untouchable(f"metadata.{field} as a whole")
            _reject_ours(field, value)
        case ("metadata", ("annotations" | "labels") as field, key, *_):
            if is_reserved_key(key):
                raise _untouchable(f"metadata.{field}[{clip(key, _LONGEST)}]")
        case _:
            return


def _is_secret_path(path: tuple[str, ...], value: Any) -> bool:
    """Whether a step sets or tests data of a Secret or ConfigMap."""
    in_annotations = path[:2] in (("metadata",), ("metadata", "annotations"))
    named = isinstance(value, dict) and LAST_APPLIED in value
    return (
        path == ()
        or path[0] in ("binaryData", "data", "stringData")
        or path == ("metadata",)
        or (in_annotations and (LAST_APPLIED in path or named))
    )


def _untouchable(what: str) -> RejectedError:
    return _rejected(f"A patch cannot change {what}. Remove it.")


def _holds_secret() -> RejectedError:
    return _rejected(
        "The patch contains a Secret value, which anyone who can read this request would see. "
        "Change the Secret in another way; a request can remove keys."
    )


def _rejected(message: str) -> RejectedError:
    return RejectedError("Invalid", message)
