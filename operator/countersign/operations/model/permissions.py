"""The permissions that the ClusterRoles of operations contain."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from countersign.cluster.kinds import resource_name
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.roles import ROLES_FOR_KINDS, Role

_READ = ("get", "list", "watch")
_READ_BY_ALL = (
    "pods",
    "services",
    "events",
    "poddisruptionbudgets.policy",
    "horizontalpodautoscalers.autoscaling",
)
"""Every role can list these, for the blast radius and the reasons of failures."""


def operations_on_any_kind() -> tuple[type[Operation], ...]:
    return tuple(operation for operation in OPERATIONS.values() if operation.kinds is None)


def kind_verbs() -> tuple[str, ...]:
    """The verbs of the operations on any kind, which include those of their undo."""
    writes = (*operation.verbs for operation in operations_on_any_kind())
    return tuple(sorted({*_READ, *writes}))


def permissions_on(resources: Iterable[str]) -> dict[str, set[str]]:
    """What the operations on any kind need for these resources."""
    permissions = {name: {"list"} for name in _READ_BY_ALL}
    return permissions | {name: set(kind_verbs()) for name in resources}


def permissions_of(role: Role) -> dict[str, set[str]]:
    """The verbs for each resource, whose name is written like ``deployments.apps``."""
    found = defaultdict(set, permissions_on(map(resource_name, role.kinds)))
    for operation in OPERATIONS.values():
        if operation.role == role:
            for kind in operation.kinds or ():
                found[resource_name(kind)].update(_READ, operation.verbs)
            for verb, _, name in (each.partition(" ") for each in operation.other_permissions):
                found[name].add(verb)
    return found


def rules_of(permissions: Mapping[str, set[str]]) -> list[dict[str, Any]]:
    """The RBAC rules for the verbs of each resource."""
    by_verbs = defaultdict(list)
    for name, verbs in sorted(permissions.items()):
        resource, _, sub = name.partition("/")
        plural, _, group = resource.partition(".")
        by_verbs[group, tuple(sorted(verbs))].append(f"{plural}/{sub}" if sub else plural)
    return [
        {"apiGroups": [group], "resources": resources, "verbs": list(verbs)}
        for (group, verbs), resources in by_verbs.items()
    ]


def manifest(role: Role) -> dict[str, Any]:
    return {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRole",
        "metadata": {
            "name": role.cluster_role,
            "labels": {"app.kubernetes.io/component": "executor"},
        },
        "rules": rules_of(permissions_of(role)),
    }


def all_roles() -> dict[str, Role]:
    """All roles by their names."""
    roles = (*(operation.role for _, operation in sorted(OPERATIONS.items())), *ROLES_FOR_KINDS)
    return {role.name: role for role in roles}
