"""The hooks of Helm and Argo CD: objects that those programs create only at certain times."""

import re
from collections.abc import Mapping

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.hook_phase import HookPhase

_HELM, _ARGO_CD = "helm.sh/hook", "argocd.argoproj.io/hook"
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
_WEIGHTS = ("helm.sh/hook-weight", "argocd.argoproj.io/sync-wave")


def is_hook(manifest: JsonObject) -> bool:
    return any(_occasions(manifest, key) for key in _OTHER_OCCASIONS)


def is_skipped_in_upgrades(manifest: JsonObject) -> bool:
    """Whether an object is a hook that a successful upgrade would not run, such as a test."""
    is_for_others = all(_occasions(manifest, key) <= own for key, own in _OTHER_OCCASIONS.items())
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
    """Return what orders the hooks of one phase. Like Helm, it reads an invalid weight as 0."""
    annotations = part(manifest, "metadata", "annotations")
    written = next((str(annotations[key]) for key in _WEIGHTS if key in annotations), "")
    return int(written) if re.fullmatch(r"[-+]?[0-9]{1,18}", written) else 0


def _phases(manifest: JsonObject, known: Mapping[str, Mapping[str, HookPhase]]) -> list[HookPhase]:
    """Helm's annotation counts first, because a chart may have Argo CD's only for its users."""
    for key, phases in known.items():
        if found := [phases[word] for word in phases if word in _occasions(manifest, key)]:
            return found
    return []


def _occasions(manifest: JsonObject, key: str) -> set[str]:
    listed = str(part(manifest, "metadata", "annotations").get(key) or "")
    return {word.strip().lower() for word in listed.split(",")} - {""}
