"""The advice for a permission that the executor service account lacks."""

from __future__ import annotations

from tests.support.fakes.api_server import forbidden
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness


@for_each(("kind", "role"), [("widget", "role"), ("clusterwidget", "clusterrole")])
async def test_the_suggested_role_has_the_scope_of_a_custom_kind(kind: str, role: str) -> None:
    harness = ReconcilerHarness(action=f"kubectl delete {kind} a")
    harness.cluster.faults["get"].append(forbidden())
    await harness.reconcile()
    assert f"kubectl create {role} NAME" in harness.message
