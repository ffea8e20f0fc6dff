"""Commands in containers, over real WebSockets: streams, exit statuses, errors, disconnects."""

import itertools
import json
from collections.abc import AsyncIterator, Sequence

import pytest
from kubernetes.aio.client import Configuration

from countersign.cluster.commands import run_in_pod
from countersign.cluster.interface import OUTPUT_LIMIT, CommandResult, ObjectPath, Printed
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import AbsentError, ApiError, RejectedError
from tests.support.fakes.api_server import EXECUTOR
from tests.support.fakes.container_server import (
    PROTOCOL,
    STATUS,
    STDERR,
    STDOUT,
    SUCCESS,
    ContainerServer,
    container_server,
    ends,
    exit_status,
    is_cut_off,
)
from tests.support.for_each import for_each

POD = ObjectPath("v1", "pods", "shop", "web-1")
pytestmark = pytest.mark.usefixtures("plain_http")


@pytest.fixture
async def server() -> AsyncIterator[ContainerServer]:
    async with container_server() as running:
        yield running


async def run(
    server: ContainerServer,
    command: Sequence[str] = ("date",),
    container: str | None = "main",
    printed: Printed | None = None,
) -> CommandResult:
    configuration = Configuration(host=server.url)
    configuration.api_key = {"authorization": "of-the-operator"}
    configuration.api_key_prefix = {"authorization": "Bearer"}
    connection = HttpsConnection(configuration, timeout=5)
    try:
        return await run_in_pod(connection, POD, container, command, EXECUTOR, printed)
    finally:
        await connection.close()


async def test_the_exec_request_matches_kubectl_and_impersonates_the_account(
    server: ContainerServer,
) -> None:
    await run(server, ("sh", "-c", "echo a&b=c; cat /x y"))
    [request] = server.requests
    assert request.path == "/api/v1/namespaces/shop/pods/web-1/exec"
    assert list(request.query.items()) == [
        ("command", "sh"),
        ("command", "-c"),
        ("command", "echo a&b=c; cat /x y"),
        ("container", "main"),
        ("stdout", "true"),
        ("stderr", "true"),
    ]
    assert request.headers["Impersonate-User"] == EXECUTOR.user
    assert request.headers["Authorization"] == "Bearer of-the-operator"
    assert request.headers["Sec-WebSocket-Protocol"] == PROTOCOL
    assert request.headers["Accept"] == "*/*", "the kubelet rejects a request for JSON"


async def test_without_a_container_none_is_named(server: ContainerServer) -> None:
    await run(server, container=None)
    assert "container" not in server.requests[0].query


async def test_stdout_and_stderr_arrive_separately_and_in_order(server: ContainerServer) -> None:
    server.script = ends(
        SUCCESS, STDOUT, STDERR, b"", STDOUT + b"a", STDERR + b"1", STDOUT + b"b\n", STDERR + b"2"
    )
    assert await run(server) == CommandResult(0, "ab\n", "12")


async def test_a_character_that_two_messages_share_is_whole(server: ContainerServer) -> None:
    one, two = "…".encode()[:1], "…".encode()[1:]
    server.script = ends(SUCCESS, STDOUT + one, STDOUT + two, STDERR + b"\xff")
    assert await run(server) == CommandResult(0, "…", "�")


async def test_an_exit_status_is_reported_with_the_output(server: ContainerServer) -> None:
    server.script = ends(exit_status(3), STDERR + b"no such file\n")
    assert await run(server) == CommandResult(3, "", "no such file\n")


async def test_only_the_end_of_long_output_is_kept(server: ContainerServer) -> None:
    server.script = ends(SUCCESS, *[STDOUT + b"x" * 60_000] * 20, STDOUT + b"the end")
    finished = await run(server)
    assert len(finished.stdout) == OUTPUT_LIMIT
    assert finished.stdout.startswith("…x")
    assert finished.stdout.endswith("xthe end")


@for_each("code", [400, 403, 404, 409, 429, 503])
async def test_a_rejected_handshake_has_its_code(server: ContainerServer, code: int) -> None:
    server.requests.clear()
    server.rejection = (code, "cannot get resource pods/exec")
    with pytest.raises(ApiError) as caught:
        await run(server)
    assert caught.value.code == code
    assert str(caught.value) == "cannot get resource pods/exec"
    assert len(server.requests) == 1


