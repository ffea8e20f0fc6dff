"""Connections to the API server through `kubectl proxy`, for the plugin.

kubectl reads the kubeconfig, runs login plugins and knows proxies and certificates. So whatever
works with kubectl works with the plugin. It also starts faster than a TLS client in Python.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from http import HTTPStatus
from typing import Any

import h11

from countersign.cluster.connection import (
    SENDING_SECONDS,
    Call,
    Connection,
    Headers,
    Response,
    joined,
)
from countersign.cluster.transport.encoding import as_yaml
from countersign.cluster.transport.kubectl_proxy import Proxy
from countersign.errors import LOGIN_FAILED, ApiError

_PIECE = 1 << 16
_FOR_LOGIN = Call("GET", "/version")
"""kubectl logs in at its first request, whatever that asks for."""
_KUBECTLS_OWN = HTTPStatus.INTERNAL_SERVER_ERROR
"""The code of kubectl's own errors. The API server sends an ``Audit-Id`` with its own."""


class KubectlConnection(Connection):
    """A connection through a `kubectl proxy`.

    Requests have no time limit, because the user may have to log in first. kubectl itself detects
    an unreachable API server.
    """

    def __init__(self, proxy: Proxy, **options: Any) -> None:
        """Send requests through a running ``kubectl proxy``. See ``Connection`` for ``options``."""
        super().__init__(**options)
        self.server, self._proxy = proxy.server, proxy

    async def start_login(self) -> None:
        if self._proxy.runs_login and self._proxy.login is None:
            self._proxy.login = asyncio.create_task(self._log_in())
            await asyncio.wait([self._proxy.login], timeout=SENDING_SECONDS)

    async def wait_for_login(self) -> None:
        if self._proxy.login is not None:
            await asyncio.shield(self._proxy.login)

    async def _log_in(self) -> None:
        error = await self._error_of(_FOR_LOGIN)
        # Any other error is left for the command's own request to find.
        if error is not None and error.code == HTTPStatus.UNAUTHORIZED:
            raise error

    async def close(self) -> None:
        """Do nothing, because each request opens and closes a socket of its own."""

    @asynccontextmanager
    async def _open(
        self,
        call: Call,
        headers: Headers,
        seconds: float | None,  # noqa: ARG002 - see above
    ) -> AsyncIterator[Response]:
        if call is not _FOR_LOGIN:  # Otherwise, a login that fails would be started again.
            await self.wait_for_login()
        async with self._exchange(call, headers) as response:
            if response.status != HTTPStatus.UNAUTHORIZED:
                yield response
                return
        # The credentials had expired. kubectl has renewed them, if it can.
        async with self._exchange(call, headers) as response:
            yield response

    @asynccontextmanager
    async def _exchange(self, call: Call, headers: Headers) -> AsyncIterator[Response]:
        what = f"{call.method} {call.path}"
        try:
            reader, writer = await asyncio.open_unix_connection(self._proxy.socket)
            try:
                exchange = _Exchange(reader, writer)
                exchange.send(call, headers)
                head = await exchange.head()
                received = joined((_text(name), _text(value)) for name, value in head.headers)
                if head.status_code == _KUBECTLS_OWN and "Audit-Id" not in received:
                    raise _error_of_kubectl(what, _text(await exchange.read()))
                yield Response(head.status_code, received, exchange.read, exchange.readline)
            finally:
                writer.transport.abort()
        except (OSError, h11.RemoteProtocolError) as error:
            raise ApiError(f"{what}: connection reset ({type(error).__name__})") from error


def _text(data: bytes) -> str:
    return data.decode("utf-8", "replace").strip()


def _error_of_kubectl(what: str, text: str) -> ApiError:
    _, is_about_login, why = text.partition("getting credentials: ")
    if is_about_login:
        return ApiError(why, code=HTTPStatus.UNAUTHORIZED, reason=LOGIN_FAILED)
    return ApiError(f"{what}: {text}")


class _Exchange:
    """One HTTP request and its response, on a connection of its own."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader, self._writer = reader, writer
        self._http = h11.Connection(h11.CLIENT)
        self._rest = b""
        """What has been received after the last line."""

    def send(self, call: Call, headers: Headers) -> None:
        body = b"" if call.body is None else as_yaml(call.body)
        fixed = [("Host", "localhost"), ("Connection", "close"), ("Content-Length", str(len(body)))]
        names = [(name.encode(), value.encode()) for name, value in (*fixed, *headers)]
        head = h11.Request(method=call.method, target=call.target, headers=names)
        events = (head, h11.Data(body), h11.EndOfMessage())
        # In one write: a second would close the connection before an early error is read.
        self._writer.write(b"".join(self._http.send(each) or b"" for each in events))

    async def head(self) -> h11.Response:
        while True:
            event = await self._event()
            if isinstance(event, h11.Response):
                return event

    async def read(self) -> bytes:
        """The whole body."""
        pieces = []
        while piece := await self._piece():
            pieces.append(piece)
        return b"".join(pieces)

    async def readline(self) -> bytes:
        """The next line of the body; empty at its end."""
        pieces = [self._rest]
        while b"\n" not in pieces[-1]:
            piece = await self._piece()
            if not piece:
                self._rest = b""
                return b"".join(pieces)
            pieces.append(piece)
        end, newline, self._rest = pieces.pop().partition(b"\n")
        return b"".join((*pieces, end, newline))

    async def _piece(self) -> bytes:
        event = await self._event()
        return bytes(event.data) if isinstance(event, h11.Data) else b""

    async def _event(self) -> h11.Event | type[h11.PAUSED]:
        while (event := self._http.next_event()) is h11.NEED_DATA:
            self._http.receive_data(await self._reader.read(_PIECE))
        return event  # type: ignore[return-value]
