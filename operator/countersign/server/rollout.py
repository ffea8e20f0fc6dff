"""Why the pods of a running change are not ready, as far as the user may read them."""

from collections import Counter
from dataclasses import dataclass

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.client.api import Client
from countersign.client.transport.gather import gather
from countersign.client.transport.listing import pages
from countersign.cluster.connection import Call
from countersign.cluster.interface import ObjectPath
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import part, selector_query
from countersign.cluster.pods import Pod
from countersign.errors import ApiError
from countersign.evidence.pods.symptoms import symptom
from countersign.operations.model.target import ObjectReference
from countersign.text.untrusted import clip

_KINDS_WITH_REPLICAS = ("Deployment", "StatefulSet")


@dataclass(frozen=True)
class Rollout:
    """A workload, and why its pods are not ready. Each cause has its number of pods."""

    name: str
    causes: tuple[tuple[str, int], ...]


async def rollout(client: Client, request: ApprovalRequest) -> tuple[Rollout, ...]:
    """The workloads that a running request changes. What the user may not read is left out."""
    if request.phase is not Phase.EXECUTING:
        return ()
    started = (step.planned for step in request.steps if step.state not in ("Waiting", "NotRun"))
    targets = {
        each.key: each.target for each in started if each.target.kind in _KINDS_WITH_REPLICAS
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
        url = ObjectPath("v1", "pods", target.namespace).url
        listing = pages(client.connection, Call("GET", url, query=(("labelSelector", labels),)))
        pods = [Pod.of(item) async for page in listing for item in page] if labels else []
    except ApiError:  # They may not read it, or it was deleted. The request shows the progress.
        return None
    return Rollout(target.name, _causes(pods))


def _causes(pods: list[Pod]) -> tuple[tuple[str, int], ...]:
    """Why pods are not ready, each reason once, the most frequent first."""
    symptoms = (symptom(pod) for pod in pods if not (pod.is_ready or pod.is_leaving))
    return tuple(Counter(clip(text, 300) for text in symptoms if text).most_common(5))
