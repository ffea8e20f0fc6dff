"""What a request stores, and the facts that all stages need."""

from typing import Annotated

from pydantic import AfterValidator

from countersign.api.approval_request_spec import ApprovalRequestSpec
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.metadata import Metadata
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress
from countersign.api.step_states import Step, progress_of, steps_of
from countersign.api.upgrade import upgraded
from countersign.schema.models import Model


class StoredRequest(Model):
    """The fields of a request."""

    metadata: Metadata
    spec: ApprovalRequestSpec
    status: Annotated[ApprovalRequestStatus, AfterValidator(upgraded)] = ApprovalRequestStatus()

    @property
    def key(self) -> str:
        """The request's ``namespace/name``."""
        return f"{self.metadata.namespace}/{self.metadata.name}"

    @property
    def phase(self) -> Phase:
        """The phase; Pending if the operator has not processed the request yet."""
        return self.status.phase or Phase.PENDING

    @property
    def targets(self) -> str | None:
        """The names of all targets, as in ``Deployment/web, db``. ``status.target`` has one."""
        if (plan := self.status.plan) is None:
            return self.status.target
        first, *others = dict.fromkeys(step.operation.one for step in plan.steps)
        is_one_kind = all(target.kind == first.kind for target in others)
        names = (target.name or "" if is_one_kind else target.short for target in others)
        return ", ".join((first.short, *names))

    @property
    def reports_each_step(self) -> bool:
        """Whether each step has its own verdict. The objects of a plain plan have one together."""
        return self.status.plan is not None and self.status.plan.is_sequence

    @property
    def progress(self) -> ExecutionProgress | None:
        """The record of the request's execution; None until that has started."""
        return progress_of(self.status)

    @property
    def steps(self) -> tuple[Step, ...]:
        """Each step of the plan with its state; empty without a plan."""
        return steps_of(self.status)

    def is_authored_by(self, user: str | None) -> bool:
        """Whether a user is ``spec.author``. Git and identity providers differ in their case."""
        return bool(user) and str(user).lower() == (self.spec.author or "").lower()

    def is_proposed_by(self, user: str) -> bool:
        """Whether a user is the requester, or created the request on the requester's behalf."""
        return user in (self.spec.requested_by, self.spec.submitted_by)
