"""Expands the short forms of a case into manifests."""

from collections.abc import Iterator
from typing import Any

from benchmarks.repairs.cases import Case

Manifest = dict[str, Any]


def manifest(api_version: str, kind: str, name: str, **fields: Any) -> Manifest:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def definition(kind: dict[str, str]) -> Manifest:
    """The CRD for an entry of ``kinds``, which accepts any field."""
    plural = kind.get("plural", f"{kind['kind'].lower()}s")
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    spec = {
        "group": kind["group"],
        "scope": kind.get("scope", "Namespaced"),
        "names": {"kind": kind["kind"], "plural": plural},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": schema}],
    }
    name = f"{plural}.{kind['group']}"
    return manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", name, spec=spec)


def manifests(case: Case, closed_port: int) -> Iterator[Manifest]:
    """All objects except CRDs. Webhooks call a local port on which nothing listens."""
    yield from (_node(name, spec) for name, spec in case.nodes.items())
    yield from _storage(case)
    for name, data in case.configs.items():
        yield manifest("v1", "ConfigMap", name, data=data)
    for name, data in case.secrets.items():
        yield manifest("v1", "Secret", name, stringData=data)
    for name, spec in case.services.items():
        yield manifest("v1", "Service", name, spec=spec)
    yield from (_workload(name, app) for name, app in case.apps.items())
    yield from case.objects
    for name, kind in case.hooks.items():
        yield _webhook(name, kind, case.namespace, closed_port)


def _node(name: str, spec: Manifest) -> Manifest:
    """A node whose taint keeps the pods of other cases away."""
    resources = {"cpu": "8", "memory": "32Gi", "pods": "100"}
    node = manifest("v1", "Node", name, status={"allocatable": resources, "capacity": resources})
    node["metadata"]["labels"] = {"kubernetes.io/hostname": name}
    return node | {"spec": {"taints": [{"key": "reserved", "effect": "NoSchedule"}], **spec}}


def _storage(case: Case) -> Iterator[Manifest]:
    namespace = case.namespace
    if case.volumes:
        fields = {"provisioner": "example.org/none", "allowVolumeExpansion": True}
        yield manifest("storage.k8s.io/v1", "StorageClass", namespace, **fields)
    shared = {"accessModes": ["ReadWriteOnce"], "storageClassName": namespace}
    for name, volume in case.volumes.items():
        csi = {"driver": "none.example.org", "volumeHandle": f"{namespace}-{name}"}
        spec = {**shared, "capacity": {"storage": "1Gi"}, "csi": csi}
        if volume.get("formerClaim"):
            spec["claimRef"] = {"namespace": namespace, "name": volume["claim"], "uid": "former"}
        yield manifest("v1", "PersistentVolume", f"{namespace}-{name}", spec=spec)
        if "claim" in volume:
            claim = {**shared, "resources": {"requests": {"storage": "1Gi"}}}
            yield manifest("v1", "PersistentVolumeClaim", volume["claim"], spec=claim)


def _workload(name: str, app: Manifest) -> Manifest:
    container = {"name": name, "image": f"example/{name}:1", **app.get("container", {})}
    pod = {"containers": [container], **app.get("pod", {})}
    volumes = (("reads", "configMap", "name"), ("mounts", "persistentVolumeClaim", "claimName"))
    for key, source, field in volumes:
        if key in app:
            pod["volumes"] = [{"name": "data", source: {field: app[key]}}]
            container["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
    for key, source in (("envFrom", "configMapRef"), ("secret", "secretRef")):
        if key in app:
            container["envFrom"] = [{source: {"name": app[key]}}]
    if "node" in app:
        pod["nodeSelector"] = {"kubernetes.io/hostname": app["node"]}
        pod["tolerations"] = [{"key": "reserved", "operator": "Exists"}]
    labels, kind = {"app": name, **app.get("labels", {})}, app.get("kind", "Deployment")
    template = {"metadata": {"labels": labels}, "spec": pod}
    spec: Manifest = {"selector": {"matchLabels": labels}, "template": template}
    if kind == "Deployment":
        spec["replicas"] = app.get("replicas", 1)
    return manifest("apps/v1", kind, name, spec=spec | app.get("spec", {}))


def _webhook(name: str, kind: str, namespace: str, port: int) -> Manifest:
    rule = {
        "apiGroups": [""],
        "apiVersions": ["v1"],
        "operations": ["CREATE"],
        "resources": ["pods"],
    }
    webhook = {
        "name": f"{name}.example.org",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "failurePolicy": "Fail" if kind == "Validating" else "Ignore",
        "clientConfig": {"url": f"https://127.0.0.1:{port}/"},
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
        "rules": [rule],
    }
    api_version = "admissionregistration.k8s.io/v1"
    return manifest(api_version, f"{kind}WebhookConfiguration", name, webhooks=[webhook])
