"""Builds the requests of a run from the body that its command line describes."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from copy import deepcopy
from itertools import batched

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import DESCRIPTION_LIMIT, MAX_REQUEST_STEPS
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile, combined
from countersign.client.releases.restarts import Restarts
from countersign.client.releases.runs import CONTENT, LEAVING, STARTED, Run
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.bases.manifest import read_manifest
from countersign.operations.model.change import digest_of
from countersign.operations.model.leftover import Fate, Leftover
from countersign.operations.model.operation import MAX_TARGETS
from countersign.schema.models import format_time
from countersign.schema.object_key import listing
from countersign.schema.resources import ADDED_RESTARTS, RELEASE, UNNAMED_RELEASE
from countersign.text.untrusted import clip
from countersign.view.restarts import restart_commands

DRY_RUN_PREFIX, CLEANUP_PREFIX, RESTART_PREFIX = "dry-run-", "delete-removed-", "restart-"
_REMOVED = "The pipeline's files no longer have these objects."
_REMOVED_FIRST = (
    "The pipeline's files no longer have this autoscaler, and they set the replicas. It is deleted "
    "before they are released, and no rollback of that release restores it."
)
_OVERDUE = (
    "An earlier request has changed a ConfigMap, and the pods of {names} have not been restarted "
    "since. A rollback of this request will not restore that ConfigMap."
)


def of_run(body: JsonObject, release: str, arguments: str | None) -> JsonObject:
    """Return a copy for a run's first dry run, whose files are those of a release.

    ``arguments`` is the digest after which the release is named, unless it has a name of its own.
    """
    copy = deepcopy(body)
    _annotate(copy, {STARTED: "", CONTENT: digest_of(_take_steps(deepcopy(body)))})
    _annotate(copy, {UNNAMED_RELEASE: arguments} if arguments else {})
    copy["metadata"]["labels"] = {**part(copy, "metadata", "labels"), RELEASE: release}
    for step in copy["spec"].get("steps") or [copy["spec"]]:
        if _applies_files(step) and step["operation"]["apply"].get("clientSide"):
            step["operation"]["apply"]["release"] = release
    return copy


def started(body: JsonObject, run: Run) -> JsonObject:
    """Return a copy for the further requests of a run."""
    copy = deepcopy(body)
    _annotate(copy, {STARTED: ",".join(map(format_time, run.started))})
    return copy


def as_dry_run(body: JsonObject) -> JsonObject:
    dry_run = _renamed(body, DRY_RUN_PREFIX)
    dry_run["spec"]["dryRun"] = True
    return dry_run


def only_files(body: JsonObject, own: Iterable[ApprovalRequest] = ()) -> JsonObject | None:
    """Return a body for a dry run with only the steps that apply files; None if there are none.

    Other commands, such as ``kubectl create``, cannot be planned again once they have run. Nor can
    the Jobs that the run's ``own`` requests have created and judged. An autoscaler may have taken
    the replicas by then, which must show as a change, not as a conflict.
    """
    copy = deepcopy(body)
    steps = (step.planned for request in own for step in request.steps)
    jobs = {step.target.name for step in steps if step.creates_job}
    files = [step for step in _take_steps(copy) if _applies_files(step)]
    files = [rest for step in files if (rest := _without_jobs(step, jobs))] if jobs else files
    for step in files:
        step["operation"]["apply"]["forceConflicts"] = True
    copy["spec"] |= {"steps": files} if "steps" in body["spec"] else next(iter(files), {})
    return copy if files else None


def with_restarts(body: JsonObject, restarts: Restarts) -> JsonObject:
    """Return a copy that ends with the restarts. Raises ``ClientError`` if they do not fit."""
    copy = deepcopy(body)
    if restarts.leaving:
        _annotate(copy, {LEAVING: listing(restarts.leaving, ",")})
    if not (commands := restart_commands(restarts.added)):
        return copy
    spec, steps = copy["spec"], _take_steps(copy)
    if len(steps) + len(commands) > MAX_REQUEST_STEPS:
        raise ClientError(
            f"The change needs a restart, but a request can have at most {MAX_REQUEST_STEPS} "
            "steps. Nothing was proposed."
        )
    spec["steps"] = [*steps, *({"action": command} for command in commands)]
    _annotate(copy, {ADDED_RESTARTS: listing(restarts.added, ",")})
    if restarts.overdue:
        # If the pods fail with those settings, nothing brings the old ones back. With this field,
        # no policy approves the request.
        spec.setdefault("requiredSignatures", 1)
        sentences = (spec.get("description"), _OVERDUE.format(names=listing(restarts.overdue)))
        spec["description"] = " ".join(filter(None, sentences))
    return copy


def only_restarts(body: JsonObject, restarts: Restarts) -> JsonObject:
    """Return a second request for a run whose first one has left old pods."""
    return with_restarts(_further_request(body, RESTART_PREFIX), restarts)


def cleanup(body: JsonObject, leftovers: Sequence[Leftover]) -> JsonObject:
    """Return the request that deletes what the files of ``body`` lack. No policy approves it."""
    copy = _further_request(body, CLEANUP_PREFIX)
    deletion = {"type": "DeleteResource", "deleteResource": {"release": _release_of(body)}}
    targets = (
        leftover.target.to_json(only={"api_version", "kind", "name"}) for leftover in leftovers
    )
    steps = [
        {"operation": deletion | {"targets": list(batch)}}
        for batch in batched(targets, MAX_TARGETS, strict=False)
    ]
    spec = copy["spec"]
    spec |= {"steps": steps} if steps[1:] else steps[0]
    spec.setdefault("requiredSignatures", 1)
    reason = _REMOVED_FIRST if leftovers[0].fate is Fate.DELETE_FIRST else _REMOVED
    sentences = " ".join(filter(None, (reason, spec.get("description"))))
    spec["description"] = clip(sentences, DESCRIPTION_LIMIT)
    return copy


def _release_of(body: JsonObject) -> str:
    return str(body["metadata"]["labels"][RELEASE])


def _further_request(body: JsonObject, prefix: str) -> JsonObject:
    """Return a body with the terms and the reason of the run's release, but without steps."""
    empty = _renamed(body, prefix)
    _take_steps(empty)
    for field in ("hold", "leftOut", "notPasswords"):
        empty["spec"].pop(field, None)
    return empty


def _without_jobs(step: JsonObject, names: Collection[str]) -> JsonObject | None:
    apply = step["operation"]["apply"]
    objects = read_manifest(apply["manifest"])
    rest = [own for own in objects if own["kind"] != "Job" or own["metadata"]["name"] not in names]
    if not rest:
        return None
    apply["manifest"] = combined([ManifestFile.of("", rest)])
    return step


def _annotate(body: JsonObject, annotations: Mapping[str, str]) -> None:
    body["metadata"]["annotations"] = {**part(body, "metadata", "annotations"), **annotations}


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
