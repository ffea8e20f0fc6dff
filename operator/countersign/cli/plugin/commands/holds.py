"""The commands ``holds`` and ``release``."""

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
from countersign.cli.plugin.output.tables import mention_covered, place
lazy from countersign.client.errors import ClientError
lazy from countersign.client.namespaces import read_scope
lazy from countersign.client.targets.holds import (
    HeldTarget,
    after_release,
    end_hold,
    held_targets,
    requests_of,
)
lazy from countersign.i18n.language import ENGLISH
lazy from countersign.view.hold import how_to_end, unlabel_command


@command
async def holds(scope: NamespaceScope, where: ClusterOptions, output: OutputOptions) -> None:
    """List the changes that are held against Argo CD or Flux.

    It reads the objects, and their requests where you may not. The hold that expires next comes
    first. To start one, use kubectl countersign propose --hold.

    Without a cluster-wide role, -A lists the namespaces that you can read.
    """
    async with where.connect() as client:
        namespace = None if scope.all_namespaces else client.namespace
        covered = await read_scope(client, namespace, client.version, Screen().info)
        targets = await held_targets(client, *covered)
    screen = Screen()
    if output.for_programs:
        formats.write_list(screen, output.output, requests_of(targets))
    elif targets:
        names = ["NAMESPACE"] * scope.all_namespaces + ["NAME", "TARGET", "UNTIL"]
        names += ["REQUESTED-BY"] * (output.output == "wide")
        screen.print_lines(headed_columns(names, map(_row, targets)))
    else:
        screen.info(f"No holds found{place(namespace)}.")
    mention_covered(namespace, covered)
    for target in targets:
        if target.request is None:
            where_else = "" if None in covered else ", or is in another namespace"
            screen.info(
                f"The request that holds {target.resource} was deleted{where_else}. To end all "
                f"holds on the object: {unlabel_command(target.namespace, target.resource)}"
            )


@command
async def release(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """End the hold of a request, so that Git's values apply again.

    The requester and anyone who can approve the request can end its hold. You cannot resume it.
    """
    async with where.connect() as client:
        item = await end_hold(client, name)
        request = await after_release(client, item)
    if request.may_hold and request.hold_error:
        raise ClientError("\n".join(map(ENGLISH.word, how_to_end(request, ENGLISH))))
    if output.for_programs:
        formats.write(Screen(), output.output, [item])
    else:
        state = " is being ended." if request.may_hold else " has ended."
        Screen().print("The hold of ", (request.key, "bold"), state)


def _row(target: HeldTarget) -> Row:
    request = target.request or {"metadata": {"namespace": target.namespace}, "spec": {}}
    namespace = request["metadata"]["namespace"]
    elsewhere = "" if namespace == target.namespace else f" in {target.namespace}"
    return {
        "NAMESPACE": namespace,
        "NAME": request["metadata"].get("name", "<unknown>"),
        "TARGET": f"{target.resource}{elsewhere}",
        "UNTIL": target.until,
        "REQUESTED-BY": request["spec"].get("requestedBy", ""),
    }
