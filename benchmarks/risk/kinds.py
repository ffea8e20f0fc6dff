"""The kinds that are sampled: the namespaced ones of which an application consists."""

import re
from dataclasses import dataclass
from typing import Any, Final

JsonObject = dict[str, Any]


@dataclass(frozen=True)
class Kind:
    """``versions`` are those that a current cluster serves, or that the stand-in CRD does."""

    name: str
    plural: str
    group: str = ""
    versions: tuple[str, ...] = ("v1",)

    @property
    def resource(self) -> str:
        """Its name for kubectl and RBAC, such as ``deployments.apps``."""
        return f"{self.plural}.{self.group}".rstrip(".")

    @property
    def api_versions(self) -> list[str]:
        return [f"{self.group}/{version}".lstrip("/") for version in self.versions]


BUILT_IN: Final = (
    Kind("Deployment", "deployments", "apps"),
    Kind("StatefulSet", "statefulsets", "apps"),
    Kind("DaemonSet", "daemonsets", "apps"),
    Kind("CronJob", "cronjobs", "batch"),
    Kind("Job", "jobs", "batch"),
    Kind("Service", "services"),
    Kind("ConfigMap", "configmaps"),
    Kind("PersistentVolumeClaim", "persistentvolumeclaims"),
    Kind("Ingress", "ingresses", "networking.k8s.io"),
    Kind("NetworkPolicy", "networkpolicies", "networking.k8s.io"),
    Kind("HorizontalPodAutoscaler", "horizontalpodautoscalers", "autoscaling", ("v2", "v1")),
    Kind("PodDisruptionBudget", "poddisruptionbudgets", "policy"),
)
CUSTOM: Final = (
    Kind("SealedSecret", "sealedsecrets", "bitnami.com", ("v1alpha1",)),
    Kind("ExternalSecret", "externalsecrets", "external-secrets.io", ("v1", "v1beta1", "v1alpha1")),
    Kind("Certificate", "certificates", "cert-manager.io"),
    Kind("PrometheusRule", "prometheusrules", "monitoring.coreos.com"),
    Kind("ServiceMonitor", "servicemonitors", "monitoring.coreos.com"),
    Kind("HTTPRoute", "httproutes", "gateway.networking.k8s.io", ("v1", "v1beta1")),
)
KINDS: Final = {kind.name: kind for kind in (*BUILT_IN, *CUSTOM)}
_WITH_PODS: Final = ("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob")
_REQUIRED: Final = {
    "Deployment": ("selector",),
    "StatefulSet": ("selector",),
    "DaemonSet": ("selector",),
    "Service": ("ports", "externalName"),
    "PersistentVolumeClaim": ("accessModes",),
    "HorizontalPodAutoscaler": ("scaleTargetRef",),
}
"""The spec of a whole object has at least one of these fields."""
_NAME: Final = re.compile(r"[a-z0-9][a-z0-9.-]*")


def is_sampled(manifest: JsonObject) -> bool:
    kind = KINDS.get(str(manifest.get("kind")))
    return kind is not None and manifest.get("apiVersion") in kind.api_versions


def is_complete(manifest: JsonObject) -> bool:
    """Whether it looks like a whole object, and not like a patch for Kustomize or a template.

    The API server has the last word, when the sample runs.
    """
    name = _at(manifest, "metadata", "name")
    if not isinstance(name, str) or not _NAME.fullmatch(name):
        return False
    kind, spec = manifest["kind"], manifest.get("spec")
    if kind in _REQUIRED and not any(_at(spec, field) for field in _REQUIRED[kind]):
        return False
    if kind in _WITH_PODS:
        return _has_images(_at(spec, "jobTemplate") if kind == "CronJob" else manifest)
    return kind == "ConfigMap" or bool(spec)


def stand_in(kind: Kind) -> JsonObject:
    """A CRD that accepts any object of a custom kind."""
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [
        {"name": each, "served": True, "storage": each == kind.versions[0], "schema": schema}
        for each in kind.versions
    ]
    # The API server requires this annotation for groups that end in k8s.io.
    annotations = {"api-approved.kubernetes.io": "unapproved, a stand-in"}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": kind.resource, "annotations": annotations},
        "spec": {
            "group": kind.group,
            "scope": "Namespaced",
            "names": {"kind": kind.name, "plural": kind.plural},
            "versions": versions,
        },
    }


def _has_images(workload: Any) -> bool:
    containers = _at(workload, "spec", "template", "spec", "containers")
    return isinstance(containers, list) and all(_at(each, "image") for each in containers)


def _at(value: Any, *keys: str) -> Any:
    for key in keys:
        value = value.get(key) if isinstance(value, dict) else None
    return value
