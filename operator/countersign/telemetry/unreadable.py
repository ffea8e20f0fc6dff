"""The warning of every reader that skips a stored object, in the operator and in its clients.

It does not use structlog, which the plugin does not set up: that would write to standard output.
"""

import logging
import time
from collections import defaultdict
from collections.abc import Mapping
from functools import lru_cache
from typing import Any

lazy from pydantic import ValidationError

from countersign.text.untrusted import clip

_LOG = logging.getLogger(__name__)
_MOST_NAMED = 20
"""For each kind. After a downgrade, a single search can skip thousands of records."""
_REPEAT_SECONDS = 3600


def warn_unreadable(kind: str, name: str, error: ValidationError | None = None) -> None:
    """Log that an object is skipped. Readers find it again and again, so this is done hourly."""
    named = _named_in(time.monotonic() // _REPEAT_SECONDS)[kind]
    if name in named or len(named) > _MOST_NAMED:
        return
    named.add(name)
    if len(named) > _MOST_NAMED:
        _LOG.warning("More objects of the kind %s cannot be read, and are not named.", kind)
    else:
        why = _without_values(error) if error else "damaged"
        _LOG.warning("%s %s cannot be read, and is skipped (%s).", kind, clip(name), why)


def warn_unreadable_item(kind: str, item: Mapping[str, Any], error: ValidationError) -> None:
    """Like ``warn_unreadable``, for an object of the API server."""
    metadata = item.get("metadata")
    if not isinstance(metadata, Mapping):
        metadata = {}
    warn_unreadable(kind, f"{metadata.get('namespace')}/{metadata.get('name')}", error)


def forget_warnings() -> None:
    """Name every object again."""
    _named_in.cache_clear()


@lru_cache(maxsize=1)
def _named_in(_hour: float) -> defaultdict[str, set[str]]:
    return defaultdict(set)


def _without_values(error: ValidationError) -> str:
    """Return the first error's field and type. Its message can quote the value."""
    first = error.errors()[0]
    field = clip(".".join(map(str, first["loc"])))
    return f"{field}: {first['type']}" if field else first["type"]
