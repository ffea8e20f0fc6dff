"""Login at the in-cluster server, as far as it needs no identity provider."""

import secrets
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import urlencode
from uuid import uuid4

import aiohttp
import pytest
from aiohttp import web
from structlog.testing import capture_logs
from yarl import URL

from countersign.errors import ApiError
from countersign.server.app import create_app
from countersign.server.authentication.login import OidcLogin
from countersign.server.authentication.oidc import Challenge, Identity, LoginError
from countersign.server.authentication.sessions import Cookies
from countersign.server.settings import ServerSettings
from countersign.timing.limiter import RateLimiter
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each

TOKEN = "header.eyJzdWIiOiLDpCJ9.signature"


SETTINGS: dict[str, Any] = {
    "url": "http://127.0.0.1",
    "issuer": "https://login.example.com",
    "client_id": "c",
    "session_key": "k" * 32,
}


class Provider:
    """An identity provider that knows one code and its user."""

    def __init__(self, **claims: Any) -> None:
        self._claims = {"exp": time.time() + 60, **claims}
        self.scopes = "openid email groups"
        """The scopes that the provider lists."""

    async def login_url(self, _: Challenge, state: str, scopes: str) -> str:
        return f"https://login.example.com/?{urlencode({'state': state, 'scope': scopes})}"

    async def logout_url(self) -> str:
        return "https://login.example.com/logout?a=b&client_id=c"

    async def known_scopes(self) -> str:
        return self.scopes

    async def identity(self, code: str, _: Challenge) -> Identity:
        if code != "known":
            raise LoginError(f"The provider does not know the code {code}.")
        return Identity(TOKEN, self._claims)


@asynccontextmanager
async def serving(provider: Provider, api: Server, **settings: Any) -> AsyncIterator[str]:
    """The server's address. A client can make four requests to log in."""
    login = OidcLogin(
        ServerSettings(**SETTINGS | settings),
        provider,  # type: ignore[arg-type]
        Cookies("k" * 32, secure=False),
        api,  # type: ignore[arg-type]
        # No period ends during the test, and no two clients share a counter.
        RateLimiter(4, period=1e12, counters=1_000_000),
    )
    app = create_app(login)
    login.add_routes(app)
    runner = web.AppRunner(app)
    await runner.setup()
    await web.TCPSite(runner, "127.0.0.1", 0).start()
    yield f"http://127.0.0.1:{runner.addresses[0][1]}"
    await runner.cleanup()


NOTHING: list[Any] = [{"items": []}] * 14
"""What the first page reads, if there is nothing."""


@pytest.fixture
async def address() -> AsyncIterator[str]:
    """The address of a server that requires no login."""
    async with serving(Provider(), Server()) as address:
        yield address


async def ask(url: str, client: str = "") -> int:
    """The status of the answer to a client behind an Ingress."""
    headers = {"X-Forwarded-For": client} if client else {}
    async with (
        aiohttp.ClientSession() as session,
        session.get(url, headers=headers, allow_redirects=False) as answer,
    ):
        return answer.status


@for_each("url", ["https://Approvals.Example.com", "https://approvals.example.com:443/"])
async def test_buttons_work_however_the_url_is_written(url: str) -> None:
    """Browsers write hosts in lower case, and leave out the default port."""
    assert ServerSettings(**SETTINGS | {"url": url}).redirect_uri == f"{url.rstrip('/')}/callback"
    async with serving(Provider(), Server(), url=url) as address, aiohttp.ClientSession() as page:
        for origin, status in (("https://approvals.example.com", 200), ("https://else", 403)):
            async with page.post(f"{address}/logout", headers={"Origin": origin}) as answer:
                assert answer.status == status
                if status == 200:
                    assert answer.cookies["countersign-session"]["max-age"] == "0"
                    # The provider would log the next visitor in as the same user.
                    assert (
                        "https://login.example.com/logout?a=b&amp;client_id=c"
                        in await answer.text()
                    )


