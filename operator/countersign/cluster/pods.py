"""Functions that read pods."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part, strings

_TEMPLATE_HASH = "pod-template-hash"
_CONTROLLER_LABELS = frozenset(
    {
        _TEMPLATE_HASH,
        "controller-revision-hash",
        "pod-template-generation",
        "statefulset.kubernetes.io/pod-name",
        "apps.kubernetes.io/pod-index",
        "batch.kubernetes.io/job-completion-index",
    }
)
"""Labels in which the replicas of a workload can differ."""


class Workload(NamedTuple):
    """The workload whose replica a pod is, for example a Deployment."""

    namespace: str
    kind: str
    name: str

    @classmethod
    def parse(cls, described: str) -> Workload:
        kind, _, key = described.partition(" ")
        namespace, _, name = key.partition("/")
        return cls(namespace, kind, name)

    @property
    def described(self) -> str:
        """In a sentence: ``Deployment shop/web``."""
        return f"{self.kind} {self.namespace}/{self.name}"


def name_of(pod: JsonObject) -> tuple[str, str]:
    """Return a pod's namespace and name."""
    metadata = part(pod, "metadata")
    return str(metadata.get("namespace", "")), str(metadata.get("name", ""))


def labels_of(pod: JsonObject) -> dict[str, str]:
    return strings(pod, "metadata", "labels")


def shared_labels(pods: Sequence[JsonObject]) -> dict[str, str]:
    """Return the labels that all pods have, except those that controllers add."""
    first, *others = [labels_of(pod).items() for pod in pods]
    common = set(first).intersection(*others)
    return {key: value for key, value in common if key not in _CONTROLLER_LABELS}


def controller_of(pod: JsonObject) -> JsonObject | None:
    """Return the owner reference of the pod's controller."""
    owners = listed(part(pod, "metadata"), "ownerReferences")
    return next((owner for owner in owners if owner.get("controller")), None)


def workload_of(pod: JsonObject) -> Workload | None:
    """Return a pod's workload: for pods of a Deployment the Deployment, not its ReplicaSet."""
    owner = controller_of(pod)
    if owner is None:
        return None
    namespace, kind, name = name_of(pod)[0], str(owner.get("kind")), str(owner.get("name"))
    suffix = f"-{labels_of(pod).get(_TEMPLATE_HASH)}"
    if kind == "ReplicaSet" and name.endswith(suffix):
        return Workload(namespace, "Deployment", name.removesuffix(suffix))
    return Workload(namespace, kind, name)


def replacing_workload(pod: JsonObject) -> Workload | None:
    """Return the workload that is expected to replace a pod; None for the pod of a task."""
    workload, policy = workload_of(pod), part(pod, "spec").get("restartPolicy", "Always")
    if workload is None or workload.kind in ("Job", "Node") or policy != "Always":
        return None
    return None if has_ended(pod) else workload


def has_ended(pod: JsonObject) -> bool:
    return part(pod, "status").get("phase") in {"Succeeded", "Failed"}


def is_leaving(pod: JsonObject) -> bool:
    """Whether a pod is being deleted."""
    return "deletionTimestamp" in part(pod, "metadata")


def is_ready(pod: JsonObject) -> bool:
    """Whether a pod counts as a ready replica."""
    conditions = listed(part(pod, "status"), "conditions")
    ready = any(each.get("type") == "Ready" and each.get("status") == "True" for each in conditions)
    return ready and not is_leaving(pod)


def is_static(pod: JsonObject) -> bool:
    """Whether this is the mirror of a static pod, which a kubelet runs without the API server."""
    return "kubernetes.io/config.mirror" in strings(pod, "metadata", "annotations")


def has_empty_dir(pod: JsonObject) -> bool:
    return any("emptyDir" in volume for volume in listed(part(pod, "spec"), "volumes"))


def references(spec: JsonObject, kind: str) -> set[str]:
    """Return the names of the objects of a kind, such as ConfigMap, that a pod's spec refers to.

    All fields that refer to one have the kind in their names: ``configMap``, ``configMapKeyRef``,
    ``secretName``, ``imagePullSecrets``, ``serviceAccountName``.
    """
    return set(_references(spec, kind.lower(), ""))


def _references(value: Any, kind: str, field: str) -> Iterator[str]:
    """``field`` contains the value, or the ``name`` or ``claimName`` that is the value."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from _references(inner, kind, field if key in ("name", "claimName") else key)
    elif isinstance(value, list):
        for each in value:
            yield from _references(each, kind, field)
    elif isinstance(value, str) and kind in field.lower():
        yield value


def tolerates(pod: JsonObject, key: str, value: str) -> bool:
    """Whether a pod tolerates a NoExecute taint for an unlimited time."""
    return any(_tolerates(each, key, value) for each in listed(part(pod, "spec"), "tolerations"))


def _tolerates(toleration: JsonObject, key: str, value: str) -> bool:
    if toleration.get("effect") not in (None, "", "NoExecute"):
        return False
    if toleration.get("tolerationSeconds") is not None:
        return False
    match toleration.get("operator") or "Equal":
        case "Exists":
            return toleration.get("key") in (None, "", key)
        case "Equal":
            return toleration.get("key") == key and (toleration.get("value") or "") == value
        case _:
            return False
