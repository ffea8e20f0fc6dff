"""What every store is asked, to compare its answers with those of the store in memory."""

from datetime import timedelta

from countersign.stores.records import ExecutionFilter
from countersign.stores.search import Query
from countersign.stores.store import Store
from tests.support.objects.builders import after
from tests.support.objects.store_records import (
    ANOMALY,
    BASE,
    TAIPEI,
    WEB,
    entry,
    execution,
    happening,
    occurrence,
    uid,
)

_NOW = after(0)
_TICK = timedelta(microseconds=1)
_AGES = [timedelta(0), timedelta(hours=1), timedelta(days=1), timedelta(days=7)]

_SAVED = [
    (entry(50, tags=()), execution(50, targets=(), anomaly=ANOMALY, success=False, error="no")),
    (BASE[0], execution(10, anomaly=ANOMALY, playbook="restart")),
    (BASE[1], execution(20, namespace="billing", playbook="restart", finished_at=after(10))),
    (BASE[2], execution(30, operation="Scale", targets=("/Node/node-7", WEB), playbook="grow")),
    # Replaced by the next one:
    (entry(40, title="latency", tags=("old",)), execution(40, targets=("/Node/node-7",))),
    (BASE[3], execution(40, operation="DrainNode", finished_at=after(40).astimezone(TAIPEI))),
    (BASE[3], None),
]
_TIMELINE = [happening(2, "c"), happening(2, "a"), happening(1), happening(2, "b")]
_QUERIES = [
    *map(Query, ("", "restart deployment", "回滾 支付", "滿", "paymnet", "latency")),
    Query(tags=("old",)),
    Query(tags=("human_approved", "execution_failed")),
    Query(category="memory"),
    Query(outcome="failure"),
    Query(namespace="shop"),
    Query(since=after(30).astimezone(TAIPEI)),
    Query("回滾", ("execution",), "errors", "failure", "shop", after(1)),
    Query("回滾", outcome="success"),
    Query(limit=2),
    Query("execution", limit=2),
]
_FILTERS = [
    ExecutionFilter(),
    ExecutionFilter(limit=0),
    ExecutionFilter(limit=-1),
    ExecutionFilter("Delete"),
    ExecutionFilter(since=after(30).astimezone(TAIPEI)),
    ExecutionFilter("RestartRollout", WEB, ANOMALY, ("shop", "restart"), after(10)),
    # Newer executions, which do not match, do not count for the limit.
    ExecutionFilter("Scale", limit=1),
    ExecutionFilter(target="/Node/node-7", limit=1),
    ExecutionFilter(anomaly=ANOMALY, limit=2),
    ExecutionFilter(playbook=("shop", "restart"), limit=1),
]


async def fill(store: Store) -> None:
    """Save records of every kind."""
    await store.add_events(uid(10), [happening(3), *_TIMELINE[:2]])
    for saved, executed in _SAVED:
        await store.save(saved, executed, _TIMELINE)
    for number, age in enumerate(_AGES):
        await store.add_occurrence(occurrence(number, (_NOW - age).astimezone(TAIPEI)))
    await store.add_occurrence(occurrence(99, _NOW, "another"))


async def answers(store: Store) -> dict[object, object]:
    """Map questions of every kind to the store's answers."""
    found: dict[object, object] = {query: await store.search(query) for query in _QUERIES}
    found |= {wanted: await store.executions(wanted) for wanted in _FILTERS}
    for id_ in (uid(10), "unknown"):
        found["entry", id_] = await store.get(id_)
        found["timeline", id_] = await store.timeline(id_)
    for now in (_NOW, _NOW.astimezone(TAIPEI) - _TICK):
        found["frequency", now.isoformat()] = await store.frequency(ANOMALY, now)
    return found
