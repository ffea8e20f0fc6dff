"""Options that several commands have, and the decorator that makes commands of functions."""

import functools
import inspect
import re
import shlex
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AbstractAsyncContextManager, asynccontextmanager
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from typing import Annotated, Any, Literal, get_type_hints

import typer

from countersign.cli.plugin import names
from countersign.cli.plugin.early_login import run_command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.text.suggestions import CLUSTER_OPTION, connection_options, set_cluster_name
lazy from countersign.api.duration import parse_duration
lazy from countersign.client import clusters
lazy from countersign.client.api import Client, connect

Format = Literal["wide", "name", "json", "yaml"]
_KEYWORD = inspect.Parameter.KEYWORD_ONLY
_DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
_EVER = (datetime.min.replace(tzinfo=UTC), datetime.max.replace(tzinfo=UTC))
Name = Annotated[
    str,
    typer.Argument(
        metavar="NAME",
        help="The request, as NAME or NAMESPACE/NAME.",
        autocompletion=names.request_names,
    ),
]
Context = Annotated[
    str | None,
    typer.Option(
        metavar="CONTEXT", help="The kubeconfig context to use.", autocompletion=names.context_names
    ),
]
Kubeconfig = Annotated[
    str | None,
    typer.Option(
        metavar="FILE", help="Path to the kubeconfig file. Defaults to the one that kubectl uses."
    ),
]
ClusterName = Annotated[
    str | None,
    typer.Option(
        CLUSTER_OPTION,
        metavar="NAME",
        help="Act only in the cluster with this name. It is looked for in --context, or else in "
        "the current context and those in COUNTERSIGN_CONTEXTS.",
    ),
]
OperatorNamespace = Annotated[
    str,
    typer.Option(
        metavar="NAMESPACE",
        envvar="COUNTERSIGN_NAMESPACE",
        help="The namespace that the operator runs in.",
    ),
]

Phases = Annotated[
    list[str] | None,
    typer.Option(
        "--phase",
        metavar="PHASE",
        help="Show only requests in this phase, for example Failed. May be repeated.",
    ),
]


@dataclass(frozen=True)
class ClusterOptions:
    """Options that select the cluster and the namespace."""

    namespace: Annotated[
        str | None,
        typer.Option(
            "--namespace",
            "-n",
            metavar="NAMESPACE",
            help="The namespace to use instead of the context's.",
        ),
    ] = None
    context: Context = None
    kubeconfig: Kubeconfig = None
    user: Annotated[
        str | None,
        typer.Option("--as", metavar="USER", help="The user to impersonate."),
    ] = None
    groups: Annotated[
        list[str] | None,
        typer.Option(
            "--as-group",
            metavar="GROUP",
            help="With --as: a group to impersonate. May be repeated.",
        ),
    ] = None
    cluster_name: ClusterName = None

    async def located(self) -> ClusterOptions:
        """Return the options with the context of --cluster-name. Raises ``ClientError``."""
        if self.cluster_name is None:
            return self
        # An unset variable in a script must not select whichever cluster has no name.
        if not self.cluster_name.strip():
            raise ClientError(f"{CLUSTER_OPTION} is empty. Specify a name. Nothing was done.")
        contexts = [self.context] if self.context else clusters.own_contexts(self.kubeconfig)
        context = await clusters.find(self.cluster_name, contexts, self.connect_with, _warn)
        return replace(self, context=context)

    @asynccontextmanager
    async def connect(self) -> AsyncIterator[Client]:
        """Connect. From then on, messages and suggested commands name the cluster."""
        async with self.connect_with(self.context) as client:
            if self.cluster_name is None:
                connection_options.set(self._to_copy())
                async with clusters.naming_cluster(client):
                    yield client
                return
            # Another terminal can have switched the current context since it was located.
            clusters.choose(self.cluster_name, {self.context: await clusters.identify(client)})
            connection_options.set(self._to_copy())
            set_cluster_name(self.cluster_name)
            yield client

    def connect_with(self, context: str | None) -> AbstractAsyncContextManager[Client]:
        """Connect with any context, whichever cluster it leads to."""
        return connect(
            self.kubeconfig, context, self.namespace, user=self.user, groups=self.groups or ()
        )

    def connection_flags(self) -> list[tuple[str, str]]:
        """The names and values of the flags that select the same cluster and user in kubectl."""
        flags = [("context", self.context), ("kubeconfig", self.kubeconfig), ("as", self.user)]
        flags += [("as-group", group) for group in self.groups or ()]
        return [(name, value) for name, value in flags if value]

    def _to_copy(self) -> str:
        """The options that suggested commands need to run as the same user."""
        return "".join(f" --{name} {shlex.quote(value)}" for name, value in self.connection_flags())


