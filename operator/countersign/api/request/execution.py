"""What is known about a request while it runs."""

from dataclasses import replace
from datetime import datetime

from countersign.api.approval_request_spec import Verify, cancelled
from countersign.api.causes import CANCELLATIONS, Cause, response_to
from countersign.api.command_output import CommandOutput
from countersign.api.conditions import ConditionType
from countersign.api.phase import MOVING
from countersign.api.progress import RollbackOutcome
from countersign.api.request.stored import StoredRequest
from countersign.api.step_states import suspension_of
from countersign.cluster.interface import ServiceAccount
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from countersign.timing.stopping import Response


class ExecutionFacts(StoredRequest):
    """Its account, its output, its cancellation and its rollback."""

    @property
    def service_account(self) -> ServiceAccount:
        """The service account that the action runs as, with the operation of its plan."""
        status, name = self.status, self.spec.service_account_name
        operation = status.plan.type if status.plan is not None else ""
        return ServiceAccount(
            self.metadata.namespace, name, operation, status.undone_operation, self.key
        )

    def account_for(self, step: PlanStep, reverse: Operation | None = None) -> ServiceAccount:
        """Return the executor service account, set up to run a step or else its ``reverse``.

        The account carries the type of the operation, which is checked against those that it
        allows.
        """
        operation = step.operation.type
        undone = step.undone_operation or self.status.undone_operation
        if reverse is not None:
            operation, undone = reverse.type, operation
        return replace(self.service_account, operation=operation, undone_operation=undone)

    @property
    def verification(self) -> Verify:
        """The settings of ``spec.verify``, with verification turned on if a policy requires it."""
        plan = self.status.plan
        return self.spec.verify if plan is None else self.spec.verify.under(plan.safeguards)

    @property
    def output(self) -> str:
        """The end of what the request's commands and tests have printed so far."""
        record = self.status.result or self.status.progress
        return (record and record.output) or ""

    @property
    def command_output(self) -> CommandOutput | None:
        """The output and exit code of the request's last command; None until one has ended."""
        record = self.status.result or self.status.progress
        return record.command if record is not None else None

    @property
    def suspension(self) -> str | None:
        """The message on why the running request is paused between steps; None if it is not."""
        return suspension_of(self.status)

    @property
    def trouble(self) -> str | None:
        """A message on the first sign that the running request may fail; None without one."""
        if self.phase not in MOVING:
            return None
        failure = self.progress.failure if self.progress is not None else None
        if failure is not None and not self.is_observed_after_cancellation:
            return failure.message
        return next(filter(None, (workload.trouble for workload in self.status.workloads)), None)

    @property
    def is_observed(self) -> bool:
        """Whether all steps have succeeded, and the request is in its observation period."""
        progress = self.progress if self.phase in MOVING else None
        return bool(progress and progress.observed_since and progress.failure is None)

    @property
    def awaited_request(self) -> str | None:
        """The name of the later request whose end this running request waits for, if any."""
        progress = self.status.progress if self.phase in MOVING else None
        wait = progress.later_requests if progress else None
        return wait.running[0] if wait and wait.running else None

    @property
    def ended_at(self) -> datetime | None:
        """When the request has reached its final phase; None until then."""
        finished = self.status.condition(ConditionType.FINISHED)
        return finished.last_transition_time if finished else None

    @property
    def cancellation(self) -> str:
        """Who canceled the request or finished it early, and why; empty if no one did.

        An example is ``Kept by alice (Looks good.)``.
        """
        spec = self.spec
        if self.finished_early_by:
            return cancelled(spec.cancelled_by, spec.cancel_comment, verb="Kept")
        return spec.cancellation if spec.cancelled else ""

    @property
    def finished_early_by(self) -> str | None:
        """The approver who finished the request early with ``--keep``; None if no one did."""
        return self.status.progress.kept_by if self.status.progress else None

    @property
    def response_to_cancellation(self) -> Response | None:
        """What the request's cancellation does with its changes; None if it is not canceled."""
        spec = self.spec
        if not spec.cancelled:
            return None
        # Admission rejects that too, but a requester must never escape a rollback.
        if spec.keep and spec.cancelled_by and not self.is_proposed_by(spec.cancelled_by):
            return "leave"
        return "roll back" if spec.roll_back else self.response_if_canceled_by(spec.cancelled_by)

    def response_if_canceled_by(self, user: str | None) -> Response:
        """Return what this user's plain cancellation would do with the changes so far.

        A cancellation without a user name is treated as the requester's.
        """
        if (plan := self.status.plan) is None or not plan.has_rollback:
            return "leave"
        is_requester = not user or self.is_proposed_by(user)
        cause = Cause.CANCELED_BY_REQUESTER if is_requester else Cause.STOPPED
        return response_to(cause, plan)

    @property
    def is_observed_after_cancellation(self) -> bool:
        """Whether a plain cancellation is its only failure, and its changes are still observed."""
        failure = self.progress.failure if self.progress and self.phase in MOVING else None
        is_canceled = failure is not None and failure.observe and failure.may_be(*CANCELLATIONS)
        return bool(is_canceled) and not self.is_rolling_back

    @property
    def can_roll_back(self) -> bool:
        """Whether the request is running, and a cancellation can still start its rollback."""
        is_open = self.phase in MOVING and self.response_to_cancellation in (None, "observe")
        return is_open and not self.is_rolling_back and self.has_rollback_left

    @property
    def has_rollback_left(self) -> bool:
        """Whether the plan has a rollback for any step other than Jobs that have ended."""
        plan, ended = self.status.plan, self.progress.ended_jobs if self.progress else ()
        if plan is None or not plan.has_rollback:
            return False
        return not ended or any(s.rollback for at, s in enumerate(plan.steps) if at not in ended)

    @property
    def is_rolling_back(self) -> bool:
        """Whether the request has failed, and its rollback is about to start or is running."""
        progress = self.progress
        if self.phase.terminal or progress is None or progress.failure is None:
            return False
        return progress.failure.roll_back and not self._awaits_choice_of_spared_steps

    @property
    def _awaits_choice_of_spared_steps(self) -> bool:
        """Whether a rollback is due, but the steps that it spares have not been chosen yet."""
        plan, progress = self.status.plan, self.progress
        if plan is None or progress is None or progress.failure is None:
            return False
        return plan.may_spare_steps and progress.failure.roll_back and progress.improved is None

    @property
    def skips_required_rollback(self) -> bool:
        """Whether steps were spared for having helped, although a policy requires a rollback."""
        plan, progress = self.status.plan, self.progress
        return bool(
            plan and plan.safeguards.rollback_required and progress and progress.is_kept_for_helping
        )

    @property
    def rollback_outcome(self) -> RollbackOutcome | None:
        """Whether the request's rollback was complete, partial or failed; None without one."""
        return self.status.progress.rollback_outcome if self.status.progress else None
