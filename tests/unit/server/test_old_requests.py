"""What the pages fetch does not grow with the number of old finished requests."""

import re
from collections.abc import Awaitable, Callable
from unittest.mock import Mock

import pytest

from countersign.server import history as history_page
from countersign.server import request_page
from countersign.server.filters import Filter
from countersign.server.history import history
from countersign.server.inbox import inbox
from countersign.server.pages import User
from tests.support.fakes.counting_api import CountingApi
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow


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


async def test_a_search_validates_only_the_matches_that_its_page_can_show(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    api, read = CountingApi(), Mock(wraps=history_page.read_or_none)
    api.finish("old", 400, days=30)
    monkeypatch.setattr(history_page, "read_or_none", read)
    assert len(names(await history(api.alice, Filter(q="scale")))) == 50
    assert read.call_count == 51 + 50  # To find them and whether there are more, and to show them.
