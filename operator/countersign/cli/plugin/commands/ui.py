"""The command ``ui``."""

import asyncio
import os
import signal
import sys
import webbrowser
from contextlib import suppress
from typing import Annotated

import typer

from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.screen import Screen
lazy from countersign.client.clusters import context_name
lazy from countersign.server.local import serve


@command
async def ui(
    where: ClusterOptions,
    port: Annotated[
        int,
        typer.Option(min=0, max=65535, help="The local port to listen on. 0 selects a free port."),
    ] = 0,
    *,
    browser: Annotated[
        bool, typer.Option("--browser/--no-browser", help="Open the web UI in your browser.")
    ] = True,
) -> None:
    """Review and approve requests in a local web UI.

    The web UI uses your kubeconfig and your permissions, and runs until you press Ctrl-C. Its link
    works once, and only on this machine. To use it from other devices, run it in the cluster
    (docs/guides/web-ui.md).
    """
    screen, context = Screen(), context_name(where.kubeconfig, where.context)
    async with where.connect() as client, serve(client, port, context) as url:
        # End as after Ctrl-C: a killed process would leave temporary files of the kubeconfig.
        # Unlike signal.signal, this also wakes a loop that is just about to sleep.
        stop = asyncio.Event()
        with suppress(NotImplementedError):  # Windows has no such handlers.
            asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stop.set)
        screen.print("Web UI: ", (url, "cyan"))
        screen.info("Press Ctrl-C to stop it.")
        if browser and _has_display():
            await asyncio.to_thread(webbrowser.open, url)
        with suppress(asyncio.CancelledError):  # Ctrl-C is how it ends.
            await stop.wait()


def _has_display() -> bool:
    """Whether there can be a browser with a window. Others would take over the terminal."""
    variables = ("BROWSER", "DISPLAY", "WAYLAND_DISPLAY")
    return sys.platform in ("darwin", "win32") or any(map(os.environ.get, variables))
