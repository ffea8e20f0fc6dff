"""Connections whose server has prepared answers."""

import asyncio
import inspect
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from countersign.client.api import Client
from countersign.cluster.connection import Call

JsonObject = dict[str, Any]


class Server:
    """Answers in turn, and remembers what it was asked; an answer may be an error."""

    server = "https://api.example"

    def __init__(self, *answers: Any) -> None:
        self.answers = list(answers)
        self.calls: list[Call] = []
        self.acted_as: dict[str, Any] = {}
        """The last user to act as."""

    async def request(self, call: Call) -> Any:
        """The next answer."""
        self.calls.append(call)
        answer = self.answers.pop(0)
        if callable(answer):
            answer = answer(call)
        if isinstance(answer, Exception):
            raise answer
        return answer

    async def text(self, call: Call) -> Any:
        """The next answer, which is a text."""
        return await self.request(call)

    async def start_login(self) -> None:
        """It has no login program."""

    wait_for_login = start_login

    def acting_as(self, **user: Any) -> Server:
        """The same server for another user."""
        self.acted_as = user
        return self

    @asynccontextmanager
    async def stream(self, call: Call) -> AsyncIterator[AsyncIterator[Any]]:
        """The next answer is a list of events, of which some may have to be awaited.

        After the last answer there are no events.
        """
        if self.answers:
            events = await self.request(call)
        else:
            self.calls.append(call)
            events = [asyncio.get_running_loop().create_future()]

        async def each() -> AsyncIterator[Any]:
            for event in events:
                yield await event if inspect.isawaitable(event) else event

        yield each()

    @property
    def client(self) -> Client:
        """A client of it, whose namespace is shop."""
        connection: Any = self
        return Client(connection, "shop")
