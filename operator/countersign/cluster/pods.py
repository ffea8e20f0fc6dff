"""Reads pods, and reduces each one to a small value. No other module reads container statuses.

A namespace can have thousands of pods, and one parsed pod takes about 85 KB. Code that lists pods
therefore keeps only these values.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import TEMPLATE_HASH, controller_of, labels_of, name_of, owner_of
from countersign.cluster.objects import listed, number, part, selector_query, strings
from countersign.cluster.pod_spec import PodSpec
from countersign.schema.object_key import ObjectKey

_CONTROLLER_LABELS = frozenset(
    {
        TEMPLATE_HASH,
        "controller-revision-hash",
        "pod-template-generation",
        "statefulset.kubernetes.io/pod-name",
        "apps.kubernetes.io/pod-index",
        "batch.kubernetes.io/job-completion-index",
    }
)
"""Labels in which the replicas of a workload can differ."""
NOT_ENDED = "status.phase!=Succeeded,status.phase!=Failed"
"""A field selector. Finished Jobs can leave more pods behind than a namespace runs."""
_STARTING = ("ContainerCreating", "PodInitializing")
_OF_THE_RUNTIME = re.compile(r"(?:Create|Run)ContainerError|StartError|\w+HookError")
"""The messages of these reasons can quote a command, a variable, or the output of a program."""
_RUNTIME_CAUSE = re.compile(
    r"executable file not found in \$PATH|no such file or directory|(?:is|not) a directory"
    r"|permission denied|operation not permitted|exec format error|argument list too long"
    r"|read-only file system|no space left on device|no command specified|unable to find user"
    r"|OOM-killed|context deadline exceeded"
)


class Problem(NamedTuple):
    """A reason that Kubernetes reports, such as ErrImagePull, and its message."""

    reason: str
    message: str = ""

    @classmethod
    def of(cls, fields: JsonObject) -> Problem:
        reason, message = str(fields.get("reason") or ""), str(fields.get("message") or "")
        return cls(reason, runtime_cause(message) if _OF_THE_RUNTIME.fullmatch(reason) else message)


class Exit(NamedTuple):
    """How a run of a container ended.

    ``message`` is set only if the program could not be started. Any other message can be the end of
    a log, which may contain secrets.
    """

    code: int
    reason: str
    message: str
    started: datetime | None
    finished: datetime | None


class Container(NamedTuple):
    """The status of a container. ``state`` is ``waiting``, ``running`` or ``terminated``.

    ``waiting``, ``started`` and ``ended`` are set only in the respective state. ``previous`` is the
    run before the present state.
    """

    name: str
    state: str
    is_ready: bool
    restarts: int
    waiting: Problem
    started: datetime | None
    ended: Exit | None
    previous: Exit | None
    image: str
    image_id: str
    is_init: bool

    @property
    def last_exit(self) -> Exit | None:
        return self.ended or self.previous

    @property
    def has_failed(self) -> bool:
        """Whether it has ended with an error, and the kubelet has not restarted it yet."""
        return self.ended is not None and self.ended.code != 0

    @property
    def is_being_created(self) -> bool:
        return self.waiting.reason in _STARTING

    @property
    def is_blocked(self) -> bool:
        """Whether it waits because of an error, and not because it is starting normally."""
        return bool(self.waiting.reason) and not self.is_being_created


@dataclass(frozen=True, slots=True)
class Pod:
    """What planning and verification need to know about a pod. Create it with ``of``."""

    namespace: str
    name: str
    uid: str
    version: str
    labels: dict[str, str]
    annotations: dict[str, str]
    controller: ObjectKey | None
    """For a pod of a Deployment, its ReplicaSet."""
    workload: ObjectKey | None
    """For a pod of a Deployment, that Deployment."""
    created: datetime | None
    deadline: datetime | None
    """The end of its grace period, if it is being deleted."""
    grace_seconds: int
    finalizers: tuple[str, ...]
    spec: PodSpec
    node: str
    phase: str
    has_address: bool
    containers: tuple[Container, ...]
    """Its init containers that have not completed, and then its other containers."""
    readiness: bool | None
    """Its condition Ready; None if no kubelet has reported that yet."""
    readiness_changed: datetime | None
    failure: Problem | None
    """Why it has failed, for example because its node has evicted it."""
    unscheduled: Problem | None
    lacks_sandbox: bool
    """Whether the kubelet reports that it cannot start containers yet."""
    is_disrupted: bool
    """Whether Kubernetes is removing it, or its node has stopped reporting."""

    @classmethod
    def of(cls, live: JsonObject) -> Pod:
        """Reduce a pod, or a pod template. That of a custom kind can have any content."""
        metadata, status = part(live, "metadata"), part(live, "status")
        conditions = {str(c.get("type")): c for c in listed(status, "conditions")}
        statuses = {type_: condition.get("status") for type_, condition in conditions.items()}
        (namespace, name), owner = name_of(live), controller_of(live)
        controller = owner and ObjectKey(namespace, str(owner.get("kind")), str(owner.get("name")))
        spec, ready = PodSpec.of(part(live, "spec")), conditions.get("Ready", {})
        containers = tuple(c for c in containers_of(live) if not _has_completed(c))
        # The node controller changes only Ready. The kubelet would also change what causes that.
        is_unreported = (
            statuses.get("Ready") != "True"
            and ready.get("reason") != "ReadinessGatesNotReady"
            and all(statuses.get(type_) == "True" for type_ in ("ContainersReady", *spec.gates))
            and all(container.is_ready for container in containers)
        )
        has_failed = status.get("phase") == "Failed" and status.get("reason")
        is_unscheduled = statuses.get("PodScheduled") == "False"
        finalizers = metadata.get("finalizers")
        return cls(
            namespace=namespace,
            name=name,
            uid=str(metadata.get("uid", "")),
            version=str(metadata.get("resourceVersion", "")),
            labels=labels_of(live),
            annotations=strings(metadata, "annotations"),
            controller=controller or None,
            workload=owner_of(live),
            created=_time(metadata, "creationTimestamp"),
            deadline=_time(metadata, "deletionTimestamp"),
            grace_seconds=number(metadata, "deletionGracePeriodSeconds"),
            finalizers=tuple(map(str, finalizers)) if isinstance(finalizers, list) else (),
            spec=spec,
            node=str(part(live, "spec").get("nodeName", "")),
            phase=str(status.get("phase", "")),
            has_address=bool(status.get("podIP")),
            containers=containers,
            readiness=statuses["Ready"] == "True" if ready else None,
            readiness_changed=_time(ready, "lastTransitionTime"),
            failure=Problem.of(status) if has_failed else None,
            unscheduled=Problem.of(conditions["PodScheduled"]) if is_unscheduled else None,
            lacks_sandbox=statuses.get("PodReadyToStartContainers") == "False",
            is_disrupted=is_unreported or statuses.get("DisruptionTarget") == "True",
        )

    @property
    def key(self) -> str:
        return f"{self.namespace}/{self.name}"

    @property
    def revision(self) -> str | None:
        """The label with which its controller names the template that it was created from."""
        return self.labels.get(TEMPLATE_HASH) or self.labels.get("controller-revision-hash")

    @property
    def is_leaving(self) -> bool:
        """Whether it is being deleted."""
        return self.deadline is not None

    @property
    def has_ended(self) -> bool:
        return self.phase in ("Succeeded", "Failed")

    @property
    def is_active(self) -> bool:
        """Whether it has neither ended nor is being deleted."""
        return not (self.has_ended or self.is_leaving)

    @property
    def is_ready(self) -> bool:
        """Whether it counts as a ready replica."""
        return bool(self.readiness) and self.deadline is None

    @property
    def is_static(self) -> bool:
        """Whether it is the mirror of a static pod, which a kubelet runs without the API server."""
        return "kubernetes.io/config.mirror" in self.annotations

    @property
    def workload_key(self) -> ObjectKey:
        """Its workload, or else the pod itself: ``Deployment shop/web``."""
        return self.workload or ObjectKey(self.namespace, "Pod", self.name)

    @property
    def replacing_workload(self) -> ObjectKey | None:
        """The workload that is expected to replace it; None for the pod of a task."""
        if self.workload is None or self.workload.kind in ("Job", "Node"):
            return None
        return None if self.spec.is_task or self.has_ended else self.workload

    def as_template(self) -> JsonObject:
        """Return its labels, annotations and spec, as the template of a workload has them."""
        spec = self.spec.to_json() | ({"nodeName": self.node} if self.node else {})
        return {"metadata": {"labels": self.labels, "annotations": self.annotations}, "spec": spec}


async def list_pods(
    api: Api,
    namespace: str | None,
    *,
    labels: str = "",
    fields: str = "",
    keep: Callable[[Pod], bool] = lambda _: True,
) -> list[Pod]:
    """Return all pods that match both selectors and ``keep``. Raises ``ApiError``."""
    items = api.select(ObjectPath("v1", "pods", namespace), labels=labels, fields=fields)
    return [pod async for live in items if keep(pod := Pod.of(live))]


async def selected_pods(api: Api, live: JsonObject, kind: str = "Service") -> list[Pod]:
    """Return the pods that the selector of an object matches. Raises ``ApiError``."""
    selector = part(live, "spec", "selector")
    is_plain = kind in ("ReplicationController", "Service")
    labels = selector_query({"matchLabels": selector} if is_plain else selector)
    return await list_pods(api, name_of(live)[0], labels=labels) if labels else []


def shared_selector(pods: Sequence[Pod]) -> str:
    """Return a selector for the labels that all pods have, except those that controllers add."""
    common = set(pods[0].labels.items()).intersection(*(pod.labels.items() for pod in pods))
    labels = {key: value for key, value in common if key not in _CONTROLLER_LABELS}
    return selector_query({"matchLabels": labels})


def containers_of(live: JsonObject, *, ephemeral: bool = False) -> Iterator[Container]:
    """Yield the status of each container of a pod, starting with its init containers."""
    status = part(live, "status")
    lists = ("initContainerStatuses", "containerStatuses")
    for name in (*lists, "ephemeralContainerStatuses") if ephemeral else lists:
        for container in listed(status, name):
            state = part(container, "state")
            yield Container(
                name=str(container.get("name")),
                state=next(iter(state), ""),
                is_ready=bool(container.get("ready")),
                restarts=number(container, "restartCount"),
                waiting=Problem.of(part(state, "waiting")),
                started=_time(part(state, "running"), "startedAt"),
                ended=_exit(part(state, "terminated")),
                previous=_exit(part(container, "lastState", "terminated")),
                image=str(container.get("image", "")),
                image_id=str(container.get("imageID", "")),
                is_init=name == lists[0],
            )


def runtime_cause(message: str) -> str:
    """Return only the well-known words in an error of the container runtime; empty without any."""
    return cause[0] if (cause := _RUNTIME_CAUSE.search(message)) else ""


def termination_message(live: JsonObject, container: str) -> str:
    """Return what an ended container has left in the pod's status. It can contain secrets."""
    statuses = listed(part(live, "status"), "containerStatuses")
    own = next((status for status in statuses if status.get("name") == container), {})
    return Problem.of(part(own, "state", "terminated")).message


def _has_completed(container: Container) -> bool:
    """Whether it is an init container that has done its work. Its failed attempts are over."""
    return container.is_init and container.ended is not None and not container.has_failed


def _exit(terminated: JsonObject) -> Exit | None:
    if not terminated:
        return None
    reason, message = Problem.of(terminated)
    started, finished = _time(terminated, "startedAt"), _time(terminated, "finishedAt")
    message = message if reason == "StartError" else ""
    return Exit(number(terminated, "exitCode"), reason, message, started, finished)


def _time(fields: JsonObject, name: str) -> datetime | None:
    try:
        return datetime.fromisoformat(fields[name])
    except KeyError, TypeError, ValueError:
        return None
