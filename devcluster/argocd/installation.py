"""Installs Argo CD's manifests and settings."""

import base64
import json
import secrets
from pathlib import Path
from typing import Any, Final

import yaml

from devcluster.argocd.customization import LUA
from devcluster.cluster import Cluster
from devcluster.system.waiting import wait_until

NAMESPACE: Final = "argocd"
SERVICE_ACCOUNT: Final = "argocd-application-controller"
_SERVED_TIMEOUT = 60.0  # usually 1 second
_APPLY = ("apply", "--server-side", "--namespace", NAMESPACE)


def install(cluster: Cluster, manifests: Path, *, account: str) -> None:
    """Apply Argo CD's `manifests` and ours. Argo CD deploys as the user `account`."""
    cluster.kubectl("create", "namespace", NAMESPACE)
    cluster.kubectl(*_APPLY, "--filename", manifests)
    served = ("get", "applications.argoproj.io,appprojects.argoproj.io", "--all-namespaces")
    wait_until(
        lambda: cluster.kubectl(*served, check=False).returncode == 0,
        timeout=_SERVED_TIMEOUT,
        what="Argo CD's own kinds to be served",
    )
    own = [_settings(), _secret(), _project(), _destination(cluster, account)]
    cluster.kubectl(*_APPLY, "--filename=-", input=yaml.safe_dump_all(own))
    cluster.kubectl("apply", "--server-side", "--field-manager=countersign", "--kustomize", LUA)


def _settings() -> dict[str, Any]:
    # Without this setting Argo CD fails if there are kinds that it may not read.
    return {**_object("v1", "ConfigMap", "argocd-cm"), "data": {"resource.respectRBAC": "normal"}}


def _secret() -> dict[str, Any]:
    # argocd-server would generate the key. Without it, the controller ignores changed settings.
    key = {"server.secretkey": secrets.token_urlsafe()}
    return {**_object("v1", "Secret", "argocd-secret"), "stringData": key}


def _project() -> dict[str, Any]:
    spec = {
        "sourceRepos": ["*"],
        "destinations": [{"server": "*", "namespace": "*"}],
    }
    return {**_object("argoproj.io/v1alpha1", "AppProject", "default"), "spec": spec}


def _destination(cluster: Cluster, account: str) -> dict[str, Any]:
    """Return the Secret with the address of the cluster and the user's token."""
    ca = base64.b64encode(cluster.ca_file.read_bytes()).decode()
    config = {"bearerToken": cluster.token(account), "tlsClientConfig": {"caData": ca}}
    secret = _object("v1", "Secret", "destination")
    secret["metadata"]["labels"] = {"argocd.argoproj.io/secret-type": "cluster"}
    data = {"name": "destination", "server": cluster.server, "config": json.dumps(config)}
    return {**secret, "stringData": data}


def _object(api_version: str, kind: str, name: str) -> dict[str, Any]:
    metadata: dict[str, Any] = {"name": name, "namespace": NAMESPACE}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata}
