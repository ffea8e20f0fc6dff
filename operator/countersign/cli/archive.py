"""The command ``countersign archive``."""

from __future__ import annotations

from contextlib import AsyncExitStack
from pathlib import Path

from countersign.cli.plugin.options import age_limit
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.client.records.retention import MIN_AGE, Retention, RetentionReport
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ConfigError
from countersign.settings import Settings
from countersign.stores.archive import Archive
from countersign.stores.opening import open_archive
from countersign.timing.clock import ServerClock

_PATIENCE = 60.0
"""Total seconds to wait for a busy API server. It can be long, because this is a batch job."""


async def archive_requests(
    screen: Screen, settings: Settings, older_than: str, file: Path | None
) -> None:
    """Archive old requests, and report what was done, even if an error ends it."""
    age = age_limit(older_than, "--older-than", "90d or 12w")
    if age < MIN_AGE:
        raise ClientError(
            f"--older-than {older_than}: policies look back {MIN_AGE.days} days, so requests must "
            f"be kept that long. Use {MIN_AGE.days}d or more."
        )
    result, clock = RetentionReport(), ServerClock()
    async with AsyncExitStack() as stack:
        archive = _archive(settings, file)
        stack.push_async_callback(archive.close)
        connection = HttpsConnection(
            (await load_context()).configuration,
            timeout=settings.request_timeout,
            patience=_PATIENCE,
            name="countersign-archive",
            clock=clock,
        )
        stack.push_async_callback(connection.close)
        retention = Retention(connection, clock, archive, age)
        try:
            for namespace in settings.watch_namespaces or (None,):
                await retention.run(namespace, result)
        finally:
            screen.print(f"{result.archived} requests moved to {archive.place}.")
            for reason, count in result.reasons.items():
                screen.print(f"{count} left: {reason}.")


def _archive(settings: Settings, file: Path | None) -> Archive:
    if file is None and settings.store != "sql":
        raise ConfigError(
            "No archive is configured. Add --to FILE, or set COUNTERSIGN_STORE=sql and "
            "COUNTERSIGN_STORE_URL."
        )
    url = settings.store_url.get_secret_value() if settings.store_url else ""
    return open_archive(url, file)
