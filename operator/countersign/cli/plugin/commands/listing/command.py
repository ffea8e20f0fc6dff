"""The command ``list``."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Annotated
lazy import asyncio

import typer

from countersign.api.phase import OPEN
from countersign.cli.plugin.commands.listing.selection import (
    Listed,
    ListFilters,
    ListSelection,
    ListView,
    nothing_found,
)
from countersign.cli.plugin.options import ClusterOptions, NamespaceScope, OutputOptions, command
from countersign.cli.plugin.output.tables import chosen_phases, mention_covered, place
from countersign.client.errors import ClientError
from countersign.client.transport.listing import has_open_review, oldest_first
from countersign.cluster.interface import JsonObject
from countersign.errors import ForbiddenError
from countersign.text.suggestions import suggested
lazy from countersign.cli.plugin.commands.listing.all_clusters import (
    check_all_clusters,
    list_clusters,
)
lazy from countersign.client.waiting import changes


@command
async def list_(
    choice: ListFilters,
    scope: NamespaceScope,
    where: ClusterOptions,
    output: OutputOptions,
    *,
    watch: Annotated[
        bool,
        typer.Option(
            "--watch",
            "-w",
            help="After listing, watch for changes. With -o json, print an object for each change.",
        ),
    ] = False,
    all_clusters: Annotated[
        bool,
        typer.Option(
            "--all-clusters",
            help="List the clusters of the current context and of those in COUNTERSIGN_CONTEXTS. "
            "Without -n, this implies -A.",
        ),
    ] = False,
) -> None:
    """List open requests, newest first, and who can approve them.

    \b
      kubectl countersign list -A             # all open requests
      kubectl countersign list --to-sign -A   # waiting for your approval, most urgent first
      kubectl countersign list --to-sign --all-clusters

    Without a cluster-wide role, -A lists the namespaces that you can read. So does --to-sign if you
    cannot read the namespace of your kubeconfig.

    With --all-clusters, a cluster that cannot be read is an error, which follows the requests of
    the others (docs/guides/clusters.md).

    For finished requests, use kubectl countersign history.
    """
    phases = chosen_phases(choice.phase, OPEN)
    if choice.to_sign:
        phases &= {"Pending"}
        if not phases:
            raise ClientError("--to-sign lists only Pending requests. Remove --phase.")
    if all_clusters:
        check_all_clusters(where, output, watch=watch)
        await list_clusters(choice, phases, where, output)
        return
    async with where.connect() as client:
        selection = await ListSelection.of(client, choice, phases)
        namespace = None if scope.all_namespaces else client.namespace
        try:
            lists = await selection.read(namespace, watch=watch)
        except ForbiddenError:
            is_default = namespace is not None and client.chosen_namespace is None
            if not (choice.to_sign and is_default):
                raise
            namespace, lists = None, await selection.read(None, watch=watch)
        view = ListView(choice, NamespaceScope(namespace is None), output, watch=watch)
        while True:
            selected = await _show(view, selection, namespace, lists)
            if not watch:
                return
            await _watch(view, selection, lists, selected)
            lists = await selection.read(namespace, watch=watch)


async def _show(
    view: ListView,
    selection: ListSelection,
    namespace: str | None,
    lists: Mapping[str | None, Listed],
) -> list[JsonObject]:
    """Show the selected requests, and return them."""
    matching = oldest_first(each.items for each in lists.values())
    selected = await selection.to_show(matching)
    view.show(selected if view.is_inbox else oldest_first([selected])[::-1], selection.obstacles)
    view.hint(*_hints(selection.choice, namespace, matching, selected))
    mention_covered(namespace, lists)  # Also for programs, whose users would expect all.
    return selected


async def _watch(
    view: ListView,
    selection: ListSelection,
    lists: Mapping[str | None, Listed],
    selected: Sequence[JsonObject],
) -> None:
    """Show what changes in each of the lists, until the version of one is too old."""
    watches = [
        asyncio.create_task(_show_changes(view, selection, name, each.version, selected))
        for name, each in lists.items()
    ]
    try:
        ended, _ = await asyncio.wait(watches, return_when=asyncio.FIRST_COMPLETED)
        ended.pop().result()
    finally:
        for task in watches:
            task.cancel()
        await asyncio.gather(*watches, return_exceptions=True)


async def _show_changes(
    view: ListView,
    selection: ListSelection,
    namespace: str | None,
    version: str,
    selected: Sequence[JsonObject],
) -> None:
    """Show what changes after a version of the list, until that is too old."""
    shown = {each["metadata"]["uid"] for each in selected}
    async for item in changes(selection.client, namespace, version):
        # What is no longer selected, for example because it has ended, is shown once more.
        uid = item["metadata"]["uid"]
        is_selected = selection.matches(item) and await selection.to_show([item])
        if is_selected or uid in shown:
            view.show([item], selection.obstacles)
        (shown.add if is_selected else shown.discard)(uid)


def _hints(
    choice: ListFilters,
    namespace: str | None,
    found: Sequence[JsonObject],
    selected: Sequence[JsonObject],
) -> Iterator[str]:
    """The hints below the table: that it is empty, or that more requests may wait."""
    if not selected:
        more = " Use -A for all namespaces." if namespace else ""
        yield f"{nothing_found(choice)}{place(namespace)}.{more}"
    elif namespace:
        yield f"Showing namespace {namespace}. Use -A for all namespaces."
    to_approve = [item for item in selected if not has_open_review(item)]
    if len(to_approve) < len(selected):
        yield f"To review a finished request, read it first: {suggested('show NAMESPACE/NAME')}"
    unsigned = [each for each in found if (each.get("status") or {}).get("missingSignatures")]
    if choice.to_sign and (others := len(unsigned) - len(to_approve)) > 0:
        command = suggested(f"list -n {namespace}" if namespace else "list -A")
        yield (
            f"{others} more {'is' if others == 1 else 'are'} waiting for other approvers. To "
            f"list all: {command}"
        )
