"""Sends the rounds of GET requests for URL checks, and limits the load on each URL.

No request has credentials, no redirect is followed, and no body is read.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from dataclasses import dataclass
from functools import partial
from math import ceil
from typing import NamedTuple

from countersign.network.http import HttpClient, NoAnswerError

_ROUND_SECONDS = 10
"""The longest duration of a round."""
_SPACING_SECONDS = 5
"""The shortest time between the starts of two rounds on one URL."""
_NEW_CONNECTION = {"Connection": "close"}
_SUCCESSFUL = range(200, 300)
_OF_WRONG_URL = range(300, 500)
"""Redirects and client errors. A working service answers a wrong URL with one of these."""


class _Error(NamedTuple):
    text: str
    may_be_wrong_url: bool


@dataclass(frozen=True)
class Answers:
    """The result of a round. ``started`` is the time of the event loop."""

    started: float
    failures: int
    commonest_error: str | None
    may_be_wrong_url: bool = False
    """Whether that error is one that a wrong URL causes."""


class UrlRounds:
    """Requests one URL. All callers that are waiting when a round starts share its result."""

    def __init__(self, url: str, timeout_seconds: int, size: int) -> None:
        """``size`` is the number of requests in a round."""
        self._url, self._size = url, size
        # A client of its own, so that a URL that hangs cannot use up the connections of others.
        self._client = HttpClient(timeout=partial(asyncio.timeout, timeout_seconds))
        waves = _ROUND_SECONDS // timeout_seconds
        self._connections = asyncio.Semaphore(ceil(size / waves))
        self._turn = asyncio.Lock()
        self._next_start = 0.0
        self._latest: Answers | None = None

    async def next_round(self) -> Answers:
        """Return the result of a round that has started after this call."""
        now = asyncio.get_running_loop().time
        called = now()
        async with self._turn:
            if self._latest is None or self._latest.started < called:
                await asyncio.sleep(max(0.0, self._next_start - now()))
                started = now()
                self._next_start = started + _SPACING_SECONDS
                results = await asyncio.gather(*(self._error() for _ in range(self._size)))
                errors = Counter(filter(None, results))
                commonest = max(errors, key=errors.__getitem__, default=None)
                text, may_be_wrong_url = commonest or (None, False)
                self._latest = Answers(started, errors.total(), text, may_be_wrong_url)
            return self._latest

    async def _error(self) -> _Error | None:
        """Send one request on a new connection, and return why it has failed, if it has."""
        try:
            async with self._connections:
                response = await self._client.send("GET", self._url, headers=_NEW_CONNECTION)
        except NoAnswerError as error:
            return _Error(str(error), error.may_be_wrong_url)
        if response.code in _SUCCESSFUL:
            return None
        return _Error(f"HTTP status {response.code}", response.code in _OF_WRONG_URL)
