"""Argo Rollouts for tests with the real controller."""

from typing import Any

from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.workloads import workload

CANARY = {"canary": {"steps": [{"setWeight": 50}, {"pause": {}}, {"pause": {}}, {"pause": {}}]}}


def rollout(name: str = "web", strategy: JsonObject = CANARY, **spec: Any) -> JsonObject:
    """A Rollout with two replicas."""
    body = workload("Deployment", name, replicas=2, strategy=strategy, **spec)
    return {**body, "apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"}


def reaches(team: Team, phase: str, name: str = "web", **status: Any) -> JsonObject:
    """Wait until the controller reports a phase and these fields for the current spec."""

    def is_so(live: JsonObject) -> bool:
        wanted = {"phase": phase, "observedGeneration": str(live["metadata"]["generation"])}
        return (wanted | status).items() <= live.get("status", {}).items()

    return team.becomes("Rollout", name, is_so, f"to be {phase} with {status}")


def release(team: Team, image: str, name: str = "web") -> JsonObject:
    """Start an update, and wait until it pauses."""
    change = {"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": image}
    before = team.get("Rollout", name)["status"]["currentPodHash"]
    team.patch("Rollout", name, [change], form="json")
    team.becomes("Rollout", name, lambda live: live["status"]["currentPodHash"] != before, "to go")
    return reaches(team, "Paused", name)


def paused_canary(team: Team) -> JsonObject:
    """Create a Rollout whose second revision waits at its first pause."""
    team.create(rollout())
    reaches(team, "Healthy")
    return release(team, "example/web:2")
