"""Checks whether a request helped, some minutes after it has succeeded."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.helped import Helped, Proof
from countersign.api.outcome import OverwrittenStep
from countersign.api.tasks import TaskResult, TaskState
from countersign.errors import ApiError, is_transient
from countersign.evidence.changes.net_change import watched_steps
from countersign.evidence.checks.urls import checked_urls
from countersign.evidence.judging.reader import Evidence, QuietWorkloads
from countersign.evidence.judging.verdicts import (
    Finding,
    changed_later,
    conclusion,
    finding_of_effect,
    findings_of,
    with_urls,
)
from countersign.evidence.pods.baseline import bounded, without_starting_pods
from countersign.evidence.pods.changed_workloads import changed_workloads, with_arrivals
from countersign.evidence.pods.comparison import Period
from countersign.evidence.pods.neighbors import lost_neighbors, outage_message
from countersign.incidents.knowledge import finished_at
from countersign.incidents.repair import ExecutedRequest
from countersign.incidents.withdrawal import is_routine
from countersign.lifecycle.execution.later_requests import LaterRequests
from countersign.operations.impact.affected_workloads import all_affected
from countersign.operations.model.plan import Plan
from countersign.text.untrusted import clip

_ALERTS_ENDED = Finding("Yes", "AlertsEnded", "")
_ENDED_FAILING = Finding(
    "Unknown",
    "EndedFailing",
    "It was failing when the request ended, so something else may have repaired it.",
)


@dataclass(frozen=True)
class EarlierPreviews:
    """What earlier previews of a request's check have found, so that it is not read again."""

    overwriters: LaterRequests
    quiet: QuietWorkloads = field(default_factory=dict)


@dataclass(frozen=True)
class _Inspection:
    """What one reading of the cluster shows about a finished request."""

    evidence: Evidence
    findings: list[Finding]
    overwritten_steps: tuple[OverwrittenStep, ...] = ()

    def recorded_in(self, result: TaskResult) -> TaskResult:
        """Return a task's result with the workloads and overwritten steps that were found."""
        # The health at the end is stored, so a change of the starting pods is worth no write.
        workloads = bounded(map(without_starting_pods, self.evidence.records.values()))
        return replace(result, workloads=workloads, overwritten_steps=self.overwritten_steps)


def task_result(finding: Finding, now: datetime, state: TaskState) -> TaskResult:
    """Convert a finding to the result of the follow-up task, which sets ``status.helped``."""
    message = clip(finding.message)
    helped = Helped(
        answer=finding.answer,
        reason=finding.reason,
        proof=finding.proof,
        url_proof=finding.url_proof,
        message=message,
        at=now,
    )
    return TaskResult(state, message, helped=helped)


async def preview_helped(executed: ExecutedRequest, earlier: EarlierPreviews) -> TaskResult:
    """Inspect the cluster before the check whether a request helped is due.

    The check ends early only if a workload is worse, a change was reverted, or later requests have
    replaced all changes. Otherwise, the task stays pending.
    """
    inspection = await _inspect(executed, earlier)
    worse = {
        change: c for change, c in inspection.evidence.comparisons.items() if c.result == "worse"
    }
    reverts = [finding for finding in inspection.findings if finding.reason == "Reverted"]
    by_requests = (
        step for step in inspection.overwritten_steps if step.request and not step.is_undo
    )
    replaced = {step.step for step in by_requests if not step.partly}
    result = TaskResult(TaskState.PENDING)
    if replaced and replaced >= {step.index for step in executed.request.changed_steps}:
        result = task_result(conclusion(inspection.findings), executed.now, TaskState.DONE)
    elif worse or reverts:
        finding = conclusion([*reverts, *findings_of(worse)])
        result = task_result(finding, executed.now, TaskState.DONE)
    return inspection.recorded_in(result)


