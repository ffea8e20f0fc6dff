"""The tool with which agents learn what they may propose."""

from mcp.server.mcpserver import Context
from pydantic import Field

from countersign.client.api import Client
from countersign.client.permitted import PermittedReader
from countersign.client.policies import policies_in
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import allowed_operations
from countersign.mcp.answer import Answer
from countersign.mcp.server import Namespace, Tools
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.roles import EXECUTOR
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.requirements.justification import RequiredLink
from countersign.text.quoting import command_text

_NEXT = "A request that lacks a permission fails with what an administrator has to grant."
_POLICIES_UNKNOWN = (
    "You may not read ApprovalPolicies, so it is unknown whether they list commands or require "
    "links. If you have a ticket, pass it in links. A denial names what is missing."
)


class RequiredArguments(Answer):
    """What a policy requires of a proposal."""

    policy: str
    reason: bool | None = None
    links: tuple[RequiredLink, ...] = ()
    only_if: JsonObject | None = None


class ListedCommands(Answer):
    """The commands that a policy approves in advance."""

    policy: str
    commands: tuple[str, ...]
    only_if: JsonObject | None = None


class AllowedOperations(Answer):
    """What may be proposed in a namespace."""

    operations: list[str] | None = Field(default=None, description="Absent if it is unknown.")
    required: list[RequiredArguments] | None = Field(
        default=None,
        description="The arguments without which a policy denies a proposal that matches onlyIf. "
        "Absent if it is unknown.",
    )
    approved_commands: tuple[ListedCommands, ...] = Field(
        default=(),
        description="Commands for kubectl exec that need no approver, unless another policy "
        "requires one. Add no argument.",
    )
    message: str


class PermissionTools(Tools):
    """The tool that lists allowed operations. Its docstring is the description for agents."""

    async def list_operations(
        self, context: Context, namespace: Namespace = ""
    ) -> AllowedOperations:
        """List the operations that you may propose, the required links, and approved commands."""
        async with self.client(context) as client:
            operations, message = await _operations(client, namespace or client.namespace)
            policies = await policies_in(client, namespace or client.namespace)
            if policies is None:
                return AllowedOperations(
                    operations=operations, message=f"{message} {_POLICIES_UNKNOWN}"
                )
        required = [entry for entry in map(_required, policies) if entry.reason or entry.links]
        listed = tuple(entry for entry in map(_listed, policies) if entry.commands)
        return AllowedOperations(
            operations=operations, required=required, approved_commands=listed, message=message
        )


async def _operations(client: Client, namespace: str) -> tuple[list[str] | None, str]:
    """The allowed operations, or None if they are unknown, and a message about them."""
    path = ObjectPath("v1", "serviceaccounts", namespace, EXECUTOR)
    account = await PermittedReader(client).get(path)
    if account is None:
        return None, f"Unknown: you may not read service account {EXECUTOR}. {_NEXT}"
    if not account:
        return [], f"None: the namespace has no service account {EXECUTOR}. {_NEXT}"
    listed = allowed_operations(account)
    # Only known names, so that the annotation cannot carry text to the agent.
    names = [name for name in sorted(OPERATIONS) if listed is None or name in listed]
    return names, f"RBAC also limits the kinds that these can change. {_NEXT}"


def _required(policy: ParsedPolicy) -> RequiredArguments:
    return RequiredArguments(
        policy=policy.name,
        reason=policy.require.description,
        links=policy.require.links,
        only_if=_conditions(policy),
    )


def _listed(policy: ParsedPolicy) -> ListedCommands:
    commands = tuple(map(command_text, policy.require.approved_commands))
    return ListedCommands(policy=policy.name, commands=commands, only_if=_conditions(policy))


def _conditions(policy: ParsedPolicy) -> JsonObject | None:
    return (policy.match.to_json() if policy.match else None) or None
