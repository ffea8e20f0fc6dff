"""Login at the server in the cluster. Each request to the API server is made as the user."""

import secrets
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from typing import Any
from urllib.parse import quote

import structlog
from aiohttp import web
from jwt.utils import base64url_decode, base64url_encode

from countersign.client.api import Client
from countersign.client.namespaces import PermissionCache
from countersign.client.person import Person
from countersign.cluster.connection import Connection
from countersign.errors import ApiError, ForbiddenError
from countersign.server import pages
from countersign.server.authentication.oidc import (
    Challenge,
    Identity,
    LoginError,
    Provider,
    ProviderError,
)
from countersign.server.authentication.sessions import Cookies, CookieTooLargeError
from countersign.server.pages import User
from countersign.server.settings import ServerSettings
from countersign.timing.limiter import RateLimiter

log = structlog.get_logger()
_LOGIN, _SESSION = "login", "session"
_LOGIN_SECONDS = 3600
_MAX_PATH = 300
"""Characters of a path to return to. Some providers take no state of more than 1024."""
_SESSION_SECONDS = 12 * 3600
"""The longest session. It also ends with the ID token, or the access token if it is used."""
_MAX_PER_MINUTE = 100
"""Login requests allowed per client. A login takes up to four, and users may share an address."""
_NAMESPACE = "default"
_NO_ANSWER = "The API server is not responding. Try again."


