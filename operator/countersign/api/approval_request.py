"""The custom resource ApprovalRequest, and whether a request counts as a success."""

from typing import Any

from pydantic import ConfigDict

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.causes import Cause
from countersign.api.conditions import ConditionType
from countersign.api.outcome import Health
from countersign.api.phase import OPEN, Phase
from countersign.api.request.approval import ApprovalFacts
from countersign.api.request.execution import ExecutionFacts
from countersign.api.request.holds import HoldFacts
from countersign.api.request.undo import UndoFacts
from countersign.api.tasks import REVERT_CHECK, pending
from countersign.errors import OUTCOME_UNKNOWN
from countersign.schema.models import rule, schema


def _add_rules(json_schema: dict[str, Any]) -> None:
    """Add the CRD's validation rules that make a decision on a request final."""
    had_phase = "has(oldSelf.status) && has(oldSelf.status.phase)"
    phase = f"({had_phase} ? oldSelf.status.phase : 'Pending')"
    moving = ", ".join(f"'{each}'" for each in OPEN)
    rules = [
        rule(
            f"{phase} == 'Pending' || (has(self.spec.signatures) ? self.spec.signatures : []) == "
            "(has(oldSelf.spec.signatures) ? oldSelf.spec.signatures : [])",
            "This request has been decided, so spec.signatures can no longer be changed.",
        ),
        rule(
            f"{phase} in [{moving}] || self.spec.cancelled == oldSelf.spec.cancelled",
            "This request has finished, so it can no longer be canceled.",
        ),
        rule(
            f"!({phase} in [{moving}]) || has(oldSelf.spec.review) || !has(self.spec.review)",
            "This request has not finished, so it cannot be reviewed yet.",
        ),
        rule(
            # Not on the status itself, whose rules are not evaluated when it is removed.
            f"!({had_phase}) || (has(self.status) && has(self.status.phase))",
            "A decision is final: the phase cannot be removed.",
        ),
    ]
    json_schema.update(schema(validations=rules))


class ApprovalRequest(ApprovalFacts, ExecutionFacts, HoldFacts, UndoFacts):
    """A proposed change to the cluster, which the operator executes once after it is approved."""

    model_config = ConfigDict(json_schema_extra=_add_rules)

    @property
    def successful(self) -> bool:
        """Whether the request succeeded, and was not later found reverted or unhelpful."""
        reverted = self.status.condition(ConditionType.REVERTED)
        return (
            self.phase is Phase.SUCCEEDED and reverted is None and self.why_it_did_not_help is None
        )

    @property
    def ended_failing(self) -> bool:
        """Whether the request's health was Failing when the request ended."""
        return self.status.result is not None and self.status.result.health == Health.FAILING

    @property
    def later_request(self) -> str | None:
        """The name of a later approved request that has replaced this request's changes.

        None if there is no such request, or if this request also went wrong in another way.
        """
        failure = self.progress.failure if self.progress else None
        if failure is not None and (failure.cause != Cause.LATER_REQUEST or failure.roll_back):
            return None
        if self.why_it_did_not_help is not None or (failure is not None and failure.harm):
            return None
        steps = self.status.overwritten_steps
        return next((step.request for step in steps if step.request and not step.is_undo), None)

    @property
    def counts_as_success(self) -> bool:
        """Whether the request counts as a success for incidents, playbooks and knowledge.

        It must be successful, must not have ended failing, and must not have been replaced by a
        later request.
        """
        return self.successful and not self.ended_failing and self.later_request is None

    @property
    def needs_alarm(self) -> bool:
        """Whether the request has ended badly enough that users have to be notified.

        Either its health was Failing, or it failed for a reason other than a later request.
        """
        return self.ended_failing or (self.phase is Phase.FAILED and self.later_request is None)

    @property
    def has_lost_hold(self) -> bool:
        """Whether the request succeeded, but its hold was lost before Git had the change.

        A hold that a user or an undo has ended does not count as lost.
        """
        hold = self.status.hold
        return hold is not None and hold.losses > 0 and self.successful

    @property
    def why_it_did_not_help(self) -> str | None:
        """The message on why the request did not help; None unless that was determined."""
        helped = self.status.helped
        return helped.message if helped is not None and helped.answer == "No" else None

    @property
    def awaits_check(self) -> bool:
        """Whether the follow-up task that checks if the request helped is still pending."""
        return REVERT_CHECK in pending(self.status.tasks)

    @property
    def is_inconclusive(self) -> bool:
        """Whether the request counts as neither a success nor a failure for trust, so far."""
        if self.rollback_outcome is not None:
            return False  # A request that was rolled back has failed, whatever the cause.
        if self.finished_early_by:
            return True  # An approver has decided, not the evidence.
        if self.is_approved_by_requester and self.counts_as_success:
            return True  # Otherwise, one user could earn automatic approvals for everyone.
        if self.later_request is not None or (self.successful and self.ended_failing):
            return True
        if self.status.helped is not None:
            return self.status.helped.answer == "Unknown"
        verified = self.status.condition(ConditionType.VERIFIED)
        is_open = verified is not None and verified.reason in ("Superseded", OUTCOME_UNKNOWN)
        return self.awaits_check or is_open

    def with_status(self, status: ApprovalRequestStatus) -> ApprovalRequest:
        """Return a copy of the request with another status."""
        return self.model_copy(update={"status": status})
