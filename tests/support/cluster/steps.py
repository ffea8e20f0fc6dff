"""Requests with several steps."""

from typing import Any

from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import workload

UNSCHEDULABLE = """kubectl patch deployment/web -p '{"spec":{"template":{"spec":{"nodeSelector":{"no":"node"}}}}}'"""
FAILING_ROLLOUT = UNSCHEDULABLE.replace('{"template"', '{"progressDeadlineSeconds":2,"template"')
"""Kubernetes itself reports this rollout as failed. A short `verify.timeout` would have the same
effect, but could also fail the steps that must succeed."""


def smoke(image: str, flags: str = "") -> str:
    """A test. With kwok, example/passes exits with 0, example/fails with 22, and others run on."""
    return (
        f"kubectl run smoke --rm -i --restart=Never --image={image} {flags} -- curl -fsS http://web"
    )


def pod_of_test(team: Team) -> JsonObject | None:
    """The pod of `smoke`, whose name has a suffix; None if there is none."""
    pods = (pod for pod in team.every("Pod") if pod["metadata"]["name"].startswith("smoke"))
    return next(pods, None)


def steps(*actions: str, **spec: Any) -> JsonObject:
    """The fields of a request's spec for these commands."""
    return {"steps": [{"action": each} for each in actions], **spec}


def partial_repair(team: Team) -> JsonObject:
    """Create a Deployment without ready pods, and return the spec of a repair with a rollback.

    The repair makes two of its three pods ready, because a quota has no room for the third.
    """
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "pods"}}
    team.create(quota | {"spec": {"hard": {"pods": "2"}}})
    team.becomes("ResourceQuota", "pods", lambda live: live["status"].get("used"), "to count")
    web = workload("Deployment", replicas=3, strategy={"type": "Recreate"})
    web["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "9000"}}
    team.create(web)

    def are_unschedulable() -> bool:
        return [str(pod["status"]).count("Unschedulable") for pod in team.every("Pod")] == [1, 1]

    eventually(are_unschedulable, what="two pods to be unschedulable")
    fix = "kubectl set resources deployment/web --requests=cpu=10m"
    return steps(fix, rollbackOnFailure=True, verify={"timeout": "15s"})


def planned_steps(status: JsonObject) -> list[JsonObject]:
    return list(status["plan"]["steps"])


def changes(status: JsonObject) -> list[list[tuple[str | None, str | None]]]:
    """The old and new values of each step."""
    return [
        [(each.get("before"), each.get("after")) for each in step.get("changes", [])]
        for step in planned_steps(status)
    ]


def states(status: JsonObject, part: str = "steps") -> list[tuple[int, str]]:
    """The steps, or rollbacks, that have started, each with its state."""
    return [(each["step"], each["state"]) for each in status["progress"].get(part, [])]


def env_of(workload: JsonObject) -> dict[str, str]:
    """The variables of a workload's first container."""
    container = workload["spec"]["template"]["spec"]["containers"][0]
    return {each["name"]: each["value"] for each in container.get("env", [])}
