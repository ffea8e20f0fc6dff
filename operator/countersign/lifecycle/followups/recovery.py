"""Looks whether the workloads that a failed request has left without pods get them back.

Another request's rollback, or a database that returns, often does that within minutes.
"""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import Health
from countersign.api.phase import Phase
from countersign.api.tasks import TaskResult, TaskState
from countersign.evidence.judging.reader import Evidence
from countersign.evidence.results.readings import readings_at_the_end
from countersign.incidents.repair import ExecutedRequest
from countersign.operations.model.workloads import WORKLOADS, Affected
from countersign.schema.object_key import ObjectKey, listing


def failing_workloads(request: ApprovalRequest) -> list[ObjectKey]:
    """Return the workloads that lacked pods at the end, if nothing else was failing."""
    readings = readings_at_the_end(request)
    others = (readings.urls, readings.checks, readings.controllers)
    has_other_fault = any(own.health == Health.FAILING for kind in others for own in kind)
    if request.phase is not Phase.FAILED or has_other_fault:
        return []
    failing = [reading.name for reading in readings.workloads if reading.health == Health.FAILING]
    return failing if all(workload.kind in WORKLOADS for workload in failing) else []


async def look_for_recovery(executed: ExecutedRequest) -> TaskResult:
    """The task is done if they all have their pods, and skipped otherwise. Raises ``ApiError``."""
    request, failing = executed.request, failing_workloads(executed.request)
    evidence = Evidence(executed.cluster.acting_as(request.service_account))
    for workload in failing:
        entries = [Affected(name=workload, how="Configuration")]
        snapshot = await evidence.snapshot(workload, entries, executed.now)
        state = snapshot and snapshot.state
        if not state or state.fault or not 0 < state.desired <= state.ready:
            return TaskResult(TaskState.SKIPPED, f"{workload} has not recovered.")
    return TaskResult(TaskState.DONE, f"All pods of {listing(failing)} are ready again.")
