"""Reads the requests that were executed on an object, which its stamp names."""

from collections.abc import AsyncIterator

from countersign.api.approval_request import ApprovalRequest
from countersign.lifecycle.ports import RequestReader
from countersign.operations.bases.stamp import request_of
from countersign.operations.model.target import ObjectReference


class StampedRequests:
    """Serves one plan, and reads each request at most once. Raises ``ApiError``.

    It reads only the plan's own namespace, whose requests its requester can read too.
    """

    def __init__(self, reader: RequestReader, namespace: str) -> None:
        self._reader, self._namespace = reader, namespace
        self._names: dict[str, str] | None = None
        self._read: dict[str, ApprovalRequest | None] = {}

    async def on(self, target: ObjectReference) -> AsyncIterator[ApprovalRequest]:
        """Yield the requests that have written an object and still exist, the latest first."""
        for stamp in filter(None, (target.executed or "").split(",")):
            if request := await self._with_uid(request_of(stamp)):
                yield request

    async def _with_uid(self, uid: str) -> ApprovalRequest | None:
        if self._names is None:
            self._names = await self._reader.request_names(self._namespace)
        if uid in self._names and uid not in self._read:
            self._read[uid] = await self._reader.request(self._namespace, self._names[uid])
        return self._read.get(uid)
