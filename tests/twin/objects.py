"""The objects that exist before a generated repair. `NODE` stands for the twin's own node."""

import json

from tests.support.cluster.users import RBAC
from tests.support.objects import workloads
from tests.support.objects.workloads import JsonObject

NODE = "the-node"
_LIST_PODS = {"apiGroups": [""], "resources": ["pods"], "verbs": ["list"]}
_READER = {"apiGroup": RBAC, "kind": "Role", "name": "reader"}
_LOOKOUT = {"apiGroup": RBAC, "kind": "User", "name": "lookout"}


def _workload(kind: str, name: str, **spec) -> JsonObject:
    body = workloads.workload(kind, name, **spec)
    pod = body["spec"]["template"]["spec"]
    pod["containers"][0] |= {
        "args": ["--port=80"],
        "env": [{"name": "HOST", "value": "a"}, {"name": "URL", "value": "http://$(HOST)"}],
        "envFrom": [{"configMapRef": {"name": "settings", "optional": True}}],
        "ports": [{"name": "http", "containerPort": 80}],
        "resources": {"requests": {"memory": "64Mi"}, "limits": {"memory": "128Mi"}},
    }
    pod["containers"].append({"name": "side", "image": "example/side:1"})
    if kind == "DaemonSet":
        pod |= workloads.on_node(NODE)
    return body


def _service(name: str) -> JsonObject:
    spec = {"selector": {"app": "web"}, "ports": [{"name": "http", "port": 80}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


def _ingress(name: str) -> JsonObject:
    backend = {"service": {"name": "web", "port": {"number": 80}}}
    paths = [{"path": path, "pathType": "Prefix", "backend": backend} for path in ("/api", "/")]
    spec = {"rules": [{"http": {"paths": paths}}]}
    kind = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress"}
    return {**kind, "metadata": {"name": name}, "spec": spec}


def _rbac(kind: str, name: str, **fields) -> JsonObject:
    return {"apiVersion": f"{RBAC}/v1", "kind": kind, "metadata": {"name": name}, **fields}


def manifest_of(target: str) -> JsonObject:
    """A new copy of the manifest of an object, such as `deployment/web`."""
    kind, _, name = target.partition("/")
    widget = {"metadata": {"name": name}, "spec": {"size": 1, "zones": ["a"]}}
    manifest = {
        "deployment": lambda: _workload("Deployment", name, replicas=2),
        "statefulset": lambda: _workload("StatefulSet", name, replicas=2),
        "daemonset": lambda: _workload("DaemonSet", name),
        "service": lambda: _service(name),
        "ingress": lambda: _ingress(name),
        "configmap": lambda: workloads.config_map(name, pool="5", mode="safe"),
        "widget": lambda: workloads.widget() | widget,
        "horizontalpodautoscaler": lambda: workloads.autoscaler(name, 2, 4),
        "cronjob": lambda: workloads.cron_job(name),
        "pod": lambda: workloads.pod(name),
        "role": lambda: _rbac("Role", name, rules=[_LIST_PODS]),
        "rolebinding": lambda: _rbac("RoleBinding", name, roleRef=_READER, subjects=[_LOOKOUT]),
        "node": lambda: workloads.node(name),
    }[kind]()
    return json.loads(json.dumps(manifest))  # Shared maps would become anchors in YAML.
