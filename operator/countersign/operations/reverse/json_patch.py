"""Turns edits into a standard JSON patch for one version of an object."""

from collections.abc import Iterator, Sequence

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.model.target import Target
from countersign.operations.objects.differences import LAST_APPLIED, is_same
from countersign.operations.reverse.edits import Edit
from countersign.operations.reverse.restoring import ChangedSinceError, restored
from countersign.text.untrusted import clip

_FIELD_LIMIT = 200


def json_patch_of(target: Target, live: JsonObject, edits: Sequence[Edit]) -> list[JsonObject]:
    """Convert the edits of a reverse patch to a JSON patch for the object ``live``.

    Raises ``RejectedError`` if an edited field has changed since, if a saved value is missing, or
    if an edit would test the data of a Secret.
    """
    if any("saved" in edit and "value" not in edit for edit in edits):
        raise RejectedError("Invalid", "Only kubectl countersign undo can restore saved values.")
    if target.kind == "Secret" and any(map(_reaches_content, edits)):
        message = f"A JSON patch cannot test the data of a {target.kind}. Remove the test."
        raise RejectedError("Invalid", message)
    try:
        return list(_steps(live, restored(live, edits), ""))
    except ChangedSinceError as error:
        raise RejectedError("Conflict", changed_since(error.field, target.described)) from error


def changed_since(field: str, described: str) -> str:
    return f"{clip(field, _FIELD_LIMIT)} of {described} was changed since, so it was left as it is."


def _reaches_content(edit: Edit) -> bool:
    """Whether the condition of an edit could confirm a guess of a Secret's data."""
    path = edit["path"]
    return path[0] != "metadata" or path[1:] in ([], ["annotations"]) or LAST_APPLIED in path


def _steps(live: JsonObject, wanted: JsonObject, pointer: str) -> Iterator[JsonObject]:
    """Yield the steps of a JSON patch that turns ``live`` into ``wanted``, below ``pointer``.

    Lists are replaced as a whole, so the patch needs the object's version as a precondition.
    """
    for key in {**live, **wanted}:
        path = f"{pointer}/{key.replace('~', '~0').replace('/', '~1')}"
        if key not in wanted:
            yield {"op": "remove", "path": path}
        elif isinstance(live.get(key), dict) and isinstance(wanted[key], dict):
            yield from _steps(live[key], wanted[key], path)
        elif key not in live or not is_same(live[key], wanted[key]):
            yield {"op": "add", "path": path, "value": wanted[key]}
