"""The watch of policies, on an API server with prepared lists."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.runtime.policy_watch import PolicyWatch
from tests.support.fakes.connection import Server
from tests.support.virtual_time import LoopClock


class PolicyServer(Server):
    """Answers list requests by the last part of the path; only namespaces have ``changes``."""

    def __init__(self, **lists: list[JsonObject]) -> None:
        super().__init__()
        self.items = lists
        self.paths: list[str] = []
        self.selected: list[str] = []
        self.fails: set[str] = set()
        self.changes: asyncio.Queue[JsonObject] = asyncio.Queue()

    def change_namespace(self, name: str, how: str = "ADDED", **labels: str) -> None:
        metadata = {"name": name, "labels": labels, "resourceVersion": "2"}
        self.changes.put_nowait({"type": how, "object": {"metadata": metadata}})

    @asynccontextmanager
    async def stream(self, call: Call) -> AsyncIterator[AsyncIterator[JsonObject]]:
        async def each() -> AsyncIterator[JsonObject]:
            while call.path.endswith("/namespaces"):
                yield await self.changes.get()
            await asyncio.get_running_loop().create_future()

        yield each()

    async def request(self, call: Call) -> JsonObject:
        self.paths.append(call.path)
        self.selected += [value for key, value in call.query if key == "fieldSelector"]
        name = call.path.rpartition("/")[2]
        if name in self.fails:
            raise ApiError("connection refused")
        return {"metadata": {"resourceVersion": "1"}, "items": self.items.get(name, [])}


class Harness:
    def __init__(self, server: PolicyServer, *, namespaces: tuple[str, ...] = ()) -> None:
        self.server = server
        self.policy_cache = PolicyCache(LoopClock())
        self.woken: list[str] = []
        self.statuses: list[tuple[str, JsonObject]] = []
        self.watch = PolicyWatch(
            self.policy_cache,
            self.woken.extend,
            LoopClock(),
            server,  # type: ignore[arg-type]
            self._write,
            namespaces=namespaces,
        )

    async def _write(self, name: str, status: JsonObject) -> None:
        self.statuses.append((name, status))

    async def run(self, seconds: float = 5) -> None:
        running = asyncio.create_task(self.watch.run())
        await asyncio.sleep(seconds)
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        assert asyncio.all_tasks() == {asyncio.current_task()}
