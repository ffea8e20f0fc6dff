"""A list kept up to date by a watch: what it reports, in which order, and when it counts as lost."""

import asyncio
from typing import Any

from structlog.testing import capture_logs

from countersign.cluster.interface import ObjectPath
from countersign.cluster.reflector import Reflector
from countersign.errors import ApiError
from tests.support.fakes.connection import Server
from tests.support.virtual_time import in_virtual_time

JsonObject = dict[str, Any]
POLICIES = ObjectPath("countersign.dev/v1alpha1", "approvalpolicies", None)


def item(name: str, version: str = "1") -> JsonObject:
    return {"metadata": {"name": name, "resourceVersion": version}}


def listing(*names: str, version: str = "10", following: str = "") -> JsonObject:
    metadata = {"resourceVersion": version, "continue": following}
    return {"metadata": metadata, "items": [item(name) for name in names]}


def event(kind: str, name: str, version: str = "11") -> JsonObject:
    return {"type": kind, "object": item(name, version)}


GONE = {"type": "ERROR", "object": {"code": 410, "message": "too old"}}


class Seen:
    """A mirror that keeps what is reported to it."""

    def __init__(self) -> None:
        self.reported: list[str] = []

    def replaced(self, items: list[JsonObject]) -> None:
        self.reported.append("all " + ",".join(each["metadata"]["name"] for each in items))

    def changed(self, item: JsonObject) -> None:
        self.reported.append("changed " + item["metadata"]["name"])

    def gone(self, item: JsonObject) -> None:
        self.reported.append("gone " + item["metadata"]["name"])

    def lost(self, error: ApiError) -> None:
        self.reported.append(f"lost {error}")


async def run(connection: Server, seconds: float = 5, *, fields: str = "") -> list[str]:
    seen = Seen()
    reflector = Reflector(connection, POLICIES, fields=fields)  # type: ignore[arg-type]
    running = asyncio.create_task(reflector.run(seen))
    await asyncio.sleep(seconds)
    running.cancel()
    return seen.reported


@in_virtual_time
async def test_a_reflector_reports_the_whole_list_and_then_each_change() -> None:
    events = [event("ADDED", "b"), event("MODIFIED", "a", "12"), event("DELETED", "a", "13")]
    connection = Server(listing("a"), events)
    assert await run(connection, fields="a=b") == ["all a", "changed b", "changed a", "gone a"]
    assert {dict(each.query).get("fieldSelector") for each in connection.calls} == {"a=b"}


@in_virtual_time
async def test_a_watch_that_ends_is_taken_up_where_it_was() -> None:
    bookmark = {"type": "BOOKMARK", "object": {"metadata": {"resourceVersion": "42"}}}
    connection = Server(listing("a"), [event("ADDED", "b"), bookmark])
    assert await run(connection) == ["all a", "changed b"]
    assert [dict(each.query).get("resourceVersion") for each in connection.calls] == [
        None,
        "10",
        "42",
    ]


@in_virtual_time
async def test_a_version_that_is_too_old_is_listed_anew_so_that_what_is_gone_is_noticed() -> None:
    connection = Server(listing("a", "b"), [GONE], listing("b", version="20"))
    assert await run(connection) == ["all a,b", "all b"]


@in_virtual_time
async def test_a_watch_that_breaks_is_lost_until_all_are_listed_again() -> None:
    connection = Server(listing("a"), ApiError("connection reset"), listing("a"))
    assert await run(connection) == ["all a", "lost connection reset", "all a"]


@in_virtual_time
async def test_another_error_in_a_watch_is_lost_as_well() -> None:
    error = {"type": "ERROR", "object": {"code": 500, "message": "etcd is gone"}}
    connection = Server(listing("a"), [error], listing("a"))
    assert await run(connection) == ["all a", "lost etcd is gone", "all a"]


@in_virtual_time
async def test_a_list_that_fails_is_made_again_a_second_later() -> None:
    missing = ApiError("not found", code=404)
    connection = Server(missing, missing, listing("a"))
    assert await run(connection, 1.5) == ["lost not found", "lost not found"]
    connection = Server(missing, listing("a"))
    with capture_logs() as lines:
        assert await run(connection, 1.5) == ["lost not found", "all a"]
    assert [line["event"] for line in lines] == ["watch connection lost"]


@in_virtual_time
async def test_the_pages_of_a_long_list_are_reported_as_one_list() -> None:
    connection = Server(listing("a", following="more"), listing("b"))
    assert await run(connection) == ["all a,b"]
    assert [dict(each.query).get("continue") for each in connection.calls[:2]] == [None, "more"]


@in_virtual_time
async def test_a_watch_that_has_ended_is_opened_anew() -> None:
    connection = Server(listing("a"), [])
    assert await run(connection) == ["all a"]
    watches = connection.calls[1:]
    assert [dict(each.query)["resourceVersion"] for each in watches] == ["10", "10"]


@in_virtual_time
async def test_an_error_in_a_listener_counts_as_a_lost_watch_and_does_not_end_the_reflector() -> (
    None
):
    nameless = {"type": "ADDED", "object": {"metadata": {"resourceVersion": "11"}}}
    reported = ["all a", "lost KeyError: 'name'", "all a"]
    with capture_logs() as lines:
        for seconds, count in ((0.5, 2), (1.5, 3)):
            connection = Server(listing("a"), [nameless], listing("a"))
            assert await run(connection, seconds) == reported[:count]
    assert [line["event"] for line in lines] == ["watch failed"] * 2
