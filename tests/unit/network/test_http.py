"""Requests to other services, through proxies and with certificates as companies have them."""

import contextlib
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from countersign.network.http import HttpClient, NoAnswerError, address, origin
from countersign.network.proxies import proxy_for
from tests.support.for_each import for_each
from tests.support.services.old_authority import old_authority


async def repeat(request: web.Request) -> web.Response:
    """Answer with the cookie and the URL that were sent."""
    text = f"{request.headers.get('Cookie')} {request.raw_path}"
    return web.Response(text=text, headers={"Set-Cookie": "a=b"})


@contextlib.asynccontextmanager
async def server(**options: Any) -> AsyncIterator[TestServer]:
    app = web.Application()
    app.router.add_get("/{path:.*}", repeat)
    running = TestServer(app)
    await running.start_server(**options)
    yield running
    await running.close()


@pytest.mark.slow
async def test_an_answer_is_read_up_to_a_limit_and_leaves_no_cookie() -> None:
    client = HttpClient()
    async with server() as running:
        url = str(running.make_url("/path"))
        for _ in range(2):
            assert (await client.send("GET", url, read=10)).body == b"None /path"
        assert (await client.send("GET", url)).body == b""
        with pytest.raises(NoAnswerError, match="the response is too large"):
            await client.send("GET", url, read=9)
        await client.close()


@pytest.mark.slow
async def test_a_proxy_of_the_environment_is_used(monkeypatch: pytest.MonkeyPatch) -> None:
    client = HttpClient()
    async with server() as proxy:
        monkeypatch.setenv("HTTP_PROXY", f"{proxy.host}:{proxy.port}")
        answer = await client.send("GET", "http://login.example/keys", read=100)
        await client.close()
    assert answer.body == b"None http://login.example/keys"


@pytest.mark.slow
@for_each("proxy", ["socks5://s3cr3t@proxy:1080", "http://proxy:s3cr3t", "http://"])
async def test_a_proxy_that_cannot_be_used_is_named_without_its_password(proxy: str) -> None:
    client = HttpClient()
    with pytest.MonkeyPatch.context() as environment:
        environment.setenv("HTTPS_PROXY", proxy)
        with pytest.raises(NoAnswerError, match="HTTPS_PROXY or HTTP_PROXY is not") as caught:
            await client.send("GET", "https://login.example")
    assert "s3cr3t" not in str(caught.value)


PROXY = "http://proxy:3128"
IN_CLUSTER = "10.0.0.0/8, .svc,fd00::/8,.cluster.local,audit:8080"


@for_each(
    ("url", "proxy"),
    [
        ("https://hooks.example", PROXY),
        ("https://11.0.0.1", PROXY),
        ("http://hooks.example", None),
        ("https://10.96.0.1:6443", None),
        ("https://[fd00::1]", None),
        ("https://audit.shop.svc", None),
        ("https://user:password@audit:8080", None),
        ("https://audit", PROXY),
        ("https://LOCALHOST:8080", None),
        ("https://[::1]", None),
    ],
)
def test_the_no_proxy_variable_is_read_as_clusters_set_it(url: str, proxy: str | None) -> None:
    with pytest.MonkeyPatch.context() as environment:
        environment.delenv("HTTP_PROXY", raising=False)
        environment.setenv("HTTPS_PROXY", PROXY)
        environment.setenv("NO_PROXY", IN_CLUSTER)
        assert proxy_for(url) == proxy


@for_each(
    ("no_proxy", "url", "proxy"),
    [
        ("localhost, *.svc", "https://web.shop.svc:8443/cart", None),
        ("*.svc:8443", "https://web.shop.svc:8443/cart", None),
        ("*.svc:8443", "https://web.shop.svc/cart", PROXY),
        ("*.svc", "https://websvc", PROXY),
        ("localhost,*", "https://example.com", None),
    ],
)
def test_no_proxy_accepts_the_stars_that_kubectl_accepts(no_proxy, url, proxy) -> None:
    with pytest.MonkeyPatch.context() as environment:
        for name, value in {"https_proxy": PROXY, "no_proxy": no_proxy}.items():
            environment.setenv(name, value)
        assert proxy_for(url) == proxy


async def test_an_old_authority_of_a_company_is_trusted_if_it_is_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    ca, tls = old_authority(tmp_path)
    client, unnamed = HttpClient(), HttpClient()
    async with server(ssl=tls) as running:
        url = f"https://127.0.0.1:{running.port}/"
        with pytest.raises(NoAnswerError, match="its certificate is not trusted: "):
            await unnamed.send("GET", url)
        monkeypatch.setenv("SSL_CERT_FILE", str(ca))
        assert (await client.send("GET", url)).code == 200
        await client.close()
        await unnamed.close()


@for_each(
    ("url", "written_by_browsers"),
    [
        ("https://Approvals.Example.com", "https://approvals.example.com"),
        ("https://approvals.example.com:443/requests?a=b", "https://approvals.example.com"),
        ("http://countersign:8080/", "http://countersign:8080"),
        ("https://bücher.example", "https://xn--bcher-kva.example"),
        ("http://[::1]:80", "http://[::1]"),
    ],
)
def test_the_origin_of_a_page_is_written_as_browsers_do(url: str, written_by_browsers: str) -> None:
    assert origin(url) == written_by_browsers


@for_each(
    ("url", "says"),
    [
        ("https://approvals.example.com/requests", "specify only https:// and the host"),
        ("ftp://approvals.example.com", "it is not an https:// URL"),
        ("https://approvals.example.com:x", "it is not a URL"),
    ],
)
def test_the_address_of_a_page_has_only_its_origin(url: str, says: str) -> None:
    assert address("https://Approvals.example.com/") == "https://Approvals.example.com"
    with pytest.raises(ValueError, match=says):
        address(url)
