"""RunJob: run the Job of a CronJob now, like ``kubectl create job --from``."""

from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import Any

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, ObjectPath, PatchType
from countersign.cluster.objects import listed, part, strings
from countersign.errors import (
    OUTCOME_UNKNOWN,
    AbsentError,
    ApiError,
    ConflictError,
    RejectedError,
    StaleError,
)
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import DRY_RUN
from countersign.operations.bases.stamp import STAMP, is_stamped, path_of, reference
from countersign.operations.model.affected_pods import NO_PODS, AffectedPods
from countersign.operations.model.change import Change, digest_of
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, Operation, register
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.parameters import NAME_PATTERN, Parameters
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.operations.model.planned_change import PlannedChange
from countersign.operations.model.risk import Reason, Risk
from countersign.operations.model.roles import Role
from countersign.operations.objects.conventions import job_progress
from countersign.operations.objects.harmless import harmless_words
from countersign.operations.objects.secrets import without_secrets
from countersign.text.quoting import command_text
from countersign.text.untrusted import clip

LONGEST_NAME = 63
_UID_SHOWN = 8
_ALREADY_EXISTS = "AlreadyExists"
_DELETED = Progress(
    "degraded",
    "the Job was deleted before its result was recorded; its outcome is unknown",
)
LATE = 3600
"""Seconds after the approval. From then on, a missing Job may have run and been removed."""
MIN_TTL = 2 * LATE
"""The minimum ``ttlSecondsAfterFinished``: an interrupted attempt has to find its Job, even if a
clock is slow."""
_DEFAULT_TTL = 24 * 3600
_CONTAINERS_SHOWN = 5


class RunJobParameters(Parameters):
    """Parameters of RunJob."""

    name: str | None = Field(
        default=None,
        description="Name of the Job. Defaults to a name derived from the CronJob's name and the "
        "request's UID.",
        min_length=1,
        max_length=LONGEST_NAME,
        pattern=NAME_PATTERN,
    )


