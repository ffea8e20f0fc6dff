"""Reads from all namespaces, or else from those in which the user has permission.

docs/contributing/decisions/0025-namespace-index.md explains how they are found.
"""

import asyncio
import os
import time
from collections.abc import Awaitable, Callable, Collection, Mapping
from dataclasses import dataclass
from http import HTTPStatus

from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.transport.gather import gather
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import strings
from countersign.errors import ApiError, ForbiddenError
from countersign.schema.resources import (
    DEFAULT_NAMESPACE,
    GROUP,
    INDEX_KEY,
    INDEX_NAME,
    INDEX_READER,
    NAMESPACE_VARIABLE,
    PLURAL,
)

NONE_READABLE = "No namespace was found that has requests and that you can read."
GRANT_INDEX = (
    f"kubectl create rolebinding {INDEX_READER}:GROUP -n {DEFAULT_NAMESPACE} "
    f"--role={INDEX_READER} --group=GROUP"
)
_CACHE_SECONDS = 60.0
_PARALLEL_REVIEWS = 16


class PermissionCache:
    """The answers to one user's access reviews, for a minute.

    They only select what to read and to show. The API server still checks each call.
    """

    def __init__(self) -> None:
        self._answers: dict[tuple[tuple[str, str], ...], bool] = {}
        self._expires = time.monotonic() + _CACHE_SECONDS

    @property
    def is_expired(self) -> bool:
        return time.monotonic() >= self._expires

    async def allowed_in(
        self, client: Client, permission: Mapping[str, str], namespaces: Collection[str]
    ) -> list[str]:
        """Those of the namespaces in which the user has a permission, sorted.

        An empty name stands for the whole cluster. Raises ``ApiError``.
        """
        if self.is_expired:
            self._answers, self._expires = {}, time.monotonic() + _CACHE_SECONDS
        answers, limit = self._answers, asyncio.Semaphore(_PARALLEL_REVIEWS)

        async def ask(namespace: str) -> bool:
            attributes = {**permission, "namespace": namespace}
            if (key := tuple(attributes.items())) not in answers:
                async with limit:
                    answers[key] = await is_allowed(client.connection, attributes)
            return answers[key]

        names = sorted(namespaces)
        allowed = await gather(*map(ask, names))
        return [name for name, answer in zip(names, allowed, strict=True) if answer]


@dataclass(frozen=True)
class Permitted[Read]:
    """The result for each namespace that the user could read, or for all of them (None)."""

    results: Mapping[str | None, Read]
    lacks_index: bool = False
    """Whether only the client's namespace was tried, because the index could not be read."""

    @property
    def namespaces(self) -> tuple[str, ...] | None:
        """The only namespaces that were read; None if all were."""
        return None if None in self.results else tuple(sorted(filter(None, self.results)))


async def read_permitted[Read](
    client: Client,
    read: Callable[[str | None], Awaitable[Read]],
    cache: PermissionCache | None = None,
    plural: str = PLURAL,
) -> Permitted[Read]:
    """Read all namespaces (None), or else each one in which the user may list ``plural``.

    Raises ``ApiError``, but not for a missing permission.
    """

    async def attempt(namespace: str | None) -> dict[str | None, Read]:
        try:
            return {namespace: await read(namespace)}
        except ForbiddenError:
            return {}

    if everywhere := await attempt(None):
        return Permitted(everywhere)
    permission = {"verb": "list", "group": GROUP, "resource": plural}
    indexed = await indexed_namespaces(client)
    others = (indexed or set()) - {client.namespace}
    allowed = await (cache or PermissionCache()).allowed_in(client, permission, others)
    results = await gather(*map(attempt, (client.namespace, *allowed)))
    merged = {**result for result in results}
    return Permitted(merged, lacks_index=indexed is None)


async def read_scope[Read](
    client: Client,
    namespace: str | None,
    read: Callable[[str | None], Awaitable[Read]],
    warn: Callable[[str], None],
) -> Mapping[str | None, Read]:
    """Read a namespace, or else all that the user can. The keys are as in ``Permitted``.

    Raises ``ApiError``, and ``ClientError`` if the user can read no namespace.
    """
    if namespace is not None:
        return {namespace: await read(namespace)}
    permitted = await read_permitted(client, read)
    if permitted.lacks_index:
        warn(
            f"Only namespace {client.namespace} was tried, because you cannot read the namespace "
            f"index. Use -n for others, or ask an administrator to run: {GRANT_INDEX}"
        )
    if permitted.results:
        return permitted.results
    raise ClientError(
        f"{NONE_READABLE} Name one with -n, or ask for a role such as countersign-viewer."
    )


async def indexed_namespaces(client: Client) -> set[str] | None:
    """The namespaces that have had requests or incidents; None if the user cannot find out."""
    index = await read_index(client)
    return set(index.get(INDEX_KEY, "").split()) if index else None


async def read_index(client: Client, operator: str | None = None) -> dict[str, str]:
    """The data of the operator's index; empty if it is missing or the user may not read it."""
    return strings(await index_object(client, operator), "data")


async def index_object(client: Client, operator: str | None = None) -> JsonObject:
    """The ConfigMap of the index; empty if it is missing or the user may not read it."""
    namespace = operator or os.environ.get(NAMESPACE_VARIABLE) or DEFAULT_NAMESPACE
    path = ObjectPath("v1", "configmaps", namespace, INDEX_NAME)
    try:
        return await client.connection.request(Call("GET", path.url))
    except ApiError as error:
        if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
            raise
        return {}
