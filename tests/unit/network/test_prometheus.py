"""Credentials for Prometheus, and responses that only proxies and other stores send."""

import json
from pathlib import Path
from typing import Any

import pytest
from aiohttp import web
from pydantic import ValidationError

from countersign.network.prometheus import Prometheus, QueryError
from countersign.settings import Settings
from tests.support.for_each import for_each
from tests.support.services.http_receivers import Act, Receiver, hang_up
from tests.support.virtual_time import START

pytestmark = pytest.mark.usefixtures("plain_http")
ONE = {"status": "success", "data": {"resultType": "scalar", "result": [0, "1"]}}


def answer(body: Any, code: int = 200) -> Act:
    async def act(_: web.Request) -> web.StreamResponse:
        return web.Response(status=code, text=json.dumps(body))

    return act


async def test_the_token_is_read_for_each_query(tmp_path: Path) -> None:
    file = tmp_path / "token"
    async with (
        Receiver([answer(ONE)] * 2) as server,
        Prometheus(server.url, token_file=file).connected() as query,
    ):
        for content in (b"old", b"\xef\xbb\xbfnew\r\n"):
            file.write_bytes(content)
            assert await query("1", START) == {frozenset(): 1}
    sent = [each.headers["Authorization"] for each in server.received]
    assert sent == ["Bearer old", "Bearer new"]


NOTE = 'PromQL info: metric might not be a counter, name does not end in _total: "requests"'


OF_THANOS = f"remote query warning (eu): remote query warning (10.0.0.7:10901): {NOTE}"


@for_each("more", [{"warnings": [NOTE, OF_THANOS]}, {"infos": [NOTE]}, {"isPartial": False}])
async def test_an_informational_note_does_not_discard_the_value(more: dict[str, Any]) -> None:
    async with (
        Receiver([answer(ONE | more)]) as server,
        Prometheus(server.url).connected() as query,
    ):
        assert await query("1", START) == {frozenset(): 1}


async def test_an_unusable_response_is_an_error_that_repeats_nothing() -> None:
    histogram = {"resultType": "vector", "result": [{"histogram": [0, {}]}]}
    cases = [
        (answer(ONE | {"warnings": ["s3cr3t is down"]}), "warnings", False),
        (answer(ONE | {"warnings": [NOTE, "s3cr3t is down"]}), "warnings", False),
        (answer(ONE | {"isPartial": True}), "warnings", False),
        (answer(ONE | {"data": histogram}), "not a scalar", False),
        (answer("s3cr3t"), "not from the Prometheus API", False),
        (answer({"errorType": "execution", "error": "s3cr3t"}, 422), "rejected", False),
        (answer(ONE, 302), "status 302", False),
        (answer("s3cr3t", 429), "status 429", True),
        (answer(ONE, 503), "status 503", True),
        (hang_up, "failed", True),
    ]
    async with (
        Receiver([act for act, _, _ in cases]) as server,
        Prometheus(server.url, "me", "s3cr3t").connected() as query,
    ):
        for _, message, may_recover in cases:
            with pytest.raises(QueryError, match=message) as caught:
                await query("1", START)
            assert caught.value.may_recover is may_recover
            assert "s3cr3t" not in str(caught.value)


@for_each(
    "wrong",
    [
        {"url": "https://me:s3cr3t@127.0.0.1"},
        {"url": "https://127.0.0.1/?key=s3cr3t"},
        {"url": "127.0.0.1:9090"},
        {"password": "s3cr3t"},
        {"username": "me", "password": "s3cr3t", "token_file": __file__},
        {"ca_file": f"{__file__}.missing"},
    ],
)
def test_wrong_settings_are_rejected_without_showing_secrets(wrong: dict[str, Any]) -> None:
    with pytest.raises(ValidationError, match=r"(?i)prometheus_") as caught:
        Settings(**{f"prometheus_{name}": value for name, value in wrong.items()})
    assert "s3cr3t" not in str(caught.value)
