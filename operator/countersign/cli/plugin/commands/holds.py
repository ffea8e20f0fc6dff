"""The commands ``holds`` and ``release``."""

from __future__ import annotations

from countersign.cli.plugin import formats
from countersign.cli.plugin.options import (
    ClusterOptions,
    Name,
    NamespaceScope,
    OutputOptions,
    command,
)
from countersign.cli.plugin.output.lines import Row, headed_columns
from countersign.cli.plugin.output.screen import Screen
from countersign.cli.plugin.output.tables import place
from countersign.cluster.interface import JsonObject


@command
async def holds(scope: NamespaceScope, where: ClusterOptions, output: OutputOptions) -> None:
    """List the changes that are held against Argo CD or Flux.

    The hold that expires next comes first. To start one, use kubectl countersign propose --hold.
    """
    from countersign.client.targets import holds as client_holds

    async with where.connect() as client:
        namespace = None if scope.all_namespaces else client.namespace
        items = await client_holds.holds(client, namespace)
    screen = Screen()
    if output.for_programs:
        formats.write_list(screen, output.output, items)
    elif items:
        names = ["NAMESPACE"] * scope.all_namespaces + ["NAME", "TARGET", "UNTIL"]
        names += ["REQUESTED-BY"] * (output.output == "wide")
        screen.print_lines(headed_columns(names, map(_row, items)))
    else:
        screen.info(f"No holds found{place(namespace)}.")


@command
async def release(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """End the hold of a request, so that Git's values apply again.

    The requester and anyone who can approve the request can end its hold. You cannot resume it.
    """
    from countersign.client.targets.holds import end_hold

    async with where.connect() as client:
        item = await end_hold(client, name)
        key = "/".join(client.locate(name))
    if output.for_programs:
        formats.write(Screen(), output.output, [item])
    else:
        Screen().print("The hold of ", (key, "bold"), " is being ended.")


def _row(item: JsonObject) -> Row:
    return {
        "NAMESPACE": item["metadata"]["namespace"],
        "NAME": item["metadata"]["name"],
        "TARGET": item["status"].get("target", ""),
        "UNTIL": f"{item['status']['hold']['until'][:19]}Z",
        "REQUESTED-BY": item["spec"].get("requestedBy", ""),
    }
