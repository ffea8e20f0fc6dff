"""Deletes the pods that block the rollout of a StatefulSet, if the approved plan includes that.

See decision 27 for what a requester can gain by it.
"""

import asyncio
from contextlib import suppress
from dataclasses import replace

from countersign.cluster.interface import Cluster, ObjectPath
from countersign.cluster.objects import part
from countersign.cluster.pods import Pod
from countersign.errors import AbsentError, ApiError, ConflictError, RejectedError
from countersign.evidence.pods.blocking_pods import blocking_pods
from countersign.evidence.pods.pod_state import is_starting
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.health_watch import new_evidence

_INTERVAL_SECONDS = 2.0


async def delete_stuck_pod(cluster: Cluster, journal: Journal, pod: Pod) -> bool:
    """Delete a pod as the executor service account. Raises ``ApiError`` and ``RejectedError``.

    Returns False if the pod has changed since it was read, because it may be ready by now.
    """
    account = replace(journal.request.service_account, operation="DeletePod", undone_operation=None)
    preconditions = {"uid": pod.uid, "resourceVersion": pod.version}
    path = ObjectPath("v1", "pods", pod.namespace, pod.name)
    try:
        await cluster.acting_as(account).delete(path, {"preconditions": preconditions})
    except ConflictError, AbsentError:
        return False
    return True


async def replace_stuck_pods(execution: Execution, ref: StepRef) -> None:
    """Keep deleting the stuck pods of the steps that are verified with this one, until canceled.

    If that fails, the verification times out and names the pods.
    """
    cluster, journal = execution.cluster, execution.journal
    plan, index = journal.plan, ref.index
    indexes = [at for at in (index, *plan.awaiting(index)) if plan.steps[at].replaces_stuck_pods]
    while indexes and not ref.is_rollback:
        for at in indexes:
            with suppress(ApiError, RejectedError):
                for pod in await _stuck_pods(cluster, journal, at):
                    if await _may_write(execution) and await delete_stuck_pod(
                        cluster, journal, pod
                    ):
                        deleted = (*_deleted(journal, at), pod.name)
                        journal.note(StepRef(at), deleted_pods=deleted)
        await asyncio.sleep(_INTERVAL_SECONDS)


async def _may_write(execution: Execution) -> bool:
    suspension = await execution.approval.suspension(execution.journal.request, execution.stop)
    return suspension is None and not execution.stop.is_set()


async def _stuck_pods(cluster: Cluster, journal: Journal, index: int) -> list[Pod]:
    """Return the pods that the plan lists for deletion, and that still block the rollout.

    A running pod first gets the time that its probes allow for a start.
    """
    step, now = journal.plan.steps[index], journal.clock.now()
    if not (names := {*(step.replaces_stuck_pods or ())}.difference(_deleted(journal, index))):
        return []
    snapshot = await new_evidence(cluster, journal).snapshot(step.key, (), now)
    if snapshot is None or part(snapshot.live, "metadata").get("uid") != step.target.uid:
        return []
    return [
        pod
        for pod in blocking_pods(snapshot.live or {}, snapshot.pods)
        if pod.name in names
        if pod.phase == "Pending" or not is_starting(pod, now)
    ]


def _deleted(journal: Journal, index: int) -> tuple[str, ...]:
    """Return the names of the stuck pods that were already deleted for a step."""
    entry = journal.progress.of_step(index)
    return (entry.deleted_pods if entry else None) or ()
