"""Recognizes a value that a controller has written back in another form, with the same meaning.

A program in Go omits empty values, and writes ``2160h`` as ``2160h0m0s`` and ``1024Mi`` as ``1Gi``.
For its own kinds, the API server does that before it stores anything, so a dry run shows the
result. A custom resource is stored as it was sent, until its controller writes it again.
"""

import re
from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import is_custom
from countersign.operations.objects.differences import ABSENT, is_same
from countersign.operations.objects.quantities import LONGEST, amount

_SECONDS = {
    "ns": Fraction(1, 10**9),
    "us": Fraction(1, 10**6),
    "µs": Fraction(1, 10**6),
    "ms": Fraction(1, 10**3),
    "s": Fraction(1),
    "m": Fraction(60),
    "h": Fraction(3600),
}
_DURATION_PART = re.compile(rf"([0-9]+(?:\.[0-9]+)?)({'|'.join(_SECONDS)})")
_DURATION = re.compile(f"(?:{_DURATION_PART.pattern})+")


def can_be_respelled(live: JsonObject, path: Sequence[object]) -> bool:
    """Whether a field is part of a custom resource's content. Labels and annotations are text."""
    is_of_custom_kind = is_custom(str(live.get("kind")), live.get("apiVersion"))
    return is_of_custom_kind and list(path[:1]) != ["metadata"]


def means_the_same(written: Any, present: Any) -> bool:
    """Whether ``present`` is what a controller can make of ``written``. Both can be ``ABSENT``."""
    if _is_missing(written) or _is_missing(present):
        return _is_empty(written) and _is_empty(present)
    if isinstance(written, dict) and isinstance(present, dict):
        keys = {*written, *present}
        return all(means_the_same(written.get(key), present.get(key)) for key in keys)
    if isinstance(written, list) and isinstance(present, list):
        return len(written) == len(present) and all(
            map(means_the_same, written, present, strict=True)
        )
    if is_same(written, present):
        return True
    # A controller writes a duration or a quantity as a string, even if it has read a number.
    if not isinstance(present, str) or type(written) not in (str, int, float):
        return False
    return _is_same_duration(str(written), present) or _is_same_quantity(written, present)


def _is_missing(value: Any) -> bool:
    return value is ABSENT or value is None


def _is_empty(value: Any) -> bool:
    if isinstance(value, dict):
        return all(map(_is_empty, value.values()))
    return value is ABSENT or not value


def _is_same_duration(written: str, present: str) -> bool:
    seconds = _seconds(written)
    return seconds is not None and seconds == _seconds(present)


def _seconds(text: str) -> Fraction | None:
    """Return the length of a duration in the format of Go; None for any other text."""
    if len(text) > LONGEST or not _DURATION.fullmatch(text):
        return None
    parts = _DURATION_PART.findall(text)
    return sum((Fraction(number) * _SECONDS[unit] for number, unit in parts), Fraction())


def _is_same_quantity(written: str | float, present: str) -> bool:
    """Two strings without a unit are never the same, because ``1.1`` and ``1.10`` are versions."""
    has_unit = any(text[-1:].isalpha() for text in (str(written), present))
    if isinstance(written, str) and not has_unit:
        return False
    value = amount(str(written))
    return value is not None and value == amount(present)
