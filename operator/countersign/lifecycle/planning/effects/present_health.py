"""Finds out whether the existing objects of a dry run work, with the code that judges an execution.

``propose --if-changed`` answers with this. No one has approved a dry run, so the result has no
message of a controller, which the requester may be unable to read.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from countersign.api.approval_request_spec import DEFAULT_TIMEOUT
from countersign.api.outcome import Health
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.metadata import is_leaving
from countersign.cluster.objects import part, selects, strings
from countersign.cluster.pods import selected_pods
from countersign.errors import RefusedError, RejectedError
from countersign.evidence.checks.controllers import MissingPermissionError, health_of, read_report
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.pods.neighbors import still_down
from countersign.evidence.pods.services import has_selector
from countersign.evidence.results.readings import RECENT
from countersign.evidence.results.workload_readings import present_healths
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.impact.controlled_objects import is_meant_to_stay, reports_its_health
from countersign.operations.impact.pods.templates import PodTemplate
from countersign.operations.model.plan import Plan, PresentHealth
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.workloads import Affected
from countersign.operations.objects.conventions import job_progress
from countersign.operations.objects.rollout_status import (
    has_only_updated_pods,
    keeps_pods,
    rollout_progress,
)
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.notices import URL_FAILING
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip_words

_WORST_FIRST = (Health.FAILING, Health.PROGRESSING, Health.UNKNOWN, Health.HEALTHY)
_Finding = tuple[Health, str]


async def with_present_health(
    plan: Plan, api: Api, drafts: Sequence[Drafted], earlier: StampedRequests
) -> Plan:
    """Return the plan with the worst that its pods, Jobs, controllers, Services and URLs show.

    Raises ``ApiError`` if a retry may help.
    """
    urls = (notice for notice in plan.notices or () if notice.reason == URL_FAILING)
    findings: list[_Finding] = [(Health.FAILING, notice.text) for notice in urls]
    for name in await still_down(api, await _lost_neighbors(plan, earlier)):
        text = f"{name} lost its pods during the last change, and has no ready pod."
        findings.append((Health.UNKNOWN, text))
    reader = _Reader(plan, Evidence(api), list(_labels_of_templates(drafts)))
    for step, live in _existing_objects(plan, drafts):
        try:
            findings += filter(None, [await reader.finding(step, live)])
        except RefusedError, RejectedError, MissingPermissionError:
            findings.append((Health.UNKNOWN, f"The state of {step.described} cannot be read."))
    records = reader.evidence.records
    counted = present_healths(list(records.values()), plan)
    findings = [*((own, f"{records[name].described}.") for name, own in counted.items()), *findings]
    findings += [
        (Health.UNKNOWN, f"{name} is the template of a canary, whose result it does not show.")
        for name, record in records.items()
        if record.has_canaries
    ]
    if plan.does_more_than_hooks and not findings:
        return plan  # As before an installation, nothing has a health yet.
    health = min((own for own, _ in findings), key=_WORST_FIRST.index, default=Health.HEALTHY)
    message = " ".join(dict.fromkeys(text for own, text in findings if own is health))
    present = PresentHealth(health=health, message=clip_words(message, VALUE_LIMIT))
    return plan.model_copy(update={"present_health": present})


async def _lost_neighbors(plan: Plan, earlier: StampedRequests) -> set[ObjectKey]:
    """Return the workloads that went down while recent requests were changing these objects."""
    latest = [await anext(earlier.on(step.target), None) for step in plan.steps]
    since = plan.planned_at - RECENT
    recent = (r.progress for r in latest if r and r.ended_at and r.ended_at >= since)
    return {*(progress.outages or ()) for progress in recent if progress}


def _existing_objects(plan: Plan, drafts: Sequence[Drafted]) -> list[tuple[PlanStep, JsonObject]]:
    """Return the first step on each object that exists, because later ones see a prediction.

    The old Job of a hook does not count, because the request that ran it has its result.
    """
    first: dict[object, tuple[PlanStep, JsonObject]] = {}
    for step, (_, draft) in zip(plan.steps, drafts, strict=True):
        first.setdefault(step.target.identity, (step, draft.live or {}))
    existing = ((step, live) for step, live in first.values() if live and not is_created(step))
    return [(step, live) for step, live in existing if not step.is_hook_job]


def _labels_of_templates(drafts: Sequence[Drafted]) -> Iterator[Mapping[str, str]]:
    """Yield the labels of the pods that each object starts. A Rollout is like a Deployment."""
    for operation, draft in drafts:
        template = PodTemplate.of(operation.one) or PodTemplate(("spec", "template"))
        yield strings(part(draft.live, *template.path), "metadata", "labels")


def _of_job(step: PlanStep, live: JsonObject) -> _Finding | None:
    """Return whether a Job is complete; None if its file suspends it, for use on another day."""
    written, health = step.operation.written(), health_of(job_progress(live))
    is_suspended = isinstance(written, dict) and part(written, "spec").get("suspend")
    if health is Health.HEALTHY:
        return health, f"{step.described} is complete."
    return None if is_suspended else (health, f"{step.described} is not complete.")


@dataclass(frozen=True)
class _Reader:
    """Judges single objects. The pods of workloads go into ``evidence``, to be judged together."""

    plan: Plan
    evidence: Evidence
    templates: Sequence[Mapping[str, str]]

    async def finding(self, step: PlanStep, live: JsonObject) -> _Finding | None:
        """Return what an object shows; None if that is nothing, or only the number of its pods."""
        name, kind = step.key, step.operation.one.group_kind
        if is_leaving(live) and is_meant_to_stay(step):
            return Health.UNKNOWN, f"{name} is being deleted."
        if workload := workload_of(step):
            return await self._of_workload(workload, live)
        if kind == "Job":
            return _of_job(step, live)
        if kind == "Service" and await self._selects_nothing(live):
            return Health.UNKNOWN, f"The selector of {name} matches no pod."
        return await self._of_controller(step) if reports_its_health(step) else None

    async def _of_workload(self, workload: ObjectKey, live: JsonObject) -> _Finding | None:
        name, now = workload, self.plan.planned_at
        self.evidence.add_read(workload, live)
        entries = [Affected(name=name, how="Spec")]
        record = await self.evidence.first_record(
            self.plan, workload, entries, now, DEFAULT_TIMEOUT
        )
        if record is None:
            return Health.UNKNOWN, f"The state of {name} cannot be read."
        self.evidence.records[name] = record
        if (rollout := rollout_progress(workload.kind, live)).state != "done":
            return health_of(rollout), f"The rollout of {name} is not complete: {rollout.message}."
        if record.desired and keeps_pods(workload.kind, live) and not has_only_updated_pods(live):
            return Health.UNKNOWN, f"Not all pods of {name} have its present template."
        return None

    async def _selects_nothing(self, service: JsonObject) -> bool:
        """Whether a Service has no pods, and is not that of an idle workload in the same plan."""
        if not has_selector(service) or any(selects(service, own) for own in self.templates):
            return False
        return not any(pod.is_active for pod in await selected_pods(self.evidence.api, service))

    async def _of_controller(self, step: PlanStep) -> _Finding | None:
        report = await read_report(self.evidence.api, self.plan, step, self.plan.planned_at)
        if report is None:
            return None
        health = health_of(report)
        if not step.target.is_custom:  # The message is our own.
            return health, f"{step.described}: {report.message}."
        if health is Health.HEALTHY:
            return health, f"The controller of {step.described} reports that it is healthy."
        return health, f"The controller of {step.described} does not report that it is healthy."
