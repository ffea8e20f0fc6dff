"""How far a change has come: the pods of its target, as the user may read them."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.client.api import Client, gather
from countersign.cluster import pods
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import listed, number, part, selector_query
from countersign.errors import ApiError
from countersign.evidence.symptoms import symptom
from countersign.operations.model.target import ObjectReference
from countersign.text.untrusted import clip

_KINDS_WITH_REPLICAS = ("Deployment", "StatefulSet")
_MAX_PODS = 500


@dataclass(frozen=True)
class Rollout:
    """``updated`` of ``total`` pods have the new template; ``causes`` are why pods are not ready.

    Each cause has the number of pods that it keeps from being ready.
    """

    name: str
    updated: int
    total: int
    causes: tuple[tuple[str, int], ...]


async def rollout(client: Client, request: ApprovalRequest) -> tuple[Rollout, ...]:
    """The workloads that a running request changes. What the user may not read is left out."""
    if request.phase is not Phase.EXECUTING:
        return ()
    started = (step.planned for step in request.steps if step.state not in ("Waiting", "NotRun"))
    targets = {
        each.described: each.target for each in started if each.target.kind in _KINDS_WITH_REPLICAS
    }
    found = await gather(*(_read(client, each) for each in targets.values()))
    return tuple(each for each in found if each is not None)


async def _read(client: Client, target: ObjectReference) -> Rollout | None:
    resource = built_in(target.kind, target.api_version)
    if resource is None:
        return None
    path = ObjectPath(target.api_version, resource.plural, target.namespace, target.name)
    try:
        live = await client.connection.request(Call("GET", path.url))
        labels = selector_query(part(live, "spec", "selector"))
        query = (("labelSelector", labels), ("limit", str(_MAX_PODS)))
        own = Call("GET", ObjectPath("v1", "pods", target.namespace).url, query=query)
        items = listed(await client.connection.request(own), "items") if labels else []
    except ApiError:  # They may not read it, or it was deleted. The request shows the progress.
        return None
    status, total = part(live, "status"), number(part(live, "spec"), "replicas")
    return Rollout(
        target.name, min(number(status, "updatedReplicas"), total), total, _causes(items)
    )


def _causes(items: list[JsonObject]) -> tuple[tuple[str, int], ...]:
    """Why pods are not ready, each reason once, the most frequent first."""
    waiting = (each for each in items if not pods.is_ready(each) and not pods.is_leaving(each))
    return tuple(
        Counter(clip(found, 300) for each in waiting if (found := symptom(each))).most_common(5)
    )
