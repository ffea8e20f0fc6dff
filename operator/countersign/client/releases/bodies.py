"""Builds the requests of a run from the body that its command line describes."""

from __future__ import annotations

from copy import deepcopy

from countersign.api.approval_request_spec import MAX_REQUEST_STEPS
from countersign.client.errors import ClientError
from countersign.client.releases.restarts import Restarts
from countersign.client.releases.runs import STARTED, Run
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.view.restarts import restart_commands

DRY_RUN_PREFIX = "dry-run-"
_OVERDUE = (
    "An earlier request has changed a ConfigMap, and the pods of {names} have not been restarted "
    "since. A rollback of this request will not restore that ConfigMap."
)


def marked(body: JsonObject, run: Run | None) -> JsonObject:
    """Return a copy with the annotations of its run. ``run`` is None for its first dry run."""
    copy = deepcopy(body)
    annotations = run.annotations if run else {STARTED: ""}
    copy["metadata"]["annotations"] = part(copy, "metadata", "annotations") | annotations
    return copy


def as_dry_run(body: JsonObject) -> JsonObject:
    dry_run = _renamed(body, DRY_RUN_PREFIX)
    dry_run["spec"]["dryRun"] = True
    return dry_run


def only_files(body: JsonObject) -> JsonObject | None:
    """Return a body for a dry run with only the steps that apply files; None if there are none.

    Other commands, such as ``kubectl create``, cannot be planned again once they have run. An
    autoscaler may have taken the replicas by then, which must show as a change, not as a conflict.
    """
    copy = deepcopy(body)
    files = [step for step in _take_steps(copy) if _applies_files(step)]
    for step in files:
        step["operation"]["apply"]["forceConflicts"] = True
    copy["spec"] |= {"steps": files} if "steps" in body["spec"] else next(iter(files), {})
    return copy if files else None


def with_restarts(body: JsonObject, restarts: Restarts) -> JsonObject:
    """Return a copy that ends with the restarts. Raises ``ClientError`` if they do not fit."""
    copy = deepcopy(body)
    if not (commands := restart_commands(restarts.added)):
        return copy
    spec, steps = copy["spec"], _take_steps(copy)
    if len(steps) + len(commands) > MAX_REQUEST_STEPS:
        raise ClientError(
            f"The change needs a restart, but a request can have at most {MAX_REQUEST_STEPS} "
            "steps. Nothing was proposed."
        )
    spec["steps"] = [*steps, *({"action": command} for command in commands)]
    if restarts.overdue:
        # If the pods fail with those settings, nothing brings the old ones back. With this field,
        # no policy approves the request.
        spec.setdefault("requiredSignatures", 1)
        sentences = (spec.get("description"), _OVERDUE.format(names=", ".join(restarts.overdue)))
        spec["description"] = " ".join(filter(None, sentences))
    return copy


def only_restarts(body: JsonObject, restarts: Restarts) -> JsonObject:
    """Return a second request for a run whose first one has left old pods."""
    empty = _renamed(body, "restart-")
    _take_steps(empty)
    empty["spec"].pop("hold", None)
    return with_restarts(empty, restarts)


def _renamed(body: JsonObject, prefix: str) -> JsonObject:
    copy = deepcopy(body)
    copy["metadata"].pop("name", None)
    copy["metadata"]["generateName"] = prefix
    return copy


def _take_steps(body: JsonObject) -> list[JsonObject]:
    """Remove what a request does from its body, and return that as a list of steps."""
    spec = body["spec"]
    action = {key: spec.pop(key) for key in ("action", "operation") if key in spec}
    steps: list[JsonObject] = spec.pop("steps", None) or []
    return [*steps, action] if action else steps


def _applies_files(step: JsonObject) -> bool:
    apply = part(step, "operation", "apply")
    return bool(apply) and not apply.get("createOnly")