@register
class RunJob(Operation):
    """Creates a Job with the stamp. It cannot be created twice, because its name is fixed."""

    parameters: RunJobParameters = Field(default_factory=RunJobParameters, alias="runJob")

    leaves = "the Job may still be running"
    headline = Phrase("Run {name} now")
    is_predictable = False
    example = {"name": "report-now"}
    kinds = ("CronJob",)
    command = Command(
        "create job",
        object_flag="from",
        selector=False,
        sentences={
            "{job} --from=cronjob/{cronjob}": (
                "_CREATE JOB _NAMED? job _FROM CRONJOB cronjob place?",
                "_FROM CRONJOB cronjob _CREATE JOB _NAMED? job",
            )
        },
    )
    role = Role("jobs", "Create a Job from a CronJob.")
    verbs = ()
    writes_fields = is_deletion = False
    other_permissions = (
        *("create jobs.batch", "get jobs.batch", "patch jobs.batch"),
        "get pods/log",  # Only for tests, which have no role of their own, to report their output.
        # To set the CronJob as owner, where OwnerReferencesPermissionEnforcement is enabled.
        "update cronjobs.batch/finalizers",
    )
    earns_trust = True

    def risk(self, live: JsonObject | None) -> Reason:
        return Risk.MEDIUM, "a Job runs outside its schedule"

    def affected_pods(self, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
        return NO_PODS

    @classmethod
    def read_arguments(cls, words: Sequence[str]) -> dict[str, Any]:
        """Read the name of the Job."""
        if len(words) != 1 or "/" in words[0]:
            what = (
                f'"{clip(" ".join(words), 40)}" is not a valid Job name'
                if words
                else "The Job name is missing"
            )
            raise RejectedError(
                "Invalid", f"{what}. Write kubectl create job NAME --from=cronjob/NAME."
            )
        return {"name": words[0]}

    def write_arguments(self) -> list[str]:
        return [] if self.parameters.name is None else [self.parameters.name]

    def flat_parameters(self) -> dict[str, Any]:
        name = self.parameters.name
        return {"kind": "Job", "name": name, "fromCronJob": self.one.name}

    def changes_of(self, live: JsonObject, keepers: Sequence[JsonObject]) -> tuple[Change, ...]:
        return job_changes(self.parameters.name, live)

    async def plan(self, api: Api) -> Draft:
        """Read the CronJob, and create its Job as a dry run."""
        path = await path_of(api, self.one)
        live = await api.get(path)
        name = job_name(self, DRY_RUN)
        body = job_from(live, name, DRY_RUN.request_uid)
        try:
            await api.create(_jobs(path), body, dry_run=True)
        except ApiError as error:
            if error.reason == _ALREADY_EXISTS:
                raise _taken(path, name) from error
            raise
        return Draft(
            target=reference(path, self.one.kind, live),
            changes=job_changes(self.parameters.name, live),
            summary=f"Run {self.one.described} now",
            live=live,
            warnings=job_warnings(self.one.described, live),
        )

    async def execute(self, api: Api, planned: PlannedChange, context: StepContext) -> Outcome:
        """Create the Job, unless an earlier attempt has done so."""
        path = await path_of(api, planned.target)
        name = job_name(self, context)
        where = f"Job {path.namespace}/{name}"
        if context.applied:
            found = await _own_job(api, path, name, context)
            if found is None:
                raise RejectedError(
                    OUTCOME_UNKNOWN,
                    f"{where} was created, but was deleted before its result was recorded. It "
                    "will not be created again: check whether it did its work, and create a new "
                    "request if necessary.",
                )
            return _outcome(path, found, earlier=True)
        # If it is late, a missing Job may have run and been removed. So it is not created any more,
        # and a dry run only shows whether it exists.
        is_late = context.age > timedelta(seconds=LATE)
        try:
            job = await _create(api, self, planned, path, context, dry_run=is_late)
        except (StaleError, AbsentError, ConflictError) as error:
            found = await _own_job(api, path, name, context)
            if found is not None:
                return _outcome(path, found, earlier=True)
            if isinstance(error, ApiError) and error.reason == _ALREADY_EXISTS:
                raise _taken(path, name) from error
            raise  # Another conflict, for example of a quota, may not occur again.
        if is_late:
            raise RejectedError(
                OUTCOME_UNKNOWN,
                f"It was approved over {LATE // 60} minutes ago. {where} may have run and been "
                "removed since, or may never have been created: check whether it did its work, "
                "and create a new request if the Job is still needed.",
            )
        return _outcome(path, job)

    async def trace(self, api: Api, planned: PlannedChange, context: StepContext) -> Trace:
        path = await path_of(api, planned.target)
        name = job_name(self, context)
        found = await _own_job(api, path, name, context)
        return Trace.NONE if found is None else Trace.DONE

    async def poll(
        self, api: Api, planned: PlannedChange, outcome: Outcome, context: StepContext
    ) -> Progress:
        """Read the Job, but not its log, which readers of the request may not be allowed to see."""
        path = await path_of(api, planned.target)
        job = _jobs(path, job_name(self, context))
        try:
            live = await api.get(job)
        except AbsentError:
            return _DELETED
        if outcome.live is not None and live["metadata"]["uid"] != outcome.live["metadata"]["uid"]:
            return _DELETED
        return self.progress(planned, live)

    def started_job(self, context: StepContext) -> str:
        return job_name(self, context)

    async def stop(self, api: Api, planned: PlannedChange, context: StepContext) -> str:
        """Suspend the Job, which ends its pods."""
        path = await path_of(api, planned.target)
        name = job_name(self, context)
        job = await _own_job(api, path, name, context)
        if job is None or self.progress(planned, job).state != "underway":
            return ""
        body = {"metadata": {"uid": job["metadata"]["uid"]}, "spec": {"suspend": True}}
        await api.patch(_jobs(path, name), body, form=PatchType.MERGE)
        return f"Job {name} is suspended, which ends its pods"

    def progress(self, planned: PlannedChange, live: JsonObject) -> Progress:
        return job_progress(live)

    def gone(self, planned: PlannedChange) -> Progress:
        return _DELETED

    def effect(self, steps: Sequence[PlannedChange], pods: int) -> tuple[Phrase, ...]:
        return (Phrase("Starts a Job whose effect is unknown."),)


async def _create(
    api: Api,
    operation: RunJob,
    planned: PlannedChange,
    path: ObjectPath,
    context: StepContext,
    *,
    dry_run: bool,
) -> JsonObject:
    """Create the Job if the CronJob is still as approved."""
    cron_job = await api.get(path)
    planned.check_same_object(cron_job)
    if not planned.is_signed(job_changes(operation.parameters.name, cron_job)):
        raise StaleError(f"{planned.described} has changed since the plan (its job template).")
    body = job_from(cron_job, job_name(operation, context), context.stamp)
    return await api.create(_jobs(path), body, dry_run=dry_run)


async def _own_job(
    api: Api, path: ObjectPath, name: str, context: StepContext
) -> JsonObject | None:
    """Return the Job of this name, if this request has created it."""
    try:
        live = await api.get(_jobs(path, name))
    except AbsentError:
        return None
    return live if is_stamped(live, context) else None


def _outcome(path: ObjectPath, job: JsonObject, *, earlier: bool = False) -> Outcome:
    where = _jobs(path, job["metadata"]["name"])
    return Outcome(
        changed=True, live=job, watched=where, earlier=earlier, message=f"Job {where.name}"
    )


def _jobs(cron_job: ObjectPath, name: str = "") -> ObjectPath:
    return ObjectPath("batch/v1", "jobs", cron_job.namespace, name)


def _taken(path: ObjectPath, name: str) -> RejectedError:
    where = f"Job {path.namespace}/{name}"
    return RejectedError(
        "Invalid",
        f"{where} already exists and was not created by this request. Choose another name.",
    )


def job_name(operation: RunJob, context: StepContext) -> str:
    """The name in the parameters, or one that contains the beginning of the request's UID."""
    if operation.parameters.name:
        return str(operation.parameters.name)
    end = context.request_uid[:_UID_SHOWN] + (f"-{context.position}" if context.position else "")
    beginning = (operation.one.name or "")[: LONGEST_NAME - len(end) - 1]
    return f"{beginning.rstrip('-.')}-{end}"


def job_from(cron_job: JsonObject, name: str, request_uid: str) -> JsonObject:
    """The manifest of the Job, with the stamp.

    The Job belongs to the CronJob and is deleted with it. But it is not controlled by the CronJob,
    whose history limits would otherwise remove it after a few runs.
    """
    template = part(cron_job, "spec", "jobTemplate")
    metadata = cron_job["metadata"]
    annotations = {
        **strings(template, "metadata", "annotations"),
        "cronjob.kubernetes.io/instantiate": "manual",
        STAMP: request_uid,
    }
    return {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": {
            "name": name,
            "namespace": metadata.get("namespace"),
            "labels": strings(template, "metadata", "labels"),
            "annotations": annotations,
            "ownerReferences": [
                {
                    "apiVersion": "batch/v1",
                    "kind": "CronJob",
                    "name": metadata["name"],
                    "uid": metadata["uid"],
                }
            ],
        },
        "spec": _spec(template),
    }


