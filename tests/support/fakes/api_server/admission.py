"""What the API server rejects: invalid ConfigMaps, and what our CRDs forbid."""

import re

from countersign.api.phase import ENDED, may_follow
from countersign.api.tasks import TaskState
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.errors import ApiError
from tests.support.fakes.api_server.errors import invalid, resource_of

_MEBIBYTE = 1024 * 1024
_KEY = re.compile(r"[-._a-zA-Z0-9]{1,253}")
_FINAL = (
    *("plan", "operation", "target", "riskLevel", "undo", "undoneOperation", "policies"),
    *("requiredSignatures", "signed", "approval", "approvedAt", "expiresAt"),
    *("attempts", "progress", "appliedSteps", "result", "message"),
)


def admit(path: ObjectPath, before: JsonObject, after: JsonObject) -> None:
    """Raise ``ApiError`` unless ``after`` may be stored in place of ``before``."""
    match path.plural:
        case "configmaps":
            _admit_config_map(path, after.get("data") or {})
        case "approvalrequests":
            _admit_request_status(path, before.get("status") or {}, after)
        case "playbooks":
            steps = [(each.get("spec") or {}).get("steps") for each in (before, after)]
            if before and steps[0] != steps[1]:
                text = "spec.steps: Invalid value: The steps of a playbook cannot be changed"
                raise invalid(path, "Playbook", text)


def _admit_config_map(path: ObjectPath, data: dict[str, str]) -> None:
    for key in data:
        if not _KEY.fullmatch(key) or key in (".", ".."):
            raise invalid(path, "ConfigMap", f'data[{key}]: Invalid value: "{key}"')
    if sum(len(text.encode()) for text in data.values()) > _MEBIBYTE:
        text = f"[]: Too long: may not be more than {_MEBIBYTE} bytes"
        raise invalid(path, "ConfigMap", text)


def _admit_request_status(path: ObjectPath, before: JsonObject, live: JsonObject) -> None:
    """The rules of the CRD, then the ValidatingAdmissionPolicy."""
    after, kind, uid = live.get("status") or {}, "ApprovalRequest", live["metadata"]["uid"]
    old, new = before.get("phase"), after.get("phase")
    if old is not None and new is None:
        text = "<nil>: Invalid value: A decision is final: the phase cannot be removed."
        raise invalid(path, kind, text)
    if new is not None and not may_follow(old, new):
        rule = "A decision is final: this phase cannot follow the old one."
        raise invalid(path, kind, f'status.phase: Invalid value: "{new}": {rule}')
    effects = (after.get("effects") or {}).values()
    if after.get("completedOn") and any(each["state"] == TaskState.PENDING for each in effects):
        rule = "completedOn cannot be set while a follow-up task is pending."
        raise invalid(path, kind, f"status: Invalid value: {rule}")
    if after.get("uid") not in (None, uid):
        gone = f"This status belongs to a deleted object (UID {after['uid']})"
        raise _denied(path, f"{gone}, not to the current object with the same name.")
    for field in _FINAL if old in ENDED else ():
        has_new_outcome = "result" in before and before.get("outcome") != after.get("outcome")
        if before.get(field) != after.get(field) and not (field == "message" and has_new_outcome):
            raise _denied(path, f"This request has finished, so status.{field} cannot be changed.")


def _denied(path: ObjectPath, message: str) -> ApiError:
    text = (
        f"{resource_of(path)} is forbidden: ValidatingAdmissionPolicy 'countersign-status' "
        f"with binding 'countersign-status' denied request: {message}"
    )
    return ApiError(text, code=422, reason="Invalid")
