"""``list --all-clusters``, which merges the requests of several clusters."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from countersign.cli.plugin.commands.listing.selection import (
    ListFilters,
    ListSelection,
    ListView,
    nothing_found,
)
from countersign.cli.plugin.options import ClusterOptions, NamespaceScope, OutputOptions
from countersign.cli.plugin.output.screen import Screen
from countersign.cli.plugin.output.tables import place
from countersign.client import clusters
from countersign.client.api import Client
from countersign.client.clusters import CONTEXTS, Cluster, Unread, listed_contexts
from countersign.client.errors import ClientError
from countersign.client.transport.listing import oldest_first
from countersign.cluster.interface import JsonObject
lazy from countersign.client.inbox import Urgency

type _Ranked = list[tuple[Urgency | None, JsonObject]]
"""An alias, because a dataclass would load the lazy import in its annotation."""


@dataclass(frozen=True)
class _InCluster:
    """The selected requests of a cluster. ``gaps`` are the reasons why more may be waiting."""

    cluster: Cluster
    ranked: _Ranked
    gaps: list[str]
    obstacles: Mapping[str, str] = field(default_factory=dict)


def check_all_clusters(where: ClusterOptions, output: OutputOptions, *, watch: bool) -> None:
    """Raise ``ClientError`` if --all-clusters could not do what it says."""
    conflicts = {
        "--cluster-name": where.cluster_name,  # It has set the context too.
        "--context": where.context,
        "--watch": watch,
        # Another command would take such a name for a request in the current cluster.
        "-o name": output.output == "name",
    }
    if option := next(filter(conflicts.get, conflicts), None):
        raise ClientError(f"--all-clusters cannot be combined with {option}. Remove one of them.")
    if not listed_contexts():
        raise ClientError(
            f"--all-clusters requires your contexts in {CONTEXTS}, separated by commas, for "
            f"example {CONTEXTS}=eu,us."
        )


async def list_clusters(
    choice: ListFilters, phases: Collection[str], where: ClusterOptions, output: OutputOptions
) -> None:
    """Show the requests of all clusters. Then raise ``ClientError`` if some may be missing."""

    async def read(client: Client) -> _InCluster:
        gaps: list[str] = []
        cluster = await clusters.identify(client)
        selection = await ListSelection.of(client, choice, phases)
        lists = await selection.read(where.namespace, watch=False, warn=gaps.append)
        items = [*each.items for each in lists.values()]
        return _InCluster(cluster, await selection.ranked(items), gaps, selection.obstacles)

    contexts = clusters.own_contexts(where.kubeconfig)
    found, unread = await clusters.read_each(contexts, where.connect_with, read)
    named = {clusters.context_name(where.kubeconfig, key): each for key, each in found.items()}
    view = ListView(choice, NamespaceScope(not where.namespace), output, all_clusters=True)
    items, error = _merged(named, by_urgency=view.is_inbox), _incomplete(named, unread)
    for name, sharing in _shared_names(named).items():
        why, advice = clusters.why_ambiguous(name, [named[each].cluster for each in sharing])
        Screen().info(f"With the contexts {', '.join(sharing)}, {why}. {advice}")
    if items or error is None:  # A program would take an empty list for an answer.
        obstacles = (*each.obstacles.items() for each in named.values())
        view.show(items, dict(obstacles))
    if error is not None:
        raise error
    if items and not _shared_names(named):
        view.hint("To act on a request, add --cluster-name, or --context for one in parentheses.")
    elif not items:
        view.hint(f"{nothing_found(choice)}{place(where.namespace)}. Contexts: {', '.join(named)}.")


def _shared_names(found: Mapping[str, _InCluster]) -> dict[str, list[str]]:
    """Return each name that several clusters have, with the contexts that lead to them."""
    names = Counter(cluster.name for cluster in {each.cluster for each in found.values()})
    return {
        name: [context for context, each in found.items() if each.cluster.name == name]
        for name, count in names.items()
        if name and count > 1
    }


def _merged(found: Mapping[str, _InCluster], *, by_urgency: bool) -> list[JsonObject]:
    """Return each request once, with the fields ``cluster`` and ``context``, in one order."""
    unique: dict[str, tuple[Urgency | None, JsonObject]] = {}
    for context, each in found.items():
        for urgency, item in each.ranked:
            placed = {"cluster": each.cluster.name or "", "context": context, **item}
            # Two contexts can lead to the same cluster, also at different addresses.
            unique.setdefault(item["metadata"]["uid"], (urgency, placed))
    if by_urgency:
        return [item for _, item in sorted(unique.values(), key=lambda pair: pair[0] or ())]
    return oldest_first([[item for _, item in unique.values()]])[::-1]


def _incomplete(found: Mapping[str, _InCluster], unread: Sequence[Unread]) -> ClientError | None:
    """Return the error for what could not be read, with the exit status of its first cause."""
    gaps = [f"Context {context}: {gap}" for context, each in found.items() for gap in each.gaps]
    if not (unread or gaps):
        return None
    kind = type(unread[0].error) if unread else ClientError
    return kind(" ".join(("More requests may be waiting.", *map(str, unread), *gaps)))
