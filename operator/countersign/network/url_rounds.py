"""Sends the rounds of GET requests for URL checks, and limits the load on each URL.

No request has credentials, no redirect is followed, and no body is read.
"""

import asyncio
from collections import Counter
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from math import ceil
from typing import NamedTuple

from countersign.network.http import HandshakeError, HttpClient, NoAnswerError, TimedOutError
from countersign.network.loop_delay import LoopDelay

_ROUND_SECONDS = 10
"""The longest duration of a round, unless the operator is delayed."""
_REPEAT_SECONDS = 20
"""For how long a round repeats the requests that have timed out while the operator was delayed."""
_TOLERATED_DELAY = 0.25
"""The share of a request's timeout that the operator itself may use up."""
_SPACING_SECONDS = 5
"""The shortest time between the starts of two rounds on one URL."""
_SHORT_ROUND = 2
_PREVIEW_SECONDS, _PREVIEW_LIFETIME = 2, 60
_HEADERS = {"Connection": "close", "Cache-Control": "no-cache", "Pragma": "no-cache"}
_SUCCESSFUL = range(200, 300)
_OF_WRONG_URL = range(500)
"""Any status but a server error. A working service answers a wrong URL with one of these."""
_OF_LOGIN = (*range(300, 400), HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN)


class FailedRequest(NamedTuple):
    """Why a request has failed. ``status`` is None if there was no answer."""

    text: str
    status: int | None = None
    may_be_wrong_url: bool = False
    is_own_delay: bool = False
    """Whether it has timed out while the operator was delayed. The page may have answered."""

    @property
    def is_rate_limit(self) -> bool:
        return self.status == HTTPStatus.TOO_MANY_REQUESTS

    @property
    def is_server_error(self) -> bool:
        return self.status is None or self.status >= HTTPStatus.INTERNAL_SERVER_ERROR

    @property
    def may_be_login(self) -> bool:
        """Whether a page that works, but requires a login, can answer like this."""
        return self.status in _OF_LOGIN


@dataclass(frozen=True)
class Answers:
    """The result of a round. ``started`` is the time of the event loop.

    ``is_delayed`` means that requests are missing, because the operator could not tell whether the
    page had answered them in time.
    """

    started: float
    requests: int
    failed: tuple[FailedRequest, ...]
    is_delayed: bool = False

    @property
    def commonest(self) -> FailedRequest | None:
        return next((failure for failure, _ in Counter(self.failed).most_common(1)), None)

    @property
    def meets_rate_limit(self) -> bool:
        return any(failure.is_rate_limit for failure in self.failed)

    @property
    def without_rate_limit(self) -> Answers:
        """The round without the requests that a rate limit has rejected."""
        others = tuple(failure for failure in self.failed if not failure.is_rate_limit)
        return replace(self, requests=self.requests - len(self.failed) + len(others), failed=others)

    @property
    def has_only_server_errors(self) -> bool:
        """Whether every request got a 5xx status or no answer."""
        return 0 < self.requests == sum(failure.is_server_error for failure in self.failed)

    @property
    def login_status(self) -> int | None:
        """The status that every request got, if a page behind a login can answer with it."""
        commonest = self.commonest
        is_steady = commonest is not None and self.failed.count(commonest) == self.requests
        return commonest.status if commonest and is_steady and commonest.may_be_login else None


@dataclass(eq=False)
class _Caller:
    """What one caller needs of the next round, and the result once it is there."""

    needs_all: bool
    ignores_rate_limit: bool
    answers: Answers | None = None


