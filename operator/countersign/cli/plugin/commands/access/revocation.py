"""Decides which objects a revocation changes, so that only the other grants remain."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.access import accounts
from countersign.cli.plugin.commands.access.grant_options import meanings
from countersign.cli.plugin.commands.access.granted import Granted, role_of
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import ALLOWED_OPERATIONS, allowed_operations, listed
from countersign.operations.grants.grants import is_managed_by_helm
from countersign.operations.model.permissions import operations_on_any_kind
from countersign.operations.model.roles import OBJECTS
from countersign.operations.objects.gitops import GITOPS_MANAGERS
from countersign.operations.objects.managed_fields import entries_of


@dataclass(frozen=True)
class Revocation:
    """The changes that revoke a grant: objects with their new annotations, and those to delete."""

    annotated: tuple[tuple[JsonObject, dict[str, str]], ...]
    deleted: tuple[JsonObject, ...]


def revocation(granted: Granted, names: Collection[str], resources: Collection[str]) -> Revocation:
    """Revoke operations and built-in roles by their ``names``, and granted kinds and objects.

    Raises ``ClientError`` if an object that would have to change is not this command's to change.
    """
    parts = [meanings()[name] for name in names]
    operations = {
        operation.__name__
        for part in parts
        for operation in part.operations
        if operation.role in part.roles  # Not those that come with storage and quotas.
    }
    unbound = {granted.resources[resource] for resource in resources}
    for role in (*part.roles for part in parts):
        if operations.issuperset(granted.operations_of(role)):
            unbound.add(role.cluster_role)
        elif allowed_operations(granted.account) is None:
            raise ClientError(
                f"The account has no list of operations, so revoke the whole role {role.name}."
            )
    deleted = (
        *(binding for binding in granted.bindings if role_of(binding) in unbound),
        *(role for role in granted.cluster_roles if role["metadata"]["name"] in unbound),
    )
    annotated = tuple(_annotated(granted, operations, unbound))
    for live in (*(live for live, _ in annotated), *deleted):
        _check_is_ours(live, granted.namespace)
    return Revocation(annotated, deleted)


def _annotated(
    granted: Granted, revoked: set[str], unbound: set[str]
) -> Iterator[tuple[JsonObject, dict[str, str]]]:
    """Yield each object whose list of operations gets shorter, with its new annotations.

    An operation on any kind stays while it was granted by name, or any kind is granted. Raises
    ``ClientError`` if a revoked operation would stay allowed.
    """
    on_any_kind = {operation.__name__ for operation in operations_on_any_kind()}
    by_name = [name for name in granted.operations_of(OBJECTS) if name not in revoked]
    removed = revoked
    if granted.adds_kinds(granted.bound_roles - unbound):
        removed = revoked - on_any_kind
        is_whole_role = on_any_kind <= revoked and OBJECTS.cluster_role in granted.bound_roles
        if removed != revoked and not is_whole_role:
            raise ClientError(
                f"Nothing was revoked: {', '.join(sorted(revoked - removed))} would stay allowed, "
                "because of storage, quotas, kinds or objects. Revoke those as well."
            )
    elif granted.adds_kinds(unbound):
        removed = revoked | on_any_kind.difference(by_name)
    allowed = allowed_operations(granted.account) or []
    if granted.account is not None and not removed.isdisjoint(allowed):
        left = ", ".join(name for name in allowed if name not in removed)
        yield granted.account, {ALLOWED_OPERATIONS: left}
    if by_name and by_name != granted.operations_of(OBJECTS):
        for binding in granted.bindings:
            if role_of(binding) == OBJECTS.cluster_role:
                yield binding, {accounts.GRANTED_OPERATIONS: ", ".join(by_name)}


def _check_is_ours(live: JsonObject, namespace: str) -> None:
    managers, name = {entry.get("manager") for entry in entries_of(live)}, formats.named(live)
    if is_managed_by_helm(live):
        raise ClientError(
            f"Helm manages {name}, and would grant it again. Nothing was revoked. Remove it from "
            f"the values of the chart, under teams.{namespace}."
        )
    for manager, (program, _) in GITOPS_MANAGERS.items():
        if manager in managers:
            raise ClientError(
                f"{program} manages {name}, and would grant it again. Nothing was revoked. Remove "
                "it from Git."
            )
    if len(listed(live, "subjects")) > 1:
        raise ClientError(
            f"{name} also has other subjects. Nothing was revoked. Remove the account from that "
            "binding, and run this command again."
        )
