"""Reads the request that an undo names in ``spec.undoes``."""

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
    """Loads the request that an undo refers to, and checks the undo against it."""

    def __init__(self, repository: RequestReader, connection: Connection) -> None:
        self._repository = repository
        self._connection = connection

    async def undone_types(
        self, request: ApprovalRequest, operations: Sequence[Operation]
    ) -> list[str | None]:
        """Verify an undo, and return the type of the operation that each of its own reverts.

        For a request that is no undo, every entry is None. Raises ``RejectedError`` if the original
        request does not exist, or if the operations are not its recorded undo.
        """
        if request.spec.undoes is None:
            return [None] * len(operations)
        undone = await self._read_original(request)
        if undone is None:
            message = f"There is no request {request.spec.undoes} in this namespace. {_ADVICE}"
            raise RejectedError("Invalid", message)
        parts = [_one_per_target(each, request.metadata.namespace) for each in operations]
        _check_is_undo_of(request, [*each for each in parts], undone)
        types = {key: step.operation.type for key, step in recorded_undo(undone)}
        return [types[undo_key(each[0])] if each else None for each in parts]

    async def evidence(self, request: ApprovalRequest) -> Undone | None:
        """Load the original of an undo, and whether the undo's requester may approve its risk.

        Policies with ``undoAlone`` need both. Returns None if the original cannot be read.
        """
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
        """Read the request that ``spec.undoes`` names; None if it does not exist."""
        return await self._repository.request(request.metadata.namespace, request.spec.undoes or "")


def _one_per_target(operation: Operation, namespace: str) -> list[Operation]:
    """Split an operation into one operation for each of its targets."""
    return [part.on(target) for part in operation.split(namespace) for target in part.all_targets]


def _check_is_undo_of(
    request: ApprovalRequest, parts: Sequence[Operation], undone: ApprovalRequest
) -> None:
    """Raise ``RejectedError`` unless the operations are the recorded undo of ``undone``.

    That request must also have ended, and must have run as the same service account.
    """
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
