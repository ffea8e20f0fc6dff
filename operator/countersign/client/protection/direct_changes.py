"""Lists the changes in a namespace that no approved request has made, from ``managedFields``."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from http import HTTPStatus

from countersign.client.api import Client
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import pages
from countersign.cluster.connection import METADATA_ONLY, Call
from countersign.cluster.discovery import served
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.kinds import BUILT_IN, Resource, built_in
from countersign.cluster.objects import listed, part
from countersign.errors import ApiError
from countersign.schema.resources import GROUP

_OWN_MANAGERS = {
    "countersign",  # The operator, for approved requests.
    "k3s",
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "kubelet",
}
_SKIPPED_GROUPS = {GROUP, "authorization.k8s.io", "events.k8s.io", "metrics.k8s.io"}
_SKIPPED_KINDS = {("", "Event"), ("coordination.k8s.io", "Lease")}
_NAME_LABEL = "app.kubernetes.io/name"
_LAST_APPLIED = "metadata.annotations[kubectl.kubernetes.io/last-applied-configuration]"


@dataclass(frozen=True)
class DirectChange:
    """The fields of an object that one program has written last."""

    object: str
    """As kubectl accepts it, such as ``deployment/web``."""
    program: str
    """The field manager: a name that the client chooses."""
    time: datetime | None
    """When the program last changed any of the fields. Scaling records no time."""
    fields: tuple[str, ...]
    is_setup: bool = False
    """Whether the program has created an account, a role or a binding of Countersign's.

    Anyone can choose such names and labels, so this may only shorten a table.
    """


@dataclass(frozen=True)
class DirectChanges:
    """The changes, newest first, after those without a time."""

    changes: tuple[DirectChange, ...]
    unread: tuple[str, ...]
    """The resources that could not be listed."""


async def find_direct_changes(client: Client, namespace: str) -> DirectChanges:
    """Read the metadata of all objects in a namespace. Raises ``ApiError``."""
    path = ObjectPath("v1", "namespaces", None, namespace)
    if await PermittedReader(client).get(path) == {}:
        raise NotFoundError(f"There is no namespace {namespace}.")
    core = (each for each in BUILT_IN if not each.group)
    preferred: dict[tuple[str, str], Resource] = {}
    for each in (*core, *await served(client.connection)):
        preferred.setdefault((each.group, each.kind), each)
    kinds = [
        each
        for key, each in preferred.items()
        if each.namespaced and each.group not in _SKIPPED_GROUPS and key not in _SKIPPED_KINDS
    ]
    found = await gather(*(_of_kind(client, each, namespace) for each in kinds))
    if all(items is None for items in found):
        raise ClientError(f"You may list no objects in {namespace}. Ask for the role view there.")
    changes = sorted((change for each in found for change in each or ()), key=_newest_first)
    unread = (kind.plural for kind, each in zip(kinds, found, strict=True) if each is None)
    return DirectChanges(tuple(changes), tuple(sorted(unread)))


def _newest_first(change: DirectChange) -> tuple[float, str]:
    return -change.time.timestamp() if change.time else float("-inf"), change.object


async def _of_kind(client: Client, kind: Resource, namespace: str) -> list[DirectChange] | None:
    """List the direct changes to one kind; None if it is forbidden or its API is unavailable."""
    is_built_in = (known := built_in(kind.kind)) is not None and known.group == kind.group
    prefix = kind.kind.lower() + ("" if is_built_in else f".{kind.group}")
    url = ObjectPath(kind.api_version, kind.plural, namespace).url
    found: list[DirectChange] = []
    try:
        call = Call("GET", url, accept=f"{METADATA_ONLY},application/json")
        async for page in pages(client.connection, call, managed_fields=True):
            found += (*changes_of(item, prefix) for item in page)
    except ApiError as error:
        if error.code in (None, HTTPStatus.UNAUTHORIZED):
            raise
        stores_nothing = error.code in (HTTPStatus.NOT_FOUND, HTTPStatus.METHOD_NOT_ALLOWED)
        return [] if stores_nothing else None
    return found


def changes_of(item: JsonObject, kind: str) -> Iterator[DirectChange]:
    """The entries of an object's ``managedFields``, without statuses and Kubernetes' own."""
    metadata = part(item, "metadata")
    for entry in listed(metadata, "managedFields"):
        program, time = str(entry.get("manager") or "unknown"), entry.get("time")
        if program in _OWN_MANAGERS or entry.get("subresource") == "status":
            continue
        fields = tuple(each for each in _paths(part(entry, "fieldsV1")) if each != _LAST_APPLIED)
        moment = datetime.fromisoformat(time) if time else None
        is_setup = _is_own_object(metadata, kind) and f"metadata.labels[{_NAME_LABEL}]" in fields
        yield DirectChange(f"{kind}/{metadata.get('name')}", program, moment, fields, is_setup)


def _is_own_object(metadata: JsonObject, kind: str) -> bool:
    """Whether it looks like an object that ``setup`` or the chart creates for a team."""
    has_label = part(metadata, "labels").get(_NAME_LABEL) == "countersign"
    return has_label and kind in ("serviceaccount", "role", "rolebinding")


def _paths(fields: JsonObject, path: str = "") -> Iterator[str]:
    """The leaves of a ``fieldsV1`` tree, such as ``spec.containers[web].image``."""
    children = [key for key in fields if key != "."]
    if path and not children:
        yield path.removeprefix(".")
    for key in children:
        yield from _paths(part(fields, key), path + _step(key))


def _step(key: str) -> str:
    """Convert a key of ``fieldsV1`` to a part of a path, such as ``.image`` or ``[web]``.

    A key is a field (``f:``), or a list item by its keys (``k:``), value or index.
    """
    form, _, name = key.partition(":")
    if form == "f":
        return f".{name}" if name.isidentifier() else f"[{name}]"
    if form == "k":
        name = ",".join(map(str, json.loads(name).values()))
    return "[" + name.strip('"') + "]"