async def check_helped(executed: ExecutedRequest) -> TaskResult:
    """Decide whether a request helped, from its values, workloads, URLs and alerts.

    The result sets ``status.helped``. Raises ``ApiError`` if a retry may help.
    """
    inspection = await _inspect(executed, EarlierPreviews(LaterRequests(executed.repository)))
    evidence, findings = inspection.evidence, list(inspection.findings)
    plan, progress = executed.request.status.plan, executed.request.progress
    try:
        earlier = progress.outages if progress else None
        lost = earlier or await lost_neighbors(evidence.api, evidence.records.values())
    except ApiError as unread:
        lost = ()
        evidence.errors.append(unread)
    for error in evidence.errors:
        if is_transient(error):
            raise error
        findings.append(Finding("Unknown", "NotChecked", f"It could not be checked: {error}"))
    proof: Proof | None = "Metrics" if progress and progress.has_passed_checks else None
    alerts = await _finding_of_alerts(executed, finished_at(executed.request) or executed.now)
    if alerts is _ALERTS_ENDED:
        proof = "Alerts"
    elif alerts is not None:
        findings.append(alerts)
    findings += findings_of(evidence.comparisons, proof)
    findings = with_urls(findings, checked_urls(plan, progress) if plan else ())
    if lost:
        findings.insert(0, Finding("Unknown", "PartlyAvailable", outage_message(lost)))
    state = TaskState.SKIPPED if evidence.errors else TaskState.DONE
    finding = conclusion(findings)
    if finding.answer == "Yes" and executed.request.ended_failing:
        finding = _ENDED_FAILING
    return inspection.recorded_in(task_result(finding, executed.now, state))


async def _inspect(executed: ExecutedRequest, earlier: EarlierPreviews) -> _Inspection:
    """Read a finished request's targets and workloads, and find steps that were overwritten."""
    request, now = executed.request, executed.now
    api = executed.cluster.acting_as(request.service_account)
    evidence = Evidence.after(request.status.workloads, api, earlier.quiet)
    if (plan := request.status.plan) is None:
        return _Inspection(evidence, [])
    plan = plan.with_uids(request.progress.created if request.progress else {})
    plan = with_arrivals(plan, evidence.records)
    await _collect_evidence(evidence, request, plan, finished_at(request) or now, now)
    overwritten = await earlier.overwriters.updated(
        request,
        request.status.overwritten_steps,
        steps=dict(enumerate(plan.steps)),
        effects=evidence.effects,
        targets=evidence.targets,
        now=now,
    )
    return _Inspection(evidence, list(_findings(evidence, request, plan, overwritten)), overwritten)


async def _collect_evidence(
    evidence: Evidence, request: ApprovalRequest, plan: Plan, since: datetime, now: datetime
) -> None:
    """Add to ``evidence`` whether the steps are in effect, and how their workloads compare."""
    status, verification, applied = request.status, request.verification, range(len(plan.steps))
    await evidence.add_effects(plan, watched_steps(plan, applied), request.metadata.uid)
    began = status.approved_at or since
    entries = request.progress.steps if request.progress else ()
    starts = {entry.step: entry.started_at for entry in entries}
    period = Period(began, since, now, verification.timeout, starts)
    pod_specs = status.result.pod_specs if status.result else {}
    observed = (change for change in changed_workloads(plan, applied) if change.is_observed)
    await evidence.add_comparisons(observed, period, pod_specs)


def _findings(
    evidence: Evidence, request: ApprovalRequest, plan: Plan, overwritten: Iterable[OverwrittenStep]
) -> Iterator[Finding]:
    """Yield a finding on whether each step is still in effect, and on what is not observed."""
    later_requests = {step.step: step.request for step in overwritten}
    for index, effect in evidence.effects.items():
        if later := later_requests.get(index):
            yield changed_later(f"Request {later} has changed {plan.steps[index].described} since.")
            continue
        finding = finding_of_effect(plan.steps[index], effect)
        is_expected = is_routine(request) and not plan.may_be_overwritten
        yield changed_later(finding.message) if finding.answer == "No" and is_expected else finding
    for name in (entry.name for _, entry in all_affected(plan) if entry.unobserved):
        yield Finding("Unknown", "NotObservable", f"{name} is not observed.")


async def _finding_of_alerts(executed: ExecutedRequest, since: datetime) -> Finding | None:
    """Return whether the alerts of the request's incident have ended or are still firing.

    Returns None without an incident, or if the request undoes a repair. Ended alerts alone do not
    make a success, because requesters can edit the incident.
    """
    incident = await executed.incident()
    if incident is None or await executed.undoes_repair():
        return None
    signals, name = incident.spec.signals, executed.incident_name
    if signals and all(each.ends_at for each in signals):
        return _ALERTS_ENDED
    reported = await executed.repository.last_reported(incident)
    # An alert needs time to end. An early report could also have been followed by a silence.
    if signals and reported is not None and reported > since + (executed.now - since) / 2:
        return Finding("No", "StillFiring", f"The alerts of incident {name} are still firing.")
    text = f"The alerts of incident {name} were not reported as resolved."
    return Finding("Unknown", "AlertsNotEnded", text)
