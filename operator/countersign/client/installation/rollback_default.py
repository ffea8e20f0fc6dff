"""Finds the namespaces in which a failed change stays, because no policy requires a rollback."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.match import NamespaceLabels
from countersign.schema.resources import API_VERSION


def without_rollback(
    policies: Sequence[ParsedPolicy], labels: NamespaceLabels, namespaces: Iterable[str]
) -> tuple[str, ...]:
    """Return the namespaces in which no policy can require a rollback of any request."""
    selectors = [each.namespace_selector for each in policies if each.require.rollback_on_failure]
    return tuple(
        name
        for name in namespaces
        if all(labels.selected(selector, name) is False for selector in selectors)
    )


def rollback_policy(namespace: str) -> list[str]:
    """Return the lines of the shortest policy that requires a rollback in a namespace."""
    return [
        f"apiVersion: {API_VERSION}",
        "kind: ApprovalPolicy",
        f"metadata: {{name: {namespace}-rollback}}",
        "spec:",
        "  match:",
        "    namespaceSelector:",
        f'      matchLabels: {{kubernetes.io/metadata.name: "{namespace}"}}',
        "  require: {rollbackOnFailure: true}",
    ]


def advice(namespaces: str) -> str:
    """Return the sentences that precede ``rollback_policy``. ``namespaces`` are their names."""
    return (
        f"No policy requires a rollback in namespace {namespaces}, so a failed change stays, "
        "unless its request has rollbackOnFailure. To roll back by default, apply such a policy:"
    )
