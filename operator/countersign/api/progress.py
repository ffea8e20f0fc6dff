"""``status.progress``: the record of an execution."""

from enum import Enum, auto
from typing import Annotated, Literal

from pydantic import Field

from countersign.api.causes import Cause, Failure
from countersign.api.check_progress import CheckProgress
from countersign.api.command_output import CommandOutput
from countersign.api.signature import USER_NAME_LIMIT
from countersign.api.url_progress import UrlProgress
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.operations.model.change import Change
from countersign.operations.model.checks import MAX_CHECKS, MAX_URL_CHECKS
from countersign.operations.model.first_format import MAX_CHANGES
from countersign.operations.model.plan_format import MAX_NAMES, MAX_STEPS, VALUE_LIMIT
from countersign.operations.model.target import ObjectReference
from countersign.operations.model.workloads import Names, ObjectKeys
from countersign.schema.models import Model, Time
from countersign.schema.object_key import ObjectKey

_OF_VERIFICATION = ("Degraded", "Superseded", "Timeout")
"""By these reasons alone, records of 0.3.0 show that a step failed its verification."""


class RollbackOutcome(Enum):
    """How a rollback has ended."""

    COMPLETE = auto()
    PARTIAL = auto()
    FAILED = auto()


PodSpecs = Annotated[
    dict[ObjectKey, Annotated[str, Field(max_length=64)]],
    Field(
        description="A digest of the pod spec that the request has left, by workload. A workload "
        "with another digest was changed by someone else.",
        json_schema_extra={"maxProperties": 2 * MAX_STEPS},
    ),
]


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


class RolloutReach(Model):
    """How far a rollout has got."""

    updated: int = Field(description="The pods with the change, including starting ones.", ge=0)
    desired: int = Field(description="The number of pods that the workload should have.", ge=0)


class StepProgress(Model):
    """The state of a step, or of its rollback."""

    step: int = Field(description="The index in plan.steps, from 0.", ge=0, le=MAX_STEPS - 1)
    state: Literal["Started", "Applied", "Succeeded", "Failed"] = Field(
        description="Started, Applied (while it is verified), Succeeded or Failed."
    )
    started_at: Time = Field(description="When the step started.")
    changed: bool | None = Field(
        default=None, description="Whether the step changed anything. Absent if that is unknown."
    )
    verified: bool | None = Field(
        default=None,
        description="True if the operator saw the change take effect, and false if the "
        "verification failed.",
    )
    overwritten: bool | None = Field(
        default=None,
        description="True if another writer has since replaced the target or a planned value.",
    )
    left_to_later_request: bool | None = Field(
        default=None,
        description="True if a later approved request has replaced all of the step's values. A "
        "rollback leaves them as they are.",
    )
    message: str | None = Field(default=None, description="The result.", max_length=VALUE_LIMIT)
    retries: int | None = Field(
        default=None, description="How often the step was retried after a transient error.", ge=0
    )
    uid: str | None = Field(
        default=None, description="The UID of the object that the step created.", max_length=64
    )
    copy_uid: str | None = Field(
        default=None,
        description="Identifies the ConfigMap or revision with the values that the step replaced.",
        max_length=64,
    )
    verifying_since: Time | None = Field(
        default=None,
        description="When its verification started, or its rollout last advanced. The timeout "
        "counts from then.",
    )
    updated_pods: int | None = Field(
        default=None, description="The most updated and available pods of its rollout so far.", ge=0
    )
    reached: RolloutReach | None = Field(
        default=None, description="How far its rollout had got when a worse URL ended it."
    )
    waited: int | None = Field(
        default=None, description="How many of the waits after the step have ended.", ge=0
    )
    waiting_since: Time | None = Field(default=None, description="When its current wait started.")
    deleted_pods: Names | None = Field(
        default=None, description="The stuck pods that the step has deleted."
    )
    removed: bool | None = Field(
        default=None, description="True if the pod of a test or a temporary hook has been deleted."
    )
    job_ended: bool | None = Field(
        default=None,
        description="True if the step has created a Job, which has ended. A rollback keeps it.",
    )
    reversal: Reversal | None = Field(default=None, description="For a rollback: what it changes.")

    @property
    def has_ended(self) -> bool:
        """Whether the step has succeeded or failed."""
        return self.state in ("Succeeded", "Failed")

    @property
    def has_done_nothing(self) -> bool:
        """Whether the step has started and is known to have changed nothing."""
        return self.state == "Started" and self.changed is False

    @property
    def may_have_changed(self) -> bool:
        """Whether the step changed something, or it is unknown whether it did."""
        return self.changed is not False


