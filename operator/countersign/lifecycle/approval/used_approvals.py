"""Remembers the approvals with a date that have counted, even if their requests are deleted.

Each namespace has one ConfigMap in the operator's namespace, where no requester can write.
docs/reference/threats.md says who gains what.
"""

import asyncio
import hashlib
import json
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import CheckResult
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import strings
from countersign.errors import ApiError
from countersign.policy.freshness import VALIDITY

MOST_REMEMBERED = 4000
"""For each namespace. They take about 400 KB."""
_NAME_PREFIX = "countersign-used-approvals."
_KEPT = VALIDITY + timedelta(days=1)
"""A little longer than an approval counts, because the clock can be corrected."""


class UsedApprovals:
    """Maps a checksum of the request's name, the signer and the date to that date and a UID."""

    def __init__(self, connection: Connection, own_namespace: str) -> None:
        self._connection = connection
        self._own_namespace = own_namespace
        self._lock = asyncio.Lock()  # One sync can create many requests.

    async def claim(
        self, request: ApprovalRequest, signer: str, given_at: datetime, now: datetime
    ) -> CheckResult:
        """Reserve an approval for a request, unless another one has it. Raises ``ApiError``."""
        async with self._lock:
            while True:
                try:
                    return await self._claim(request, signer, given_at, now)
                except ApiError as error:
                    if not error.conflict:  # Otherwise, a former leader has just written.
                        raise

    async def _claim(
        self, request: ApprovalRequest, signer: str, given_at: datetime, now: datetime
    ) -> CheckResult:
        metadata = request.metadata
        # Argo CD creates a hook under another name in each sync.
        identity = (metadata.generate_name or metadata.name, signer, given_at.isoformat())
        key = hashlib.sha256(json.dumps(identity).encode()).hexdigest()[:32]
        own = f"{given_at.isoformat()} {metadata.uid}"
        name = f"{_NAME_PREFIX}{metadata.namespace}"
        path = ObjectPath("v1", "configmaps", self._own_namespace, name)
        live = await self._read(path)
        stored = strings(live, "data")
        if key in stored:
            return "Remembered" if stored[key] == own else "Used"
        oldest = (now - _KEPT).isoformat()
        kept = {other: value for other, value in stored.items() if value > oldest}
        if len(kept) >= MOST_REMEMBERED:  # Forgetting one would let its request run again.
            return "MemoryFull"
        await self._write(path, live, kept | {key: own})
        return "Remembered"

    async def _read(self, path: ObjectPath) -> JsonObject | None:
        try:
            return await self._connection.request(Call("GET", path.url))
        except ApiError as error:
            if not error.not_found:
                raise
            return None

    async def _write(self, path: ObjectPath, live: JsonObject | None, data: JsonObject) -> None:
        """Raises ``ApiError`` with a conflict if the ConfigMap has changed since it was read."""
        if live is not None:
            await self._connection.request(Call("PUT", path.url, live | {"data": data}))
            return
        metadata = {"name": path.name, "labels": {"app.kubernetes.io/name": "countersign"}}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}
        collection = ObjectPath("v1", "configmaps", path.namespace)
        await self._connection.request(Call("POST", collection.url, body))
