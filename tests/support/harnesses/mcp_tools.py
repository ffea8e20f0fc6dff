"""Connects an agent to the MCP tools, on an API server with prepared answers."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from mcp import Client
from mcp.server.mcpserver import Context

from countersign.client import api
from countersign.mcp.tools import create_server
from tests.support.cluster.agents import Agent
from tests.support.fakes.connection import Server


@asynccontextmanager
async def connected(
    *answers: Any, client: dict[str, Any] | None = None, **options: Any
) -> AsyncIterator[tuple[Agent, Server]]:
    """An agent, and an API server that gives these answers."""
    server = Server(*answers)

    async def client_of(_: Context) -> api.Client:
        return server.client

    async with Client(create_server(client_of, **options), **(client or {})) as connection:
        yield Agent(connection), server
