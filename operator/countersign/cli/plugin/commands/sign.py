"""The commands ``approve``, ``deny``, ``withdraw`` and ``cancel``."""

import sys
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Annotated, Literal

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.proposed import warn_of_delays
from countersign.cli.plugin.commands.wait import write_latest
from countersign.cli.plugin.options import ClusterOptions, Name, OutputOptions, command
from countersign.cli.plugin.output.lines import line
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, DeclinedError
from countersign.client.transport.decoding import read
from countersign.client.transport.gather import gather, send
from countersign.loading import load
from countersign.text.suggestions import in_cluster, suggested
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.api.phase import MOVING
lazy from countersign.cli.plugin.output.details import confirmation
lazy from countersign.client import api, proposals, signing, waiting
lazy from countersign.client.api import Client, command_on
lazy from countersign.client.approvers import allowed_tiers, is_on_call, missing_role, tier_of
lazy from countersign.client.person import Person
lazy from countersign.client.signing import Decision
lazy from countersign.client.since_planned import Targets, look_at_targets, targets_and_notice
lazy from countersign.client.targets import old_values
lazy from countersign.cluster.interface import JsonObject
lazy from countersign.view.setback import setback_notice

_QUESTIONS = {
    "Approve": "Approve this plan?",
    "Deny": "Deny this request permanently?",
    "BreakGlass": "Approve in an emergency (break-glass), without other approvers?",
}
_OWN_QUESTION = "Another approver will review this. Approve your own request alone (break-glass)?"
_ONLY_OWN = "You can approve only your own requests alone, so propose the change yourself."


Message = Annotated[
    str | None,
    typer.Option("--message", "-m", metavar="TEXT", help="A comment to store in the request."),
]


@dataclass(frozen=True)
class SigningOptions:
    """Options of ``approve`` and ``deny``."""

    message: Message = None
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Skip the confirmation prompt.")] = False
    plan: Annotated[
        str | None,
        typer.Option(
            metavar="DIGEST", help="Proceed only if the plan has this digest (status.plan.digest)."
        ),
    ] = None


@command
async def approve(
    name: Name,
    options: SigningOptions,
    where: ClusterOptions,
    output: OutputOptions,
    *,
    break_glass: Annotated[
        bool,
        typer.Option(
            "--break-glass",
            help="In an emergency, approve without other approvers, if a policy allows "
            "one of your groups to. It can also allow that for your own request. "
            "Requires -m, and sends a break-glass notification.",
        ),
    ] = False,
) -> None:
    """Approve a request's plan.

    Shows the plan and asks for confirmation, then adds your entry to spec.signatures with the
    digest of that plan. If the plan changes in between, your approval is rejected. If the target
    has changed, the command exits with status 2, and there is a new plan to approve. It also exits
    with 2 if the request can no longer run, for example because its target was deleted, or if your
    approval does not count.

    The command reports the result of your approval, or after 30 seconds that no operator has
    counted it. -m is required if a policy requires comments. The plugin fills in your groups and
    the digest itself, so it also works on Kubernetes versions before 1.36.
    """
    if break_glass and not (options.message or "").strip():
        raise ClientError(
            "--break-glass requires a reason, which is included in notifications. Add -m TEXT."
        )
    await _sign(name, "BREAK_GLASS" if break_glass else "APPROVE", options, where, output)


@command
async def deny(
    name: Name, options: SigningOptions, where: ClusterOptions, output: OutputOptions
) -> None:
    """Deny a request.

    Shows the plan and asks for confirmation. One denial by an authorized approver ends the request
    permanently. Give a reason with -m.
    """
    await _sign(name, "DENY", options, where, output)


