"""HTTPS connections to the API server, with credentials that this process reads itself.

They use the official client's credentials and TLS settings, but not its generated models, which
would cost time and memory.
"""

import asyncio
import socket
import weakref
from collections.abc import AsyncGenerator, AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from typing import Any

import aiohttp
from kubernetes.aio.client import Configuration
from kubernetes.aio.client.rest import RESTClientObject
from multidict import CIMultiDict

from countersign.cluster.connection import Call, Connection, Headers, Response, api_error, joined
from countersign.cluster.interface import PatchType
from countersign.cluster.transport.encoding import as_yaml
from countersign.errors import ApiError

_HEARTBEAT = 30.0
"""Seconds between two pings of a WebSocket, which detect a broken connection."""
_ERROR_BODY_TIMEOUT = 5.0
"""Seconds to wait for the body of an error response."""
_CLOSING_ITERATIONS = 20
"""Iterations of the event loop to wait for closed sockets; asyncio needs four."""


class Sockets:
    """The sockets of a connection pool, to close all of them with it.

    aiohttp forgets a connection as soon as it closes it, but TLS waits up to 30 seconds for the
    server to confirm. And asyncio forgets a connection that is cancelled before its TLS handshake.
    Both would still be open when the event loop of a short program ends.
    """

    def __init__(self) -> None:
        self._sockets: weakref.WeakSet[socket.socket] = weakref.WeakSet()

    def create(self, address: tuple[Any, ...]) -> socket.socket:
        """Create a socket for an address as ``getaddrinfo`` returns it."""
        family, kind, protocol, *_ = address
        created = socket.socket(family, kind, protocol)
        self._sockets.add(created)
        return created

    async def close(self) -> None:
        for each in self._open_sockets():
            with suppress(OSError):  # Not connected yet, or no longer.
                each.shutdown(socket.SHUT_RDWR)
        for _ in range(_CLOSING_ITERATIONS):
            if not self._open_sockets():
                return
            await asyncio.sleep(0)

    def _open_sockets(self) -> list[socket.socket]:
        return [each for each in self._sockets if each.fileno() != -1]


class Pool(RESTClientObject):
    """The official client's connection pool. It renews credentials, and closes all its sockets."""

    def __init__(self, configuration: Configuration) -> None:
        configuration.connection_pool_maxsize = 0  # No limit: we have our own.
        # Otherwise each request looks for a proxy and a netrc file, in a thread.
        configuration.client_session_kwargs = {"trust_env": False}
        configuration.retries = None  # None disables them; False would mean infinitely many. Since
        # 3.13, Python would reject old clusters, whose authorities have no key identifiers.
        configuration.disable_strict_ssl_verification = True
        super().__init__(configuration)
        self._sockets = Sockets()
        self._configuration = configuration
        self._certificate = configuration.cert_file

    async def authorization(self) -> str | None:
        """Renew the credentials if they have expired, and return the ``Authorization`` header.

        As in client-go, a new client certificate closes all connections, which use the old one.
        """
        configuration = self._configuration
        token = await configuration.get_api_key_with_prefix("BearerToken", alias="authorization")
        if configuration.cert_file not in (None, self._certificate):
            self.ssl_context.load_cert_chain(configuration.cert_file, configuration.key_file)
            self._certificate = configuration.cert_file
            await self._sockets.close()
        return token

    def new_connector(self) -> aiohttp.TCPConnector:
        return aiohttp.TCPConnector(
            limit=self.maxsize, ssl=self.ssl_context, socket_factory=self._sockets.create
        )

    _create_connector = new_connector

    @property
    def connector(self) -> aiohttp.BaseConnector | None:
        if self.pool_manager is None:  # There was no request yet.
            self.pool_manager = self._create_pool_manager()
        return self.pool_manager.connector

    async def close(self) -> None:
        session = self.pool_manager
        if session is not None and session.connector is not None:
            await session.connector.close(abort_ssl=True)
        await super().close()
        await self._sockets.close()


