"""The command ``grants``, which lists what approved requests can do in a namespace."""

from collections.abc import Iterator

from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.lines import Line, field, sentences
from countersign.cli.plugin.output.screen import Screen
from countersign.cluster.objects import allowed_operations
from countersign.schema.resources import SHELL_RISKS
lazy from countersign.cli.plugin.commands.access.granted import (
    INCOMPLETE,
    Granted,
    read_granted,
    role_of,
)
lazy from countersign.client.api import Client
lazy from countersign.client.granted import Grants
lazy from countersign.client.permitted import PermittedReader
lazy from countersign.operations.model.permissions import all_roles


@command
async def grants(where: ClusterOptions) -> None:
    """List what approved requests can do in a namespace.

    \b
      kubectl countersign grants -n shop

    Shows the operations that the service account countersign-executor allows, and the built-in
    roles, kinds and objects that it was granted. To take one back, use revoke. It also lists
    the users and groups that can open shells.

    Other bindings that name the account in the namespace or in the whole cluster are listed as
    Other. Bindings of its groups, and those in other namespaces, are not listed. You need
    permission to list RoleBindings.
    """
    async with where.connect() as client:
        lines = [*grant_lines(await read_granted(client)), *await _shell_lines(client)]
    Screen().print_lines(lines)


async def _shell_lines(client: Client) -> list[Line]:
    """Return a line for each user and group that can open shells despite protection."""
    reader = PermittedReader(client)
    holders = await Grants(reader).shell_holders(client.namespace)
    lines = [*field("Shells", str(holder)) for holder in holders]
    if reader.unseen:
        lines.append(sentences("You may not read all roles, so others may be able to open shells."))
    return [*lines, sentences(SHELL_RISKS)] if holders else lines


def grant_lines(granted: Granted) -> Iterator[Line]:
    """Yield the allowed operations, and then one line for each grant."""
    allowed, bound = allowed_operations(granted.account), granted.bound_roles
    operations = "all that its roles permit" if allowed is None else ", ".join(allowed) or "none"
    if granted.account is None:
        operations = f"none: namespace {granted.namespace} has no executor service account"
    yield from field("Operations", operations)
    roles = {role.cluster_role: role for role in all_roles().values() if role.cluster_role in bound}
    for role in roles.values():
        used_for = ", ".join(granted.operations_of(role))
        yield from field("Role", f"{role.name}, for {used_for}" if used_for else role.name)
    resources = granted.resources
    for resource, name in resources.items():
        text = resource if name in bound else f"{resource} (not bound)"
        yield from field("Object" if "/" in resource else "Kind", text)
    for binding in granted.bindings:
        if (name := role_of(binding)) not in (*roles, *resources.values()):
            yield from field("Other", f"{name}, by {binding['kind']} {binding['metadata']['name']}")
    if not granted.is_complete:
        yield sentences(INCOMPLETE)
