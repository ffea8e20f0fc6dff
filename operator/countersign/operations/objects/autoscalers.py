"""Finds the autoscalers of a workload."""

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.objects import part
from countersign.operations.model.target import Target


async def autoscalers_of(api: Api, workload: Target) -> list[JsonObject]:
    """Return the HorizontalPodAutoscalers that scale a workload. Raises ``ApiError``."""
    path = ObjectPath("autoscaling/v2", "horizontalpodautoscalers", workload.namespace)
    return [autoscaler async for autoscaler in api.select(path) if scales(autoscaler, workload)]


def scales(autoscaler: JsonObject, workload: Target) -> bool:
    """Whether a HorizontalPodAutoscaler, or a ScaledObject of KEDA, names a workload."""
    reference = part(autoscaler, "spec", "scaleTargetRef")
    kind = reference.get("kind", "Deployment")  # Only KEDA has that default.
    return (kind, reference.get("name")) == (workload.kind, workload.name)
