"""Requests that have scaled ``web`` from 3 to 5 replicas, and what has become of that change."""

from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.incidents.withdrawal import withdrawn
from tests.support.harnesses.reconciler import UNWATCHED, approved_harness
from tests.support.objects.builders import roll_out
from tests.support.virtual_time import START


async def scaled(**spec: Any) -> ApprovalRequest:
    """It has succeeded."""
    harness = await approved_harness(**(UNWATCHED | spec))
    await harness.reconcile()
    return harness.request


async def overwritten(replicas: int) -> ApprovalRequest:
    """Another writer has set this number while the request was verified."""
    harness = await approved_harness()

    def sync(live: dict[str, Any]) -> None:
        live["spec"]["replicas"] = replicas
        roll_out(live)

    harness.later(1, sync)
    await harness.reconcile()
    return harness.request


def answered_no(request: ApprovalRequest, reason: str, evidence: str) -> ApprovalRequest:
    """The request after its success was withdrawn."""
    return request.with_status(withdrawn(request, reason, evidence, START))


def afterward(request: ApprovalRequest, **status: Any) -> ApprovalRequest:
    """The request with more fields in its status, as they are stored."""
    stored = request.status.to_json() | status
    return request.with_status(type(request.status).model_validate(stored))
