"""All decisions on requests without policies."""

import re
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.api.signature import Signature
from countersign.i18n.language import Language
from countersign.lifecycle.approval import transitions
from countersign.operations.model.risk import Risk
from countersign.policy.assessment import assess
from countersign.policy.decide import decide
from countersign.policy.decision import (
    Approve,
    Cancel,
    Deny,
    Done,
    Execute,
    Expire,
    FinishDryRun,
    MakePlan,
    PolicyDecision,
    Record,
    Reject,
    Wait,
)
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    ALONE,
    OLD_DIGEST,
    after,
    approved,
    plan,
    planned,
    request,
    signature,
    signed,
    with_status,
)
from tests.support.virtual_time import START

PLAN = plan()
ALICE = signature("alice", plan=PLAN.digest)
BOB = signature("bob", plan=PLAN.digest)
BOBS_NO = signature("bob", "Deny", plan=PLAN.digest, comment="not on a Friday")
HOUR = timedelta(hours=1)


def in_phase(phase: Phase, *, complete: bool = False) -> ApprovalRequest:
    of, day = approved(), START.date() if complete else None
    return with_status(of, of.status.model_copy(update={"phase": phase, "completed_on": day}))


def stale() -> ApprovalRequest:
    of = approved()
    return with_status(of, transitions.stale(of, "It has changed.", START))


def later(of: ApprovalRequest, *, seconds: float) -> ApprovalRequest:
    delay = timedelta(seconds=seconds)
    return with_status(of, transitions.planning_later(of, "no answer", delay, START))


def without_plan(of: ApprovalRequest) -> ApprovalRequest:
    return with_status(of, of.status.model_copy(update={"plan": None}))


WEEK = 7 * 24 * HOUR


def is_wait(decision: PolicyDecision, reason: str, until: object = None) -> bool:
    return isinstance(decision, Wait) and (decision.reason, decision.until) == (reason, until)


EXACT: dict[str, tuple[ApprovalRequest, PolicyDecision]] = {
    "a new request is planned": (request(), MakePlan(revision=1)),
    "after a stale plan a second is made": (stale(), MakePlan(revision=2)),
    "a new request that is called off is not even planned": (request(cancelled=True), Cancel()),
    "a signed request that is called off is called off": (
        signed(planned(request(cancelled=True), PLAN), ALICE),
        Cancel(),
    ),
    "one No is enough": (
        signed(planned(made=PLAN), BOBS_NO),
        Deny(by="bob", comment="not on a Friday"),
    ),
    "a No wins over a quorum": (
        signed(planned(made=PLAN), ALICE, BOBS_NO),
        Deny(by="bob", comment="not on a Friday"),
    ),
    "a dry run ends with its plan, signed or not": (
        signed(planned(request(dry_run=True), PLAN), ALICE),
        FinishDryRun(),
    ),
    "a dry run is planned first": (request(dry_run=True), MakePlan(revision=1)),
    "an approved request is carried out": (in_phase(Phase.APPROVED), Execute()),
    "an executing request is carried on": (in_phase(Phase.EXECUTING), Execute()),
    "an approved request that was called off too late is carried out": (
        approved(request(cancelled=True)),
        Execute(),
    ),
    "an approved request that is being deleted is carried out": (
        approved(request(deleted=START)),
        Execute(),
    ),
    "a new request that is being deleted is left alone": (request(deleted=START), Done()),
    "a signed request that is being deleted is left alone": (
        signed(planned(request(deleted=START), PLAN), ALICE),
        Done(),
    ),
    **{
        f"a request that is {phase} and complete is done": (in_phase(phase, complete=True), Done())
        for phase in Phase
        if phase.terminal
    },
    **{
        f"what is left of a request that is {phase} is done": (in_phase(phase), Record())
        for phase in Phase
        if phase.terminal
    },
}


@for_each("what", EXACT)
def test_the_request_decides_the_next_step(what: str) -> None:
    of, decision = EXACT[what]
    assert decide(of, ALONE, START) == decision


def test_a_quorum_approves() -> None:
    of = signed(planned(made=PLAN), ALICE)
    decision = decide(of, ALONE, START)
    assert isinstance(decision, Approve)
    assert decision.approval.signers == ("alice",)


def test_a_denial_of_an_old_plan_does_not_count() -> None:
    old_no = signature("bob", "Deny", plan=OLD_DIGEST)
    assert isinstance(decide(signed(planned(made=PLAN), ALICE, old_no), ALONE, START), Approve)


def test_a_plan_that_the_crd_has_dropped_fails_the_request() -> None:
    decision = decide(without_plan(planned()), ALONE, START)
    assert isinstance(decision, Reject)
    assert decision.reason == "SchemaOutdated"
    assert "Apply the manifests" in decision.message


MISSING = {
    "one of one": (Risk.MEDIUM, (), "Waiting for approval (0 of 1)."),
    "two of two": (Risk.HIGH, (), "Waiting for approval (0 of 2)."),
    "one of two": (Risk.HIGH, (ALICE,), "Waiting for approval (1 of 2, approved by alice)."),
}


