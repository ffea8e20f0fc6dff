"""Whether a change has taken effect in an object without a rollout, by the object's status.

The result is ``unverified`` if the status cannot show that. Nothing waits for what a later step of
the same manifest may have to provide, such as the first consumer of a claim.
"""

import re
from dataclasses import replace

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import is_custom
from countersign.cluster.objects import has_condition, listed, number, part
from countersign.cluster.pods import Container, Pod
from countersign.operations.model.change import Change
from countersign.operations.model.outcome import Progress
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.objects.quantities import amount
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip

UNVERIFIED = Progress("unverified", "")
NOT_SEEN = Progress("underway", "its controller has not seen the change yet")
_MESSAGE_LIMIT = 300
_UNFINISHED = ("Reconciling", "Degraded", "Failed")
_ERROR = re.compile("fail(?!over|back|safe)|error|invalid|backoff|degraded", re.IGNORECASE)
_REJECTED = re.compile(
    "Unsupported|Unable|Cannot|Denied|Forbidden|Rejected|Missing|NotFound|Exception"
)
"""Other reasons of ``Ready=False`` that no change is meant to cause."""
_NEGATED = re.compile(r"(?:No|Not|Without|Zero)(?![a-z])|(?:Free|Ready|Available|Healthy|Met)$")
"""Matches names such as NoErrors, which mention an error without reporting one."""
_OF_UNSERVED_ROUTE = (
    ("Accepted", "False"),
    ("ResolvedRefs", "False"),
    ("PartiallyInvalid", "True"),
)
_STORAGE = "spec.resources.requests.storage"


def status_progress(planned: PlannedChange, live: JsonObject) -> Progress:
    """The progress of a change that starts no rollout."""
    target, is_new = planned.target, planned.target.uid is None
    match target.api_version, target.kind:
        case "v1", "Pod":
            return _pod(planned, Pod.of(live))
        case "batch/v1", "Job":
            runs = is_new and not part(live, "spec").get("suspend")
            return job_progress(live) if runs else UNVERIFIED
        case "v1", "PersistentVolumeClaim":
            grows = not is_new and any(change.path.matches(_STORAGE) for change in planned.changes)
            return _claim(live) if grows else UNVERIFIED
        case "v1", "ResourceQuota":
            return _quota(live)
        case _:
            return _reconciled(live, is_new=is_new)


def job_progress(live: JsonObject) -> Progress:
    """Whether a Job is complete, has failed, or is still active."""
    status, name = part(live, "status"), live["metadata"]["name"]
    if has_condition(live, "Complete"):
        return Progress("done", f"Job {name} is complete")
    if has_condition(live, "Failed"):
        why = _why(_condition(live, "Failed"))
        return Progress("degraded", f"Job {name} failed ({why})", job_failed=True)
    if part(live, "spec").get("suspend") is True:
        return Progress("underway", "it is suspended: resume it (kubectl patch) to let it run")
    active, failed = number(status, "active"), number(status, "failed")
    suffix = f", {failed} have failed" if failed else ""
    pods = f"{active} of its pods are pending or running"
    if active == 1:
        pods = "1 of its pods is pending or running"
    return Progress("underway", f"{pods}{suffix}")


def _pod(planned: PlannedChange, pod: Pod) -> Progress:
    """Judge a pod: a new one has to be ready, and one with changed images has to run them too."""
    containers = [container for container in pod.containers if not container.is_init]
    if planned.target.uid is not None:
        images = [change for change in planned.changes if change.is_image]
        if not images or pod.has_ended:
            return UNVERIFIED
        for change in images:
            if (progress := _image(change, containers)) is not None:
                return progress
    if pod.phase == "Failed":
        return Progress("degraded", "the pod has failed")
    if pod.phase == "Succeeded":
        return Progress("done", "the pod has completed")
    if pod.is_ready and all(container.is_ready for container in containers):
        return Progress("done", "the pod is ready")
    return Progress("underway", "the pod is not ready")


def _image(change: Change, containers: list[Container]) -> Progress | None:
    """Return the progress of an image change; None if its container has the new image."""
    for container in containers:
        name = container.name
        if change.path != ("spec", "containers", name, "image"):
            continue
        is_old, is_new = (_has_image(container, e or "") for e in (change.before, change.after))
        if is_new:
            return UNVERIFIED if is_old else None
        if is_old or not container.is_ready:
            return Progress("underway", f"container {name} does not run the new image yet")
    return UNVERIFIED  # An init container, or a runtime that reports another name of the image.


