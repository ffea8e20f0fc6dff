"""All records of the ConfigMaps as one read has found them, unpacked only while they are used."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import chain

from countersign.api.status import TimelineEvent
from countersign.stores.configmap.old_records import Batch
from countersign.stores.configmap.records import by_owner, entries_of, split_key, timeline_of
from countersign.stores.configmap.shards import Data
from countersign.stores.records import Execution, KnowledgeEntry, decode


@dataclass(frozen=True)
class Snapshot:
    """A key can be in several places, after an update or an interrupted move. It counts once."""

    shards: Sequence[Data]
    batches: Sequence[Batch]
    """The newest first."""
    _ids_by_batch: dict[int, frozenset[str]] = field(default_factory=dict)
    """A search reads all entries, and then its results again."""

    def entries(self, ids: Collection[str] | None = None) -> Iterator[KnowledgeEntry]:
        """Yield the latest version of all entries, or of those with some IDs."""
        recent = {each.id: each for each in entries_of(_only(ids, self.shards))}
        yield from recent.values()
        for key, text in _once(_only(ids, self._unpacked_entries(ids))):
            if key not in recent and (entry := decode(KnowledgeEntry, key, text)):
                yield entry

    def oldest_entries_first(self) -> Iterator[KnowledgeEntry]:
        """Yield the same as ``entries``, by the age of their batches."""
        recent = {each.id: each for each in entries_of(self.shards)}
        batches = [batch for batch in reversed(self.batches) if batch.part == "entry"]
        latest = {key: batch for batch in batches for key in batch.data()}
        for batch in batches:
            keys = {key for key in batch.data() if latest[key] is batch and key not in recent}
            yield from entries_of(_only(keys, [batch.data()]))
        yield from recent.values()

    def executions(self) -> Iterator[tuple[Execution, str]]:
        """Yield the latest version of each execution, with its JSON."""
        for key, text in _once(self._data("execution")):
            if execution := decode(Execution, key, text):
                yield execution, text

    def timelines(self) -> Iterator[tuple[str, list[TimelineEvent]]]:
        """Yield the events that each batch and shard has of a record, the older ones first."""
        old = (batch.data() for batch in reversed(self.batches) if batch.part == "timeline")
        for data in chain(old, self.shards):
            for owner, record in by_owner(data).items():
                yield owner, timeline_of([record], owner)

    def timeline(self, owner: str) -> list[TimelineEvent]:
        pages = {
            key: text
            for data in self._data("timeline")
            for key, text in data.items()
            if key.startswith(owner)
        }
        return timeline_of([pages], owner)

    def _data(self, part: str) -> Iterator[Data]:
        for data in reversed(self.shards):
            yield {key: text for key, text in data.items() if split_key(key)[1] == part}
        yield from self._unpacked(part)

    def _unpacked_entries(self, ids: Collection[str] | None) -> Iterator[Data]:
        """Unpack the batches of entries, except those that are known to have none of the IDs."""
        for index, batch in enumerate(self.batches):
            known = self._ids_by_batch.get(index)
            may_have_any = ids is None or known is None or not known.isdisjoint(ids)
            if batch.part == "entry" and may_have_any:
                data = batch.data()
                self._ids_by_batch[index] = frozenset(data)
                yield data

    def _unpacked(self, part: str) -> Iterator[Data]:
        return (batch.data() for batch in self.batches if batch.part == part)


def _only(keys: Collection[str] | None, sources: Iterable[Data]) -> Iterator[Data]:
    for data in sources:
        yield data if keys is None else {key: data[key] for key in data if key in keys}


def _once(sources: Iterable[Data]) -> Iterator[tuple[str, str]]:
    """Yield each key with its first value."""
    seen: set[str] = set()
    for data in sources:
        yield from ((key, text) for key, text in data.items() if key not in seen)
        seen.update(data)