@for_each("what", MISSING)
def test_the_message_counts_missing_signatures(what: str) -> None:
    risk, signatures, message = MISSING[what]
    decision = decide(signed(planned(made=PLAN, risk=risk), *signatures), ALONE, START)
    assert isinstance(decision, Wait)
    assert (decision.reason, decision.message) == ("SignaturesMissing", message)
    assert decision.until == START + WEEK


def test_a_request_of_unknown_risk_counts_as_critical() -> None:
    of = signed(planned(made=PLAN), ALICE)
    of = with_status(of, of.status.model_copy(update={"risk_level": None}))
    assert is_wait(decide(of, ALONE, START), "SignaturesMissing", START + WEEK)


# --- Times ----------------------------------------------------------------------------------------


def test_a_request_expires_at_its_time_to_the_second_and_not_before() -> None:
    of = signed(planned(request(expires_after="1h"), PLAN), ALICE)
    assert isinstance(decide(of, ALONE, START + HOUR - timedelta(seconds=1)), Approve)
    assert decide(of, ALONE, START + HOUR) == Expire(at=START + HOUR)


def test_a_request_expires_unplanned_as_well() -> None:
    assert decide(request(expires_after="1h"), ALONE, START + HOUR) == Expire(at=START + HOUR)


def test_a_denied_request_that_has_expired_is_expired() -> None:
    of = signed(planned(request(expires_after="1h"), PLAN), BOBS_NO)
    assert decide(of, ALONE, START + HOUR) == Expire(at=START + HOUR)


def test_a_wait_for_signatures_ends_at_the_expiry() -> None:
    of = planned(request(expires_after="1h"), PLAN)
    assert is_wait(decide(of, ALONE, START), "SignaturesMissing", START + HOUR)


def test_the_expiry_counts_from_the_creation() -> None:
    of = request(expires_after="90m", created=START)
    assert assess(of, PLAN, ALONE, START).expires_at == START + 1.5 * HOUR
    assert assess(request(), PLAN, ALONE, START).expires_at == START + WEEK


def test_an_approved_request_waits_for_its_start_time() -> None:
    of = signed(planned(request(not_before=START + HOUR), PLAN), ALICE)
    early = decide(of, ALONE, START)
    assert is_wait(early, "NotBefore", START + HOUR)
    assert isinstance(early, Wait)
    assert "2026-03-01T13:00:00" in early.message
    assert isinstance(decide(of, ALONE, START + HOUR), Approve)


@for_each("approvals", [(), (ALICE,)])
def test_a_request_reports_that_it_expires_before_its_wait_ends(
    approvals: tuple[Signature, ...],
) -> None:
    def message(expires_after: str) -> str:
        of = planned(request(not_before=START + HOUR, expires_after=expires_after), PLAN)
        wait = decide(signed(of, *approvals), ALONE, START)
        assert isinstance(wait, Wait)
        return wait.message

    assert message("1h").endswith(
        "waits until 2026-03-01T13:00:00Z, as its requester has asked. The request expires at "
        "2026-03-01T13:00:00Z and will not run unless this wait ends earlier."
    )
    assert "expires" not in message("61m")
    assert not re.search("waits|expires|approved", Language("zh-TW").translate(message("1h")))


@for_each("approvals", [(), (ALICE,)])
def test_an_expired_request_reports_whether_approvals_were_missing(
    approvals: tuple[Signature, ...],
) -> None:
    of = signed(planned(request(not_before=START + HOUR, expires_after="30m"), PLAN), *approvals)
    expiry = decide(of, ALONE, START + HOUR / 2)
    assert isinstance(expiry, Expire)
    message = transitions.ended_unapproved(of, expiry, expiry.at).message or ""
    assert ("No approval was missing" if approvals else "Not approved before") in message


def test_an_approved_request_expires_before_a_later_not_before() -> None:
    of = signed(planned(request(not_before=START + HOUR, expires_after="30m"), PLAN), ALICE)
    assert is_wait(decide(of, ALONE, START), "NotBefore", START + HOUR / 2)
    assert decide(of, ALONE, START + HOUR / 2) == Expire(at=START + HOUR / 2)


def test_an_unapproved_request_waits_for_approval_before_its_start_time() -> None:
    of = planned(request(not_before=START + HOUR), PLAN)
    assert is_wait(decide(of, ALONE, START), "SignaturesMissing", START + HOUR + WEEK)


def test_a_request_that_could_not_be_planned_is_tried_again_at_its_time_and_not_before() -> None:
    of = later(request(), seconds=30)
    message = "Planning failed, retrying at 2026-03-01T12:00:30Z: no answer"
    assert decide(of, ALONE, after(29)) == Wait("Retrying", message, after(30))
    assert decide(of, ALONE, after(30)) == MakePlan(revision=1)


def test_a_wait_for_a_plan_ends_at_the_expiry() -> None:
    of = later(request(expires_after="10s"), seconds=30)
    assert is_wait(decide(of, ALONE, START), "Retrying", after(10))


def test_a_retried_plan_keeps_its_revision() -> None:
    assert decide(later(stale(), seconds=30), ALONE, after(30)) == MakePlan(revision=2)


# --- The current plan -----------------------------------------------------------------------------


def test_a_stale_plan_is_not_current() -> None:
    assert stale().current_plan is None
    assert planned(made=PLAN).current_plan == PLAN
    assert request().current_plan is None