def _has_image(container: Container, image: str) -> bool:
    """Whether a container has an image, to whose name runtimes add the default registry and tag."""
    name, _, digest = image.partition("@")
    if digest:
        return container.image_id.endswith(digest) or container.image.endswith(digest)
    tagged = name if ":" in name.rpartition("/")[2] else f"{name}:latest"
    return f"/{container.image}".endswith((f"/{name}", f"/{tagged}"))


def _claim(live: JsonObject) -> Progress:
    status = part(live, "status")
    wanted = part(live, "spec", "resources", "requests").get("storage")
    capacity = part(status, "capacity").get("storage")
    if capacity is None:
        return UNVERIFIED
    if (amount(str(capacity)) or 0) >= (amount(str(wanted)) or 0):
        return Progress("done", f"its capacity is {capacity}")
    if "Infeasible" in str(part(status, "allocatedResourceStatuses").get("storage")):
        return Progress("degraded", f"the volume cannot be resized; its capacity is {capacity}")
    if has_condition(live, "FileSystemResizePending"):
        return Progress("unverified", "its file system is resized when a pod has it mounted")
    return Progress("underway", f"its capacity is still {capacity}")


def _quota(live: JsonObject) -> Progress:
    """Judge a quota. Admission enforces the limits in its status, which a later step may need."""
    if part(live, "status", "hard") == part(live, "spec", "hard"):
        return Progress("done", "")
    return replace(NOT_SEEN, inconclusive=True)


def _reconciled(live: JsonObject, *, is_new: bool) -> Progress:
    """Judge an object by ``Ready``, which is only trusted with an ``observedGeneration``."""
    spec, ready = part(live, "spec"), _condition(live, "Ready")
    of_object = max(number(place, "observedGeneration") for place in (part(live, "status"), ready))
    seen = of_object or max((number(c, "observedGeneration") for c in _conditions(live)), default=0)
    if seen < 1 or spec.get("suspend") or spec.get("paused"):
        return UNVERIFIED
    if number(ready, "observedGeneration", seen) < number(live["metadata"], "generation"):
        return replace(NOT_SEEN, inconclusive=not of_object)  # A condition may be written once.
    if has_condition(live, "Stalled"):
        return Progress("degraded", f"it is stalled ({_why(_condition(live, 'Stalled'))})")
    if ready:
        return _readiness(live, ready, is_new=is_new)
    error = next(filter(_reports_error, _current_conditions(live)), None)
    # An autoscaler without metrics reports an error, and still scales.
    if error and is_custom(str(live.get("kind")), live.get("apiVersion")):
        may_be_unrelated = not (is_new or has_condition(live, "NotReady"))  # See ``has_new_error``.
        return Progress("underway", _reported(error), inconclusive=may_be_unrelated)
    return Progress("unverified", "its controller has seen the change")


def _readiness(live: JsonObject, ready: JsonObject, *, is_new: bool) -> Progress:
    """Judge an object by its ``Ready`` condition, and by those that report work or errors.

    A change can be meant to end the readiness, for example by stopping a virtual machine.
    So it fails only if the controller also reports an error, or that it is still at work.
    """
    unfinished = [
        condition
        for condition in _current_conditions(live)
        if condition.get("type") in _UNFINISHED and condition.get("status") == "True"
    ]
    if ready.get("status") != "True":
        is_error = any(words.search(str(ready.get("reason"))) for words in (_ERROR, _REJECTED))
        may_be_meant = ready.get("status") == "False" and not (is_new or is_error or unfinished)
        return Progress("underway", _not_ready(ready), inconclusive=may_be_meant)
    if unfinished:
        return Progress("underway", f"it reports {unfinished[0]['type']} ({_why(unfinished[0])})")
    for error in filter(_reports_error, _current_conditions(live)):
        # It can be older than the change, so only ``has_new_error`` makes it a failure.
        return Progress("underway", _reported(error), inconclusive=not is_new)
    return Progress("done", "it is ready")


