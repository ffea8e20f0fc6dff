"""The revisions of a workload: its present and earlier pod templates.

Those of a Deployment are stored in ReplicaSets, those of a StatefulSet or DaemonSet in
ControllerRevisions.
"""

import hmac
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import controller_of
from countersign.cluster.objects import part, selector_query
from countersign.errors import RejectedError
from countersign.operations.model.change import compact
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.model.template_version import DEPLOYMENT_REVISION, TEMPLATE_GENERATION

AUTOPILOT_RECORDS = ("autopilot.gke.io/resource-adjustment", "autopilot.gke.io/warden-version")
"""In these annotations, GKE Autopilot records how it has adjusted the resources of a template."""
TEMPLATE_RECORDS = (TEMPLATE_GENERATION, *AUTOPILOT_RECORDS)
"""The annotations that the cluster changes together with a template. They are bookkeeping."""
_HASH = "pod-template-hash"
_MOST = 500
_NUMBER = re.compile(r"[1-9][0-9]{0,17}")


@dataclass(frozen=True)
class Revision:
    """A present or earlier template of a workload.

    ``keeper`` is the object that stores it, and ``uid`` the UID of that object. ``annotations`` are
    those that a Deployment had with it, None for other kinds.
    """

    number: int
    keeper: str
    uid: str = field(repr=False)
    template: JsonObject = field(repr=False)
    annotations: dict[str, str] | None = field(default=None, repr=False)

    @property
    def mark(self) -> str:
        """A digest of the template, because the plan does not show hidden values.

        It is keyed with the UID of the object that stores the template. Only users who can read
        that object know the UID, so no one else can use the digest to check a guess.
        """
        digest = hmac.new(self.uid.encode(), compact(self.template).encode(), "sha256")
        return digest.hexdigest()[:16]


async def revisions(api: Api, target: Target, live: JsonObject) -> tuple[Revision, ...]:
    """List all revisions of a workload, oldest first.

    Raises ``ApiError``, and ``RejectedError`` if there are too many objects to read.
    """
    path, labels = where_kept(target, live)
    keepers = []
    async for keeper in api.select(path, labels=labels):
        keepers.append(keeper)
        if len(keepers) >= _MOST:
            raise RejectedError(
                "Unsupported",
                f"{_MOST} or more {path.plural} have the labels of {target.described}, which is "
                "too many to choose a revision. Set an image or patch the template instead.",
            )
    return kept_in(target.kind, live, keepers)


def where_kept(target: Target | ObjectReference, live: JsonObject) -> tuple[ObjectPath, str]:
    """Return the collection and the label selector of the objects that store the revisions."""
    plural = "replicasets" if target.kind == "Deployment" else "controllerrevisions"
    labels = selector_query(part(live, "spec", "selector"))
    return ObjectPath("apps/v1", plural, target.namespace), labels


def kept_in(kind: str, live: JsonObject, found: Iterable[JsonObject]) -> tuple[Revision, ...]:
    """The revisions that belong to this workload, by number."""
    uid = live["metadata"]["uid"]
    read = _from_replica_set if kind == "Deployment" else _from_controller_revision
    owned = (each for each in found if (controller_of(each) or {}).get("uid") == uid)
    return tuple(sorted(filter(None, map(read, owned)), key=lambda each: each.number))


def template_of(template: JsonObject) -> JsonObject:
    """A template without the label that a ReplicaSet adds, and without nulls."""
    cleaned: JsonObject = _without_nulls(template)
    cleaned.pop("$patch", None)
    labels = (cleaned.get("metadata") or {}).get("labels") or {}
    labels.pop(_HASH, None)
    return cleaned


def _from_replica_set(keeper: JsonObject) -> Revision | None:
    metadata = keeper["metadata"]
    annotations = metadata.get("annotations") or {}
    number = str(annotations.get(DEPLOYMENT_REVISION, ""))
    if not _NUMBER.fullmatch(number):  # kubectl ignores these as well.
        return None
    template = template_of(keeper["spec"]["template"])
    name = f"ReplicaSet {metadata['name']}"
    return Revision(int(number), name, metadata["uid"], template, dict(annotations))


def _from_controller_revision(keeper: JsonObject) -> Revision | None:
    metadata, data = keeper["metadata"], keeper.get("data") or {}
    template = (data.get("spec") or {}).get("template")
    if not isinstance(template, dict):
        return None
    template = template_of(template)
    name = f"ControllerRevision {metadata['name']}"
    if _has_directive(template):  # No controller writes them, but the patch would execute them.
        raise RejectedError("Invalid", f"{name} has patch directives in its template.")
    return Revision(int(keeper["revision"]), name, metadata["uid"], template)


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_nulls(inner) for key, inner in value.items() if inner is not None}
    return [_without_nulls(item) for item in value] if isinstance(value, list) else value


def _has_directive(value: Any) -> bool:
    if isinstance(value, dict):
        return any(key.startswith("$") or _has_directive(value[key]) for key in value)
    return isinstance(value, list) and any(_has_directive(item) for item in value)
