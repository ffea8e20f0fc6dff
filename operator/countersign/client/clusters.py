"""Finds out which cluster a context leads to, by the name that its operator publishes.

docs/guides/clusters.md describes the rules.
"""

import asyncio
import os
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any, cast

from countersign.client.api import Client
from countersign.client.errors import ClientError, UnknownClusterError, UnreachableError
from countersign.client.namespaces import index_object
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.cluster.transport.kubeconfig import KubeconfigError, read_context
from countersign.errors import ApiError
from countersign.schema.resources import INDEX_CLUSTER_KEY
from countersign.text.suggestions import ClusterName, set_cluster_name
from countersign.text.untrusted import one_line

CONTEXTS = "COUNTERSIGN_CONTEXTS"
Connect = Callable[[str | None], AbstractAsyncContextManager[Client]]
"""Connects with a context; None is the current one."""


@dataclass(frozen=True)
class Cluster:
    """What a context leads to. ``name`` is empty if it has none, and None if that is unknown."""

    name: str | None
    server: str
    uid: str
    """That of its namespace index. A gateway can serve several clusters at one URL."""


@dataclass(frozen=True)
class Unread:
    """A context whose cluster could not be read."""

    context: str | None
    error: ClientError

    def __str__(self) -> str:
        """The context and the reason, in a sentence."""
        return f"{described(self.context)} cannot be read: {self.error.problem}"


def described(context: str | None) -> str:
    """Name a context at the start of a sentence."""
    return "The current context" if context is None else f"Context {context}"


def listed_contexts() -> list[str]:
    """The contexts that the user has listed. No others are tried: each can start a login."""
    names = (name.strip() for name in os.environ.get(CONTEXTS, "").split(","))
    return list(dict.fromkeys(filter(None, names)))


def own_contexts(kubeconfig: str | None) -> list[str | None]:
    """The current context, as None, and then the other listed ones."""
    listed = listed_contexts()
    if not (current := context_name(kubeconfig, None)):
        return [*listed] or [None]  # Some users select no context. A pod has no kubeconfig.
    return [None, *(name for name in listed if name != current)]


def context_name(kubeconfig: str | None, context: str | None) -> str:
    """The name of a context or of the current one (None); empty if there is no such context."""
    try:
        return read_context(kubeconfig, context).name
    except KubeconfigError:
        return ""


async def identify(client: Client) -> Cluster:
    """Read the name of the client's cluster. Raises ``ApiError``."""
    index = await index_object(client)
    name = strings(index, "data").get(INDEX_CLUSTER_KEY)
    uid = str(part(index, "metadata").get("uid", ""))
    return Cluster(name and one_line(name), client.connection.server.rstrip("/"), uid)


async def read_each[Read](
    contexts: Sequence[str | None], connect: Connect, read: Callable[[Client], Awaitable[Read]]
) -> tuple[dict[str | None, Read], list[Unread]]:
    """Read with all contexts at the same time. Returns the results, and what has failed."""

    async def attempt(context: str | None) -> Read | Unread:
        try:
            async with connect(context) as client:
                return await read(client)
        except ClientError as error:
            return Unread(context, error)

    results = dict(zip(contexts, await gather(*map(attempt, contexts)), strict=True))
    unread = [each for each in results.values() if isinstance(each, Unread)]
    return {key: each for key, each in results.items() if not isinstance(each, Unread)}, unread


# --- Finding a cluster by its name ----------------------------------------------------------------


async def find(
    name: str, contexts: Sequence[str | None], connect: Connect, warn: Callable[[str], None]
) -> str | None:
    """Return the first of the contexts that leads to a cluster. Raises ``ClientError``."""
    clusters, unread = await read_each(contexts, connect, identify)
    context = choose(name, clusters, unread)
    # An outage of one cluster must not block the repairs in all others.
    for unknown in (*map(str, unread), *_unnamed(clusters)):
        warn(f"{unknown} It was not checked for the name {name}.")
    return context


