"""Tracks the requests that wait for approvers or for an overdue review, for the metrics.

Only the leader's watch of requests feeds this, so other replicas report nothing. The policy cache
is not used, because it also takes requests from lists. A list can be older than the watch, and
would then bring back a request that has been answered, whose alert would never end.
"""

from collections import Counter
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.telemetry.metrics import WaitLabels
from countersign.timing.clock import Clock


class UnansweredRequests:
    """Holds what the metrics need to know about each request that waits for a user."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._waiting: dict[str, tuple[WaitLabels, datetime]] = {}  # By UID.
        self._overdue: dict[str, str] = {}  # The namespace, by UID.

    def update(self, request: ApprovalRequest) -> None:
        """Replace what is known about a request with its newest version."""
        uid, namespace, status = request.metadata.uid, request.metadata.namespace, request.status
        self.remove(uid)
        if (plan := request.current_plan) is not None and _lacks_approvals(request):
            labels = WaitLabels(namespace, str(status.risk_level), bool(plan.unhealthy))
            # Approvals are for one plan. A request that was approved days ago, and needs a new
            # plan when it is due, has not been waiting for approvers all that time.
            self._waiting[uid] = (labels, plan.planned_at)
        if request.awaits_review and status.review is not None and status.review.overdue:
            self._overdue[uid] = namespace

    def remove(self, uid: str) -> None:
        """Forget a deleted or complete request."""
        self._waiting.pop(uid, None)
        self._overdue.pop(uid, None)

    def longest_waits(self) -> dict[WaitLabels, float]:
        """Return the longest wait for approvers in seconds, for the labels that have one."""
        longest: dict[WaitLabels, float] = {}
        for labels, since in self._waiting.values():
            seconds = (self._clock.now() - since).total_seconds()
            longest[labels] = max(longest.get(labels, 0.0), seconds)
        return longest

    def overdue_reviews(self) -> dict[str, int]:
        """Return the number of overdue reviews in each namespace that has any."""
        return Counter(self._overdue.values())


def _lacks_approvals(request: ApprovalRequest) -> bool:
    """Whether approvers have yet to answer. A request can also be pending with all approvals."""
    can_be_approved = request.phase is Phase.PENDING and not request.spec.dry_run
    return can_be_approved and bool(request.status.missing_signatures)
