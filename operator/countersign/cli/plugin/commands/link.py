"""The command ``link``."""

from __future__ import annotations

from typing import Annotated, Literal

import typer

from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.screen import Screen


@command
async def link(
    service: Annotated[
        Literal["slack", "telegram"], typer.Argument(metavar="SERVICE", help="slack or telegram.")
    ],
    where: ClusterOptions,
) -> None:
    """Link your chat account, so that you can approve in chat.

    Prints a one-time code. Send it to the bot in a private message within 10 minutes. The link
    lasts 30 days. To list links, run kubectl get chatlinks. To revoke one, delete it.
    """
    from countersign.client.chat_links import create_link

    async with where.connect() as client:
        created, code = await create_link(client, service)
    screen = Screen()
    screen.print(code)
    screen.info(
        "Send this code to the bot in a private message within 10 minutes. Do not share it: the "
        f"account that sends it can approve as {created.spec.user}."
    )
    screen.info(f"To revoke the link: kubectl delete chatlink {created.metadata.name}")
