"""What the pages fetch does not grow with the number of old finished requests."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from countersign.client.api import Client
from countersign.client.person import Person
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from countersign.schema.models import format_time
from countersign.server import request_page
from countersign.server.filters import Filter
from countersign.server.history import history
from countersign.server.inbox import inbox
from countersign.server.pages import User
from tests.support.fakes.api_server.selectors import fields_match
from tests.support.for_each import for_each
from tests.support.objects.builders import item

pytestmark = pytest.mark.slow


class CountingApi:
    """Lists requests by field selector and limit, and counts those that it returns."""

    def __init__(self) -> None:
        self.requests = {"open": item(name="open", metadata={"creationTimestamp": ago(0)})}
        self.fetched = 0
        connection: Any = self
        self.alice = User(Client(connection, "shop"), Person("alice", ("sre",)))

    def finish(self, prefix: str, count: int, days: int, created: int | None = None) -> None:
        """Add requests that finished some days ago."""
        for name in (f"{prefix}-{number}" for number in range(count)):
            metadata = {"uid": name, "creationTimestamp": ago(created or days)}
            status = {"completedOn": ago(days)[:10]}
            self.requests[name] = item(
                name=name, phase="Succeeded", metadata=metadata, status=status
            )

    async def request(self, call: Call) -> dict[str, Any]:
        last, query = call.path.rpartition("/")[2], dict(call.query)
        if call.method == "POST":
            return {"status": {"allowed": True}}
        if last in self.requests:
            self.fetched += 1
            return self.requests[last]
        if last != "approvalrequests":
            raise ApiError("forbidden", code=403)
        selected = [
            each
            for _, each in sorted(self.requests.items())
            if fields_match(query.get("fieldSelector", ""), last, each, custom=True)
        ]
        start = int(query.get("continue", 0))
        end = start + int(query.get("limit", len(selected)))
        self.fetched += len(selected[start:end])
        more = {"continue": str(end)} if end < len(selected) else {}
        return {"items": selected[start:end], "metadata": more}


def ago(days: int) -> str:
    return format_time(datetime.now(UTC) - timedelta(days=days))


def names(page: str) -> list[str]:
    return re.findall('<a id="shop/(.*?)"', page)


@for_each(
    ("page", "most_old"),
    [
        (inbox, 0),
        (lambda user: request_page.request(user, "shop/open"), 0),
        (lambda user: history(user, Filter()), 51),
    ],
)
async def test_a_page_fetches_as_much_with_1000_old_requests_as_with_60(
    page: Callable[[User], Awaitable[str]], most_old: int
) -> None:
    fetched = {}
    for count in (0, 60, 1000):
        api = CountingApi()
        api.finish("yesterday", 3, days=1)
        api.finish("old", count, days=30)
        await page(api.alice)
        fetched[count] = api.fetched
    assert fetched[60] == fetched[1000] == fetched[0] + most_old


async def test_a_few_old_requests_are_listed_and_many_are_behind_a_link() -> None:
    api = CountingApi()
    api.finish("recent", 1, days=7)
    api.finish("old", 1, days=9)
    page = await history(api.alice, Filter())
    assert (names(page), "?older=" in page) == (["open", "recent-0", "old-0"], False)
    api.finish("ancient", 60, days=300)
    page = await history(api.alice, Filter())
    assert names(page) == ["open", "recent-0"]
    assert 'href="/requests?older=yes"' in page
    everything = await history(api.alice, Filter.read({"older": "yes"}))
    assert names(everything)[:3] == ["open", "recent-0", "old-0"]
    assert 'href="/requests?older=yes&amp;page=2"' in everything


async def test_the_second_page_continues_where_the_first_ends() -> None:
    api = CountingApi()
    api.finish("slow", 30, days=0, created=5)
    api.finish("quick", 55, days=2)
    api.finish("before", 10, days=3)
    first = names(await history(api.alice, Filter()))
    assert api.fetched == 1 + 1 + 30 + 55  # The menu reads the open one too.
    assert first == names(await history(api.alice, Filter(older="yes")))
    both = first + names(await history(api.alice, Filter(), 2))
    assert sorted(both) == sorted(api.requests)
