"""Single requests to the API server: what is sent, and how responses are handled."""

import asyncio
import json
import socket
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from typing import Any

import kmock as kmock_module
import pytest
from kmock import RawHandler, Server
from kubernetes.aio.client import Configuration

from countersign.cluster import connection as connection_module
from countersign.cluster.connection import Call, Connection, Response, pages
from countersign.cluster.interface import PatchType, ServiceAccount
from countersign.cluster.server_warnings import collected_warnings
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import AbsentError, ApiError, ConflictError, is_transient
from countersign.timing.clock import ServerClock
from tests.support.fakes.connection import Server as ScriptedServer
from tests.support.for_each import for_each
from tests.support.virtual_time import START, in_virtual_time, settle

pytestmark = pytest.mark.usefixtures("plain_http")
PATH = "/apis/apps/v1/namespaces/shop/deployments/web"
GET = Call("GET", PATH)
EXECUTOR = ServiceAccount("shop", "countersign-executor")
TOKEN = "s3cr3t-t0k3n"


def configuration(host: str) -> Configuration:
    settings = Configuration(host=host)
    settings.api_key = {"authorization": f"Bearer {TOKEN}"}
    return settings


@pytest.fixture
async def connection(kmock: RawHandler) -> AsyncIterator[Connection]:
    connection = HttpsConnection(configuration(str(kmock.url).rstrip("/")), timeout=5)
    yield connection
    await connection.close()


async def rejection(connection: Connection, call: Call = GET) -> ApiError:
    with pytest.raises(ApiError) as caught:
        await connection.request(call)
    assert TOKEN not in str(caught.value)
    return caught.value


async def error_of(
    code: int, body: Any, headers: dict[str, str] | None = None, call: Call = GET
) -> ApiError:
    """Return the error that a response causes."""
    async with RawHandler() as handler, Server(handler):
        handler[f"get {PATH}"] << code << body << kmock_module.headers(headers or {})
        connection = HttpsConnection(configuration(str(handler.url).rstrip("/")), timeout=5)
        try:
            return await rejection(connection, call)
        finally:
            await connection.close()


# --- What is sent ---------------------------------------------------------------------------------


