"""Recognizes a Deployment whose template another controller releases as a canary."""

from collections.abc import Iterable

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import controller_of
from countersign.cluster.objects import listed, part
from countersign.errors import RefusedError
from countersign.evidence.pods.baseline import Snapshot
from countersign.evidence.pods.neighbors import Neighbor
from countersign.operations.impact.argo_rollout_pods import using_template
from countersign.operations.model.images import repository_of


async def is_template(api: Api, snapshot: Snapshot, neighbors: Iterable[Neighbor] | None) -> bool:
    """Whether Flagger or a Rollout is known to serve users with another workload's pods.

    Flagger serves from a copy whose name ends with ``-primary``, and gives the Deployment itself
    pods only during an analysis. ``neighbors`` save the read of a copy that does not exist, if the
    namespace's workloads were listed. Raises a transient ``ApiError``.
    """
    workload, live = snapshot.workload, snapshot.live
    if workload.kind != "Deployment" or live is None:
        return False
    name = f"{workload.name}-primary"
    may_exist = neighbors is None or any(other.workload.name == name for other in neighbors)
    if may_exist or not snapshot.desired:
        try:
            primary = await api.get(ObjectPath("apps/v1", "deployments", workload.namespace, name))
        except RefusedError:
            pass
        else:
            return not snapshot.desired or _is_copy(primary, live)
    return not snapshot.desired and bool(await using_template(api, live))


def _is_copy(primary: JsonObject, live: JsonObject) -> bool:
    """Whether a Deployment is Flagger's, or runs the same program. Its name alone proves little."""
    is_owned = (controller_of(primary) or {}).get("kind") == "Canary"
    return is_owned or _repositories(primary) == _repositories(live)


def _repositories(live: JsonObject) -> list[str]:
    containers = listed(part(live, "spec", "template", "spec"), "containers")
    return [repository_of(str(container.get("image"))) for container in containers]
