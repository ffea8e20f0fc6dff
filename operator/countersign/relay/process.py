"""The relay's process, and the check of the bots' configuration."""

from __future__ import annotations

import asyncio
import signal
from collections.abc import AsyncIterator
from contextlib import suppress
from functools import partial

import structlog
from aiohttp import web

from countersign.client.api import Client
from countersign.cluster.transport.credentials import load_configuration
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ConfigError
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.network.serving import serving
from countersign.notifications.bots.bot import Bot, Card, ChatError, ClickHandler
from countersign.notifications.bots.services import create_bot
from countersign.notifications.config import NotificationConfig, read_config
from countersign.relay.decisions import DecisionRelay
from countersign.settings import Settings
from countersign.telemetry.logs import set_up_logs
from countersign.timing.backoff import delay
from countersign.timing.clock import ServerClock
from countersign.timing.stopping import StoppedError, unless_stopped

log = structlog.get_logger()


def _configuration(settings: Settings) -> NotificationConfig:
    if settings.notifications is None:
        raise ConfigError("Set COUNTERSIGN_NOTIFICATIONS to the path of the configuration file.")
    try:
        return read_config(settings.notifications)
    except ConfigError as error:
        raise ConfigError(f"notifications ({settings.notifications}): {error}.") from None


async def run(settings: Settings) -> None:
    """Run until SIGTERM or SIGINT. Raises ``ConfigError``."""
    set_up_logs(settings.log_format, settings.log_level)
    config, language = _configuration(settings), Language(settings.locale, settings.time_zone)
    wanted = {name: each for name, each in config.bots.items() if each.approvals}
    if not wanted:
        raise ConfigError("No bot has approvals: true. See docs/guides/chat-approvals.md.")
    listening = wanted if config.enabled else {}
    bots = {name: create_bot(name, each, language) for name, each in listening.items()}
    stop, clock, problems = asyncio.Event(), ServerClock(), dict.fromkeys(bots, "not connected")
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop.set)
    connection = HttpsConnection(await load_configuration(), timeout=10.0, clock=clock)
    client = Client(connection, settings.namespace, clock=clock)

    async def listen() -> None:
        async with asyncio.TaskGroup() as group:
            for name, bot in bots.items():
                click_handler = DecisionRelay(client, bot, config, settings.cluster_name)
                group.create_task(_listen(name, bot, click_handler, problems))
            await stop.wait()

    advice = "Change COUNTERSIGN_PROBE_PORT or COUNTERSIGN_PROBE_HOST."
    try:
        async with serving(
            _probes(problems), settings.probe_host, settings.probe_port, advice=advice
        ):
            with suppress(StoppedError):
                await unless_stopped(listen(), stop)
    finally:
        await asyncio.gather(connection.close(), *(each.close() for each in bots.values()))


async def _listen(
    name: str, bot: Bot, click_handler: ClickHandler, problems: dict[str, str]
) -> None:
    failures = 0
    while True:
        try:
            await bot.listen(click_handler, partial(_connected, name, problems))
        except ChatError as error:
            failures = failures + 1 if name in problems else 1
            problems[name] = str(error)
            log.warning("the bot cannot receive clicks; retrying", bot=name, error=str(error))
            await asyncio.sleep(error.retry_after or delay(failures, first=1.0, longest=60.0))


def _connected(name: str, problems: dict[str, str]) -> None:
    if problems.pop(name, None):
        log.info("the bot is connected", bot=name)


def _probes(problems: dict[str, str]) -> web.Application:
    async def healthz(_: web.Request) -> web.Response:
        return web.Response(text="ok\n")

    async def readyz(_: web.Request) -> web.Response:
        text = "".join(f"{name}: {why}\n" for name, why in problems.items())
        return web.Response(text=text or "ok\n", status=503 if text else 200)

    app = web.Application()
    app.add_routes([web.get("/healthz", healthz), web.get("/readyz", readyz)])
    return app


async def try_bots(settings: Settings, *, clicks: bool) -> AsyncIterator[tuple[bool, str]]:
    """Send a test message with each bot. Yields whether it worked, and a sentence.

    With ``clicks``, only bots with approvals are tried, and also what they need to listen.
    """
    config, language = _configuration(settings), Language(settings.locale, settings.time_zone)
    wanted = {name: each for name, each in config.bots.items() if each.approvals or not clicks}
    if not wanted:
        yield False, f"The configuration has no bots{' with approvals: true' * clicks}."
    if not config.enabled:
        yield False, "Notifications are turned off (enabled: false)."
    for name, each in wanted.items():
        bot = None
        try:
            bot = create_bot(name, each, language)
            user, text = await bot.name(), language.word(Phrase("Test message from Countersign"))
            await bot.edit(await bot.post(Card.saying(text)), Card.saying(f"✅ {text}"))
            if clicks:
                await bot.check_listening()
            yield True, f"{name}: {user} has posted and edited a message in {each.chat}."
        except ConfigError as error:
            yield False, str(error)
        except ChatError as error:
            yield False, f"{name}: {error}"
        finally:
            if bot is not None:
                await bot.close()
