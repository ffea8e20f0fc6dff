"""Requests to the API server, whatever carries them.

``https.py`` and ``kubectl.py`` contain the two kinds of connections. Objects are plain JSON.
"""

import asyncio
import copy
import json
import re
import time
from abc import ABC, abstractmethod
from collections.abc import (
    AsyncGenerator,
    AsyncIterator,
    Awaitable,
    Callable,
    Iterable,
    Mapping,
    Sequence,
)
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, replace
from http import HTTPStatus
from typing import Any, Self
from urllib.parse import quote, urlencode

from countersign.cluster.interface import JsonObject, ObjectPath, ServiceAccount
from countersign.cluster.objects import part
from countersign.cluster.server_warnings import collect_warnings
from countersign.errors import ApiError, ExpiredListError, ForbiddenError, is_transient
from countersign.schema.resources import REQUEST_EXTRA
from countersign.timing.clock import ServerClock

METADATA_ONLY = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"
_MAX_CONCURRENT = 48
"""Limit of concurrent requests, because each TLS connection takes about 300 KB. Watches and
commands are not counted: they stay open, and their callers limit them."""
_LARGE_BODY = 256 * 1024
"""Bytes from which a response is parsed in its own turn of the event loop."""
_MIN_PAUSE = 1.0
"""Seconds between a request that the API server could not take yet and its repetition."""
_NEW_CRD = "There can be a delay between when CustomResourceDefinitions are created"
"""What mutating admission policies answer until they know a CRD. They look every five seconds."""
_SILENCE = 90.0
"""Seconds without an event after which a watch is broken: load balancers forget connections.
The API server sends a bookmark about once a minute."""
_REQUEST_HEADER = f"Impersonate-Extra-{quote(REQUEST_EXTRA, safe='')}"
_UNKNOWN_FIELDS = re.compile(
    r'strict decoding error: (?:(?:unknown|duplicate) field "(?:[^"\\]|\\.)*"(?:, )?)+$'
)


@dataclass(frozen=True)
class Call:
    """An HTTP request. With ``account``, it impersonates that service account."""

    method: str
    path: str
    body: Any = None
    content_type: str = "application/json"
    account: ServiceAccount | None = None
    query: tuple[tuple[str, str], ...] = ()
    accept: str = "application/json"

    @property
    def target(self) -> str:
        """The path with the query."""
        return f"{self.path}?{urlencode(self.query)}" if self.query else self.path


@dataclass(frozen=True)
class Response:
    """The response to a request, whose body is not read yet."""

    status: int
    headers: Mapping[str, str]
    """The headers, as ``joined`` returns them."""
    read: Callable[[], Awaitable[bytes]]
    readline: Callable[[], Awaitable[bytes]]
    """The next line of the body; empty at its end."""


SENDING_SECONDS = 0.01
"""How long the event loop gets to pass a request to kubectl, before slow imports block it."""
Headers = list[tuple[str, str]]
_READY, _DISCOVERY = Call("GET", "/readyz"), Call("GET", "/api")
_WATCH = (("watch", "true"), ("allowWatchBookmarks", "true"))