def _warn(text: str) -> None:
    Screen().info(("warning: ", "bold yellow"), text)


@dataclass(frozen=True)
class NamespaceScope:
    """The option for all namespaces."""

    all_namespaces: Annotated[
        bool, typer.Option("--all-namespaces", "-A", help="List requests across all namespaces.")
    ] = False


@dataclass(frozen=True)
class OutputOptions:
    """The option for the output format."""

    output: Annotated[
        Format | None,
        typer.Option(
            "--output",
            "-o",
            help="Output format. Defaults to human-readable text.",
            show_choices=True,
        ),
    ] = None

    @property
    def for_programs(self) -> bool:
        """Whether the output may contain only the objects, because programs read it."""
        return self.output in ("json", "yaml", "name")


@dataclass(frozen=True)
class TimeoutOptions:
    """The option for the timeout."""

    timeout: Annotated[
        str,
        typer.Option(
            metavar="DURATION",
            help="How long to wait, for example 30s or 1h30m. 0s means no limit.",
        ),
    ] = "5m"

    @property
    def seconds(self) -> float | None:
        """The timeout in seconds; None for no limit. Raises ``ClientError``."""
        return read_duration(self.timeout, "--timeout").total_seconds() or None


def read_duration(text: str, option: str) -> timedelta:
    """Parse the value of an option as a Go duration. Raises ``ClientError``."""
    try:
        return parse_duration(text)
    except ValueError as error:
        raise ClientError(f"{option}: {error}.") from error


def age_limit(text: str, option: str = "--since", or_else: str = "7d or 1w") -> timedelta:
    """Parse an age: ``7d``, ``1w`` or a Go duration. Raises ``ClientError``."""
    if days := re.fullmatch(r"([0-9]{1,5})([dw])", text):
        return timedelta(days=int(days[1]) * (7 if days[2] == "w" else 1))
    try:
        return parse_duration(text)
    except ValueError as error:
        raise ClientError(f"{option}: {error}, or {or_else}.") from error


def period(since: str | None, until: str | None, now: datetime) -> tuple[datetime, datetime]:
    """The first and last moment that --since and --until allow. Raises ``ClientError``.

    Each is an age or a date, which is the whole day in UTC.
    """
    start = _moment("--since", since, now, time.min) if since else _EVER[0]
    end = _moment("--until", until, now, time.max) if until else _EVER[1]
    if start > end:
        raise ClientError(f"--since {since} is later than --until {until}.")
    return start, end


def _moment(option: str, text: str, now: datetime, of_day: time) -> datetime:
    if not _DAY.fullmatch(text):
        return now - age_limit(text, option, "7d, 1w or a date such as 2026-10-01")
    try:
        return datetime.combine(date.fromisoformat(text), of_day, UTC)
    except ValueError as error:
        raise ClientError(f"{option}: {text} is not a valid date.") from error


def command(function: Callable[..., Coroutine[Any, Any, None] | None]) -> Callable[..., None]:
    """Make a typer command of a function whose parameters may be dataclasses of options."""
    hints = get_type_hints(function, include_extras=True)
    groups: dict[str, Any] = {name: hint for name, hint in hints.items() if is_dataclass(hint)}
    options: list[inspect.Parameter] = []
    for name, parameter in inspect.signature(function).parameters.items():
        if name in groups:
            options += _options(groups[name])
        else:
            options.append(parameter.replace(kind=_KEYWORD, annotation=hints[name]))

    @functools.wraps(function)
    def run(**given: Any) -> None:
        for name, group in groups.items():
            given[name] = group(**{each.name: given.pop(each.name) for each in fields(group)})
        if not inspect.iscoroutinefunction(function):
            function(**given)
            return
        run_command(_in_named_cluster(function, given))

    # Typer reads these. Without __wrapped__, it cannot find the original signature.
    run.__signature__ = inspect.Signature(options)  # type: ignore[attr-defined]
    run.__annotations__ = {each.name: each.annotation for each in options}
    del run.__wrapped__
    return run


async def _in_named_cluster(
    function: Callable[..., Coroutine[Any, Any, None]], given: dict[str, Any]
) -> None:
    """Locate the cluster first, because some commands pass the context on to kubectl."""
    located = {
        name: await value.located()
        for name, value in given.items()
        if isinstance(value, ClusterOptions)
    }
    await function(**given | located)


def _options(group: Any) -> list[inspect.Parameter]:
    hints = get_type_hints(group, include_extras=True)
    return [
        inspect.Parameter(each.name, _KEYWORD, default=each.default, annotation=hints[each.name])
        for each in fields(group)
    ]
