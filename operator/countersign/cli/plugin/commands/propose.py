"""The command ``propose``."""

from collections.abc import Iterator
from contextlib import AsyncExitStack, contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Annotated

import typer

from countersign.cli.plugin.commands.proposed import (
    check_not_denied,
    print_plan,
    show_plan,
    show_proposed,
    warn_of_others,
)
from countersign.cli.plugin.commands.wait import print_result, wait_for
from countersign.cli.plugin.inputs.action_source import (
    ActionSource,
    Proposed,
    context_for,
    outline_of,
    text_of,
)
from countersign.cli.plugin.inputs.request_options import PlanWaitOptions, RequestFields
from countersign.cli.plugin.options import ClusterOptions, OutputOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.cluster.interface import JsonObject
from countersign.loading import load
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.cli.plugin.commands.if_changed import IfChanged
lazy from countersign.cli.plugin.inputs import repairs
lazy from countersign.client import playbooks, proposals, unchanged_objects
lazy from countersign.client.api import Client
lazy from countersign.client.proposals import Proposal
lazy from countersign.client.proposing import contexts, exported_objects, installation_hooks
lazy from countersign.client.proposing.manifests import short_name
lazy from countersign.client.proposing.release_files import namespace_warning

_WARNING = ("warning: ", "bold yellow")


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
      kubectl countersign propose \\
          "kubectl set env deploy/web A=1 && scale deployment web to 5 replicas"
      kubectl countersign propose --operation Scale --target deployment/web \\
          --with replicas=5
      kubectl countersign propose -f web.yaml -f config/
      kubectl countersign propose -k overlays/prod --dry-run
      kubectl countersign propose -f release/ --release web --if-changed --wait
      kubectl countersign propose --playbook raise-memory --incident inc-42

    Without -n, the request is created in the namespace that the action names, or else in the
    context's. An action that cannot be parsed is rejected, and no request is created.

    Several steps share one plan and one approval. They run in order, and a failure stops the rest.
    You can paste a runbook: it has the effect that it has in bash -e, or it is rejected
    (docs/guides/steps.md). kubectl edit opens your editor, and proposes what you change.

    With -f and -k, as with kubectl apply, a file describes the whole object: fields that you
    applied earlier and that the file no longer has are removed. To change single fields, propose
    kubectl patch. The command leaves out hooks that an upgrade does not run, and unchanged
    ServiceAccounts, Roles, RoleBindings, claims and Namespaces (docs/guides/helm.md).

    With --playbook, no request is created if the playbook is Retired, the step must be run manually
    over SSH, the incident has ended, or none of its alerts matches the playbook's symptoms.
    --anyway overrides the last two checks. Policies do not trust a Draft playbook.

    If you already have an open request for the same action, the command returns that request, even
    if you now give another description, incident or confidence. Use --name to create a second one.
    If another user has proposed the same action, the command prints a warning.

    The command waits a few seconds for the plan and prints it, unless you add -o. With --wait, it
    waits up to --timeout for the end of the request, and exits as the wait command does. To wait
    only for the plan, add --for planned. --dry-run always waits for its plan, and fails without
    one.
    """
    screen, _, words = Screen(), until.seconds, action or []  # An invalid --timeout fails early.
    until.check(is_dry_run=terms.dry_run)
    will_wait = until.wait or terms.dry_run
    source.check(action, terms.incident)
    where = replace(where, context=context_for(words, where))
    async with AsyncExitStack() as stack:
        drafts = stack.enter_context(_kept_on_error(screen))
        client = await stack.enter_async_context(where.connect())
        load(proposals, playbooks)  # These and the parser are slow, and kubectl is logging in.
        await repairs.reject_ssh(client, text_of(words), terms.incident)
        spec, outline = terms.spec(), outline_of(words)
        repair = source.repair(action, terms.incident)
        await client.connection.wait_for_login()  # It must not share the terminal with an editor.
        if repair:
            proposed = Proposed(await playbooks.repair_body(client, repair, spec, terms.name))
        else:
            proposed = source.read(outline, spec, terms.name, where, drafts)
        unchanged, run = await _prepare(client, proposed, screen), None
        if until.if_changed:
            run = IfChanged(client, proposed, unchanged, until, screen, output)
            if await run.has_answered():
                return
        proposal = await proposals.propose_once(client, proposed.body)
        _report_proposal(proposal, screen, output, will_wait=will_wait)
        if not repair:
            await repairs.warn_of_missing_incident(client, screen, proposal.item)
        if will_wait:
            needed = replace(until, goal=run.goal_of(proposal.item)) if run else until
            ended = await _wait_and_show(client, proposal.item, needed, screen, output)
            if run is not None:
                await run.confirm(ended)
        elif not output.for_programs:
            await show_plan(client, proposal.item, screen, output)


@contextmanager
def _kept_on_error(screen: Screen) -> Iterator[list[Path]]:
    """Yield a list for edited files, which are deleted unless the proposal fails."""
    drafts: list[Path] = []
    try:
        yield drafts
    except BaseException:
        for path in drafts:
            screen.info(f"Your edit is saved in {path}")
        raise
    for path in drafts:
        path.unlink(missing_ok=True)


def _report_proposal(
    proposal: Proposal, screen: Screen, output: OutputOptions, *, will_wait: bool
) -> None:
    if not (will_wait and output.for_programs):  # A program gets the request after the wait.
        show_proposed(screen, proposal.item, output, created=proposal.created)
    warn_of_others(screen, proposal)
    if not proposal.created:
        screen.info("No new request was created. To create another one, add --name NAME.")


async def _wait_and_show(
    client: Client,
    item: JsonObject,
    until: PlanWaitOptions,
    screen: Screen,
    output: OutputOptions,
) -> ApprovalRequest:
    """Wait until the request has reached a goal, print its plan and its state, and return it."""
    shown = set[str]()
    request = await wait_for(
        client, item, until.goal, until.seconds, screen, output, shown_plans=shown
    )
    check_not_denied(request)
    if output.for_programs:
        return request
    # A pipeline's log has both streams, so it has the plan already.
    if until.if_changed and request.status.plan and request.status.plan.digest in shown:
        print_result(screen, request)
    else:
        await print_plan(client, request, screen)
    return request


async def _prepare(client: Client, proposed: Proposed, screen: Screen) -> list[str]:
    """Compare the action with the cluster, and leave out the objects that need no change.

    Returns the names of those objects.
    """
    for note in proposed.notes:
        screen.info(note)
    contexts.check_contexts(proposed.commands, client)
    body, files = proposed.body, proposed.files
    if not files:
        return []
    if warning := namespace_warning(files, client.namespace):
        screen.info(_WARNING, warning)
    namespace = body["metadata"].get("namespace") or client.namespace
    for name in await exported_objects.check_current(client, files, namespace):
        screen.info(_WARNING, f"Cannot check whether {name} has changed since it was exported.")
    await installation_hooks.check_with_own_access(client, proposed.hooks, files, namespace)
    unchanged = await unchanged_objects.leave_out_unchanged(client, body)
    hooks = list(map(short_name, proposed.hooks))
    groups = {"as unchanged": unchanged, "as hooks that an upgrade does not run": hooks}
    if reasons := [f"{why}: {', '.join(names)}" for why, names in groups.items() if names]:
        screen.info(f"Left out {'; '.join(reasons)}.")
    return unchanged
