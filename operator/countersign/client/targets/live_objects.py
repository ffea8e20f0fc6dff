"""Reads the targets of a plan with the user's own permissions."""

from countersign.client.api import Client
from countersign.client.transport import listing
from countersign.cluster import discovery
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.kinds import Resource, built_in
from countersign.errors import AbsentError, ApiError, RejectedError
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.revisions import where_kept


async def read(client: Client, target: ObjectReference) -> JsonObject | None:
    """The object with the target's name now; empty if there is none, None if that is unknown."""
    try:
        resource = await resource_of(client, target.kind, target.api_version)
        path = ObjectPath(resource.api_version, resource.plural, target.namespace, target.name)
        live: JsonObject = await client.connection.request(Call("GET", path.url))
    except (ApiError, RejectedError) as error:
        return {} if isinstance(error, AbsentError) else None
    return live


async def read_revisions(
    client: Client, target: ObjectReference, live: JsonObject
) -> list[JsonObject] | None:
    """The objects that may store a workload's revisions; None if they cannot be listed."""
    path, labels = where_kept(target, live)
    call = Call("GET", path.url, query=(("labelSelector", labels),))
    try:
        return [*page async for page in listing.pages(client.connection, call)]
    except ApiError:
        return None


async def resource_of(client: Client, kind: str, api_version: str | None) -> Resource:
    """Find a kind, with discovery unless it is built in. Raises ``RejectedError``, ``ApiError``."""
    return built_in(kind, api_version) or discovery.find(
        kind, api_version, await discovery.served(client.connection)
    )
