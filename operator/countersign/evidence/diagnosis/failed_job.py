"""Finds out how a Job has failed, and where its log is."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from countersign.api.causes import Problem, Symptom
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.metadata import Workload, name_of
from countersign.errors import ApiError
from countersign.operations.objects.job_output import last_pod_of, telling_container
from countersign.schema.notices import Notice


async def with_failed_job(api: Api, problem: Problem, job: JsonObject) -> Problem:
    """Add the Job and its exit code to a failure, and the command that prints its log."""
    (namespace, name), pod = name_of(job), None
    symptom = Symptom(workload=Workload(namespace, "Job", name).described)
    with suppress(ApiError):
        pod = await last_pod_of(api, job)
    if pod is None:
        return replace(problem, symptom=symptom)
    container = telling_container(pod)
    ends = (each.ended for each in pod.containers if each.name == container and each.has_failed)
    if (ended := next(ends, None)) is not None:
        symptom = symptom.model_copy(update={"exit_code": ended.code})
    # With job/NAME, kubectl would choose the pod, and prefer an earlier one.
    command = f"kubectl logs {pod.name} -n {namespace}"
    if len(pod.containers) > 1:
        command += f" -c {container}"
    advice = Notice.of("ReadLog", "To read its log", symptom.workload or "", command)
    return replace(problem, symptom=symptom, advice=(*problem.advice, advice))
