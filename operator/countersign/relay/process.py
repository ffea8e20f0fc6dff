"""The relay's process: one connection for each app, probes and metrics."""

import asyncio
import signal
from contextlib import suppress
from functools import partial

import structlog
from aiohttp import web
from prometheus_client import CONTENT_TYPE_LATEST

from countersign.client.api import Client
from countersign.cluster.transport.credentials import load_configuration
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ConfigError
from countersign.i18n.language import Language
from countersign.network.serving import serving
from countersign.notifications.bots.bot import Bot, ChatError, ClickHandler
from countersign.notifications.bots.services import create_bot
from countersign.notifications.config import NotificationConfig, read_config
from countersign.relay.decisions import DecisionRelay
from countersign.settings import Settings
from countersign.telemetry.logs import set_up_logs
from countersign.telemetry.metrics import RelayMeter
from countersign.text.suggestions import set_cluster_name
from countersign.timing.backoff import delay
from countersign.timing.clock import ServerClock
from countersign.timing.stopping import StoppedError, unless_stopped

log = structlog.get_logger()


def read_configuration(settings: Settings) -> NotificationConfig:
    if settings.notifications is None:
        raise ConfigError("Set COUNTERSIGN_NOTIFICATIONS to the path of the configuration file.")
    try:
        return read_config(settings.notifications)
    except ConfigError as error:
        raise ConfigError(f"notifications ({settings.notifications}): {error}.") from None


async def run(settings: Settings) -> None:
    """Run until SIGTERM or SIGINT. Raises ``ConfigError``."""
    set_up_logs(settings.log_format, settings.log_level)
    set_cluster_name(settings.cluster_name)
    config, language = read_configuration(settings), Language(settings.locale, settings.time_zone)
    if not config.bots_with_approvals:
        raise ConfigError("No bot has approvals: true. See docs/guides/chat.md.")
    listening = config.bots_with_approvals if config.enabled else {}
    bots = {name: create_bot(name, each, language) for name, each in listening.items()}
    stop, clock, problems = asyncio.Event(), ServerClock(), dict.fromkeys(bots, "not connected")
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, stop.set)
    connection = HttpsConnection(await load_configuration(), timeout=10.0, clock=clock)
    client = Client(connection, settings.namespace, clock=clock)

    async def listen() -> None:
        async with asyncio.TaskGroup() as group:
            for app in _apps(bots):
                listener = next(iter(app.values()))
                click_handler = DecisionRelay(client, listener, config, settings.cluster_name)
                group.create_task(_listen(app, click_handler, problems))
            await stop.wait()

    advice = "Change COUNTERSIGN_PROBE_PORT or COUNTERSIGN_PROBE_HOST."
    try:
        async with serving(
            _probes(list(bots), problems), settings.probe_host, settings.probe_port, advice=advice
        ):
            with suppress(StoppedError):
                await unless_stopped(listen(), stop)
    finally:
        await asyncio.gather(connection.close(), *(each.close() for each in bots.values()))


def _apps(bots: dict[str, Bot]) -> list[dict[str, Bot]]:
    """Group bots by their token. Telegram allows only one connection for each."""
    apps: dict[str, dict[str, Bot]] = {}
    for name, bot in bots.items():
        apps.setdefault(bot.config.token.read(), {})[name] = bot
    return list(apps.values())


async def _listen(
    app: dict[str, Bot], click_handler: ClickHandler, problems: dict[str, str]
) -> None:
    """Listen for all bots of an app, with the first one."""
    (first, listener), failures = next(iter(app.items())), 0
    chats = list(dict.fromkeys(bot.config.chat for bot in app.values()))
    while True:
        try:
            await listener.listen(click_handler, partial(_connected, list(app), problems), chats)
        except ChatError as error:
            failures = failures + 1 if first in problems else 1
            problems |= dict.fromkeys(app, str(error))
            log.warning("the bot cannot receive clicks; retrying", bot=first, error=str(error))
            await asyncio.sleep(error.retry_after or delay(failures, first=1.0, longest=60.0))


def _connected(names: list[str], problems: dict[str, str]) -> None:
    for name in names:
        if problems.pop(name, None):
            log.info("the bot is connected", bot=name)


def _probes(bots: list[str], problems: dict[str, str]) -> web.Application:
    meter = RelayMeter()

    async def metrics(_: web.Request) -> web.Response:
        page = meter.page({name: name not in problems for name in bots})
        return web.Response(body=page, headers={"Content-Type": CONTENT_TYPE_LATEST})

    async def healthz(_: web.Request) -> web.Response:
        return web.Response(text="ok\n")

    async def readyz(_: web.Request) -> web.Response:
        text = "".join(f"{name}: {why}\n" for name, why in problems.items())
        return web.Response(text=text or "ok\n", status=503 if text else 200)

    app = web.Application()
    app.add_routes(web.get(f"/{page.__name__}", page) for page in (healthz, readyz, metrics))
    return app
