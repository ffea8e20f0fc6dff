"""Reads the logs of the Jobs that a request has started from CronJobs, as the user.

The operator stores no log, because more users can read a request than the logs of its pods.
"""

from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.client.api import Client
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import pages
from countersign.cluster.connection import Call
from countersign.cluster.interface import ObjectPath
from countersign.cluster.logs import end_of_log
from countersign.cluster.pods import Pod
from countersign.errors import AbsentError, ApiError, ForbiddenError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.stamp import stamps_on
from countersign.operations.model.outcome import StepContext
from countersign.operations.objects.job_pods import most_recent, selector_of, telling_container
from countersign.operations.objects.output import tail
from countersign.text.suggestions import connection_options

_FORBIDDEN = Phrase("You are not allowed to read the log of Job {name}: {command}")
_GONE = Phrase("The pods of Job {name} are gone, so this finds no log of it: {command}")
_UNREADABLE = Phrase("The log of Job {name} cannot be read now. To try again: {command}")


@dataclass(frozen=True)
class JobLog:
    """The end of the log of a Job's last pod without passwords, or the reason why it is missing."""

    job: str
    text: str = ""
    why_missing: Phrase | None = None


async def read(client: Client, request: ApprovalRequest) -> tuple[JobLog, ...]:
    """Return the logs of the steps that have ended, except empty ones. Errors become reasons."""
    if _has_stored_logs(request):
        return ()
    uid, jobs = request.metadata.uid, _jobs_of(request)
    logs = await gather(*(_log_of(client, job, uid) for job in jobs)) if jobs else ()
    return tuple(log for log in logs if log.text or log.why_missing)


def _has_stored_logs(request: ApprovalRequest) -> bool:
    """Whether it has an output that no command or test explains, as up to release 0.11."""
    prints = (step.planned.is_test or step.planned.operation.argv for step in request.steps)
    return bool(request.output) and not any(prints)


def _jobs_of(request: ApprovalRequest) -> list[ObjectPath]:
    jobs = []
    for step in request.steps:
        if step.forward and step.forward.changed and step.forward.has_ended:
            uid, started_at = request.metadata.uid, step.forward.started_at
            context = StepContext(uid, started_at, position=step.index)
            if name := step.planned.operation.started_job(context):
                jobs.append(ObjectPath("batch/v1", "jobs", step.planned.target.namespace, name))
    return jobs


async def _log_of(client: Client, job: ObjectPath, request_uid: str) -> JobLog:
    try:
        if (pod := await _last_pod(client, job, request_uid)) is None:
            return _missing(job, _GONE)
        path = ObjectPath("v1", "pods", job.namespace, pod.name)
        text = await end_of_log(client.connection, path, telling_container(pod))
    except ApiError as error:
        if isinstance(error, ForbiddenError):
            return _missing(job, _FORBIDDEN)
        return _missing(job, _GONE if isinstance(error, AbsentError) else _UNREADABLE)
    return JobLog(job.name, tail(text))


async def _last_pod(client: Client, job: ObjectPath, request_uid: str) -> Pod | None:
    live = await client.connection.request(Call("GET", job.url))
    if not any(stamp.partition(".")[0] == request_uid for stamp in stamps_on(live)):
        return None  # A later Job has taken its name.
    url = ObjectPath("v1", "pods", job.namespace).url
    call = Call("GET", url, query=(("labelSelector", selector_of(live)),))
    return most_recent(
        [Pod.of(pod) async for page in pages(client.connection, call) for pod in page]
    )


def _missing(job: ObjectPath, why: Phrase) -> JobLog:
    command = f"kubectl logs job/{job.name} -n {job.namespace}{connection_options.get()}"
    return JobLog(job.name, why_missing=why.of(name=job.name, command=command))
