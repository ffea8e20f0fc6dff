"""Starts and stops `kubectl proxy`, which can be behind a wrapper script."""

import asyncio
import json
import os
import re
import sys
import tempfile
from asyncio.subprocess import DEVNULL
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass
from pathlib import Path
from typing import BinaryIO

from countersign.cluster.transport.kubeconfig import KubeconfigError

_GUARD = Path(__file__).with_name("kubectl_guard.py")
_PIECE = 1 << 16
_LOG = re.compile(rb"^[IWEF][0-9]{4} [0-9:.]+ +[0-9]+ [^\n]*\n?", re.MULTILINE)
"""A line of kubectl's log. What it reports about requests is also in their responses."""


@dataclass
class Proxy:
    """A running `kubectl proxy`, and the settings of the kubeconfig's context."""

    socket: str
    server: str
    namespace: str
    runs_login: bool = False
    """Whether each request starts a login program, until one of them has succeeded."""
    login: asyncio.Task[None] | None = None
    """The request that was sent to start that program, which all connections share."""


@asynccontextmanager
async def kubectl_proxy(kubectl: str, options: Sequence[str]) -> AsyncIterator[Proxy]:
    """Run `kubectl proxy` with options such as ``--context=alice``.

    Its socket is in a folder that only the user can open. It ends with this process, even if that
    is killed. Raises ``KubeconfigError``.
    """
    folder = tempfile.mkdtemp(prefix="countersign-")
    socket = str(Path(folder, "api"))
    command = (kubectl, "proxy", "--append-server-path", f"--unix-socket={socket}", *options)
    relay = None
    async with _pipe() as (output, stdout), _pipe() as (errors, stderr):
        try:
            async with _guarded(command, folder, stdout, stderr):
                server, namespace, runs_login = await _view(kubectl, options)
                if not await output.readline():
                    raise KubeconfigError(
                        f"kubectl proxy failed to start: {_reason(await errors.read())}. If it "
                        "cannot create its socket, set TMPDIR to a short path, such as /tmp."
                    )
                relay = asyncio.create_task(_relay(errors))
                proxy = Proxy(socket, server, namespace, runs_login)
                try:
                    yield proxy
                finally:
                    if proxy.login is not None:
                        proxy.login.cancel()
                        await asyncio.gather(proxy.login, return_exceptions=True)
        finally:
            if relay is not None:
                # What a login plugin has left running can keep the pipe open.
                await asyncio.wait([relay], timeout=1)
                relay.cancel()


@asynccontextmanager
async def _pipe() -> AsyncIterator[tuple[asyncio.StreamReader, BinaryIO]]:
    """Open a pipe, and yield a reader for one end and a file for the other.

    With asyncio's own ``PIPE``, some versions of Python wait not only for a process, but also for
    every process that has inherited the pipe from it.
    """
    reading, writing = os.pipe()
    reader = asyncio.StreamReader()
    with os.fdopen(reading, "rb", 0) as source, os.fdopen(writing, "wb", 0) as sink:
        transport, _ = await asyncio.get_running_loop().connect_read_pipe(
            lambda: asyncio.StreamReaderProtocol(reader), source
        )
        with closing(transport):
            yield reader, sink


@asynccontextmanager
async def _guarded(
    command: Sequence[str], folder: str, stdout: BinaryIO, stderr: BinaryIO
) -> AsyncIterator[None]:
    """Run a command under ``kubectl_guard``, and close this process's copies of its outputs."""
    lifeline, other_end = os.pipe()
    terminal = None if sys.stdin is not None and sys.stdin.isatty() else DEVNULL
    with stdout, stderr:
        guard = await asyncio.create_subprocess_exec(
            *(sys.executable, "-IS", str(_GUARD), str(lifeline), folder, *command),
            stdin=terminal,  # For login plugins.
            stdout=stdout,
            stderr=stderr,
            pass_fds=(lifeline,),
        )
    os.close(lifeline)
    try:
        yield
    finally:
        os.close(other_end)
        await guard.wait()


async def _view(kubectl: str, options: Sequence[str]) -> tuple[str, str, bool]:
    """Ask kubectl for the context's server and namespace, and if it has a login plugin."""
    # Files, because a wrapper can leave a process, such as a tunnel, that would keep a pipe open.
    with tempfile.TemporaryFile() as output, tempfile.TemporaryFile() as errors:
        viewing = await asyncio.create_subprocess_exec(
            *(kubectl, "config", "view", "--minify", "--output=json", *options),
            stdin=DEVNULL,
            stdout=output,
            stderr=errors,
        )
        if await viewing.wait():
            errors.seek(0)
            raise KubeconfigError(
                f"kubectl cannot use the kubeconfig: {_reason(errors.read())}. To check the file "
                "and its contexts, run kubectl config get-contexts."
            )
        output.seek(0)
        config = json.load(output)
    cluster, context = config["clusters"][0]["cluster"], config["contexts"][0]["context"]
    runs_login = any("exec" in (each.get("user") or {}) for each in config.get("users") or ())
    namespace = context.get("namespace") or "default"
    return cluster.get("server", ""), namespace, runs_login


def _reason(errors: bytes) -> str:
    return errors.decode("utf-8", "replace").strip().removeprefix("error: ").rstrip(".")


async def _relay(errors: asyncio.StreamReader) -> None:
    """Show what login plugins print, such as a code to enter."""
    while piece := await errors.read(_PIECE):
        sys.stderr.write(_LOG.sub(b"", piece).decode("utf-8", "replace"))
        sys.stderr.flush()
