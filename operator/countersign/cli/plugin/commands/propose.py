"""The commands ``propose`` and ``undo``."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import TYPE_CHECKING, Annotated

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.wait import wait_for
from countersign.cli.plugin.inputs.action_source import ActionSource
from countersign.cli.plugin.inputs.request_options import PlanWaitOptions, RequestFields
from countersign.cli.plugin.options import ClusterOptions, Name, OutputOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import WaitTimeoutError
from countersign.client.goal import Goal
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError

if TYPE_CHECKING:
    from countersign.api.approval_request import ApprovalRequest
    from countersign.client.api import Client
    from countersign.client.proposals import Proposal
    from countersign.client.proposing.manifests import ManifestFile

_PLANNING_SECONDS = 5.0
"""How long to wait for the plan without --wait."""


@command
async def propose(
    source: ActionSource,
    terms: RequestFields,
    until: PlanWaitOptions,
    where: ClusterOptions,
    output: OutputOptions,
    action: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="ACTION",
            help="A kubectl command or a plain sentence, in quotes. Separate up to 10 steps with "
            "&& or line breaks.",
        ),
    ] = None,
) -> None:
    """Propose a change for approval.

    \b
      kubectl countersign propose "kubectl rollout restart deployment/web"
      kubectl countersign propose "scale deployment web to 5 replicas" --wait
      kubectl countersign propose --rollback-on-failure \\
          "kubectl set env deploy/web A=1 && scale deployment web to 5 replicas"
      kubectl countersign propose --operation Scale --target deployment/web \\
          --with replicas=5
      kubectl countersign propose -f web.yaml -f config/
      kubectl countersign propose -k overlays/prod
      kubectl countersign propose --playbook raise-memory --incident inc-42

    Without -n, the request is created in the namespace that the action names, or else in the
    context's. An action that cannot be parsed is rejected before anything is sent.

    Several steps share one plan and one approval. They run in order, and a failure stops the rest.

    With -f and -k, as with kubectl apply, a file describes the whole object: fields that you
    applied earlier and that the file no longer has are removed. To change single fields, propose
    kubectl patch.

    With --playbook, no request is created if the playbook is Retired, the step must be run manually
    over SSH, the incident has ended, or none of its alerts matches the playbook's symptoms.
    --anyway overrides the last two checks. Policies do not trust a Draft playbook.

    If you already have an open request for the same action, the command returns that request, even
    if you now give another description, incident or confidence. Use --name to create a second one.
    If another user has proposed the same action, the command prints a warning.

    The command waits a few seconds for the plan and prints a summary. With --wait, it waits up to
    --timeout and prints the whole request. With -o, it waits only if you add --wait.
    """
    from countersign.cli.plugin.inputs import repairs
    from countersign.client import playbooks

    screen, seconds = Screen(), until.seconds
    source.check(action, terms.incident)
    await repairs.reject_ssh(action or [], terms.incident, where)
    spec = terms.spec()
    repair = source.repair(action, terms.incident)
    body, files = (
        ({}, []) if repair else source.read(action or [], spec, terms.name, where.namespace)
    )
    async with where.connect() as client:
        if repair:
            body = await playbooks.repair_body(client, repair, spec, terms.name)
        proposal = await _propose(client, body, files, screen)
        item = proposal.item
        if not until.wait or not output.for_programs:
            _show_proposed(screen, item, output, created=proposal.created)
        _warn_of_others(screen, proposal)
        if not repair:
            await repairs.warn_of_missing_incident(client, screen, item)
        if not proposal.created:
            screen.info("No new request was created. To create another one, add --name NAME.")
        if not until.wait:
            if not output.for_programs:
                await _show_plan(client, item, screen, output)
            return
        if not output.for_programs:
            screen.print()
        request = await wait_for(client, item, until.goal, seconds, screen, output)
    if not output.for_programs:
        from countersign.cli.plugin.output.details import details

        screen.print_lines(details(request, datetime.now(UTC), objection="you proposed it"))


async def _propose(
    client: Client, body: JsonObject, files: list[ManifestFile], screen: Screen
) -> Proposal:
    """Create the request. ``files`` are those that it was read from."""
    from countersign.client import proposals
    from countersign.client.proposing import exported_objects

    warning = ("warning: ", "bold yellow")
    if files:
        namespace = body["metadata"].get("namespace") or client.namespace
        for name in await exported_objects.check_current(client, files, namespace):
            screen.info(warning, f"Cannot check whether {name} has changed since it was exported.")
    try:
        return await proposals.propose_once(client, body)
    except ApiError as error:
        if not files or 'unknown field "spec.operation.apply.clientSide"' not in str(error):
            raise
    del body["spec"]["operation"]["apply"]["clientSide"]
    screen.info(
        warning,
        "This cluster's Countersign only supports server-side apply. Fields that kubectl has "
        "applied are not removed, and changing them requires --force-conflicts.",
    )
    return await proposals.propose_once(client, body)


def _show_proposed(
    screen: Screen, item: JsonObject, output: OutputOptions, *, created: bool = True
) -> None:
    from countersign.client import api

    if output.for_programs:
        formats.write(screen, output.output, [item])
    else:
        screen.print(
            (api.read(item).key, "bold"), " proposed." if created else " already proposes this."
        )


async def _show_plan(
    client: Client, item: JsonObject, screen: Screen, output: OutputOptions
) -> ApprovalRequest | None:
    """Wait some seconds for the plan, and print it in a sentence. Returns the planned request.

    Raises ``UnsuccessfulError`` if the operator rejects the action.
    """
    try:
        request = await wait_for(client, item, Goal.PLANNED, _PLANNING_SECONDS, screen, output)
    except WaitTimeoutError as late:
        screen.info(str(late))
        return None
    screen.print(request.status.message or "")
    _suggest_show(screen, request)
    return request


def _suggest_show(screen: Screen, request: ApprovalRequest) -> None:
    from countersign.client.api import command_name

    look = f"kubectl countersign show {command_name(request)}"
    screen.info("To view it: ", (look, "cyan"))


def _warn_of_others(screen: Screen, proposal: Proposal) -> None:
    """Name other requests that propose the same, or have done so and were denied."""
    from countersign.client.api import command_name, read

    other, denied = proposal.other, proposal.denied
    cancel = f"kubectl countersign cancel {command_name(read(proposal.item))}"
    if other is not None:
        said = f" {other.key}, which is {other.phase}, proposes the same. If one is enough: "
    elif denied is not None:
        said = f" {denied.key} proposed the same. {denied.status.message} To cancel yours: "
    else:
        return
    screen.info(("warning:", "bold yellow"), said, (cancel, "cyan"))


@command
async def undo(
    name: Name,
    where: ClusterOptions,
    output: OutputOptions,
    message: Annotated[
        str | None,
        typer.Option(
            "--message", "-m", metavar="TEXT", help="The reason for the undo, shown to approvers."
        ),
    ] = None,
    new_name: Annotated[
        str | None,
        typer.Option(
            "--name", metavar="NAME", help="Name of the new request. Generated by default."
        ),
    ] = None,
) -> None:
    """Propose a request that undoes an earlier one.

    The new request is planned and approved like any other. You are its requester, so another user
    must approve it, unless a policy sets undoAlone. It has the reverse of each step that is still
    applied, last step first. If a change to several objects needs more than 10 steps, or the
    cluster does not support steps, several requests are created. Approve them in the order shown.

    Restarts, commands and deletions cannot be undone; among several steps, they are left out. For
    a restart that is stuck, the command suggests a rollback.

    The command waits a few seconds for the plan, unless you add -o.
    """
    from countersign.client import proposals, signing
    from countersign.client.policies import explain_request
    from countersign.client.proposing import undo_operations as undoing

    screen = Screen()
    async with where.connect() as client:
        request = await client.request(name)
        proposed = await proposals.undo_once(client, request, message, new_name)
        if lasting := undoing.left_out(request):
            screen.info(("warning: ", "bold yellow"), lasting)
        if output.for_programs:
            formats.write(screen, output.output, [each.item for each in proposed])
            return
        for each in proposed:
            _show_proposed(screen, each.item, output, created=each.created)
            _warn_of_others(screen, each)
        planned = [await _show_plan(client, each.item, screen, output) for each in proposed]
        waiting = [new for new in planned if new is None or new.phase == "Pending"]
        for new in filter(None, waiting):  # Explain why undoAlone does not apply.
            found = await explain_request(client, new, client.now())
            for why in found.explanation.not_automatic:
                screen.info(why)
    if waiting:
        screen.info(f"You proposed it, so you cannot approve it. {signing.ALONE}")
