"""The requirement that a plan includes its rollback."""

from pydantic import Field

from countersign.api.approval_request_spec import AT_MOST_AN_HOUR
from countersign.api.duration import Duration
from countersign.operations.model.safeguards import NO_SAFEGUARDS, Safeguards, rollback_after
from countersign.policy.facts import RequestFacts
from countersign.policy.requirement import Requirement


class RequiredRollback(Requirement):
    """Plans include their rollback, whether or not the requester asks for it."""

    rollback_on_failure: bool | None = Field(
        default=None,
        description="If true, the plan includes its rollback, as if the request had set "
        "spec.rollbackOnFailure. Steps that cannot be rolled back are still allowed, but are "
        "never approved automatically. The plan names them.",
    )
    observe_for: Duration | None = Field(
        default=None,
        description="With rollbackOnFailure: the shortest observation period, for example 5m. "
        "The default is 2m, and the maximum is 1h.",
        json_schema_extra=AT_MOST_AN_HOUR,
    )

    def safeguards(self, facts: RequestFacts) -> Safeguards:
        del facts
        return rollback_after(self.observe_for) if self.rollback_on_failure else NO_SAFEGUARDS
