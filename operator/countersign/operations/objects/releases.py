"""Which release an object belongs to, and whether that release's pipeline may delete it."""

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import controller_of, labels_of
from countersign.cluster.objects import part, strings
from countersign.operations.objects.backends import ROUTES
from countersign.operations.objects.fields import managers
from countersign.operations.objects.gitops import GITOPS_MANAGERS, helm_managers
from countersign.operations.objects.hooks import is_hook
from countersign.operations.objects.managed_fields import entries_of
from countersign.schema.resources import RELEASE

KEEP = "helm.sh/resource-policy"
_SYNC_OPTIONS = "argocd.argoproj.io/sync-options"
AUTOSCALERS = ("HorizontalPodAutoscaler", "ScaledObject.keda.sh")
_WITHOUT_DATA = frozenset(
    {
        *("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod", "CronJob"),
        *("Rollout.argoproj.io", "Service", "NetworkPolicy", "PodDisruptionBudget"),
        *ROUTES,
        *AUTOSCALERS,
        "VerticalPodAutoscaler.autoscaling.k8s.io",
        *(f"{kind}.monitoring.coreos.com" for kind in ("ServiceMonitor", "PodMonitor", "Probe")),
        "PrometheusRule.monitoring.coreos.com",
        *(f"{kind}.networking.istio.io" for kind in ("VirtualService", "DestinationRule")),
    }
)
"""docs/guides/pipelines.md lists the same kinds."""


def label_for(manifest: JsonObject, release: str) -> str | None:
    """Return the value of the label that a release gives to an object; None for no label.

    It is empty for what belongs to no release: releases can share a ConfigMap, and Helm never
    deletes a hook that a chart has dropped. A Job ends by itself, and with a label of ours it would
    not get those of its pods.
    """
    if manifest["kind"] == "Job":
        return None
    return "" if manifest["kind"] == "ConfigMap" or is_hook(manifest) else release


def release_of(live: JsonObject | None) -> str | None:
    """Return the value of an object's label; None if no release has applied it."""
    return labels_of(live or {}).get(RELEASE)


def is_in_pipeline(live: JsonObject) -> bool:
    """Whether a release has applied an object, and neither Helm, Argo CD nor Flux has since."""
    owners = managers(live, ("metadata", "labels", RELEASE))
    tools = {*helm_managers(live), *GITOPS_MANAGERS}
    times = [(entry.get("manager"), str(entry.get("time", ""))) for entry in entries_of(live)]
    released_at = max((time for manager, time in times if manager in owners), default="")
    is_taken = any(manager in tools and time > released_at for manager, time in times)
    return release_of(live) is not None and not is_taken


def is_left_to_pipeline(live: JsonObject) -> bool:
    """Whether only its pipeline can end an object that the files lack."""
    return is_in_pipeline(live) and controller_of(live) is None and not _is_kept(live)


def _is_kept(live: JsonObject) -> bool:
    """Whether an object has an annotation with which Helm or Argo CD would keep it."""
    annotations = strings(live, "metadata", "annotations")
    options = {option.strip() for option in annotations.get(_SYNC_OPTIONS, "").split(",")}
    return annotations.get(KEEP, "").strip().lower() == "keep" or "Prune=false" in options


def may_hold_data(group_kind: str, live: JsonObject) -> bool:
    """Whether deleting an object may lose data. That is assumed for every unknown kind."""
    retention = part(live, "spec", "persistentVolumeClaimRetentionPolicy")
    return group_kind not in _WITHOUT_DATA or retention.get("whenDeleted") == "Delete"
