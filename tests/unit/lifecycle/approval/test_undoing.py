"""A request that undoes another one: what is checked first, and what the original reports."""

from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.approval_request import ApprovalRequest
from countersign.errors import ApiError
from countersign.operations.model.operation import Operation
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import (
    approved,
    finished,
    operation,
    plan,
    policy,
    request,
    signature,
    signed,
    under,
    workload,
)

BACK = operation(replicas=3)
MANIFEST = Operation.model_validate(
    {
        "type": "Apply",
        "apply": {
            "manifest": "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, "
            "spec: {replicas: 9}}"
        },
    }
)


def scaled(of: ApprovalRequest | None = None, **spec: Any) -> ApprovalRequest:
    """A request that alice, an SRE, approved: scale from 3 replicas to 5."""
    of = of or request(name="scale-web", uid="scale-1", operation=operation(replicas=5), **spec)
    return signed(finished(approved(of, plan(undo=BACK))), signature("alice", groups=("sre",)))


def undoing(*others: ApprovalRequest, **spec: Any) -> ReconcilerHarness:
    """Alice proposes to undo it, which a policy lets her do alone."""
    alice = {"requested_by": "alice", "requester_groups": ["sre"]}
    usual = {"operation": BACK, "undoes": "scale-web", **alice}
    harness = ReconcilerHarness(**(usual | {"verify": {"enabled": False}} | spec))
    alone = policy("night", signatures=1, undoAlone={"within": "1h"})
    harness.policies.circumstances = under(alone)
    harness.cluster.put(workload(replicas=5))
    harness.incident_repository.put(*others)
    return harness


@pytest.mark.parametrize("able", ["alice", "sre"])
async def test_anyone_who_may_still_approve_a_request_undoes_it_alone(able: str) -> None:
    harness = undoing(scaled())
    harness.access.able = {able}
    for _ in range(4):
        await harness.reconcile()
    assert harness.condition("Approved") == "True/AutoApproved", harness.message
    assert harness.request.status.undone_operation == "Scale"
    assert harness.replicas == 3
    undone = await harness.incident_repository.request("shop", "scale-web")
    assert undone is not None
    assert undone.status.undone_by == "restart-web"
    done = harness.request.status.tasks["undo"]
    assert (done.state, done.message) == ("Done", "Request scale-web was marked as undone.")


@pytest.mark.parametrize("groups", [[], ["developers"]], ids=["unknown", "others"])
async def test_the_groups_of_the_earlier_signature_do_not_count(groups: list[str]) -> None:
    harness = undoing(scaled(), requester_groups=groups)
    harness.access.able = {"sre"}
    for _ in range(4):
        await harness.reconcile()
    assert harness.condition("Approved") == "False/SignaturesMissing"


@pytest.mark.parametrize("now", [[], [request(name="scale-web", uid="new")]], ids=["none", "new"])
async def test_an_undo_is_complete_if_its_request_was_deleted_or_replaced(
    now: list[ApprovalRequest],
) -> None:
    harness = undoing(scaled())
    for _ in range(3):
        await harness.reconcile()
    harness.incident_repository.delete("approvalrequests")
    harness.incident_repository.put(*now)
    await harness.reconcile()
    skipped = harness.request.status.tasks["undo"]
    assert (skipped.state, skipped.message) == (
        "Skipped",
        "Request scale-web no longer exists.",
    )


@pytest.mark.parametrize(
    ("others", "spec", "why"),
    [
        ([], {}, "There is no request scale-web in this namespace"),
        ([approved(request(name="scale-web"))], {}, "shop/scale-web has not ended"),
        ([request(name="scale-web", status={"phase": "Denied"})], {}, "This does not undo shop/sc"),
        ([scaled()], {"operation": operation(replicas=9)}, "This does not undo shop/scale-web; "),
        ([scaled()], {"operation": MANIFEST}, "This does not undo shop/scale-web; "),
        (
            [scaled(service_account_name="other")],
            {},
            "shop/scale-web ran as service account other, and this would not",
        ),
    ],
    ids=[
        "it does not exist",
        "it is not over",
        "it did nothing",
        "something else",
        "something else in a manifest",
        "another account",
    ],
)
async def test_nothing_else_is_planned_in_the_name_of_an_undo(
    others: list[ApprovalRequest], spec: dict[str, Any], why: str
) -> None:
    harness = undoing(*others, **spec)
    await harness.reconcile()
    assert harness.condition("Planned") == "False/Invalid"
    assert harness.message.startswith(why)
    assert harness.message.endswith(". Remove spec.undoes to propose it anyway.")


async def test_nothing_is_read_for_a_request_that_undoes_no_other() -> None:
    harness = undoing(scaled(), undoes=None)
    await harness.reconcile()
    assert harness.incident_repository.server.calls == []


async def test_an_undo_needs_approval_while_it_is_unknown_who_may_approve() -> None:
    harness = undoing(scaled())
    harness.access.error = ApiError("connection refused")
    with capture_logs() as logs:
        await harness.reconcile()
    assert harness.condition("Approved") == "False/SignaturesMissing"
    assert "the request that is undone cannot be read" in [line["event"] for line in logs]
