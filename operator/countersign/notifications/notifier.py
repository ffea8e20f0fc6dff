"""Sends messages to channels, each of which has its own queue.

The queues are only in memory. A message that is not delivered when the process ends is still
Pending in the status of its request, and the next process sends it.
"""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from pathlib import Path

import structlog

from countersign.errors import ConfigError
from countersign.i18n.language import ENGLISH, Language
from countersign.network.http import HttpClient
from countersign.notifications.channels.apprise import AppriseChannel
from countersign.notifications.channels.discord import DiscordChannel
from countersign.notifications.channels.queue import Channel, ChannelQueue, Result, Timing
from countersign.notifications.channels.slack import SlackChannel
from countersign.notifications.channels.webhook import WebhookChannel
from countersign.notifications.config import ChannelType, NotificationConfig, read_config
from countersign.notifications.health import DeliveryHealth
from countersign.notifications.message import Notification
from countersign.notifications.protection import Message
from countersign.telemetry.metrics import PrometheusMeter
from countersign.text.untrusted import one_line
from countersign.timing.clock import Clock

log = structlog.get_logger()
_QUEUE_LIMIT = 1000
_MAX_REMINDERS = 10_000

CHANNELS: Mapping[ChannelType, Callable[..., Channel]] = {
    ChannelType.SLACK: SlackChannel,
    ChannelType.DISCORD: DiscordChannel,
    ChannelType.WEBHOOK: WebhookChannel,
    ChannelType.APPRISE: lambda config, _client, _now, language: AppriseChannel(
        config.url, language
    ),
}
"""Creates the channel of each type, from the arguments of ``HttpChannel``."""
Settled = Callable[[tuple[str, ...]], None]
"""A callback that receives the names of the channels that have given up a message."""


@dataclass
class _Delivery:
    """The state of a message."""

    channels: set[str]
    """Those that are not finished yet."""
    settled: list[Settled]
    given_up: list[str] = field(default_factory=list)


class Notifier:
    """Sends messages in the background, at least once."""

    def __init__(
        self,
        config: NotificationConfig,
        channels: Mapping[str, Channel],
        meter: PrometheusMeter,
        clock: Clock,
        *,
        cluster: str = "",
        close: Callable[[], Awaitable[object]] | None = None,
        limit: int = _QUEUE_LIMIT,
        timing: Timing | None = None,
    ) -> None:
        """``channels`` has one for each name in ``config``. ``drain`` calls ``close``.

        ``cluster`` is the name of the cluster, which is added to every message.
        """
        self.config, self.lead = config, config.expiring_soon
        self.health = DeliveryHealth(meter, clock, config.bots_with_approvals)
        self._cluster = one_line(cluster)
        self._meter = meter
        self._clock = clock
        self._queues = {
            name: ChannelQueue(name, channel, self._report, limit=limit, timing=timing or Timing())
            for name, channel in channels.items()
        }
        self._close = close
        self._deliveries: dict[str, _Delivery] = {}
        self._reminders: dict[str, tuple[str, asyncio.TimerHandle | None]] = {}
        """Id of the message and timer by the request's UID. The timer is None after sending."""
        self._stopped = False

    def wants(self, message: Notification) -> bool:
        """Whether any channel receives a message."""
        return bool(self.config.channels_for(message))

    def notify(self, message: Message, settled: Settled | None = None) -> None:
        """Send a message to its channels, unless it is already being sent.

        ``settled`` is called later, when each channel has delivered the message or given it up.
        """
        if self._stopped:
            return
        callbacks = [settled] if settled is not None else []
        if (delivery := self._deliveries.get(message.id)) is not None:
            delivery.settled += callbacks
            return
        channels = self.config.channels_for(message)
        if isinstance(message, Notification):
            message = message.addressed(self._cluster, self.config.web_page)
        else:
            message = message.model_copy(update={"cluster": self._cluster or None})
        self._deliveries[message.id] = _Delivery(set(channels), callbacks)
        self._finish(message.id)
        for name in channels:
            self._queues[name].put(message)

    def remind(self, message: Notification, due: datetime) -> None:
        """Schedule a reminder that a request expires soon. Replaces an earlier one."""
        uid = message.approval_id
        if self._reminders.get(uid) == (message.id, None):
            return
        self.forget(uid)
        if len(self._reminders) >= _MAX_REMINDERS:
            log.warning("too many requests to schedule reminders for", request=message.key)
            return
        seconds = max(0.0, (due - self._clock.now()).total_seconds())
        timer = asyncio.get_running_loop().call_later(seconds, self._send_reminder, message)
        self._reminders[uid] = message.id, timer

    def forget(self, uid: str) -> None:
        """Cancel the reminder of a request."""
        _, timer = self._reminders.pop(uid, ("", None))
        if timer is not None:
            timer.cancel()

    def start(self) -> None:
        for queue in self._queues.values():
            queue.start()

    async def drain(self, seconds: float) -> None:
        """Stop after sending what is possible within ``seconds``, without waiting for retries."""
        queues = self._queues.values()
        try:
            async with asyncio.timeout(seconds):
                await asyncio.gather(*(queue.idle() for queue in queues))
        except TimeoutError:
            log.warning("timed out waiting for a notification channel")
        self._stopped = True
        await asyncio.gather(*(queue.stop() for queue in queues))
        if self._close is not None:
            await self._close()

    def _send_reminder(self, message: Notification) -> None:
        self._reminders[message.approval_id] = message.id, None
        self.notify(message.model_copy(update={"time": self._clock.now()}))

    def _report(self, channel: str, message: Message, result: Result) -> None:
        self._meter.notified(channel, result)
        self.health.record(channel, self._queues[channel].last_error)
        if result in ("delivered", "dead", "overflow"):
            delivery = self._deliveries[message.id]
            delivery.channels.discard(channel)
            if result != "delivered":
                delivery.given_up.append(channel)
            self._finish(message.id)

    def _finish(self, message_id: str) -> None:
        delivery = self._deliveries[message_id]
        if not delivery.channels:
            del self._deliveries[message_id]
            for settled in delivery.settled:
                asyncio.get_running_loop().call_soon(partial(settled, tuple(delivery.given_up)))


def notifier_from(
    path: Path,
    clock: Clock,
    meter: PrometheusMeter,
    language: Language = ENGLISH,
    *,
    cluster: str = "",
) -> Notifier | None:
    """Create the notifier from a configuration file, or return None if the file disables it.

    Raises ``ConfigError``.
    """
    place = ""
    try:
        config = read_config(path)
        if not config.enabled:
            return None
        client = HttpClient()
        channels: dict[str, Channel] = {}
        for name, channel in config.channels.items():
            place = f"channels.{name}: "
            channels[name] = CHANNELS[channel.type](channel, client, clock.now, language)
    except ConfigError as error:
        raise ConfigError(f"notifications ({path}): {place}{error}.") from None
    return Notifier(config, channels, meter, clock, cluster=cluster, close=client.close)
