"""Reads the evidence for steps whose effect another controller brings about.

These are steps on an autoscaler, an Argo Rollout, an Argo CD Application, a Flux object or another
custom resource. A URL can pass while such a step has failed, for example because the old pods of a
canary serve it. A CronJob, a route and an object that is being deleted report only bad news.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from countersign.api.outcome import Health
from countersign.api.progress import ExecutionProgress
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import is_leaving, name_of
from countersign.cluster.objects import listed, number, part
from countersign.cluster.pods import selected_pods
from countersign.errors import ApiError, CountersignError, ForbiddenError
from countersign.evidence.checks.built_in_reports import failure_of_cron_job, missing_backends
from countersign.evidence.pods.baseline import Snapshot
from countersign.operations.bases.stamp import path_of
from countersign.operations.flux import FLUX_KINDS, flux_health
from countersign.operations.impact.controlled_objects import (
    APPLICATION,
    AUTOSCALER,
    ROLLOUT,
    needs_report,
)
from countersign.operations.model.change import compact, touches
from countersign.operations.model.outcome import Progress
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects import application
from countersign.operations.objects.argo_rollout import ArgoRollout
from countersign.operations.objects.backends import ROUTES
from countersign.operations.objects.conventions import (
    failed_phase,
    lack_of_readiness,
    refusal_by_gateway,
)
from countersign.operations.reverse.dependencies import is_created
from countersign.schema.object_key import ObjectKey

_HEALTH = {"done": Health.HEALTHY, "degraded": Health.FAILING, "underway": Health.PROGRESSING}


class MissingPermissionError(CountersignError):
    """The executor may not read an object. The text is the permission, like ``get jobs.batch``."""


def controlled_steps(
    plan: Plan, progress: ExecutionProgress, is_wanted: Callable[[PlanStep], bool] = needs_report
) -> list[int]:
    """Return the wanted steps that have run: the last one on each object."""
    removed = [at for at in progress.rolled_back if is_created(plan.steps[at])]
    ran = [e.step for e in progress.steps if e.may_have_changed or e.state == "Succeeded"]
    wanted = [at for at in ran if is_wanted(plan.steps[at]) and at not in removed]
    return sorted({plan.steps[at].key: at for at in wanted}.values())


def health_of(report: Progress) -> Health:
    """Return the health that the report of a controller stands for."""
    return _HEALTH.get(report.state, Health.UNKNOWN)


async def read_report(api: Api, plan: Plan, step: PlanStep, now: datetime) -> Progress | None:
    """Return whether a step's object is healthy (``done``), ``degraded`` or still ``underway``.

    ``unverified`` means that waiting would not tell, and None that the object has nothing to
    report. Raises ``ApiError``, ``RejectedError`` and ``MissingPermissionError``.
    """
    kind, path = step.operation.one.group_kind, await path_of(api, step.target)
    if kind == AUTOSCALER:  # The first version has no conditions.
        path = replace(path, api_version="autoscaling/v2")
    live = await _read(api, path)
    if is_leaving(live):  # A change can be meant to let the deletion finish, so it is no failure.
        return Progress("unverified", "it is being deleted")
    if kind == AUTOSCALER:
        steps = (each for each in plan.steps if each.key == step.key)
        return await _of_autoscaler(api, live, has_new_metrics=any(map(_sets_metrics, steps)))
    if kind == ROLLOUT:
        return await _with_fault_of_pods(api, _of_rollout(ArgoRollout(live)), live, now)
    if kind == APPLICATION:
        return _of_application(live, is_sync=step.operation.starts_sync)
    return flux_health(live) if kind in FLUX_KINDS else await _bad_news(api, plan, step, live)


async def _bad_news(api: Api, plan: Plan, step: PlanStep, live: JsonObject) -> Progress | None:
    """Return what is wrong with an object that cannot show that it works; None if nothing is."""
    kind, is_new = step.operation.one.group_kind, is_created(step)
    if kind == "CronJob":
        return await failure_of_cron_job(api, live)
    if kind in ROUTES and (missing := await missing_backends(api, step.in_full, live)):
        # The controller of another custom resource can create the Service a little later.
        others = (other for other in plan.steps if other.operation.one.group_kind not in ROUTES)
        may_appear = any(other.changes and other.target.is_custom for other in others)
        message = f"it sends traffic to Service {missing[0]}, which does not exist"
        return Progress("underway" if may_appear else "degraded", message)
    has_new_parents = not is_new and touches(step.in_full, "spec.parentRefs")
    if kind in ROUTES and (refusal := refusal_by_gateway(live, has_new_parents=has_new_parents)):
        return refusal
    is_changed = bool(step.changes) and not is_new
    return failed_phase(live, is_changed=is_changed) or lack_of_readiness(live, is_new=is_new)


async def _read(api: Api, path: ObjectPath) -> JsonObject:
    try:
        return await api.get(path)
    except ForbiddenError as error:
        group = path.api_version.rpartition("/")[0]
        raise MissingPermissionError(f"get {path.plural}.{group}".rstrip(".")) from error


async def _of_autoscaler(api: Api, live: JsonObject, *, has_new_metrics: bool) -> Progress:
    named, namespace = part(live, "spec", "scaleTargetRef"), live["metadata"]["namespace"]
    resource = await api.resource(named["kind"], named.get("apiVersion"))
    path = ObjectPath(resource.api_version, resource.plural, namespace, named["name"])
    target, least = await _read(api, path), number(part(live, "spec"), "minReplicas", 1)
    ready, name = number(part(target, "status"), "readyReplicas"), f"{named['kind']} {path.name}"
    counts = f"{name} has {ready} of at least {least} pods ready"
    if ready >= least:
        # Without a metrics API, an autoscaler never scales, but still keeps its bounds.
        obstacle = _why_it_cannot_scale(live) if has_new_metrics else None
        return Progress("underway", obstacle) if obstacle else Progress("done", counts)
    if number(part(target, "spec"), "replicas", 1) == 0:
        return Progress("unverified", f"{name} is scaled to zero, which turns its autoscaler off")
    conditions = listed(part(target, "status"), "conditions")
    errors = (each.get("message") for each in conditions if each.get("type") == "ReplicaFailure")
    return Progress("underway", ": ".join((counts, *map(str, errors))))


def _sets_metrics(step: PlanStep) -> bool:
    fields = ("spec.metrics", "spec.targetCPUUtilizationPercentage")
    return is_created(step) or any(change.path.is_within(*fields) for change in step.in_full)


def _why_it_cannot_scale(live: JsonObject) -> str | None:
    """Return what an autoscaler reports, unless it has read all the metrics that it has now.

    Its status may have no generation, so only the names of the metrics show that it is current.
    """
    status = part(live, "status")
    for condition in listed(status, "conditions"):
        is_about_scaling = condition.get("type") in ("AbleToScale", "ScalingActive")
        if is_about_scaling and condition.get("status") == "False":
            return f"it cannot scale: {condition.get('message')}"
    wanted = set(map(_name_of_metric, listed(part(live, "spec"), "metrics")))
    if wanted <= set(map(_name_of_metric, listed(status, "currentMetrics"))):
        return None
    return "it has not read all its metrics yet"


def _name_of_metric(metric: JsonObject) -> str:
    """Return what identifies a metric, both in the spec and in the status."""
    kind = str(metric.get("type"))
    source = part(metric, kind[:1].lower() + kind[1:])
    return compact([kind, *map(source.get, ("name", "container", "metric"))])


async def _with_fault_of_pods(
    api: Api, progress: Progress, rollout: JsonObject, now: datetime
) -> Progress:
    """Add why pods are failing. Argo Rollouts reports those as progress, until its deadline."""
    fault, (namespace, name) = None, name_of(rollout)
    if progress.state == "underway":
        with suppress(ApiError):
            pods = await selected_pods(api, rollout, "Rollout")
            fault = Snapshot(ObjectKey(namespace, "Rollout", name), None, pods, now).state.fault
    message = f"{progress.message}; pods are failing ({fault})"
    return replace(progress, message=message) if fault else progress


def _of_rollout(rollout: ArgoRollout) -> Progress:
    phase = rollout.status.get("phase")
    if not rollout.is_observed:
        return Progress("underway", "Argo Rollouts has not seen the change yet")
    if rollout.is_aborted and rollout.serves_only_stable:
        serving = "the update was aborted, and the previous revision serves"
        return Progress("degraded", f"{serving}: {rollout.message}")
    if phase == "Degraded":
        return Progress("degraded", rollout.message)
    if phase == "Healthy":
        return Progress("done", f"revision {rollout.revision} is fully promoted")
    updated = number(rollout.status, "updatedReplicas")
    reach = f"{rollout.position}, with {updated} of {rollout.replicas} pods updated"
    if rollout.is_paused_by_user or rollout.waits_for_promotion:
        state = "it is paused at" if rollout.is_paused_by_user else "it waits for a promotion at"
        return Progress("unverified", f"{state} {reach}")
    return Progress("underway", f"it is at {reach}")


def _of_application(live: JsonObject, *, is_sync: bool) -> Progress:
    status = part(live, "status")
    if application.is_syncing(live):
        return Progress("underway", "Argo CD is syncing it")
    # Argo CD assesses the health when it refreshes an Application, which it does after each sync.
    synced_at = application.last_sync(live).get("finishedAt") or ""
    if (status.get("reconciledAt") or "") < synced_at:
        return Progress("underway", "Argo CD has not refreshed it since the sync")
    if not is_sync and (pending := _undeployed_spec(live)) is not None:
        return pending
    health = part(status, "health").get("status", "Unknown")
    message = f"Argo CD reports {health}"
    if health == "Healthy":
        return Progress("done", message)
    if health == "Degraded":
        return Progress("degraded", message)
    return Progress("unverified" if health == "Suspended" else "underway", message)


def _undeployed_spec(live: JsonObject) -> Progress | None:
    """Return the progress while the health of an Application is still that of its old spec."""
    if not application.is_compared(live):
        return Progress("underway", "Argo CD has not compared it with its source yet")
    if part(live, "status", "sync").get("status") == "Synced":
        return None
    is_automated = application.is_automated(live)
    return Progress("underway" if is_automated else "unverified", "Argo CD reports OutOfSync")
