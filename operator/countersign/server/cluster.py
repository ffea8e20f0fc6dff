"""Serves the web UI in the cluster."""

import asyncio
import os
import signal
from http import HTTPStatus

import structlog
from aiohttp import web

from countersign.cluster.transport.credentials import load_configuration
from countersign.cluster.transport.https import HttpsConnection
from countersign.loading import needing_extra
from countersign.network.http import HttpClient
from countersign.network.serving import serving
from countersign.server.alertmanager import PATH as ALERTS
from countersign.server.alertmanager import AlertReceiver
from countersign.server.app import add_api, create_app
from countersign.server.authentication.login import OidcLogin
from countersign.server.authentication.oidc import Provider
from countersign.server.authentication.sessions import Cookies
from countersign.server.settings import ServerSettings
from countersign.telemetry.logs import set_up_logs
from countersign.text.suggestions import set_cluster_name
lazy from countersign.mcp.http import create_app as create_mcp_app
lazy from countersign.server.asgi import mount

log = structlog.get_logger()
_TIMEOUT = 30.0


def run(settings: ServerSettings) -> None:
    """Serve until SIGTERM or SIGINT."""
    set_up_logs("auto", "info")
    set_cluster_name(os.environ.get("COUNTERSIGN_CLUSTER_NAME", ""))
    asyncio.run(_run(settings))


async def _run(settings: ServerSettings) -> None:
    configuration = await load_configuration()
    # A client certificate would take precedence over the user's token.
    configuration.cert_file = configuration.key_file = None
    connection = HttpsConnection(
        configuration, timeout=_TIMEOUT, patience=_TIMEOUT, name="countersign-server"
    )
    stop, loop = asyncio.Event(), asyncio.get_running_loop()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, stop.set)
    client = HttpClient()
    secure = settings.origin.startswith("https:")
    cookies = Cookies(settings.session_key.get_secret_value(), secure=secure)
    login = OidcLogin(settings, Provider(settings, client), cookies, connection)
    app = create_app(login)
    login.add_routes(app)
    app.router.add_get("/healthz", _healthz)
    if settings.alerts:
        receiver = AlertReceiver(connection, settings.url, settings.alert_labels)
        add_api(app, {ALERTS}, receiver.receive)
    if settings.mcp:
        with needing_extra("mcp", "COUNTERSIGN_SERVER_MCP"):
            mount(app, create_mcp_app(connection, settings.url))
    advice = "Change COUNTERSIGN_SERVER_PORT or COUNTERSIGN_SERVER_HOST."
    try:
        async with serving(app, settings.host, settings.port, advice=advice):
            log.info("serving the web UI", url=settings.url)
            await stop.wait()
    finally:
        await client.close()
        await connection.close()


async def _healthz(_: web.Request) -> web.Response:
    return web.Response(text="ok\n", status=HTTPStatus.OK)
