"""What is known about the decision on a request."""

from countersign.api.approval_request_status import Block
from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.api.request.stored import StoredRequest
from countersign.api.review import Review, ReviewState
from countersign.api.signature import CheckResult, Signature
from countersign.operations.impact.stops import only_stops_workloads
from countersign.operations.model.plan import Plan
from countersign.schema.resources import permission_to_approve


class ApprovalFacts(StoredRequest):
    """Its plan, its signatures and its review."""

    @property
    def blocks(self) -> tuple[Block, ...]:
        """The emergency stops and freeze windows that hold up the pending request.

        The result is empty unless the request waits with a current plan.
        """
        is_waiting = self.phase is Phase.PENDING and self.current_plan is not None
        return self.status.blocks if is_waiting else ()

    @property
    def is_copy(self) -> bool:
        """Whether the request is a copy of an earlier one, for example from a backup.

        Admission rejects the status of another request, and an approval that names a plan before
        there is one. So a request with either was stored without admission. One that has a review
        before it has finished was created with it. Annotations and labels count only until the
        request is planned, because users can edit them.
        """
        if self.status.uid not in (None, self.metadata.uid):
            return True
        if self.spec.review is not None and not self.phase.terminal:
            return True
        names_a_plan = any(entry.plan for entry in self.spec.signatures)
        return self.status.plan is None and (names_a_plan or self.metadata.is_copy)

    @property
    def current_plan(self) -> Plan | None:
        """The plan that can be approved; None if there is none or if it is stale."""
        planned = self.status.condition(ConditionType.PLANNED)
        return self.status.plan if planned is not None and planned.status == "True" else None

    @property
    def denied_by_policy(self) -> bool:
        """Whether the request was denied by a policy, and not by an approver."""
        last = [(each.type, each.actor_role) for each in self.status.timeline[-1:]]
        return self.phase is Phase.DENIED and last == [("decide", "policy")]

    @property
    def needs_comment(self) -> bool:
        """Whether a policy ignores the missing approvals unless they have a comment."""
        return any(missing.comment for missing in self.status.missing_signatures)

    @property
    def has_default_reason(self) -> bool:
        """Whether it is an undo whose requester has given no reason of their own."""
        spec = self.spec
        return spec.description.startswith(f"Undoes {self.metadata.namespace}/{spec.undoes}.")

    @property
    def is_listed_command(self) -> bool:
        """Whether the request was approved because ``approvedCommands`` lists its commands."""
        return bool(self.status.approval and self.status.approval.listed_command)

    @property
    def is_approved_by_requester(self) -> bool:
        """Whether the requester has approved the request alone, with break-glass."""
        return bool(self.status.approval and self.status.approval.own_request)

    @property
    def has_planned_downtime(self) -> bool:
        """Whether it only stops workloads, so that a URL that goes down triggers no rollback.

        Only an approver can agree to that. A requester who decides alone does not lift URL checks.
        """
        plan = self.status.plan
        if plan is None or not only_stops_workloads(plan.steps):
            return False
        return not (self.is_approved_by_requester and plan.safeguards.url_checks)

    @property
    def awaits_review(self) -> bool:
        """Whether the request has ended, and its break-glass approval can still be reviewed."""
        review = self.status.review
        return review is not None and review.state is ReviewState.OPEN and not self.spec.review

    @property
    def review(self) -> Review | None:
        """The review, if the operator has counted it."""
        state = self.status.review.state if self.status.review else None
        return self.spec.review if state in (ReviewState.ACCEPTED, ReviewState.OBJECTED) else None

    def why_ignored(self, entry: Signature) -> str | None:
        """Return why a signature does not count for the current plan.

        Returns None if the signature counts, or if the request has no current plan.
        """
        if (plan := self.current_plan) is None:
            return None
        ignored = self.status.ignored_signatures if self.phase is Phase.PENDING else ()
        reasons = (own.why for own in ignored if own.signer == entry.signer)
        return entry.why_not_for(plan) or next(reasons, None)

    @property
    def uncounted_denial(self) -> Signature | None:
        """A denial of the present plan, which ends the request once the operator sees it."""
        if self.phase is not Phase.PENDING or self.current_plan is None:
            return None
        denials = (entry for entry in self.spec.signatures if entry.decision == "Deny")
        return next((entry for entry in denials if self.why_ignored(entry) is None), None)

    def check_of(self, entry: Signature) -> CheckResult | None:
        """Return the result of the operator's check of an approval; None if there was none."""
        checks = (each for each in self.status.signature_checks if each.signer == entry.signer)
        return next((each.result for each in checks if each.entry == entry.checksum), None)

    def permission(self, verb: str) -> dict[str, str]:
        """Return the permission to ``approve`` or ``relay`` this request, for an access review."""
        about, risk = self.metadata, self.status.risk_level or "critical"
        return permission_to_approve(risk, about.namespace, verb) | {"name": about.name}