async def test_frequent_logins_are_limited_by_address(address: str) -> None:
    invented = (f"10.0.0.{number}, 192.0.2.1" for number in range(4))
    assert [await ask(f"{address}/login", client) for client in invented] == [303] * 4
    for path in ("/login", "/callback"):
        assert await ask(f"{address}{path}", "192.0.2.1") == 429
    assert await ask(f"{address}/login", "192.0.2.2") == 303
    assert await ask(f"{address}/login") == 303


async def test_a_long_link_does_not_prevent_a_login(address: str) -> None:
    assert await ask(f"{address}/login?to=/{secrets.token_urlsafe(4500)}") == 303


class Browser:
    """A browser that follows no redirects by itself."""

    def __init__(self, address: str, session: aiohttp.ClientSession) -> None:
        self._address = address
        self._session = session

    async def open(self, path: str, **query: str) -> tuple[URL, str]:
        """Where it is sent, and the page that it sees otherwise."""
        url = URL(self._address + path).update_query(query)
        async with self._session.get(url, headers=OPENED, allow_redirects=False) as answer:
            return URL(answer.headers.get("Location", "")), await answer.text()

    async def log_in(self, to: str = "/") -> dict[str, str]:
        """Begin a login. Returns what the provider is asked."""
        sent, _ = await self.open("/login", to=to)
        return dict(sent.query)


OPENED = {"Accept": "text/html,application/xhtml+xml,*/*;q=0.8"}
"""What browsers send if a page is opened. Old ones send no Sec-Fetch-Mode."""


@asynccontextmanager
async def browser(address: str, *, cookies: bool = True) -> AsyncIterator[Browser]:
    jar = aiohttp.CookieJar(unsafe=True) if cookies else aiohttp.DummyCookieJar()
    async with aiohttp.ClientSession(cookie_jar=jar) as session:
        yield Browser(address, session)


async def test_a_login_of_another_browser_is_started_again() -> None:
    """Otherwise, a user could be logged in with the attacker's account."""
    async with (
        serving(Provider(), Server(known("alice"))) as address,
        browser(address) as attacker,
        browser(address) as victim,
    ):
        assert (
            "was not started in this browser"
            in (await victim.open("/callback", state="x", code="y"))[1]
        )
        state = (await attacker.log_in("/requests/shop/web"))["state"]
        sent, _ = await victim.open("/callback", state=state, code="known")
        assert sent.host == "login.example.com"
        sent, _ = await victim.open("/callback", state=sent.query["state"], code="known")
        assert sent.path == "/requests/shop/web"


async def test_two_tabs_can_log_in_at_once() -> None:
    async with (
        serving(Provider(), Server(known("alice"), known("alice"))) as address,
        browser(address) as tabs,
    ):
        first, second = [await tabs.log_in(f"/requests/shop/{each}") for each in "ab"]
        for tab, path in ((second, "/requests/shop/b"), (first, "/requests/shop/a")):
            assert (await tabs.open("/callback", state=tab["state"], code="known"))[0].path == path


async def test_a_browser_without_cookies_gets_an_error_instead_of_redirects(address: str) -> None:
    async with browser(address, cookies=False) as forgetful:
        state = (await forgetful.log_in())["state"]
        sent, _ = await forgetful.open("/callback", state=state, code="known")
        _, page = await forgetful.open("/callback", state=sent.query["state"], code="known")
    assert "Your browser is blocking cookies" in page


async def test_the_reason_of_the_provider_is_on_the_page_and_in_the_log(address: str) -> None:
    async with browser(address) as visitor:
        state = (await visitor.log_in())["state"]
        reason = {"error": "access_denied", "error_description": "<b>Ask\u202e IT</b>"}
        with capture_logs() as logs:
            _, page = await visitor.open("/callback", state=state, **reason)
    assert "rejected the login (access_denied: &lt;b&gt;Ask IT&lt;/b&gt;)" in page
    assert [each["reason"] for each in logs] == [
        "The identity provider rejected the login (access_denied: <b>Ask IT</b>)."
    ]


