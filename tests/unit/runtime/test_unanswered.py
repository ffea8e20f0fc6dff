"""The metrics on requests that wait for approvers, and on overdue reviews."""

from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.review import Review, ReviewState, ReviewStatus
from countersign.lifecycle.approval import transitions
from countersign.operations.model.risk import Risk
from countersign.operations.model.workloads import WorkloadState
from countersign.policy.decide import decide
from countersign.policy.decision import Wait
from countersign.runtime.unanswered import UnansweredRequests
from countersign.telemetry.metrics import PrometheusMeter
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    absolute,
    after,
    approved,
    finished,
    plan,
    planned,
    policy,
    request,
    signature,
    signed,
    under,
    with_status,
)
from tests.support.virtual_time import START, FakeClock

WAIT = 'countersign_approval_wait_seconds{{namespace="{}",risk="{}",unhealthy="{}"}} {}.0'
DOWN = (WorkloadState(name="Deployment shop/web", ready=0, desired=3),)


class Metrics:
    """A meter that reports the requests that it is given."""

    def __init__(self, *requests: ApprovalRequest) -> None:
        self.requests, self.meter = UnansweredRequests(FakeClock()), PrometheusMeter()
        self.meter.measure_unanswered(
            waits=self.requests.longest_waits, overdue_reviews=self.requests.overdue_reviews
        )
        for each in requests:
            self.requests.update(each)

    def series(self) -> set[str]:
        names = ("countersign_approval_wait_seconds", "countersign_overdue_reviews")
        return {line for line in self.meter.page().decode().splitlines() if line.startswith(names)}


def waiting(
    seconds: int = 60, risk: Risk = Risk.MEDIUM, *, down: bool = False, **fields: Any
) -> ApprovalRequest:
    """A request that was created a day ago, and whose plan is ``seconds`` old."""
    changes = {"planned_at": after(-seconds), "unhealthy": DOWN if down else None}
    return planned(
        request(created=after(-86400), **fields), plan().model_copy(update=changes), risk
    )


def still_pending(of: ApprovalRequest, **require: Any) -> ApprovalRequest:
    """The request after Alice's approval, which does not start it under this policy."""
    assert of.status.plan is not None
    of = signed(of, signature("alice", plan=of.status.plan.digest))
    wait = decide(of, under(policy(**require)), START)
    assert isinstance(wait, Wait)
    return with_status(of, transitions.waiting(of, wait, START))


def to_review(state: ReviewState, *, overdue: bool, **fields: Any) -> ApprovalRequest:
    ended = finished(approved(request(**fields)))
    review = ReviewStatus(state=state, due_at=START, overdue=overdue)
    return with_status(ended, ended.status.model_copy(update={"review": review}))


def test_the_longest_wait_since_the_plan_is_reported_by_namespace_risk_and_health() -> None:
    metrics = Metrics(
        waiting(60, uid="a"),
        waiting(600, uid="b"),
        waiting(120, uid="c"),
        waiting(30, uid="d", down=True),
        waiting(40, Risk.HIGH, uid="e"),
        waiting(50, uid="f", namespace="mail"),
    )
    assert metrics.series() == {
        WAIT.format("shop", "medium", "false", 600),
        WAIT.format("shop", "medium", "true", 30),
        WAIT.format("shop", "high", "false", 40),
        WAIT.format("mail", "medium", "false", 50),
    }


def test_a_request_with_one_of_two_approvals_still_waits() -> None:
    metrics = Metrics(still_pending(waiting(60), signatures=2))
    assert metrics.series() == {WAIT.format("shop", "medium", "false", 60)}


ANSWERED = {
    "without a plan": request,
    "dry run": lambda: waiting(dry_run=True),
    "scheduled": lambda: still_pending(waiting(not_before=after(3600))),
    "frozen": lambda: still_pending(waiting(), freezeWindows=[absolute(-1, 1)]),
    "stopped": lambda: still_pending(waiting(), suspend=True),
    "approved": approved,
    "finished": finished,
}


@for_each("case", list(ANSWERED))
def test_the_series_disappears_when_a_request_does_not_need_approvers(case: str) -> None:
    metrics = Metrics(waiting())
    assert metrics.series()
    metrics.requests.update(ANSWERED[case]())
    assert metrics.series() == set()


def test_only_open_reviews_that_are_overdue_are_counted() -> None:
    late = to_review(ReviewState.OPEN, overdue=True, uid="a")
    metrics = Metrics(
        late,
        to_review(ReviewState.OPEN, overdue=True, uid="b"),
        to_review(ReviewState.OPEN, overdue=False, uid="c"),
        to_review(ReviewState.ACCEPTED, overdue=True, uid="d"),
        to_review(ReviewState.NOT_REVIEWED, overdue=True, uid="e"),
    )
    assert metrics.series() == {'countersign_overdue_reviews{namespace="shop"} 2.0'}
    spec = late.spec.model_copy(update={"review": Review(reviewer="sam", verdict="Accept")})
    metrics.requests.update(late.model_copy(update={"spec": spec}))
    assert metrics.series() == {'countersign_overdue_reviews{namespace="shop"} 1.0'}


def test_deleted_requests_leave_no_series() -> None:
    metrics = Metrics(waiting(uid="a"), to_review(ReviewState.OPEN, overdue=True, uid="b"))
    assert len(metrics.series()) == 2
    metrics.requests.remove("a")
    metrics.requests.remove("b")
    assert metrics.series() == set()
