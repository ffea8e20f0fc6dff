"""Adapts the SDK's server: it rejects unknown arguments, and shortens the output schemas.

Some clients pass those schemas to the model. Each has to be complete, so six tools repeat that of
a request.
"""

import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Annotated, Any

from mcp.server.mcpserver import Context, MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.shared.exceptions import MCPError
from mcp_types import INVALID_PARAMS, CallToolResult, InputRequiredResult, Tool
from pydantic import Field, ValidationError

from countersign.client.api import Client
from countersign.client.errors import CredentialsError, from_api_error
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError, CountersignError
from countersign.schema.models import first_problem
from countersign.text.untrusted import one_line

ClientOf = Callable[[Context], Awaitable[Client]]

LIMIT = 20
"""The most objects in an answer."""
Namespace = Annotated[str, Field(description="Defaults to your namespace.")]
Text = Annotated[
    str,
    Field(description=f"Words that an item must contain. Default: the newest {LIMIT} items."),
]
_OMITTED = ("title", "description", "maxLength", "minimum", "$defs")
_EMPTY: tuple[object, ...] = (None, "", [])


class Tools:
    """Tools that are called with a client of their caller."""

    def __init__(self, client_of: ClientOf) -> None:
        self._client_of = client_of

    @asynccontextmanager
    async def client(self, context: Context) -> AsyncIterator[Client]:
        """The caller's client. Errors are explained to the agent."""
        try:
            client = await self._client_of(context)
            try:
                yield client
            except ApiError as error:
                raise from_api_error(error, client.connection.server) from error
        except CredentialsError as error:
            advice = "Ask the user to renew them and restart this server (docs/guides/agents.md)."
            raise ToolError(f"{error.problem} {advice}") from error
        except CountersignError as error:
            raise ToolError(one_line(str(error))) from error


class Server(MCPServer):
    """A server whose tools use every argument that they are given.

    The SDK drops unknown arguments: an action for another ``namespace`` would run in this one.
    """

    async def list_tools(self) -> list[Tool]:
        """All tools, with input schemas that forbid unknown arguments, and short output schemas."""
        return [
            each.model_copy(
                update={
                    "input_schema": {**each.input_schema, "additionalProperties": False},
                    "output_schema": each.output_schema and compact(each.output_schema),
                }
            )
            for each in await super().list_tools()
        ]

    async def call_tool(
        self, name: str, arguments: dict[str, Any], context: Context[Any, Any] | None = None
    ) -> CallToolResult | InputRequiredResult:
        """Call a tool. Optional arguments may be null, as some agents send them."""
        schemas = {each.name: each.input_schema for each in await super().list_tools()}
        if name not in schemas:
            raise MCPError(INVALID_PARAMS, f"Unknown tool: {name}")
        known, required = schemas[name]["properties"], schemas[name].get("required", ())
        if unknown := sorted(arguments.keys() - known):
            raise ToolError(
                f"Nothing was done: {name} has no argument {', '.join(unknown)}, only "
                f"{', '.join(known)}."
            )
        given = {
            key: each for key, each in arguments.items() if each is not None or key in required
        }
        try:
            return await super().call_tool(name, given, context)
        except ToolError as error:
            if isinstance(error.__cause__, ValidationError):
                raise ToolError(f"Nothing was done: {first_problem(error.__cause__)}.") from error
            raise


def compact(schema: JsonObject) -> JsonObject:
    """The same fields and types. Only the top-level fields keep their descriptions.

    Titles, limits and empty defaults are omitted, and a type that is used once is inlined.
    """
    definitions, text = schema.get("$defs", {}), json.dumps(schema)
    shared = [name for name in definitions if text.count(f'"#/$defs/{name}"') > 1]

    def short(node: JsonObject) -> JsonObject:
        name = node.get("$ref", "").rpartition("/")[2]
        if name and name not in shared:
            node = definitions[name] | {key: node[key] for key in node if key != "$ref"}
        return {
            key: inner(key, value)
            for key, value in node.items()
            if key not in _OMITTED and not (key == "default" and value in _EMPTY)
        }

    def inner(key: str, value: Any) -> Any:
        match key, value:
            case "properties", dict():
                return {name: short(field) for name, field in value.items()}
            case "anyOf", list():
                return [short(option) for option in value]
            case "items" | "additionalProperties", dict():
                return short(value)
            case _:
                return value

    result = short(schema)
    for name, field in schema.get("properties", {}).items():
        if "description" in field:
            result["properties"][name]["description"] = field["description"]
    if shared:
        result["$defs"] = {name: short(definitions[name]) for name in shared}
    return result