def choose(
    name: str, clusters: dict[str | None, Cluster], unread: Sequence[Unread] = ()
) -> str | None:
    """Return the first context of the one cluster that has a name. Raises ``ClientError``."""
    matching = {context: each for context, each in clusters.items() if each.name == name}
    if len(set(matching.values())) == 1:
        return next(iter(matching))
    if matching:
        places = " ".join(f"{described(key)} is {each.server}." for key, each in matching.items())
        why, advice = why_ambiguous(name, list(matching.values()))
        raise ClientError(f"Nothing was done, because {why}. {places}", hint=advice)
    known = [
        f"{described(context)} is {f'cluster {each.name}' if each.name else 'an unnamed cluster'}."
        for context, each in clusters.items()
        if each.name is not None
    ]
    unnamed = _unnamed(clusters)
    seen = (*known, *unnamed, *map(str, unread))
    problem = " ".join((f"Nothing was done, because cluster {name} was not found.", *seen))
    if unnamed:
        raise UnknownClusterError(problem)
    hint = f"Choose its context with --context, or list your contexts in {CONTEXTS}."
    if len(clusters) + len(unread) == 1 and listed_contexts():
        hint = "Choose its context with --context, or omit that option to search all of yours."
    elif unread:
        hint = "If it is one of those that cannot be read, try again later."
    raise (UnreachableError if unread else ClientError)(problem, hint=hint)


def why_ambiguous(name: str, clusters: Sequence[Cluster]) -> tuple[str, str]:
    """Say why a name does not select one of these clusters, and what to do."""
    if len({cluster.uid for cluster in clusters}) > 1:
        advice = "Choose one with --context, and ask an administrator to give each its own name."
        return f"different clusters have the name {name}", advice
    why = f"cluster {name} is at two addresses, or one of them is a restored copy"
    return why, f"Choose one with --context, or keep only one of them in {CONTEXTS}."


def _unnamed(clusters: dict[str | None, Cluster]) -> list[str]:
    return [
        f"{described(context)} leads to a cluster whose name you cannot read."
        for context, each in clusters.items()
        if each.name is None
    ]


# --- Naming the cluster in messages ---------------------------------------------------------------


@asynccontextmanager
async def naming_cluster(client: Client) -> AsyncIterator[None]:
    """Give the name of the client's cluster to messages and suggested commands, if it is readable.

    It is read alongside the first request, so that it takes no round trip of its own. The block is
    entered while a login program still runs, so that the command can load its modules meanwhile.
    """
    await client.connection.start_login()
    direct = Client(client.connection, client.namespace)
    reading = asyncio.create_task(_learn(direct, set_cluster_name("")))
    client.connection = cast("Connection", _AfterName(client.connection, reading))
    try:
        yield
        await reading
    finally:
        reading.cancel()
        await asyncio.gather(reading, return_exceptions=True)


async def wait_for_name(client: Client) -> None:
    """Wait until ``naming_cluster`` has read the name. Raises ``ApiError`` if the login fails."""
    if isinstance(client.connection, _AfterName):
        await asyncio.shield(client.connection.reading)


async def _learn(client: Client, name: ClusterName) -> None:
    try:
        name.text = (await identify(client)).name or ""
    except ApiError as error:
        # After a 401, the API server closes the connection, so that the other request can fail
        # for a misleading reason. Any other error is left for that request to find.
        if error.code == HTTPStatus.UNAUTHORIZED:
            raise


class _AfterName:
    """A connection whose requests end only when the name is known, so that no message lacks it."""

    def __init__(self, connection: Connection, reading: asyncio.Task[None]) -> None:
        self._connection, self.reading = connection, reading

    def __getattr__(self, name: str) -> Any:
        return getattr(self._connection, name)

    async def request(self, call: Call) -> JsonObject:
        try:
            response = await self._connection.request(call)
        except ApiError:
            await asyncio.shield(self.reading)
            raise
        await asyncio.shield(self.reading)
        return response
