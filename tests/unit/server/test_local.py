"""Other programs and websites on the same machine cannot use the web UI."""

from collections.abc import AsyncIterator

import pytest
from aiohttp import ClientConnectionError, ClientSession, CookieJar

from countersign.server.app import HEADERS
from countersign.server.local import HOST, serve
from tests.support.fakes.connection import Server

ALICE = {"status": {"userInfo": {"username": "alice"}}}


@pytest.fixture
async def link() -> AsyncIterator[str]:
    """The link that logs Alice in; there are no requests."""
    api = Server(ALICE, *[{"items": []}] * 50)
    async with serve(api.client) as link:
        yield link


@pytest.fixture
async def browser() -> AsyncIterator[ClientSession]:
    async with ClientSession(cookie_jar=CookieJar(unsafe=True)) as session:
        yield session


async def status(browser: ClientSession, url: str, host: str = "") -> int:
    async with browser.get(url, headers={"Host": host} if host else {}) as answer:
        return answer.status


async def test_the_link_logs_in_one_browser_once(link: str, browser: ClientSession) -> None:
    page = link.partition("/login")[0]
    assert await status(browser, page) == 403
    assert await status(browser, f"{page}/login?secret=é") == 403
    assert await status(browser, link) == 200
    assert await status(browser, page) == 200
    async with ClientSession() as another:
        assert await status(another, link) == 403
        assert await status(another, page) == 403


async def test_the_web_ui_stops_when_its_command_ends(browser: ClientSession) -> None:
    async with serve(Server(ALICE).client) as link:
        assert await status(browser, link.partition("/login")[0]) == 403
    with pytest.raises(ClientConnectionError):
        await status(browser, link)


async def test_a_request_outside_the_chosen_namespace_is_looked_up(browser: ClientSession) -> None:
    api = Server(ALICE, *[{"items": []}] * 50)
    async with serve(api.client.within("night")) as link:
        await status(browser, link)
        await status(browser, f"{link.partition('/login')[0]}/requests/shop/web")
    assert "namespaces/shop/approvalrequests/web" in str(api.calls)


async def test_another_name_for_this_address_is_rejected(link: str, browser: ClientSession) -> None:
    page = link.partition("/login")[0]
    port = page.rpartition(":")[2]
    assert await status(browser, link, host="evil.example") == 403
    assert await status(browser, link, host=f"{HOST}:{port}") == 200
    for host in ("evil.example", f"evil.example:{port}", f"localhost:{port}"):
        assert await status(browser, page, host=host) == 403


async def test_another_website_cannot_approve(link: str, browser: ClientSession) -> None:
    assert await status(browser, link) == 200
    url = f"{link.partition('/login')[0]}/requests/shop/web/approve"
    for headers in ({}, {"Origin": "null"}, {"Origin": "http://evil.example"}):
        async with browser.post(url, headers=headers) as answer:
            assert answer.status == 403
            assert "Cross-origin requests are not allowed" in await answer.text()


async def test_every_answer_forbids_scripts_frames_and_other_hosts(
    link: str, browser: ClientSession
) -> None:
    assert "unsafe" not in HEADERS["Content-Security-Policy"]
    assert await status(browser, link) == 200
    for path in ("/", "/static/page.js", "/none"):
        async with browser.get(f"{link.partition('/login')[0]}{path}") as answer:
            assert HEADERS.items() <= answer.headers.items()
            policy = answer.headers["Content-Security-Policy"]
            # The size of a compressed page could reveal its content.
            assert ("Content-Encoding" in answer.headers) == (path == "/static/page.js")
        assert "default-src 'none'" in policy
        assert "frame-ancestors 'none'" in policy