class Improvement(Model):
    """A workload that a failed request has improved, or may still improve."""

    workload: ObjectKey = Field(description="For example, Deployment shop/web.")
    ready_before: int = Field(description="Its ready pods before the request.", ge=0)
    ready: int = Field(description="Its ready pods with the change.", ge=0)
    most_ready: int | None = Field(
        default=None, description="Its ready pods with the change, if it has lost them since.", ge=0
    )
    desired: int = Field(description="The number of pods that it should have.", ge=0)
    kept_steps: tuple[int, ...] = Field(
        default=(),
        description="The indexes of the steps that are not rolled back, because it depends on "
        "them. Empty if they are rolled back anyway.",
        max_length=MAX_STEPS,
    )
    url_check: str | None = Field(
        default=None, description="The URL check for which the steps are kept.", max_length=63
    )


class Recovery(Model):
    """The state of a workload after the rollback."""

    workload: ObjectKey = Field(description="For example, Deployment shop/web.")
    recovered: bool | None = Field(
        default=None,
        description="Whether its rollout is complete and its pods are ready. Absent if that is "
        "unknown.",
    )
    as_before: bool | None = Field(
        default=None,
        description="True if it has not recovered, but is no worse than before the request.",
    )
    message: str | None = Field(
        default=None, description="Why it is not known to have recovered.", max_length=VALUE_LIMIT
    )
    changed_pods: int | None = Field(
        default=None, description="How many of its pods still have the reversed template.", ge=1
    )
    command: str | None = Field(
        default=None,
        description="The command that deletes the pods that keep it from recovering.",
        max_length=VALUE_LIMIT,
    )
    deleted_pods: tuple[str, ...] | None = Field(
        default=None,
        description="The stuck pods that the rollback has deleted.",
        max_length=MAX_NAMES,
        json_schema_extra={"items": {"type": "string", "maxLength": 253}},
    )


class LaterRequestWait(Model):
    """The wait for later requests that have replaced values, and whose rollback restores them."""

    since: Time = Field(description="When the first wait started. All end an hour later.")
    running: Names = Field(default=(), description="The requests that this one waits for.")
    steps: tuple[int, ...] = Field(
        default=(),
        description="The indexes of the steps whose values they have replaced.",
        max_length=MAX_STEPS,
    )
    ended: Names = Field(default=(), description="The requests that it no longer waits for.")


