"""The cookies that contain sessions."""

import json
import secrets
import uuid

import pytest
from aiohttp import web
from aiohttp.test_utils import make_mocked_request

from countersign.server.authentication.sessions import Cookies, CookieTooLargeError


def test_a_cookie_is_for_this_host_and_purpose_and_readable_by_this_server_alone() -> None:
    response, cookies = web.Response(), Cookies("k" * 32, secure=True)
    cookies.write(response, "session", {"name": "alice"}, 60)
    [(name, cookie)] = response.cookies.items()
    assert name == "__Host-countersign-session"
    assert (cookie["secure"], cookie["httponly"], cookie["path"]) == (True, True, "/")
    assert "alice" not in cookie.value

    def sent(as_name: str) -> web.Request:
        return make_mocked_request("GET", "/", headers={"Cookie": f"{as_name}={cookie.value}"})

    content = cookies.read(sent(name), "session", 60)
    assert content is not None
    assert content["name"] == "alice"
    assert cookies.read(sent("__Host-countersign-login"), "login", 60) is None
    assert Cookies("x" * 32, secure=True).read(sent(name), "session", 60) is None


def test_a_session_names_as_many_groups_as_an_id_token_of_entra_id_can_have() -> None:
    """The limit is 200. A second cookie left by an earlier session does not matter."""
    groups = [str(uuid.uuid4()) for _ in range(200)]
    claims = json.dumps({"groups": groups, "padding": secrets.token_urlsafe(600)})
    session = {"groups": [*groups, "staff"], "token": [claims, secrets.token_urlsafe(256)]}
    cookies, response = Cookies("k" * 32, secure=True), web.Response()
    cookies.write(response, "session", session, 60)
    assert len(response.cookies) == 2
    assert all(len(f"{name}={each.value}") <= 4096 for name, each in response.cookies.items())
    for content in (session, {"groups": [], "token": []}):
        cookies.write(response, "session", content, 60)
        sent = "; ".join(f"{name}={each.value}" for name, each in response.cookies.items())
        assert len(sent) < 8000  # nginx takes a header of 8 KB.
        request = make_mocked_request("GET", "/", headers={"Cookie": sent})
        assert cookies.read(request, "session", 60) == {**content, "cookie": "session"}
    with pytest.raises(CookieTooLargeError):
        cookies.write(response, "session", {"token": secrets.token_urlsafe(8000)}, 60)
