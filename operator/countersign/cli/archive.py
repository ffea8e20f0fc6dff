"""The command ``countersign archive``."""

from contextlib import AsyncExitStack
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

from countersign.cli.plugin.options import age_limit
from countersign.cli.plugin.output.screen import Screen
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.namespaces import read_index
from countersign.client.records.archive_report import Reporter, Success
from countersign.client.records.retention import MIN_AGE, Ages, Left, Retention, RetentionReport
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ConfigError
from countersign.schema.resources import INDEX_CLUSTER_KEY
from countersign.settings import Settings
from countersign.stores.archive import Archive
from countersign.stores.opening import open_archive
from countersign.timing.clock import ServerClock

_PATIENCE = 60.0
"""Total seconds to wait for a busy API server. It can be long, because this is a batch job."""


@dataclass(frozen=True)
class ArchiveOptions:
    """The options of the command, as the user wrote them."""

    older_than: str | None
    commands_older_than: str | None
    to: Path | None
    discard: bool


async def archive_requests(screen: Screen, settings: Settings, options: ArchiveOptions) -> None:
    """Archive old requests, and report what was done, even if an error ends it."""
    ages, result, clock = _ages(options), RetentionReport(), ServerClock()
    async with AsyncExitStack() as stack:
        archive = None if options.discard else _archive(settings, options.to)
        if archive is not None:
            stack.push_async_callback(archive.close)
        connection = HttpsConnection(
            (await load_context()).configuration,
            timeout=settings.request_timeout,
            patience=_PATIENCE,
            name="countersign-archive",
            clock=clock,
        )
        stack.push_async_callback(connection.close)
        reporter = Reporter(connection, settings.namespace)
        # Not COUNTERSIGN_CLUSTER_NAME, which stays in a shell when its context changes.
        index = await read_index(Client(connection, settings.namespace), settings.namespace)
        cluster = index.get(INDEX_CLUSTER_KEY, "")
        retention = Retention(connection, clock, archive, ages, reporter, cluster)
        try:
            for namespace in settings.watch_namespaces or (None,):
                await retention.run(namespace, result)
        finally:
            _print(screen, result, archive)
        managed = result.reasons.get(Left.MANAGED, 0)
        await reporter.succeeded(
            Success(at=clock.now(), managed=managed, only_commands=ages.others is None)
        )


def _print(screen: Screen, result: RetentionReport, archive: Archive | None) -> None:
    done = "listed commands discarded" if archive is None else f"requests moved to {archive.place}"
    screen.print(f"{result.archived} {done}.")
    for reason, count in result.reasons.items():
        screen.print(f"{count} left: {reason}.")


def _ages(options: ArchiveOptions) -> Ages:
    """Raises ``ClientError`` if an age is missing or too short, or if the options conflict."""
    others = _age("--older-than", options.older_than)
    commands = _age("--commands-older-than", options.commands_older_than) or others
    if options.discard and (others is not None or options.to is not None):
        raise ClientError(
            "--discard deletes only listed commands, and keeps no copy. Use it with "
            "--commands-older-than, and without --older-than and --to."
        )
    if commands is None:
        raise ClientError("Add --older-than AGE, --commands-older-than AGE, or both.")
    return Ages(commands, others)


def _age(option: str, text: str | None) -> timedelta | None:
    if text is None:
        return None
    age = age_limit(text, option, "90d or 12w")
    if age < MIN_AGE:
        raise ClientError(
            f"{option} {text}: policies look back {MIN_AGE.days} days, so requests must "
            f"be kept that long. Use {MIN_AGE.days}d or more."
        )
    return age


def _archive(settings: Settings, file: Path | None) -> Archive:
    if file is None and settings.store != "sql":
        raise ConfigError(
            "No archive is configured. Add --to FILE, or set COUNTERSIGN_STORE=sql and "
            "COUNTERSIGN_STORE_URL."
        )
    url = settings.store_url.get_secret_value() if settings.store_url else ""
    return open_archive(url, file)