class HttpsConnection(Connection):
    """A connection pool for the API server."""

    def __init__(self, configuration: Configuration, **options: Any) -> None:
        """Create the pool for a configuration. ``options`` are those of ``Connection``."""
        super().__init__(**options)
        self.server = str(configuration.host)
        self._configuration = configuration
        self._pool = Pool(configuration)

    async def close(self) -> None:
        await self._pool.close()

    @asynccontextmanager
    async def _open(
        self, call: Call, headers: Headers, seconds: float | None
    ) -> AsyncIterator[Response]:
        limits = aiohttp.ClientTimeout(total=seconds, sock_connect=self._timeout)
        with _network_errors_as_api_errors(f"{call.method} {call.path}"):
            body, complete = call.body, await self._with_credentials(headers)
            if complete.get("Content-Type") == PatchType.APPLY:
                # With a parameter in the content type, the pool does not encode the body again.
                body, complete["Content-Type"] = as_yaml(body), f"{PatchType.APPLY}; charset=utf-8"
            sent = await self._pool.request(  # type: ignore[no-untyped-call]
                call.method,
                self.server + call.target,
                headers=complete,
                body=body,
                _request_timeout=limits,
            )
            answer: aiohttp.ClientResponse = sent.response
            async with answer:
                try:
                    received = joined(answer.headers.items())
                    yield Response(answer.status, received, answer.read, answer.content.readline)
                finally:
                    if answer.connection is not None and answer.connection.transport is not None:
                        # Not all was read. TLS's orderly shutdown could outlast the event loop.
                        answer.connection.transport.abort()

    async def messages(self, call: Call, protocol: str) -> AsyncGenerator[bytes]:
        """Open a WebSocket and return its binary messages until it is closed.

        An ``ApiError`` with a code means that the WebSocket was rejected, one with a reason that
        the API server itself rejected it. Without a code, the connection broke or was never opened.
        """
        self._check_leading(call)
        headers = await self._with_credentials(self._headers(call))
        with _network_errors_as_api_errors(call.path):
            async with (
                self._websocket_session() as session,
                session.ws_connect(
                    self.server + call.target,
                    headers=headers,
                    protocols=(protocol,),
                    heartbeat=_HEARTBEAT,
                    proxy=self._configuration.proxy,
                    server_hostname=self._configuration.tls_server_name,
                ) as websocket,
            ):
                async for message in websocket:
                    if message.type is aiohttp.WSMsgType.BINARY and message.data:
                        yield message.data

    def _websocket_session(self) -> aiohttp.ClientSession:
        """Create a session that uses the same connections, but never repeats a request."""
        return aiohttp.ClientSession(
            connector=self._pool.connector,
            connector_owner=False,
            trust_env=False,
            middlewares=(_raise_server_error, _without_retry),
        )

    async def _with_credentials(self, headers: Headers) -> CIMultiDict[str]:
        """Add the configuration's own token, unless there is another one."""
        complete = CIMultiDict(headers)
        if "Authorization" not in complete and (token := await self._pool.authorization()):
            complete["Authorization"] = token
        return complete


async def _raise_server_error(
    request: aiohttp.ClientRequest, handler: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    """Raise the API server's own error if it rejects a WebSocket; aiohttp keeps only its code."""
    response = await handler(request)
    if response.ok:
        return response
    try:
        async with asyncio.timeout(_ERROR_BODY_TIMEOUT):
            body = await response.read()
    except aiohttp.ClientError, OSError, TimeoutError:
        body = b""  # The code is sufficient.
    raise api_error(response.status, joined(response.headers.items()), body)


async def _without_retry(
    request: aiohttp.ClientRequest, handler: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    """Raise connection errors as a type after which aiohttp does not repeat the request.

    aiohttp repeats a GET if its connection breaks. But the GET that opens a WebSocket runs a
    command, which must not run twice.
    """
    try:
        return await handler(request)
    except aiohttp.ClientConnectorError:
        raise
    except (aiohttp.ClientOSError, aiohttp.ServerDisconnectedError) as error:
        raise aiohttp.ClientConnectionError(str(error)) from error


@contextmanager
def _network_errors_as_api_errors(what: str) -> Iterator[None]:
    """Raise network errors as ``ApiError``; ``what`` begins its message."""
    try:
        yield
    except TimeoutError as error:
        raise ApiError(f"{what}: timed out") from error
    except aiohttp.WSServerHandshakeError as error:
        raise ApiError(f"{error.status} {error.message}", code=error.status) from error
    except (aiohttp.ClientError, OSError) as error:
        raise ApiError(f"{what}: {_network_error(error)}") from error


def _network_error(error: Exception) -> str:
    """Describe a network error in a few words. The original text can repeat addresses."""
    if isinstance(error, aiohttp.ClientSSLError):
        return str(error)
    if isinstance(error, ConnectionRefusedError) or "Connect call failed" in str(error):
        return "connection refused"
    if isinstance(error, (aiohttp.ClientConnectionError, aiohttp.ClientPayloadError, OSError)):
        return f"connection reset ({type(error).__name__})"
    return str(error) or type(error).__name__
