"""HTTP requests to other services, such as chat services and Prometheus (not to the API server).

URLs, headers and bodies contain secrets. No log and no error repeats them.
"""

import asyncio
import logging
import re
import socket
import ssl
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from http.cookiejar import CookieJar, DefaultCookiePolicy
from pathlib import Path

lazy import httpx

from countersign.errors import CountersignError
from countersign.network.proxies import proxy_for

TIMED_OUT = "timed out"
_UNKNOWN_NAME = (
    "TLSV1_UNRECOGNIZED_NAME",
    "TLSV1_ALERT_INTERNAL_ERROR",
    "SSLV3_ALERT_HANDSHAKE_FAILURE",
)
"""How servers without a default certificate end a handshake for a name that they do not have."""
_TIMEOUT = partial(asyncio.timeout, 10.0)
for _library in ("httpx", "httpcore"):  # They log URLs.
    logging.getLogger(_library).setLevel(logging.WARNING)


class NoAnswerError(CountersignError):
    """There was no complete HTTP response. The message gives a short reason.

    ``may_be_wrong_url`` means that the host is unknown, or that its certificate is not trusted.
    """

    def __init__(self, message: str, *, may_be_wrong_url: bool = False) -> None:
        super().__init__(message)
        self.may_be_wrong_url = may_be_wrong_url


class HandshakeError(NoAnswerError):
    """The TLS handshake has failed, so that no request was sent."""


class TimedOutError(NoAnswerError):
    """The response did not arrive within the client's timeout."""

    def __init__(self) -> None:
        super().__init__(TIMED_OUT)


@dataclass(frozen=True)
class HttpResponse:
    """The response to a request. Header names are in lower case."""

    code: int
    headers: Mapping[str, str]
    body: bytes = b""


class HttpClient:
    """Sends requests, through the proxies that the environment names.

    Redirects are not followed, so that no other host learns a secret.
    """

    def __init__(
        self, *, timeout: Callable[[], asyncio.Timeout] = _TIMEOUT, ca_file: Path | None = None
    ) -> None:
        """``timeout`` limits each request, from connecting to the end of the response.

        With ``ca_file``, only the certificate authorities in that file are trusted.
        """
        self._ca_file = ca_file
        self._timeout = timeout
        self._tls: ssl.SSLContext | None = None
        self._clients: dict[str | None, httpx.AsyncClient] = {}
        """By proxy."""

    async def send(
        self,
        method: str,
        url: str,
        *,
        headers: Mapping[str, str] | None = None,
        body: bytes = b"",
        read: int = 0,
        tls_name: str | None = None,
    ) -> HttpResponse:
        """Send a request once. Raises ``NoAnswerError``.

        ``read`` is the maximum size of the response body in bytes; without it, none is read.
        ``tls_name`` replaces the URL's host in the TLS handshake, unless a proxy is used.
        """
        sent = {"User-Agent": "countersign", "Accept-Encoding": "identity", **(headers or {})}
        tls = {"sni_hostname": tls_name} if tls_name else None
        try:
            client = self._client(url)
            async with (
                self._timeout(),
                client.stream(method, url, headers=sent, content=body, extensions=tls) as response,
            ):
                received = await _body(response, read) if read else b""
                return HttpResponse(response.status_code, response.headers, received)
        except TimeoutError:
            raise TimedOutError from None
        except (httpx.HTTPError, httpx.InvalidURL, OSError, ValueError) as error:
            raise _no_answer(error) from None

    async def close(self) -> None:
        for client in self._clients.values():
            await client.aclose()

    def _client(self, url: str) -> httpx.AsyncClient:
        proxy = proxy_for(url)
        if proxy not in self._clients:
            self._tls = self._tls or _tls(self._ca_file)
            self._clients[proxy] = httpx.AsyncClient(
                verify=self._tls,
                proxy=None if proxy is None else _proxy(proxy, self._tls),
                trust_env=False,  # It cannot read what NO_PROXY contains in many clusters.
                timeout=None,  # noqa: S113 - we have our own
                cookies=CookieJar(DefaultCookiePolicy(allowed_domains=())),
            )
        return self._clients[proxy]


def origin(url: str) -> str:
    """Scheme, host and port of a web page as browsers write them. Raises ``ValueError``.

    The host is in lower case and in ASCII, and a default port is left out.
    """
    try:
        parsed = httpx.URL(url)
        host = parsed.host
    except httpx.InvalidURL, ValueError:  # Its text quotes the host.
        raise ValueError("it is not a URL") from None
    if parsed.scheme not in ("https", "http") or not host:
        raise ValueError("it is not an https:// URL")
    return f"{parsed.scheme}://{parsed.netloc.decode()}"


def address(url: str) -> str:
    """The address of a web page as it is written, without a slash at its end.

    Raises ``ValueError`` if there is more than scheme, host and port.
    """
    written = url.rstrip("/")
    if not re.fullmatch(r"[a-z]+://[^/?#\s<>|]+", written, re.IGNORECASE):
        raise ValueError(
            "specify only https:// and the host, for example https://approvals.example.com"
        )
    origin(written)
    return written


def _proxy(url: str, tls: ssl.SSLContext) -> httpx.Proxy:
    url = url if "://" in url else f"http://{url}"
    try:
        origin(url)
    except ValueError:
        raise NoAnswerError("HTTPS_PROXY or HTTP_PROXY is not an http:// URL") from None
    return httpx.Proxy(url, ssl_context=tls if url.startswith("https:") else None)


def _tls(ca_file: Path | None = None) -> ssl.SSLContext:
    """Trust only the authorities in the file, or else those in SSL_CERT_FILE and SSL_CERT_DIR."""
    context = ssl.create_default_context(cafile=ca_file)
    # Since 3.13, Python would reject old corporate CAs that have no key identifiers.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


async def _body(response: httpx.Response, limit: int) -> bytes:
    body = bytearray()
    async for chunk in response.aiter_bytes():
        body += chunk
        if len(body) > limit:
            raise NoAnswerError("the response is too large")
    return bytes(body)


def _no_answer(error: Exception) -> NoAnswerError:
    """Describe the error in a few words. The text of an error can contain the URL."""
    cause: BaseException | None = error
    while cause is not None:
        if isinstance(cause, ssl.SSLCertVerificationError):
            reason = f"its certificate is not trusted: {cause.verify_message}"
            return HandshakeError(f"no answer ({reason})", may_be_wrong_url=True)
        if isinstance(cause, ssl.SSLError) and cause.reason in _UNKNOWN_NAME:
            return HandshakeError(f"no answer ({type(error).__name__})")
        if isinstance(cause, socket.gaierror):
            return NoAnswerError("no answer (its host is unknown)", may_be_wrong_url=True)
        if isinstance(cause, ConnectionRefusedError):
            return NoAnswerError("no answer (connection refused)")
        cause = cause.__cause__ or cause.__context__
    return NoAnswerError(f"no answer ({type(error).__name__})")
