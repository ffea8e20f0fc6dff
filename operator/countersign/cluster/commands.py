"""Runs commands in containers, through a WebSocket to a pod's ``exec`` subresource.

The first byte of each message is the number of its channel. The last message, on channel 3, is a
``Status`` with the exit code.
"""

import json
import re
from collections.abc import Sequence
from contextlib import aclosing
from http import HTTPStatus

from countersign.cluster.connection import Call
from countersign.cluster.interface import (
    OUTPUT_LIMIT,
    CommandResult,
    ObjectPath,
    Printed,
    ServiceAccount,
)
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ApiError, RejectedError
from countersign.text.untrusted import ending, one_line

_PROTOCOL = "v4.channel.k8s.io"
"""The API server passes v4 through to the container runtime, so only the runtime sends a status.

It translates v5 instead, and then reports a success if it loses the connection to the node:
https://github.com/kubernetes/kubectl/issues/1726.
"""
_ANY_TYPE = "*/*"
"""The kubelet gets the header Accept too, and rejects an exec request that asks for JSON."""
_STDOUT, _STDERR, _STATUS = 1, 2, 3
_BYTES_KEPT = 4 * (OUTPUT_LIMIT + 1)
_REJECTED_CODES = (*range(400, 500), HTTPStatus.SERVICE_UNAVAILABLE)
"""HTTP codes after which the command has not been started. After others (500, 502, 504) it may have
been, because a proxy on the way to the node may have sent them."""
_NOT_STARTED = re.compile(
    r"(?:unable to start container process|starting container process caused):? (.*)"
    r"|(error dialing backend: .*)",
    re.DOTALL,
)
"""How runc reports a program that it cannot start, and the API server a node it cannot reach."""
_CAUSE_LIMIT = 300


async def run_in_pod(
    connection: HttpsConnection,
    path: ObjectPath,
    container: str | None,
    command: Sequence[str],
    account: ServiceAccount,
    printed: Printed | None = None,
) -> CommandResult:
    """Run a command and wait until it ends; see ``Cluster.run``."""
    target = ObjectPath(path.api_version, path.plural, path.namespace, path.name, "exec")
    query = (
        *(("command", word) for word in command),
        *((("container", container),) if container else ()),
        ("stdout", "true"),
        ("stderr", "true"),
    )
    call = Call("GET", target.url, account=account, query=query, accept=_ANY_TYPE)
    output = {_STDOUT: b"", _STDERR: b"", _STATUS: b""}
    printed = printed or Printed()
    try:
        async with aclosing(connection.messages(call, _PROTOCOL)) as messages:
            async for message in messages:
                channel, data = message[0], message[1:]
                if channel in output:
                    output[channel] = (output[channel] + data)[-_BYTES_KEPT:]
                if output[_STATUS]:
                    break  # The command has ended, even if the connection hangs or breaks now.
    except ApiError as error:
        if error.code is not None and error.code not in _REJECTED_CODES:
            _check_started(str(error))
            raise ApiError(f"the command may have started: {error}") from error
        raise
    finally:
        printed.keep(*(output[stream].decode("utf-8", "replace") for stream in (_STDOUT, _STDERR)))
    return CommandResult(_exit_code(output[_STATUS]), printed.stdout, printed.stderr)


def _check_started(message: str) -> None:
    """Raise ``RejectedError`` if an error of the API server shows that nothing has run."""
    if found := _NOT_STARTED.search(message):
        cause = ending(one_line(found[1] or found[2] or ""), _CAUSE_LIMIT)
        raise RejectedError("NotStarted", f"The command did not start: {cause}")


def _exit_code(status: bytes) -> int:
    """Return the exit code in a ``Status``. Raises ``ApiError`` if there is none."""
    try:
        result = json.loads(status)
        if result["status"] == "Success":
            return 0
        causes = (result.get("details") or {}).get("causes") or []
        codes = [each["message"] for each in causes if each.get("reason") == "ExitCode"]
        if codes:
            return int(codes[0])
        message = str(result.get("message"))
    except ValueError, KeyError, TypeError, AttributeError:
        message = "the connection ended before the command did"
    _check_started(message)
    raise ApiError(f"the command's exit status is unknown: {message}")
