"""The command ``mcp``."""

import asyncio
import os
import shlex
import sys
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from typing import Annotated, Any

import typer

from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, CredentialsError
from countersign.loading import load, needing_extra
lazy from countersign.client.api import Client
lazy from countersign.client.person import Tier
lazy from countersign.cluster.transport.kubectl_start import kubeconfigs
lazy from countersign.mcp.tools import create_server
lazy from countersign.network.http import origin
lazy from countersign.operations.model.risk import Risk

_FOR_AGENTS = (
    "This MCP server is meant to be started by an AI agent (docs/guides/agents.md). Press "
    "Ctrl-C to stop it."
)


@command
async def mcp(
    where: ClusterOptions,
    web_page: Annotated[
        str | None,
        typer.Option(
            metavar="URL",
            help="URL of the web UI, for links to requests. For example, "
            "https://approvals.example.com.",
        ),
    ] = None,
) -> None:
    """Run an MCP server that lets an AI agent propose changes.

    The agent starts this command and communicates with it over standard input and output, using the
    Model Context Protocol. The server has no tool that approves requests. See docs/guides/agents.md
    for how to configure your agent.
    """
    with needing_extra("mcp", "This command"):
        load(create_server)
    _check_url(web_page)
    async with _connect(where) as client:

        async def client_of(_: Any) -> Client:
            return client

        warning = await _warning(client)
        server = create_server(client_of, web_page=web_page, warning=warning)
        if not sys.stdin.isatty():
            if warning:
                Screen().info(warning)
            await server.run_stdio_async()
            return
        Screen().info(_FOR_AGENTS)
        with suppress(asyncio.CancelledError):  # Ctrl-C is how it ends.
            await _serve_terminal(server.run_stdio_async)


@asynccontextmanager
async def _connect(where: ClusterOptions) -> AsyncIterator[Client]:
    """Connect, and explain how to replace an agent's kubeconfig, because it cannot log in."""
    try:
        async with where.connect() as client:
            yield client
    except CredentialsError as error:
        if where.kubeconfig is None or where.user is not None:
            raise
        [file] = kubeconfigs(where.kubeconfig)
        first = f"If {file} is the agent's own, delete it. " if file.exists() else ""
        raise CredentialsError(
            error.problem,
            hint=f"{first}To create a kubeconfig for the agent: kubectl countersign setup -n "
            f"NAMESPACE --agent NAME --view --save {shlex.quote(str(file))}",
        ) from error


async def _serve_terminal(serve: Callable[[], Coroutine[Any, Any, None]]) -> None:
    """Serve input from a terminal, until Ctrl-C.

    The SDK reads in a thread, which ends only after it has read something. So it gets a pipe, which
    is closed at Ctrl-C.
    """
    loop, terminal = asyncio.get_running_loop(), os.dup(sys.stdin.fileno())
    reading, writing = os.pipe()
    with os.fdopen(writing, "wb", buffering=0) as pipe:

        def end() -> None:
            loop.remove_reader(terminal)
            pipe.close()

        def forward() -> None:
            if typed := os.read(terminal, 4096):
                pipe.write(typed)
            else:  # Ctrl-D.
                end()

        try:
            loop.add_reader(terminal, forward)
        except NotImplementedError:  # On Windows.
            await serve()
            return
        os.dup2(reading, sys.stdin.fileno())
        serving = asyncio.ensure_future(serve())
        try:
            await asyncio.shield(serving)
        finally:
            end()
            await serving


def _check_url(web_page: str | None) -> None:
    """Raise ``ClientError`` for a URL that agents' programs could not open."""
    try:
        _ = web_page and origin(web_page)
    except ValueError as error:
        raise ClientError(
            f"--web-page: {error}. Use a URL such as https://approvals.example.com."
        ) from error


async def _warning(client: Client) -> str:
    """The warning if the agent's identity may approve requests; empty if it may not."""
    tiers = {Tier(each, client.namespace) for each in Risk}
    # Alone: after a 401, the API server closes the connection, and other calls get another error.
    me = await client.who()
    if not await client.may_sign(tiers):
        return ""
    return (
        f"Warning: {me.name} may approve requests, and an agent must not. Give the agent an "
        "identity of its own: kubectl countersign setup --agent NAME."
    )
