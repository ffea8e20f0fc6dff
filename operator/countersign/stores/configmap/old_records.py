"""Compressed ConfigMaps, ``countersign-knowledge-old-0001`` and so on, that are only added to.

Each key of ``binaryData`` is a *batch*: gzip of a JSON object with keys and values that a full
ConfigMap had. A batch has one part of its records, so that a search unpacks only entries:

    <position>-<hash>.<part>

If several batches have the same key, the one that was written last counts.
"""

import base64
import gzip
import hashlib
import json
import zlib
from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Iterator
from dataclasses import dataclass

from pydantic import TypeAdapter

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.stores.configmap.records import SHARD_BYTES, split_key
from countersign.stores.configmap.shards import ConfigMaps, Data, labels_of, selector_of, size_of
from countersign.stores.records import RECORD
from countersign.telemetry.unreadable import warn_unreadable

KIND = "knowledge-old"
_PREFIX = f"countersign-{KIND}-"
_DATA = TypeAdapter(dict[str, str])


@dataclass(frozen=True, order=True)
class Batch:
    """Batches sort in the order in which they were written."""

    number: int
    """That of its ConfigMap."""
    key: str
    packed: str

    @property
    def name(self) -> str:
        """Its ConfigMap and key."""
        return f"{_PREFIX}{self.number:04}/{self.key}"

    @property
    def part(self) -> str:
        return self.key.rpartition(".")[2]

    def data(self) -> Data:
        """Return its keys and values; none if it is damaged."""
        try:
            return _DATA.validate_json(gzip.decompress(base64.b64decode(self.packed)))
        except ValueError, OSError, EOFError, zlib.error:
            warn_unreadable(RECORD, self.name)
            return {}


class OldRecords:
    """Reads and adds batches. Every method raises ``ApiError``."""

    def __init__(self, config_maps: ConfigMaps, namespace: str) -> None:
        self._config_maps = config_maps
        self._namespace = namespace
        self._last: JsonObject | None = None
        """The ConfigMap that got the last batch."""

    async def batches(self, parts: Collection[str]) -> list[Batch]:
        """Return the batches with these parts of records, the newest first."""
        return sorted([batch async for batch in self.each(parts)], reverse=True)

    async def each(self, parts: Collection[str]) -> AsyncIterator[Batch]:
        """Like ``batches``, but in any order, and with only a few ConfigMaps in memory."""
        async for each in self._config_maps.each(self._namespace, selector_of(KIND)):
            for key, packed in strings(each, "binaryData").items():
                if (batch := Batch(_number_of(each), key, packed)).part in parts:
                    yield batch

    async def add(self, data: Data) -> None:
        """Store keys and values with one write. Do not call this concurrently."""
        # After an error, it is unknown whether the write has arrived.
        last, self._last = self._last or await self._find_last(), None
        stored = strings(last, "binaryData")
        if last is not None and size_of(stored) < SHARD_BYTES:
            patch = {"binaryData": dict(_packed(data, len(stored)))}
            name = last["metadata"]["name"]
            self._last = await self._config_maps.patch(self._namespace, name, patch)
            return
        name = f"{_PREFIX}{_number_of(last) + 1:04}"
        metadata = {"name": name, "namespace": self._namespace, "labels": labels_of(KIND)}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}
        packed = {"binaryData": dict(_packed(data, 0))}
        self._last = await self._config_maps.create(self._namespace, body | packed)

    async def _find_last(self) -> JsonObject | None:
        last = None
        async for each in self._config_maps.each(self._namespace, selector_of(KIND)):
            last = each if _number_of(each) > _number_of(last) else last
        return last


def _number_of(config_map: JsonObject | None) -> int:
    """Return the number in its name, or 0 if it has none."""
    digits = str(part(config_map, "metadata").get("name")).removeprefix(_PREFIX)
    return int(digits) if digits.isdecimal() else 0


def _packed(data: Data, position: int) -> Iterator[tuple[str, str]]:
    """Yield the batches of some keys. The hash keeps a former leader from replacing others."""
    by_part: defaultdict[str, dict[str, str]] = defaultdict(dict)
    for key, text in sorted(data.items()):
        by_part[split_key(key)[1]][key] = text
    for name, texts in by_part.items():
        plain = json.dumps(texts, ensure_ascii=False).encode()
        digest = hashlib.sha256(plain).hexdigest()[:12]
        yield f"{position:05}-{digest}.{name}", base64.b64encode(gzip.compress(plain)).decode()
