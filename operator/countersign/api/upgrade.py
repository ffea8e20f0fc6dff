"""Reads what earlier releases have stored in a request, so that other code sees today's form.

Nothing is migrated in place: admission keeps a finished status from changing, and archives hold the
original JSON. Reading never changes the digest of a plan, so its approvals stay valid.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.causes import Failure
from countersign.api.conditions import OBSERVING, SUSPENDED, Condition, ConditionType
from countersign.api.phase import Phase
from countersign.api.progress import ExecutionProgress, StepProgress
from countersign.api.signature import Signature
from countersign.api.status import Result, StepResult, TimelineEvent
from countersign.errors import OUTCOME_UNKNOWN
from countersign.operations.impact.affected_workloads import changes_content, changes_workload
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.wait import Wait
from countersign.operations.model.workloads import WORKLOADS, Affected
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.notices import Notice

_GUARD_UIDS = {f"00000000-0000-0000-0000-00000000000{digit}" for digit in "045678"}
"""Up to 0.11.0, a sequence began with a step on an object with such a UID, to stop older operators.
No index counts that step."""


# --- Plans ----------------------------------------------------------------------------------------


def upgraded(status: ApprovalRequestStatus) -> ApprovalRequestStatus:
    """Return a stored status whose plan has today's form."""
    if (plan := status.plan) is None:
        return status
    has_guard = plan.steps[0].target.uid in _GUARD_UIDS
    if not has_guard and plan.steps[0].affects is not None:
        return status
    steps = plan.steps[1:] if has_guard else plan.steps
    fields: dict[str, object] = {"steps": tuple(_upgraded_step(plan, step) for step in steps)}
    if plan.warnings and plan.notices is None:  # Up to 0.4.0, warnings were only text.
        fields["notices"] = tuple(Notice.of("Unknown", text) for text in plan.warnings)
        if plan.managed_by is None:  # Up to 0.2.0, all of them were about controllers.
            fields["managed_by"] = ("a controller",)
    return status.model_copy(update={"plan": plan.model_copy(update=fields)})


def _upgraded_step(plan: Plan, step: PlanStep) -> PlanStep:
    fields = {
        "waits": _upgraded_waits(step.waits),
        "waits_before": _upgraded_waits(step.waits_before),
    }
    step = step.model_copy(update=fields)
    if step.affects is not None:
        return step
    affects = tuple(_inferred_affects(plan, step))
    return step.model_copy(update={"affects": affects, "affects_is_inferred": True})


def _upgraded_waits(waits: tuple[Wait, ...] | None) -> tuple[Wait, ...] | None:
    """Up to 0.11.0, a wait for objects to exist was stored as one for a condition."""
    exists = {"until": "exists", "condition": None, "exists": None}
    return waits and tuple(w.model_copy(update=exists) if w.exists else w for w in waits)


def _inferred_affects(plan: Plan, step: PlanStep) -> Iterator[Affected]:
    """Yield the workloads that a step affects. Plans up to 0.4.0 list them only for all steps."""
    listed = plan.blast_radius.affected if plan.blast_radius else ()
    named = (affected.name for affected in listed)
    workloads = [workload for workload in named if workload.kind in WORKLOADS]
    is_used = step.target.kind in USED_BY_PODS and step.target.api_version == "v1"
    edits_used_object = is_used and changes_content(step) and not is_created(step)
    if changes_workload(step):
        yield Affected(name=step.key, how="Spec")
    elif step.workload:
        yield Affected(name=step.workload, how="Deletion")
    elif step.operation.removes_pod:
        yield from (Affected(name=w, how="Deletion") for w in workloads)
    elif plan.safeguards.rollback and edits_used_object:
        names = (w for w in workloads if w.namespace == step.target.namespace)
        yield from (Affected(name=name, how="Configuration") for name in names)


# --- Executions -----------------------------------------------------------------------------------


def derived_progress(status: ApprovalRequestStatus) -> ExecutionProgress | None:
    """Return the record of a plain plan that 0.11.0 or earlier has started without storing one.

    It must stay out of ``status.progress``. A write of the status sends only the differences, and
    would then store only a part of the record.
    """
    plan, executed = status.plan, status.condition(ConditionType.EXECUTED)
    if plan is None or plan.is_sequence:
        return None
    if status.result is not None:
        return _from_result(status, plan, status.result)
    return None if executed is None else _from_conditions(status, plan, executed)


