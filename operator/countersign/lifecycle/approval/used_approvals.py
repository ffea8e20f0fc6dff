"""Remembers the approvals that Git could bring back, even if their requests are deleted.

Each namespace has one ConfigMap in the operator's namespace, where no requester can write.
docs/reference/threats.md says who gains what.
"""

import asyncio
import hashlib
import json
from contextlib import suppress
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.signature import CheckResult
from countersign.cluster.connection import METADATA_ONLY, Call, Connection, pages
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, strings
from countersign.errors import AbsentError, ConflictError
from countersign.policy.freshness import VALIDITY
from countersign.schema.resources import API_VERSION, PLURAL

MOST_REMEMBERED = 4000
"""For each namespace. They take up to 520 KB."""
_NAME_PREFIX = "countersign-used-approvals."
_KEPT = VALIDITY + timedelta(days=1)
"""A little longer than an approval counts, because the clock can be corrected."""
_AUTOMATIC = "automatic."
"""The start of the keys of automatic approvals, which have no date at which they would end."""


class UsedApprovals:
    """Maps a checksum of each approval to a time and the UID of its request.

    Its methods reserve an approval for a request, unless another one has it. They raise
    ``ApiError``.
    """

    def __init__(self, connection: Connection, own_namespace: str) -> None:
        self._connection = connection
        self._own_namespace = own_namespace
        self._lock = asyncio.Lock()  # One sync can create many requests.

    async def claim(
        self, request: ApprovalRequest, signer: str, given_at: datetime, now: datetime
    ) -> CheckResult:
        """Reserve an approval with a date."""
        metadata = request.metadata
        # Argo CD creates a hook under another name in each sync.
        key = _checksum(metadata.generate_name or metadata.name, signer, given_at.isoformat())
        return await self._claim(request, key, given_at, now)

    async def claim_automatic(self, request: ApprovalRequest, now: datetime) -> CheckResult:
        """Reserve a policy's approval of these actions under this name."""
        actions = _checksum(*(step.to_json() for step in request.spec.all_steps))
        return await self._claim(
            request, f"{_prefix(request.metadata.name)}{actions[:16]}", now, now
        )

    async def _claim(
        self, request: ApprovalRequest, key: str, at: datetime, now: datetime
    ) -> CheckResult:
        async with self._lock:
            while True:
                with suppress(ConflictError):  # A former leader has just written.
                    return await self._try_claim(request, key, at, now)

    async def _try_claim(
        self, request: ApprovalRequest, key: str, at: datetime, now: datetime
    ) -> CheckResult:
        metadata = request.metadata
        name = f"{_NAME_PREFIX}{metadata.namespace}"
        path = ObjectPath("v1", "configmaps", self._own_namespace, name)
        live = await self._read(path)
        stored = strings(live, "data")
        if key in stored:
            return "Remembered" if stored[key].endswith(f" {metadata.uid}") else "Used"
        oldest = (now - _KEPT).isoformat()
        old = {other for other, value in stored.items() if value <= oldest}
        in_use: tuple[str, ...] = (_AUTOMATIC,)
        if len(stored) >= MOST_REMEMBERED:  # Git still has those whose requests exist.
            in_use = tuple(map(_prefix, await self._request_names(metadata.namespace)))
        kept = {k: value for k, value in stored.items() if k not in old or k.startswith(in_use)}
        if len(kept) >= MOST_REMEMBERED:  # Forgetting one would let its request run again.
            return "MemoryFull"
        await self._write(path, live, kept | {key: f"{at.isoformat()} {metadata.uid}"})
        return "Remembered"

    async def _request_names(self, namespace: str) -> list[str]:
        call = Call("GET", ObjectPath(API_VERSION, PLURAL, namespace).url, accept=METADATA_ONLY)
        items = [*listed(page, "items") async for page in pages(self._connection, call)]
        return [item["metadata"]["name"] for item in items]

    async def _read(self, path: ObjectPath) -> JsonObject | None:
        try:
            return await self._connection.request(Call("GET", path.url))
        except AbsentError:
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


def _checksum(*values: object) -> str:
    return hashlib.sha256(json.dumps(values).encode()).hexdigest()[:32]


def _prefix(request_name: str) -> str:
    return f"{_AUTOMATIC}{_checksum(request_name)[:16]}."
