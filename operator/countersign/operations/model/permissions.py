"""The permissions that the ClusterRoles of operations contain."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from countersign.cluster.kinds import resource_name
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.roles import Role

_READ = ("get", "list", "watch")
_READ_BY_ALL = (
    "pods",
    "services",
    "events",
    "poddisruptionbudgets.policy",
    "horizontalpodautoscalers.autoscaling",
)
"""Every role can list these, for the blast radius and the reasons of failures."""
COMMON_KINDS = (
    *("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod", "Job", "CronJob"),
    *("ConfigMap", "Service", "Ingress", "NetworkPolicy"),
    *("PodDisruptionBudget", "HorizontalPodAutoscaler"),
)
"""The kinds that a role covers for operations on any kind: no Secrets, roles or volumes."""


def permissions_of(role: Role) -> dict[str, set[str]]:
    """The verbs for each resource, whose name is written like ``deployments.apps``."""
    found = defaultdict(set, {name: {"list"} for name in _READ_BY_ALL})
    for operation in OPERATIONS.values():
        if operation.role == role:
            for kind in operation.kinds or COMMON_KINDS:
                found[resource_name(kind)].update(_READ, operation.verbs)
            for verb, _, name in (each.partition(" ") for each in operation.other_permissions):
                found[name].add(verb)
    return found


def manifest(role: Role) -> dict[str, Any]:
    by_verbs = defaultdict(list)
    for name, verbs in sorted(permissions_of(role).items()):
        resource, _, sub = name.partition("/")
        plural, _, group = resource.partition(".")
        by_verbs[group, tuple(sorted(verbs))].append(f"{plural}/{sub}" if sub else plural)
    return {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRole",
        "metadata": {
            "name": role.cluster_role,
            "labels": {"app.kubernetes.io/component": "executor"},
        },
        "rules": [
            {"apiGroups": [group], "resources": resources, "verbs": list(verbs)}
            for (group, verbs), resources in by_verbs.items()
        ],
    }


def all_roles() -> dict[str, Role]:
    """All roles by their names."""
    return {each.role.name: each.role for _, each in sorted(OPERATIONS.items())}
