"""The command ``setup``, which creates the service accounts and role bindings of a namespace."""

from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from typing import Annotated, Literal, get_args

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.access import accounts
from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.lines import line
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import allowed_operations
from countersign.errors import ApiError
from countersign.schema.resources import (
    GIT_APPROVALS_LABEL,
    INDEX_READER,
    OWN_REQUESTS_ROLE,
    PORT_FORWARD_ROLE,
    SHELL_RISKS,
    SHELL_ROLE,
)
lazy from countersign.cli.plugin.commands.access.grant_options import (
    check_roles,
    read_allow,
    read_resources,
)
lazy from countersign.client.api import Client
lazy from countersign.client.approvers import APPROVER_ROLE
lazy from countersign.client.installation.bindings import index_readers
lazy from countersign.client.installation.ungranted import ungranted_kinds, ungranted_notice
lazy from countersign.operations.grants.grants import Grants, is_managed_by_helm
lazy from countersign.text.suggestions import connection_options

RiskName = Literal["low", "medium", "high", "critical"]
"""The values of ``Risk``, whose module is too slow to import for ``--help``."""


@dataclass(frozen=True)
class AgentOptions:
    """Options for the identity of an agent."""

    agent: Annotated[
        str | None,
        typer.Option(metavar="NAME", help="Create a service account for an AI agent."),
    ] = None
    view: Annotated[
        bool,
        typer.Option(
            "--view", help="With --agent: also let it read the namespace, except for Secrets."
        ),
    ] = False
    save: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE", help="With --agent: also write a kubeconfig for it, valid for a day."
        ),
    ] = None


@dataclass(frozen=True)
class GroupOptions:
    """Options that give roles to groups."""

    proposers: Annotated[
        list[str] | None,
        typer.Option(metavar="GROUP", help="Let this group propose. May be repeated."),
    ] = None
    approvers: Annotated[
        list[str] | None,
        typer.Option(metavar="GROUP", help="Let this group approve. May be repeated."),
    ] = None
    up_to: Annotated[
        RiskName,
        typer.Option(help="With --approvers: the highest risk that they can approve."),
    ] = "medium"
    own_requests: Annotated[
        list[str] | None,
        typer.Option(
            metavar="GROUP",
            help="Let this group approve its own requests with --break-glass, where a policy has "
            "breakGlass.ownRequests. May be repeated.",
        ),
    ] = None
    shells: Annotated[
        list[str] | None,
        typer.Option(
            metavar="GROUP",
            help="Let this group open shells and copy files, without approval or a record, even "
            "if the namespace is protected. May be repeated.",
        ),
    ] = None
    port_forward: Annotated[
        list[str] | None,
        typer.Option(metavar="GROUP", help="Let this group forward ports. May be repeated."),
    ] = None

    @property
    def given(self) -> dict[str, list[str]]:
        """The groups of each option that is set."""
        values = (self.proposers, self.approvers, self.own_requests, self.shells, self.port_forward)
        names = ("--proposers", "--approvers", "--own-requests", "--shells", "--port-forward")
        return {name: groups for name, groups in zip(names, values, strict=True) if groups}

    @property
    def risks(self) -> tuple[str, ...]:
        """The risks that the approvers can approve."""
        every = get_args(RiskName)
        return every[: every.index(self.up_to) + 1]


@dataclass(frozen=True)
class GrantOptions:
    """Options for what approved requests can do."""

    allow: Annotated[
        list[str] | None,
        typer.Option(
            metavar="OPERATIONS",
            help="The operations to allow, separated by commas, for example restart,scale.",
        ),
    ] = None
    allow_kind: Annotated[
        list[str] | None,
        typer.Option(
            metavar="KIND[.GROUP]",
            help="Allow changes to the namespace's objects of these kinds, separated by commas.",
        ),
    ] = None
    allow_object: Annotated[
        list[str] | None,
        typer.Option(
            metavar="KIND/NAME",
            help="Allow changes to these cluster-scoped objects, separated by commas.",
        ),
    ] = None

    @property
    def given(self) -> list[str]:
        """The options that are set."""
        values = (self.allow, self.allow_kind, self.allow_object)
        names = ("--allow", "--allow-kind", "--allow-object")
        return [name for name, value in zip(names, values, strict=True) if value]


