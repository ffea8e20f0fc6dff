"""The hooks of Helm and Argo CD: objects that those programs create only at certain times."""

from __future__ import annotations

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part

_HELM, _ARGO_CD = "helm.sh/hook", "argocd.argoproj.io/hook"
_OTHER_OCCASIONS = {
    _HELM: {
        *("pre-install", "post-install", "pre-delete", "post-delete"),
        *("pre-rollback", "post-rollback", "test", "test-success", "test-failure"),
    },
    _ARGO_CD: {"syncfail", "predelete", "postdelete", "skip"},
}
"""The values that are known to have no part in a successful upgrade, in lower case."""


def is_hook(manifest: JsonObject) -> bool:
    return any(_occasions(manifest, key) for key in _OTHER_OCCASIONS)


def is_skipped_in_upgrades(manifest: JsonObject) -> bool:
    """Whether an object is a hook that a successful upgrade would not run, such as a test."""
    is_for_others = all(_occasions(manifest, key) <= own for key, own in _OTHER_OCCASIONS.items())
    return is_hook(manifest) and is_for_others


def is_for_installations(manifest: JsonObject) -> bool:
    return not _occasions(manifest, _HELM).isdisjoint(("pre-install", "post-install"))


def _occasions(manifest: JsonObject, key: str) -> set[str]:
    listed = str(part(manifest, "metadata", "annotations").get(key) or "")
    return {word.strip().lower() for word in listed.split(",")} - {""}
