"""The plain Kopf operator that Countersign is compared with.

It is what a reader of Kopf's tutorial writes: default settings, one handler, and the official
asynchronous client.
"""

from typing import Any

import kopf
from kubernetes.aio import client, config


@kopf.on.startup()
async def connect(memo: kopf.Memo, **_: Any) -> None:
    """Create one client for all handlers."""
    await config.load_kube_config()
    memo.apps = client.AppsV1Api(client.ApiClient())


@kopf.on.cleanup()
async def disconnect(memo: kopf.Memo, **_: Any) -> None:
    """Close the client's connections."""
    await memo.apps.api_client.close()


@kopf.on.field("bench.countersign.dev", "v1", "plainapprovals", field="spec.signatures")
async def execute(
    spec: kopf.Spec, new: Any, namespace: str | None, memo: kopf.Memo, patch: kopf.Patch, **_: Any
) -> None:
    """Scale the Deployment once there is a signature."""
    if not new:
        return
    body = {"spec": {"replicas": spec["replicas"]}}
    await memo.apps.patch_namespaced_deployment(spec["deployment"], namespace, body)
    patch.status["phase"] = "Succeeded"
    patch.status["message"] = f"{spec['deployment']} scaled to {spec['replicas']}"
