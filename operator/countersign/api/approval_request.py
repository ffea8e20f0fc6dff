"""The custom resource ApprovalRequest."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from pydantic import ConfigDict, Field

from countersign.api.approval_request_spec import ApprovalRequestSpec, Verify
from countersign.api.approval_request_status import ApprovalRequestStatus, Block
from countersign.api.causes import Cause, response_to
from countersign.api.command_output import CommandOutput
from countersign.api.conditions import ConditionType
from countersign.api.metadata import Metadata
from countersign.api.outcome import Health
from countersign.api.phase import MOVING, OPEN, Phase
from countersign.api.progress import ExecutionProgress, RollbackOutcome
from countersign.api.signature import Signature
from countersign.api.step_states import Step, progress_of, steps_of, suspension_of
from countersign.api.tasks import HOLD, REVERT_CHECK, pending
from countersign.cluster.interface import ServiceAccount
from countersign.errors import OUTCOME_UNKNOWN
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.reverse.dependencies import is_created, restarts, reversible
from countersign.schema.models import Model, rule, schema
from countersign.schema.resources import permission_to_approve


def _add_rules(json_schema: dict[str, Any]) -> None:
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
            # Not on the status itself, whose rules are not evaluated when it is removed.
            f"!({had_phase}) || (has(self.status) && has(self.status.phase))",
            "A decision is final: the phase cannot be removed.",
        ),
    ]
    json_schema.update(schema(validations=rules))


class ApprovalRequest(Model):
    """A proposed change to the cluster, which the operator executes once after it is approved."""

    model_config = ConfigDict(json_schema_extra=_add_rules)

    metadata: Metadata
    spec: ApprovalRequestSpec
    status: ApprovalRequestStatus = Field(default=ApprovalRequestStatus())

    @property
    def key(self) -> str:
        """``namespace/name``."""
        return f"{self.metadata.namespace}/{self.metadata.name}"

    @property
    def blocks(self) -> tuple[Block, ...]:
        """The recorded blocks while the plan waits. An older operator does not clear them."""
        is_waiting = self.phase is Phase.PENDING and self.current_plan is not None
        return self.status.blocks if is_waiting else ()

    @property
    def is_restored(self) -> bool:
        """Whether this is a copy of an earlier request, for example from a backup.

        Admission rejects another request's status, and an approval that names a plan before there
        is one, so these were stored without it. Metadata counts only until the request is planned,
        because users can edit it.
        """
        if self.status.uid not in (None, self.metadata.uid):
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
        """Whether a policy has denied it, and not an approver."""
        last = [(each.type, each.actor_role) for each in self.status.timeline[-1:]]
        return self.phase is Phase.DENIED and last == [("decide", "policy")]

    @property
    def is_listed_command(self) -> bool:
        """Whether it was approved because policies list its commands."""
        return bool(self.status.approval and self.status.approval.listed_command)

    @property
    def output(self) -> str:
        """The end of what its commands and Jobs have printed so far."""
        record = self.status.result or self.status.progress
        return (record and record.output) or ""

    @property
    def command_output(self) -> CommandOutput | None:
        """The output of its last command in a container; None until one has ended."""
        record = self.status.result or self.status.progress
        return record.command if record is not None else None

    def why_ignored(self, entry: Signature) -> str | None:
        """Why an entry does not count for the current plan; None if it does or there is none."""
        if (plan := self.current_plan) is None:
            return None
        ignored = self.status.ignored_signatures if self.phase is Phase.PENDING else ()
        reasons = (own.why for own in ignored if own.signer == entry.signer)
        return entry.why_not_for(plan) or next(reasons, None)

    def is_proposed_by(self, user: str) -> bool:
        """Whether a user is the requester, or created the request on the requester's behalf."""
        return user in (self.spec.requested_by, self.spec.submitted_by)

    @property
    def service_account(self) -> ServiceAccount:
        """The service account that the action runs as, with the operation of its plan."""
        status, name = self.status, self.spec.service_account_name
        operation = status.plan.type if status.plan is not None else ""
        return ServiceAccount(
            self.metadata.namespace, name, operation, status.undone_operation, self.key
        )

    def account_for(self, step: PlanStep, reverse: Operation | None = None) -> ServiceAccount:
        """The service account, with the operation of a step or with one of its rollback."""
        operation = step.operation.type
        undone = step.undone_operation or self.status.undone_operation
        if reverse is not None:
            operation, undone = reverse.type, operation
        return replace(self.service_account, operation=operation, undone_operation=undone)

    @property
    def hold_until(self) -> datetime | None:
        """The deadline of an approved request's hold; None if it has none."""
        plan, approved_at = self.status.plan, self.status.approved_at
        if plan is None or approved_at is None or not plan.safeguards.hold_seconds:
            return None
        return approved_at.replace(microsecond=0) + timedelta(seconds=plan.safeguards.hold_seconds)

    @property
    def may_hold(self) -> bool:
        """Whether objects can have its marks. ``status.hold`` is written after the execution."""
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
        """Why the operator has failed to read or to end the hold, if it is still trying."""
        return self.status.tasks[HOLD].message if HOLD in pending(self.status.tasks) else None

    def rolls_back_if_canceled_by(self, user: str | None) -> bool:
        """Whether a policy makes this user's cancellation run the rollback.

        A cancellation without a name can be the requester's.
        """
        if (plan := self.status.plan) is None or not plan.has_rollback:
            return False
        is_requester = not user or self.is_proposed_by(user)
        cause = Cause.CANCELED_BY_REQUESTER if is_requester else Cause.STOPPED
        return response_to(cause, plan.safeguards) == "roll back"

    @property
    def can_roll_back(self) -> bool:
        """Whether it runs, and a cancellation can still start its rollback."""
        is_running = self.phase in MOVING and not self.spec.cancelled
        return is_running and not self.is_rolling_back and self.has_rollback_left

    @property
    def has_rollback_left(self) -> bool:
        """Whether its plan has a rollback for more than Jobs that have ended."""
        plan, ended = self.status.plan, self.progress.ended_jobs if self.progress else ()
        if plan is None or not plan.has_rollback:
            return False
        return not ended or any(s.rollback for at, s in enumerate(plan.steps) if at not in ended)

    @property
    def is_observed(self) -> bool:
        """Whether all its steps have succeeded, and it is waiting to see whether that lasts."""
        progress = self.progress if self.phase in MOVING else None
        return bool(progress and progress.observed_since and progress.failure is None)

    @property
    def kept_by(self) -> str | None:
        """The approver who ended its observation as a success, if any."""
        return self.status.progress.kept_by if self.status.progress else None

    @property
    def cancellation(self) -> str:
        """Who canceled or kept it, and why, as in ``Kept by alice (Looks good.)``; or empty."""
        text = self.spec.cancellation if self.spec.cancelled else ""
        return text.replace("Cancelled", "Kept", 1) if self.kept_by else text

    @property
    def is_rolling_back(self) -> bool:
        """Whether it has failed, and its rollback is about to start or is running."""
        progress = self.progress
        if self.phase.terminal or progress is None or progress.failure is None:
            return False
        return progress.failure.roll_back and not self._awaits_choice_of_spared_steps

    @property
    def _awaits_choice_of_spared_steps(self) -> bool:
        """Whether it has failed, and it is still open whether its change stays."""
        plan, progress = self.status.plan, self.progress
        if plan is None or progress is None or progress.failure is None:
            return False
        return plan.may_spare_steps and progress.failure.roll_back and progress.improved is None

    @property
    def skips_required_rollback(self) -> bool:
        """Whether a change stays because it has helped, although a policy requires its rollback."""
        plan, progress = self.status.plan, self.progress
        return bool(
            plan and plan.safeguards.rollback_required and progress and progress.spared_steps
        )

    @property
    def trouble(self) -> str | None:
        """The first sign that a running request may fail; None if there is none."""
        if self.phase not in MOVING:
            return None
        if self.progress is not None and self.progress.failure is not None:
            return self.progress.failure.message
        return next(filter(None, (workload.trouble for workload in self.status.workloads)), None)

    @property
    def cancel_rolls_back(self) -> bool:
        """Whether it is canceled in a way that runs its rollback."""
        spec = self.spec
        return spec.cancelled and (
            bool(spec.roll_back) or self.rolls_back_if_canceled_by(spec.cancelled_by)
        )

    @property
    def is_single_action(self) -> bool:
        """Whether it has neither ``spec.steps`` nor safeguards. It can have several objects."""
        return self.status.plan is None or not self.status.plan.is_sequence

    @property
    def progress(self) -> ExecutionProgress | None:
        """The record of its execution; None until that has started."""
        return progress_of(self.status)

    @property
    def verification(self) -> Verify:
        """``spec.verify``, unless a policy requires the verification that it turns off."""
        plan = self.status.plan
        return self.spec.verify if plan is None else self.spec.verify.under(plan.safeguards)

    @property
    def steps(self) -> tuple[Step, ...]:
        """Each step of the plan with its state; empty without a plan."""
        return steps_of(self.status)

    @property
    def suspension(self) -> str | None:
        """The policy for which it waits between two steps, in a sentence; None if it does not."""
        return suspension_of(self.status)

    @property
    def rollback_outcome(self) -> RollbackOutcome | None:
        """How its rollback has ended; None if there was none."""
        return self.status.progress.rollback_outcome if self.status.progress else None

    @property
    def changed_steps(self) -> tuple[Step, ...]:
        """The steps whose changes it has left behind; none before it has ended."""
        if not self.phase.terminal or (progress := self.progress) is None:
            return ()
        in_effect = progress.in_effect
        return tuple(step for step in self.steps if step.index in in_effect)

    @property
    def undoable_steps(self) -> tuple[Step, ...]:
        """The changed steps that can be undone, even if they have been; last step first."""
        changed = {step.index: step for step in self.changed_steps}
        plan = self.status.plan
        return tuple(changed[index] for index in reversible(plan, changed)) if plan else ()

    def undo_of(self, steps: Sequence[Step]) -> list[tuple[Step, Operation]]:
        """The operations that undo some of ``undoable_steps``, in order, each with its step."""
        undoing: list[tuple[Step, Operation]] = []
        for step in steps:
            undo = step.planned.undo
            is_repeated = is_created(step.planned) and any(undo == pair[1] for pair in undoing)
            undoing += [(step, undo)] if undo is not None and not is_repeated else []
        if (plan := self.status.plan) is not None:
            changed = {step.index: step for step in self.changed_steps}
            needed = restarts(plan, changed, [step.index for step in steps])
            undoing += ((changed[index], restart) for index, restart in needed.items())
        return [(step, undo.in_namespace(self.metadata.namespace)) for step, undo in undoing]

    @property
    def left_to_undo(self) -> tuple[Step, ...]:
        """The ``undoable_steps`` that no request has undone."""
        return tuple(step for step in self.undoable_steps if step.state != "Undone")

    @property
    def has_expired_undo(self) -> bool:
        """Whether its undo needs saved values that have expired."""
        saved = self.status.old_values
        if saved is None or (saved.state == "Kept" and not saved.error):
            return False
        return any(step.saves_old_values for step in self.left_to_undo or self.undoable_steps)

    @property
    def undone_by(self) -> tuple[str, ...]:
        """The names of the requests that have undone this one, or some of its steps."""
        names = (*(each.by for each in self.status.undone_steps), self.status.undone_by)
        return tuple(dict.fromkeys(filter(None, names)))

    @property
    def successful(self) -> bool:
        """Whether its phase is Succeeded, and no later check or user has withdrawn that."""
        reverted = self.status.condition(ConditionType.REVERTED)
        return self.phase is Phase.SUCCEEDED and reverted is None and self.why_no_help is None

    @property
    def ended_failing(self) -> bool:
        """Whether its health was Failing when it ended."""
        return self.status.result is not None and self.status.result.health == Health.FAILING

    @property
    def later_request(self) -> str | None:
        """The approved request that has replaced its changes, if nothing else went wrong."""
        failure = self.progress.failure if self.progress else None
        if failure is not None and (failure.cause != Cause.LATER_REQUEST or failure.roll_back):
            return None
        if self.why_no_help is not None or (failure is not None and failure.harm):
            return None
        steps = self.status.overwritten_steps
        return next((step.request for step in steps if step.request and not step.is_undo), None)

    @property
    def counts_as_success(self) -> bool:
        """Whether it resolves its incident, can become a playbook, and is stored as a success."""
        return self.successful and not self.ended_failing and self.later_request is None

    @property
    def needs_alarm(self) -> bool:
        """Whether its execution has ended in a way that users have to be notified of."""
        return self.ended_failing or (self.phase is Phase.FAILED and self.later_request is None)

    @property
    def has_lost_hold(self) -> bool:
        """Whether a hold has ended although Git does not have the change, and no user asked."""
        hold = self.status.hold
        return hold is not None and hold.losses > 0 and self.successful

    @property
    def why_no_help(self) -> str | None:
        """The evidence that it did not help; None if there is none."""
        helped = self.status.helped
        return helped.message if helped is not None and helped.answer == "No" else None

    @property
    def awaits_check(self) -> bool:
        """Whether the check whether it helped is still to come."""
        return REVERT_CHECK in pending(self.status.tasks)

    @property
    def is_inconclusive(self) -> bool:
        """Whether it earns no trust and costs none, at least so far."""
        if self.rollback_outcome is not None:
            return False  # A request that was rolled back has failed, whatever the cause.
        if self.kept_by:
            return True  # An approver has decided, not the evidence.
        if self.later_request is not None or (self.successful and self.ended_failing):
            return True
        if self.status.helped is not None:
            return self.status.helped.answer == "Unknown"
        verified = self.status.condition(ConditionType.VERIFIED)
        is_open = verified is not None and verified.reason in ("Superseded", OUTCOME_UNKNOWN)
        return self.awaits_check or is_open

    @property
    def phase(self) -> Phase:
        """The phase; Pending if the operator has not processed the request yet."""
        return self.status.phase or Phase.PENDING

    def permission(self, verb: str) -> dict[str, str]:
        """Return the permission to ``approve`` or ``relay`` this request, for an access review."""
        about, risk = self.metadata, self.status.risk_level or "critical"
        return permission_to_approve(risk, about.namespace, verb) | {"name": about.name}

    def with_status(self, status: ApprovalRequestStatus) -> ApprovalRequest:
        """The request with another status."""
        return self.model_copy(update={"status": status})
