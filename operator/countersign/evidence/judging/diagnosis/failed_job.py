"""Finds out how a Job has ended, and where its log is."""

from dataclasses import replace

from countersign.api.causes import Problem, Symptom
from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import has_condition
from countersign.errors import ApiError, RejectedError
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.job_pods import (
    has_running_container,
    last_pod_of,
    telling_container,
)
from countersign.schema.notices import Notice
from countersign.schema.object_key import ObjectKey


async def with_failed_job(api: Api, problem: Problem, job: JsonObject) -> Problem:
    """Add the Job and its exit code to a failure, and the command that prints its log."""
    namespace, name = name_of(job)
    symptom = Symptom(workload=ObjectKey(namespace, "Job", name))
    try:
        pod = await last_pod_of(api, job)
    except ApiError:
        return replace(problem, symptom=symptom)
    if pod is None:  # Kubernetes deletes the pod of a failed Job with restartPolicy OnFailure.
        return replace(problem, symptom=symptom.model_copy(update={"pods_deleted": True}))
    container = telling_container(pod)
    ends = (each.ended for each in pod.containers if each.name == container and each.has_failed)
    if (ended := next(ends, None)) is not None:
        symptom = symptom.model_copy(update={"exit_code": ended.code})
    # With job/NAME, kubectl would choose the pod, and prefer an earlier one.
    command = f"kubectl logs {pod.name} -n {namespace}"
    if len(pod.containers) > 1:
        command += f" -c {container}"
    advice = Notice.of("ReadLog", "To read its log", symptom.workload, command)
    return replace(problem, symptom=symptom, advice=(*problem.advice, advice))


async def has_succeeded(api: Api, step: PlanStep) -> bool:
    """Whether a step has created a Job from a manifest, and that Job is known to be complete."""
    if not (step.creates_job and step.operation.manifest):
        return False
    try:
        return has_condition(await api.get(await path_of(api, step.target)), "Complete")
    except ApiError, RejectedError:
        return False


async def may_be_running(api: Api, job: JsonObject) -> bool:
    """Whether a container of a Job is running, or that cannot be read."""
    try:
        return await has_running_container(api, job)
    except ApiError:
        return True
