"""Pairs the entries of two lists that have no names, as a reader would: by their content."""

from collections.abc import Iterator
from itertools import product
from typing import Any, NamedTuple

from countersign.operations.model.change import compact

_IDENTITIES = ("host", "path", "key")
"""An entry with another value in one of these is another entry, however much else is equal."""
_MOST_PAIRS = 10_000
"""Longer lists are paired by position, because the cost grows with the square of the length."""
_MOST_NAMED = 8


class Matched(NamedTuple):
    """The entries that differ, by a key that both sides share, and both orders if those differ.

    The key is an entry's host or path if it stays, and otherwise its position.
    """

    old: dict[str, Any]
    new: dict[str, Any]
    order: tuple[str, str] | None


def match_entries(was: list[Any], will: list[Any]) -> Matched:
    origins = _origins(was, will)
    old: dict[str, Any] = {}
    new: dict[str, Any] = {}
    identities = list(map(_identity, will))
    for at, entry in enumerate(will):
        if at not in origins:
            new[str(at)] = entry
        elif compact(earlier := was[origins[at]]) != compact(entry):
            identity = identities[at]
            is_unique = identity and not identity.isdecimal() and identities.count(identity) == 1
            key = identity if identity and is_unique else str(at)
            old[key], new[key] = earlier, entry
    kept = set(origins.values())
    for at in (at for at in range(len(was)) if at not in kept):
        old[str(at + len(was) + len(will) if str(at) in new else at)] = was[at]
    if [origins.get(at) for at in range(len(kept))] == sorted(kept):
        return Matched(old, new, None)  # Entries were only removed, or added at the end.
    names = [_name(entry, was) or str(at + 1) for at, entry in enumerate(was)]
    after = (
        names[origins[at]] if at in origins else _name(entry, will) or "new"
        for at, entry in enumerate(will)
    )
    return Matched(old, new, (", ".join(names), ", ".join(after)))


def _origins(was: list[Any], will: list[Any]) -> dict[int, int]:
    """Return the old position of each new entry that has one. The most similar pairs come first."""
    if len(was) * len(will) > _MOST_PAIRS:
        return {at: at for at in range(min(len(was), len(will)))}
    old, new = ([set(_fields(entry)) for entry in entries] for entries in (was, will))

    def distance(pair: tuple[int, int]) -> tuple[float, int]:
        one, other = old[pair[0]], new[pair[1]]
        return -len(one & other) / len(one | other), abs(pair[0] - pair[1])

    origins: dict[int, int] = {}
    for before, after in sorted(product(range(len(was)), range(len(will))), key=distance):
        identity = _identity(was[before])
        is_similar = identity or before == after or old[before] & new[after]
        is_free = after not in origins and before not in origins.values()
        if is_similar and is_free and identity == _identity(will[after]):
            origins[after] = before
    return origins


def _fields(value: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yield each simple value with its path. Positions in inner lists do not count."""
    if value and isinstance(value, dict):
        for key, inner in value.items():
            yield from _fields(inner, (*path, key))
    elif value and isinstance(value, list):
        for inner in value:
            yield from _fields(inner, path)
    else:
        yield path, value if isinstance(value, str) else compact(value)


def _identity(entry: Any) -> str | None:
    values = (entry.get(key) for key in _IDENTITIES) if isinstance(entry, dict) else ()
    return next((value for value in values if isinstance(value, str)), None)


def _name(entry: Any, entries: list[Any]) -> str | None:
    """Return what tells an entry from the others: its identity, or the one name that it has."""

    def of(own: Any) -> str | None:
        names = [text for path, text in _fields(own) if path[-1:] == ("name",)]
        return _identity(own) or (names[0] if len(names) == 1 else None)

    name = of(entry)
    return name if len(entries) <= _MOST_NAMED and list(map(of, entries)).count(name) == 1 else None
