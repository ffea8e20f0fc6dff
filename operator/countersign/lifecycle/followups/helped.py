"""The check, some minutes after a success, whether a request helped."""

from __future__ import annotations

from collections.abc import AsyncIterator
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.helped import Helped
from countersign.api.tasks import TaskResult, TaskState
from countersign.cluster.interface import Api, JsonObject
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.changed_workloads import workloads_of, writes
from countersign.evidence.finding import CHANGED_LATER, IN_EFFECT, Finding, conclusion, deleted
from countersign.evidence.health import read_if_exists, workload_health
from countersign.evidence.reverts import value_findings
from countersign.incidents.knowledge import finished_at
from countersign.incidents.repair import ExecutedRequest
from countersign.incidents.withdrawal import is_routine
from countersign.operations.bases.delete_operation import DeleteOperation, PodOperation
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.plan import Plan, PlanStep
from countersign.operations.objects.held_fields import state_on
from countersign.text.untrusted import clip


def task_result(finding: Finding, now: datetime, state: TaskState) -> TaskResult:
    """The result of the check, which sets ``status.helped``."""
    message = clip(finding.message)
    helped = Helped(answer=finding.answer, reason=finding.reason, message=message, at=now)
    return TaskResult(state, message, helped=helped)


async def check_helped(executed: ExecutedRequest) -> TaskResult:
    """Look at the planned values, the workloads and the incident's alerts again."""
    request, now = executed.request, executed.now
    since = finished_at(request) or now
    api = executed.cluster.acting_as(request.service_account)
    found: list[Finding] = []
    state = TaskState.DONE
    try:
        async for each in _observe(api, request, since):
            found.append(each)  # noqa: PERF401 - findings before an error are kept
    except (ApiError, RejectedError) as error:
        if is_transient(error):
            raise
        state = TaskState.SKIPPED
        found.append(Finding("Unknown", "NotChecked", f"It could not be checked: {error}"))
    if alerts := await _alerts(executed, since):
        found.append(alerts)
    return task_result(conclusion(found), now, state)


async def _observe(api: Api, request: ApprovalRequest, since: datetime) -> AsyncIterator[Finding]:
    plan = request.status.plan
    if plan is None:
        return
    for step in plan.lasting_steps:
        if isinstance(step.operation, PodOperation):
            continue  # Its controller is meant to replace the pod.
        if step.changes and (writes(step) or isinstance(step.operation, DeleteOperation)):
            live = await read_if_exists(api, await path_of(api, step.target))
            for each in _step_findings(plan, step, live, request.metadata.uid):
                is_expected = each.answer == "No" and is_routine(request)
                if is_expected and not plan.may_be_overwritten:
                    yield Finding("Unknown", CHANGED_LATER, each.message)
                else:
                    yield each
    for workload in workloads_of(plan):
        yield await workload_health(api, plan, workload, since)


def _step_findings(plan: Plan, step: PlanStep, live: JsonObject | None, uid: str) -> list[Finding]:
    if not writes(step):
        if live is None or live["metadata"]["uid"] == step.target.uid:
            return [IN_EFFECT]
        again = f"{step.described} was created again."
        if plan.may_be_overwritten:
            return [Finding("No", "Reverted", again)]
        return [Finding("Unknown", CHANGED_LATER, again)]
    if live is None:
        return [deleted(step.described)]
    found = value_findings(step, live, is_managed=plan.may_be_overwritten, hold=state_on(live, uid))
    return list(found) or [IN_EFFECT]


async def _alerts(executed: ExecutedRequest, since: datetime) -> Finding | None:
    """Judge the incident's alerts. Their end is no finding, because requesters can edit it."""
    incident = await executed.incident()
    if incident is None or await executed.undoes_repair():
        return None
    signals, name = incident.spec.signals, executed.incident_name
    if signals and all(each.ends_at for each in signals):
        return None
    reported = await executed.repository.last_reported(incident)
    # An alert needs time to end. An early report could also have been followed by a silence.
    if signals and reported is not None and reported > since + (executed.now - since) / 2:
        return Finding("No", "StillFiring", f"The alerts of incident {name} are still firing.")
    text = f"The alerts of incident {name} were not reported as resolved."
    return Finding("Unknown", "AlertsNotEnded", text)
