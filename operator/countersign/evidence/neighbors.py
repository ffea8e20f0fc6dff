"""Finds the other workloads of a namespace that have lost all their ready pods during a request.

A change can take down its clients, which no plan knows. Only the statuses of workloads are read.
"""

from __future__ import annotations

import asyncio
import hashlib
from collections.abc import Collection, Iterable
from datetime import datetime

from countersign.api.workloads import IDLE_NEIGHBORS_LIMIT, WorkloadRecord
from countersign.cluster.interface import Api, ObjectPath
from countersign.cluster.metadata import Workload
from countersign.cluster.objects import part
from countersign.errors import ApiError
from countersign.operations.objects.rollout_status import wanted_pods
from countersign.schema.models import format_seconds


async def idle_neighbors(api: Api, namespace: str) -> str | None:
    """Return the workloads of a namespace that have no ready pods; None if that is unknown.

    The result is for a baseline. It has digests instead of names, separated by spaces, because the
    users who can read a request may not be allowed to list workloads.
    """
    try:
        digests = " ".join(await _without_ready_pods(api, namespace))
    except ApiError:
        return None
    return digests if len(digests) <= IDLE_NEIGHBORS_LIMIT else None


async def lost_neighbors(api: Api, records: Collection[WorkloadRecord]) -> list[str]:
    """Return the other workloads that had a ready pod at the baseline, and have none now.

    Workloads that want no pods are left out. Raises ``ApiError``.
    """
    lost: list[str] = []
    for record in records:
        if (baseline := record.baseline) is None or baseline.idle_neighbors is None:
            continue
        idle = await _without_ready_pods(api, Workload.parse(record.name).namespace, baseline.at)
        lost += (idle[digest] for digest in idle.keys() - baseline.idle_neighbors.split())
    return sorted({*lost} - {record.name for record in records})


def outage_message(names: Iterable[str]) -> str:
    """Return the sentence that names the other workloads that have lost all their ready pods."""
    return f"Lost all ready pods during the request: {', '.join(names)}."


async def _without_ready_pods(
    api: Api, namespace: str, since: datetime | None = None
) -> dict[str, str]:
    """Return the workloads without ready pods, by a digest of their UIDs.

    With ``since``, it omits those that want no pods, or that were created after that time.
    """
    idle = {}

    async def add(kind: str) -> None:
        async for live in api.select(ObjectPath("apps/v1", f"{kind.lower()}s", namespace)):
            metadata, status = live["metadata"], part(live, "status")
            is_old = since and metadata.get("creationTimestamp", "") < format_seconds(since)
            has_ready_pods = status.get("readyReplicas") or status.get("numberReady")
            counts = since is None or (is_old and wanted_pods(kind, live))
            if counts and not has_ready_pods:
                digest = hashlib.sha256(str(metadata.get("uid")).encode()).hexdigest()[:7]
                idle[digest] = Workload(namespace, kind, metadata["name"]).described

    await asyncio.gather(*map(add, ("Deployment", "StatefulSet", "DaemonSet")))
    return idle
