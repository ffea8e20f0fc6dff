"""The plan, approval and result of a finished request cannot be changed, even by administrators."""

from typing import Any

import pytest

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.operations.model.change import MAX_PLAN_BYTES
from countersign.operations.model.plan_format import MAX_STEPS
from devcluster import Cluster
from tests.support.cluster.admission import (
    ACTION,
    DIGEST,
    OPERATION,
    OTHER_DIGEST,
    Request,
    accepted,
    create,
    invalid,
    plan_of,
)

pytestmark = pytest.mark.oldest

THEN, LATER = "2026-01-01T00:00:00.000000Z", "2026-01-02T00:00:00.000000Z"
FINAL: dict[str, tuple[Any, Any]] = {
    "plan": (plan_of(DIGEST), {"summary": "Restart deployment/db"}),
    "operation": ("RestartRollout", "Scale"),
    "target": ("Deployment/web", "Deployment/db"),
    "riskLevel": ("high", "low"),
    "undo": (OPERATION, {"target": {"name": "db"}}),
    "undoneOperation": ("Scale", "Patch"),
    "policies": ([{"name": "night", "digest": DIGEST}], [{"name": "day", "digest": DIGEST}]),
    "requiredSignatures": (2, 1),
    "signed": ("1/2", "2/2"),
    "approval": ({"mode": "BreakGlass", "signers": ["alice"]}, {"mode": "Signatures"}),
    "approvedAt": (THEN, LATER),
    "expiresAt": (LATER, THEN),
    "quorumReachedAt": (THEN, LATER),
    "signatureChecks": ([{"signer": "alice", "entry": "a", "result": "Permitted"}], []),
    "attempts": ([{"startedAt": THEN}], [{"startedAt": LATER}]),
    "appliedSteps": ([0], [0, 1]),
    "progress": ({"writer": "a"}, {"writer": "b"}),
    "result": (
        {"durationMilliseconds": 5, "message": "Done.", "changed": True},
        {"changed": False},
    ),
    "denials": ([{"policy": "night", "message": "Not now."}], []),
    "message": ("Done.", "Nothing was done."),
    "temporary": ("DryRun", "Password"),
}
"""Each final field with its value, and a merge patch that changes it."""
LEARNED_LATER = {
    "outcome": {"health": "Unknown", "change": "Overwritten"},
    "overwrittenSteps": [{"step": 0, "at": LATER}],
    "timeline": [],
    "knowledge": {"store": "configmap", "entry": "a", "location": "b"},
    "effects": {"knowledge": {"state": "Done", "since": LATER}},
    "completedOn": "2026-01-02",
    "helped": {"answer": "No", "reason": "Undone", "message": "It was undone.", "at": LATER},
    "hold": {"state": "Expired", "message": "The hold has expired.", "until": LATER},
    "workloads": [{"name": "Deployment shop/web", "ready": 0, "desired": 1}],
    "controllerReports": [
        {"step": 0, "health": "Unknown", "message": "", "since": THEN, "changedAt": LATER}
    ],
    "oldValues": {"state": "Deleted", "until": LATER},
    "memory": {"state": "Expired", "until": LATER},
    "undoneBy": "undo-fix",
    "undoneSteps": [{"step": 0, "by": "undo-fix"}],
    "review": {"state": "Accepted", "dueAt": LATER},
}
ONLY_WHILE_OPEN = {
    "missingSignatures",
    "ignoredSignatures",
    "lifetime",
    "approvers",
    "blocks",
    "expiresBeforeStart",
    "nextAttemptAt",
    "waitingSince",
    "observedUntil",
    "waitingForRequest",
    "ownApproval",
    "policyGroups",
    "observedGeneration",
}
WITH_OWN_RULES = {"uid", "phase", "conditions"}


def condition(kind: str, **other: str) -> dict[str, str]:
    return {"type": kind, "status": "True", "reason": kind, "lastTransitionTime": THEN, **other}


CONDITIONS = [condition(each) for each in ("Planned", "Approved", "Executed", "Finished")]
OUTCOME = {
    "phase": "Succeeded",
    "conditions": CONDITIONS,
    **{field: values[0] for field, values in FINAL.items()},
}


@pytest.fixture
def proposed(cluster: Cluster, namespace: str) -> Request:
    """With ``requestedBy``, which Kubernetes before 1.36 does not fill in."""
    accepted(create(cluster, namespace, "agent", {"action": ACTION, "requestedBy": "agent"}))
    return Request(cluster, namespace, "fix")


