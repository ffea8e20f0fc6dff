"""Delivery, over real HTTP servers that answer well, badly, late or not at all."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import structlog

from countersign.errors import ConfigError
from countersign.network.http import HttpClient
from countersign.notifications.channels.queue import GIVE_UP_AFTER, LONGEST_PAUSE, Timing
from countersign.notifications.config import ChannelConfig, parse_config
from countersign.notifications.message import Notification
from countersign.notifications.notifier import CHANNELS, Notifier
from countersign.telemetry.logs import set_up_logs
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.fakes.reconciler_parts import FakeMeter
from tests.support.objects.messages import hostile, message
from tests.support.services.http_receivers import (
    Act,
    Receiver,
    drip,
    hang_up,
    refusing,
    say_nothing,
    status,
)
from tests.support.virtual_time import START, FakeClock

FILE = """
channels:
  sre: {type: slack, url: {env: SRE_URL}}
  audit: {type: webhook, url: {env: AUDIT_URL}, signingKey: {env: KEY}}
routes:
- channels: [sre]
  namespaces: [shop]
- channels: [audit]
  namespaces: [db]
- channels: [sre, audit]
  namespaces: [all]
"""


@pytest.fixture(autouse=True)
def _surroundings(monkeypatch: pytest.MonkeyPatch, plain_http: None) -> Iterator[None]:
    for name in (
        "HTTP_PROXY",
        "HTTPS_PROXY",
        "ALL_PROXY",
        "http_proxy",
        "https_proxy",
        "all_proxy",
    ):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("KEY", "k" * 32)
    with refusing() as url:
        for name in ("SRE_URL", "AUDIT_URL"):
            monkeypatch.setenv(name, url)
        yield


class Delivery:
    """A notifier with real channels; delays between attempts are skipped and recorded."""

    def __init__(
        self,
        *,
        random: Callable[[], float] = lambda: 0.5,
        sleep: Callable[[float], Awaitable[object]] | None = None,
        limit: int = 1000,
    ) -> None:
        self.slept: list[float] = []
        self.elapsed = 0.0
        self.settled: list[tuple[str, ...]] = []
        self.meter = FakeMeter()
        clock = FakeClock()
        config = parse_config(FILE)
        self.limit = asyncio.timeout(None)
        self.client = HttpClient(timeout=self._timeout)
        channels = {
            name: CHANNELS[channel.type](channel, self.client, clock.now)
            for name, channel in config.channels.items()
        }
        timing = Timing(sleep=sleep or self._sleep, random=random, monotonic=lambda: self.elapsed)
        self.notifier = Notifier(
            config, channels, self.meter, clock, close=self.client.close, limit=limit, timing=timing
        )
        self.notifier.start()

    def _timeout(self) -> asyncio.Timeout:
        self.limit = asyncio.timeout(None)
        return self.limit

    def time_is_up(self) -> None:
        """The attempt under way has taken as long as it may."""
        self.limit.reschedule(asyncio.get_running_loop().time())

    async def _sleep(self, seconds: float) -> None:
        self.slept.append(seconds)
        self.elapsed += seconds
        await asyncio.sleep(0)

    def results(self, channel: str = "sre") -> list[str]:
        return [each[2] for each in self.meter.counted if each[:2] == ("notified", channel)]

    async def settle(self, *messages: Notification) -> list[tuple[str, ...]]:
        """Hand messages over, and wait until each is sent or given up."""
        ends = []
        for each in messages:
            ends.append(asyncio.get_running_loop().create_future())
            self.notifier.notify(each, ends[-1].set_result)
        async with asyncio.timeout(60):
            return list(await asyncio.gather(*ends))

    async def deliver(self, *messages: Notification) -> None:
        """Settle the messages, and then drain the notifier."""
        self.settled += await self.settle(*messages)
        await self.notifier.drain(20)


async def deliver(monkeypatch: pytest.MonkeyPatch, *script: Act) -> tuple[Delivery, Receiver]:
    """One message to a server that answers like this, and then with 200."""
    async with Receiver(list(script)) as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        receiver.endless = delivery.time_is_up
        await delivery.deliver(shop())
    return delivery, receiver


def shop(**fields: Any) -> Notification:
    return message(**{"namespace": "shop", **fields})


def numbered(count: int, **fields: Any) -> list[Notification]:
    return [shop(id=f"uid/{number}", **fields) for number in range(count)]


# --- How servers answer ---------------------------------------------------------------------------


async def test_a_message_that_arrives_is_sent_once(monkeypatch: pytest.MonkeyPatch) -> None:
    delivery, receiver = await deliver(monkeypatch)
    assert (len(receiver.received), delivery.results()) == (1, ["delivered"])
    assert b"Approval needed" in receiver.received[0].body
    assert delivery.slept == []


async def test_a_429_is_retried_after_the_requested_delay(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    delivery, receiver = await deliver(monkeypatch, status(429, retry_after="30"))
    assert (len(receiver.received), delivery.results()) == (2, ["retried", "delivered"])
    assert delivery.slept == [30.5]


@pytest.mark.parametrize("act", [status(500), status(503), hang_up], ids=["500", "503", "hang up"])
async def test_a_transient_error_is_retried_with_increasing_delays(
    monkeypatch: pytest.MonkeyPatch, act: Act
) -> None:
    delivery, receiver = await deliver(monkeypatch, act, act, act)
    assert (len(receiver.received), delivery.results()[-1]) == (4, "delivered")
    assert delivery.slept == [0.5, 1, 2]


@pytest.mark.parametrize("act", [say_nothing, drip], ids=["silent", "dripping"])
async def test_a_server_that_never_ends_costs_an_attempt_and_no_more(
    monkeypatch: pytest.MonkeyPatch, act: Act
) -> None:
    with structlog.testing.capture_logs() as lines:
        delivery, receiver = await deliver(monkeypatch, act)
    assert delivery.results() == ["retried", "delivered"]
    assert len(receiver.received) == 2
    assert [line["why"] for line in lines if "why" in line] == ["timed out"]


@pytest.mark.slow
async def test_a_message_is_a_dead_letter_after_two_hours_and_no_sooner(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    with structlog.testing.capture_logs() as lines:
        delivery, receiver = await deliver(monkeypatch, *[status(500)] * 200)
    assert GIVE_UP_AFTER <= delivery.elapsed <= GIVE_UP_AFTER + LONGEST_PAUSE
    assert max(delivery.slept) == LONGEST_PAUSE / 2
    assert delivery.results() == ["retried"] * (len(receiver.received) - 1) + ["dead"]
    assert delivery.settled == [("sre",)]
    assert delivery.results().count("dead") == 1
    [line] = [each for each in lines if each["log_level"] == "error"]
    assert (line["event"], line["channel"]) == ("notification abandoned", "sre")
    assert line["message_id"] == shop().id
    assert line["why"] == "HTTP 500, and has been for 2 h"


@pytest.mark.parametrize("code", [302, 303, 307, 308])
async def test_no_redirect_is_followed_wherever_it_leads(
    monkeypatch: pytest.MonkeyPatch, code: int
) -> None:
    async with Receiver() as elsewhere:
        delivery, receiver = await deliver(monkeypatch, status(code, Location=elsewhere.url))
    assert (len(receiver.received), len(elsewhere.received)) == (1, 0)
    assert delivery.results() == ["dead"]


async def test_no_text_of_a_message_can_add_a_header(monkeypatch: pytest.MonkeyPatch) -> None:
    async with Receiver() as receiver:
        monkeypatch.setenv("AUDIT_URL", receiver.url)
        delivery = Delivery()
        of_db = {"namespace": "db", "request_namespace": "db"}
        odd = message(id="x\r\nX-Injected: yes", **of_db)
        delivery.notifier.notify(odd)
        assert await delivery.settle(message(**of_db)) == [()]
        await delivery.notifier.drain(20)
    assert not any("X-Injected" in each.headers for each in receiver.received)
    assert len(receiver.received) == 1


@pytest.mark.parametrize("code", [302, 400, 404, 410])
async def test_a_message_that_the_server_rejects_is_a_dead_letter_immediately(
    monkeypatch: pytest.MonkeyPatch, code: int
) -> None:
    delivery, receiver = await deliver(monkeypatch, status(code, Location="/elsewhere"))
    assert (len(receiver.received), delivery.results()) == (1, ["dead"])
    assert delivery.settled == [("sre",)]


async def test_a_webhook_that_is_not_there_yet_is_tried_again(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """An Ingress answers 404 while its backend is replaced."""
    async with Receiver([status(404), status(410)]) as receiver:
        monkeypatch.setenv("AUDIT_URL", receiver.url)
        delivery = Delivery()
        await delivery.deliver(message(namespace="db", request_namespace="db"))
    assert delivery.results("audit") == ["retried", "dead"]


@pytest.mark.slow
async def test_a_server_that_is_not_there_is_tried_again() -> None:
    delivery = Delivery()
    await delivery.deliver(shop())
    assert len(delivery.results()) > 30
    assert (set(delivery.results()[:-1]), delivery.results()[-1]) == ({"retried"}, "dead")


async def test_each_attempt_is_signed_with_the_key_of_that_moment(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def rotate(request: Any) -> Any:
        monkeypatch.setenv("KEY", "n" * 32)
        return await status(500)(request)

    async with Receiver([rotate]) as receiver:
        monkeypatch.setenv("AUDIT_URL", receiver.url)
        await Delivery().deliver(message(namespace="db", request_namespace="db"))
    first, second = receiver.received
    assert first.body == second.body
    assert first.headers["webhook-id"] == second.headers["webhook-id"]
    assert first.headers["webhook-signature"] != second.headers["webhook-signature"]


async def test_a_secret_that_is_gone_for_a_while_is_waited_for(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with Receiver() as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)

        async def come_back(_: float) -> None:
            monkeypatch.setenv("SRE_URL", receiver.url)

        delivery = Delivery(sleep=come_back, random=lambda: 0.0)
        monkeypatch.setenv("SRE_URL", "")
        await delivery.deliver(shop())
    assert delivery.results() == ["retried", "delivered"]


# --- Channels are independent ---------------------------------------------------------------------


async def test_a_repeated_notification_is_sent_once(monkeypatch: pytest.MonkeyPatch) -> None:
    async with Receiver() as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        await delivery.deliver(shop(), shop(), shop(id="another"))
    assert len(receiver.received) == 2


@pytest.mark.slow
async def test_a_channel_gets_its_messages_in_order(monkeypatch: pytest.MonkeyPatch) -> None:
    async with Receiver([status(500), status(200), status(500)]) as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        await delivery.deliver(*numbered(4))
    order = [each.body.decode().split("uid/")[1][0] for each in receiver.received]
    assert order == ["0", "0", "1", "1", "2", "3"]
    assert delivery.slept == [0.5, 0.5]  # It begins anew after each success.


async def test_a_hanging_channel_delays_neither_other_channels_nor_the_caller(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with Receiver([say_nothing]) as hanging, Receiver() as well:
        monkeypatch.setenv("SRE_URL", hanging.url)
        monkeypatch.setenv("AUDIT_URL", well.url)
        delivery = Delivery()
        delivery.notifier.notify(message(namespace="all"))
        async with asyncio.timeout(60):
            await delivery.notifier._queues["audit"].idle()
        assert (len(well.received), delivery.results("sre")) == (1, [])
        with structlog.testing.capture_logs() as lines:
            await delivery.notifier.drain(0)
        assert lines[0]["event"] == "timed out waiting for a notification channel"
    assert delivery.results("audit") == ["delivered"]
    assert delivery.results("sre") == ["abandoned"]


@pytest.mark.slow
async def test_a_channel_that_was_down_for_an_hour_gets_everything_once_it_is_back(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def answer(request: Any) -> Any:
        return await status(503 if delivery.elapsed < 3600 else 200)(request)

    async with Receiver([answer] * 200) as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        await delivery.deliver(*numbered(9))
    assert delivery.settled == [()] * 9
    assert delivery.results().count("delivered") == 9
    assert 3600 <= delivery.elapsed <= 3600 + LONGEST_PAUSE
    ids = [each.body.decode().split("uid/")[1][0] for each in receiver.received[-9:]]
    assert sorted(ids[1:]) == ids[1:]  # The first one after the outage is out of order.
    assert set(ids) == set("012345678")


@pytest.mark.slow
async def test_a_channel_that_never_comes_back_is_given_up_as_a_whole() -> None:
    delivery = Delivery()
    await delivery.deliver(*numbered(50))
    assert delivery.settled == [("sre",)] * 50
    assert GIVE_UP_AFTER <= delivery.elapsed <= GIVE_UP_AFTER + LONGEST_PAUSE
    assert len(delivery.slept) < 100


@pytest.mark.slow
async def test_a_message_queued_during_an_outage_gets_its_own_two_hours() -> None:
    half = asyncio.Event()

    async def sleep(seconds: float) -> None:
        await delivery._sleep(seconds)
        if delivery.elapsed >= GIVE_UP_AFTER / 2:
            half.set()

    delivery = Delivery(sleep=sleep)
    first = asyncio.get_running_loop().create_future()
    delivery.notifier.notify(shop(), first.set_result)
    async with asyncio.timeout(60):
        await half.wait()
        [late] = await delivery.settle(shop(id="late"))
    assert (first.result(), late) == (("sre",), ("sre",))
    assert delivery.elapsed >= 1.5 * GIVE_UP_AFTER
    await delivery.notifier.drain(20)


@pytest.mark.slow
async def test_a_message_that_alone_is_rejected_delays_the_others_by_seconds(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def answer(request: Any) -> Any:
        bad = b'uid/1"' in await request.read()
        return await status(500 if bad else 200)(request)

    async with Receiver([answer] * 200) as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        bad = asyncio.get_running_loop().create_future()
        first, *others = numbered(20)
        delivery.notifier.notify(first)
        delivery.notifier.notify(others.pop(0), bad.set_result)
        assert await delivery.settle(*others) == [()] * 18
        assert delivery.elapsed <= 5
        async with asyncio.timeout(60):
            assert await bad == ("sre",)
        assert delivery.elapsed >= GIVE_UP_AFTER
        await delivery.notifier.drain(20)
    assert delivery.results().count("delivered") == 19


async def test_a_message_that_overflows_the_queue_is_a_dead_letter() -> None:
    delivery = Delivery(limit=2, sleep=forever)
    ends: list[tuple[str, ...]] = []
    for each in numbered(5):
        delivery.notifier.notify(each, ends.append)
    assert ends == []  # Never before notify has returned.
    await asyncio.sleep(0)
    assert ends == [("sre",)] * 3
    assert delivery.results() == ["overflow"] * 3
    await delivery.notifier.drain(0)


async def forever(_: float) -> None:
    await asyncio.Event().wait()


async def test_a_stopping_notifier_retries_immediately_and_reports_nothing_as_settled() -> None:
    delivery, settled = Delivery(sleep=forever, limit=3), []
    first, *others = numbered(3)
    delivery.notifier.notify(first, settled.append)
    async with asyncio.timeout(60):
        await delivery.notifier._queues["sre"].idle()
        for each in others:
            delivery.notifier.notify(each, settled.append)
        await delivery.notifier.drain(1_000_000)
    for each in numbered(5):
        delivery.notifier.notify(shop(id=f"after the end, {each.id}"), settled.append)
    assert delivery.results()[-3:] == ["abandoned"] * 3
    assert not {"dead", "overflow"} & set(delivery.results())
    await asyncio.sleep(0)
    assert settled == []


# --- Delivery callbacks ---------------------------------------------------------------------------


async def test_a_message_is_settled_when_each_channel_has_sent_it_or_given_up(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    go_on = asyncio.Event()

    async def late(request: Any) -> Any:
        await go_on.wait()
        return await status(200)(request)

    async with Receiver([status(404)]) as gone, Receiver([late]) as slow:
        monkeypatch.setenv("SRE_URL", gone.url)
        monkeypatch.setenv("AUDIT_URL", slow.url)
        delivery, ends = Delivery(), []
        delivery.notifier.notify(message(namespace="all"), ends.append)
        async with asyncio.timeout(60):
            await delivery.notifier._queues["sre"].idle()
        assert (delivery.results("sre"), ends) == (["dead"], [])
        go_on.set()
        await delivery.notifier.drain(20)
    assert delivery.results("audit") == ["delivered"]
    assert ends == [("sre",)]


async def test_a_duplicate_of_a_message_in_flight_is_settled_but_not_sent_again(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with Receiver([status(500)]) as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        assert await delivery.settle(shop(), shop(), shop()) == [()] * 3
        await delivery.notifier.drain(20)
    assert len(receiver.received) == 2


async def test_a_message_for_no_channel_is_settled_immediately() -> None:
    delivery = Delivery()
    nowhere = message(namespace="elsewhere", request_namespace="elsewhere")
    assert not delivery.notifier.wants(nowhere)
    assert await delivery.settle(nowhere) == [()]


async def test_a_failing_callback_does_not_block_other_messages(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    broken: list[Any] = []
    loop = asyncio.get_running_loop()
    loop.set_exception_handler(lambda _, context: broken.append(context["exception"]))

    def fails(_: tuple[str, ...]) -> None:
        raise RuntimeError

    async with Receiver() as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        delivery = Delivery()
        delivery.notifier.notify(shop(), fails)
        assert await delivery.settle(shop(), shop(id="next")) == [()] * 2
        await delivery.notifier.drain(20)
    assert [type(each) for each in broken] == [RuntimeError]


async def test_results_are_on_the_page_of_metrics() -> None:
    meter = PrometheusMeter()
    meter.notified("sre", "dead")
    assert b'countersign_notifications_total{channel="sre",result="dead"} 1.0' in meter.page()


# --- Secrets --------------------------------------------------------------------------------------


NO_ADDRESSES = {
    "unknown scheme": "ftp://hooks.example/services/s3cr3t",
    "no host": "http:///services/s3cr3t",
    "a host that no name server has": "https://xn--a/s3cr3t",
    "no URL": "http://hooks.example:s3cr3t/services",
    "odd characters": "http://hooks.example/s3cr3t\x00",
    "two lines": "http://hooks.example/s3cr3t\nhttp://hooks.example/other",
}


@pytest.mark.parametrize("address", NO_ADDRESSES.values(), ids=NO_ADDRESSES)
async def test_an_invalid_address_is_not_repeated_in_the_error(
    tmp_path: Path, address: str
) -> None:
    file = tmp_path / "url"
    file.write_text(address)
    channel = ChannelConfig.model_validate({"type": "slack", "url": {"file": str(file)}})
    with pytest.raises(ConfigError) as caught:
        CHANNELS[channel.type](channel, HttpClient(), FakeClock().now)
    assert "s3cr3t" not in str(caught.value)
    assert str(file) in str(caught.value)


async def test_invalid_unicode_in_the_environment_is_rejected(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("SRE_URL", "http://hooks.example/s3cr3t\udcff")
    channel = ChannelConfig.model_validate({"type": "slack", "url": {"env": "SRE_URL"}})
    with pytest.raises(ConfigError, match="invisible characters") as caught:
        CHANNELS[channel.type](channel, HttpClient(), FakeClock().now)
    assert "s3cr3t" not in str(caught.value)


async def test_message_text_cannot_send_control_characters_to_the_log(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with Receiver([status(500), status(404)]) as receiver:
        monkeypatch.setenv("SRE_URL", receiver.url)
        with structlog.testing.capture_logs() as lines:
            await Delivery().deliver(hostile(namespace="shop"))
    assert len(lines) == 2
    texts = [str(value) for line in lines for value in line.values()]
    assert all(each.isprintable() for each in texts)
    assert not any("everyone" in each or "evil" in each for each in texts)


@pytest.mark.parametrize(
    "act",
    [status(200), status(404), status(302, Location="/s3cr3t"), hang_up, say_nothing, drip],
    ids=["200", "404", "302", "hang up", "silent", "dripping"],
)
async def test_the_address_is_in_no_line_of_any_log(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture, act: Act
) -> None:
    caplog.set_level(logging.INFO)
    with structlog.testing.capture_logs() as lines:
        await deliver(monkeypatch, act)
    assert lines
    assert "s3cr3t" not in caplog.text + str(lines)


def test_libraries_are_kept_quiet_at_any_level_of_ours() -> None:
    root = logging.getLogger()
    before, level = root.handlers[:], root.level
    try:
        set_up_logs("json", "debug")
        for name in ("aiohttp.client", "asyncio", "httpx", "httpcore.http11"):
            assert logging.getLogger(name).getEffectiveLevel() >= logging.WARNING
    finally:
        root.handlers[:] = before
        root.setLevel(level)


def test_the_time_of_a_message_is_not_the_time_of_its_attempt() -> None:
    assert shop().time == START
