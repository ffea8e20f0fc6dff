"""Reads what ``setup`` is asked to allow: operations, built-in roles, kinds and objects."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.targets.live_objects import resource_of
from countersign.cluster.kinds import Resource
from countersign.errors import RejectedError
from countersign.operations.grants.grants import Grants, ResourceGrant
from countersign.operations.grants.limits import why_never, why_not_in
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.permissions import all_roles, operations_on_any_kind
from countersign.operations.model.roles import Role
from countersign.parsing.kinds import find_kind

_OBJECT_NAME = re.compile(r"[a-z0-9]([-a-z0-9.]*[a-z0-9])?")


@dataclass(frozen=True)
class Meaning:
    """The operations that are listed on the account, and the built-in roles that are bound."""

    operations: tuple[type[Operation], ...]
    roles: tuple[Role, ...]


def meanings() -> dict[str, Meaning]:
    """The names that ``--allow`` accepts."""
    named: dict[str, list[type[Operation]]] = {}
    for of in OPERATIONS.values():
        names = {of.__name__.lower(), of.role.name}
        is_built_in = "." not in "".join(of.kinds or ())  # "restart" must not grant Argo's role.
        if of.command is not None and of.command.program == "kubectl" and is_built_in:
            names.add(of.command.verb.split()[-1])
        for name in names:
            named.setdefault(name, []).append(of)
    return {
        name: Meaning(tuple(operations), tuple(dict.fromkeys(of.role for of in operations)))
        for name, operations in named.items()
    } | {
        name: Meaning(operations_on_any_kind(), (role,))
        for name, role in all_roles().items()
        if role.is_for_kinds
    }


def meaning_of(grants: Grants) -> Meaning:
    """All operations and built-in roles of some grants."""
    known = meanings()
    parts = [known[name.lower()] for name in grants.allow]
    operations = [*part.operations for part in parts]
    operations += operations_on_any_kind() if grants.resources else ()
    roles = (*part.roles for part in parts)
    return Meaning(tuple(dict.fromkeys(operations)), tuple(dict.fromkeys(roles)))


def read_allow(values: Sequence[str]) -> tuple[str, ...]:
    """The names in ``--allow``. Raises ``ClientError``."""
    known = meanings()
    names = [word.lower() for word in words_of(values) if word]
    there_are = f"Valid operations and roles: {', '.join(sorted(known))}."
    if not names:
        raise ClientError(f"Specify what to allow, for example --allow restart,scale. {there_are}")
    for name in names:
        if name not in known:
            raise ClientError(f"--allow {name!r}: there is no such operation. {there_are}")
    return tuple(dict.fromkeys(names))


def check_roles(grants: Grants, namespace: str) -> None:
    """Raise ``ClientError`` if a built-in role cannot be bound in this namespace."""
    is_namespaced = any(not role.cluster_wide for role in meaning_of(grants).roles)
    if is_namespaced and (why := why_not_in(namespace)):
        raise ClientError(f"--allow in namespace {namespace}: {why}")


async def read_resources(
    client: Client, kinds: Sequence[str], objects: Sequence[str]
) -> tuple[ResourceGrant, ...]:
    """The grants of ``--allow-kind`` and ``--allow-object``. Raises ``ClientError``."""
    grants = [await _grant(client, "--allow-kind", word, word, None) for word in words_of(kinds)]
    for word in words_of(objects):
        kind, _, name = word.partition("/")
        if not _OBJECT_NAME.fullmatch(name):
            raise ClientError(f"--allow-object {word!r}: write KIND/NAME, for example pv/books.")
        grants.append(await _grant(client, "--allow-object", word, kind, name))
    return tuple(dict.fromkeys(grants))


async def _grant(
    client: Client, option: str, word: str, kind: str, name: str | None
) -> ResourceGrant:
    try:
        resource = await find_resource(client, kind)
    except RejectedError as error:
        raise ClientError(f"{option} {word!r}: {error}") from error
    if why := why_never(resource, name, client.namespace) or _why_unfit(resource, name):
        raise ClientError(f"{option} {word!r}: {why}")
    return ResourceGrant(resource, name)


def _why_unfit(resource: Resource, name: str | None) -> str | None:
    if resource.is_read_only:
        return f"{resource.full_name} cannot be changed."
    if name is None and not resource.namespaced:
        return f"{resource.kind} is cluster-scoped. Use --allow-object {resource.full_name}/NAME."
    if name is not None and resource.namespaced:
        # A ClusterRoleBinding would grant the objects of that name in every namespace.
        return f"{resource.kind} is namespaced. Use --allow-kind {resource.full_name}."
    return None


async def find_resource(client: Client, word: str) -> Resource:
    """The resource with any name that kubectl accepts. Raises ``RejectedError``."""
    kind = find_kind(word)
    if kind is None:
        raise RejectedError("Invalid", "name one kind, without wildcards or a subresource.")
    return await resource_of(client, kind.name, kind.api_version)


def words_of(values: Iterable[str]) -> list[str]:
    return [word.strip() for value in values for word in value.split(",")]
