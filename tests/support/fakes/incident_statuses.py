"""The status of an incident's pod, as the scheduler, the kubelet and the node controller write it."""

from tests.support.fakes.incident_pods import stamp

_EVICTED = "Pod ephemeral local storage usage exceeds the total limit of containers 1Mi. "


def summary_of(pod, now):
    """Return a value that changes whenever the pod's object does, and is cheaper to compute."""
    now = _reported_at(pod, now)
    containers = [(c.state(now), len(c.runs), c.is_ready) for c in pod.all_containers]
    ends = pod.deleted, pod.evicted_at, pod.lost_at, pod.disrupted_at
    return pod.node, pod.created, pod.changed, pod.is_mounted, pod.is_pull_failing, ends, containers


def status_of(pod, now):
    if pod.node is None:
        unscheduled = _condition("PodScheduled", pod.created, "Unschedulable")
        return {"phase": "Pending", "conditions": [unscheduled]}
    now = _reported_at(pod, now)
    status = {
        "phase": "Running" if all(each.runs for each in pod.containers) else "Pending",
        "startTime": stamp(pod.scheduled),
        "conditions": _conditions(pod, now),
        "containerStatuses": [_container(pod, each, now) for each in pod.containers],
    }
    if pod.init_containers:
        status["initContainerStatuses"] = [_container(pod, c, now) for c in pod.init_containers]
    if pod.is_mounted:
        status["podIP"] = f"10.0.{pod.slot // 250}.{pod.slot % 250 + 1}"
    if pod.evicted_at is not None:
        status |= {"phase": "Failed", "reason": "Evicted", "message": _EVICTED}
    return status


def _reported_at(pod, now):
    """The kubelet writes nothing after it has evicted the pod, or after its node was lost."""
    if pod.lost_at is not None:
        return pod.lost_at - 1
    return now if pod.evicted_at is None else pod.evicted_at


def _condition(type_, since, why_not=None):
    condition = {"type": type_, "status": str(not why_not), "lastTransitionTime": stamp(since)}
    return condition | ({"reason": why_not} if why_not else {})


def _conditions(pod, now):
    unready = None if all(each.is_ready for each in pod.all_containers) else "ContainersNotReady"
    unready = unready if pod.evicted_at is None else "PodFailed"
    ready, containers_since = _condition("Ready", pod.changed, unready), pod.changed
    if pod.lost_at is not None and not unready:  # The node controller changes only Ready.
        ready["status"], containers_since = "False", pod.runs[-1].listens
    inits = [each for each in pod.init_containers if each.role == "init"]
    if all(each.has_completed(now) for each in inits):
        since = max((each.runs[-1].ends for each in inits), default=pod.scheduled)
        initialized = _condition("Initialized", since)
    else:
        initialized = _condition("Initialized", pod.scheduled, "ContainersNotInitialized")
    has_sandbox = pod.is_mounted and pod.evicted_at is None
    conditions = [
        ready,
        _condition("ContainersReady", min(containers_since, pod.changed), unready),
        initialized,
        _condition("PodScheduled", pod.scheduled),
        _condition("PodReadyToStartContainers", pod.scheduled) | {"status": str(has_sandbox)},
    ]
    if pod.disrupted_at is not None:
        disrupted = _condition("DisruptionTarget", pod.disrupted_at)
        conditions.append(disrupted | {"reason": "DeletionByTaintManager"})
    return conditions


def _container(pod, container, now):
    state, runs = container.state(now), container.runs
    status = {"name": container.spec["name"], "image": container.spec["image"]}
    status |= {"ready": container.is_ready, "restartCount": max(0, len(runs) - 1)}
    awaits_probe = "startupProbe" in container.spec and not container.is_ready
    status["started"] = state == "running" and not (awaits_probe and now < runs[-1].listens)
    if state == "new":
        reason = "PodInitializing" if pod.init_containers else "ContainerCreating"
        reason = "ImagePullBackOff" if container is pod.main and pod.is_pull_failing else reason
        return status | {"state": {"waiting": {"reason": reason}}, "lastState": {}}
    if state == "backing off":
        waiting = {"waiting": {"reason": "CrashLoopBackOff"}}
        return status | {"state": waiting, "lastState": runs[-1].terminated}
    running = {"running": {"startedAt": stamp(runs[-1].started)}}
    status["state"] = running if state == "running" else runs[-1].terminated
    return status | {"lastState": runs[-2].terminated if len(runs) > 1 else {}}
