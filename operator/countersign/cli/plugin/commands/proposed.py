"""What ``propose`` and ``undo`` print about a request that they have created."""

from datetime import UTC, datetime

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.wait import wait_for
from countersign.cli.plugin.options import OutputOptions
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import UnsuccessfulError, WaitTimeoutError
from countersign.client.goal import Goal
from countersign.client.transport.decoding import read
from countersign.cluster.interface import JsonObject
from countersign.text.suggestions import in_cluster
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.cli.plugin.output.details import brief
lazy from countersign.client.api import Client, command_on
lazy from countersign.client.approvers import against_own_approval, is_on_call
lazy from countersign.client.policies import explain_request
lazy from countersign.client.proposals import Proposal
lazy from countersign.client.targets import job_logs, old_values
lazy from countersign.view.offers import APPROVE_OWN

_PLANNING_SECONDS = 5.0
"""How long to wait for the plan without --wait."""


def show_proposed(
    screen: Screen, item: JsonObject, output: OutputOptions, *, created: bool = True
) -> None:

    if output.for_programs:
        formats.write(screen, output.output, [item])
    else:
        done = "proposed" if created else "already proposes this"
        screen.print((read(item).key, "bold"), f" {done}{in_cluster()}.")


async def show_plan(
    client: Client, item: JsonObject, screen: Screen, output: OutputOptions
) -> ApprovalRequest | None:
    """Wait some seconds for the plan, and print it. Returns the planned request.

    Raises ``UnsuccessfulError`` if the operator rejects the action, or a policy denies it.
    """
    try:
        request = await wait_for(client, item, Goal.PLANNED, _PLANNING_SECONDS, screen, output)
    except WaitTimeoutError as late:
        screen.info(str(late))
        return None
    check_not_denied(request)
    await print_plan(client, request, screen)
    return request


async def print_plan(client: Client, request: ApprovalRequest, screen: Screen) -> None:
    """Print the whole plan of a request, its state, and what its requester can do next."""
    old = await old_values.read_for_requester(client, request, is_private=screen.is_private)
    logs = await job_logs.read(client, request)
    screen.print_lines(brief(request, datetime.now(UTC), old, logs))
    await advise_on_call(client, request, screen)


async def advise_on_call(client: Client, request: ApprovalRequest, screen: Screen) -> None:
    """Tell a requester on call how to approve the request alone, or why that is not possible."""
    if request.status.own_approval is None:
        return
    me = await client.who()
    if not (request.is_proposed_by(me.name) and is_on_call(request, me)):
        return
    if why_not := await against_own_approval(client, request, me):
        approvers = request.status.approvers.described if request.status.approvers else ()
        ask = f"Ask {' or '.join(approvers) or 'an approver'}."
        screen.info(f"You cannot approve it alone, even in an emergency: {why_not}. {ask}")
    else:
        screen.info(f"{APPROVE_OWN.purpose.text}: ", (APPROVE_OWN.command_for(request), "cyan"))
        await warn_of_delays(client, request, screen)


async def warn_of_delays(client: Client, request: ApprovalRequest, screen: Screen) -> None:
    """Warn a requester of what their own approval does not lift, such as a freeze window."""
    found = await explain_request(client, request, client.now())
    if reasons := "; ".join(each.message.rstrip(".") for each in found.explanation.obstructions):
        screen.info(
            ("warning:", "bold yellow"), f" Your own approval will not start it yet ({reasons})."
        )


def check_not_denied(request: ApprovalRequest) -> None:
    """Raise ``UnsuccessfulError`` if a policy has denied a new request, although it has a plan."""
    if request.denied_by_policy:
        raise UnsuccessfulError(f"{request.key} is {request.phase}: {request.status.message}")


def warn_of_others(screen: Screen, proposal: Proposal) -> None:
    """Warn if another open request proposes the same action, or else if a denied one did."""
    other, denied = proposal.other, proposal.denied
    cancel = command_on(read(proposal.item), "cancel")
    if other is not None:
        said = f" {other.key}, which is {other.phase}, proposes the same. If one is enough: "
    elif denied is not None:
        reason = (denied.status.message or "").removesuffix(".")
        said = f" {denied.key} proposed the same. {reason}. To cancel yours: "
    else:
        return
    screen.info(("warning:", "bold yellow"), said, (cancel, "cyan"))