@command
async def setup(
    where: ClusterOptions,
    groups: GroupOptions,
    identity: AgentOptions,
    options: GrantOptions,
    *,
    git_approvals: Annotated[
        bool,
        typer.Option(
            "--git-approvals",
            help="Let accounts with all verbs, such as a default Argo CD or Flux, record approvals "
            "from Git in the namespace.",
        ),
    ] = False,
    only_print: Annotated[
        bool, typer.Option("--print", help="Print the YAML instead of applying it.")
    ] = False,
) -> None:
    """Set up a namespace's operations, requesters and approvers.

    \b
      kubectl countersign setup -n shop --allow restart,scale
      kubectl countersign setup -n shop --allow-kind certificates.cert-manager.io
      kubectl countersign setup -n shop --proposers dev
      kubectl countersign setup -n shop --approvers sre --up-to high
      kubectl countersign setup -n shop --shells on-call --port-forward on-call
      kubectl countersign setup -n shop --agent claude --view

    --allow creates the service account countersign-executor, lists the allowed operations in its
    annotation countersign.dev/operations, and binds the built-in ClusterRoles that they need. No
    other operation can be approved in that namespace. Name operations as kubectl does (restart,
    scale, undo, image, cordon), by their type (RollbackRollout), or as all operations of a role:

    \b
      restart-and-scale, rollouts, pods, jobs, exec, objects, flux, argo-cd,
      argo-rollouts, storage, quotas
      nodes  in the whole cluster

    --allow-kind and --allow-object create and bind a ClusterRole for each kind or object. Like
    storage and quotas, they also allow label, annotate, patch, apply and delete, on every kind that
    the account's roles cover. They reject kinds that would let a requester bypass approvals, such
    as Secrets (docs/guides/rbac.md).

    The options for groups create RoleBindings in the namespace. --agent creates a service
    account that can propose there but not approve, and prints the command of its MCP server
    (docs/guides/agents.md). These groups and agents can also read the namespace index, if you can
    bind its Role in countersign-system.

    You can run setup again to add more. --allow limits an account that has no list of operations
    yet. Otherwise, neither setup nor the output of --print removes a permission. To remove one, use
    revoke, or for a group or agent, delete its RoleBindings. Service accounts and bindings that
    other programs manage are left unchanged.

    As with kubectl, you can grant only permissions that you have. In a protected namespace, setup
    also requires the protect verb.
    """
    screen, agent = Screen(), identity.agent
    if agent and (options.given or groups.given):
        other, *_ = (*options.given, *groups.given)
        raise ClientError(f"{other} cannot be combined with --agent. Run setup once for each.")
    if identity.save and only_print:
        raise ClientError("--save cannot be combined with --print.")
    for option, names in groups.given.items():
        if not all(name.strip() for name in names):
            raise ClientError(f"{option} requires the name of a group.")
    if git_approvals and only_print:  # Applying a Namespace could remove its other labels.
        raise ClientError(
            "--git-approvals cannot be combined with --print. Add this label to the manifest of "
            f'the namespace: {GIT_APPROVALS_LABEL}: "true"'
        )
    has_other_task = agent or groups.given or options.given or git_approvals
    allow = read_allow(options.allow or []) if options.allow or not has_other_task else ()
    async with where.connect() as client:
        if git_approvals:
            await accounts.allow_git_approvals(client)
            screen.info(
                f"Accounts with all verbs can record approvals in namespace {client.namespace} "
                "now. Anyone who can make them apply a manifest there can approve any request. "
                f"To end that: kubectl label namespace {client.namespace} {GIT_APPROVALS_LABEL}-"
            )
        if not agent:
            kinds, objects = options.allow_kind or (), options.allow_object or ()
            grants = Grants(allow, await read_resources(client, kinds, objects))
            await _prepare(screen, client, grants, groups, only_print=only_print)
            return
        wanted = accounts.proposer(client.namespace, agent, view=identity.view)
        await _apply(screen, client, wanted, only_print=only_print)
        if only_print:
            return
        if identity.save is not None:
            accounts.save(identity.save, await accounts.credentials(client, agent, where))
            await accounts.warn_if_unusable(screen, identity.save)
        screen.info(_agent_summary(client.namespace, identity))
        command_ = accounts.server_command(where, client.namespace, agent, identity.save)
        screen.print_lines([line(command_)])  # Whole, to be copied.


async def _prepare(
    screen: Screen,
    client: Client,
    grants: Grants,
    groups: GroupOptions,
    *,
    only_print: bool,
) -> None:
    """Allow operations, and let groups propose and approve."""
    namespace, when = client.namespace, "once this is applied" if only_print else "now"
    wanted, summary, live = [], [], None
    if grants.allow or grants.resources:
        check_roles(grants, namespace)
        live = await accounts.existing(client, accounts.executor_path(namespace))
        wanted += accounts.executor(namespace, grants, live)
        await accounts.record_operations(client, wanted, grants, live)
        summary += [_allowed(namespace, wanted[0], when), *_notes(namespace, grants, live)]
    for group in dict.fromkeys(groups.proposers or ()):
        wanted.append(accounts.group_binding(namespace, accounts.PROPOSER, group))
        summary.append(f"Group {group} can propose in namespace {namespace} {when}.")
    for group in dict.fromkeys(groups.approvers or ()):
        wanted += [_approver(namespace, group, risk) for risk in groups.risks]
        risks = ", ".join(groups.risks)
        summary.append(f"Group {group} can approve in namespace {namespace} {when}: {risks} risk.")
        summary += [] if only_print else await _higher_risks(client, group, groups.risks)
    for group in dict.fromkeys(groups.own_requests or ()):
        wanted.append(accounts.group_binding(namespace, OWN_REQUESTS_ROLE, group))
        summary.append(
            f"Group {group} can approve its own requests in namespace {namespace} {when}, if it "
            "can propose and a policy names it in breakGlass, with ownRequests. Any program with a "
            "member's credentials, such as an agent, can do so too."
        )
    for group in dict.fromkeys(groups.shells or ()):
        wanted.append(accounts.group_binding(namespace, SHELL_ROLE, group))
        summary += [f"Group {group} can open shells in namespace {namespace} {when}.", SHELL_RISKS]
    for group in dict.fromkeys(groups.port_forward or ()):
        wanted.append(accounts.group_binding(namespace, PORT_FORWARD_ROLE, group))
        summary.append(f"Group {group} can forward ports in namespace {namespace} {when}.")
    try:
        await _apply(screen, client, wanted, only_print=only_print)
    except accounts.ManagedAccountError as error:
        raise ClientError(f"{error} {_instead(namespace, grants, live)}") from error
    for each in dict.fromkeys(summary):
        screen.info(each)
    if (grants.allow or grants.resources) and not only_print:
        await _name_ungranted_kinds(screen, client)