async def _sign(
    name: str,
    decision_name: Literal["APPROVE", "DENY", "BREAK_GLASS"],
    options: SigningOptions,
    where: ClusterOptions,
    output: OutputOptions,
) -> None:
    screen, comment, changed = Screen(), options.message, None
    async with where.connect() as client:
        response = await send(gather(client.get(name), client.who()))
        load(signing, waiting, look_at_targets)
        item, me = await response
        request, decision = read(item), signing.Decision[decision_name]
        digest = signing.digest_to_sign(request, me, options.plan, decision)
        await signing.check_own_approval(client, request, me)
        if signing.is_signed(request, me, decision, digest, comment):
            screen.info(
                f"You have already submitted your decision on {request.key}: "
                f"{decision.field_value}."
            )
            await _show_signed(screen, client, request, item, me, output)
            return
        if not options.yes:
            _, changed = await gather(
                _check_permission(client, request, me, decision, where),
                _check_target(client, request, decision),
            )
        elif decision is not signing.Decision.DENY:
            await _check_unseen(client, request, screen)
        if signing.lacks_comment(request, decision, comment):
            raise ClientError(
                f"A policy requires a comment for {request.key}: add -m TEXT. Without it, your "
                "approval would not count."
            )
        if not options.yes:
            await _show_for_confirmation(client, request, changed)
        if request.is_proposed_by(me.name):
            await warn_of_delays(client, request, screen)
        if not options.yes:
            await _confirm(screen, request, me, decision, comment)
        signed = await signing.sign(client, request, me, decision, digest, comment)
        if not output.for_programs:
            done = "Denied" if decision is signing.Decision.DENY else "Approval submitted"
            screen.print(f"{done}: ", (request.key, "bold"), f"{in_cluster()}.")
        await _show_signed(screen, client, request, signed, me, output)
    if decision is not signing.Decision.DENY and not output.for_programs:
        follow = api.command_on(request, "wait")
        screen.info("Follow it with: ", (follow, "cyan"))


async def _check_permission(
    client: Client,
    request: ApprovalRequest,
    me: Person,
    decision: Decision,
    where: ClusterOptions,
) -> None:
    """Raise ``ClientError`` if the user lacks permission to approve or deny."""
    if request.is_proposed_by(me.name):  # Its own approval needs neither role.
        return
    tier, approvers, who = tier_of(request), request.status.approvers, "Ask a user who has it"
    if tier not in (allowed := await allowed_tiers(client, tier.namespace)):
        why = missing_role(tier, allowed)
        if approvers is not None and approvers.described:
            who = f"Who can: {' or '.join(approvers.described)}"
    elif decision is signing.Decision.BREAK_GLASS and not await client.may_break_glass(tier):
        why = "you may not approve alone; that requires the role countersign-break-glass"
    else:
        return
    advice = api.add_groups(where.user, where.groups or ())
    own = request.status.own_approval if is_on_call(request, me) else None
    if decision is signing.Decision.BREAK_GLASS and own is not None and own.why_not is None:
        advice = f" {_ONLY_OWN}{advice}"
    raise ClientError(
        f"You ({me.name}) cannot approve or deny {request.key}: {why}. {who}.{advice}"
    )


async def _check_target(client: Client, request: ApprovalRequest, decision: Decision) -> str | None:
    """Return a notice for approvers, if any. Raises ``ClientError`` if the request cannot run."""
    if decision == "Deny":
        return None
    targets, notice = await targets_and_notice(client, request)
    _check_can_run(request, targets)
    return notice


async def _check_unseen(client: Client, request: ApprovalRequest, screen: Screen) -> None:
    """Like ``_check_target`` for --yes, which shows nothing of the plan but its worst warning."""
    _check_can_run(request, await look_at_targets(client, request))
    if (plan := request.current_plan) is not None and plan.setback is not None:
        notice = setback_notice(request, plan.setback, now=datetime.now(UTC))
        screen.warning(notice.text, notice.command)


def _check_can_run(request: ApprovalRequest, targets: Targets) -> None:
    if targets.obstacle is not None:
        detail = f" {targets.change}" if targets.fails else ""
        raise ClientError(
            f"{request.key} cannot be executed: {targets.obstacle}.{detail} To end the request: "
            f"{command_on(request, 'cancel')}."
        )


async def _show_signed(
    screen: Screen,
    client: Client,
    before: ApprovalRequest,
    item: JsonObject,
    me: Person,
    output: OutputOptions,
) -> None:
    """Show how the operator counted a signature. Raises ``ClientError`` if it does not count."""
    signed = read(item)
    with screen.waiting() as show:
        show(f"{signed.key} has your decision. Waiting for the operator to count it")
        request = await waiting.reaction(client, signed)
    objection, approved = signing.outdated(request, me), waiting.counted(request, signed)
    # Its plan was stale, and no new one could be made.
    has_failed = request.phase == "Failed" and request.current_plan is None
    useless = signing.why_ineffective(before, request, me) if approved and not objection else None
    if output.for_programs:
        await write_latest(client, item, screen, output)
    elif objection is not None:
        old = await old_values.read(client, request, is_private=screen.is_private)
        screen.print_lines([line(), *confirmation(request, datetime.now(UTC), old, None), line()])
    elif approved is None:
        look = suggested("status")
        screen.info("No operator has counted it. To see why: ", (look, "cyan"))
    elif not (has_failed or useless):
        screen.print(approved.message)
    if has_failed:
        raise ClientError(f"{request.key} has failed: {request.status.message}")
    if objection is not None:
        again = api.command_on(request, "approve")
        raise ClientError(f"{objection} To approve it: {again}.")
    if useless and approved:
        raise ClientError(f"{request.key} is still Pending. {useless} {approved.message}")


