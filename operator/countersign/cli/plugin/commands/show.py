"""The commands ``show`` and ``explain``."""

from datetime import UTC, datetime

from countersign.api.phase import Phase
from countersign.cli.plugin import formats
from countersign.cli.plugin.options import ClusterOptions, Name, OutputOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.transport.decoding import read
from countersign.client.transport.gather import gather, send
from countersign.loading import load
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.cli.plugin.output.details import details, link_fields
lazy from countersign.cli.plugin.output.explanation import explanation, policy_lines
lazy from countersign.client import approvers, playbooks, policies
lazy from countersign.client.api import Client
lazy from countersign.client.targets import job_logs, old_values, origins
lazy from countersign.view.offers import Permissions


@command
async def show(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """Show a request, and what you can do with it.

    Shows what it changes, why, its approvals and its result. With -o wide, it also shows the
    action, all field paths, the digest, the service account, the timeouts and the timeline.
    """
    async with where.connect() as client:
        if output.for_programs:
            formats.write(Screen(), output.output, [await client.get(name)])
            return
        response = await send(client.get(name))
        load(details, playbooks, approvers, job_logs, old_values, origins)
        request = read(await response)
        links, (old, git, logs), (objection, changed, may) = await gather(
            playbooks.read_links(client, request),
            gather(
                old_values.read(client, request, is_private=Screen().is_private),
                origins.read(client, request),
                job_logs.read(client, request),
            ),
            _for_user(client, request),
        )
    now, wide = datetime.now(UTC), output.output == "wide"
    Screen().print_lines(
        details(request, now, links, objection, changed, old, git, logs=logs, may=may, wide=wide)
    )


async def _for_user(
    client: Client, request: ApprovalRequest
) -> tuple[str | None, str | None, Permissions]:
    """Return why the user cannot approve, a notice for approvers, and the user's permissions."""
    if request.phase is Phase.PENDING and request.status.missing_signatures:
        own = await approvers.own_signature(client, request)
        return own.explanation, own.notice, own.permissions()
    return None, None, await approvers.permissions_on(client, request)


@command
async def explain(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """Explain what a request still needs, and who can approve it.

    Lists the policies that apply, which of their requirements are met, and anything else that the
    request is waiting for, such as the end of a freeze window.
    """
    async with where.connect() as client:
        item, now = await client.get(name), datetime.now(UTC)
        request = read(item)
        links = await playbooks.read_links(client, request)
        explained = await policies.explain_request(client, request, now, links.trust(request, now))
        found = explained.explanation
        if output.for_programs:
            shown = item if output.output == "name" else found.to_json()
            formats.write(Screen(), output.output, [shown])
            return
        own = None
        if found.missing:
            own = await approvers.own_signature(client, request, found.break_glass_groups)
    about = link_fields(links, now)
    lines = explanation(request, found, own, explained.unseen, about)
    Screen().print_lines([*lines, *policy_lines(explained.policies)])
