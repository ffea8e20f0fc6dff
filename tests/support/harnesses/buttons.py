"""Presses the buttons of the web UI as a user who is logged in, without a cluster."""

import re
from typing import Any

from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer

from countersign.client.person import Person
from countersign.cluster.connection import Call
from countersign.server.app import create_app
from countersign.server.pages import User
from tests.support.fakes.connection import Server
from tests.support.objects.builders import item


class LoggedIn:
    """Treats every visitor as Alice."""

    address = "http://page"

    def __init__(self, api: Server) -> None:
        self.alice = User(api.client, Person("alice", ("sre",)))

    async def user(self, _: web.Request) -> User:
        return self.alice


def api_with(**parts: Any) -> Server:
    """An API server with one request."""

    def answer(call: Call) -> dict[str, Any]:
        if "reviews" in call.path:
            return {"status": {"userInfo": {"username": "alice"}, "allowed": True}}
        return item(**parts) if call.method != "POST" else item(name="undo-scale-web")

    return Server(*[answer] * 120)


async def press(api: Server, button: str, language: str = "en", **form: str) -> tuple[int, str]:
    """Show the page, and press a button. Returns the status, and the text or the next address."""
    async with TestClient(TestServer(create_app(LoggedIn(api)))) as client:
        page = await (await client.get("/requests/shop/scale-web")).text()
        shown = re.findall(rf'/{button}">\s*<input type="hidden" name="shown" value="(.*?)"', page)
        answer = await client.post(
            f"/requests/shop/scale-web/{button}",
            data={"shown": "".join(shown[:1]), "comment": " Go ahead. "} | form,
            headers={"Origin": LoggedIn.address, "Accept-Language": language},
            allow_redirects=False,
        )
        return answer.status, answer.headers.get("Location") or await answer.text()
