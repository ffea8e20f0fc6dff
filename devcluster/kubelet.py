"""Reports nodes and pods as ready, and removes deleted pods, in a control plane without kwok.

Its arguments are the API server's URL and certificate authority. The token is in `$TOKEN`.
"""

from __future__ import annotations

import json
import os
import ssl
import sys
from collections.abc import Callable
from datetime import UTC, datetime
from threading import Thread
from typing import Any

import httpx

JsonObject = dict[str, Any]


def _now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


def _report_ready(api: httpx.Client, path: str, *conditions: str, **status: Any) -> None:
    status["conditions"] = [
        {"type": name, "status": "True", "lastTransitionTime": _now()} for name in conditions
    ]
    headers = {"Content-Type": "application/strategic-merge-patch+json"}
    api.patch(f"{path}/status", content=json.dumps({"status": status}), headers=headers)


def _run_node(api: httpx.Client, node: JsonObject) -> None:
    if not node["status"].get("conditions"):
        _report_ready(api, f"/api/v1/nodes/{node['metadata']['name']}", "Ready")


def _run_pod(api: httpx.Client, pod: JsonObject) -> None:
    metadata = pod["metadata"]
    path = f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}"
    if "deletionTimestamp" in metadata:
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": metadata["uid"]}}
        api.request("DELETE", path, json=options)
    elif pod["status"]["phase"] == "Pending":
        running = {"ready": True, "restartCount": 0, "state": {"running": {"startedAt": _now()}}}
        containers = [
            {"name": container["name"], "image": container["image"], **running}
            for container in pod["spec"]["containers"]
        ]
        conditions = ("Initialized", "Ready", "ContainersReady")
        _report_ready(api, path, *conditions, phase="Running", containerStatuses=containers)


def _watch(api: httpx.Client, path: str, run: Callable[[httpx.Client, JsonObject], None]) -> None:
    while True:
        with api.stream("GET", path) as events:
            for event in map(json.loads, events.raise_for_status().iter_lines()):
                if event["type"] in ("ADDED", "MODIFIED"):
                    run(api, event["object"])


def main(server: str, authority: str) -> None:
    api = httpx.Client(
        base_url=server,
        headers={"Authorization": f"Bearer {os.environ['TOKEN']}"},
        verify=ssl.create_default_context(cafile=authority),
        timeout=None,  # noqa: S113 - a watch can be silent for a long time
        trust_env=False,
    )
    Thread(target=_watch, args=(api, "/api/v1/nodes?watch=1", _run_node), daemon=True).start()
    _watch(api, "/api/v1/pods?watch=1&fieldSelector=spec.nodeName!=", _run_pod)


if __name__ == "__main__":
    main(*sys.argv[1:])
