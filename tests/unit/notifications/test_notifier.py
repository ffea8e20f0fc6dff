"""The notifier: messages that a channel rejects, and reminders."""

import asyncio
import json
from dataclasses import replace
from datetime import datetime, timedelta

import pytest
import structlog

from countersign.notifications.channels.apprise import plain_text
from countersign.notifications.channels.discord import discord_body
from countersign.notifications.channels.queue import (
    GIVE_UP_AFTER,
    LONGEST_PAUSE,
    DeliveryResult,
    Timing,
)
from countersign.notifications.channels.slack import slack_body
from countersign.notifications.channels.webhook import cloud_event
from countersign.notifications.config import parse_config
from countersign.notifications.message import Notification
from countersign.notifications.notifier import Notifier
from countersign.notifications.protection import ProtectionState, weakening
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.fakes.reconciler_parts import FakeMeter
from tests.support.objects.messages import CHATS, message
from tests.support.virtual_time import START, FakeClock, LoopClock, in_virtual_time

CONFIG = "{channels: {sre: {type: slack, url: {env: URL}}}, routes: [{channels: [sre]}]}"


@pytest.mark.slow
async def test_a_message_that_always_fails_is_given_up_although_others_are_delivered() -> None:
    class Choosy:
        async def send(self, message: Notification) -> DeliveryResult:
            return DeliveryResult(500 if message.id == "bad" else 200)

    now, others = 0.0, 0

    async def sleep(seconds: float) -> None:
        """Another message arrives during each delay."""
        nonlocal now, others
        now, others = now + seconds, others + 1
        notifier.notify(message(id=f"good/{others}"))
        await asyncio.sleep(0)

    timing = Timing(sleep=sleep, random=lambda: 0.5, monotonic=lambda: now)
    channels = {"sre": Choosy()}
    meter = FakeMeter()
    notifier = Notifier(parse_config(CONFIG), channels, meter, FakeClock(), timing=timing)
    notifier.start()
    end = asyncio.get_running_loop().create_future()
    notifier.notify(message(id="bad"), end.set_result)
    async with asyncio.timeout(60):
        assert await end == ("sre",)
    assert GIVE_UP_AFTER <= now <= GIVE_UP_AFTER + LONGEST_PAUSE
    assert meter.counted.count(("notified", "sre", "dead")) == 1
    assert meter.counted.count(("notified", "sre", "retried")) < 100
    await notifier.drain(20)


async def test_a_bug_in_a_channel_does_not_end_its_worker() -> None:
    class Broken:
        calls = 0

        async def send(self, message: Notification) -> DeliveryResult:
            self.calls += 1
            if self.calls == 1:
                raise RuntimeError("https://hooks.example/s3cr3t")
            return DeliveryResult(200)

    meter, sender = FakeMeter(), Broken()

    async def at_once(_: float) -> None:
        pass

    channels = {"sre": sender}
    timing = Timing(sleep=at_once, random=lambda: 0.0, monotonic=lambda: 0.0)
    notifier = Notifier(parse_config(CONFIG), channels, meter, FakeClock(), timing=timing)
    notifier.start()
    end = asyncio.get_running_loop().create_future()
    with structlog.testing.capture_logs() as lines:
        notifier.notify(message(), end.set_result)
        async with asyncio.timeout(60):
            await end
        await notifier.drain(20)
    assert [event[2] for event in meter.counted] == ["retried", "delivered"]
    assert "s3cr3t" not in str(lines)


# --- Reminders ------------------------------------------------------------------------------------


HOUR = timedelta(hours=1)


class Sent(list[Notification]):
    """A channel that receives everything."""

    closed = False

    async def send(self, message: Notification) -> DeliveryResult:
        self.append(message)
        return DeliveryResult(200)

    async def close(self) -> None:
        self.closed = True


def started(config: str = CONFIG) -> tuple[Notifier, Sent]:
    sent = Sent()
    notifier = Notifier(
        parse_config(config), {"sre": sent}, FakeMeter(), LoopClock(), close=sent.close
    )
    notifier.start()
    return notifier, sent


def due_in(hours: float) -> datetime:
    return START + timedelta(hours=hours)


async def hours_pass(hours: float) -> None:
    await asyncio.sleep(timedelta(hours=hours).total_seconds())


@in_virtual_time
async def test_the_latest_reminder_is_sent_once_when_it_is_due() -> None:
    notifier, sent = started()
    notifier.remind(message(message="0/2"), due_in(19))
    notifier.remind(message(message="1/2"), due_in(23))
    await hours_pass(22.9)
    assert sent == []
    await hours_pass(0.2)
    notifier.remind(message(message="1/2"), due_in(23))
    await hours_pass(1)
    assert [(each.message, each.time) for each in sent] == [("1/2", START + timedelta(hours=23))]
    await notifier.drain(1)


@in_virtual_time
async def test_an_overdue_reminder_is_sent_immediately() -> None:
    notifier, sent = started()
    notifier.remind(message(), due_in(-0.5))
    await asyncio.sleep(1)
    assert len(sent) == 1
    await notifier.drain(1)


@in_virtual_time
async def test_no_reminder_is_sent_for_a_decided_request_or_after_the_process_has_ended() -> None:
    notifier, sent = started()
    notifier.remind(message(approval_id="a"), due_in(23))
    notifier.remind(message(approval_id="b"), due_in(23))
    notifier.forget("a")
    await notifier.drain(1)
    await hours_pass(48)
    assert (sent, sent.closed) == ([], True)


@in_virtual_time
async def test_each_message_has_a_link_to_the_web_ui() -> None:
    notifier, sent = started("{webPage: 'https://approvals.example.com/', " + CONFIG[1:])
    notifier.notify(message(request_namespace="shop", request="restart-web"))
    await notifier.drain(1)
    url = "https://approvals.example.com/requests/shop/restart-web"
    assert [each.url for each in sent] == [url]
    assert f"<{url}|" in json.dumps(slack_body(sent[0]))
    assert url in discord_body(sent[0])["embeds"][0]["description"].split("\n")
    assert f"Open the request: {url}\n" in plain_text(sent[0])


@in_virtual_time
async def test_every_message_names_the_cluster() -> None:
    sent = Sent()
    notifier = Notifier(
        parse_config(CONFIG), {"sre": sent}, FakeMeter(), LoopClock(), cluster="prod-eu"
    )
    notifier.start()
    protected = ProtectionState("shop", "uid", "1", "refuse", ())
    lowered = weakening(protected, replace(protected, mode="off"), START)
    assert lowered is not None
    notifier.notify(message())
    notifier.notify(lowered)
    await notifier.drain(1)
    assert [cloud_event(each)["data"]["cluster"] for each in sent] == ["prod-eu"] * 2
    for each in sent:
        assert all("prod-eu" in text(each).split("\n")[0] for text in CHATS.values())


@in_virtual_time
async def test_a_channel_is_failing_until_it_delivers_a_message() -> None:
    class Revoked:
        code = 404

        async def send(self, _: object) -> DeliveryResult:
            return DeliveryResult(self.code)

    channel, meter = Revoked(), PrometheusMeter()
    notifier = Notifier(parse_config(CONFIG), {"sre": channel}, meter, LoopClock())
    notifier.start()
    for code, errors in ((404, ["HTTP 404"]), (200, [])):
        channel.code = code
        notifier.notify(message())
        await asyncio.sleep(1)
        assert [failure.error for failure in notifier.health.report.failing.values()] == errors
        gauge = "countersign_notification_channel_failing"
        assert meter.registry.get_sample_value(gauge, {"channel": "sre"}) == len(errors)
    await notifier.drain(1)
