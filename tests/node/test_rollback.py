"""Releases that fail in ways that only a real kubelet shows, and their rollback."""

import json
from datetime import datetime, timedelta

from tests.node.workloads import deployment
from tests.support.cluster.results import evidence
from tests.support.cluster.steps import states, steps
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import is_ready


def test_a_release_that_crashes_after_it_is_ready_is_rolled_back(team: Team) -> None:
    team.add(deployment())
    release = "kubectl set image deployment/web main=localhost/web:late"

    status = team.executed("release", action=release, observeFor="2m")

    assert (status["phase"], status["plan"]["revision"]) == ("Failed", 1), status["message"]
    assert states(status) == states(status, "rollback") == [(0, "Succeeded")], status["message"]
    assert [state["recovered"] for state in status["progress"]["recovery"]] == [True]
    assert list(team.requests()) == ["release"]
    [pod] = [each for each in team.every("Pod") if "deletionTimestamp" not in each["metadata"]]
    assert pod["spec"]["containers"][0]["image"] == "localhost/web:1"
    assert is_ready(pod)  # Its readiness probe connects to its port.


def test_a_mistyped_volume_is_rolled_back_long_before_the_timeout(team: Team) -> None:
    """Only an Event of the kubelet shows that the pod is not simply starting."""
    web = deployment()
    web["spec"]["strategy"] = {"type": "Recreate"}
    team.add(web)
    container = {"name": "main", "volumeMounts": [{"name": "c", "mountPath": "/c"}]}
    pod = {"containers": [container], "volumes": [{"name": "c", "configMap": {"name": "setings"}}]}
    patch = f"kubectl patch deployment/web -p '{json.dumps({'spec': {'template': {'spec': pod}}})}'"
    status = team.executed("typo", **steps(patch))
    assert status["progress"]["failure"]["reason"] == "Degraded", status["message"]
    assert [state["recovered"] for state in status["progress"]["recovery"]] == [True]
    assert "FailedMount" in evidence(status)


def test_a_wrong_probe_under_recreate_is_rolled_back_within_75_seconds(team: Team) -> None:
    web = deployment()
    web["spec"]["strategy"] = {"type": "Recreate"}
    team.add(web)
    pod = {"containers": [{"name": "main", "readinessProbe": {"tcpSocket": {"port": 1}}}]}
    patch = f"kubectl patch deployment/web -p '{json.dumps({'spec': {'template': {'spec': pod}}})}'"
    progress = team.executed("probe", action=patch)["progress"]
    changed, restored = (
        datetime.fromisoformat(progress[part][0]["startedAt"]) for part in ("steps", "rollback")
    )
    assert restored - changed <= timedelta(seconds=75)
    assert [state["recovered"] for state in progress["recovery"]] == [True]


def test_the_plan_names_the_probe_that_keeps_restarting_a_container(team: Team) -> None:
    web = deployment()
    probe = {"tcpSocket": {"port": 1}, "periodSeconds": 2}
    web["spec"]["template"]["spec"]["containers"][0]["livenessProbe"] = probe
    team.create(web)
    eventually(lambda: "CrashLoopBackOff" in str(team.every("Pod")), what="a crash loop")
    team.propose("restart", action="kubectl rollout restart deployment/web")
    [state] = team.planned("restart")["plan"]["unhealthy"]
    assert state["fault"] == "crashing: liveness probe failed"
