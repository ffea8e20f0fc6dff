"""Serves the web UI on the user's own machine, with the credentials of their kubeconfig."""

import secrets
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from aiohttp import web

from countersign.client.api import Client
from countersign.network.serving import serving
from countersign.server.app import create_app
from countersign.server.pages import User

HOST = "127.0.0.1"


class LocalLogin:
    """Logs in the user who opens the link with the secret, once.

    Other programs and web pages on this machine can send requests to the port as well. They do not
    know the secret, and a page of another site cannot read or send the cookie.
    """

    def __init__(self, user: User) -> None:
        self._user = user
        self._secret: str | None = secrets.token_urlsafe()
        self._session = secrets.token_urlsafe()
        self.port: int

    @property
    def address(self) -> str:
        return f"http://{HOST}:{self.port}"

    @property
    def url(self) -> str:
        """The link that logs in."""
        return f"{self.address}/login?secret={self._secret}"

    @property
    def _cookie(self) -> str:
        return f"countersign-{self.port}"  # Cookies are shared by all ports of a host.

    async def user(self, request: web.Request) -> User:
        self._check_host(request)
        if not _equal(request.cookies.get(self._cookie, ""), self._session):
            raise web.HTTPForbidden(
                text="You are not logged in here. Run kubectl countersign ui again, and use the "
                "link that it prints."
            )
        return self._user

    async def log_in(self, request: web.Request) -> web.Response:
        """Exchange the secret for a cookie."""
        self._check_host(request)
        if self._secret is None or not _equal(request.query.get("secret", ""), self._secret):
            raise web.HTTPForbidden(
                text="This link has already been used or is incomplete. Run kubectl "
                "countersign ui again."
            )
        self._secret = None
        answer = web.HTTPSeeOther("/")
        answer.set_cookie(self._cookie, self._session, httponly=True, samesite="Strict", path="/")
        raise answer

    def _check_host(self, request: web.Request) -> None:
        """Reject other names for this address: a web page could have its own name lead here."""
        if request.host != f"{HOST}:{self.port}":
            raise web.HTTPForbidden(text=f"The web UI is available only at {self.address}.")


def _equal(given: str, secret: str) -> bool:
    return secrets.compare_digest(given.encode(), secret.encode())


@asynccontextmanager
async def serve(client: Client, port: int = 0, context: str = "") -> AsyncIterator[str]:
    """Serve the page, which names the ``context``. Yields the link that logs in."""
    client = client.without_chosen_namespace()  # The lists link to every readable namespace.
    login = LocalLogin(User(client, await client.who(), context=context))
    app = create_app(login)
    app.router.add_get("/login", login.log_in)
    async with serving(app, HOST, port, advice="Choose another --port, or leave it out.") as chosen:
        login.port = chosen
        yield login.url
