"""The program ``countersign``: the operator and its tools."""

import asyncio
import os
import re
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from difflib import get_close_matches
from pathlib import Path
from typing import Annotated

import typer
from pydantic import ValidationError
lazy from pydantic_settings import SettingsError

from countersign.cli.manifests import manifests
from countersign.cli.parse import parse_command
from countersign.cli.pflag import PROGRAM_OPTIONS, PflagCommand
from countersign.cli.plugin.commands import search as knowledge
from countersign.cli.plugin.options import command
from countersign.cli.plugin.output.screen import Screen
from countersign.cli.version import version_option
from countersign.errors import ApiError, ConfigError, CountersignError, StoreError
from countersign.loading import load, needing_extra
from countersign.runtime.lean_imports import lean_imports
from countersign.text.suggestions import set_cluster_name
from countersign.text.untrusted import one_line
lazy from countersign.cli.archive import ArchiveOptions, archive_requests
lazy from countersign.manifests.crds import manifest
lazy from countersign.relay.process import run as run_relay
lazy from countersign.relay.trial import try_bots
lazy from countersign.runtime.bootstrap import opened_store
lazy from countersign.runtime.operator import run as run_operator
lazy from countersign.server.cluster import run as run_server
lazy from countersign.server.settings import ServerSettings
lazy from countersign.settings import EnvironmentSettings, Settings
lazy from countersign.stores.opening import open_store
lazy from countersign.stores.store import StoreOptions

_UNPARSED = re.compile(r'error parsing value for field "(\w+)"')

app = typer.Typer(
    name="countersign",
    help="Run and administer Countersign, which requires approval for changes to a cluster.",
    **PROGRAM_OPTIONS,
)
app.callback()(version_option)


@app.command(cls=PflagCommand)
def run() -> None:
    """Run the operator, in a cluster or with the current kubeconfig.

    Configure it with COUNTERSIGN_* environment variables. See docs/reference/settings.md.
    """
    with lean_imports():
        load(run_operator)
    settings = read_settings(Settings)
    with _exits_with_2(ConfigError, StoreError):
        raise typer.Exit(run_operator(settings))


@app.command(cls=PflagCommand)
def server() -> None:
    """Serve the web UI in the cluster.

    Configure it with COUNTERSIGN_SERVER_* environment variables. See docs/reference/settings.md.
    It needs the Python extra server, which the image has.
    """
    with _exits_with_2(ConfigError), needing_extra("server", "This command"):
        load(run_server)
    settings = read_settings(ServerSettings)
    with _exits_with_2(ConfigError, ApiError):
        run_server(settings)


@app.command(cls=PflagCommand)
def relay() -> None:
    """Run the relay, which records approvals from Slack and Telegram.

    It reads the operator's notification settings. See docs/guides/chat.md.
    """
    settings = read_settings(Settings)
    with _exits_with_2(ConfigError):
        asyncio.run(run_relay(settings))


@app.command("test-chat", cls=PflagCommand)
@command
async def try_chat(
    *,
    clicks: Annotated[
        bool,
        typer.Option("--clicks", help="In the relay's pod: also check that it can receive clicks."),
    ] = False,
) -> None:
    """Send a test message with each Slack and Telegram bot.

    Run it in the pod of the operator or the relay. Each bot posts a message with the buttons and
    the link of a real one, edits it, and replies to it. The command explains what is misconfigured,
    and exits with status 1 if a bot does not work.
    """
    settings, failed = read_settings(Settings), False
    set_cluster_name(settings.cluster_name)
    with _exits_with_2(ConfigError):
        async for works, sentence in try_bots(settings, clicks=clicks):
            Screen().print(sentence)
            failed |= not works
    if failed:
        raise typer.Exit(1)


app.command("parse", cls=PflagCommand)(parse_command)


@app.command(cls=PflagCommand)
@command
async def search(wanted: knowledge.SearchOptions) -> None:
    """Search the knowledge base, using the operator's settings.

    Reads the store that COUNTERSIGN_STORE selects (docs/guides/knowledge.md), and otherwise works
    like kubectl countersign search. Exits with status 1 if nothing is found.
    """
    settings = read_settings(Settings)
    with _exits_with_2(CountersignError):
        async with opened_store(settings) as store:
            await knowledge.answer(Screen(), store, wanted)