async def _name_ungranted_kinds(screen: Screen, client: Client) -> None:
    """Otherwise, a team learns of a missing permission during an incident."""
    if kinds := await ungranted_kinds(client, client.namespace):
        screen.info(ungranted_notice(client.namespace, kinds))


def _notes(namespace: str, grants: Grants, account: JsonObject | None) -> list[str]:
    """Return notes on what the grants allow, and on the chart's values if Helm has the account."""
    chart = [grants.chart_advice(namespace)] if is_managed_by_helm(account) else []
    return [*grants.consequences(account), *chart]


def _instead(namespace: str, grants: Grants, account: JsonObject | None) -> str:
    """How to grant something to an account that another program manages."""
    if is_managed_by_helm(account):
        return " ".join(_notes(namespace, grants, account))
    command_ = f"{grants.command(namespace)} --print{connection_options.get()}"
    return f"Add the output of this command to its source: {command_}"


def _approver(namespace: str, group: str, risk: str) -> JsonObject:
    return accounts.group_binding(namespace, f"{APPROVER_ROLE}{risk}", group)


async def _higher_risks(client: Client, group: str, risks: Sequence[str]) -> list[str]:
    """A sentence for each binding of an earlier run that a lower ``--up-to`` leaves in place."""
    found = []
    for risk in get_args(RiskName)[len(risks) :]:
        path = accounts.path_of(_approver(client.namespace, group, risk))
        if await accounts.existing(client, path):
            found.append(
                f"It can still approve {risk} risk. To remove that permission: kubectl delete "
                f"rolebinding {path.name} -n {client.namespace}{connection_options.get()}"
            )
    return found


def _agent_summary(namespace: str, identity: AgentOptions) -> str:
    can = "propose and read" if identity.view else "propose"
    offer = "" if identity.view else " To let it read pods, logs and other objects, add --view."
    return (
        f"{identity.agent} may {can} in namespace {namespace} now.{offer} The command of its MCP "
        "server (docs/guides/agents.md):"
    )


async def _apply(
    screen: Screen, client: Client, wanted: Sequence[JsonObject], *, only_print: bool
) -> None:
    readers = _index_bindings(client.namespace, wanted)
    if only_print:  # The output stays within the team's namespace, unless more is needed.
        is_needed = readers and await _is_index_restricted(client)
        formats.write(screen, "yaml", [*wanted, *(readers if is_needed else ())])
        return
    for body in wanted:
        screen.print(await accounts.apply(client, body))
    try:
        for body in readers:
            screen.print(await accounts.apply(client, body))
    except ApiError as error:
        if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
            raise
        screen.info(
            f"You cannot bind the Role {INDEX_READER}. If the namespace index is restricted, ask "
            "a cluster administrator to repeat this command, so that -A and the inbox work."
        )


def _index_bindings(namespace: str, wanted: Sequence[JsonObject]) -> list[JsonObject]:
    """Return one binding for each group and agent that gets a role."""
    of_users = (accounts.labels_of("group"), accounts.labels_of("agent"))
    subjects = {
        subject["name"]: subject
        for body in wanted
        if body["metadata"]["labels"] in of_users
        for subject in body.get("subjects", ())
    }
    return [accounts.index_binding(namespace, subject) for subject in subjects.values()]


async def _is_index_restricted(client: Client) -> bool:
    subjects = await index_readers(client)
    return subjects is not None and all(s["name"] != "system:authenticated" for s in subjects)


def _allowed(namespace: str, account: JsonObject, when: str) -> str:
    """Return a sentence with all operations that the account allows, including earlier ones."""
    names = allowed_operations(account)
    if names is None:
        return f"Allowed in namespace {namespace} {when}: all that the account's roles permit."
    return (
        f"Allowed in namespace {namespace} {when}: {', '.join(names)}. To forbid one again, use "
        "kubectl countersign revoke."
    )
