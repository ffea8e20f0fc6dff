"""Recognizes objects such as SealedSecrets, whose deletion would also delete a Secret.

Their controllers can adopt a Secret that existed before, and that pods use. The operator cannot
read Secrets to find that out, so a rollback or an undo always leaves the Secret of such an object.
"""

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import part
from countersign.operations.model.target import ObjectReference, Target

_OTHER_KINDS = frozenset({"Certificate", "OnePasswordItem"})
"""The kinds of cert-manager and 1Password. Most other tools name theirs like ExternalSecret."""


def may_own_secret(target: Target | ObjectReference) -> bool:
    """Whether a target is of a custom kind whose controller writes a Secret."""
    return target.is_custom and (target.kind.endswith("Secret") or target.kind in _OTHER_KINDS)


def name_of_secret(live: JsonObject) -> str:
    """Return the name of the Secret that such an object writes. By default, it is its own."""
    spec = part(live, "spec")
    return str(part(spec, "target").get("name") or spec.get("secretName") or name_of(live)[1])


def is_known_to_delete_secret(live: JsonObject) -> bool:
    """Whether the controller of an object deletes its Secret itself, even if that is orphaned."""
    if _is_external_secret(live):
        return part(live, "spec", "target").get("deletionPolicy") == "Delete"
    return live.get("kind") == "OnePasswordItem"


def why_secret_could_be_deleted(target: ObjectReference, live: JsonObject | None) -> str | None:
    """Explain why even deleting an object without its dependents may delete its Secret.

    Any controller with a finalizer could do that. External Secrets adds one to every object, but
    its behavior is known.
    """
    if live is None or not (may_own_secret(target) and part(live, "metadata").get("finalizers")):
        return None
    if _is_external_secret(live) and not is_known_to_delete_secret(live):
        return None
    cause = "has deletionPolicy Delete" if _is_external_secret(live) else "has a finalizer"
    return (
        f"{target.described} {cause}, so its controller may delete its Secret with it. If no pod "
        "needs that Secret, propose the deletion yourself."
    )


def _is_external_secret(live: JsonObject) -> bool:
    group = str(live.get("apiVersion")).partition("/")[0]
    return (group, live.get("kind")) == ("external-secrets.io", "ExternalSecret")
