"""Reads the metadata that any object has: its name, labels, owner and deletion."""

from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import listed, part, strings

TEMPLATE_HASH = "pod-template-hash"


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
        """Its kind and name for a sentence: ``Deployment shop/web``."""
        return f"{self.kind} {self.namespace}/{self.name}"


def name_of(live: JsonObject) -> tuple[str, str]:
    """Return an object's namespace and name."""
    metadata = part(live, "metadata")
    return str(metadata.get("namespace", "")), str(metadata.get("name", ""))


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
    return next((kind for kind, version in kinds if built_in(kind, version) is None), None)


def owner_of(live: JsonObject) -> Workload | None:
    """Return what controls an object. For a pod of a Deployment, that is the Deployment."""
    owner = controller_of(live)
    if owner is None:
        return None
    namespace, kind, name = name_of(live)[0], str(owner.get("kind")), str(owner.get("name"))
    suffix = f"-{labels_of(live).get(TEMPLATE_HASH)}"
    if kind == "ReplicaSet" and name.endswith(suffix):
        return Workload(namespace, "Deployment", name.removesuffix(suffix))
    return Workload(namespace, kind, name)


def is_leaving(live: JsonObject) -> bool:
    """Whether an object is being deleted."""
    return "deletionTimestamp" in part(live, "metadata")
