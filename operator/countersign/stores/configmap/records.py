"""The format of records in a ConfigMap, and which records have to leave it when it is full.

A record has several keys:

    <uid>                      the knowledge entry
    <uid>.execution            the execution
    <uid>.timeline-<hash>      a page of the timeline: the events of one write

So a merge patch can add to a record without reading it first, and repeating it changes nothing.
"""

import itertools
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime
from typing import get_args

from pydantic import AliasChoices, AliasPath, Field, ValidationError

from countersign.api.status import TimelineEvent
from countersign.schema.models import Model, Time
from countersign.stores.configmap.shards import Data, size_of
from countersign.stores.records import (
    LISTED_COMMAND,
    NOT_EXECUTED,
    Execution,
    KnowledgeEntry,
    content_hash,
    decode,
    encode,
)
from countersign.text.untrusted import clip

SHARD_BYTES = 512 * 1024
"""Maximum size of a ConfigMap. The API server allows 1 MiB."""
ENTRY_BYTES = 32 * 1024
"""Maximum size of an entry, and of an execution."""
TIMELINE_BYTES = 32 * 1024
"""Maximum size of a request's timeline: a few hundred events."""
PAGE_BYTES = TIMELINE_BYTES // 2
"""Maximum size of a page, so that the newest two always fit."""
_MOVED_BYTES = SHARD_BYTES // 2
_PART = re.compile(r"(?P<owner>.+)\.(?P<part>[a-z]+)(?:-[0-9a-f]+)?", re.DOTALL)
"""Any part, because later versions may add some."""
_NEVER = datetime.min.replace(tzinfo=UTC)
_PAGE_OVERHEAD = 512
"""Bytes of a page without its events, including the key."""
_MAX_TARGETS = 64
_EVENT_TYPES = get_args(TimelineEvent.model_fields["type"].annotation)
"""In the order in which they happen to a request."""


class _Page(Model):
    events: tuple[TimelineEvent, ...] = Field(min_length=1, description="Oldest first.")


class _Dated(Model):
    """The time of any record. These fields stay the same in all versions."""

    time: Time = Field(
        validation_alias=AliasChoices("createdAt", "at", AliasPath("events", -1, "time"))
    )


PARTS: Mapping[str, type[Model]] = {
    "entry": KnowledgeEntry,
    "execution": Execution,
    "timeline": _Page,
}


def split_key(key: str) -> tuple[str, str]:
    """Return the id of the record, and the part: ``entry``, ``execution`` or ``timeline``."""
    match = _PART.fullmatch(key)
    return (match["owner"], match["part"]) if match else (key, "entry")


# --- Writing --------------------------------------------------------------------------------------


