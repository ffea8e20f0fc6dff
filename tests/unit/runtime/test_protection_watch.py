"""The watch that reports weakened protection."""

import asyncio
from typing import Any

import pytest

from countersign.cluster.connection import Call
from countersign.cluster.interface import ServiceAccount
from countersign.errors import ApiError, is_transient
from countersign.runtime.protection_watch import ProtectionWatch
from countersign.runtime.seen_protection import SeenProtection
from tests.support.fakes.connection import Server
from tests.support.virtual_time import LoopClock, in_virtual_time

JsonObject = dict[str, Any]


def namespace(mode: str = "", name: str = "shop", uid: str = "") -> JsonObject:
    labels = {"countersign.dev/protection": mode} if mode else {}
    return {
        "metadata": {"name": name, "uid": uid or name, "resourceVersion": "9", "labels": labels}
    }


class Watched(Server):
    """A cluster with a protected namespace. It is also the notifier."""

    def __init__(self, *failures: ApiError, namespaces: tuple[str, ...] = ()) -> None:
        super().__init__()
        self.failures = list(failures)
        self.events: list[JsonObject] = []
        self.messages: list[Any] = []
        self.items = [namespace("refuse"), namespace("refuse", "db")]
        self.saved: list[JsonObject] = []
        self.start(namespaces)

    def start(self, namespaces: tuple[str, ...] = ()) -> None:
        both: Any = self
        seen = SeenProtection(both, "countersign-system")
        self.watch = ProtectionWatch(
            both, LoopClock(), both, seen=seen, instance="a", namespaces=namespaces
        )

    async def request(self, call: Call) -> Any:
        if "/configmaps/" in call.path:
            self.saved += [call.body] if call.method == "PATCH" else []
            if not self.saved:
                raise ApiError("not found", code=404, reason="NotFound")
            return self.saved[-1]
        if call.method == "GET":
            return {"items": self.items, "metadata": {"resourceVersion": "1"}}
        if self.failures:
            raise self.failures.pop(0)
        self.events.append(call.body)
        return call.body

    def notify(self, message: Any) -> None:
        self.messages.append(message)

    async def after(self, *lists: list[JsonObject]) -> list[tuple[str, str]]:
        """The Events if the watch breaks, and each of these is the next list."""
        task = asyncio.create_task(self.watch.run())
        await asyncio.sleep(1)
        for items in lists:
            self.watch.lost(ApiError("broken"))
            self.watch.replaced(items)
        await asyncio.sleep(600)
        task.cancel()
        await asyncio.gather(task, return_exceptions=True)
        return [(each["regarding"]["name"], each["reason"]) for each in self.events]


@in_virtual_time
async def test_a_change_while_the_watch_was_broken_is_reported_once() -> None:
    cluster, now = Watched(), [namespace(), namespace("warn", "db")]
    assert await cluster.after(now, now) == [
        ("shop", "ProtectionEnded"),
        ("db", "ProtectionLowered"),
    ]
    assert [each.namespace for each in cluster.messages] == ["shop", "db"]


@in_virtual_time
async def test_a_change_while_no_operator_was_running_is_reported_once() -> None:
    cluster = Watched()
    assert await cluster.after() == []
    cluster.items = [namespace("warn"), namespace("refuse", "db")]
    for _ in range(2):
        cluster.start()
        assert await cluster.after() == [("shop", "ProtectionLowered")]
    assert len(cluster.saved) == 2  # A start without news writes nothing.


@in_virtual_time
async def test_all_its_tasks_start_immediately(monkeypatch) -> None:
    """When the operator stops, Kopf waits five seconds for any task that was started after it."""
    monkeypatch.setattr(SeenProtection, "load", lambda _: asyncio.sleep(0.1, {}))
    task = asyncio.create_task(Watched().watch.run())
    await asyncio.sleep(0)
    first = asyncio.all_tasks()
    await asyncio.sleep(0.5)
    assert asyncio.all_tasks() == first
    task.cancel()
    await asyncio.gather(task, return_exceptions=True)


@in_virtual_time
async def test_a_damaged_record_does_not_end_the_watch() -> None:
    cluster = Watched()
    cluster.saved.append({"data": {"namespaces.json": "{"}})
    assert await cluster.after([namespace("refuse"), namespace("", "db")]) == [
        ("db", "ProtectionEnded")
    ]


@in_virtual_time
async def test_a_deleted_or_recreated_namespace_is_not_reported() -> None:
    assert await Watched().after([namespace(uid="new")]) == []


@in_virtual_time
async def test_an_operator_for_some_namespaces_reports_only_those() -> None:
    cluster = Watched(namespaces=("db",))
    assert await cluster.after([namespace(), namespace("", "db")]) == [("db", "ProtectionEnded")]


@in_virtual_time
async def test_an_event_is_retried_only_while_the_api_server_is_unavailable() -> None:
    cluster = Watched(ApiError("forbidden", code=403), ApiError("unavailable", code=503))
    assert await cluster.after([namespace(), namespace("", "db")]) == [("db", "ProtectionEnded")]
    assert len(cluster.messages) == 2


@in_virtual_time
async def test_writers_are_known_in_every_form_but_only_after_the_first_list() -> None:
    watch, account = Watched().watch, ServiceAccount("tools", "sync")
    with pytest.raises(ApiError) as raised:
        await watch.is_writer(account)
    assert is_transient(raised.value)
    for mode, writers, expected in (
        ("refuse", "a/b, tools/sync", True),
        ("warn", "namespace:tools", True),
        ("refuse", "user:system:serviceaccount:tools:sync", True),
        ("refuse", "tools/other,namespace:shop", False),
        ("", "tools/sync", False),
    ):
        item = namespace(mode)
        item["metadata"]["annotations"] = {"countersign.dev/writers": writers}
        watch.replaced([item])
        assert await watch.is_writer(account) is expected, (mode, writers)