def joined(headers: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Headers by their names as in ``Retry-After``. Repeated ones are joined by commas."""
    values: dict[str, str] = {}
    for name, value in headers:
        key = name.title()
        values[key] = f"{values[key]}, {value}" if key in values else value
    return values


class Connection(ABC):
    """A connection to the API server. All its methods raise ``ApiError``."""

    server: str
    """The URL of the API server."""

    def __init__(
        self,
        *,
        timeout: float,
        patience: float = 0,
        name: str = "countersign",
        clock: ServerClock | None = None,
        user: str | None = None,
        groups: Sequence[str] = (),
        is_leading: Callable[[], bool] = lambda: True,
    ) -> None:
        """Set up a connection. Requests may take ``timeout`` seconds; watches may stay open.

        ``patience`` is how many seconds a request waits in all while the API server cannot take it
        yet; none for callers that repeat requests themselves.

        ``name`` is the user agent, which the audit log and ``managedFields`` show. ``clock`` is
        synchronized with the responses. ``user`` and ``groups`` are impersonated.

        Unless ``is_leading``, a request for a service account fails without being sent.
        """
        self._is_leading = is_leading
        self._timeout, self._patience = timeout, patience
        self._name, self._clock = name, clock
        self._impersonated = _impersonation(user, groups)
        self._token = ""
        self._limiter = asyncio.Semaphore(_MAX_CONCURRENT)
        self._parsing = asyncio.Lock()

    @abstractmethod
    def _open(
        self, call: Call, headers: Headers, seconds: float | None
    ) -> AbstractAsyncContextManager[Response]:
        """Send a request and return its response.

        Raises an ``ApiError`` without a code if either is lost, also while the body is read.
        """

    @abstractmethod
    async def close(self) -> None:
        """Close all connections."""

    async def start_login(self) -> None:  # noqa: B027 - only kubectl has logins in the background
        """Start the user's login program, if there is one. Requests then wait for its result."""

    async def wait_for_login(self) -> None:  # noqa: B027 - as above
        """Wait for the login that was started, if any."""

    def acting_as(
        self, *, token: str = "", user: str | None = None, groups: Sequence[str] = ()
    ) -> Self:
        """Return the same connection for another user: with their ``token``, or impersonated."""
        other = copy.copy(self)
        vars(other).update(_token=token, _impersonated=_impersonation(user, groups))
        return other

    async def request(self, call: Call) -> JsonObject:
        """Send a request and return the JSON object in the response."""
        body = await self._send_checking_rejections(call)
        if len(body) > _LARGE_BODY:  # Many of them in one turn would delay the liveness probe.
            async with self._parsing:
                await asyncio.sleep(0)
        return _parse(body)

    async def text(self, call: Call) -> str:
        """Send a request and return the response as text."""
        return (await self._send_checking_rejections(call)).decode("utf-8", "replace")

    async def _send_checking_rejections(self, call: Call) -> bytes:
        """Send a request; repeat it after a 403 once the API server is ready.

        An API server that has just started does not know any roles and forbids everything. And it
        may not know its own tokens yet, which is unrelated to the request. So callers that retry
        requests themselves get a 503 instead of that 401.
        """
        try:
            return await self._send_patiently(call)
        except ApiError as error:
            if error.code == HTTPStatus.UNAUTHORIZED and not self._patience:
                message = f"service unavailable: the API server rejected the credentials ({error})"
                code = HTTPStatus.SERVICE_UNAVAILABLE
                raise ApiError(message, code=code, reason="ServiceUnavailable") from error
            if not isinstance(error, ForbiddenError):
                raise
            if await self._is_starting():
                message = f"service unavailable: the API server is not ready yet ({error})"
                code = HTTPStatus.SERVICE_UNAVAILABLE
                raise ApiError(message, code=code, reason="ServiceUnavailable") from error
            return await self._send_patiently(call)

    async def _is_starting(self) -> bool:
        """Whether the API server is not ready yet.

        Until it has loaded its roles, it also forbids ``/readyz``. Hardened clusters always do,
        but they allow discovery.
        """
        error = await self._error_of(_READY)
        if isinstance(error, ForbiddenError):
            if await self._error_of(_DISCOVERY) is not None:
                return True
            error = await self._error_of(_READY)  # The first roles may have been loaded since.
        return error is not None and is_transient(error)

    async def _error_of(self, call: Call) -> ApiError | None:
        try:
            await self._send_once(call)
        except ApiError as error:
            return error
        return None

    async def _send_patiently(self, call: Call) -> bytes:
        """Send a request; repeat it while the API server cannot take it yet."""
        patience = self._patience
        while True:
            try:
                return await self._send_once(call)
            except ApiError as error:
                if not _is_too_early(error):
                    raise
                pause = max(error.retry_after or 0, _MIN_PAUSE)
                patience -= pause
                if patience < 0:
                    raise
            await asyncio.sleep(pause)

    async def _send_once(self, call: Call) -> bytes:
        async with self._limiter:
            self._check_leading(call)
            sent = time.monotonic()
            async with self._open(call, self._headers(call), self._timeout) as response:
                if self._clock is not None:
                    self._clock.synchronize(response.headers, sent)
                collect_warnings(response.headers)
                body = await response.read()
        if response.status >= HTTPStatus.BAD_REQUEST:
            error = api_error(response.status, response.headers, body)
            raise error if call.account is None else _without_object(error)
        return body

    @asynccontextmanager
    async def stream(self, call: Call) -> AsyncIterator[AsyncIterator[JsonObject]]:
        """Open a watch and return its events, also bookmarks. It ends if it is silent for long."""
        call = replace(call, query=(*_WATCH, *call.query))
        async with self._open(call, self._headers(call), None) as response:
            if response.status >= HTTPStatus.BAD_REQUEST:
                raise api_error(response.status, response.headers, await response.read())
            yield _events(response)

    def _check_leading(self, call: Call) -> None:
        if call.account is not None and not self._is_leading():
            raise ApiError(f"{call.method} {call.path}: not sent, because the Lease has expired")

    def _headers(self, call: Call) -> Headers:
        headers = [
            ("Accept", call.accept),
            ("Content-Type", call.content_type),
            ("User-Agent", self._name),
            # Without impersonation, which may be what is forbidden.
            *(() if call is _READY or call is _DISCOVERY else self._impersonated),
        ]
        if self._token:
            headers.append(("Authorization", f"Bearer {self._token}"))
        if call.account is not None:
            headers.append(("Impersonate-User", call.account.user))
            if call.account.request:
                headers.append((_REQUEST_HEADER, call.account.request))
        return headers


def selecting(url: str, *fields: str) -> Call:
    """Return the call that lists the objects which match all of these field selectors."""
    selector = ",".join(filter(None, fields))
    return Call("GET", url, query=(("fieldSelector", selector),) if selector else ())


async def pages(connection: Connection, call: Call, size: int = 500) -> AsyncGenerator[JsonObject]:
    """Yield each page of a list, with up to ``size`` items. Raises ``ApiError``."""
    query = first = (("limit", str(size)), *call.query)
    while True:
        try:
            page = await connection.request(replace(call, query=query))
        except ApiError as error:
            if error.code != HTTPStatus.GONE or query is first:
                raise
            raise ExpiredListError(str(error), code=error.code, reason=error.reason) from error
        yield page
        if not (token := part(page, "metadata").get("continue")):
            return
        query = (*first, ("continue", str(token)))


async def count(connection: Connection, path: ObjectPath) -> int | None:
    """Estimate the size of a collection from one item; None if the server gives no estimate.

    Raises ``ApiError``.
    """
    page = await connection.request(Call("GET", path.url, query=(("limit", "1"),)))
    metadata = part(page, "metadata")
    remaining = metadata.get("remainingItemCount") if metadata.get("continue") else 0
    return None if remaining is None else len(page.get("items") or ()) + int(remaining)


def _is_too_early(error: ApiError) -> bool:
    """Whether a request was certainly not processed, and will soon be accepted."""
    if error.code == HTTPStatus.TOO_MANY_REQUESTS:
        return error.retry_after is not None
    return error.code == HTTPStatus.SERVICE_UNAVAILABLE and _NEW_CRD in str(error)


def _impersonation(user: str | None, groups: Sequence[str]) -> Headers:
    """The headers to impersonate a user; groups are ignored without one."""
    if not user:
        return []
    return [("Impersonate-User", user), *(("Impersonate-Group", group) for group in groups)]


async def _events(response: Response) -> AsyncIterator[JsonObject]:
    while True:
        try:
            async with asyncio.timeout(_SILENCE):
                line = await response.readline()
        except TimeoutError:
            return
        if not line:
            return
        if line.strip():
            yield _parse(line)


def _parse(body: bytes) -> JsonObject:
    try:
        value = json.loads(body)
    except ValueError as error:
        raise ApiError("the API server's response is truncated (unexpected EOF)") from error
    if not isinstance(value, dict):
        raise ApiError("the API server's response is not an object", code=HTTPStatus.OK)
    return value


def api_error(code: int, headers: Mapping[str, str], body: bytes) -> ApiError:
    """Return the error in a response: the ``Status`` in its body if there is one."""
    try:
        status = json.loads(body)
        message, reason = status.get("message"), status.get("reason")
        seconds = (status.get("details") or {}).get("retryAfterSeconds")
    except ValueError, AttributeError:
        message, reason, seconds = body.decode("utf-8", "replace")[:300], None, None
    retry_after = headers.get("Retry-After", "")
    if retry_after.isdigit():
        seconds = int(retry_after)
    return ApiError(message or f"HTTP {code}", code=code, reason=reason, retry_after=seconds)


def _without_object(error: ApiError) -> ApiError:
    """Remove what an error message quotes of the object: its readers may not be allowed to see it.

    The API server quotes values as JSON, as ``map[…]``, or as the lines around a difference.
    """
    text = str(error).partition("@@ -")[0].rstrip()
    start = min((at for mark in ("{", "map[") if (at := text.find(mark)) >= 0), default=len(text))
    end = max(text.rfind("}"), text.rfind("]")) + 1
    if fields := _UNKNOWN_FIELDS.search(text):  # They come after the object, without values.
        text = fields.group()
    elif start < end:
        text = f"{text[:start]}…{text[end:]}"
    return ApiError(text, code=error.code, reason=error.reason, retry_after=error.retry_after)
