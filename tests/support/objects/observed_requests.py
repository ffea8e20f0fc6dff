"""Requests that have recorded how many pods of their workloads were ready over time."""

from datetime import timedelta
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.schema.models import format_time
from tests.support.objects.builders import NOW, item


def at(seconds: int) -> str:
    return format_time(NOW + timedelta(seconds=seconds))


def workload(changes: dict[int, int], name: str = "web") -> JsonObject:
    """A workload that had 4 ready pods. ``changes`` has the later numbers, by second."""
    return {
        "name": f"Deployment shop/{name}",
        "ready": [4, *changes.values()][-1],
        "desired": 4,
        "baseline": {"at": at(0), "ready": 4, "desired": 4},
        "missingPods": {"fewestReady": min(changes.values(), default=4)},
        "readyChanges": [{"at": at(second), "ready": ready} for second, ready in changes.items()],
    }


def started(*seconds: int) -> list[JsonObject]:
    return [
        {"step": index, "state": "Succeeded", "startedAt": at(second), "changed": True}
        for index, second in enumerate(seconds)
    ]


def observed(*workloads: JsonObject, phase: str = "Failed", **progress: Any) -> JsonObject:
    """If the phase is final, the request took 100 seconds."""
    progress = {"writer": "a", "steps": started(0), "observedSince": at(5)} | progress
    request = item(phase=phase, status={"workloads": list(workloads), "progress": progress})
    request["status"]["plan"]["steps"] *= len(progress["steps"])
    finished = {
        "type": "Finished",
        "status": "True",
        "reason": phase,
        "lastTransitionTime": at(100),
    }
    request["status"]["conditions"] = [] if phase == "Executing" else [finished]
    return request
