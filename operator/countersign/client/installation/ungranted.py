"""Finds the kinds that a namespace has objects of, and that no request can change there."""

from functools import partial

from countersign.client.api import Client
from countersign.client.granted import ACCOUNT, GROUP, Grants, Subject
from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.cluster.access import allows
from countersign.cluster.connection import METADATA_ONLY
from countersign.cluster.discovery import served
from countersign.cluster.interface import ObjectPath
from countersign.cluster.kinds import BUILT_IN, Resource
from countersign.cluster.objects import listed
from countersign.errors import ApiError
from countersign.operations.grants.limits import CONSEQUENCES, why_never
from countersign.operations.model.roles import EXECUTOR

_OF_CONTROLLERS = frozenset(
    {"events", "events.events.k8s.io", "endpoints", "endpointslices.discovery.k8s.io"}
    | {"replicasets.apps", "controllerrevisions.apps", "leases.coordination.k8s.io"}
)
"""Controllers write these, so no repair is a change to them."""


async def ungranted_kinds(client: Client, namespace: str) -> tuple[str, ...] | None:
    """Return names for ``--allow-kind``; None if the roles or the kinds cannot be read.

    Kinds that the user cannot list are left out, and so are those that should not be granted.
    """
    reader = PermittedReader(client)
    grants = Grants(reader)
    try:
        _, others = await gather(grants.read_ahead([namespace]), served(client.connection))
    except ApiError:  # This is only advice, so it must not fail a setup that has been applied.
        return None
    if reader.unseen:
        return None
    core = (resource for resource in BUILT_IN if not resource.group)
    preferred = {each.full_name: each for each in reversed((*core, *others))}
    lacking = [
        resource
        for resource in preferred.values()
        if _is_grantable(resource, namespace) and not await _is_granted(grants, resource, namespace)
    ]
    exist = await gather(*(_exists(reader, resource, namespace) for resource in lacking))
    return tuple(sorted(own.full_name for own, found in zip(lacking, exist, strict=True) if found))


def ungranted_notice(namespace: str, kinds: tuple[str, ...]) -> str:
    return (
        f"Requests that run as {EXECUTOR} cannot change these kinds, which exist in namespace "
        f"{namespace}: {', '.join(kinds)}. If a repair may need one, add it with setup "
        "--allow-kind, or to the chart value allowKinds."
    )


def _is_grantable(resource: Resource, namespace: str) -> bool:
    is_special = resource.full_name in _OF_CONTROLLERS or resource.full_name in CONSEQUENCES
    is_writable = resource.namespaced and not resource.is_read_only
    return is_writable and not is_special and why_never(resource, None, namespace) is None


async def _is_granted(grants: Grants, resource: Resource, namespace: str) -> bool:
    changes = partial(
        allows, verbs=("patch", "delete"), group=resource.group, resource=resource.plural
    )
    groups = ("system:serviceaccounts", f"system:serviceaccounts:{namespace}")
    own = {Subject(ACCOUNT, f"{namespace}/{EXECUTOR}"), *(Subject(GROUP, name) for name in groups)}
    return not own.isdisjoint(await grants.subjects(namespace, changes))


async def _exists(reader: PermittedReader, resource: Resource, namespace: str) -> bool:
    path = ObjectPath(resource.api_version, resource.plural, namespace)
    try:
        return bool(listed(await reader.get(path, accept=METADATA_ONLY, limit="1"), "items"))
    except ApiError:  # The server of one API group can be down, which is no reason to fail.
        return False
