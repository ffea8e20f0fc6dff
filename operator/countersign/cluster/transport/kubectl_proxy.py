"""Waits until `kubectl proxy` serves, and shows what its login plugins print."""

import asyncio
import json
import re
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass
from typing import IO

from countersign.cluster.transport.kubeconfig import KubeconfigError
from countersign.cluster.transport.kubectl_start import KubectlProcesses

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
async def kubectl_proxy(kubectl: KubectlProcesses) -> AsyncIterator[Proxy]:
    """Yield the proxy once it serves, and end it afterward. Raises ``KubeconfigError``."""
    relay = None
    async with _reading(kubectl.guard.stdout) as output, _reading(kubectl.guard.stderr) as errors:
        try:
            with kubectl:
                server, namespace, runs_login = await _view(kubectl)
                if not await output.readline():
                    raise KubeconfigError(
                        f"kubectl proxy failed to start: {_reason(await errors.read())}. If it "
                        "cannot create its socket, set TMPDIR to a short path, such as /tmp."
                    )
                relay = asyncio.create_task(_relay(errors))
                proxy = Proxy(kubectl.socket, server, namespace, runs_login)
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
async def _reading(pipe: IO[bytes] | None) -> AsyncIterator[asyncio.StreamReader]:
    reader = asyncio.StreamReader()
    transport, _ = await asyncio.get_running_loop().connect_read_pipe(
        lambda: asyncio.StreamReaderProtocol(reader), pipe
    )
    with closing(transport):
        yield reader


async def _view(kubectl: KubectlProcesses) -> tuple[str, str, bool]:
    """Return the context's server and namespace, and whether it has a login plugin."""
    if await asyncio.to_thread(kubectl.view.wait):
        kubectl.errors.seek(0)
        raise KubeconfigError(
            f"kubectl cannot use the kubeconfig: {_reason(kubectl.errors.read())}. To check the "
            "file and its contexts, run kubectl config get-contexts. --context selects one."
        )
    kubectl.config.seek(0)
    config = json.load(kubectl.config)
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