def _question(request: ApprovalRequest, me: Person, decision: Decision, comment: str | None) -> str:
    """Return the question with which the user confirms a decision."""
    if request.is_proposed_by(me.name):
        return _OWN_QUESTION
    question = _QUESTIONS[decision]
    is_unexplained = decision == "Deny" and not comment
    return f"{question[:-1]}, without a reason (-m)?" if is_unexplained else question


async def _show_for_confirmation(
    client: Client, request: ApprovalRequest, changed: str | None
) -> None:
    # Use the same stream as the question, because standard output may be redirected.
    screen = Screen(sys.stderr)
    old = await old_values.read(client, request, is_private=screen.is_private)
    screen.print_lines(confirmation(request, datetime.now(UTC), old, changed))


async def _confirm(
    screen: Screen, request: ApprovalRequest, me: Person, decision: Decision, comment: str | None
) -> None:
    """Ask the user. Raises ``ClientError`` if the answer is not yes."""
    if not screen.is_terminal:
        digest = request.status.plan.digest if request.status.plan else "DIGEST"
        raise ClientError(
            "Cannot ask for confirmation without a terminal. To decide only on the plan above, "
            f"add: -y --plan {digest}"
        )
    screen.info()
    if not await screen.ask(_question(request, me, decision, comment)):
        raise DeclinedError(hint=_instead(request, me, decision))


def _instead(request: ApprovalRequest, me: Person, decision: Decision) -> str:
    """Return how to end a request that the user does not approve, because it stays open."""
    if decision == "Deny":
        return ""
    verb = "cancel" if request.is_proposed_by(me.name) else "deny"
    return f"To {verb} it: {command_on(request, verb)}"


@command
async def withdraw(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """Withdraw your approval of a Pending request."""
    async with where.connect() as client:
        item = await signing.withdraw(client, name)
    if output.for_programs:
        formats.write(Screen(), output.output, [item])
    else:
        key = read(item).key
        Screen().print("Withdrawn: ", (key, "bold"), " no longer has your approval.")


@command
async def cancel(
    name: Name,
    where: ClusterOptions,
    output: OutputOptions,
    *,
    message: Message = None,
    roll_back: Annotated[
        bool, typer.Option("--roll-back", help="Run the approved rollback now.")
    ] = False,
    keep: Annotated[
        bool,
        typer.Option("--keep", help="Leave the changes in place, and end the request now."),
    ] = False,
    _yes: Annotated[
        bool, typer.Option("--yes", "-y", help="Has no effect, because cancel does not ask.")
    ] = False,
) -> None:
    """Cancel a request, stop it, or end its observation.

    The requester and anyone who can approve the request can cancel it. Cancellation is permanent.
    A running request starts no further step. If its plan has a rollback, the changes so far are
    still observed, and are rolled back if they do harm. If you proposed the request and a policy
    requires its rollback, that runs immediately. Without a rollback, the changes remain.

    To decide now, add --roll-back, or as an approver of its risk, --keep. Both also work after a
    plain cancellation, and --keep stops a running rollback. If all steps are complete, nothing
    shows harm, and it was not canceled before, --keep lets the request succeed unverified.
    """
    async with where.connect() as client:
        item = await proposals.cancel(client, name, message, roll_back=roll_back, keep=keep)
    screen = Screen()
    if output.for_programs:
        formats.write(screen, output.output, [item])
        return
    request = read(item)
    if request.phase not in MOVING:
        screen.print((request.key, "bold"), " is cancelled.")
        return
    what = {
        "roll back": "being stopped and rolled back",
        "observe": "being stopped. Its changes are still observed, and rolled back if they do harm",
        "leave": "being stopped, and its changes stay in place",
    }[request.response_to_cancellation or "leave"]
    screen.print((request.key, "bold"), f" is {what}.")
    follow = api.command_on(request, "wait")
    screen.info("To see what it has done: ", (follow, "cyan"))
    if request.can_roll_back:
        screen.info("To decide now, add --roll-back, or as an approver of it, --keep.")
