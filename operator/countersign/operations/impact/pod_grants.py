"""Recognizes changes that give pods a power which their security settings do not show."""

import re

from countersign.operations.impact.changed_field import CONTAINERS, ChangedField
from countersign.operations.objects.differences import ABSENT
from countersign.operations.objects.fields import value_at
from countersign.operations.objects.node_access import node_access

_HARMLESS = re.compile(
    r"(app\.kubernetes\.io|countersign\.dev|prometheus\.io|reloader\.stakater\.com)/.+"
    r"|kubectl\.kubernetes\.io/(restartedAt|default-container|last-applied-configuration)"
    r"|kubernetes\.io/(change-cause|description)"
    r"|helm\.sh/.+|argocd\.argoproj\.io/(hook|hook-delete-policy|sync-wave)"
    r"|controller\.kubernetes\.io/pod-deletion-cost"
    r"|cluster-autoscaler\.kubernetes\.io/safe-to-evict|karpenter\.sh/do-not-disrupt"
    # The package ``pods`` compares these profiles.
    r"|container\.apparmor\.security\.beta\.kubernetes\.io/.+"
)
"""docs/reference/risk.md lists the same annotations."""
_RESERVING_TAINT = re.compile(r"node-role\.kubernetes\.io/.+|CriticalAddonsOnly")
"""Distributions keep ordinary pods off their control plane and system nodes with these."""


def is_unknown_annotation(field: ChangedField) -> bool:
    """Whether pods get an annotation that an injector or a cloud may act on.

    Such programs prefix their annotations with a domain.
    """
    if field.after is ABSENT or not field.is_pod_annotation:
        return False
    key = field.path[-1]
    prefix, has_prefix, _ = key.partition("/")
    return bool(has_prefix) and "." in prefix and not _HARMLESS.fullmatch(key)


def has_system_priority(field: ChangedField) -> bool:
    """Kubernetes reserves this prefix for its two highest classes."""
    return field.path[-1] == "priorityClassName" and str(field.after).startswith("system-")


def reaches_reserved_nodes(field: ChangedField) -> bool:
    """Whether pods can newly run on the nodes that the cluster reserves for itself."""
    if field.path[-2:] == ("spec", "nodeName"):  # It bypasses the scheduler's check of taints.
        return field.is_set
    if "tolerations" not in field.names:
        return False
    depth = field.depth_of("tolerations")
    earlier = value_at(field.original, field.path[:depth], None)
    tolerated = set(map(_reserving_taint, earlier)) if isinstance(earlier, list) else set()
    taint = _reserving_taint(field.new_value_at(depth + 1))
    return taint is not None and tolerated.isdisjoint((taint, ""))


def _reserving_taint(toleration: object) -> str | None:
    """Return the key of such a taint if a toleration has it; it is empty for all taints."""
    if not isinstance(toleration, dict):
        return None
    key = str(toleration.get("key") or "")
    return key if not key or _RESERVING_TAINT.fullmatch(key) else None


def control_of_new_command(field: ChangedField) -> str | None:
    """If the field changes what a container runs, return how its pod controls the node; or None."""
    lists = [name for name in field.names if name in CONTAINERS]
    if field.is_new or not lists or not field.changes_any("command", "args"):
        return None
    spec = field.new_value_at(field.depth_of(lists[0]) - 1)
    is_removed = field.is_gone(field.depth_of(lists[0]) + 1)
    ways = node_access(spec) if isinstance(spec, dict) and not is_removed else ()
    return next((access.reason for access in ways if access.controls_node), None)