def entry_part(entry: KnowledgeEntry) -> dict[str, str]:
    """Return the key and value of an entry, with shorter content if it is too large."""
    text = encode(entry)
    if len(text.encode()) > ENTRY_BYTES:
        shorter = entry.content[: ENTRY_BYTES // 8] + "…"
        text = encode(entry.model_copy(update={"content": shorter}))
    return {entry.id: text}


def execution_part(execution: Execution) -> dict[str, str]:
    """Return the key and value of an execution, with fewer targets if it is too large."""
    text = encode(execution)
    if len(text.encode()) > ENTRY_BYTES:
        error = clip(execution.error) if execution.error is not None else None
        shorter = {"error": error, "targets": execution.targets[:_MAX_TARGETS]}
        text = encode(execution.model_copy(update=shorter))
    return {f"{execution.id}.execution": text}


def timeline_part(owner: str, timeline: Sequence[TimelineEvent]) -> dict[str, str]:
    """Return the key and value of a page with the newest events that fit; empty if none does."""
    events = sorted(dict.fromkeys(timeline), key=lambda event: event.time)
    room = PAGE_BYTES - _PAGE_OVERHEAD
    sizes = itertools.accumulate(len(encode(event).encode()) + 2 for event in reversed(events))
    fitting = sum(1 for _ in itertools.takewhile(lambda size: size <= room, sizes))
    if not fitting:
        return {}
    page = _Page(events=tuple(events[-fitting:]))
    return {f"{owner}.timeline-{content_hash(page)}": encode(page)}


# --- Reading. Unreadable records are skipped ------------------------------------------------------


def entries_of(shards: Iterable[Data]) -> list[KnowledgeEntry]:
    """Return all entries.

    If the number of shards has changed, two may have the same entry. The newer one is returned.
    """
    texts = (each for data in shards for each in data.items() if split_key(each[0])[1] == "entry")
    entries = filter(None, (decode(KnowledgeEntry, key, text) for key, text in texts))
    oldest_first = sorted(entries, key=lambda each: each.created_at)
    return list({each.id: each for each in oldest_first}.values())


def timeline_of(shards: Iterable[Data], owner: str) -> list[TimelineEvent]:
    """Return the events of a record, oldest first."""
    texts = {**data for data in shards}
    keys = (key for key in sorted(texts) if split_key(key) == (owner, "timeline"))
    decoded = (decode(_Page, key, texts[key]) for key in keys)
    pages = sorted(filter(None, decoded), key=_page_order)
    events = dict.fromkeys(event for page in pages for event in page.events)
    return sorted(events, key=lambda event: event.time)


def unreadable_in(data: Data) -> set[str]:
    """Return the IDs of the records with an unreadable part. No reader needs unknown parts."""
    found = set()
    for key, text in data.items():
        owner, part = split_key(key)
        if part in PARTS and decode(PARTS[part], key, text) is None:
            found.add(owner)
    return found


def _page_order(page: _Page) -> tuple[datetime, int, int]:
    """Sort pages by the time of their first events.

    Pages of the same time are sorted by the first event's type, and then by the number of events of
    that time: later pages have fewer, because the status keeps only the newest events.
    """
    first = page.events[0]
    simultaneous = sum(event.time == first.time for event in page.events)
    return first.time, _EVENT_TYPES.index(first.type), -simultaneous


# --- Making room ----------------------------------------------------------------------------------


def keys_to_move(data: Data, max_records: int) -> list[str]:
    """Return the keys to compress: the older half of a full ConfigMap, or else old pages.

    They have little more than ``_MOVED_BYTES``, so that they fit into any ConfigMap that has room.
    """
    records = by_owner(data)
    has_room = len(records) <= max_records and size_of(data) <= SHARD_BYTES
    if has_room or len(records) == 1:
        groups = ([key] for record in records.values() for key in _old_pages(record))
    else:
        times = {owner: _written_at(record, owner) for owner, record in records.items()}
        groups = ([*records[owner]] for owner in oldest_first(times)[: len(records) // 2])
    moved, size = list[str](), 0
    for keys in groups:
        if size >= _MOVED_BYTES:
            break
        moved += keys
        size += size_of({key: data[key] for key in keys})
    return moved


def by_owner(data: Data) -> dict[str, dict[str, str]]:
    """Group keys and values by the ID of their record."""
    records: defaultdict[str, dict[str, str]] = defaultdict(dict)
    for key, text in data.items():
        records[split_key(key)[0]][key] = text
    return records


def keys_to_prune(data: Data, max_records: int) -> list[str]:
    """Return the keys to delete under a limit: old pages of long timelines, then old records.

    If there are too many records, a tenth is removed at once, to save writes. The newest record is
    always kept. Requests that were not executed go first: they need no approval, so a requester
    could otherwise displace the executions that trust is computed from. The same applies to listed
    commands, and a new one displaces only its own kind.
    """
    records = by_owner(data)
    pruned = [*_old_pages(record) for record in records.values()]
    size = size_of(data) - size_of({key: data[key] for key in pruned})
    if len(records) <= max_records and size <= SHARD_BYTES:
        return pruned
    count, max_count = len(records), max(1, max_records - max_records // 10)
    times = {owner: _written_at(record, owner) for owner, record in records.items()}
    tags = {owner: _expendable_tag(owner, record) for owner, record in records.items()}
    *older, newest = oldest_first(times)
    if tags[newest] == LISTED_COMMAND:
        older = [owner for owner in (*older, newest) if tags[owner] == LISTED_COMMAND]
    for owner in sorted(older, key=lambda owner: tags[owner] is None):
        if count <= max_count and size <= SHARD_BYTES * 9 // 10:
            break
        rest = {key: text for key, text in records[owner].items() if key not in pruned}
        pruned += rest
        size -= size_of(rest)
        count -= 1
    return pruned


def _expendable_tag(owner: str, record: Data) -> str | None:
    """Return the tag by which an entry is among the first to be removed; None if it has none."""
    text = record.get(owner, "")
    tag = next((tag for tag in (LISTED_COMMAND, NOT_EXECUTED) if f'"{tag}"' in text), None)
    entry = decode(KnowledgeEntry, owner, text) if tag else None
    return tag if entry is not None and entry.tags[:1] == (tag,) else None


def oldest_first(times: Mapping[str, datetime | None]) -> list[str]:
    """Sort keys by their times. One without a valid time may be new, so it is the second newest."""
    newest = max(filter(None, times.values()), default=_NEVER)
    return sorted(times, key=lambda key: (times[key] or newest, times[key] is not None, key))


def _old_pages(record: Data) -> list[str]:
    """Return the keys of the oldest pages if the timeline is too long. The last page is kept."""
    pages = {key: text for key, text in record.items() if split_key(key)[1] == "timeline"}
    size, old = size_of(pages), list[str]()
    if size > TIMELINE_BYTES:
        for key in oldest_first({key: time_of(text) for key, text in pages.items()})[:-1]:
            if size <= TIMELINE_BYTES * 9 // 10:
                break
            old.append(key)
            size -= size_of({key: pages[key]})
    return old


def _written_at(record: Data, owner: str) -> datetime | None:
    """Return the time of the entry or else of the last event; None if there is no valid one."""
    pages = (text for key, text in record.items() if split_key(key)[1] == "timeline")
    return time_of(record.get(owner, "")) or max(filter(None, map(time_of, pages)), default=None)


def time_of(text: str) -> datetime | None:
    """Return the time of a record, also if a later version has written the rest of it."""
    try:
        return _Dated.model_validate_json(text).time
    except ValidationError:
        return None
