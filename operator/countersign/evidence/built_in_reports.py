"""Reads whether a CronJob or a route works. Their own status does not say that."""

from __future__ import annotations

from collections.abc import Sequence
from http import HTTPStatus

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import has_condition, listed, part
from countersign.errors import ApiError
from countersign.operations.model.change import Change
from countersign.operations.model.outcome import Progress
from countersign.operations.objects.backends import new_backends

_MOST_READS = 64
"""A manifest can name thousands of Services, and each costs an API request."""


async def failure_of_cron_job(api: Api, cron_job: JsonObject) -> Progress | None:
    """Return a failure if Jobs with the present template have failed, and none has succeeded.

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
    except ApiError as error:
        if error.code != HTTPStatus.FORBIDDEN:
            raise
        return None
    failed = (job["metadata"] for job in jobs if has_condition(job, "Failed"))
    first = min(failed, key=lambda job: job["creationTimestamp"], default=None)
    # Kubernetes keeps only the last few Jobs, so the time shows a success that is no longer there.
    if first is None or first["creationTimestamp"] < succeeded:
        return None
    if any(has_condition(job, "Complete") for job in jobs):
        return None
    return Progress(
        "degraded", f"its Job {first['name']} has failed, and none like it has succeeded"
    )


def _is_run_of(cron_job: JsonObject, job: JsonObject) -> bool:
    """Whether a Job belongs to a CronJob, and has the pods of its present template."""
    owners = (owner.get("uid") for owner in listed(job["metadata"], "ownerReferences"))
    wanted = part(cron_job, "spec", "jobTemplate", "spec", "template", "spec")
    return cron_job["metadata"]["uid"] in owners and part(job, "spec", "template", "spec") == wanted


async def missing_backends(
    api: Api, changes: Sequence[Change], route: JsonObject
) -> list[tuple[str, str]]:
    """Return those of ``new_backends`` that are known not to exist. Raises ``ApiError``."""
    named = new_backends(changes, route)[:_MOST_READS]
    return [service for service in named if await _is_missing(api, *service)]


async def _is_missing(api: Api, namespace: str, name: str) -> bool:
    # Every executor role can list Services, but only one can get them.
    found = api.select(ObjectPath("v1", "services", namespace), fields=f"metadata.name={name}")
    try:
        return not [service async for service in found]
    except ApiError as error:
        if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.BAD_REQUEST):
            raise
        return False