async def test_a_missing_pod_is_recognised_by_the_answer(server: ContainerServer) -> None:
    server.rejection, server.reason = (404, 'pods "web-1" not found'), "NotFound"
    with pytest.raises(ApiError, match='pods "web-1" not found') as caught:
        await run(server)
    assert isinstance(caught.value, AbsentError)
    assert len(server.requests) == 1


async def test_a_404_from_a_proxy_does_not_mean_that_the_pod_is_gone(
    server: ContainerServer,
) -> None:
    server.rejection = (404, "page not found")
    with pytest.raises(ApiError) as caught:
        await run(server)
    assert (caught.value.code, isinstance(caught.value, AbsentError)) == (404, False)


async def test_a_rejection_that_breaks_off_still_has_its_code(server: ContainerServer) -> None:
    server.rejection, server.cuts_off = (404, "pods"), True
    with pytest.raises(ApiError, match="HTTP 404") as caught:
        await run(server)
    assert (caught.value.code, isinstance(caught.value, AbsentError)) == (404, False)
    assert len(server.requests) == 1, "a command is never sent twice"


@for_each("code", [200, 500, 502, 504])
async def test_an_error_on_the_way_to_the_node_leaves_the_end_unknown(
    server: ContainerServer, code: int
) -> None:
    server.rejection = (code, "error dialing backend")
    with pytest.raises(ApiError, match="may have started") as caught:
        await run(server)
    assert caught.value.code is None


@for_each(("messages", "politely"), itertools.product([(), (STDOUT + b"half",)], [False, True]))
async def test_a_connection_that_breaks_off_leaves_the_end_unknown(
    server: ContainerServer, messages: tuple[bytes, ...], politely: bool
) -> None:
    server.requests.clear()
    server.script = is_cut_off(*messages, politely=politely)
    with pytest.raises(ApiError) as caught:
        await run(server)
    assert caught.value.code is None
    assert len(server.requests) == 1, "a command is never sent twice"


async def test_a_command_has_ended_once_its_status_has_arrived(server: ContainerServer) -> None:
    async def never_closes(socket) -> None:
        await socket.send_bytes(STATUS + json.dumps(exit_status(3)).encode())
        await socket.receive()

    server.script = never_closes
    assert await run(server) == CommandResult(3, "", "")


async def test_a_request_whose_answer_never_comes_is_not_sent_again(
    server: ContainerServer,
) -> None:
    server.hangs_up = True
    with pytest.raises(ApiError, match="connection reset") as caught:
        await run(server)
    assert caught.value.code is None
    assert len(server.requests) == 1, "HTTP clients repeat a GET by themselves"


@for_each(
    "status",
    [
        {"status": "Failure", "message": "Internal error occurred: no exit status"},
        {"status": "Failure", "details": {"causes": [{"reason": "ExitCode", "message": "x"}]}},
        {"status": "Failure", "details": {"causes": []}, "message": None},
        {},
    ],
)
async def test_a_status_without_an_exit_status_leaves_the_end_unknown(
    server: ContainerServer, status: dict[str, object]
) -> None:
    server.script = ends(status)
    with pytest.raises(ApiError, match="the command's exit status is unknown") as caught:
        await run(server)
    assert caught.value.code is None


@for_each(
    "cause",
    ['exec: "nope": executable file not found in $PATH', "error dialing backend: i/o timeout"],
)
async def test_a_command_that_could_not_be_started_has_not_run(
    server: ContainerServer, cause: str
) -> None:
    runtime = "OCI runtime exec failed: exec failed: unable to start container process: "
    message = f"Internal error occurred: {runtime if 'exec' in cause else ''}{cause}"
    server.script = ends({"status": "Failure", "message": message})
    with pytest.raises(RejectedError) as caught:
        await run(server)
    assert (caught.value.reason, str(caught.value)) == (
        "NotStarted",
        f"The command did not start: {cause}",
    )


async def test_the_output_is_kept_if_the_end_is_unknown(server: ContainerServer) -> None:
    server.script, printed = is_cut_off(STDOUT + b"step 1", politely=True), Printed()
    with pytest.raises(ApiError):
        await run(server, printed=printed)
    assert printed == Printed("step 1", "")


async def test_an_unreachable_server_leaves_the_outcome_unknown() -> None:
    async with container_server() as gone:
        pass
    with pytest.raises(ApiError) as caught:
        await run(gone)
    assert caught.value.code is None