def _from_conditions(
    status: ApprovalRequestStatus, plan: Plan, executed: Condition
) -> ExecutionProgress:
    """Derive the execution record of a running single action from its conditions.

    The record has the steps up to the last one that is known to be applied, and any step in
    progress. Whether they were verified is not stored.
    """
    applied, since = status.applied_steps, executed.last_transition_time
    if len(plan.steps) == 1 and executed.status == "True" and plan.repeatable:
        applied = (0,) if plan.changes_anything else ()
    steps = [
        StepProgress(step=index, state="Applied", started_at=since, changed=index in applied)
        for index in range(max(applied, default=-1) + 1)
    ]
    verified, observed_since = status.condition(ConditionType.VERIFIED), None
    if verified is not None and verified.reason == OBSERVING:
        observed_since = status.waiting_since
    elif steps:
        steps[-1] = steps[-1].model_copy(update={"verifying_since": status.waiting_since})
    is_waiting = executed.reason in (SUSPENDED, "Retrying")
    if not plan.repeatable or (is_waiting and len(steps) < len(plan.steps)):
        changed = False if executed.reason == SUSPENDED else None
        steps.append(
            StepProgress(step=len(steps), state="Started", started_at=since, changed=changed)
        )
    return ExecutionProgress(
        writer="",
        steps=tuple(steps),
        observed_since=observed_since,
        observed_until=observed_since and status.observed_until,
    )


def _from_result(status: ApprovalRequestStatus, plan: Plan, result: Result) -> ExecutionProgress:
    """Derive the execution record of a finished single action from ``status.result``."""
    stages = (status.condition(kind) for kind in (ConditionType.EXECUTED, ConditionType.VERIFIED))
    conditions = [stage for stage in stages if stage is not None]
    reason = next((stage.reason for stage in conditions if stage.status == "False"), "")
    verified = any(stage.type is ConditionType.VERIFIED for stage in conditions) and not reason
    whole = StepResult(
        target="",
        outcome="Failed" if status.phase is Phase.FAILED else "Succeeded",
        changed=result.changed,
        overwritten=result.overwritten,
        unknown=not result.changed and reason in (OUTCOME_UNKNOWN, "InternalError"),
    )
    results = result.steps[: len(plan.steps)] or [whole] * len(plan.steps)
    since = status.approved_at or plan.planned_at
    steps = (
        _progress_entry(index, step, since, verified=verified) for index, step in enumerate(results)
    )
    failure = None
    if status.phase is Phase.FAILED:
        failed = next((at for at, step in enumerate(results) if step.outcome == "Failed"), None)
        evidence = result.note.cause if result.note and result.change else ""
        failure = Failure(
            reason=reason,
            cause=result.cause,
            message=evidence or result.message,
            symptom=result.symptom,
            step=failed,
            roll_back=False,
        )
    return ExecutionProgress(
        writer="",
        steps=tuple(filter(None, steps)),
        failure=failure,
        observation=result.observation,
        outages=result.outages,
    )


def _progress_entry(
    index: int, step: StepResult, since: datetime, *, verified: bool
) -> StepProgress | None:
    """Convert a step's stored result to its execution record; None if the step never ran."""
    if step.outcome == "NotRun" and not (step.changed or step.unknown):
        return None
    return StepProgress(
        step=index,
        state="Applied" if step.outcome == "NotRun" else step.outcome,
        started_at=since,
        changed=None if step.unknown else step.changed,
        verified=verified or None,
        overwritten=step.overwritten,
        message=step.message or None,
    )


def signers_of(event: TimelineEvent, signatures: Sequence[Signature]) -> Sequence[str]:
    """Return the signers of an event. Up to 0.2.0, they were only a list in ``actor``."""
    if event.signers is not None:
        return event.signers
    if event.actor_role != "signer":
        return ()
    names = f", {event.actor}, "
    return [each.signer for each in signatures if f", {each.signer}, " in names]


# --- What earlier releases did not record ---------------------------------------------------------


def needs_readiness(status: ApprovalRequestStatus) -> bool:
    """Whether an earlier release has written a status that has to get the conditions of readiness.

    That is so for an open request, and for one that was created during the upgrade. Any other
    finished request keeps its status.
    """
    if status.phase is None or status.condition(ConditionType.READY) is not None:
        return False
    return not status.phase.terminal or status.observed_generation is not None


def has_only_text(result: Result | None) -> bool:
    """Whether a final result has no facts but those in its message, as before 0.8.0."""
    return result is None or result.change is None


def is_reverted_somewhere(status: ApprovalRequestStatus) -> bool:
    """Whether the later check of a release up to 0.7.0 has found a revert, of an unknown step."""
    return status.condition(ConditionType.REVERTED) is not None and not status.overwritten_steps
