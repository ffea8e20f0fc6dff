"""Reads whether a CronJob or a route works. Their own status does not say that."""

from collections.abc import Sequence

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import has_condition, listed, part
from countersign.errors import ForbiddenError
from countersign.operations.model.change import Change
from countersign.operations.model.outcome import Progress
from countersign.operations.objects.backends import new_backends


async def failure_of_cron_job(api: Api, cron_job: JsonObject) -> Progress | None:
    """Return a failure if Jobs with the present template have failed, and no success is known.

    After a success, the template is not to blame for a failure. The result is also None if the Jobs
    may not be listed. Raises ``ApiError``.
    """
    status = part(cron_job, "status")
    succeeded = status.get("lastSuccessfulTime") or ""
    if part(cron_job, "spec").get("suspend") or succeeded >= (status.get("lastScheduleTime") or ""):
        return None
    path = ObjectPath("batch/v1", "jobs", name_of(cron_job)[0])
    try:
        jobs = [job async for job in api.select(path) if _is_run_of(cron_job, job)]
    except ForbiddenError:
        return None
    failed = (job["metadata"] for job in jobs if has_condition(job, "Failed"))
    first = min(failed, key=lambda job: job["creationTimestamp"], default=None)
    # Kubernetes keeps only the last few Jobs, so the time shows a success that is no longer there.
    if first is None or first["creationTimestamp"] < succeeded:
        return None
    if any(has_condition(job, "Complete") for job in jobs):
        return None
    message = f"its Job {first['name']} has failed, and none like it is known to have succeeded"
    return Progress("degraded", message)


def _is_run_of(cron_job: JsonObject, job: JsonObject) -> bool:
    """Whether a Job belongs to a CronJob, and has the pods of its present template."""
    owners = (owner.get("uid") for owner in listed(job["metadata"], "ownerReferences"))
    wanted = part(cron_job, "spec", "jobTemplate", "spec", "template", "spec")
    return cron_job["metadata"]["uid"] in owners and part(job, "spec", "template", "spec") == wanted


async def missing_backends(api: Api, changes: Sequence[Change], route: JsonObject) -> list[str]:
    """Return those of ``new_backends`` that are known not to exist, as ``namespace/name``.

    One list answers for all of them, however many a manifest names. Raises ``ApiError``.
    """
    namespace, missing = name_of(route)[0], new_backends(changes, route)
    if not missing:
        return []
    try:
        async for service in api.select(ObjectPath("v1", "services", namespace)):
            missing.discard(name_of(service)[1])
    except ForbiddenError:
        return []
    return [f"{namespace}/{name}" for name in sorted(missing)]
