"""Only an ID token that the provider has signed for this login is accepted."""

import json
import time
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import quote_plus

import jwt
import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from jwt.algorithms import ECAlgorithm, RSAAlgorithm
from structlog.testing import capture_logs
from yarl import URL

from countersign.network.http import HttpClient
from countersign.server.authentication.oidc import Challenge, Identity, LoginError, Provider
from countersign.server.settings import ServerSettings
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow

KEY, ANOTHER_KEY = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
JWKS = {"keys": [{**json.loads(ECAlgorithm.to_jwk(KEY.public_key())), "kid": "k"}]}
CHALLENGE = Challenge("nonce", "verifier")
SECRET = "a:b+c/d"


class Endpoints:
    """What the provider answers; ``forms`` are what it was sent."""

    def __init__(self) -> None:
        self.issuer = ""
        self.claims: dict[str, Any] = {}
        self.key, self.header = KEY, {"kid": "k"}
        self.algorithm, self.published = "ES256", JWKS
        self.answer: Any = None
        """Returned instead of a token."""
        self.forms: list[dict[str, Any]] = []
        self.listed: dict[str, Any] = {}
        """More metadata."""
        self.registered: str | None = None
        """How the client has to send its secret."""

    async def metadata(self, _: web.Request) -> web.Response:
        urls = {"token_endpoint": f"{self.issuer}/token", "jwks_uri": f"{self.issuer}/keys"}
        login = {"authorization_endpoint": f"{self.issuer}/authorize?p=b2c"}
        return web.json_response({"issuer": self.issuer, **urls, **login, **self.listed})

    async def keys(self, _: web.Request) -> web.Response:
        return web.json_response(self.published)

    def knows(self, request: web.Request) -> bool:
        """Whether the client has sent its secret as it is registered."""
        sent, form = request.headers.get("Authorization"), self.forms[-1]
        pair = b64encode(b"us:" + quote_plus(SECRET).encode()).decode()
        match self.registered:
            case "client_secret_basic":
                return sent == f"Basic {pair}" and "client_secret" not in form
            case "client_secret_post":
                return sent is None and form.get("client_secret") == SECRET
        return sent is None and "client_secret" not in form

    async def token(self, request: web.Request) -> web.Response:
        self.forms.append(dict(await request.post()))
        if not self.knows(request):
            # Some providers have another status, and some another error.
            status, error = (401, "unauthorized") if self.listed else (400, "invalid_client")
            rejection = {"error": error, "error_description": f"Refusal {len(self.forms)}."}
            return web.json_response(rejection, status=status)
        if self.answer is not None:
            return web.json_response(self.answer, status=400 if "error" in self.answer else 200)
        now = int(time.time())
        right = {"iss": self.issuer, "aud": "us", "sub": "alice", "nonce": "nonce", "iat": now}
        claims = {**right, "exp": now + 60, **self.claims}
        key = jwt.Key.load(self.key, self.algorithm)
        signed = jwt.encode(claims, key, self.algorithm, headers=self.header)
        return web.json_response({"id_token": signed})


@asynccontextmanager
async def provider(
    endpoints: Endpoints, path: str = "", **settings: Any
) -> AsyncIterator[Provider]:
    """The provider as the server knows it; ``path`` is added to its address."""
    app = web.Application()
    app.router.add_get("/.well-known/openid-configuration", endpoints.metadata)
    app.router.add_get("/keys", endpoints.keys)
    app.router.add_post("/token", endpoints.token)
    client = HttpClient()
    async with TestServer(app) as server:
        endpoints.issuer = str(server.make_url("")).rstrip("/")
        needed = {"url": "https://page", "client_id": "us", "session_key": "k" * 32}
        known = ServerSettings(issuer=endpoints.issuer + path, **needed, **settings)
        try:
            yield Provider(known, client)
        finally:
            await client.close()


async def logged_in(endpoints: Endpoints, path: str = "", **settings: Any) -> Identity:
    async with provider(endpoints, path, **settings) as known:
        return await known.identity("code", CHALLENGE)


async def test_the_id_token_identifies_the_user() -> None:
    endpoints = Endpoints()
    identity = await logged_in(endpoints)
    assert identity.claims["sub"] == "alice"
    public = jwt.Key.load(KEY.public_key(), "ES256")
    assert jwt.decode(identity.token, public, ["ES256"], audience="us") == identity.claims
    [form] = endpoints.forms
    assert (form["code"], form["code_verifier"]) == ("code", "verifier")
    assert form["redirect_uri"] == "https://page/callback"


@for_each(
    ("differs", "said"),
    [
        ({"claims": {"aud": "another-client"}}, "is not valid"),
        ({"claims": {"iss": "https://evil.example"}}, "is not valid"),
        ({"claims": {"nonce": "another"}}, "belongs to another login"),
        ({"key": ANOTHER_KEY}, "is not valid"),
        ({"header": {"kid": "another"}}, "is not valid"),
        (
            {"answer": {"error": "invalid_grant", "error_description": "It is\u202e too old."}},
            r"rejected the login \(invalid_grant: It is too old\.\)",
        ),
        ({"answer": {}}, "sent no ID token"),
        ({"answer": []}, r"rejected the login \(HTTP 200\)"),
    ],
)
async def test_any_other_answer_is_rejected(differs: dict[str, Any], said: str) -> None:
    endpoints = Endpoints()
    vars(endpoints).update(differs)
    with pytest.raises(LoginError, match=said):
        await logged_in(endpoints)