def lack_of_readiness(live: JsonObject, *, is_new: bool) -> Progress | None:
    """Return the progress of an object that is not ready, or reports an error; otherwise None.

    That can be meant, as for a stopped virtual machine, so it is no failure. The verification has
    already waited for an object that reports its generation, unless that had no status yet.
    """
    ready = _condition(live, "Ready")
    messages = [_not_ready(ready)] if ready and ready.get("status") != "True" else []
    messages += map(_reported, filter(_reports_error, _current_conditions(live)))
    if not messages:
        return None
    places = (part(live, "status"), *_conditions(live))
    was_awaited = not is_new and any(number(place, "observedGeneration") for place in places)
    return Progress("unverified" if was_awaited else "underway", messages[0])


def refusal_by_gateway(route: JsonObject, *, has_new_parents: bool = False) -> Progress | None:
    """Return the progress of a route that its Gateways may not serve in full; otherwise None.

    Another Gateway may serve it, and the fault may be older than the change, so it is no failure.
    A Gateway that does not exist reports nothing, so silence counts once any has reported.
    """
    status, accepted = part(route, "status"), 0
    for parent in listed(status, "parents"):
        for condition in _current_conditions(route | {"status": parent}):
            state = (condition.get("type"), condition.get("status"))
            if state in _OF_UNSERVED_ROUTE:
                return Progress("unverified", _reported(condition))
            accepted += state == ("Accepted", "True")
    if "parents" not in status:
        return None
    if not accepted:
        return Progress("underway", "no Gateway has accepted it")
    # A cluster can lack one of a file's Gateways on purpose, so only new parents all have to.
    if has_new_parents and accepted < len(listed(part(route, "spec"), "parentRefs")):
        return Progress("underway", "not all of its Gateways have accepted it")
    return None


def failed_phase(live: JsonObject, *, is_changed: bool) -> Progress | None:
    """Return the progress of an object whose ``status.phase`` names a failure; otherwise None.

    If it ``is_changed``, the phase may be from before, until its controller has seen that change.
    """
    phase = part(live, "status").get("phase")
    if not isinstance(phase, str) or not _ERROR.search(phase) or _NEGATED.search(phase):
        return None
    seen = number(part(live, "status"), "observedGeneration")
    is_current = seen >= number(live["metadata"], "generation") if seen else not is_changed
    message = f"its phase is {clip(without_secrets(phase), _MESSAGE_LIMIT)}"
    return Progress("degraded" if is_current else "underway", message)


def _not_ready(ready: JsonObject) -> str:
    why = _why(ready) or f"Ready={ready.get('status')}"
    return f"it is not ready ({why})"


def _reported(error: JsonObject) -> str:
    state = clip(f"{error.get('type')}={error.get('status')}", _MESSAGE_LIMIT)
    return f"it reports {state} ({_why(error)})"


def has_new_error(live: JsonObject, earlier: JsonObject) -> bool:
    """Whether a current condition reports an error that an earlier version did not have."""
    known = [(c.get("type"), c.get("reason")) for c in _conditions(earlier) if _reports_error(c)]
    errors = filter(_reports_error, _current_conditions(live))
    return any((error.get("type"), error.get("reason")) not in known for error in errors)


def _reports_error(condition: JsonObject) -> bool:
    """Recognize ``ReconcileError=True``, and ``Synced=False`` with an error or no reason."""
    type_, reason = str(condition.get("type")), str(condition.get("reason"))
    if type_ == "NotReady" or (_ERROR.search(type_) and not _NEGATED.search(type_)):
        return condition.get("status") == "True"
    if type_ == "Synced" and not condition.get("reason"):
        return condition.get("status") == "False"
    error = _ERROR.search(reason)
    is_error = error is not None and not _NEGATED.search(reason[: error.end()])
    return is_error and condition.get("status") != "True"


def _conditions(live: JsonObject) -> list[JsonObject]:
    return listed(part(live, "status"), "conditions")


def _current_conditions(live: JsonObject) -> list[JsonObject]:
    """Return the conditions, except those that are known to be about an earlier spec."""
    generation = number(live["metadata"], "generation")
    return [
        condition
        for condition in _conditions(live)
        if number(condition, "observedGeneration", generation) >= generation
    ]


def _condition(live: JsonObject, type_: str) -> JsonObject:
    return next((c for c in _conditions(live) if c.get("type") == type_), {})


def _why(condition: JsonObject) -> str:
    said = (condition.get("reason"), condition.get("message"))
    return clip(without_secrets(": ".join(map(str, filter(None, said)))), _MESSAGE_LIMIT)
