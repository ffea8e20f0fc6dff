"""The Job that RunJob creates from a CronJob: its manifest, and what the plan shows about it."""

from __future__ import annotations

import shlex

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part, strings
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import Change, digest_of
from countersign.operations.model.plan import VALUE_LIMIT
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip

LATE = 3600
"""Seconds after the approval. From then on, a missing Job may have run and been removed."""
MIN_TTL = 2 * LATE
"""The minimum ``ttlSecondsAfterFinished``: an interrupted attempt has to find its Job, even if a
clock is slow."""
_DEFAULT_TTL = 24 * 3600
_CONTAINERS_SHOWN = 5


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
    """The images and commands of the Job, and a digest of all its fields."""
    field = f"Job {name}" if name else "Job (its name ends with the request's UID)"
    template = part(cron_job, "spec", "jobTemplate")
    digest = digest_of([template, _spec(template)])
    mark = f" ({digest[:23]})"
    after = clip(_words(template), VALUE_LIMIT - len(mark)) + mark
    return (Change(field=field, after=after, signed=(digest,)),)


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


def _words(template: JsonObject) -> str:
    """The images and commands, without passwords."""
    containers = listed(part(template, "spec", "template", "spec"), "containers")
    parts = []
    for each in containers[:_CONTAINERS_SHOWN]:
        words = [str(word) for field in ("command", "args") for word in each.get(field) or ()]
        runs = f": {without_secrets(shlex.join(words))}" if words else ""
        parts.append(f"{each.get('image')}{runs}")
    if len(containers) > _CONTAINERS_SHOWN:
        parts.append(f"{len(containers) - _CONTAINERS_SHOWN} more containers")
    return "; ".join(parts)
