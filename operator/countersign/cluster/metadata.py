"""Reads the metadata that any object has: its name, labels, owner and deletion."""

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import is_custom
from countersign.cluster.objects import listed, part, strings
from countersign.schema.object_key import ObjectKey

TEMPLATE_HASH = "pod-template-hash"


def name_of(live: JsonObject) -> tuple[str, str]:
    """Return an object's namespace and name."""
    metadata = part(live, "metadata")
    return str(metadata.get("namespace", "")), str(metadata.get("name", ""))


def key_of(kind: str, live: JsonObject) -> ObjectKey:
    """The items of a list do not have their kind, so you pass it."""
    namespace, name = name_of(live)
    return ObjectKey(namespace, kind, name)


def labels_of(live: JsonObject) -> dict[str, str]:
    return strings(live, "metadata", "labels")


def controller_of(live: JsonObject) -> JsonObject | None:
    """Return the owner reference of an object's controller."""
    owners = listed(part(live, "metadata"), "ownerReferences")
    return next((owner for owner in owners if owner.get("controller")), None)


def custom_owner_of(live: JsonObject) -> str | None:
    """Return the kind of a custom resource that owns an object, even if not as its controller."""
    owners = listed(part(live, "metadata"), "ownerReferences")
    kinds = ((str(owner.get("kind")), owner.get("apiVersion")) for owner in owners)
    return next((kind for kind, version in kinds if is_custom(kind, version)), None)


def owner_of(live: JsonObject) -> ObjectKey | None:
    """Return what controls an object. For a pod of a Deployment, that is the Deployment."""
    owner = controller_of(live)
    if owner is None:
        return None
    namespace, kind, name = name_of(live)[0], str(owner.get("kind")), str(owner.get("name"))
    suffix = f"-{labels_of(live).get(TEMPLATE_HASH)}"
    if kind == "ReplicaSet" and name.endswith(suffix):
        return ObjectKey(namespace, "Deployment", name.removesuffix(suffix))
    return ObjectKey(namespace, kind, name)


def is_leaving(live: JsonObject) -> bool:
    """Whether an object is being deleted."""
    return "deletionTimestamp" in part(live, "metadata")