class ExecutionProgress(Model):
    """The record from which an operator continues after a restart."""

    writer: str = Field(description="Identifies the attempt that wrote the record.", max_length=64)
    steps: tuple[StepProgress, ...] = Field(
        default=(), description="The steps that have started, in order.", max_length=MAX_STEPS
    )
    pod_specs: PodSpecs = Field(default={})
    observed_since: Time | None = Field(
        default=None, description="When the last step succeeded and the observation started."
    )
    observed_until: Time | None = Field(
        default=None,
        description="When the observation and the checks are due to end. Absent once they go on "
        "for longer.",
    )
    observation: str | None = Field(
        default=None,
        description="The result of the observation period, once it has ended without a failure.",
        max_length=VALUE_LIMIT,
    )
    kept_by: str | None = Field(
        default=None,
        description="The approver who ended the observation as a success, with spec.keep.",
        max_length=USER_NAME_LIMIT,
    )
    outages: ObjectKeys | None = Field(
        default=None,
        description="The other workloads of the namespace that have lost all their ready pods.",
    )
    checks: tuple[CheckProgress, ...] = Field(
        default=(),
        description="The measurements of each metric check, as in plan.safeguards.checks.",
        max_length=MAX_CHECKS,
    )
    url_checks: tuple[UrlProgress, ...] = Field(
        default=(),
        description="The measurements of each URL check, as in plan.safeguards.urlChecks.",
        max_length=MAX_URL_CHECKS,
    )
    later_requests: LaterRequestWait | None = Field(
        default=None, description="Set once the request has had to wait for a later one."
    )
    restored_request: str | None = Field(
        default=None,
        description="An earlier request whose unproven change the rollback has brought back.",
        max_length=253,
    )
    failure: Failure | None = Field(default=None, description="The first failure.")
    improved: tuple[Improvement, ...] | None = Field(
        default=None,
        description="After a failure with a rollback: the workloads that the change has "
        "helped. Absent until the operator has determined them.",
        max_length=MAX_NAMES,
    )
    rollback: tuple[StepProgress, ...] = Field(
        default=(),
        description="The steps whose rollback has started, last step first.",
        max_length=MAX_STEPS,
    )
    restarts: tuple[StepProgress, ...] | None = Field(
        default=None,
        description="The restarts after the rollback of a ConfigMap, by the step that had started "
        "the pods.",
        max_length=MAX_STEPS,
    )
    recovering_since: Time | None = Field(
        default=None,
        description="When the wait for the workloads after the rollback started. The timeout "
        "counts from then.",
    )
    recovery: tuple[Recovery, ...] | None = Field(
        default=None,
        description="The workloads after the rollback, once the operator has waited for them.",
        max_length=2 * MAX_STEPS,
    )
    output: str | None = Field(
        default=None,
        description="The end of what commands and tests have printed so far. It moves to "
        "status.result.",
        max_length=OUTPUT_LIMIT,
    )
    command: CommandOutput | None = Field(
        default=None,
        description="The last command in a container so far. It moves to status.result.",
    )

    def of_step(self, index: int) -> StepProgress | None:
        """Return the record of the step at an index; None if that step has not started."""
        return next((each for each in self.steps if each.step == index), None)

    def of_rollback(self, index: int) -> StepProgress | None:
        """Return the record of a step's rollback; None if that rollback has not started."""
        return next((each for each in self.rollback if each.step == index), None)

    @property
    def rollback_entries(self) -> tuple[StepProgress, ...]:
        """The records of everything that the rollback has started: reverted steps and restarts."""
        return (*self.rollback, *(self.restarts or ()))

    @property
    def possibly_applied(self) -> tuple[int, ...]:
        """The indexes of the steps that made a change or may have, even if rolled back since."""
        return tuple(
            entry.step for entry in self.steps if entry.may_have_changed and not entry.removed
        )

    @property
    def rolled_back(self) -> tuple[int, ...]:
        """The indexes of the steps whose old values are back, even if the target is unhealthy."""
        restored = (each for each in self.rollback if each.changed or each.state == "Succeeded")
        return tuple(sorted(each.step for each in restored))

    @property
    def in_effect(self) -> tuple[int, ...]:
        """The indexes of the steps that made a change and were not rolled back."""
        changed = (each.step for each in self.steps if each.changed and not each.removed)
        return tuple(each for each in changed if each not in self.rolled_back)

    @property
    def spared_steps(self) -> tuple[int, ...]:
        """The indexes of the steps that the rollback spares, because they have helped."""
        return tuple(sorted({*workload.kept_steps for workload in self.improved or ()}))

    @property
    def ended_jobs(self) -> set[int]:
        """The indexes of the steps whose Job has ended.

        A rollback does not delete such a Job, because that would reverse nothing, and lose its log.
        """
        return {entry.step for entry in self.steps if entry.job_ended}

    @property
    def left_to_later_requests(self) -> set[int]:
        """The indexes of the steps that a rollback skips, as later requests replaced them."""
        return {entry.step for entry in self.steps if entry.left_to_later_request}

    @property
    def awaited_steps(self) -> tuple[int, ...]:
        """The indexes of the steps that a running later request has replaced, and may restore."""
        return self.later_requests.steps if self.later_requests else ()

    @property
    def still_failing_urls(self) -> tuple[UrlProgress, ...]:
        """The URL checks whose result is StillFailing."""
        return tuple(url for url in self.url_checks if url.result == "StillFailing")

    @property
    def has_url_in_doubt(self) -> bool:
        """Whether a URL could not be judged, or too many of its requests have failed."""
        return any(url.is_in_doubt for url in self.url_checks)

    @property
    def has_passed_checks(self) -> bool:
        """Whether there are metric checks, and all have passed."""
        return {check.state for check in self.checks} == {"Passed"}

    @property
    def was_canceled_while_observed(self) -> bool:
        """Whether a user canceled the request during its observation, leaving its changes.

        This is a cancellation without a rollback, and not an early finish with ``--keep``. It is
        False if another writer has overwritten a step.
        """
        failure = self.failure
        is_stopped = failure is not None and failure.may_be(Cause.STOPPED) and not failure.roll_back
        were_steps_complete = failure is not None and failure.step is None
        is_observed = self.observed_since is not None and were_steps_complete
        return is_stopped and is_observed and not self.overwritten

    @property
    def changes_stay_on_purpose(self) -> bool:
        """Whether the changes of a failed request were left in place deliberately.

        Either they have helped, or a user canceled during the observation.
        """
        return self.is_kept_for_helping or self.was_canceled_while_observed

    @property
    def is_kept_for_helping(self) -> bool:
        """Whether a failure leaves steps in place, as pods are better or a metric is no worse."""
        failure, is_as_before = self.failure, any(check.as_before for check in self.checks)
        falls_short = failure and failure.cause == Cause.METRIC_FAILED and not failure.roll_back
        return bool(self.spared_steps or (falls_short and is_as_before))

    @property
    def created(self) -> dict[int, str]:
        """The UIDs of the objects that steps have created, by the index of the step."""
        return {entry.step: entry.uid for entry in self.steps if entry.uid}

    @property
    def overwritten(self) -> tuple[int, ...]:
        """The indexes of the steps whose target or values another writer has since replaced."""
        return tuple(entry.step for entry in self.steps if entry.overwritten)

    def not_restored(self, after: int) -> list[int]:
        """Return the indexes above ``after`` of changed steps that no rollback has written to."""
        restored = {entry.step for entry in self.rollback if entry.changed}
        changed = (entry.step for entry in self.steps if entry.changed)
        return [index for index in changed if index > after and index not in restored]

    @property
    def failed_verification(self) -> bool:
        """Whether the failure is in verifying or observing a change, and not in making it."""
        if self.failure is None:
            return False
        if self.failure.step is None or self.failure.reason in _OF_VERIFICATION:
            return True
        entry = self.of_step(self.failure.step)
        return entry is not None and entry.verified is False

    def has_applied(self, count: int) -> bool:
        """Whether each of the ``count`` steps of the plan has run without an error."""
        applied = [entry for entry in self.steps if entry.state != "Started"]
        return len(applied) == count and (self.failure is None or self.failed_verification)

    @property
    def rollback_outcome(self) -> RollbackOutcome | None:
        """Whether the rollback of an ended request was complete, partial or failed.

        None if no rollback was started. A rollback is complete only if no step is still applied, or
        may be, and no part of it failed. A workload that is worse than before the request counts as
        such a failure.
        """
        if not self.rollback:
            return None
        has_failed_step = any(entry.state != "Succeeded" for entry in self.rollback_entries)
        has_worse_workload = any(
            workload.recovered is False and not workload.as_before
            for workload in self.recovery or ()
        )
        if has_failed_step or has_worse_workload:
            return RollbackOutcome.FAILED
        is_whole = set(self.possibly_applied) <= {*self.rolled_back, *self.left_to_later_requests}
        return RollbackOutcome.COMPLETE if is_whole else RollbackOutcome.PARTIAL
