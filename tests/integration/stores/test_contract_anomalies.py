"""What every store promises of anomalies."""

from datetime import timedelta

from countersign.stores.records import Frequency
from countersign.stores.store import Store
from tests.support.objects.builders import after
from tests.support.objects.store_records import ANOMALY, HOSTILE, every_execution, occurrence, uid

NOW = after(0)
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


async def test_an_anomaly_that_was_never_seen_has_not_occurred(store: Store) -> None:
    assert await store.frequency(ANOMALY, NOW) == Frequency()


async def test_an_occurrence_counts_once_for_each_id(store: Store) -> None:
    for number in (1, 2, 1, 1):
        await store.add_occurrence(occurrence(number, NOW))
    assert await store.frequency(ANOMALY, NOW) == Frequency(2, 2, 2)
    await store.add_occurrence(occurrence(1, NOW - DAY))
    assert await store.frequency(ANOMALY, NOW) == Frequency(1, 1, 2)


async def test_every_anomaly_counts_for_itself(store: Store) -> None:
    texts = [*HOSTILE, ANOMALY]
    for number, text in enumerate(texts):
        await store.add_occurrence(occurrence(2 * number, NOW, text))
        await store.add_occurrence(occurrence(2 * number + 1, NOW - HOUR, text))
    for text in texts:
        assert await store.frequency(text, NOW) == Frequency(1, 2, 2)


async def test_an_occurrence_is_not_an_entry(store: Store) -> None:
    await store.add_occurrence(occurrence(1, NOW))
    assert await store.latest(10) == []
    assert await store.get(uid(1)) is None
    assert await every_execution(store) == []
