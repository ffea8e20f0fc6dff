"""Data in a fixed number of ConfigMaps ("shards"), because small ones are faster to write."""

import asyncio
import hashlib
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Iterable, Mapping

from countersign.cluster.connection import Call, Connection, pages
from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import strings
from countersign.errors import AbsentError, ConflictError
from countersign.timing.limiter import KeyedLimiter

Data = Mapping[str, str]
"""The data of a ConfigMap."""
_MAX_WRITES, _MAX_WRITES_PER_SHARD = 16, 4
"""Concurrent writes. The response to each one is the whole ConfigMap."""
_PAGE_SIZE = 4


class ConfigMaps:
    """Reads and writes ConfigMaps. Every method raises ``ApiError``."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def patch(self, namespace: str, name: str, body: JsonObject) -> JsonObject:
        """Apply a merge patch. Returns the new ConfigMap."""
        url = ObjectPath("v1", "configmaps", namespace, name).url
        return await self._connection.request(Call("PATCH", url, body, PatchType.MERGE))

    async def remove_unchanged(self, live: JsonObject, data: Data) -> None:
        """Remove keys from a ConfigMap that was read, except those that have other values now.

        A JSON patch cannot test the values: the API server compares how they are escaped.
        """
        namespace, name = live["metadata"]["namespace"], live["metadata"]["name"]
        while True:
            same = (key for key, text in strings(live, "data").items() if data.get(key) == text)
            version = {"resourceVersion": live["metadata"]["resourceVersion"]}
            try:
                await self.patch(
                    namespace, name, {"metadata": version, "data": dict.fromkeys(same)}
                )
            except ConflictError:
                live = await self.get(namespace, name)
            else:
                return

    async def get(self, namespace: str, name: str) -> JsonObject:
        url = ObjectPath("v1", "configmaps", namespace, name).url
        return await self._connection.request(Call("GET", url))

    async def create(self, namespace: str, body: JsonObject) -> JsonObject:
        url = ObjectPath("v1", "configmaps", namespace).url
        return await self._connection.request(Call("POST", url, body))

    async def list(self, namespace: str, selector: str) -> Iterable[JsonObject]:
        """Return the ConfigMaps that match a label selector."""
        url = ObjectPath("v1", "configmaps", namespace).url
        call = Call("GET", url, query=(("labelSelector", selector),))
        return (await self._connection.request(call)).get("items") or []

    async def each(self, namespace: str, selector: str) -> AsyncIterator[JsonObject]:
        """Like ``list``, but hold only a few large ConfigMaps in memory at once."""
        url = ObjectPath("v1", "configmaps", namespace).url
        call = Call("GET", url, query=(("labelSelector", selector),))
        async for page in pages(self._connection, call, _PAGE_SIZE):
            for item in page.get("items") or ():
                yield item


def labels_of(kind: str) -> dict[str, str]:
    return {"app.kubernetes.io/part-of": "countersign", "countersign.dev/store": kind}


def selector_of(kind: str) -> str:
    return ",".join(f"{key}={value}" for key, value in labels_of(kind).items())


class Shards:
    """The ConfigMaps ``countersign-<kind>-00`` and so on."""

    def __init__(self, config_maps: ConfigMaps, *, namespace: str, kind: str, count: int) -> None:
        self._config_maps = config_maps
        self._namespace = namespace
        self._kind = kind
        self._count = count
        self._limiter = KeyedLimiter(in_all=_MAX_WRITES, of_each=_MAX_WRITES_PER_SHARD)

    def name_of(self, owner: str) -> str:
        """Return the name of the ConfigMap for the data of ``owner``."""
        digest = hashlib.sha256(owner.encode("utf-8", "surrogatepass")).hexdigest()
        return f"countersign-{self._kind}-{int(digest, 16) % self._count:02d}"

    async def put(self, name: str, data: Data) -> Data:
        """Write some keys. Returns all data of the ConfigMap.

        The number of concurrent patches is limited: the API server retries a patch that conflicts
        with others only five times.
        """
        async with self._limiter.of(name):
            try:
                return await self._patch(name, data)
            except AbsentError:
                return await self._create(name, data)

    async def drop(self, name: str, keys: Iterable[str]) -> None:
        if removed := dict.fromkeys(keys):
            async with self._limiter.of(name):
                await self._patch(name, removed)

    async def read(self) -> list[Data]:
        """Return the data of every ConfigMap, in one request."""
        found = await self._config_maps.list(self._namespace, selector_of(self._kind))
        return [each.get("data") or {} for each in found]

    async def each(self) -> AsyncIterator[Data]:
        """Like ``read``, but with only a few ConfigMaps in memory."""
        async for each in self._config_maps.each(self._namespace, selector_of(self._kind)):
            yield each.get("data") or {}

    async def _patch(self, name: str, data: Mapping[str, str | None]) -> Data:
        answer = await self._config_maps.patch(self._namespace, name, {"data": dict(data)})
        return answer.get("data") or {}

    async def _create(self, name: str, data: Data) -> Data:
        metadata = {"name": name, "namespace": self._namespace, "labels": labels_of(self._kind)}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": dict(data)}
        try:
            await self._config_maps.create(self._namespace, body)
        except ConflictError:
            return await self._patch(name, data)  # Another writer has just created it.
        return data


class Cache[Value]:
    """Records by id. They are read once, and then updated with our own writes.

    This is enough because only the operator writes to these ConfigMaps.
    """

    def __init__(self, read: Callable[[], Awaitable[Mapping[str, Value]]]) -> None:
        self._read = read
        self._known: dict[str, Value] = {}
        self._dropped: set[str] = set()
        """Ids that were removed during the first read, which may still return them."""
        self._complete = False
        self._reading = asyncio.Lock()

    def put(self, key: str, value: Value) -> None:
        self._known[key] = value

    def drop(self, keys: Iterable[str]) -> None:
        for key in keys:
            self._known.pop(key, None)
            if self._reading.locked():
                self._dropped.add(key)

    async def values(self) -> Collection[Value]:
        async with self._reading:
            if not self._complete:
                read = await self._read()
                kept = {key: value for key, value in read.items() if key not in self._dropped}
                self._known = {**kept, **self._known}  # Our own writes are newer.
                self._complete = True
        return self._known.values()


def size_of(data: Data) -> int:
    """Return the size of all keys and values in bytes."""
    return sum(len(key.encode()) + len(text.encode()) for key, text in data.items())
