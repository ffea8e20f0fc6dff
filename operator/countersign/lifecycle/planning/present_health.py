"""Finds out whether the objects of a dry run work, if it has nothing to change in them.

``propose --if-changed`` answers with this instead of asking an approver. No one has approved a dry
run, so the result has no message of a controller, which the requester may be unable to read.
"""

from __future__ import annotations

from collections.abc import Sequence

from countersign.api.outcome import Health
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.metadata import Workload
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.controllers import MissingPermissionError, read_report
from countersign.evidence.reader import Evidence
from countersign.lifecycle.planning.dependencies import Drafted
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.impact.controlled_objects import needs_report
from countersign.operations.model.plan import VALUE_LIMIT, Plan, PlanStep, PresentHealth
from countersign.operations.model.workloads import Affected
from countersign.operations.objects.conventions import job_progress
from countersign.operations.objects.rollout_status import (
    has_only_updated_pods,
    keeps_pods,
    rollout_progress,
)
from countersign.schema.notices import URL_FAILING
from countersign.text.untrusted import clip_words

_WORST_FIRST = (Health.FAILING, Health.PROGRESSING, Health.UNKNOWN, Health.HEALTHY)
_HEALTH = {"done": Health.HEALTHY, "degraded": Health.FAILING, "underway": Health.PROGRESSING}
"""The health for each state of a ``Progress``. Any other state is unknown."""
_Finding = tuple[Health, str]


async def with_present_health(plan: Plan, api: Api, drafts: Sequence[Drafted]) -> Plan:
    """Return the plan with the worst that its pods, Jobs, controllers and URLs show.

    Raises ``ApiError`` if a retry may help.
    """
    urls = (notice for notice in plan.notices or () if notice.reason == URL_FAILING)
    findings: list[_Finding] = [(Health.FAILING, notice.text) for notice in urls]
    for step, (_, draft) in zip(plan.steps, drafts, strict=True):
        try:
            findings += filter(None, [await _finding(api, plan, step, draft.live or {})])
        except (ApiError, RejectedError, MissingPermissionError) as error:
            if is_transient(error):
                raise
            findings.append((Health.UNKNOWN, f"The state of {step.described} cannot be read."))
    health = min((own for own, _ in findings), key=_WORST_FIRST.index, default=Health.HEALTHY)
    message = " ".join(dict.fromkeys(text for own, text in findings if own is health))
    present = PresentHealth(health=health, message=clip_words(message, VALUE_LIMIT))
    return plan.model_copy(update={"present_health": present})


async def _finding(api: Api, plan: Plan, step: PlanStep, live: JsonObject) -> _Finding | None:
    """Judge one unchanged object; None if objects of its kind show nothing."""
    name = step.described
    if step.operation.one.group_kind == "Job":
        health = _HEALTH[job_progress(live).state]
        is_complete = health is Health.HEALTHY
        return health, f"{name} is complete." if is_complete else f"{name} is not complete."
    if needs_report(step) and (report := await read_report(api, plan, step, plan.planned_at)):
        health = _HEALTH.get(report.state, Health.UNKNOWN)
        if health is Health.HEALTHY:
            return health, f"The controller of {name} reports that it is healthy."
        return health, f"The controller of {name} does not report that it is healthy."
    workload = workload_of(step)
    return await _of_workload(api, plan, workload, live) if workload else None


async def _of_workload(api: Api, plan: Plan, workload: Workload, live: JsonObject) -> _Finding:
    name, evidence = workload.described, Evidence(api)
    evidence.add_read(workload, live)
    snapshot = await evidence.snapshot(workload, [Affected(name=name, how="Spec")], plan.planned_at)
    if snapshot is None:
        return Health.UNKNOWN, f"The state of {name} cannot be read."
    counts, rollout = f"{snapshot.state.described}.", rollout_progress(workload.kind, live)
    if snapshot.state.fault and snapshot.ready < snapshot.desired:
        return Health.FAILING, counts
    if rollout.state != "done":
        health = _HEALTH.get(rollout.state, Health.UNKNOWN)
        return health, f"The rollout of {name} is not complete: {rollout.message}."
    if snapshot.desired and keeps_pods(workload.kind, live) and not has_only_updated_pods(live):
        return Health.UNKNOWN, f"Not all pods of {name} have its present template."
    return Health.HEALTHY, counts
