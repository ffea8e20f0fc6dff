"""Past requests, of which only the latest are kept."""

from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from countersign.client.records import history
from countersign.client.records.history import Latest, Selection
from countersign.client.records.recent import add_latest
from tests.support.fakes.counting_api import CountingApi
from tests.support.objects.builders import NOW, item


def ended(days: int, **parts: Any) -> dict[str, Any]:
    """A request that was denied immediately, the given number of days ago."""
    name = f"r{days}"
    metadata = {"uid": name, "creationTimestamp": day(days).isoformat()}
    return item(name=name, phase="Denied", metadata=metadata, **parts)


def day(ago: int) -> datetime:
    return NOW - timedelta(days=ago)


async def page(*items: Any) -> AsyncIterator[list[Any]]:
    yield list(items)


async def test_only_the_latest_requests_are_kept_and_older_ones_are_not_fetched() -> None:
    selection = Selection(["Denied"], start=day(9), end=day(1))
    assert selection.may_have(ended(9))
    latest = Latest(selection, lambda kept, *_: kept["metadata"]["name"], limit=2)
    await latest.add(page(ended(8), ended(10), ended(6), ended(7, spec={"signatures": 3})))
    assert (latest.found, latest.has_more, latest.start) == (["r6", "r8"], False, day(9))
    await latest.add(page(ended(4), ended(5), ended(6)))
    assert (latest.found, latest.has_more, latest.start) == (["r4", "r5"], True, day(6))
    assert latest.unreadable == 1


async def test_displaced_requests_get_no_model(monkeypatch: pytest.MonkeyPatch) -> None:
    validated, read = [], history.read_or_none
    monkeypatch.setattr(history, "read_or_none", lambda each: validated.append(each) or read(each))
    latest = Latest(Selection(["Denied"], start=day(30), end=day(0)), lambda *_: None, limit=2)
    await latest.add(page(*map(ended, range(20, 0, -1))))
    assert len(validated) == 3


async def latest_names(api: CountingApi, limit: int | None, target: str | None = None) -> list[str]:
    now = datetime.now(UTC)
    selection = Selection(["Succeeded"], now - timedelta(days=999), now, target=target)
    latest = Latest(selection, lambda kept, *_: kept["metadata"]["name"], limit)
    await add_latest(api.alice.client, "shop", latest)
    return latest.found


@pytest.mark.slow
async def test_the_history_fetches_as_much_with_1000_old_requests_as_with_500() -> None:
    fetched = set()
    for count in (500, 1000):
        api = CountingApi()
        api.finish("old", count, days=40)
        for days in range(12):
            api.finish(f"day-{days}", 1, days=days)
        assert await latest_names(api, 10) == [f"day-{days}-0" for days in range(10)]
        fetched.add(api.fetched)
    assert fetched == {1 + 12}


@pytest.mark.slow
@pytest.mark.parametrize("limit", [1, 2, 3, 5])
async def test_the_history_is_in_the_order_of_the_ends_whenever_requests_became_complete(
    limit: int,
) -> None:
    api = CountingApi()
    api.finish("old", 500, days=40)
    api.finish("last-month", 1, days=35)
    api.finish("long-hold", 2, days=0, created=20)  # Without a condition, it has ended then.
    api.finish("recent", 1, days=3)
    api.finish("has-tasks", 1, days=5)
    del api.requests["has-tasks-0"]["status"]["completedOn"]
    expected = ["recent-0", "has-tasks-0", "long-hold-1", "long-hold-0", "last-month-0"]
    assert await latest_names(api, limit) == expected[:limit]


@pytest.mark.slow
async def test_a_short_history_is_read_at_once_and_a_rare_target_is_not_searched_for_long() -> None:
    api = CountingApi()
    api.finish("old", 3, days=40)
    assert (len(await latest_names(api, 20)), api.lists) == (3, 2)
    api = CountingApi()
    api.finish("old", 501, days=40)
    assert (await latest_names(api, 20, "deployment/api"), api.lists) == ([], 12)
