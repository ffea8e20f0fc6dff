"""Levels of risk, and how risky it is to change an object of a kind or to replace its pods."""

from enum import StrEnum
from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import is_cluster_scoped
from countersign.cluster.metadata import controller_of
from countersign.cluster.pod_spec import CLAIM, lasting_volume, pod_spec_of
from countersign.cluster.pods import Pod
from countersign.operations.model.target import Target, with_article


class Risk(StrEnum):
    """A risk level, from low to critical."""

    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    CRITICAL = "critical"

    @property
    def rank(self) -> int:
        return list(Risk).index(self)


type Reason = tuple[Risk, str]
"""A risk, and a clause that explains why it is not lower."""


def highest(*reasons: Reason) -> Reason:
    return max(reasons, key=lambda reason: reason[0].rank)


FORCED = "pods get no grace period"


def effective(assessed: Risk, proposed: Risk | None) -> Risk:
    """The higher of two risks: the requester can only raise it."""
    return max(assessed, proposed or assessed, key=lambda risk: risk.rank)


def of_rollout(kind: str, live: JsonObject | None) -> Reason:
    """The risk of a rollout: high if the pods have state or run on every node."""
    if kind in ("StatefulSet", "DaemonSet"):
        return Risk.HIGH, f"it is a {kind}"
    if volume := lasting_volume(pod_spec_of(live)):
        return Risk.HIGH, f"its pods mount {_named(volume)}"
    return Risk.MEDIUM, "pods may be replaced"


def of_pod(kind: str, live: JsonObject | None) -> Reason:
    """The risk of removing one pod: high if it has state or nothing replaces it."""
    if kind != "Pod" or live is None:
        return Risk.MEDIUM, "an object is removed"
    pod = Pod.of(live)
    if pod.controller is None and not pod.has_ended:
        return Risk.HIGH, "no controller replaces the pod"
    if pod.controller is not None and pod.controller.kind == "StatefulSet":
        return Risk.HIGH, "the pod belongs to a StatefulSet"
    if volume := pod.spec.lasting_volume:
        return Risk.HIGH, f"the pod mounts {_named(volume)}"
    return Risk.MEDIUM, "a pod is removed"


def _named(volume: str) -> str:
    return "a PersistentVolumeClaim" if volume == CLAIM else f"a volume of the type {volume}"


class Sensitivity(NamedTuple):
    """The risks of changing an object, depending on its kind.

    ``mark`` is for labels and annotations, which controllers may act on, ``write`` for patches and
    manifests.
    """

    mark: Risk
    write: Risk
    delete: Risk


_LOW, _MEDIUM, _HIGH, _CRITICAL = Risk
_ORDINARY = Sensitivity(_LOW, _MEDIUM, _MEDIUM)
_IMPORTANT = Sensitivity(_MEDIUM, _HIGH, _HIGH)
_INFRASTRUCTURE = Sensitivity(_HIGH, _HIGH, _CRITICAL)
_ACCESS = Sensitivity(_CRITICAL, _CRITICAL, _CRITICAL)
_BY_KIND = {
    kind: sensitivity
    for kinds, sensitivity in {
        "Deployment ReplicaSet ReplicationController ConfigMap": Sensitivity(_LOW, _MEDIUM, _HIGH),
        "StatefulSet DaemonSet": Sensitivity(_LOW, _HIGH, _CRITICAL),
        "PersistentVolumeClaim": Sensitivity(_MEDIUM, _HIGH, _CRITICAL),
        "ServiceAccount": Sensitivity(_HIGH, _HIGH, _HIGH),
        "Node Namespace PersistentVolume": _INFRASTRUCTURE,
        "Service Ingress Endpoints EndpointSlice Lease Secret": _IMPORTANT,
        "NetworkPolicy PodDisruptionBudget ResourceQuota LimitRange": _IMPORTANT,
    }.items()
    for kind in kinds.split()
}
_ACCESS_GROUPS = frozenset(
    {
        "rbac.authorization.k8s.io",
        "admissionregistration.k8s.io",
        "apiextensions.k8s.io",
        "apiregistration.k8s.io",
        "certificates.k8s.io",
        "authentication.k8s.io",
        "authorization.k8s.io",
        "countersign.dev",
    }
)
"""API groups whose objects decide who may do what."""


def sensitivity(target: Target) -> Sensitivity:
    """The risks of changing a target; its namespace must be set unless it is cluster-scoped."""
    # The labels of a Namespace decide which admission rules apply in it.
    if target.group in _ACCESS_GROUPS or target.group_kind == "Namespace":
        return _ACCESS
    if not target.is_custom:
        return _BY_KIND.get(
            target.kind, _IMPORTANT if is_cluster_scoped(target.kind) else _ORDINARY
        )
    known = _BY_KIND.get(target.kind, _IMPORTANT)  # It can have the name of a built-in kind.
    least = _IMPORTANT if target.namespace else _INFRASTRUCTURE
    return Sensitivity(*(effective(*pair) for pair in zip(known, least, strict=True)))


def of_metadata(target: Target) -> Reason:
    """The risk of changing the labels or annotations of an object of the target's kind."""
    reason = f"controllers may act on the metadata of {with_article(target.kind)}"
    return sensitivity(target).mark, reason


def of_labels(target: Target, live: JsonObject | None) -> Reason:
    """The risk of changing only labels: a Service or a controller may stop selecting the object."""
    if target.kind == "Pod":
        return Risk.MEDIUM, "a Service may no longer select the pod"
    if live is None or controller_of(live) is None:
        return of_metadata(target)
    return highest(of_metadata(target), (Risk.MEDIUM, "its controller may no longer select it"))
