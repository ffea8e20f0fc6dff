"""A connection that counts sequential round trips, without a clock."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from countersign.cluster.connection import Call
from countersign.errors import ApiError
from tests.support.fakes.api_over_http import JsonObject, StoringApi

_TURNS_UNTIL_IDLE = 100
"""Turns of the event loop after which every task that can send a request has done so."""


class DistantApi(StoringApi):
    """Answers all open requests together, once the client can do nothing else but wait."""

    server = "https://api.example"

    def __init__(self) -> None:
        super().__init__()
        self.round_trips: list[list[Call]] = []
        """The requests that were answered together."""
        self.risks = {"low", "medium"}
        """The risk levels that the user may approve."""
        self._trip: asyncio.Task[None] | None = None

    async def start_login(self) -> None:
        """It has no login program."""

    wait_for_login = start_login

    async def request(self, call: Call) -> JsonObject:
        await self._travel(call)
        if call.method == "GET":
            code, body = self.get(call.path)
        elif call.method == "PATCH":
            code, body = self.patch(call.path, call.body)
        elif risk := call.body.get("spec", {}).get("resourceAttributes", {}).get("subresource"):
            code, body = 201, {"status": {"allowed": risk in self.risks}}
        else:
            code, body = self.create(call.body)
        if code >= 400:
            raise ApiError(body["message"], code=code)
        return body

    @asynccontextmanager
    async def stream(self, call: Call) -> AsyncIterator[AsyncIterator[Any]]:
        await self._travel(call)

        async def events() -> AsyncIterator[Any]:
            for event in self.watches.pop(0):
                yield event

        yield events()

    async def _travel(self, call: Call) -> None:
        if self._trip is None:
            self.round_trips.append([])
            self._trip = asyncio.create_task(self._until_idle())
        self.round_trips[-1].append(call)
        await self._trip

    async def _until_idle(self) -> None:
        for _ in range(_TURNS_UNTIL_IDLE):
            await asyncio.sleep(0)
        self._trip = None
