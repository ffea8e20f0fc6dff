"""What is known about the hold of a request."""

from datetime import datetime, timedelta

from countersign.api.request.stored import StoredRequest
from countersign.api.tasks import HOLD, pending
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import FUTURE_UID


class HoldFacts(StoredRequest):
    """What it holds, and for how long."""

    @property
    def hold_until(self) -> datetime | None:
        """The deadline of an approved request's hold; None if it has none."""
        plan, approved_at = self.status.plan, self.status.approved_at
        if plan is None or approved_at is None or not plan.safeguards.hold_seconds:
            return None
        return approved_at.replace(microsecond=0) + timedelta(seconds=plan.safeguards.hold_seconds)

    @property
    def may_hold(self) -> bool:
        """Whether the request's hold may currently be in effect on any object.

        ``status.hold`` is written only after the execution. Until then, any started request with a
        hold counts.
        """
        if self.status.hold is not None:
            return self.status.hold.state == "Held"
        return self.hold_until is not None and self.status.progress is not None

    @property
    def holdable_steps(self) -> dict[int, PlanStep]:
        """The first step that patches each existing object, by its index."""
        first: dict[str | None, tuple[int, PlanStep]] = {}
        for index, step in enumerate(self.status.plan.steps if self.status.plan else ()):
            exists = step.target.uid not in (None, FUTURE_UID)
            if exists and step.changes and "patch" in step.operation.verbs:
                first.setdefault(step.target.uid, (index, step))
        return dict(first.values())

    @property
    def hold_error(self) -> str | None:
        """The error of the hold's follow-up task, while the operator retries it; else None."""
        return self.status.tasks[HOLD].message if HOLD in pending(self.status.tasks) else None
