"""The pods of an Argo Rollout, also if it takes its template from a Deployment."""

from dataclasses import replace

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import int_or_percent, number, part, strings
from countersign.errors import ApiError
from countersign.operations.model.affected_pods import Disruption
from countersign.operations.objects.argo_rollout import API_VERSION, ArgoRollout
from countersign.schema.object_key import ObjectKey


def replaced(rollout: ArgoRollout, count: int) -> Disruption:
    """Return the disruption when ``count`` pods are replaced by those of another revision."""
    namespace, name = name_of(rollout.live)
    labels = strings(rollout.live, "spec", "selector", "matchLabels")
    labels = {**labels, **strings(rollout.live, "spec", "template", "metadata", "labels")}
    return Disruption(ObjectKey(namespace, "Rollout", name), labels, pods=count)


def restarted(rollout: ArgoRollout) -> Disruption:
    """Return the disruption of a restart, which evicts each pod before its replacement starts."""
    disruption = replaced(rollout, number(rollout.status, "replicas"))
    at_once, ready = _evicted_at_once(rollout), number(rollout.status, "readyReplicas")
    stops_all = at_once is None or at_once >= max(rollout.replicas, disruption.pods)
    return replace(disruption, all_replicas=ready > 0 and stops_all)


def is_restart_blocked(rollout: ArgoRollout) -> bool:
    """Whether so many pods are unavailable that the controller evicts none, available or not."""
    # The status of a blue-green Rollout counts only the active pods as available.
    surged = 0 if rollout.is_blue_green else number(rollout.status, "replicas")
    unavailable = max(rollout.replicas, surged) - number(rollout.status, "availableReplicas")
    at_once = _evicted_at_once(rollout)
    return at_once is not None and unavailable >= at_once


def _evicted_at_once(rollout: ArgoRollout) -> int | None:
    """Return how many pods a restart evicts at once, at least 1; None if the limit is not valid."""
    limit = rollout.strategy.get("maxUnavailable", "25%")
    count = int_or_percent(limit, rollout.replicas, up=False)
    return None if count is None else max(1, count)


async def using_template(api: Api, deployment: JsonObject) -> list[Disruption]:
    """The Rollouts whose ``workloadRef`` is this Deployment; empty if they cannot be listed."""
    namespace, name = name_of(deployment)
    labels = strings(deployment, "spec", "template", "metadata", "labels")
    try:
        rollouts = [
            ArgoRollout(live)
            async for live in api.select(ObjectPath(API_VERSION, "rollouts", namespace))
            if _refers_to(part(live, "spec", "workloadRef"), name)
        ]
    except ApiError:
        return []
    return [replace(replaced(rollout, rollout.replicas), labels=labels) for rollout in rollouts]


def _refers_to(reference: JsonObject, deployment: str) -> bool:
    named = (reference.get("apiVersion"), reference.get("kind"), reference.get("name"))
    return named == ("apps/v1", "Deployment", deployment)