async def test_the_answer_is_the_object_as_the_server_sent_it(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << {"kind": "Deployment", "spec": {"x": [1, None]}}
    assert await connection.request(GET) == {"kind": "Deployment", "spec": {"x": [1, None]}}


async def test_an_action_is_asked_for_as_the_service_account(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << {}
    for request in ("", "shop/restart-web"):
        await connection.request(replace(GET, account=replace(EXECUTOR, request=request)))
        headers = kmock[-1].headers
        assert headers["Impersonate-User"] == "system:serviceaccount:shop:countersign-executor"
        assert headers.get("Impersonate-Extra-countersign.dev%2Frequest", "") == request
        assert headers["Authorization"] == f"Bearer {TOKEN}"


async def test_what_users_do_is_asked_for_with_their_own_token(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << {}
    await connection.acting_as(token="theirs").request(GET)
    assert kmock[0].headers["Authorization"] == "Bearer theirs"


async def test_requests_have_countersign_as_user_agent(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << {}
    await connection.request(GET)
    assert kmock[0].headers["User-Agent"] == "countersign"


async def test_what_the_operator_does_itself_impersonates_no_one(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << {}
    await connection.request(GET)
    assert not [name for name in kmock[0].headers if name.lower().startswith("impersonate")]


@for_each("content_type", list(PatchType))
async def test_a_patch_reports_which_kind_it_is(
    kmock: RawHandler, connection: Connection, content_type: PatchType
) -> None:
    kmock[f"patch {PATH}"] << {}
    query = (("fieldManager", "countersign"), ("dryRun", "All"))
    body: Any = [{"op": "test"}] if content_type is PatchType.JSON else {"spec": {"é": 1}}
    await connection.request(Call("PATCH", PATH, body, content_type, query=query))
    sent = kmock[-1]
    assert sent.headers["Content-Type"].partition(";")[0] == content_type
    assert sent.params == {"fieldManager": "countersign", "dryRun": "All"}
    assert json.loads(sent.body) == body


async def test_a_text_is_passed_on_as_it_is(kmock: RawHandler, connection: Connection) -> None:
    kmock[f"get {PATH}"] << b"one\n\xfftwo"
    assert await connection.text(GET) == "one\n\ufffdtwo"


async def test_a_request_is_sent_once_whatever_the_answer(
    kmock: RawHandler, connection: Connection
) -> None:
    for method in ("GET", "PUT", "DELETE", "PATCH", "POST"):
        for code in (500, 503, 429):
            kmock[f"{method.lower()} /{code}"] << code << {"message": "slow down"}
            async with asyncio.timeout(60):
                assert (await rejection(connection, Call(method, f"/{code}", {}))).code == code
    assert len(kmock) == 5 * 3


class _Busy(Connection):
    """An API server that rejects the first requests with a ``Status``."""

    def __init__(self, status: dict[str, Any], times: int) -> None:
        super().__init__(timeout=5, patience=10)
        self.answers = [*[status] * times, {}]

    @asynccontextmanager
    async def _open(self, call: Call, headers: Any, seconds: float | None) -> Any:
        async def read() -> bytes:
            return json.dumps(answer).encode()

        answer = self.answers.pop(0)
        yield Response(answer.get("code", 200), {}, read, read)

    async def close(self) -> None:
        pass


NEW_CRD = (
    "Resource kind countersign.dev/v1alpha1, Kind=ApprovalRequest not found. There can be a delay "
    "between when CustomResourceDefinitions are created and when they are available."
)


@for_each(
    ("status", "times", "seconds", "code"),
    [
        ({"code": 429, "details": {"retryAfterSeconds": 0}}, 3, 3, 200),
        ({"code": 429, "details": {"retryAfterSeconds": 5}}, 2, 10, 200),
        ({"code": 429, "details": {"retryAfterSeconds": 5}}, 3, 10, 429),
        ({"code": 429, "details": {"retryAfterSeconds": 11}}, 1, 0, 429),
        ({"code": 429}, 1, 0, 429),
        ({"code": 503, "message": NEW_CRD}, 5, 5, 200),
        ({"code": 503, "message": NEW_CRD}, 11, 10, 503),
        ({"code": 422, "message": NEW_CRD}, 1, 0, 422),
        ({"code": 503, "message": "upstream reset"}, 1, 0, 503),  # It may have been executed.
    ],
)
def test_a_connection_without_retries_waits_briefly_for_a_busy_server(
    status: dict[str, Any], times: int, seconds: int, code: int
) -> None:
    @in_virtual_time
    async def ask() -> None:
        loop = asyncio.get_running_loop()
        begun = loop.time()
        connection = _Busy(status, times)
        if code == 200:
            assert await connection.request(GET) == {}
        else:
            assert (await rejection(connection)).code == code
        assert loop.time() - begun == seconds

    ask()


async def test_concurrent_requests_are_limited_and_do_not_block_watches(
    kmock: RawHandler, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(connection_module, "_MAX_CONCURRENT", 5)
    connection = HttpsConnection(configuration(str(kmock.url).rstrip("/")), timeout=5)
    all_under_way, go_on = asyncio.Event(), asyncio.Event()

    async def held() -> dict[str, Any]:
        if len(kmock) == 5:
            all_under_way.set()
        await go_on.wait()
        return {}

    kmock[f"get {PATH}"] << held
    kmock["get /watched"] << b'{"a": 1}\n'
    asking = [asyncio.create_task(connection.request(GET)) for _ in range(8)]
    async with asyncio.timeout(5):
        await all_under_way.wait()
        async with connection.stream(Call("GET", "/watched")) as events:
            assert [event async for event in events] == [{"a": 1}]
    assert len(kmock) == 5 + 1
    go_on.set()
    assert await asyncio.gather(*asking) == [{}] * len(asking)
    await connection.close()


# --- Responses ------------------------------------------------------------------------------------


async def test_a_rejection_keeps_the_servers_message(
    kmock: RawHandler, connection: Connection
) -> None:
    status = {
        "kind": "Status",
        "message": 'deployments.apps "web" not found',
        "reason": "NotFound",
        "code": 404,
    }
    kmock[f"get {PATH}"] << 404 << status
    error = await rejection(connection)
    assert (str(error), error.code, error.reason) == (status["message"], 404, "NotFound")
    assert error.retry_after is None
    assert isinstance(error, AbsentError)
    assert not is_transient(error)


@for_each(
    ("said", "expected"),
    [
        (
            'patch: Invalid value: "{\\"data\\":{\\"a\\":\\"}hunter2\\"}}": json: cannot unmarshal number',
            'patch: Invalid value: "…": json: cannot unmarshal number',
        ),
        (
            'spec.template: Invalid value: {"Env":[{"Value":"hunter2"}]}: field is immutable',
            "spec.template: Invalid value: …: field is immutable",
        ),
        (
            'spec: Forbidden: only `spec.containers[*].image`\n@@ -9,7 +9,7 @@\n "Value": "hunter2",\n }',
            "spec: Forbidden: only `spec.containers[*].image`",
        ),
        ("map: map[value:hunter2] does not contain a key", "map: … does not contain a key"),
        ("spec.ports[0].port: Required value", "spec.ports[0].port: Required value"),
        ("unknown field spec.ports[0]", "unknown field spec.ports[0]"),
        ('{"value":"hunter2"} is no list', "… is no list"),
        (
            'patch: Invalid value: "map[a:hunter2]": strict decoding error: unknown field "b[0].c"',
            'strict decoding error: unknown field "b[0].c"',
        ),
        (
            'patch: Invalid value: "{\\"a\\":\\"strict decoding error: unknown field \\"}": no number',
            'patch: Invalid value: "…": no number',
        ),
    ],
)
async def test_a_rejection_copies_nothing_of_what_only_the_service_account_may_read(
    said: str, expected: str
) -> None:
    status = {"kind": "Status", "message": said, "reason": "Invalid"}
    error = await error_of(400, status, call=Call("GET", PATH, account=EXECUTOR))
    assert (str(error), error.code, error.reason) == (expected, 400, "Invalid")


@for_each("text", [b"404 page not found\n", b"<html>no such cluster</html>", b"{}"])
async def test_a_404_that_is_not_about_an_object_does_not_mean_that_it_is_gone(
    text: bytes,
) -> None:
    error = await error_of(404, text)
    assert error.code == 404
    assert not isinstance(error, AbsentError)


async def test_a_403_from_a_server_that_is_still_starting_is_transient(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << 403 << {"message": "web is forbidden", "reason": "Forbidden"}
    kmock["get /readyz"] << 500 << b"not ok"
    error = await rejection(connection)
    assert (error.code, is_transient(error)) == (503, True)
    assert "web is forbidden" in str(error)


async def test_a_403_from_a_server_that_forbids_even_discovery_is_transient(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock["get"] << 403 << {"message": "no roles yet", "reason": "Forbidden"}
    assert (await rejection(connection)).code == 503


@pytest.mark.parametrize(
    ("ready", "probes"),
    [(200, ["/readyz"]), (403, ["/readyz", "/api", "/readyz"])],
    ids=["ready", "hardened"],
)
async def test_a_403_from_a_ready_server_is_retried_once(
    kmock: RawHandler, connection: Connection, ready: int, probes: list[str]
) -> None:
    kmock[f"get {PATH}"] << 403 << {"message": "web is forbidden", "reason": "Forbidden"}
    kmock["get /readyz"] << ready << b"ok"
    kmock["get /api"] << {"versions": ["v1"]}
    error = await rejection(connection.acting_as(user="alice"))
    assert (error.code, is_transient(error)) == (403, False)
    asked = [(each.url.path, each.headers.get("Impersonate-User")) for each in kmock]
    assert asked == [(PATH, "alice"), *((probe, None) for probe in probes), (PATH, "alice")]


@for_each(("patience", "code"), [(0, 503), (5, 401)])
async def test_a_token_that_is_not_accepted_reports_nothing_about_the_request(
    patience: float, code: int
) -> None:
    async with RawHandler() as handler, Server(handler):
        handler[f"get {PATH}"] << 401 << {"message": "Unauthorized", "reason": "Unauthorized"}
        host = str(handler.url).rstrip("/")
        connection = HttpsConnection(configuration(host), timeout=5, patience=patience)
        try:
            assert (await rejection(connection)).code == code
        finally:
            await connection.close()


async def test_a_409_is_a_transient_conflict(kmock: RawHandler, connection: Connection) -> None:
    kmock[f"patch {PATH}"] << 409 << {"message": "modified", "reason": "Conflict"}
    error = await rejection(connection, Call("PATCH", PATH, {}))
    assert isinstance(error, ConflictError)
    assert is_transient(error)


RETRY_AFTER: dict[str, tuple[dict[str, str], dict[str, Any], float | None]] = {
    "in the header": ({"Retry-After": "7"}, {}, 7),
    "in the status": ({}, {"details": {"retryAfterSeconds": 9}}, 9),
    "in both": ({"Retry-After": "7"}, {"details": {"retryAfterSeconds": 9}}, 7),
    "nowhere": ({}, {"details": None}, None),
    "as a date": ({"Retry-After": "Sun, 01 Mar 2026 12:00:00 GMT"}, {}, None),
}


@for_each("where", RETRY_AFTER)
async def test_the_wait_that_the_server_asks_for_is_kept(where: str) -> None:
    headers, details, seconds = RETRY_AFTER[where]
    answer = {"message": "too many requests", "reason": "TooManyRequests", **details}
    error = await error_of(429, answer, headers)
    assert (error.code, error.retry_after) == (429, seconds)


NO_STATUS = {
    "plain text": (b"upstream connect error\n", "upstream connect error"),
    "nothing": (b"", "HTTP 503"),
    "a list": (b"[1]", "[1]"),
    "an object without a message": (b"{}", "HTTP 503"),
    "bytes that are no text": (b"\xff\xfe", "��"),
    "a page": (b"<html>" + b"x" * 100_000, "<html>xxx"),
}


@for_each("what", NO_STATUS)
async def test_an_error_body_that_is_not_a_status_is_quoted_and_shortened(what: str) -> None:
    body, words = NO_STATUS[what]
    error = await error_of(503, body)
    assert (error.code, error.reason) == (503, None)
    assert words in str(error)
    assert len(str(error)) <= 300
    assert is_transient(error)


CUT_OFF = {
    "cut off": b'{"kind": "Deploy',
    "empty": b"",
    "cut off within a character": b'{"kind": "\xc3',
}


@for_each("what", CUT_OFF)
async def test_a_truncated_response_is_a_transient_error(what: str) -> None:
    error = await error_of(200, CUT_OFF[what])
    assert error.code is None
    assert is_transient(error)


async def test_a_response_that_is_not_an_object_is_an_error(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << b"[1, 2]"
    assert not is_transient(await rejection(connection))


WARNINGS = {
    '299 - "v1beta1 is deprecated"': ["v1beta1 is deprecated"],
    '299 - "\\"512m\\" is no integer, \\\\ neither", 299 k8s "é"': [
        '"512m" is no integer, \\ neither',
        "é",
    ],
    '199 - "from a cache"': [],
    "not in this form": [],
}


@for_each("header", WARNINGS)
async def test_what_the_server_warns_of_is_collected_for_several_requests(header: str) -> None:
    async with RawHandler() as handler, Server(handler):
        handler[f"get {PATH}"] << {} << kmock_module.headers({"Warning": header})
        connection = HttpsConnection(configuration(str(handler.url).rstrip("/")), timeout=5)
        try:
            await connection.request(GET)
            with collected_warnings() as warnings:
                await asyncio.gather(connection.request(GET), connection.request(GET))
            await connection.request(GET)
        finally:
            await connection.close()
    assert list(warnings) == WARNINGS[header]


@pytest.mark.parametrize("code", [200, 404, 503])
async def test_every_answer_sets_the_clock(kmock: RawHandler, code: int) -> None:
    clock = ServerClock()
    connection = HttpsConnection(configuration(str(kmock.url).rstrip("/")), timeout=5, clock=clock)
    date = {"Date": "Sun, 01 Mar 2026 12:00:00 GMT"}
    kmock[f"get {PATH}"] << code << {} << kmock_module.headers(date)
    try:
        with suppress(ApiError):
            await connection.request(GET)
        assert abs((clock.now() - START).total_seconds()) < 5
    finally:
        await connection.close()


# --- A network that fails -------------------------------------------------------------------------


async def test_an_unreachable_api_server_is_a_connection_error() -> None:
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        port = free.getsockname()[1]
    connection = HttpsConnection(configuration(f"http://127.0.0.1:{port}"), timeout=5)
    try:
        error = await rejection(connection)
        assert "connection refused" in str(error)
        assert is_transient(error)
    finally:
        await connection.close()


def hang_up(request: Any) -> bytes:
    request._raw_request.transport.abort()
    return b""


def answer_half(request: Any) -> None:
    transport = request._raw_request.transport
    transport.write(b"HTTP/1.1 200 OK\r\nContent-Length: 1000\r\n\r\n{")
    transport.close()


@pytest.mark.parametrize("how", [hang_up, answer_half], ids=["at once", "half way"])
async def test_a_connection_that_is_cut_is_reset(
    kmock: RawHandler, connection: Connection, how: Any
) -> None:
    kmock[f"get {PATH}"] << how
    error = await rejection(connection)
    assert error.code is None
    assert "connection reset" in str(error)
    assert is_transient(error)


async def test_an_api_server_that_does_not_answer_times_out(kmock: RawHandler) -> None:
    answered = asyncio.Event()
    kmock[f"get {PATH}"] << answered.wait
    connection = HttpsConnection(configuration(str(kmock.url).rstrip("/")), timeout=0.2)
    try:
        error = await rejection(connection)
        assert "timed out" in str(error)
        assert is_transient(error)
    finally:
        answered.set()
        await connection.close()


async def test_a_server_that_does_not_speak_http_is_an_error() -> None:
    async def babble(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.readline()
        writer.write(b"220 smtp.example.com ESMTP\r\n")
        writer.close()

    server = await asyncio.start_server(babble, "127.0.0.1", 0)
    port = server.sockets[0].getsockname()[1]
    connection = HttpsConnection(configuration(f"http://127.0.0.1:{port}"), timeout=5)
    try:
        error = await rejection(connection)
        assert (error.code, "Expected HTTP/" in str(error)) == (None, True)
    finally:
        await connection.close()
        server.close()


# --- Streams --------------------------------------------------------------------------------------


async def test_a_stream_yields_one_object_a_line(kmock: RawHandler, connection: Connection) -> None:
    large = "x" * 300_000
    kmock[f"get {PATH}"] << (b'{"a": 1}\n', b"\n", b'{"b"', b": 2}\n", {"c": large})
    async with connection.stream(GET) as events:
        assert [event async for event in events] == [{"a": 1}, {"b": 2}, {"c": large}]


async def test_a_stream_that_is_rejected_is_an_error(
    kmock: RawHandler, connection: Connection
) -> None:
    kmock[f"get {PATH}"] << 400 << {"message": "invalid resource version", "reason": "BadRequest"}
    with pytest.raises(ApiError, match="invalid") as caught:
        async with connection.stream(GET):
            pass
    assert (caught.value.code, caught.value.reason) == (400, "BadRequest")


async def test_a_stream_may_stay_silent_for_longer_than_a_request_may_take(
    kmock: RawHandler, connection: Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    go_on = asyncio.Event()

    async def later() -> bytes:
        await go_on.wait()
        return b'{"b": 2}\n'

    kmock[f"get {PATH}"] << (b'{"a": 1}\n', later)
    loop = asyncio.get_running_loop()
    now = loop.time
    async with connection.stream(GET) as events:
        assert await anext(events) == {"a": 1}
        reading = asyncio.ensure_future(anext(events))
        await settle()
        monkeypatch.setattr(loop, "time", lambda: now() + 60)
        await settle()
        assert not reading.done()
        go_on.set()
        assert await reading == {"b": 2}


class _Forgotten(Connection):
    """A load balancer has forgotten the connection: nothing comes any more, not even its end."""

    @asynccontextmanager
    async def _open(self, call: Call, headers: Any, seconds: float | None) -> Any:
        lines = iter([b'{"a": 1}\n'])

        async def readline() -> bytes:
            for line in lines:
                return line
            await asyncio.Event().wait()
            raise AssertionError

        yield Response(200, {}, readline, readline)

    async def close(self) -> None:
        pass


@in_virtual_time
async def test_a_stream_without_even_bookmarks_ends() -> None:
    begun = asyncio.get_running_loop().time()
    async with _Forgotten(timeout=5).stream(GET) as events:
        assert [event async for event in events] == [{"a": 1}]
    assert asyncio.get_running_loop().time() - begun == 90


async def test_an_interrupted_stream_is_a_transient_error(
    kmock: RawHandler, connection: Connection
) -> None:
    def cut(request: Any) -> None:
        transport = request._raw_request.transport
        head = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
        transport.write(head + b'9\r\n{"a": 1}\n\r\n')
        transport.close()

    kmock[f"get {PATH}"] << cut
    with pytest.raises(ApiError) as caught:  # noqa: PT012 - the error comes within the stream
        async with connection.stream(GET) as events:
            assert await anext(events) == {"a": 1}
            await anext(events)
    assert is_transient(caught.value)


async def test_a_former_leader_sends_nothing_for_a_service_account(kmock: RawHandler) -> None:
    kmock[f"get {PATH}"] << {}
    settings, call = configuration(str(kmock.url).rstrip("/")), replace(GET, account=EXECUTOR)
    connection = HttpsConnection(settings, timeout=5, is_leading=lambda: False)
    assert is_transient(await rejection(connection, call))
    with pytest.raises(ApiError, match="the Lease has expired"):
        await anext(connection.messages(call, "v5.channel.k8s.io"))
    assert await connection.request(GET) == {}
    await connection.close()


async def test_large_responses_are_parsed_in_separate_turns_of_the_event_loop() -> None:
    class Large(Connection):
        _open = close = None

        async def _send_once(self, call):
            return json.dumps({"items": ["x" * 300_000]}).encode()

    connection, order = Large(timeout=1), []

    async def read():
        await connection.request(Call("GET", "/api/v1/pods"))
        order.append("parsed")
        asyncio.get_running_loop().call_soon(order.append, "next turn")

    await asyncio.gather(read(), read(), read())
    assert order[:5] == ["parsed", "next turn", "parsed", "next turn", "parsed"]


@pytest.mark.parametrize("earlier_pages", [0, 1])
async def test_only_an_expired_continue_token_makes_a_410_transient(earlier_pages: int) -> None:
    page = {"items": [], "metadata": {"continue": "token"}}
    server = ScriptedServer(
        *[page] * earlier_pages, ApiError("too old", code=410, reason="Expired")
    )
    with pytest.raises(ApiError) as raised:
        _ = [page async for page in pages(server, Call("GET", "/api/v1/pods"))]
    assert (raised.value.code, is_transient(raised.value)) == (410, bool(earlier_pages))
