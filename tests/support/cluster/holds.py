"""Requests with a hold, and the marks on their targets."""

from __future__ import annotations

import uuid
from typing import Any

from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.workloads import workload

HELD, HOLD, HOLD_ENDED = (
    "countersign.dev/held",
    "countersign.dev/hold",
    "countersign.dev/hold-ended",
)


def in_git(replicas: int = 1, image: str = "example/web:1", **env: str) -> JsonObject:
    """The manifest of Deployment web."""
    body = workload("Deployment", replicas=replicas)
    container = body["spec"]["template"]["spec"]["containers"][0]
    container["image"] = image
    if env:
        container["env"] = [{"name": name, "value": value} for name, value in env.items()]
    return body


def values(live: JsonObject) -> tuple[int, str]:
    """The replicas and the image of a Deployment."""
    return live["spec"]["replicas"], live["spec"]["template"]["spec"]["containers"][0]["image"]


def lines(live: JsonObject) -> list[list[str]]:
    """The path, Git's value and the approved value of each held field."""
    text = live["metadata"].get("annotations", {}).get(HOLD, "")
    assert bool(text) == bool(live["metadata"].get("labels", {}).get(HELD))
    return [line.split("\t")[:3] for line in text.splitlines()]


def held(team: Team, name: str, *actions: str, **spec: Any) -> JsonObject:
    """Execute a request with a hold. Returns its status once that reports the hold."""
    team.propose(name, **{"hold": "1h", "verify": {"enabled": False}, **steps(*actions), **spec})
    team.planned(name)
    team.approve(name)

    def reports(status: JsonObject) -> bool:
        task = status.get("effects", {}).get("hold", {})
        assert not task.get("message"), task
        return "hold" in status

    return team.when(name, reports, "to report its hold")


def outcome(team: Team, name: str) -> str:
    """Wait until a hold has ended. Any change of the request makes the operator look at once."""
    team.patch("ApprovalRequest", name, {"metadata": {"labels": {"look": uuid.uuid4().hex}}})
    status = team.when(name, lambda status: status["hold"]["state"] != "Held", "to end its hold")
    return str(status["hold"]["state"])
