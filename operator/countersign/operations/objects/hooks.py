"""The annotations with which Helm and Argo CD decide when an object is created and deleted."""

import re
from collections.abc import Mapping

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.hook_phase import HookPhase

_HELM, _ARGO_CD = "helm.sh/hook", "argocd.argoproj.io/hook"
_WEIGHT, _WAVE = "helm.sh/hook-weight", "argocd.argoproj.io/sync-wave"
_OTHER_OCCASIONS = {
    _HELM: {
        *("pre-install", "post-install", "pre-delete", "post-delete"),
        *("pre-rollback", "post-rollback", "test", "test-success", "test-failure"),
    },
    _ARGO_CD: {"syncfail", "predelete", "postdelete", "skip"},
}
"""The values that are known to have no part in a successful upgrade, in lower case."""
_IN_UPGRADES = {
    _HELM: {"pre-upgrade": HookPhase.BEFORE, "post-upgrade": HookPhase.AFTER},
    _ARGO_CD: {
        "presync": HookPhase.BEFORE,
        "sync": HookPhase.TOGETHER,
        "postsync": HookPhase.AFTER,
    },
}
_IN_INSTALLATIONS = {_HELM: {"pre-install": HookPhase.BEFORE, "post-install": HookPhase.AFTER}}
_KINDS_IN_ORDER = (
    *("Namespace", "NetworkPolicy", "ResourceQuota", "LimitRange", "PodDisruptionBudget"),
    *("ServiceAccount", "Secret", "ConfigMap", "StorageClass", "PersistentVolume"),
    *("PersistentVolumeClaim", "CustomResourceDefinition", "ClusterRole", "ClusterRoleBinding"),
    *("Role", "RoleBinding", "Service", "DaemonSet", "Pod", "ReplicationController", "ReplicaSet"),
    *("Deployment", "HorizontalPodAutoscaler", "StatefulSet", "Job", "CronJob", "IngressClass"),
    *("Ingress", "APIService"),
)
"""Both programs write these kinds in this order, and then all others."""


def is_hook(manifest: JsonObject) -> bool:
    return any(_words(manifest, key) for key in _OTHER_OCCASIONS)


def is_for_argo_cd(manifest: JsonObject) -> bool:
    """Whether Argo CD's annotations place an object. A hook of Helm may have them in addition."""
    return not _words(manifest, _HELM) and any(_words(manifest, key) for key in (_ARGO_CD, _WAVE))


def unknown_occasion(manifest: JsonObject) -> str | None:
    """Return a value of a hook annotation that neither program knows; None if there is none."""
    unknown = (
        min(words)
        for key, others in _OTHER_OCCASIONS.items()
        if (words := _words(manifest, key) - others - _IN_UPGRADES[key].keys())
    )
    return next(unknown, None)


def is_skipped_in_upgrades(manifest: JsonObject) -> bool:
    """Whether an object is a hook that a successful upgrade would not run, such as a test."""
    is_for_others = all(_words(manifest, key) <= own for key, own in _OTHER_OCCASIONS.items())
    return is_hook(manifest) and is_for_others


def is_for_installations(manifest: JsonObject) -> bool:
    return bool(_phases(manifest, _IN_INSTALLATIONS))


def phases_of(manifest: JsonObject, *, is_installation: bool = False) -> list[HookPhase]:
    """Return when a release runs a hook, the earliest first; nothing for an ordinary object.

    A hook that is only for upgrades runs in an installation too, because new workloads do not prove
    that their database is new.
    """
    own = _phases(manifest, _IN_INSTALLATIONS) if is_installation else []
    return own or _phases(manifest, _IN_UPGRADES)


def weight_of(manifest: JsonObject) -> int:
    """Return what orders Helm's hooks. Like Helm, it reads an invalid weight as 0."""
    return _number(manifest, _WEIGHT) or 0


def wave_of(manifest: JsonObject) -> int:
    """Return what orders objects for Argo CD, which takes Helm's weight for lack of a wave."""
    wave = _number(manifest, _WAVE)
    return weight_of(manifest) if wave is None else wave


def rank_of_kind(kind: str) -> int:
    return _KINDS_IN_ORDER.index(kind) if kind in _KINDS_IN_ORDER else len(_KINDS_IN_ORDER)


def is_deleted_after(manifest: JsonObject, *, success: bool) -> bool:
    """Whether a hook's policy deletes it after a success, or after a failure. CRDs always stay."""
    result = "succeeded" if success else "failed"
    policies = {*_words(manifest, f"{key}-delete-policy") for key in (_HELM, _ARGO_CD)}
    is_listed = not policies.isdisjoint((f"hook-{result}", f"hook{result}"))
    return is_listed and manifest["kind"] != "CustomResourceDefinition"


def _phases(manifest: JsonObject, known: Mapping[str, Mapping[str, HookPhase]]) -> list[HookPhase]:
    """Helm's annotation counts first, because a chart may have Argo CD's only for its users."""
    for key, phases in known.items():
        if found := [phases[word] for word in phases if word in _words(manifest, key)]:
            return found
    return []


def _number(manifest: JsonObject, key: str) -> int | None:
    written = str(part(manifest, "metadata", "annotations").get(key))
    return int(written) if re.fullmatch(r"[-+]?[0-9]{1,18}", written) else None


def _words(manifest: JsonObject, key: str) -> set[str]:
    listed = str(part(manifest, "metadata", "annotations").get(key) or "")
    return {word.strip().lower() for word in listed.split(",")} - {""}
