"""Waiting for conditions on a real control plane."""

import asyncio
import os
import signal
import time
from collections.abc import Callable
from typing import Any

import httpx

PATIENCE = 120.0
"""Seconds that anything may take on a machine that others use as well."""


def eventually[T](look: Callable[[], T | None], *, what: str) -> T:
    """The first true value of ``look``; AssertionError after ``PATIENCE`` seconds."""
    started = time.monotonic()
    while True:
        value = look()
        if value:
            return value
        waited = time.monotonic() - started
        assert waited < PATIENCE, f"waited {PATIENCE:g} s for {what}"
        # Each poll takes CPU time from what is awaited, so a long wait polls less often.
        time.sleep(min(max(0.05, waited / 5), 0.4))


def answers(url: str) -> bool:
    """Whether a server of this machine answers with status 200."""
    try:
        return httpx.get(url, trust_env=False).status_code == 200
    except httpx.TransportError:
        return False


async def answers_until_sigterm[T](running: asyncio.Task[T], url: str) -> T:
    """Wait until a task of this process serves a URL, then send SIGTERM. Returns its result."""
    await asyncio.to_thread(
        eventually, lambda: running.done() or answers(url), what=f"{url} to answer"
    )
    assert not running.done(), running.exception()
    os.kill(os.getpid(), signal.SIGTERM)
    return await running


JsonObject = dict[str, Any]


def settled(look: Callable[[], JsonObject], *, what: str) -> JsonObject:
    """Wait until a workload is rolled out and its controllers no longer touch it."""
    versions: list[str] = []

    def still() -> JsonObject | None:
        live = look()
        versions.append(live["metadata"]["resourceVersion"])
        calm = len(versions) > 3 and len(set(versions[-3:])) == 1
        return live if calm and is_rolled_out(live) else None

    return eventually(still, what=f"{what} to settle")


def is_rolled_out(live: JsonObject) -> bool:
    """Whether all pods are of the current template and ready."""
    status = live.get("status") or {}
    if status.get("observedGeneration") != live["metadata"]["generation"]:
        return False
    if live["kind"] == "DaemonSet":
        wanted = status.get("desiredNumberScheduled", 0)
        return wanted > 0 and wanted == status.get("numberReady") == status.get(
            "updatedNumberScheduled"
        )
    wanted = live["spec"].get("replicas", 1)
    counted = [status.get("replicas", 0), status.get("readyReplicas", 0)]
    if live["kind"] == "Deployment":
        counted += [status.get("updatedReplicas", 0), status.get("availableReplicas", 0)]
    if live["kind"] == "StatefulSet":
        counted += [status.get("updatedReplicas", wanted)]
        if status.get("currentRevision") != status.get("updateRevision"):
            return False
    return counted == [wanted] * len(counted)
