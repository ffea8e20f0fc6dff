"""Publishes which namespaces have requests or incidents, for users who cannot list namespaces.

docs/contributing/decisions/0025-namespace-index.md explains who can read the names.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

import structlog

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import part
from countersign.cluster.reflector import Reflector
from countersign.errors import AbsentError, ApiError
from countersign.schema.resources import (
    API_VERSION,
    INDEX_CLUSTER_KEY,
    INDEX_KEY,
    INDEX_NAME,
    PLURAL,
)

log = structlog.get_logger()
_RESYNC_SECONDS = 600.0
_RETRY_SECONDS = 5.0


class NamespaceIndex:
    """Keeps the ConfigMap with the names up to date."""

    def __init__(self, connection: Connection, own_namespace: str, cluster: str = "") -> None:
        self._connection = connection
        self._facts = {INDEX_CLUSTER_KEY: cluster}
        self._path = ObjectPath("v1", "configmaps", own_namespace, INDEX_NAME)
        self._published: set[str] = set()
        self._new: set[str] = set()
        self._has_new = asyncio.Event()

    def observe(self, item: Mapping[str, Any]) -> None:
        """Add the namespace of a request or an incident."""
        if (namespace := item["metadata"]["namespace"]) not in self._published:
            self._new.add(namespace)
            self._has_new.set()

    def announce(self, facts: Mapping[str, str]) -> None:
        """Publish facts about the installation beside the names."""
        if not facts.items() <= self._facts.items():
            self._facts |= facts
            self._has_new.set()

    async def run(self) -> None:
        """Publish new names immediately, and remove deleted namespaces. Runs until cancelled."""
        while True:
            self._has_new.clear()
            try:
                await self.publish()
            except ApiError as error:
                log.warning("failed to publish the names of namespaces", error=str(error))
                await asyncio.sleep(_RETRY_SECONDS)
                continue
            with suppress(TimeoutError):
                async with asyncio.timeout(_RESYNC_SECONDS):
                    await self._has_new.wait()

    async def publish(self) -> None:
        """Write the names if they have changed. Raises ``ApiError``."""
        new, live = set(self._new), await self._read()
        if live is None:  # Finished requests are not watched, so look for them this one time.
            known = await self._metadata(ObjectPath(API_VERSION, PLURAL, None), "namespace")
        else:
            known = set(part(live, "data").get(INDEX_KEY, "").split())
        names = (known | new) & await self._metadata(ObjectPath("v1", "namespaces", None), "name")
        data = {INDEX_KEY: "\n".join(sorted(names)), **self._facts}
        if live is None or not data.items() <= part(live, "data").items():
            await self._write(live, data)
        self._published = names
        self._new -= new

    async def _read(self) -> JsonObject | None:
        try:
            return await self._connection.request(Call("GET", self._path.url))
        except AbsentError:
            return None

    async def _write(self, live: JsonObject | None, data: JsonObject) -> None:
        if live is not None:
            version = {"resourceVersion": live["metadata"]["resourceVersion"]}
            patch = {"metadata": version, "data": data}
            await self._connection.request(Call("PATCH", self._path.url, patch, PatchType.MERGE))
            return
        metadata = {"name": INDEX_NAME, "labels": {"app.kubernetes.io/name": "countersign"}}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}
        collection = ObjectPath("v1", "configmaps", self._path.namespace)
        await self._connection.request(Call("POST", collection.url, body))

    async def _metadata(self, path: ObjectPath, field: str) -> set[str]:
        """List a collection, and return the distinct values of one field of its items' metadata."""
        pages = Reflector(self._connection, path).pages()
        return {item["metadata"][field] async for page, _ in pages for item in page}
