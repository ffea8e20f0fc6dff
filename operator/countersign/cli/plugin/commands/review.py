"""The command ``review``."""

from typing import Annotated

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.sign import Message
from countersign.cli.plugin.options import ClusterOptions, Name, OutputOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.client.transport.gather import gather
from countersign.text.suggestions import in_cluster
lazy from countersign.client import reviews


@command
async def review(
    name: Name,
    where: ClusterOptions,
    output: OutputOptions,
    *,
    accepts: Annotated[bool, typer.Option("--accept", help="Accept the change.")] = False,
    objects: Annotated[
        bool, typer.Option("--object", help="Object to the change. Requires -m.")
    ] = False,
    message: Message = None,
) -> None:
    """Review a break-glass approval after its request has finished.

    \b
      kubectl countersign list --to-sign -A   # includes the open reviews
      kubectl countersign show NAME
      kubectl countersign review NAME --accept
      kubectl countersign review NAME --object -m "It could have waited."

    You need the permission to approve the request's risk, and must not have proposed or approved
    it. A request gets one review, which is final. It changes neither the result nor the cluster.
    To reverse the change, use kubectl countersign undo.
    """
    if accepts == objects:
        raise ClientError("Specify either --accept or --object. Nothing was submitted.")
    if objects and not (message or "").strip():
        raise ClientError("--object requires a reason. Add -m TEXT.")
    async with where.connect() as client:
        request, me = await gather(client.request(name), client.who())
        item = await reviews.review(client, request, me, "Accept" if accepts else "Object", message)
    if output.for_programs:
        formats.write(Screen(), output.output, [item])
    else:
        done = "Accepted: " if accepts else "Objected to: "
        Screen().print(done, (request.key, "bold"), f"{in_cluster()}.")
