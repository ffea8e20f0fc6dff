"""Requests with a hold, and the marks on their targets."""

import json
import uuid
from typing import Any

from tests.support.cluster.caller import FORMS, Caller, place
from tests.support.cluster.steps import steps
from tests.support.cluster.team import EXECUTOR, JsonObject, Team
from tests.support.objects.workloads import workload

HELD, HOLD, HOLD_ENDED = (
    "countersign.dev/held",
    "countersign.dev/hold",
    "countersign.dev/hold-ended",
)
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def in_git(replicas: int = 1, image: str = "example/web:1", **env: str) -> JsonObject:
    """The manifest of Deployment web."""
    body = workload("Deployment", replicas=replicas)
    container = body["spec"]["template"]["spec"]["containers"][0]
    container["image"] = image
    if env:
        container["env"] = [{"name": name, "value": value} for name, value in env.items()]
    return body


def sync(team: Team, body: JsonObject | None = None) -> JsonObject:
    """Apply a manifest as Flux does."""
    applied = team.by("admin").apply(
        body or in_git(), team.namespace, manager="kustomize-controller", force="true"
    )
    return applied.accepted()


def argo_cd_applies(team: Team, body: JsonObject) -> JsonObject:
    """Apply a manifest as Argo CD does by default, on the client side."""
    team.kubectl("apply", "--field-manager=argocd-controller", "-f-", input=json.dumps(body))
    return team.get(body["kind"], body["metadata"]["name"])


def scale(replicas: int) -> str:
    return f"kubectl scale deployment/web --replicas={replicas}"


def write_as_request(team: Team, kind: str, name: str, patch: JsonObject) -> JsonObject:
    """Write as the operator does for a request that no longer exists."""
    acting = (
        ("Impersonate-User", f"system:serviceaccount:{team.namespace}:{EXECUTOR}"),
        ("Impersonate-Extra-countersign.dev%2Frequest", f"{team.namespace}/gone"),
    )
    path = place(kind, team.namespace, name)
    return (
        Caller(team.cluster, "admin", acting).ask("PATCH", path, patch, FORMS["merge"]).accepted()
    )


def mark_without_operator(team: Team, text: str, **spec: Any) -> JsonObject:
    """Leave what an operator leaves that stops for good after the change."""
    uid = team.get("Deployment", "web")["metadata"]["uid"]
    metadata = {"labels": {HELD: uid}, "annotations": {HOLD: text}}
    return write_as_request(team, "Deployment", "web", {"metadata": metadata, "spec": spec})


def values(live: JsonObject) -> tuple[int, str]:
    """The replicas and the image of a Deployment."""
    return live["spec"]["replicas"], live["spec"]["template"]["spec"]["containers"][0]["image"]


def lines(live: JsonObject) -> list[list[str]]:
    """The path, Git's value and the approved value of each held field."""
    text = live["metadata"].get("annotations", {}).get(HOLD, "")
    assert bool(text) == bool(live["metadata"].get("labels", {}).get(HELD))
    return [row[:3] for line in text.splitlines() if len(row := line.split("\t")) == 5]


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


def look(team: Team, name: str) -> None:
    """Any change of a request triggers an immediate check of its hold."""
    team.patch("ApprovalRequest", name, {"metadata": {"labels": {"look": uuid.uuid4().hex}}})


def outcome(team: Team, name: str) -> str:
    """Wait until a hold has ended."""
    look(team, name)
    status = team.when(name, lambda status: status["hold"]["state"] != "Held", "to end its hold")
    return str(status["hold"]["state"])
