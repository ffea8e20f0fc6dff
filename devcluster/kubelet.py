"""Simulates a Node without kwok: reports the status of pods, and removes deleted pods.

Containers become ready immediately, except for two images of the demo. Those crash, and are
restarted with the back-off of a real kubelet.

Its arguments are the API server's URL and certificate authority. The token is in `$TOKEN`.
"""

import json
import os
import ssl
import sys
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from threading import Thread, Timer
from typing import Any

import httpx
from kubernetes.utils import parse_quantity

JsonObject = dict[str, Any]

_MEMORY_NEEDED = {"example/checkout:2.0": "300Mi"}
_ALWAYS_CRASHING = {"example/checkout:2.1"}
_FIRST_BACK_OFF, _LONGEST_BACK_OFF = 10, 300  # seconds


def _time(seconds_ago: int = 0) -> str:
    return (datetime.now(UTC) - timedelta(seconds=seconds_ago)).strftime("%Y-%m-%dT%H:%M:%SZ")


def _conditions(**states: bool) -> list[JsonObject]:
    return [
        {"type": name, "status": str(holds), "lastTransitionTime": _time()}
        for name, holds in states.items()
    ]


def _report(api: httpx.Client, path: str, **status: Any) -> httpx.Response:
    headers = {"Content-Type": "application/strategic-merge-patch+json"}
    return api.patch(f"{path}/status", content=json.dumps({"status": status}), headers=headers)


def _run_node(api: httpx.Client, node: JsonObject) -> None:
    if not node["status"].get("conditions"):
        _report(
            api, f"/api/v1/nodes/{node['metadata']['name']}", conditions=_conditions(Ready=True)
        )


def _crash(container: JsonObject) -> JsonObject | None:
    """Return how a container ends; None if it keeps running."""
    image, limit = container["image"], container["resources"].get("limits", {}).get("memory")
    if limit and parse_quantity(limit) < parse_quantity(_MEMORY_NEEDED.get(image, "0")):
        return {"reason": "OOMKilled", "exitCode": 137}
    return {"reason": "Error", "exitCode": 1} if image in _ALWAYS_CRASHING else None


def _container_status(container: JsonObject, restarts: int) -> JsonObject:
    status: JsonObject = {"name": container["name"], "image": container["image"]}
    if (crash := _crash(container)) is None:
        running = {"running": {"startedAt": _time()}}
        return status | {"ready": True, "restartCount": 0, "state": running}
    times = {"startedAt": _time(seconds_ago=1), "finishedAt": _time()}
    return status | {
        "ready": False,
        "restartCount": restarts,
        "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": {"terminated": crash | times},
    }


def _start(
    api: httpx.Client, path: str, containers: list[JsonObject], restarts: int, **status: Any
) -> None:
    """Report the containers of a pod, and restart those that crash until the pod is gone."""
    statuses = [_container_status(container, restarts) for container in containers]
    response = _report(api, path, containerStatuses=statuses, **status)
    if response.is_success and any(map(_crash, containers)):
        back_off = min(_FIRST_BACK_OFF * 2 ** (restarts - 1), _LONGEST_BACK_OFF)
        timer = Timer(back_off, _start, (api, path, containers, restarts + 1))
        timer.daemon = True
        timer.start()


def _run_pod(api: httpx.Client, pod: JsonObject) -> None:
    metadata = pod["metadata"]
    path = f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}"
    if "deletionTimestamp" in metadata:
        options = {"gracePeriodSeconds": 0, "preconditions": {"uid": metadata["uid"]}}
        api.request("DELETE", path, json=options)
    elif pod["status"]["phase"] == "Pending":
        containers = pod["spec"]["containers"]
        ready = not any(map(_crash, containers))
        conditions = _conditions(Initialized=True, Ready=ready, ContainersReady=ready)
        # A kubelet makes the first restart without a back-off.
        _start(api, path, containers, restarts=1, phase="Running", conditions=conditions)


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