async def test_scopes_are_left_out_if_the_provider_rejects_them_and_does_not_list_them() -> None:
    provider = Provider()
    provider.scopes = "openid email"
    async with serving(provider, Server()) as address, browser(address) as visitor:
        asked = await visitor.log_in("/requests/shop/web")
        assert asked["scope"] == "openid email groups"
        with capture_logs() as logs:
            sent, _ = await visitor.open("/callback", state=asked["state"], error="invalid_scope")
        assert [each["scopes"] for each in logs] == ["openid email"]
        assert sent.query["scope"] == "openid email"
        _, page = await visitor.open("/callback", state=sent.query["state"], error="invalid_scope")
    assert "rejected the login (invalid_scope)" in page


async def test_a_login_returns_to_the_longest_path_that_providers_take() -> None:
    path = f"/{secrets.token_urlsafe(300)[:299]}"
    async with serving(Provider(), Server(known("alice"))) as address, browser(address) as visitor:
        state = (await visitor.log_in(path))["state"]
        assert len(state) <= 1024
        assert (await visitor.open("/callback", state=state, code="known"))[0].path == path


# --- The user's identity at the API server --------------------------------------------------------

UNKNOWN = ApiError("Unauthorized", code=401)
TOO_MANY = {"_claim_names": {"groups": "src1"}, "_claim_sources": {"src1": {"endpoint": "x"}}}
MAPPED = {
    "identity": "impersonation",
    "username_claim": "sub",
    "username_prefix": "oidc:",
    "groups_prefix": "oidc:",
}


def known(name: str) -> dict[str, Any]:
    """The API server's response to a user who asks who they are."""
    return {"status": {"userInfo": {"username": name, "groups": ["sre"]}}}


async def log_in(
    provider: Provider, api: Server, to: str = "/", **settings: Any
) -> tuple[str, str]:
    """Log in. Returns the path that the browser is sent to, and the page it sees."""
    async with (
        serving(provider, api, **settings) as address,
        aiohttp.ClientSession(cookie_jar=aiohttp.CookieJar(unsafe=True)) as session,
    ):
        login = session.get(f"{address}/login", params={"to": to}, allow_redirects=False)
        async with login as answer:
            state = URL(answer.headers["Location"]).query["state"]
        query = {"state": state, "code": "known"}
        async with session.get(f"{address}/callback", params=query) as answer:
            return answer.url.path, await answer.text()


async def test_a_login_returns_to_the_requested_page() -> None:
    api = Server(known("alice"), ApiError("it is not there", code=404))
    with capture_logs() as logs:
        path, page = await log_in(Provider(), api, to="/requests/shop/web")
    assert logs == [{"event": "logged in", "log_level": "info", "user": "alice"}]
    assert path == "/requests/shop/web"
    assert "<b>alice</b>" in page
    for elsewhere in ("//evil.example", "/\\evil.example", "https://evil.example"):
        assert (await log_in(Provider(), Server(known("alice"), *NOTHING), elsewhere))[0] == "/"


@pytest.mark.slow
@for_each(
    ("claims", "answer", "settings", "said"),
    [
        ({}, UNKNOWN, {}, "does not accept this identity provider&#39;s tokens"),
        (TOO_MANY, UNKNOWN, {}, "too many groups"),
        ({}, ApiError("no answer"), {}, "The API server is not responding"),
        ({"sub": "alice"}, UNKNOWN, MAPPED, "<b>oidc:alice</b>"),
        ({"sub": "alice"}, known("oidc:alice"), MAPPED, "<b>oidc:alice</b>"),
        ({"sub": "alice"}, known("alice"), MAPPED, "would be oidc:alice here, but is alice in"),
        ({"sub": ""}, UNKNOWN, MAPPED, "has no claim sub"),
        ({"sub": "system:admin"}, UNKNOWN, MAPPED | {"username_prefix": ""}, "Names that begin"),
        (
            {"sub": "alice", "groups": ["sre", "system:masters"]},
            UNKNOWN,
            MAPPED | {"groups_prefix": ""},
            "Names that begin",
        ),
    ],
)
async def test_users_need_the_name_that_they_have_in_kubectl(
    claims: dict[str, Any], answer: Any, settings: dict[str, Any], said: str
) -> None:
    answers = [answer, *([known("the same")] if settings else []), *NOTHING]
    _, page = await log_in(Provider(**claims), Server(*answers), **settings)
    assert said in page


