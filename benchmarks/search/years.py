"""What years of records cost in ConfigMaps: ``python -m benchmarks.search.years``.

The records are those that release 0.11.0 has stored, with other IDs, names and times.
"""

import asyncio
import json
import os
import random
import re
import resource
import time
import tracemalloc
import uuid
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import cycle, islice
from statistics import mean
from typing import Annotated

import typer

from countersign.api.status import TimelineEvent
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.stores.configmap.old_records import KIND, OldRecords
from countersign.stores.configmap.records import (
    by_owner,
    entry_part,
    execution_part,
    timeline_of,
    timeline_part,
)
from countersign.stores.configmap.shards import ConfigMaps, selector_of
from countersign.stores.configmap.store import UNCOMPRESSED, ConfigMapStore
from countersign.stores.records import Execution, KnowledgeEntry
from countersign.stores.store import StoreOptions
from devcluster import Cluster, Options, start
from tests.support.releases.stored import stored

Record = tuple[KnowledgeEntry, Execution, list[TimelineEvent]]
_OWN, _LIMITED = "countersign-system", "default"
_SHARDS = StoreOptions().shards
_TIME = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z")
_QUERIES = ("restart", "scale deployment replicas failed", "deploymnt restrat")


def _records() -> Iterator[Record]:
    """Yield a hundred records for each day, about a thousand different workloads."""
    maps = (each for each in stored("objects", "0.11.0") if each["kind"] == "ConfigMap")
    data = {
        **each["data"]
        for each in maps
        if each["metadata"]["name"].startswith("countersign-knowledge")
    }
    real = [(uid, texts) for uid, texts in by_owner(data).items() if f"{uid}.execution" in texts]
    randomness, now = random.Random(1), datetime(2025, 1, 1, tzinfo=UTC)

    def later(_: re.Match[str]) -> str:
        return f"{now + timedelta(seconds=randomness.random() * 60):%Y-%m-%dT%H:%M:%S.%f}Z"

    for old, texts in cycle(real):
        uid, now = str(uuid.UUID(int=randomness.getrandbits(128))), now + timedelta(days=0.01)
        request = json.loads(texts[old])["request"]
        text = _TIME.sub(later, json.dumps(texts)).replace(old, uid)
        text = text.replace(f"/{request}", f"/service{randomness.randrange(1000)}-{uid[:5]}")
        own = json.loads(text)
        execution = Execution.model_validate_json(own[f"{uid}.execution"])
        yield KnowledgeEntry.model_validate_json(own[uid]), execution, timeline_of([own], uid)


async def _fill(config_maps: ConfigMaps, records: Iterator[Record], count: int) -> None:
    """Write batches as a shard's moves would, which is faster than saving each record."""
    old, size = OldRecords(config_maps, _OWN), UNCOMPRESSED // _SHARDS // 2 + 1
    for _ in range(count // size):
        data: dict[str, str] = {}
        for entry, execution, events in islice(records, size):
            data |= entry_part(entry) | execution_part(execution) | timeline_part(entry.id, events)
        await old.add(data)


async def _time_saves(config_maps: ConfigMaps, records: Iterator[Record]) -> None:
    """Both stores get the same records in turn. The second half counts, when shards are full."""
    stores = {
        "compressing": ConfigMapStore(config_maps, namespace=_OWN, shards=_SHARDS),
        "deleting": ConfigMapStore(
            config_maps, namespace=_LIMITED, shards=_SHARDS, entries=UNCOMPRESSED
        ),
    }
    times: dict[str, list[float]] = {name: [] for name in stores}
    for record in islice(records, 2 * UNCOMPRESSED):
        for name, store in stores.items():
            started = time.perf_counter()
            await store.save(*record)
            times[name].append(time.perf_counter() - started)
    for name, taken in times.items():
        print(f"A save, {name}: {mean(taken[UNCOMPRESSED:]) * 1000:.1f} ms on average")


async def _store(cluster: Cluster, count: int) -> None:
    context = await load_context(str(cluster.kubeconfig))
    connection = HttpsConnection(context.configuration, timeout=60)
    config_maps, records = ConfigMaps(connection), _records()
    await _fill(config_maps, records, count - 2 * UNCOMPRESSED)
    await _time_saves(config_maps, records)
    sizes = [
        sum(map(len, each["binaryData"].values())) * 3 / 4  # etcd has them without base64.
        async for each in config_maps.each(_OWN, selector_of(KIND))
    ]
    print(f"Compressed: {sum(sizes) / 2**20:.1f} MiB in {len(sizes)} ConfigMaps")
    store = ConfigMapStore(config_maps, namespace=_OWN, shards=_SHARDS)
    tracemalloc.start()
    await store.oldest_execution()
    kept, most = (each / 2**20 for each in tracemalloc.get_traced_memory())
    tracemalloc.stop()
    print(f"The operator's executions: {kept:.0f} MiB, and {most:.0f} MiB while they are read")
    await connection.close()


def _cpu_seconds_of_children() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def main(*, records: Annotated[int, typer.Option(min=2 * UNCOMPRESSED)] = 40_000) -> None:
    """Measure saving, memory, size and searching."""
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # An installed plugin has bytecode.
    with start(Options(controllers=False)) as cluster:
        asyncio.run(_store(cluster, records))
        cluster.kubectl("countersign", "search", "--limit=1")  # This writes the bytecode.
        for query in _QUERIES:
            before = _cpu_seconds_of_children()
            cluster.kubectl("countersign", "search", query)
            print(f"search {query}: {_cpu_seconds_of_children() - before:.1f} s of CPU time")


if __name__ == "__main__":
    typer.run(main)
