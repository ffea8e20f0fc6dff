"""The current time, according to the API server."""

import time
from collections.abc import Mapping
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime
from typing import Protocol

from countersign.errors import ApiError


class Clock(Protocol):
    """Returns the current time. Tests use a fake."""

    def now(self) -> datetime:
        """Return the current time in UTC."""
        ...


class ServerClock:
    """The API server's time, which does not depend on this machine's clock.

    It is an offset to the monotonic clock, computed from the ``Date`` headers of responses. These
    are rounded down to seconds. So each response only gives limits for the time: it was not earlier
    than ``Date`` when the response arrived, and less than a second later when the request was sent.
    The offset is changed only if it is outside of these limits.
    """

    def __init__(self) -> None:
        self._offset: float | None = None

    def now(self) -> datetime:
        """Return the current time in UTC. Raises ``ApiError`` before the first response."""
        if self._offset is None:
            raise ApiError(
                "the time is not known: no response from the API server had a Date header"
            )
        return datetime.fromtimestamp(time.monotonic() + self._offset, UTC)

    def synchronize(self, headers: Mapping[str, str], sent: float) -> None:
        """Adjust the time to a response that has just arrived.

        ``sent`` is when its request was sent, as ``time.monotonic()``.
        """
        received = time.monotonic()
        if "Age" in headers:
            return  # The response is from a cache, so its date is old.
        try:
            date = parsedate_to_datetime(headers["Date"]).replace(tzinfo=UTC).timestamp()
        except KeyError, ValueError:
            return
        offset = time.time() - received if self._offset is None else self._offset
        self._offset = min(max(offset, date - received), date + 1 - sent)
