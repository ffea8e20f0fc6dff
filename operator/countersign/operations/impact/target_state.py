"""The state of a target when it is planned, in one sentence."""

from collections.abc import Callable, Iterator

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import is_leaving
from countersign.cluster.objects import listed, number, part
from countersign.cluster.pods import Pod
from countersign.operations.model.target import Target
from countersign.text.untrusted import clip

_WORD_LIMIT = 64


def state_of(target: Target, live: JsonObject | None) -> str | None:
    """Describe the state; None if the object does not exist or reports none."""
    if live is None:
        return None
    facts = list(_BY_KIND.get(target.group_kind, _other)(live))
    if is_leaving(live):
        facts.append("it is being deleted")
    text = "; ".join(facts)
    return f"{text[0].upper()}{text[1:]}." if text else None


def _replicas(live: JsonObject) -> Iterator[str]:
    ready = number(part(live, "status"), "readyReplicas")
    yield f"{ready} of {number(part(live, 'spec'), 'replicas', 1)} replicas are ready"


def _deployment(live: JsonObject) -> Iterator[str]:
    yield from _replicas(live)
    status = part(live, "status")
    if part(live, "spec").get("paused"):
        yield "its rollout is paused"
    elif _condition(live, "Progressing").get("reason") == "ProgressDeadlineExceeded":
        yield "its rollout is stuck (ProgressDeadlineExceeded)"
    elif number(status, "updatedReplicas") < number(status, "replicas"):
        yield _unfinished(number(status, "updatedReplicas"), number(status, "replicas"))
    if _condition(live, "ReplicaFailure").get("status") == "True":
        yield "pods cannot be created or deleted (ReplicaFailure)"


def _stateful_set(live: JsonObject) -> Iterator[str]:
    yield from _replicas(live)
    status = part(live, "status")
    updated, total = number(status, "updatedReplicas"), number(status, "replicas")
    if updated < total:
        yield _unfinished(updated, total)


def _daemon_set(live: JsonObject) -> Iterator[str]:
    status = part(live, "status")
    wanted = number(status, "desiredNumberScheduled")
    updated = number(status, "updatedNumberScheduled")
    yield f"{number(status, 'numberReady')} of {wanted} pods are ready"
    if updated < wanted:
        yield _unfinished(updated, wanted)


def _unfinished(updated: int, total: int) -> str:
    return f"a rollout is not complete ({updated} of {total} pods are updated)"


def _pod(live: JsonObject) -> Iterator[str]:
    pod = Pod.of(live)
    yield f"its phase is {_word(pod.phase or 'Pending')}"
    if pod.phase == "Running":
        yield "it is ready" if pod.is_ready else "it is not ready"
    if reason := next((c.waiting.reason for c in pod.containers if c.waiting.reason), None):
        yield f"a container is waiting ({_word(reason)})"
    if restarts := sum(container.restarts for container in pod.containers):
        yield f"its restart count is {restarts}"


def _node(live: JsonObject) -> Iterator[str]:
    yield from _other(live)
    if part(live, "spec").get("unschedulable"):
        yield "it is cordoned"


def _cron_job(live: JsonObject) -> Iterator[str]:
    active = len(listed(part(live, "status"), "active"))
    yield "it has 1 active Job" if active == 1 else f"it has {active} active Jobs"
    yield from _other(live)


def _autoscaler(live: JsonObject) -> Iterator[str]:
    status = part(live, "status")
    if "currentReplicas" in status:
        yield f"its current replica count is {number(status, 'currentReplicas')}"


def _other(live: JsonObject) -> Iterator[str]:
    """Yield clauses about an object of any kind: its phase, its readiness, and a suspension."""
    if phase := part(live, "status").get("phase"):
        yield f"its phase is {_word(phase)}"
    if ready := _condition(live, "Ready"):
        known = {"True": "it is ready", "False": "it is not ready"}
        yield known.get(str(ready.get("status")), "its readiness is unknown")
    if part(live, "spec").get("suspend") is True:
        yield "it is suspended"


def _condition(live: JsonObject, type_: str) -> JsonObject:
    conditions = listed(part(live, "status"), "conditions")
    return next((each for each in conditions if each.get("type") == type_), {})


def _word(value: object) -> str:
    return clip(str(value), _WORD_LIMIT)


_BY_KIND: dict[str, Callable[[JsonObject], Iterator[str]]] = {
    "CronJob": _cron_job,
    "DaemonSet": _daemon_set,
    "Deployment": _deployment,
    "HorizontalPodAutoscaler": _autoscaler,
    "Node": _node,
    "Pod": _pod,
    "ReplicaSet": _replicas,
    "ReplicationController": _replicas,
    "StatefulSet": _stateful_set,
}