@app.command(cls=PflagCommand)
def migrate() -> None:
    """Upgrade the schema of the knowledge database.

    Requires a database account that can change tables. The operator runs the same migration when
    it first uses the database.
    """
    settings = read_settings(Settings)
    if settings.store != "sql" or settings.store_url is None:
        print("Nothing to migrate: COUNTERSIGN_STORE is not sql.", file=sys.stderr)
        return
    with _exits_with_2(StoreError):
        asyncio.run(_migrate(settings.store_url.get_secret_value()))
    print("The knowledge database is up to date.")


async def _migrate(url: str) -> None:
    store = open_store("sql", StoreOptions(url=url))
    try:
        await store.prepare()
    finally:
        await store.close()


@app.command(cls=PflagCommand)
@command
async def archive(
    *,
    older_than: Annotated[
        str | None,
        typer.Option(
            metavar="AGE",
            help="Archive requests that have been complete for this long, for example 90d or 12w.",
        ),
    ] = None,
    commands_older_than: Annotated[
        str | None,
        typer.Option(
            metavar="AGE",
            help="Use this age for commands that a policy lists, for example 7d. Without "
            "--older-than, all other requests stay.",
        ),
    ] = None,
    to: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE",
            help="Append the requests to this JSON Lines file instead of the database.",
        ),
    ] = None,
    discard: Annotated[
        bool,
        typer.Option(
            "--discard",
            help="With --commands-older-than: delete those commands without keeping a copy.",
        ),
    ] = False,
) -> None:
    """Move old requests from the cluster to a database or a file.

    Requires permissions that the operator does not have. See docs/guides/operating.md for these,
    and for the requests that stay in the cluster.
    """
    settings = read_settings(Settings)
    options = ArchiveOptions(older_than, commands_older_than, to, discard)
    with _exits_with_2(CountersignError):
        await archive_requests(Screen(), settings, options)


app.command(cls=PflagCommand)(manifests)


@app.command(cls=PflagCommand)
def crds() -> None:
    """Print only the CRDs. To install Countersign, use countersign manifests."""
    print(manifest(), end="")


# --- Settings and errors --------------------------------------------------------------------------


def read_settings[S: EnvironmentSettings](kind: type[S]) -> S:
    """Read the environment variables. If they are invalid, print why and exit with status 2."""
    prefix = kind.model_config["env_prefix"]
    for each in _misspelt(kind, prefix):
        print(each, file=sys.stderr)
    try:
        settings = kind()
    except ValidationError as error:
        problems = list(_problems(error, prefix))
    except SettingsError as error:  # The value of a list is not JSON.
        found = _UNPARSED.search(str(error))
        variable = f"{prefix}{found[1] if found else '*'}".upper()
        problems = [f'{variable}: expected a JSON list, such as ["shop"]']
    else:
        for each in _ineffective(settings, prefix):
            print(each, file=sys.stderr)
        return settings
    for each in problems:
        print(f"{each}. See docs/reference/settings.md for all settings.", file=sys.stderr)
    raise typer.Exit(2)


def _misspelt(kind: type[EnvironmentSettings], prefix: str) -> Iterator[str]:
    """Name variables that are almost a setting: they would have no effect."""
    known = {f"{prefix}{name}".upper(): name.upper() for name in kind.model_fields}
    for each in os.environ:
        name = each.upper()
        if name.startswith(prefix) and name not in known:
            for meant in get_close_matches(name.removeprefix(prefix), known.values(), 1, 0.8):
                yield f"{each} is not a setting and has no effect. Did you mean {prefix}{meant}?"


def _ineffective(settings: EnvironmentSettings, prefix: str) -> Iterator[str]:
    for name in sorted(settings.needs.keys() & settings.model_fields_set):
        other, value = settings.needs[name]
        if getattr(settings, other) != value:
            needed = f"{prefix}{other.upper()}={str(value).lower()}"
            yield f"{prefix}{name.upper()} has no effect without {needed}."


def _problems(error: ValidationError, prefix: str) -> Iterator[str]:
    """Describe each problem without the value, which may be a secret."""
    for each in error.errors(include_input=False):
        message = each["msg"].removeprefix("Value error, ")
        where = f"{prefix}{each['loc'][0]}".upper() if each["loc"] else ""
        yield f"{where}: {message}" if where else message


@contextmanager
def _exits_with_2(*errors: type[CountersignError]) -> Iterator[None]:
    """Print these errors as one line and exit with status 2."""
    try:
        yield
    except errors as error:
        Screen().info(one_line(str(error)))
        raise typer.Exit(2) from error
