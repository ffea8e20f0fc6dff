"""The commands ``show`` and ``explain``."""

from __future__ import annotations

from datetime import UTC, datetime

from countersign.cli.plugin import formats
from countersign.cli.plugin.options import ClusterOptions, Name, OutputOptions, command
from countersign.cli.plugin.output.screen import Screen


@command
async def show(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """Show a request, and what you can do with it.

    Shows what it changes, why, its approvals and its result. With -o wide, it also shows the
    action, all field paths, the digest, the service account, the timeouts and the timeline.
    """
    from countersign.api.phase import Phase
    from countersign.cli.plugin.output.details import details
    from countersign.client import api, approvers, playbooks
    from countersign.client.targets import old_values, origins

    objection = changed = None
    async with where.connect() as client:
        item = await client.get(name)
        if output.for_programs:
            formats.write(Screen(), output.output, [item])
            return
        request = api.read(item)
        links, old = await api.gather(
            playbooks.read_links(client, request), old_values.read(client, request)
        )
        git = await origins.read(client, request)
        if request.phase is Phase.PENDING and request.status.missing_signatures:
            own = await approvers.own_signature(client, request)
            objection, changed, may = own.objection, own.notice, own.permissions()
        else:
            may = await approvers.permissions_on(client, request)
    now, wide = datetime.now(UTC), output.output == "wide"
    Screen().print_lines(
        details(request, now, links, objection, changed, old, git, may=may, wide=wide)
    )


@command
async def explain(name: Name, where: ClusterOptions, output: OutputOptions) -> None:
    """Explain what a request still needs, and who can approve it.

    Lists the policies that apply, which of their requirements are met, and anything else that the
    request is waiting for, such as the end of a freeze window.
    """
    from countersign.cli.plugin.output.details import link_fields
    from countersign.cli.plugin.output.explanation import explanation
    from countersign.client import api, approvers, playbooks, policies

    async with where.connect() as client:
        item, now = await client.get(name), datetime.now(UTC)
        request = api.read(item)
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
    Screen().print_lines(explanation(request, found, own, explained.unseen, about))