@pytest.fixture
def finished(proposed: Request) -> Request:
    accepted(proposed.set_status(**OUTCOME))
    return proposed


@pytest.mark.core
def test_every_status_field_is_known_to_be_final_or_not() -> None:
    fields = {each.alias for each in ApprovalRequestStatus.model_fields.values()}
    assert fields == {*FINAL, *LEARNED_LATER, *ONLY_WHILE_OPEN, *WITH_OWN_RULES}


@pytest.mark.core
def test_an_administrator_cannot_change_or_remove_a_final_field(finished: Request) -> None:
    for field, (_, other) in FINAL.items():
        for value in (other, None):
            said = invalid(finished.set_status(**{field: value}))
            assert f"This request has finished, so status.{field} cannot be changed." in said


@pytest.mark.core
@pytest.mark.parametrize("phase", ["Succeeded", "Failed", "Denied", "Expired", "Cancelled"])
def test_an_approval_cannot_be_added_afterwards(proposed: Request, phase: str) -> None:
    accepted(proposed.set_status(phase=phase))
    assert "status.approval cannot" in invalid(proposed.set_status(approval={"mode": "Automatic"}))


@pytest.mark.core
def test_the_conditions_of_the_outcome_are_final(finished: Request) -> None:
    *others, _ = CONDITIONS
    for conditions in (
        None,
        others,
        [*others, condition("Finished", status="False")],
        [*others, condition("Finished", reason="Other")],
        [*others, condition("Finished", message="Other.")],
        [*others, condition("Finished", lastTransitionTime=LATER)],
        [condition("Finished", lastTransitionTime=LATER), *CONDITIONS],
        [*CONDITIONS, condition("Verified")],
        [*CONDITIONS, condition("Reconciling")],
    ):
        assert "only the conditions Reverted, Recorded, Ready" in invalid(
            finished.set_status(conditions=conditions)
        )


READY = [*CONDITIONS, condition("Ready")]
STALLED = [*CONDITIONS, condition("Ready", status="False"), condition("Stalled")]


@pytest.mark.core
def test_the_readiness_of_a_success_can_follow_its_health(finished: Request) -> None:
    for conditions in (READY, STALLED, READY):
        accepted(finished.set_status(conditions=conditions))


@pytest.mark.core
@pytest.mark.parametrize("phase", ["Failed", "Denied", "Expired", "Cancelled"])
def test_no_other_end_can_be_made_to_pass(proposed: Request, phase: str) -> None:
    accepted(proposed.set_status(phase=phase, conditions=CONDITIONS))
    assert "cannot become Ready" in invalid(proposed.set_status(conditions=READY))
    accepted(proposed.set_status(conditions=STALLED))
    for conditions in (READY, CONDITIONS, [*READY, condition("Stalled")]):
        assert "stays Stalled" in invalid(proposed.set_status(conditions=conditions))


@pytest.mark.core
def test_what_is_learned_later_can_be_written(finished: Request) -> None:
    conditions = [*CONDITIONS[:3], condition("Reverted"), CONDITIONS[3], condition("Recorded")]
    accepted(finished.set_status(conditions=conditions, **LEARNED_LATER))
    finished.labelled("agent")


@pytest.mark.core
def test_the_same_outcome_can_be_written_again_after_a_lost_response(finished: Request) -> None:
    accepted(finished.set_status(**OUTCOME))


def test_the_largest_plan_is_compared_in_full_within_the_cost_limit(proposed: Request) -> None:
    plan = plan_of(OTHER_DIGEST)
    count = MAX_PLAN_BYTES // MAX_STEPS // len('{"field":"f000"},')
    changes = [{"field": f"f{number}"} for number in range(count)]
    plan["steps"] = steps = [{**plan["steps"][0], "allChanges": changes}] * MAX_STEPS
    accepted(proposed.set_status(**{**OUTCOME, "plan": plan}))
    accepted(proposed.set_status(**LEARNED_LATER))
    last = {**steps[-1], "allChanges": [*changes[:-1], {"field": "other"}]}
    answer = proposed.set_status(plan={"steps": [*steps[:-1], last]})
    assert "status.plan cannot be changed" in invalid(answer)


@pytest.mark.core
def test_the_message_changes_only_together_with_the_outcome(proposed: Request) -> None:
    applied = {"health": "Healthy", "change": "Applied"}
    accepted(proposed.set_status(**OUTCOME, outcome=applied))
    assert "status.message cannot" in invalid(proposed.set_status(message="No.", outcome=applied))
    accepted(proposed.set_status(message="Undone.", outcome={"change": "Undone"}))
