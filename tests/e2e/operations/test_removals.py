"""Deleting and evicting: what holds a pod, and what comes back."""

import pytest

from tests.support.cluster.audit_trail import AuditTrail, assert_cost, now
from tests.support.cluster.results import detailed_result
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.objects.workloads import config_map, cron_job, disruption_budget, pod, workload

REQUEST = "remove-it"
EVICT = "kubectl evict pod lone"


def held(team: Team) -> None:
    """A pod that its budget does not let go."""
    team.add(pod("lone"), disruption_budget("lone"))

    def counted(live: JsonObject) -> bool:
        return (live.get("status") or {}).get("currentHealthy") == 1

    team.becomes("PodDisruptionBudget", "lone", counted, "to count its pod")


def test_an_eviction_waits_for_the_budget_and_goes_through_once_it_is_free(team: Team) -> None:
    held(team)
    team.propose(REQUEST, action=EVICT, retry={"limit": 9, "delay": "2s"})
    status = team.planned(REQUEST)
    assert status["plan"]["blastRadius"]["disruptionBudgets"] == [f"{team.namespace}/lone"]
    assert status["riskLevel"] == "critical"
    team.approve(REQUEST)
    waiting = team.when(REQUEST, lambda status: status.get("attempts"), "to be refused")
    assert waiting["attempts"][0]["transient"] is True
    assert "disruption budget" in waiting["attempts"][0]["error"]
    assert team.find("Pod", "lone") is not None
    team.patch("PodDisruptionBudget", "lone", {"spec": {"minAvailable": 0}})
    status = team.ended(REQUEST)
    assert status["phase"] == "Succeeded", status["message"]
    assert "retr" in status["message"]
    assert team.find("Pod", "lone") is None


def test_an_eviction_that_waits_for_its_retry_can_be_stopped(team: Team) -> None:
    held(team)
    team.propose(REQUEST, action=EVICT, retry={"delay": "1h"})
    team.planned(REQUEST)
    team.approve(REQUEST)
    team.when(REQUEST, lambda status: status.get("attempts"), "to be refused")
    team.patch("ApprovalRequest", REQUEST, {"spec": {"cancelled": True}}, user="agent")
    status = team.ended(REQUEST)
    assert condition(status, "Executed")["reason"] == "Stopped"
    assert status["result"]["changed"] is False
    assert team.find("Pod", "lone") is not None


def test_a_job_that_is_stopped_is_suspended(team: Team) -> None:
    report = cron_job()
    nowhere = {"nodeSelector": {"there-is": "none"}}
    report["spec"]["jobTemplate"]["spec"]["template"]["spec"] |= nowhere
    team.add(report)
    team.propose(REQUEST, action="kubectl create job report-now --from=cronjob/report")
    team.planned(REQUEST)
    team.approve(REQUEST)
    team.when(REQUEST, lambda status: status.get("phase") == "Executing", "to run")
    team.patch("ApprovalRequest", REQUEST, {"spec": {"cancelled": True}}, user="agent")
    status = team.ended(REQUEST)
    assert "Job report-now is suspended, which ends its pods" in status["message"]
    assert team.get("Job", "report-now")["spec"]["suspend"] is True


def test_an_eviction_that_the_budget_never_allows_fails_and_the_pod_stays(team: Team) -> None:
    held(team)
    uid = team.get("Pod", "lone")["metadata"]["uid"]
    status = team.executed(REQUEST, action=EVICT, retry={"limit": 1, "delay": "200ms"})
    assert status["phase"] == "Failed"
    executed = condition(status, "Executed")
    assert executed["reason"] == "RetriesExhausted"
    assert "disruption budget" in executed["message"]
    assert team.get("Pod", "lone")["metadata"]["uid"] == uid


def test_a_deletion_costs_few_requests_to_the_api_server(team: Team, audit: AuditTrail) -> None:
    """Two lists measure the impact. A bare pod needs two approvals, and the first is recorded."""
    team.add(pod("lone"))
    since = now()
    status = team.executed(REQUEST, action="kubectl delete pod lone")
    assert status["phase"] == "Succeeded", status["message"]
    assert_cost(audit.for_requests_in(team.namespace, since=since), 16 + 1)


def test_a_deletion_ignores_the_disruption_budget_but_the_plan_names_it(team: Team) -> None:
    held(team)
    team.propose(REQUEST, action="kubectl delete pod lone")
    radius = team.planned(REQUEST)["plan"]["blastRadius"]
    assert radius["disruptionBudgets"] == [f"{team.namespace}/lone"]
    team.approve(REQUEST)
    assert team.ended(REQUEST)["phase"] == "Succeeded"
    assert team.find("Pod", "lone") is None


@pytest.mark.extended
@pytest.mark.parametrize("verb", ["delete", "evict"])
def test_a_pod_of_a_stateful_set_is_replaced_by_another_of_its_name(team: Team, verb: str) -> None:
    team.add(workload("StatefulSet"))
    uid = team.get("Pod", "web-0")["metadata"]["uid"]
    status = team.executed(REQUEST, action=f"kubectl {verb} pod web-0")
    assert status["phase"] == "Succeeded", status["message"]
    team.settled(kind="StatefulSet")
    assert team.get("Pod", "web-0")["metadata"]["uid"] != uid


def test_another_pod_of_the_same_name_is_not_the_one_that_was_signed(team: Team) -> None:
    team.add(pod("lone"))
    team.propose(REQUEST, action="kubectl delete pod lone")
    team.planned(REQUEST)
    other = team.replace("Pod", "lone")["metadata"]["uid"]
    team.approve(REQUEST)
    status = team.ended(REQUEST)
    assert status["phase"] == "Succeeded"
    assert status["result"]["changed"] is False
    assert "was already deleted" in detailed_result(team, REQUEST)
    assert team.get("Pod", "lone")["metadata"]["uid"] == other


def test_an_object_that_has_changed_since_is_not_deleted_unseen(team: Team) -> None:
    team.add(config_map())
    team.propose(REQUEST, action="kubectl delete configmap settings")
    team.planned(REQUEST)
    team.patch("ConfigMap", "settings", {"data": {"colour": "precious"}})
    team.approve(REQUEST)
    team.planned(REQUEST, revision=2)
    assert team.get("ConfigMap", "settings")["data"] == {"colour": "precious"}


def test_an_object_that_waits_for_its_finalizers_is_not_called_gone(team: Team) -> None:
    body = config_map()
    body["metadata"]["finalizers"] = ["example.com/hold"]
    team.add(body)
    action = "kubectl delete configmap settings"
    status = team.executed(REQUEST, action=action, verify={"timeout": "2s"})
    assert status["phase"] == "Failed"
    assert condition(status, "Verified")["reason"] == "Timeout"
    assert "example.com/hold" in status["message"]
    team.patch("ConfigMap", "settings", {"metadata": {"finalizers": None}})


def test_what_a_deployment_owns_goes_with_it_or_stays_as_users_signed(team: Team) -> None:
    team.add(workload("Deployment", "kept"), workload("Deployment", "gone"))
    orphan = "kubectl delete deployment kept --cascade=orphan"
    assert team.executed("orphan", action=orphan)["phase"] == "Succeeded"
    foreground = "kubectl delete deployment gone --cascade=foreground"
    assert team.executed("foreground", action=foreground)["phase"] == "Succeeded"
    assert len(team.every("ReplicaSet", "app=kept")) == 1
    assert team.every("ReplicaSet", "app=gone") == []
