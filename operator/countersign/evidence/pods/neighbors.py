"""Finds the other workloads of a namespace that have lost all their ready pods during a request.

A change can take down its clients, which no plan knows. Only the statuses of workloads are read.
"""

import asyncio
import hashlib
from collections.abc import Collection, Iterable
from typing import NamedTuple

from countersign.api.workloads import IDLE_NEIGHBORS_LIMIT, WorkloadRecord
from countersign.cluster.interface import Api, ObjectPath
from countersign.cluster.objects import part
from countersign.errors import ApiError
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.operations.objects.fields import owners
from countersign.operations.objects.rollout_status import wanted_pods
from countersign.schema.models import format_seconds
from countersign.schema.object_key import ObjectKey, listing


class Neighbor(NamedTuple):
    """A workload of a namespace. ``created`` is as Kubernetes writes times."""

    workload: ObjectKey
    digest: str
    """It stands for the name in a status, whose readers may not be allowed to list workloads."""
    created: str
    released: str
    """When the last program that manages its pod template has written it."""
    wants_pods: bool
    has_ready_pods: bool

    @property
    def is_down(self) -> bool:
        return self.wants_pods and not self.has_ready_pods


async def list_neighbors(api: Api, namespace: str) -> list[Neighbor] | None:
    """List the workloads of a namespace for a baseline; None if that fails."""
    try:
        return await _list(api, namespace)
    except ApiError:
        return None


def idle_neighbors(neighbors: Iterable[Neighbor] | None) -> str | None:
    """Return the digests of those without ready pods, separated by spaces; None if unknown."""
    if neighbors is None:
        return None
    digests = " ".join(other.digest for other in neighbors if not other.has_ready_pods)
    return digests if len(digests) <= IDLE_NEIGHBORS_LIMIT else None


async def lost_neighbors(
    api: Api, records: Collection[WorkloadRecord], affected: Collection[ObjectKey] = ()
) -> list[ObjectKey]:
    """Return the other workloads that had a ready pod at the baseline, and have none now.

    Workloads that want no pods are left out. So are those with a release of their own since then,
    unless the request has ``affected`` them. Raises ``ApiError``.
    """
    lost: list[ObjectKey] = []
    for record in records:
        if (baseline := record.baseline) is None or baseline.idle_neighbors is None:
            continue
        since, were_idle = format_seconds(baseline.at), baseline.idle_neighbors.split()
        for other in await _list(api, record.name.namespace):
            was_up = other.created < since and other.digest not in were_idle
            has_own_cause = other.released > since and other.workload not in affected
            if other.is_down and was_up and not has_own_cause:
                lost.append(other.workload)
    return sorted({*lost} - {record.name for record in records})


async def still_down(api: Api, lost: Collection[ObjectKey]) -> list[ObjectKey]:
    """Return those of some workloads that have no ready pod now. Raises ``ApiError``."""
    neighbors = [*await _list(api, namespace) for namespace in {key.namespace for key in lost}]
    return sorted(other.workload for other in neighbors if other.is_down and other.workload in lost)


def outage_message(names: Iterable[ObjectKey]) -> str:
    """Return the sentence that names the other workloads that have lost all their ready pods."""
    return f"Lost all ready pods during the request: {listing(names)}."


async def _list(api: Api, namespace: str) -> list[Neighbor]:
    neighbors = []

    async def add(kind: str) -> None:
        async for live in api.select(ObjectPath("apps/v1", f"{kind.lower()}s", namespace)):
            metadata, status = live["metadata"], part(live, "status")
            neighbor = Neighbor(
                ObjectKey(namespace, kind, metadata["name"]),
                digest=hashlib.sha256(str(metadata.get("uid")).encode()).hexdigest()[:7],
                created=metadata.get("creationTimestamp", ""),
                released=max(
                    (str(entry.get("time", "")) for entry in owners(live, ("spec", "template"))),
                    default="",
                ),
                wants_pods=bool(wanted_pods(kind, live)),
                has_ready_pods=bool(status.get("readyReplicas") or status.get("numberReady")),
            )
            neighbors.append(neighbor)

    await asyncio.gather(*map(add, ROLLED_OUT))
    return neighbors
