"""Finds the other workloads of a namespace that have lost all their ready pods during a request.

A change can take down its clients, which no plan knows. Only the statuses of workloads are read.
"""

from __future__ import annotations

import asyncio
import hashlib
from collections.abc import Collection, Iterable
from typing import NamedTuple

from countersign.api.workloads import IDLE_NEIGHBORS_LIMIT, WorkloadRecord
from countersign.cluster.interface import Api, ObjectPath
from countersign.cluster.metadata import Workload, name_of
from countersign.cluster.objects import number, part
from countersign.errors import ApiError
from countersign.operations.objects.rollout_status import wanted_pods
from countersign.schema.models import format_seconds

_KINDS = ("Deployment", "StatefulSet", "DaemonSet")


class _Idle(NamedTuple):
    """A workload without ready pods. ``digest`` is that of its UID."""

    name: str
    digest: str
    created: str
    wanted: int


async def idle_neighbors(api: Api, namespace: str) -> str | None:
    """Return the workloads without ready pods, for a baseline; None if they are not known.

    The result has digests instead of names, because users may read only the request.
    """
    try:
        digests = " ".join(idle.digest for idle in await _without_ready_pods(api, namespace))
    except ApiError:
        return None
    return digests if len(digests) <= IDLE_NEIGHBORS_LIMIT else None


async def lost_neighbors(api: Api, records: Collection[WorkloadRecord]) -> list[str]:
    """Return the workloads that had a ready pod at the baseline, and want one but have none now.

    Raises ``ApiError``.
    """
    own, lost = {record.name for record in records}, list[str]()
    for record in records:
        if (baseline := record.baseline) is None or baseline.idle_neighbors is None:
            continue
        before, at = set(baseline.idle_neighbors.split()), format_seconds(baseline.at)
        lost += (
            idle.name
            for idle in await _without_ready_pods(api, Workload.parse(record.name).namespace)
            if idle.wanted and idle.created < at
            if idle.digest not in before and idle.name not in own
        )
    return sorted(lost)


def outage_message(names: Iterable[str]) -> str:
    return f"Lost all ready pods during the request: {', '.join(names)}."


async def _without_ready_pods(api: Api, namespace: str) -> list[_Idle]:
    async def of_kind(kind: str) -> list[_Idle]:
        return [
            _Idle(
                Workload(namespace, kind, name_of(live)[1]).described,
                hashlib.sha256(str(live["metadata"].get("uid")).encode()).hexdigest()[:7],
                str(live["metadata"].get("creationTimestamp", "")),
                wanted_pods(kind, live),
            )
            async for live in api.select(ObjectPath("apps/v1", f"{kind.lower()}s", namespace))
            if not number(part(live, "status"), "readyReplicas")
            if not number(part(live, "status"), "numberReady")
        ]

    return [idle for own in await asyncio.gather(*map(of_kind, _KINDS)) for idle in own]