@for_each(
    ("answer", "said"),
    [
        (ApiError("users is forbidden", code=403), "needs Kubernetes 1.36, or set"),
        (ApiError("no answer"), "The API server is not responding"),
    ],
)
async def test_users_whom_the_server_cannot_impersonate_are_rejected(
    answer: ApiError, said: str
) -> None:
    _, page = await log_in(Provider(sub="alice"), Server(UNKNOWN, answer), **MAPPED)
    assert said in page


BOSS = {"email": "boss@corp.example"}
BY_EMAIL = MAPPED | {"username_claim": "email", "username_prefix": "-"}


@pytest.mark.slow
@for_each(
    ("claims", "said"),
    [
        (BOSS, "<b>boss@corp.example</b>"),
        (BOSS | {"email_verified": True}, "<b>boss@corp.example</b>"),
        *((BOSS | {"email_verified": each}, "has not verified") for each in (False, None, "true")),
        *((BOSS | {"groups": each}, "<b>boss@corp.example</b>") for each in (None, 1, "sre")),
        (BOSS | TOO_MANY, "too many groups"),
    ],
)
async def test_the_claims_of_an_id_token_are_read_as_by_the_api_server(
    claims: dict[str, Any], said: str
) -> None:
    _, page = await log_in(
        Provider(**claims), Server(UNKNOWN, known("the same"), *NOTHING), **BY_EMAIL
    )
    assert said in page


async def test_groups_that_do_not_fit_into_the_cookies_are_asked_for_with_each_page() -> None:
    alice = {"status": {"userInfo": {"username": "alice", "groups": []}}}
    alice["status"]["userInfo"]["groups"] = [str(uuid4()) for _ in range(300)]
    api = Server(alice, alice, *NOTHING)
    assert "<b>alice</b>" in (await log_in(Provider(), api))[1]
    assert [call.path.endswith("selfsubjectreviews") for call in api.calls[:3]] == [
        True,
        True,
        False,
    ]


async def test_a_session_ends_with_its_token() -> None:
    _, page = await log_in(Provider(exp=time.time() - 1), Server(known("alice")))
    assert "Your session has ended" in page


@for_each(
    ("headers", "status"),
    [
        ({"Sec-Fetch-Mode": "navigate"}, 303),
        ({"Accept": "text/html,*/*;q=0.8"}, 303),  # Safari before 16.4
        ({"Sec-Fetch-Mode": "cors", "Accept": "text/html"}, 401),
        ({"Accept": "*/*"}, 401),
    ],
)
async def test_only_opened_pages_are_redirected_to_the_login(
    headers: dict[str, str], status: int
) -> None:
    async with (
        serving(Provider(), Server()) as address,
        aiohttp.ClientSession(headers=headers) as session,
        session.get(f"{address}/?q=a", allow_redirects=False) as answer,
    ):
        assert answer.status == status
        assert status == 401 or URL(answer.headers["Location"]).query["to"] == "/?q=a"


async def test_a_decision_after_the_end_of_a_session_leads_back_to_its_request(
    address: str,
) -> None:
    url, origin = f"{address}/requests/shop/web/approve", {"Origin": SETTINGS["url"]}
    async with aiohttp.ClientSession() as session, session.post(url, headers=origin) as answer:
        assert answer.status == 401
        assert '<a href="/requests/shop/web">Log in again</a>' in await answer.text()


async def test_requests_use_the_users_token_or_impersonation() -> None:
    for settings, user in (
        ({}, {"token": TOKEN}),
        (MAPPED, {"user": "oidc:alice", "groups": ("oidc:sre",)}),
    ):
        api = Server(known("oidc:alice"), known("oidc:alice"), {"items": []})
        await log_in(Provider(sub="alice", groups="sre"), api, **settings)
        assert api.acted_as == user
