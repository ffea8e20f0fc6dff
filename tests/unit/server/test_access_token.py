"""The server can forward the access token, which need not be a JWT."""

import time

import pytest

from countersign.server.authentication.login import _joined, _stored
from countersign.server.authentication.oidc import LoginError, _access_token
from tests.support.for_each import for_each


@for_each("token", ["ya29.a0Af-x_y", "ya29.c.b0Aa", "a.b.c", "opaque", "h.eyJzdWIiOiLDpCJ9.s"])
def test_a_session_returns_any_token_unchanged(token: str) -> None:
    session = _stored(token)
    assert (session.get("opaque") or _joined(session["token"])) == token


def test_the_lifetime_can_be_a_number_a_text_or_missing() -> None:
    for seconds in (60, "60"):
        _, expires = _access_token({"access_token": "t", "expires_in": seconds})
        assert expires == pytest.approx(time.time() + 60, abs=30)
    assert _access_token({"access_token": "t"}) == ("t", float("inf"))


@for_each("token", [None, "", "a\r\nImpersonate-User: admin"])
def test_a_token_that_cannot_be_sent_ends_the_login(token: str | None) -> None:
    with pytest.raises(LoginError, match="no valid access token"):
        _access_token({"access_token": token})