class UrlRounds:
    """Requests one URL. All callers that are waiting when a round starts share its result."""

    def __init__(
        self,
        url: str,
        timeout_seconds: int,
        size: int,
        headers: Mapping[str, str] | None = None,
        expected_status: int | None = None,
    ) -> None:
        """``size`` is the number of requests in a full round."""
        self._url, self._timeout_seconds, self._size = url, timeout_seconds, size
        self._headers = {**_HEADERS, **(headers or {})}
        self._successful = _SUCCESSFUL if expected_status is None else (expected_status,)
        # A client of its own, so that a URL that hangs cannot use up the connections of others.
        self._client = HttpClient(timeout=partial(asyncio.timeout, timeout_seconds))
        self._turn = asyncio.Lock()
        self._next_start = 0.0
        self._callers: list[_Caller] = []
        self._preview: tuple[float, asyncio.Future[FailedRequest | None]] | None = None

    async def next_round(
        self, *, needs_all: bool = True, ignores_rate_limit: bool = False
    ) -> Answers:
        """Return the result of a round that has started after this call.

        Unless one of its callers ``needs_all`` requests, a round ends after the first two if they
        succeed. It also ends at the status 429, unless a caller ``ignores_rate_limit``.
        """
        caller = _Caller(needs_all, ignores_rate_limit)
        self._callers.append(caller)
        try:
            async with self._turn:
                return caller.answers or await self._shared_round()
        finally:
            self._callers.remove(caller)

    async def preview(self) -> tuple[FailedRequest, float] | None:
        """Send one request, and return how it failed and how many seconds ago it was sent.

        Returns None if it succeeded, or may still do so after two seconds. Callers share the answer
        for a minute, because anyone who can propose a change causes this call. A later round
        replaces it.
        """
        now = asyncio.get_running_loop().time
        if self._preview is None or now() >= self._preview[0] + _PREVIEW_LIFETIME:
            self._preview = (now(), asyncio.create_task(self._failure()))
        started, request = self._preview
        ends_in_time = request.done() or self._timeout_seconds <= _PREVIEW_SECONDS
        failure = None
        with suppress(TimeoutError):
            async with asyncio.timeout_at(None if ends_in_time else started + _PREVIEW_SECONDS):
                failure = await asyncio.shield(request)
        return None if failure is None or failure.is_own_delay else (failure, now() - started)

    async def _shared_round(self) -> Answers:
        """Make a round when it is due, for all callers that have no result yet."""
        now = asyncio.get_running_loop().time
        await asyncio.sleep(max(0.0, self._next_start - now()))
        started = now()
        self._next_start = started + _SPACING_SECONDS
        callers = [caller for caller in self._callers if caller.answers is None]
        stops = not any(caller.ignores_rate_limit for caller in callers)
        results: list[FailedRequest | None] = []
        waves = _ROUND_SECONDS // self._timeout_seconds
        if any(caller.needs_all for caller in callers):
            await self._send(self._size, waves, results, stops_at_rate_limit=stops)
        else:
            await self._send(_SHORT_ROUND, 1, results, stops_at_rate_limit=stops)
            if any(result and not result.is_own_delay for result in results):
                rest = self._size - _SHORT_ROUND
                await self._send(rest, max(waves - 1, 1), results, stops_at_rate_limit=stops)
        known = [result for result in results if not (result and result.is_own_delay)]
        answers = Answers(started, len(known), tuple(filter(None, known)), known != results)
        for caller in callers:
            caller.answers = answers
        self._replace_preview(answers)
        return answers

    def _replace_preview(self, answers: Answers) -> None:
        """Let a round answer later previews, so that a page that was just repaired passes them."""
        if answers.requests:
            result = asyncio.get_running_loop().create_future()
            is_down = 2 * len(answers.failed) > answers.requests
            result.set_result(answers.commonest if is_down else None)
            self._preview = (answers.started, result)

    async def _send(
        self,
        count: int,
        waves: int,
        results: list[FailedRequest | None],
        *,
        stops_at_rate_limit: bool,
    ) -> None:
        """Add the results of more requests, so many at a time that they need at most ``waves``."""
        connections = asyncio.Semaphore(ceil(count / waves))
        last_repeat = self._next_start - _SPACING_SECONDS + _REPEAT_SECONDS

        async def send_one() -> None:
            async with connections:
                is_limited = any(result.is_rate_limit for result in results if result)
                if not (is_limited and stops_at_rate_limit):
                    results.append(await self._repeated_until(last_repeat))

        await asyncio.gather(*(send_one() for _ in range(count)))

    async def _repeated_until(self, deadline: float) -> FailedRequest | None:
        """Send a request, and send it again as long as the operator's delay hides its result."""
        failure = await self._failure()
        while failure and failure.is_own_delay and asyncio.get_running_loop().time() < deadline:
            failure = await self._failure()
        return failure

    async def _failure(self) -> FailedRequest | None:
        """Send one request on a new connection, and return why it has failed, if it has."""
        with LoopDelay() as delay:
            try:
                status = await self._status()
            except TimedOutError as error:
                was_late = delay.seconds > _TOLERATED_DELAY * self._timeout_seconds
                return FailedRequest(str(error), is_own_delay=was_late)
            except NoAnswerError as error:
                return FailedRequest(str(error), may_be_wrong_url=error.may_be_wrong_url)
        if status in self._successful:
            return None
        is_of_wrong_url = status in _OF_WRONG_URL and status != HTTPStatus.TOO_MANY_REQUESTS
        return FailedRequest(f"HTTP status {status}", status, is_of_wrong_url)

    async def _status(self) -> int:
        """Request the URL. Its certificate may also be one for the name in the header ``Host``."""
        request = partial(self._client.send, "GET", self._url, headers=self._headers)
        try:
            return (await request()).code
        except HandshakeError:
            host = next((v for name, v in self._headers.items() if name.lower() == "host"), None)
            if host is None:
                raise
        return (await request(tls_name=host.rsplit(":", 1)[0])).code
