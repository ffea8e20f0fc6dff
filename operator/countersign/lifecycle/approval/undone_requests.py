"""Reads the request that an undo names in ``spec.undoes``."""

from __future__ import annotations

from collections.abc import Sequence

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Connection
from countersign.errors import ApiError, RejectedError
from countersign.lifecycle.ports import RequestReader
from countersign.operations.model.operation import Operation
from countersign.policy.requirement import Undone
from countersign.policy.requirements.undo import is_recorded_undo, recorded_undo, undo_key
from countersign.schema.resources import permission_to_approve

log = structlog.get_logger()
_ALL_USERS = "system:authenticated"
_ADVICE = "Remove spec.undoes to propose it anyway."


class UndoneRequests:
    """Reads them, and asks who may still approve them."""

    def __init__(self, repository: RequestReader, connection: Connection) -> None:
        self._repository = repository
        self._connection = connection

    async def undone_types(
        self, request: ApprovalRequest, operations: Sequence[Operation]
    ) -> list[str | None]:
        """For each operation of a request, the type of the operation that it undoes, if any.

        Raises ``RejectedError`` if the operations are not what undoes the other request.
        """
        if request.spec.undoes is None:
            return [None] * len(operations)
        undone = await self._read_original(request)
        if undone is None:
            message = f"There is no request {request.spec.undoes} in this namespace. {_ADVICE}"
            raise RejectedError("Invalid", message)
        parts = [_one_per_target(each, request.metadata.namespace) for each in operations]
        _check_is_undo_of(request, [part for each in parts for part in each], undone)
        types = {key: step.operation.type for key, step in recorded_undo(undone)}
        return [types[undo_key(each[0])] if each else None for each in parts]

    async def evidence(self, request: ApprovalRequest) -> Undone | None:
        """The request that another one undoes, for policies; None if it cannot be read."""
        user = request.spec.requested_by or ""
        try:
            undone = await self._read_original(request)
            if undone is None or undone.status.risk_level is None:
                return None
            # Not the groups of the earlier signature: the user may have left them since.
            groups = request.spec.requester_groups if request.spec.submitted_by is None else ()
            right = permission_to_approve(undone.status.risk_level, undone.metadata.namespace)
            may_approve = await is_allowed(
                self._connection, right, user=user, groups=[*groups, _ALL_USERS]
            )
        except ApiError as error:
            log.warning("the request that is undone cannot be read", error=str(error))
            return None
        return Undone(undone, may_approve)

    async def _read_original(self, request: ApprovalRequest) -> ApprovalRequest | None:
        return await self._repository.request(request.metadata.namespace, request.spec.undoes or "")


def _one_per_target(operation: Operation, namespace: str) -> list[Operation]:
    return [part.on(target) for part in operation.split(namespace) for target in part.all_targets]


def _check_is_undo_of(
    request: ApprovalRequest, parts: Sequence[Operation], undone: ApprovalRequest
) -> None:
    """Raise ``RejectedError`` if operations are not the recorded undo of a request."""
    problem, account = None, undone.spec.service_account_name
    if not undone.phase.terminal:
        problem = f"{undone.key} has not ended"
    elif not is_recorded_undo(parts, undone):
        problem = (
            f"This does not undo {undone.key}; kubectl countersign undo proposes the correct change"
        )
    elif request.spec.service_account_name != account:
        problem = f"{undone.key} ran as service account {account}, and this would not"
    if problem is not None:
        raise RejectedError("Invalid", f"{problem}. {_ADVICE}")