@dataclass(frozen=True)
class OidcLogin:
    """Admits users whom the identity provider has logged in and the API server accepts."""

    settings: ServerSettings
    provider: Provider
    cookies: Cookies
    connection: Connection
    """Without credentials of its own, or with those of the server's account to impersonate."""
    limiter: RateLimiter = field(default_factory=lambda: RateLimiter(_MAX_PER_MINUTE))
    permissions: dict[Person, PermissionCache] = field(default_factory=dict)

    @property
    def address(self) -> str:
        return self.settings.origin

    def add_routes(self, app: web.Application) -> None:
        app.add_routes(
            [
                web.get("/login", self.log_in),
                web.get("/callback", self.callback),
                web.post("/logout", self.log_out),
            ]
        )

    async def user(self, request: web.Request) -> User:
        """Return the user, or send the browser to the login."""
        session = self.cookies.read(request, _SESSION, _SESSION_SECONDS)
        if session is None or session["expires"] <= time.time():
            if request.method == "GET" and _is_opened(request):
                raise web.HTTPSeeOther(f"/login?to={quote(request.path_qs)}")
            text = pages.problem(
                None, "Your session has ended, and nothing was sent.", again=_page_of(request)
            )
            raise web.HTTPUnauthorized(text=text, content_type="text/html")
        person = Person(session["name"], tuple(session["groups"]))
        token = session.get("opaque") or _joined(session["token"])
        if session.get("omits_groups"):
            person = await Client(self._acting(person, token), _NAMESPACE).who()
        client = Client(self._acting(person, token), _NAMESPACE)
        return User(client, person, can_log_out=True, permissions=self._permissions_of(person))

    def _permissions_of(self, person: Person) -> PermissionCache:
        """The user's own cache. Those that have expired are dropped."""
        for expired in [each for each, cache in self.permissions.items() if cache.is_expired]:
            del self.permissions[expired]
        return self.permissions.setdefault(person, PermissionCache())

    async def log_in(self, request: web.Request) -> web.Response:
        """Send the browser to the provider."""
        self._check_rate(request)
        to = request.query.get("to", "/")
        local = to.startswith("/") and not to.startswith(("//", "/\\")) and len(to) <= _MAX_PATH
        try:
            raise await self._begin(request, to if local else "/", self.settings.scopes)
        except LoginError as error:
            return self._rejected(str(error))

    async def callback(self, request: web.Request) -> web.Response:
        """Begin a session for whom the provider has logged in."""
        self._check_rate(request)
        login = self.cookies.unseal(_LOGIN, request.query.get("state", ""), _LOGIN_SECONDS)
        if login is None:
            return self._rejected(
                "This login was not started in this browser, or it has timed out."
            )
        try:
            raise await self._continue(request, login)
        except LoginError as error:
            return self._rejected(str(error))

    async def _continue(self, request: web.Request, login: Mapping[str, Any]) -> web.HTTPSeeOther:
        """Where a browser has to go that comes from the provider. Raises ``LoginError``."""
        if login["browser"] != self._browser(request):
            if login["again"]:
                raise LoginError(
                    "Your browser is blocking cookies for this site. Allow them and try again."
                )
            # Another tab has begun at the same time, or another user has made this link.
            return await self._begin(request, login["to"], login["scopes"], again=True)
        if "code" not in request.query:
            return await self._without_scopes(request, login, ProviderError(request.query))
        challenge = Challenge(login["nonce"], login["verifier"])
        identity = await self.provider.identity(request.query["code"], challenge)
        person = await self._person(identity)
        answer = web.HTTPSeeOther(login["to"])
        content = {
            "name": person.name,
            "groups": person.groups,
            "token": [],
            "expires": min(identity.claims["exp"], identity.access_expires),
        }
        if self.settings.identity == "token":
            content |= _stored(identity.access_token or identity.token)
        self._write_session(answer, content)
        log.info("logged in", user=person.name)
        return answer

    def _write_session(self, answer: web.StreamResponse, content: dict[str, Any]) -> None:
        """Set the cookies of a session. Raises ``LoginError`` if it does not fit into them."""
        forms = [content]
        if self.settings.identity == "token":  # The API server can tell the groups of a token.
            forms.append(content | {"groups": [], "omits_groups": True})
        for form in forms:
            with suppress(CookieTooLargeError):
                self.cookies.write(answer, _SESSION, form, _SESSION_SECONDS)
                return
        raise LoginError(
            "The token is too large for cookies. Configure the identity provider to send fewer "
            "groups."
        )

    async def _begin(
        self, request: web.Request, to: str, scopes: str, *, again: bool = False
    ) -> web.HTTPSeeOther:
        """Begin a login. What belongs to it is in its state, so that tabs do not disturb others.

        The cookie is the same for all of them, and identifies the browser.
        """
        challenge, browser = Challenge.new(), self._browser(request) or secrets.token_urlsafe()
        login = {"to": to, "scopes": scopes, "again": again, "browser": browser}
        state = self.cookies.seal(_LOGIN, login | vars(challenge))
        answer = web.HTTPSeeOther(await self.provider.login_url(challenge, state, scopes))
        self.cookies.write(answer, _LOGIN, {"browser": browser}, _LOGIN_SECONDS)
        return answer

    def _browser(self, request: web.Request) -> str | None:
        """Return the secret in the login cookie, which ties a login to one browser."""
        return (self.cookies.read(request, _LOGIN, _LOGIN_SECONDS) or {}).get("browser")

    async def _without_scopes(
        self, request: web.Request, login: Mapping[str, Any], rejection: ProviderError
    ) -> web.HTTPSeeOther:
        """Begin again without scopes that the provider does not list, if there were any.

        They are asked for at first, because providers need not list all that they know.
        """
        scopes = await self.provider.known_scopes()
        if scopes == login["scopes"] or rejection.error == "access_denied":
            raise rejection
        log.info("the provider does not know all scopes", scopes=scopes, reason=str(rejection))
        return await self._begin(request, login["to"], scopes)

    async def log_out(self, _: web.Request) -> web.Response:
        page = pages.logged_out(await self.provider.logout_url())
        answer = web.Response(text=page, content_type="text/html")
        self.cookies.delete(answer, _SESSION)
        return answer

    def _check_rate(self, request: web.Request) -> None:
        """Reject clients that log in all the time: each login makes us ask the provider."""
        # The last address is the one that the Ingress has seen. Clients can invent the others.
        forwarded = request.headers.getall("X-Forwarded-For", [""])[-1].rpartition(",")[2].strip()
        if not self.limiter.allows(forwarded or request.remote or "", time.time()):
            text = pages.problem(None, "Too many logins from your address. Try again in a minute.")
            raise web.HTTPTooManyRequests(
                text=text, content_type="text/html", headers={"Retry-After": "60"}
            )

    async def _person(self, identity: Identity) -> Person:
        """Return the Kubernetes user and groups for a login. Raises ``LoginError``."""
        known = await self._known(identity.access_token or identity.token)
        if known is None and identity.access_token:
            raise LoginError(
                "The API server does not accept the identity provider's access token. An "
                "administrator must check COUNTERSIGN_SERVER_SCOPES (docs/guides/web-ui.md)."
            )
        if self.settings.identity == "token":
            if known is None:
                _check_groups(identity.claims, "groups")
                raise LoginError(
                    "The API server does not accept this identity provider's tokens. An "
                    "administrator must configure it to, or enable impersonation "
                    "(docs/guides/web-ui.md)."
                )
            return known
        person = self._mapped(identity)
        if known is not None and known.name != person.name:
            raise LoginError(
                f"Your user name would be {person.name} here, but is {known.name} in kubectl. An "
                "administrator must correct COUNTERSIGN_SERVER_USERNAME_CLAIM and _PREFIX."
            )
        await self._check_impersonation(person)
        return person

    async def _known(self, token: str) -> Person | None:
        """Ask the API server which user a token belongs to; None if it rejects the token."""
        try:
            return await Client(self.connection.acting_as(token=token), _NAMESPACE).who()
        except ApiError as error:
            if error.code == HTTPStatus.UNAUTHORIZED:
                return None
            raise LoginError(_NO_ANSWER) from error

    async def _check_impersonation(self, person: Person) -> None:
        try:
            await Client(self._acting(person, ""), _NAMESPACE).who()
        except ApiError as error:
            if not isinstance(error, ForbiddenError):
                raise LoginError(_NO_ANSWER) from error
            raise LoginError(
                f"This server may not act as {person.name}. An administrator can allow it with "
                "manifests/server/impersonation, which needs Kubernetes 1.36, or set "
                "COUNTERSIGN_SERVER_IDENTITY=token (docs/guides/web-ui.md)."
            ) from error

    def _mapped(self, identity: Identity) -> Person:
        """Build the user and groups from the claims of an ID token, as the API server would.

        Raises ``LoginError`` if the user name is missing or unverified, or if a name is reserved.
        """
        settings, claims = self.settings, identity.claims
        name = claims.get(settings.username_claim or "")
        if not isinstance(name, str) or not name:
            raise LoginError(f"The ID token has no claim {settings.username_claim}.")
        if settings.username_claim == "email" and claims.get("email_verified", True) is not True:
            raise LoginError(
                f"The identity provider has not verified that {name} is your address. Confirm it "
                "there, then log in again."
            )
        person = Person(
            f"{settings.username_prefix}{name}",
            tuple(f"{settings.groups_prefix}{each}" for each in self._groups(claims)),
        )
        if any(each.startswith("system:") for each in (person.name, *person.groups)):
            raise LoginError("Names that begin with system: are reserved for Kubernetes.")
        return person

    def _groups(self, claims: Mapping[str, Any]) -> Iterable[object]:
        _check_groups(claims, self.settings.groups_claim)
        groups = claims.get(self.settings.groups_claim) or []
        return groups if isinstance(groups, (list, dict)) else [groups]

    def _acting(self, person: Person, token: str) -> Connection:
        if token:
            return self.connection.acting_as(token=token)
        return self.connection.acting_as(user=person.name, groups=person.groups)

    def _rejected(self, text: str) -> web.Response:
        log.info("login rejected", reason=text)
        return web.Response(
            text=pages.problem(None, text), status=HTTPStatus.FORBIDDEN, content_type="text/html"
        )


