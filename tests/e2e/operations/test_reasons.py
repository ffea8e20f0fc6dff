"""When an execution fails, the request reports why."""

import json

import pytest

from tests.support.cluster.plugin import People
from tests.support.cluster.results import detailed_result, evidence
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import cron_job, workload

pytestmark = pytest.mark.extended

REQUEST = "do-it"
NOWHERE = {"nodeSelector": {"no": "such-node"}}
BACK_OFF = 'Back-off pulling image "example/web:2"'


def the_new_pods(team: Team, count: int) -> list[JsonObject]:
    """The pods that could not be scheduled."""

    def look() -> list[JsonObject] | None:
        found = [each for each in team.every("Pod") if "nodeName" not in each["spec"]]
        return found if len(found) >= count else None

    return eventually(look, what=f"{count} pods without a node")


def cannot_pull(team: Team, pods: list[JsonObject]) -> None:
    """Write the status that a kubelet reports for a missing image."""
    waiting = {"waiting": {"reason": "ImagePullBackOff", "message": BACK_OFF}}
    said = {
        "name": "main",
        "image": "example/web:2",
        "imageID": "",
        "ready": False,
        "restartCount": 0,
        "state": waiting,
    }
    for each in pods:
        name = each["metadata"]["name"]
        team.patch("Pod", name, {"status": {"containerStatuses": [said]}}, sub="status")


def test_a_stuck_rollout_reports_the_errors_of_its_pods_within_the_size_limit(
    team: Team,
) -> None:
    replicas = 12
    body = workload("Deployment", replicas=replicas)
    body["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": replicas, "maxUnavailable": 0}}
    team.add(body)
    patch = {
        "spec": {
            "template": {
                "spec": {"containers": [{"name": "main", "image": "example/web:2"}], **NOWHERE}
            }
        }
    }
    target = {"kind": "Deployment", "name": "web"}
    operation = {"type": "Patch", "target": target, "patch": {"patch": json.dumps(patch)}}
    team.propose(REQUEST, operation=operation)
    team.planned(REQUEST)
    team.approve(REQUEST)
    cannot_pull(team, the_new_pods(team, replicas))
    team.patch("Deployment", "web", {"spec": {"progressDeadlineSeconds": 1}})
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed"
    verified = condition(status, "Verified")
    assert verified["reason"] == "Degraded"
    assert "New pods could not pull their image" in verified["message"]
    assert "has 12 of" in evidence(status)
    assert "ImagePullBackOff" in evidence(status)
    assert len(status["message"]) <= 1024
    settled_again = team.executed("undo-it", operation=status["undo"])
    assert settled_again["phase"] == "Succeeded", settled_again["message"]
    team.settled()


def test_a_release_that_is_reverted_before_it_is_complete_is_a_failure(team: Team) -> None:
    team.add(workload("Deployment", replicas=2))
    old = team.settled()["spec"]["template"]["spec"]["containers"]
    team.patch("Deployment", "web", {"spec": {"template": {"spec": NOWHERE}}})
    the_new_pods(team, 1)
    team.propose(REQUEST, action="kubectl set image deployment/web main=example/web:2")
    team.planned(REQUEST)
    team.approve(REQUEST)
    team.when(REQUEST, lambda status: status["phase"] == "Executing")
    before = {"containers": old, "nodeSelector": None}
    team.patch("Deployment", "web", {"spec": {"template": {"spec": before}}})
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed", status["message"]
    assert "containers[main].image was changed back" in status["message"]


def test_a_release_that_is_paused_before_it_was_complete_is_a_failure(team: Team) -> None:
    team.add(workload("Deployment", replicas=2))
    team.settled()
    patch = json.dumps({"spec": {"template": {"spec": NOWHERE}}})
    team.propose(REQUEST, action=f"kubectl patch deployment/web -p '{patch}'")
    team.planned(REQUEST)
    team.approve(REQUEST)
    the_new_pods(team, 1)
    team.patch("Deployment", "web", {"spec": {"paused": True}})
    verified = condition(team.ended(REQUEST), "Verified")
    assert (verified["status"], verified["reason"]) == ("False", "Superseded")


def test_the_repair_of_a_stateful_set_deletes_the_broken_pod_that_it_waits_for(team: Team) -> None:
    team.add(workload("StatefulSet", replicas=2))
    broken = {"spec": {"template": {"spec": NOWHERE}}}
    team.patch("StatefulSet", "web", broken)
    the_new_pods(team, 1)
    action = "kubectl rollout undo statefulset/web"
    status = team.executed(REQUEST, action=action)
    assert status["phase"] == "Succeeded", status["message"]
    assert status["plan"]["steps"][-1]["replacesStuckPods"] == ["web-1"]
    team.settled(kind="StatefulSet")


@pytest.mark.parametrize(
    ("kind", "held"),
    [
        ("Deployment", {"paused": True}),
        ("StatefulSet", {"updateStrategy": {"type": "OnDelete", "rollingUpdate": None}}),
    ],
)
def test_scaling_does_not_wait_for_a_rollout_that_is_held_back(
    team: Team, kind: str, held: JsonObject
) -> None:
    team.add(workload(kind, replicas=2))
    labels = {"metadata": {"labels": {"app": "web", "new": "yes"}}}
    team.patch(kind, "web", {"spec": {**held, "template": labels}})
    action = f"kubectl scale {kind.lower()}/web --replicas=1"
    status = team.executed(REQUEST, action=action, verify={"timeout": "30s"})
    assert status["phase"] == "Succeeded", status["message"]


def test_a_job_that_fails_is_a_request_that_failed(team: Team) -> None:
    body = cron_job()
    body["spec"]["jobTemplate"]["spec"]["template"]["spec"] |= NOWHERE
    team.add(body)
    team.propose(REQUEST, action="kubectl create job report-now --from=cronjob/report")
    team.planned(REQUEST)
    team.approve(REQUEST)
    [only] = the_new_pods(team, 1)
    failed = {"status": {"phase": "Failed", "reason": "Evicted", "message": "out of memory"}}
    team.patch("Pod", only["metadata"]["name"], failed, sub="status")
    status = team.ended(REQUEST)
    assert status["phase"] == "Failed"
    verified = condition(status, "Verified")
    assert verified["reason"] == "Degraded"
    assert verified["message"].startswith("Job report-now failed.")
    assert "BackoffLimitExceeded" in detailed_result(team, REQUEST)


def test_the_log_of_a_job_is_shown_only_to_users_who_may_read_it(team: Team) -> None:
    team.add(cron_job())
    target = {"kind": "CronJob", "name": "report"}
    status = team.executed(REQUEST, operation={"type": "RunJob", "target": target})
    assert status["phase"] == "Succeeded", status["message"]
    assert "kwok plays this pod" not in json.dumps(status)
    assert "kwok plays this pod" in People(team).kubectl("admin", "show", REQUEST).out
    team.kubectl("create", "rolebinding", "audit", "--clusterrole=countersign-viewer", "--user=eve")
    shown = People(team).kubectl("admin", "show", REQUEST, "--as=eve").out
    assert "kwok plays this pod" not in shown
    assert "You are not allowed to read the log of Job report-" in shown
    [job] = team.every("Job")
    assert job["metadata"]["name"].startswith("report-")
    owners = [(each["kind"], each["name"]) for each in job["metadata"]["ownerReferences"]]
    assert owners == [("CronJob", "report")]
    assert job["metadata"]["name"] in detailed_result(team, REQUEST)
