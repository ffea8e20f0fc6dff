"""Reads what the executor service account of a namespace has been granted.

The account and its bindings are the only record, so this also finds the grants of older releases,
of the chart, and of a namespace that was deleted.
"""

from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass

from countersign.cli.plugin.commands.access import accounts
from countersign.client.api import Client
from countersign.client.transport import listing
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import allowed_operations, listed
from countersign.errors import ForbiddenError
from countersign.operations.grants.grants import granted_resource
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.roles import EXECUTOR, OBJECTS, ROLES_FOR_KINDS, Role
from countersign.schema.resources import DEFAULT_NAMESPACE, INDEX_READER

INCOMPLETE = (
    "You may not list ClusterRoles and their bindings, so grants of nodes and of cluster-scoped "
    "objects are unknown."
)


@dataclass(frozen=True)
class Granted:
    """What a namespace's executor service account has been granted.

    ``cluster_roles`` are those that were created for the namespace's kinds and objects.
    """

    namespace: str
    account: JsonObject | None
    bindings: tuple[JsonObject, ...]
    cluster_roles: tuple[JsonObject, ...]
    is_complete: bool

    @property
    def bound_roles(self) -> set[str]:
        return set(map(role_of, self.bindings))

    @property
    def resources(self) -> dict[str, str]:
        """The granted kinds and objects, each with the name of its ClusterRole."""
        names = self.bound_roles | {role["metadata"]["name"] for role in self.cluster_roles}
        resources = ((granted_resource(name, self.namespace), name) for name in sorted(names))
        return {resource: name for resource, name in resources if resource}

    def adds_kinds(self, roles: Collection[str]) -> bool:
        """Whether one of these ClusterRoles comes with all operations that work on any kind."""
        built_in = (role.cluster_role for role in ROLES_FOR_KINDS)
        return not {*built_in, *self.resources.values()}.isdisjoint(roles)

    def operations_of(self, role: Role) -> list[str]:
        """Return the operations for which a built-in role is bound."""
        bindings = [binding for binding in self.bindings if role_of(binding) == role.cluster_role]
        allowed = allowed_operations(self.account)
        names = [name for name, operation in OPERATIONS.items() if operation.role == role]
        if role == OBJECTS and self.adds_kinds(self.bound_roles):
            named = {*accounts.granted_by(binding, names) for binding in bindings}
            names = [name for name in names if name in named]
        return [name for name in names if bindings and (allowed is None or name in allowed)]


def role_of(binding: JsonObject) -> str:
    """Return the name of a binding's ClusterRole, or ``Role/NAME`` for a Role."""
    role = binding["roleRef"]
    return str(role["name"]) if role["kind"] == "ClusterRole" else f"Role/{role['name']}"


async def read_granted(client: Client) -> Granted:
    """Read the executor service account of a namespace, its bindings and its granted roles.

    Raises ``ApiError``. If the user may not list cluster-wide bindings or roles, the result is only
    marked as incomplete.
    """
    namespace = client.namespace
    account, bindings = await gather(
        accounts.existing(client, accounts.executor_path(namespace)),
        _list(client, "RoleBinding", namespace),
    )
    roles: list[JsonObject] | None = None
    with suppress(ForbiddenError):
        bindings += await _list(client, "ClusterRoleBinding")
        roles = await _list(client, "ClusterRole", selector="app.kubernetes.io/component=grant")
    return Granted(
        namespace,
        account,
        tuple(binding for binding in bindings if _binds_executor(binding, namespace)),
        tuple(
            role for role in roles or () if granted_resource(role["metadata"]["name"], namespace)
        ),
        is_complete=roles is not None,
    )


async def orphaned_readers(client: Client) -> list[JsonObject]:
    """Return the team's bindings for the namespace index, if its namespace was deleted."""
    namespace = await accounts.existing(
        client, ObjectPath("v1", "namespaces", None, client.namespace)
    )
    if namespace is not None and "deletionTimestamp" not in namespace["metadata"]:
        return []
    own = tuple(f"{INDEX_READER}:{client.namespace}{separator}" for separator in ":.")
    bindings = await _list(client, "RoleBinding", DEFAULT_NAMESPACE)
    return [binding for binding in bindings if binding["metadata"]["name"].startswith(own)]


def _binds_executor(binding: JsonObject, namespace: str) -> bool:
    default = binding["metadata"].get("namespace")
    return any(
        (subject["kind"], subject.get("namespace") or default, subject["name"])
        == ("ServiceAccount", namespace, EXECUTOR)
        or subject["name"] == f"system:serviceaccount:{namespace}:{EXECUTOR}"
        for subject in listed(binding, "subjects")
    )


async def _list(
    client: Client, kind: str, namespace: str | None = None, selector: str = ""
) -> list[JsonObject]:
    path = ObjectPath("rbac.authorization.k8s.io/v1", f"{kind.lower()}s", namespace)
    call = Call("GET", path.url, query=(("labelSelector", selector),))
    return [
        {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind, **item}
        async for page in listing.pages(client.connection, call, managed_fields=True)
        for item in page
    ]
