"""``status.progress``: how far a plan with steps, a rollback or checks has come."""

from __future__ import annotations

from typing import Literal

from pydantic import Field

from countersign.api.check_progress import CheckProgress
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.operations.model.change import Change
from countersign.operations.model.checks import MAX_CHECKS
from countersign.operations.model.first_format import MAX_CHANGES
from countersign.operations.model.plan import MAX_STEPS, VALUE_LIMIT
from countersign.operations.model.target import ObjectReference
from countersign.schema.models import Model, Time

StepState = Literal["Started", "Applied", "Succeeded", "Failed"]


class Reversal(Model):
    """What the rollback of a step changes. The operator determines it when the rollback starts."""

    target: ObjectReference = Field(description="The object that is restored.")
    changes: tuple[Change, ...] = Field(
        default=(), description="The fields that are restored.", max_length=MAX_CHANGES
    )
    changes_digest: str | None = Field(
        alias="effect",
        default=None,
        description="SHA-256 digest of all changes in full.",
        max_length=80,
    )


class StepProgress(Model):
    """The state of a step, or of its rollback."""

    step: int = Field(description="The index in plan.steps, from 0.", ge=0, le=MAX_STEPS - 1)
    state: StepState = Field(
        description="Started, Applied (while it is verified), Succeeded or Failed."
    )
    started_at: Time = Field(description="When the step started.")
    changed: bool | None = Field(
        default=None, description="Whether the step changed anything. Absent if that is unknown."
    )
    verified: bool | None = Field(
        default=None, description="True if the operator saw the change take effect."
    )
    message: str | None = Field(default=None, description="The result.", max_length=VALUE_LIMIT)
    retries: int | None = Field(
        default=None, description="How often the step was retried after a transient error.", ge=0
    )
    reversal: Reversal | None = Field(default=None, description="For a rollback: what it changes.")

    @property
    def has_ended(self) -> bool:
        return self.state in ("Succeeded", "Failed")

    @property
    def may_have_changed(self) -> bool:
        return self.changed is not False


class Failure(Model):
    """Why the request fails."""

    reason: str = Field(description="The reason of the condition that reports it.", max_length=64)
    message: str = Field(description="The cause.", max_length=VALUE_LIMIT)
    step: int | None = Field(
        default=None,
        description="The index of the step that failed. Absent if all steps had succeeded.",
        ge=0,
    )
    roll_back: bool = Field(description="Whether the failure triggers the rollback.")


class ExecutionProgress(Model):
    """The record from which an operator continues after a restart."""

    writer: str = Field(description="Identifies the attempt that wrote the record.", max_length=64)
    steps: tuple[StepProgress, ...] = Field(
        default=(), description="The steps that have started, in order.", max_length=MAX_STEPS
    )
    observed_since: Time | None = Field(
        default=None, description="When the last step succeeded and the observation started."
    )
    observation: str | None = Field(
        default=None,
        description="The result of the observation period, once it has ended without a failure.",
        max_length=VALUE_LIMIT,
    )
    checks: tuple[CheckProgress, ...] = Field(
        default=(),
        description="The measurements of each check, in the order of plan.safeguards.checks.",
        max_length=MAX_CHECKS,
    )
    failure: Failure | None = Field(default=None, description="The first failure.")
    rollback: tuple[StepProgress, ...] = Field(
        default=(),
        description="The steps whose rollback has started, last step first.",
        max_length=MAX_STEPS,
    )
    output: str | None = Field(
        default=None,
        description="The end of what commands and Jobs have printed so far.",
        max_length=OUTPUT_LIMIT,
    )

    def of_step(self, index: int) -> StepProgress | None:
        """The state of a step; None if it has not started."""
        return next((each for each in self.steps if each.step == index), None)

    def of_rollback(self, index: int) -> StepProgress | None:
        """The state of a step's rollback; None if it has not started."""
        return next((each for each in self.rollback if each.step == index), None)

    @property
    def rolled_back(self) -> tuple[int, ...]:
        """The steps whose old values are back, whether or not the target is healthy with them."""
        restored = (each for each in self.rollback if each.changed or each.state == "Succeeded")
        return tuple(sorted(each.step for each in restored))

    @property
    def in_effect(self) -> tuple[int, ...]:
        """The steps that made a change and were not rolled back."""
        changed = (each.step for each in self.steps if each.changed)
        return tuple(each for each in changed if each not in self.rolled_back)