def _page_of(request: web.Request) -> str:
    """Return the path of the request's page if one of its buttons was pressed; otherwise ``/``."""
    parts = request.match_info
    if not {"namespace", "name", "action"} <= parts.keys():
        return "/"
    return f"/requests/{quote(parts['namespace'])}/{quote(parts['name'])}"


def _is_opened(request: web.Request) -> bool:
    """Whether a user opens a page, not a script. Old browsers send no ``Sec-Fetch-Mode``."""
    asks_for_page = "text/html" in request.headers.get("Accept", "")
    return request.headers.get("Sec-Fetch-Mode", asks_for_page and "navigate") == "navigate"


def _check_groups(claims: Mapping[str, Any], claim: str) -> None:
    """Raise ``LoginError`` if an ID token only points to the user's groups, without listing them.

    Entra ID issues such tokens for users in more than 200 groups.
    """
    if claim not in claims and claim in (claims.get("_claim_names") or ()):
        raise LoginError(
            "You are in too many groups for an ID token. Ask an administrator to configure the "
            "identity provider to send only the relevant groups."
        )


def _stored(token: str) -> dict[str, Any]:
    """Return the fields that store a token in a session cookie.

    A JWT becomes ``{"token": [header, claims, signature]}``, which is shorter. An access token can
    have any other format, and then becomes ``{"opaque": token}``.
    """
    with suppress(ValueError):
        if _joined(parts := _split(token)) == token:
            return {"token": parts}
    return {"opaque": token}


def _split(token: str) -> list[str]:
    """Split a JWT into header, claims and signature. Raises ``ValueError`` for other tokens.

    The claims are decoded, because they take less space in a cookie as text than in base64.
    """
    header, claims, signature = token.split(".")
    return [header, base64url_decode(claims).decode("latin-1"), signature]


def _joined(token: Sequence[str]) -> str:
    if not token:
        return ""
    header, claims, signature = token
    return f"{header}.{base64url_encode(claims.encode('latin-1')).decode()}.{signature}"
