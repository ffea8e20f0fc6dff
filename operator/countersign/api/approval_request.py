"""The custom resource ApprovalRequest, with the facts that follow from its spec and status."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Annotated, Any

from pydantic import AfterValidator, ConfigDict

from countersign.api.approval_request_spec import ApprovalRequestSpec, Verify, cancelled
from countersign.api.approval_request_status import ApprovalRequestStatus, Block
from countersign.api.causes import CANCELLATIONS, Cause, response_to
from countersign.api.command_output import CommandOutput
from countersign.api.conditions import ConditionType
from countersign.api.metadata import Metadata
from countersign.api.outcome import Health
from countersign.api.phase import MOVING, OPEN, Phase
from countersign.api.progress import ExecutionProgress, RollbackOutcome
from countersign.api.review import Review, ReviewState
from countersign.api.signature import CheckResult, Signature
from countersign.api.step_states import Step, progress_of, steps_of, suspension_of
from countersign.api.tasks import HOLD, REVERT_CHECK, pending
from countersign.api.upgrade import upgraded
from countersign.cluster.interface import ServiceAccount
from countersign.errors import OUTCOME_UNKNOWN
from countersign.operations.impact.stops import only_stops_workloads
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.model.target import FUTURE_UID
from countersign.operations.reverse.dependencies import is_created, restarts, reversible
from countersign.schema.models import Model, rule, schema
from countersign.schema.resources import permission_to_approve
from countersign.timing.stopping import Response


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


class ApprovalRequest(Model):
    """A proposed change to the cluster, which the operator executes once after it is approved."""

    model_config = ConfigDict(json_schema_extra=_add_rules)

    metadata: Metadata
    spec: ApprovalRequestSpec
    status: Annotated[ApprovalRequestStatus, AfterValidator(upgraded)] = ApprovalRequestStatus()

    @property
    def key(self) -> str:
        """The request's ``namespace/name``."""
        return f"{self.metadata.namespace}/{self.metadata.name}"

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

    def is_authored_by(self, user: str | None) -> bool:
        """Whether a user is ``spec.author``. Git and identity providers differ in their case."""
        return user is not None and user.lower() == (self.spec.author or "").lower()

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
    def is_observed(self) -> bool:
        """Whether all steps have succeeded, and the request is in its observation period."""
        progress = self.progress if self.phase in MOVING else None
        return bool(progress and progress.observed_since and progress.failure is None)

    @property
    def is_observed_after_cancellation(self) -> bool:
        """Whether a plain cancellation is its only failure, and its changes are still observed."""
        failure = self.progress.failure if self.progress and self.phase in MOVING else None
        is_canceled = failure is not None and failure.observe and failure.may_be(*CANCELLATIONS)
        return bool(is_canceled) and not self.is_rolling_back

    @property
    def ended_at(self) -> datetime | None:
        """When the request has reached its final phase; None until then."""
        finished = self.status.condition(ConditionType.FINISHED)
        return finished.last_transition_time if finished else None

    @property
    def finished_early_by(self) -> str | None:
        """The approver who finished the request early with ``--keep``; None if no one did."""
        return self.status.progress.kept_by if self.status.progress else None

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
    def trouble(self) -> str | None:
        """A message on the first sign that the running request may fail; None without one."""
        if self.phase not in MOVING:
            return None
        failure = self.progress.failure if self.progress is not None else None
        if failure is not None and not self.is_observed_after_cancellation:
            return failure.message
        return next(filter(None, (workload.trouble for workload in self.status.workloads)), None)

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

    @property
    def is_single_action(self) -> bool:
        """Whether the request has no plan, or a plain one.

        Such a request has neither ``spec.steps`` nor safeguards, but can change several objects.
        """
        return self.status.plan is None or not self.status.plan.is_sequence

    @property
    def progress(self) -> ExecutionProgress | None:
        """The record of the request's execution; None until that has started."""
        return progress_of(self.status)

    @property
    def verification(self) -> Verify:
        """The settings of ``spec.verify``, with verification turned on if a policy requires it."""
        plan = self.status.plan
        return self.spec.verify if plan is None else self.spec.verify.under(plan.safeguards)

    @property
    def steps(self) -> tuple[Step, ...]:
        """Each step of the plan with its state; empty without a plan."""
        return steps_of(self.status)

    @property
    def suspension(self) -> str | None:
        """The message on why the running request is paused between steps; None if it is not."""
        return suspension_of(self.status)

    @property
    def rollback_outcome(self) -> RollbackOutcome | None:
        """Whether the request's rollback was complete, partial or failed; None without one."""
        return self.status.progress.rollback_outcome if self.status.progress else None

    @property
    def changed_steps(self) -> tuple[Step, ...]:
        """The steps that made a change and were not rolled back; empty until the request ends."""
        if not self.phase.terminal or (progress := self.progress) is None:
            return ()
        in_effect = progress.in_effect
        return tuple(step for step in self.steps if step.index in in_effect)

    @property
    def undoable_steps(self) -> tuple[Step, ...]:
        """The changed steps that can be undone, last first, including those already undone."""
        changed = {step.index: step for step in self.changed_steps}
        plan = self.status.plan
        return tuple(changed[index] for index in reversible(plan, changed)) if plan else ()

    def undo_of(self, steps: Sequence[Step]) -> list[tuple[Step, Operation]]:
        """Return the operations that undo these steps, in order, each with its step.

        ``steps`` are some of ``undoable_steps``. The result ends with the restarts of workloads
        whose pods have read a restored ConfigMap.
        """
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
        """The steps that can be undone, and that no request has undone yet."""
        return tuple(step for step in self.undoable_steps if step.state != "Undone")

    @property
    def has_lost_old_values(self) -> bool:
        """Whether its undo needs ConfigMap values that have expired, or that were not kept."""
        steps = self.left_to_undo or self.undoable_steps
        return self.has_expired_undo or any(step.lacks_copy for step in steps)

    @property
    def has_expired_undo(self) -> bool:
        """Whether the request's undo needs saved ConfigMap values that have expired."""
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
    def awaited_request(self) -> str | None:
        """The name of the later request whose end this running request waits for, if any."""
        progress = self.status.progress if self.phase in MOVING else None
        wait = progress.later_requests if progress else None
        return wait.running[0] if wait and wait.running else None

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

    @property
    def phase(self) -> Phase:
        """The phase; Pending if the operator has not processed the request yet."""
        return self.status.phase or Phase.PENDING

    def permission(self, verb: str) -> dict[str, str]:
        """Return the permission to ``approve`` or ``relay`` this request, for an access review."""
        about, risk = self.metadata, self.status.risk_level or "critical"
        return permission_to_approve(risk, about.namespace, verb) | {"name": about.name}

    def with_status(self, status: ApprovalRequestStatus) -> ApprovalRequest:
        """Return a copy of the request with another status."""
        return self.model_copy(update={"status": status})
