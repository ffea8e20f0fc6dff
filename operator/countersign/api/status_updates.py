"""Builds the patches that update an object's status, and parses the API server's responses."""

from http import HTTPStatus

from pydantic import ValidationError

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.metadata import ORIGINAL, Metadata
from countersign.api.playbook import Playbook
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.schema.models import Model


def read_as[Read: Model](model: type[Read], what: str, answer: JsonObject) -> Read:
    """Convert a response to a model. Raises ``ApiError`` if it is invalid."""
    try:
        return model.model_validate(answer)
    except ValidationError as error:
        message = f"the API server's response is not a valid {what} ({error.error_count()} errors)"
        raise ApiError(message, code=HTTPStatus.OK) from error


def precondition(metadata: Metadata) -> JsonObject:
    """Return metadata for a patch that fails with 409 if the object has changed since."""
    return {"uid": metadata.uid, "resourceVersion": metadata.resource_version}


def changed_fields(old: Model, new: Model) -> JsonObject:
    """Return the JSON merge patch that turns the ``old`` model into the ``new`` one."""
    # ``model_copy`` keeps unchanged values. Only the others are converted to JSON and compared.
    fields = {
        name for name in type(new).model_fields if getattr(old, name) is not getattr(new, name)
    }
    before, after = old.to_json(only=fields), new.to_json(only=fields)
    return _merge_patch(before, after)


def status_changes(of: ApprovalRequest | Incident | Playbook, status: Model) -> JsonObject:
    """Return a merge patch for an object's status, which contains ``uid`` as a precondition.

    An admission policy rejects a ``status.uid`` that is not the object's own. So the status of a
    deleted object cannot be written to a new one with the same name. ``metadata.uid`` would not
    help, because the API server ignores it when a status is written.
    """
    changed = changed_fields(of.status, status)
    return {**changed, "uid": of.metadata.uid} if changed else {}


def _merge_patch(before: JsonObject, after: JsonObject) -> JsonObject:
    """Return the differences between two JSON objects as a merge patch; None removes a key."""
    patch: JsonObject = dict.fromkeys(before.keys() - after.keys())
    for key, new in after.items():
        old = before.get(key)
        if isinstance(old, dict) and isinstance(new, dict) and old != new:
            patch[key] = _merge_patch(old, new)
        elif old != new:
            patch[key] = new
    return patch


def original_mark(metadata: Metadata) -> JsonObject:
    """Return a merge patch that writes an object's own UID into its annotation ``ORIGINAL``.

    The patch fails if the object has changed since it was read.
    """
    return {"metadata": {**precondition(metadata), "annotations": {ORIGINAL: metadata.uid}}}
