"""When a channel tries again, and when it gives up."""

import asyncio
from datetime import UTC, datetime

from countersign.notifications.channels.http import retry_after
from countersign.notifications.channels.queue import (
    LONGEST_PAUSE,
    LONGEST_RETRY_AFTER,
    ChannelQueue,
    DeliveryResult,
    Timing,
)
from countersign.notifications.message import Notification
from tests.support.for_each import for_each
from tests.support.objects.messages import message

NOW = datetime(2026, 3, 1, 12, 0, tzinfo=UTC)


class Pauses:
    """A channel that always answers the same, and how long its queue pauses after each attempt."""

    def __init__(self, response: DeliveryResult, *, random: float = 1.0) -> None:
        self.response = response
        self.seconds: list[float] = []
        self.enough = asyncio.Event()
        self._count = 0
        timing = Timing(self._sleep, lambda: random, lambda: sum(self.seconds))
        self.queue = ChannelQueue("sre", self, lambda *_: None, limit=9, timing=timing)

    async def send(self, _: Notification) -> DeliveryResult:
        return self.response

    async def first(self, count: int) -> list[float]:
        self._count = count
        self.queue.start()
        self.queue.put(message())
        async with asyncio.timeout(10):
            await self.enough.wait()
        await self.queue.stop()
        return self.seconds[:count]

    async def _sleep(self, seconds: float) -> None:
        self.seconds.append(seconds)
        if len(self.seconds) == self._count:
            self.enough.set()
        await asyncio.sleep(0)


async def test_the_pause_doubles_up_to_a_limit() -> None:
    assert await Pauses(DeliveryResult(503)).first(11) == [
        *(1, 2, 4, 8, 16, 32, 64, 128, 256),
        *(LONGEST_PAUSE, LONGEST_PAUSE),
    ]


async def test_the_pause_has_full_jitter() -> None:
    assert await Pauses(DeliveryResult(503), random=0.5).first(3) == [0.5, 1, 2]


@for_each(
    ("asked", "least"),
    [(30, 30), (0, 0), (86_400, LONGEST_RETRY_AFTER), (float("inf"), LONGEST_RETRY_AFTER)],
)
async def test_retry_after_is_respected_up_to_an_hour(asked: float, least: float) -> None:
    for random in (0.0, 0.5):
        pauses = Pauses(DeliveryResult(429, retry_after=asked), random=random)
        assert await pauses.first(1) == [least + random]


async def test_an_idle_channel_does_not_delay_the_end_of_the_process() -> None:
    queue, before = Pauses(DeliveryResult(204)).queue, asyncio.all_tasks()
    queue.start()
    started = asyncio.all_tasks()
    queue.put(message())
    await queue.idle()
    assert asyncio.all_tasks() <= started
    await queue.stop()
    assert asyncio.all_tasks() == before


@for_each("code", [408, 425, 429, 500, 502, 503, 504, None])
def test_a_transient_error_is_retried(code: int | None) -> None:
    assert DeliveryResult(code, "no answer").transient


@for_each("code", [301, 302, 400, 401, 403, 404, 410, 413])
def test_a_permanent_error_is_not_retried(code: int) -> None:
    assert not DeliveryResult(code).transient


def test_every_2xx_is_a_delivery() -> None:
    codes = (None, 199, 200, 204, 299, 300, 404)
    assert [code for code in codes if DeliveryResult(code).delivered] == [200, 204, 299]


@for_each(
    ("header", "seconds"),
    [
        ("7", 7),
        ("0.25", 0.25),
        ("-5", 0),
        ("Sun, 01 Mar 2026 12:00:30 GMT", 30),
        ("Sun, 01 Mar 2026 11:00:00 GMT", 0),
        ("soon", 0),
        ("nan", 0),
        ("", 0),
        ("Sun, 01 Mar 2026 12:00:30", 0),
        (None, 0),
    ],
)
def test_retry_after_is_a_number_or_a_date(header: str | None, seconds: float) -> None:
    assert retry_after(header, NOW) == seconds
