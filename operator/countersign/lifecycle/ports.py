"""What planning, approval and execution need from the rest of the operator.

They call these interfaces, so that they import nothing from incidents, notifications or stores.
"""

from datetime import date
from typing import Protocol

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.events import EventDraft
from countersign.operations.model.plan import Plan
from countersign.policy.requirement import TrustScore


class Followups(Protocol):
    """Records and announces what happens to requests. It cannot change their outcome."""

    def remind(self, request: ApprovalRequest) -> None:
        """Remind the approvers of a pending request, if a reminder is due."""

    def after_rejection(self, request: ApprovalRequest) -> ApprovalRequestStatus:
        """Return the status of a request that could not be planned, with a task to record it."""

    async def after_execution(
        self, request: ApprovalRequest, *events: EventDraft
    ) -> ApprovalRequestStatus:
        """Record an ended request, post its Events, and return its status with its tasks."""


class RequestReader(Protocol):
    """Reads other requests. Its methods raise ``ApiError``."""

    async def request(self, namespace: str, name: str) -> ApprovalRequest | None:
        """Read a request; None if it does not exist or is invalid."""

    async def incomplete_requests(self, namespace: str) -> list[ApprovalRequest]:
        """List the requests that have not ended, or that still have follow-up tasks."""

    async def completed_requests(self, namespace: str, day: date) -> list[ApprovalRequest]:
        """List the requests that became complete on a day, in UTC."""

    async def setbacks_for(self, namespace: str, plan: Plan) -> list[ApprovalRequest]:
        """List the requests with setbacks with which a plan has to be compared."""

    async def request_names(self, namespace: str) -> dict[str, str]:
        """Return the names of all requests, by their UIDs."""

    async def is_checked_by(self, policy: str, request: ApprovalRequest) -> bool:
        """Whether an admission policy has been in effect since the request was created."""


class TrustSource(Protocol):
    """Knows how often the same change has succeeded before."""

    async def look_up(self, request: ApprovalRequest, plan: Plan) -> TrustScore:
        """Return a plan's trust score, which is unknown if the history cannot be read."""
