"""The commands ``link`` and ``unlink``."""

from collections.abc import Callable
from typing import Annotated, Literal

import typer

from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.text.suggestions import suggested
lazy from countersign.api.chat_link import ChatLink
lazy from countersign.client.api import Client
lazy from countersign.client.chat_links import (
    create_link,
    delete_links,
    own_links,
    wait_for_account,
)

Service = Literal["slack", "telegram"]


@command
async def link(
    service: Annotated[Service, typer.Argument(metavar="SERVICE", help="slack or telegram.")],
    where: ClusterOptions,
) -> None:
    """Link your chat account, so that you can approve in chat.

    Prints a one-time code. Send it to the bot in a private message within 10 minutes. In a
    terminal, the command then names the account that has sent it. If you confirm that it is yours,
    your other accounts of this service are unlinked; otherwise, this one is. The link lasts 30
    days. To renew it, run the command again.

    If you have more than 64 groups, the link stores those that let you approve or that policies
    name, and the command lists them. Run it again after you get a new role.
    """
    screen, unconfirmed = Screen(), None
    try:
        async with where.connect() as client:
            created, code = await create_link(client, service)
            # A program that captures the code gets it only when this command ends.
            if screen.is_terminal and screen.width is not None:
                unconfirmed = created
            screen.print(code)
            screen.info(
                "Send this code to the bot in a private message within 10 minutes. Do not share "
                f"it: the account that sends it can approve as {created.spec.user}."
            )
            if (await client.who()).has_too_many_groups:
                _report_groups(screen, created)
            revoke = suggested("unlink")
            screen.info(f"To revoke all your links: {revoke}")
            if unconfirmed is not None:
                used = await _confirmed_use(screen, client, created)
                unconfirmed = None
                await _keep_only(screen, client, used)
    finally:
        if unconfirmed is not None:
            async with where.connect() as client:  # Ctrl-C also ends the first client's proxy.
                await delete_links(client, [unconfirmed])
            screen.info("The link is deleted, and its code is no longer valid.")


def _report_groups(screen: Screen, created: ChatLink) -> None:
    screen.info(
        "You have more than 64 groups, so the link has only those that approvals were found to "
        f"need: {', '.join(created.spec.groups) or 'none'}. If one is missing, run this again with "
        "-n and the namespace in which it approves."
    )


async def _confirmed_use(screen: Screen, client: Client, created: ChatLink) -> ChatLink:
    """Wait for the link to have an account, and end the command unless the user confirms it."""
    with screen.waiting() as show:
        show("Waiting for the code")
        used = await wait_for_account(client, created)
    screen.info(
        f"The code was sent by the account {used.status.described}. If that is you, the bot has "
        "replied with the same ID."
    )
    if not await screen.ask("Is this your account?"):
        raise ClientError("The account was not confirmed. To get a new code, run this again.")
    return used


async def _keep_only(screen: Screen, client: Client, confirmed: ChatLink) -> None:
    """Delete the user's links to other accounts of the same chat service, and report the result.

    Earlier links of the confirmed account stay, because pending approvals name them.
    """
    links = await own_links(client, confirmed.spec.service)
    others = [link for link in links if link.status.account != confirmed.status.account]
    await delete_links(client, others)
    screen.info(f"The account is linked to {confirmed.spec.user} for 30 days.")
    _report(screen.info, [link for link in others if link.status.account])


@command
async def unlink(
    where: ClusterOptions,
    service: Annotated[
        Service | None,
        typer.Argument(metavar="[SERVICE]", help="slack or telegram. The default is both."),
    ] = None,
) -> None:
    """Revoke all links between you and chat accounts.

    Also revokes your unused codes. Your approvals from chat stop counting for requests that have
    not started.
    """
    async with where.connect() as client:
        links = await own_links(client, service)
        await delete_links(client, links)
    screen = Screen()
    _report(screen.print, links)
    if not links:
        screen.print("You have no links.")


def _report(write: Callable[[str], None], deleted: list[ChatLink]) -> None:
    for link in deleted:
        account = f"account {link.status.described}" if link.status.account else "code, not used"
        write(f"Deleted the link {link.metadata.name} ({link.spec.service} {account}).")
    if any(link.status.account for link in deleted):
        write("Approvals through a deleted link do not count for requests that have not started.")
