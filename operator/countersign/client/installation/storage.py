"""Reads what etcd holds, what the archive does, and what the knowledge base covers."""

from contextlib import suppress
from datetime import date, datetime, timedelta
from typing import Literal, NamedTuple

from pydantic import Field, ValidationError
from pydantic.json_schema import SkipJsonSchema

from countersign.client.namespaces import read_index
from countersign.client.permitted import PermittedReader
from countersign.client.records.archive_report import ArchiveReport, Success, read_report
from countersign.client.transport.gather import gather
from countersign.cluster.connection import count
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.errors import ForbiddenError
from countersign.schema.census import Census, Stored
from countersign.schema.models import LeanModel
from countersign.schema.resources import (
    API_VERSION,
    ARCHIVE_NAME,
    INDEX_CENSUS_KEY,
    INDEX_OLDEST_KEY,
    INDEX_STORE_KEY,
    PLURAL,
)

TOO_MANY_BYTES = 400 * 2**20
"""About a fifth of etcd's default quota of 2 GiB. The alert CountersignManyRequests has it too."""
NOUNS: dict[Stored, str] = {
    "requests": "request",
    "incidents": "incident",
    "playbooks": "playbook",
    "knowledge": "knowledge record",
}
_LONGEST_RUN = timedelta(hours=6)
"""The ``activeDeadlineSeconds`` of the archive's Job."""
_PROVISIONING = timedelta(minutes=5)
"""How long a claim may be pending while its volume is created."""
Job = Literal["absent", "scheduled", "suspended", "failing", "unreported", "unknown"]


class UnusableClaim(NamedTuple):
    """A claim that keeps the archive's pod from starting. Without a phase, it does not exist."""

    name: str
    phase: str | None


class Storage(LeanModel):
    """What accumulates. Absent fields are not known, or do not exist yet."""

    requests: int | None = Field(default=None, description="The API server's estimate.")
    namespace: str | None = Field(default=None, description="Set if only that one was counted.")
    census: Census | None = Field(default=None, description="The operator's last full read.")
    knowledge_store: str | None = Field(default=None, description="configmap or sql.")
    knowledge_since: date | None = Field(default=None, description="Its oldest execution.")
    archive_job: Job = Field(default="unknown", description="The state of the archive's CronJob.")
    last_archived: Success | None = Field(default=None, description="The last successful run.")
    unusable_claim: SkipJsonSchema[UnusableClaim | None] = Field(default=None, exclude=True)
    """Programs get it as a problem."""


async def read_storage(reader: PermittedReader, scope: str | None, namespace: str) -> Storage:
    """Count the requests of ``scope`` or all (None). ``namespace`` is the operator's.

    Raises ``ApiError``.
    """
    client = reader.client
    requests, index, report, cron_job = await gather(
        _count(reader, scope),
        read_index(client, namespace),
        read_report(client.connection, namespace),
        reader.get(ObjectPath("batch/v1", "cronjobs", namespace, ARCHIVE_NAME)),
    )
    if report is None:
        reader.unseen.append("You cannot read the archive's report, so its last run is unknown.")
    since = None
    with suppress(ValueError):  # It is empty until the first execution.
        since = date.fromisoformat(index.get(INDEX_OLDEST_KEY, ""))
    return Storage(
        requests=requests,
        namespace=scope,
        census=_census(reader, index.get(INDEX_CENSUS_KEY, "")),
        knowledge_store=index.get(INDEX_STORE_KEY),
        knowledge_since=since,
        archive_job=_job(cron_job, report, client.now()),
        last_archived=report.last_success if report else None,
        unusable_claim=await _unusable_claim(reader, cron_job, namespace),
    )


def mebibytes(size: int) -> str:
    return f"{size / 2**20:,.1f} MiB"


def _census(reader: PermittedReader, text: str) -> Census | None:
    """Parse the operator's census, and report what it does not cover."""
    try:
        census = Census.model_validate_json(text)
    except ValidationError:
        reader.unseen.append(
            "The size of the stored requests and the number of unreadable objects are unknown: "
            "the operator has not reported them yet, or you cannot read the namespace index."
        )
        return None
    reader.unseen += (
        f"The operator could not check all {NOUNS[kind]}s. Its log shows why."
        for kind in census.incomplete
    )
    return census


async def _unusable_claim(
    reader: PermittedReader, cron_job: JsonObject | None, namespace: str
) -> UnusableClaim | None:
    """Return a claim of the archive's pod that is missing, lost, or pending for too long."""
    pod = part(cron_job, "spec", "jobTemplate", "spec", "template", "spec")
    names = (
        part(each, "persistentVolumeClaim").get("claimName") for each in listed(pod, "volumes")
    )
    for name in filter(None, names):
        path = ObjectPath("v1", "persistentvolumeclaims", namespace, name)
        if (claim := await reader.get(path, "the archive's claim")) is None:
            continue
        phase = part(claim, "status").get("phase", "Pending") if claim else None
        is_starting = phase == "Pending" and not await _is_overdue(reader, claim, cron_job)
        if phase != "Bound" and not is_starting:
            return UnusableClaim(name, phase)
    return None


async def _is_overdue(
    reader: PermittedReader, claim: JsonObject, cron_job: JsonObject | None
) -> bool:
    """Whether a pending claim should have got its volume by now."""
    needed_at = datetime.fromisoformat(claim["metadata"]["creationTimestamp"])
    if await _may_wait_for_pod(reader, claim):
        started = part(cron_job, "status").get("lastScheduleTime")
        if not started or datetime.fromisoformat(started) < needed_at:
            return False
        needed_at = datetime.fromisoformat(started)
    return reader.client.now() - needed_at > _PROVISIONING


async def _may_wait_for_pod(reader: PermittedReader, claim: JsonObject) -> bool:
    """Whether a claim's storage class binds it only for its first pod, or cannot be read."""
    if not (name := part(claim, "spec").get("storageClassName")):
        return False
    found = await reader.get(ObjectPath("storage.k8s.io/v1", "storageclasses", None, name))
    return found is None or found.get("volumeBindingMode") == "WaitForFirstConsumer"


async def _count(reader: PermittedReader, scope: str | None) -> int | None:
    try:
        return await count(reader.client.connection, ObjectPath(API_VERSION, PLURAL, scope))
    except ForbiddenError:  # The list of open requests has reported that.
        return None


def _job(cron_job: JsonObject | None, report: ArchiveReport | None, now: datetime) -> Job:
    if cron_job is None:
        return "unknown"
    spec, status = part(cron_job, "spec"), part(cron_job, "status")
    if not spec:
        return "absent"
    if spec.get("suspend"):
        return "suspended"
    started, completed = (
        datetime.fromisoformat(status[key]) if status.get(key) else None
        for key in ("lastScheduleTime", "lastSuccessfulTime")
    )
    reported = report.last_success.at if report and report.last_success else None
    succeeded = max(filter(None, (completed, reported)), default=None)
    if started and (succeeded is None or succeeded < started):
        is_running = status.get("active") and now - started < _LONGEST_RUN
        return "scheduled" if is_running else "failing"
    is_silent = report is not None and reported is None
    return "unreported" if completed and is_silent else "scheduled"