@for_each("algorithm", ["RS256", "RS512", "PS256"])
async def test_an_rsa_key_need_not_name_its_algorithm_but_is_bound_to_one_that_it_names(algorithm):
    endpoints = Endpoints()
    endpoints.key, endpoints.algorithm = rsa.generate_private_key(65537, 2048), algorithm
    public = json.loads(RSAAlgorithm.to_jwk(endpoints.key.public_key())) | {"kid": "k"}
    endpoints.published = {"keys": [public]}
    assert (await logged_in(endpoints)).claims["sub"] == "alice"
    endpoints.published = {"keys": [public | {"alg": "RS384"}]}
    with pytest.raises(LoginError, match="is not valid"):
        await logged_in(endpoints)


async def test_a_setting_replaces_the_link_for_logging_out():
    address = "https://login.example/logout?client_id=us&logout_uri=https://page"
    async with provider(Endpoints(), logout_url=address) as known:
        assert await known.logout_url() == address


@for_each(("seconds", "said"), [(600, "is not valid"), (1, "Check this server's clock")])
async def test_an_expired_token_is_rejected(seconds: int, said: str) -> None:
    endpoints = Endpoints()
    endpoints.claims = {"exp": int(time.time()) - seconds}
    with pytest.raises(LoginError, match=said):
        await logged_in(endpoints)


async def test_a_clock_may_be_some_minutes_off_as_in_kubernetes() -> None:
    endpoints, later = Endpoints(), int(time.time()) + 200
    endpoints.claims = {"iat": later, "nbf": later, "exp": later + 60}
    assert (await logged_in(endpoints)).claims["sub"] == "alice"


async def test_a_provider_with_one_key_need_not_name_it() -> None:
    endpoints = Endpoints()
    endpoints.header = {}
    assert (await logged_in(endpoints)).claims["sub"] == "alice"


BASIC, POST = "client_secret_basic", "client_secret_post"


@for_each(
    ("registered", "listed", "attempts"),
    [
        (BASIC, None, [1, 1]),
        (POST, None, [2, 1]),
        (BASIC, [BASIC, POST], [1, 1]),
        (POST, [BASIC, POST], [2, 1]),
        (POST, [POST, "private_key_jwt"], [1, 1]),
        (None, [BASIC, POST], [1, 1]),
    ],
)
async def test_the_secret_is_sent_as_the_client_is_registered(
    registered: str | None, listed: list[str] | None, attempts: list[int]
) -> None:
    endpoints = Endpoints()
    endpoints.registered = registered
    if listed is not None:
        endpoints.listed = {"token_endpoint_auth_methods_supported": listed}
    settings = {"client_secret": SECRET} if registered else {}
    async with provider(endpoints, **settings) as known:
        for count in attempts:
            endpoints.forms.clear()
            await known.identity("code", CHALLENGE)
            assert len(endpoints.forms) == count


async def test_a_wrong_secret_is_rejected_with_the_providers_first_reason() -> None:
    endpoints = Endpoints()
    endpoints.registered = BASIC
    with (
        capture_logs() as logs,
        pytest.raises(LoginError, match=r"\(invalid_client: Refusal 1\.\)"),
    ):
        await logged_in(endpoints, client_secret="another")
    assert [each["method"] for each in logs] == [BASIC, POST]


async def test_the_login_page_keeps_the_query_that_it_has() -> None:
    async with provider(Endpoints()) as known:
        url = URL(await known.login_url(CHALLENGE, "s", "openid email"))
    assert (url.query["p"], url.query["state"], url.query["scope"]) == ("b2c", "s", "openid email")


async def test_users_can_log_out_of_a_provider_that_has_a_page_for_it() -> None:
    endpoints = Endpoints()
    async with provider(endpoints) as known:
        assert await known.logout_url() is None
    endpoints.listed = {"end_session_endpoint": "https://login.example/logout"}
    async with provider(endpoints) as known:
        assert await known.logout_url() == "https://login.example/logout?client_id=us"


async def test_metadata_can_be_elsewhere_as_in_kubernetes() -> None:
    endpoints = Endpoints()
    async with provider(endpoints) as known:
        elsewhere = f"{endpoints.issuer}/.well-known/openid-configuration?p=b2c"
        endpoints.issuer += "/tenant"
        known._settings = known._settings.model_copy(
            update={"issuer": endpoints.issuer, "discovery_url": elsewhere}
        )
        assert await known.login_url(CHALLENGE, "s", "openid")


@for_each(
    ("listed", "settings", "scopes"),
    [
        ({}, {}, "openid email"),
        ({"scopes_supported": ["openid", "groups", "email"]}, {}, "openid email groups"),
        ({"scopes_supported": ["email", "openid", "phone"]}, {}, "openid email"),
        ({"scopes_supported": ["openid"]}, {"scopes": "openid hidden"}, "openid hidden"),
    ],
)
async def test_scopes_that_the_provider_does_not_list_can_be_left_out(
    listed: dict[str, Any], settings: dict[str, Any], scopes: str
) -> None:
    endpoints = Endpoints()
    endpoints.listed = listed
    async with provider(endpoints, **settings) as known:
        assert await known.known_scopes() == scopes


async def test_a_provider_of_another_name_is_not_trusted() -> None:
    with pytest.raises(
        LoginError,
        match=r"reports its issuer as http://127\.0\.0\.1:\d+\. Set COUNTERSIGN_SERVER_ISSUER",
    ):
        await logged_in(Endpoints(), path="/")
