"""Finds the objects of the Helm release that a pipeline takes over, as the requester sees them."""

from countersign.client.api import Client
from countersign.client.releases.runs import Run
from countersign.client.targets import live_objects
from countersign.client.transport import listing
from countersign.client.transport.gather import gather
from countersign.cluster.connection import METADATA_ONLY, Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import strings
from countersign.errors import ApiError
from countersign.operations.model.plan import Plan
from countersign.operations.model.roles import OBJECTS
from countersign.operations.model.target import ObjectReference
from countersign.operations.objects.gitops import HELM_RELEASE

_INSTALLED_BY_HELM = (("labelSelector", "app.kubernetes.io/managed-by=Helm"),)
_KINDS_OF_CHARTS = [kind for kind in OBJECTS.kinds if kind not in ("Pod", "ReplicaSet")]


async def objects_of_helm(client: Client, run: Run, plan: Plan) -> list[ObjectReference]:
    """Return the objects of the Helm release that has installed the run's workload, if any."""
    existing = (step.target for step in plan.steps if step.target.uid and not step.hook)
    subject = next((target for target in existing if target.key in run.subjects), None)
    release = subject and _helm_release(await live_objects.read(client, subject) or {})
    if subject is None or not release:
        return []
    lists = await gather(
        *(_installed(client, kind, subject.namespace, release) for kind in _KINDS_OF_CHARTS)
    )
    return [subject, *(target for targets in lists for target in targets)]


async def _installed(
    client: Client, kind: str, namespace: str | None, release: str
) -> list[ObjectReference]:
    resource = await live_objects.resource_of(client, kind, None)
    url = ObjectPath(resource.api_version, resource.plural, namespace).url
    call = Call("GET", url, query=_INSTALLED_BY_HELM, accept=METADATA_ONLY)
    try:
        pages = listing.pages(client.connection, call)
        items = await listing.newest(pages, lambda item: _helm_release(item) == release, None)
    except ApiError:
        return []
    place = {"api_version": resource.api_version, "kind": kind, "namespace": namespace}
    return [ObjectReference(**place, name=item["metadata"]["name"]) for item in items]


def _helm_release(live: JsonObject) -> str | None:
    return strings(live, "metadata", "annotations").get(HELM_RELEASE)
