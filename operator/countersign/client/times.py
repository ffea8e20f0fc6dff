"""Formats times for display."""

from datetime import UTC, datetime

_UNITS = (("d", 86_400), ("h", 3600), ("m", 60), ("s", 1))
_LARGE = 10
"""From this number on, the smaller unit is left out: 10h, not 10h3m."""


def age(moment: datetime, now: datetime) -> str:
    """The time between two moments as kubectl writes it: 45s, 3m10s, 5h, 12d."""
    seconds = abs(int((now - moment).total_seconds()))
    for at, (unit, size) in enumerate(_UNITS):
        count, rest = divmod(seconds, size)
        if not count:
            continue
        if count >= _LARGE or unit == "s":
            return f"{count}{unit}"
        smaller, smaller_size = _UNITS[at + 1]
        more = rest // smaller_size
        return f"{count}{unit}{more}{smaller}" if more else f"{count}{unit}"
    return "0s"


def timestamp(moment: datetime) -> str:
    """A time in UTC, such as ``2026-12-01 22:00:00Z``."""
    return moment.astimezone(UTC).strftime("%Y-%m-%d %H:%M:%SZ")