def job_changes(name: str | None, cron_job: JsonObject) -> tuple[Change, ...]:
    """Return one change for the new Job, which shows its images and commands and a digest.

    The digest covers the whole template, so that any change of it needs a new approval.
    """
    field = f"Job {name}" if name else "Job (its name ends with the request's UID)"
    template = part(cron_job, "spec", "jobTemplate")
    digest = digest_of([template, _spec(template)])
    mark = f" ({digest[:23]})"
    actual, shown = (
        clip(_words(template, each), VALUE_LIMIT - len(mark)) + mark
        for each in (list, harmless_words)
    )
    return (Change(field=field, after=actual, signed=(digest,)).hiding(None, shown),)


def job_warnings(where: str, cron_job: JsonObject) -> tuple[str, ...]:
    """The settings of the CronJob that do not apply to a Job that is started manually."""
    spec, found = part(cron_job, "spec"), []
    policy = spec.get("concurrencyPolicy")
    if policy in ("Forbid", "Replace"):
        is_active = bool(listed(part(cron_job, "status"), "active"))
        overlap = (
            "Another of its Jobs is active, so both may run at the same time."
            if is_active
            else "A scheduled Job may start while it runs."
        )
        found.append(
            f"The concurrencyPolicy {policy} of {where} does not apply to this Job. {overlap}"
        )
    if spec.get("suspend"):
        found.append(f"{where} is suspended, but this Job runs anyway.")
    return tuple(found)


def _spec(template: JsonObject) -> JsonObject:
    """The ``spec`` of the Job, which is removed some time after it has finished."""
    spec = part(template, "spec")
    ttl = spec.get("ttlSecondsAfterFinished")
    ttl = max(ttl, MIN_TTL) if isinstance(ttl, int) else _DEFAULT_TTL
    return {**spec, "ttlSecondsAfterFinished": ttl}


def _words(template: JsonObject, shown: Callable[[list[str]], list[str]]) -> str:
    """Describe the first containers of a Job template by image and the ``shown`` command."""
    containers = listed(part(template, "spec", "template", "spec"), "containers")
    parts = []
    for each in containers[:_CONTAINERS_SHOWN]:
        words = [str(word) for field in ("command", "args") for word in each.get(field) or ()]
        runs = f": {without_secrets(command_text(shown(words)))}" if words else ""
        parts.append(f"{each.get('image')}{runs}")
    if len(containers) > _CONTAINERS_SHOWN:
        parts.append(f"{len(containers) - _CONTAINERS_SHOWN} more containers")
    return "; ".join(parts)
