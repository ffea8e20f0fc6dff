"""Approved requests steer the real kustomize-controller."""

import re
from pathlib import Path

import pytest
import yaml

from countersign.cluster.objects import strings
from countersign.operations.flux import REQUESTED_AT
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.results import step_report
from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, workload
from tests.support.services.flux import Source
from tests.support.services.gitops import merged, request_in_git
from tests.support.services.shop_page import shop_page

GUIDE = Path(__file__).parents[2] / "docs/guides/flux.md"


def requested_at(live: JsonObject) -> str | None:
    return strings(live, "metadata", "annotations").get(REQUESTED_AT)


def test_a_resume_and_a_reconciliation_end_when_flux_has_corrected_the_drift(
    source: Source,
) -> None:
    team = source.team
    revision = source.commit(workload("Deployment", replicas=1))
    source.applied(revision)
    app = f"kustomization app -n {team.namespace}"

    fix = steps(f"flux suspend {app}", "kubectl scale deployment/web --replicas=2")
    status = team.executed("fix", **fix)
    assert status["phase"] == "Succeeded", status["message"]
    assert "Flux manages spec.replicas" in status["plan"]["warnings"][0]
    assert team.get("Deployment", "web")["spec"]["replicas"] == 2

    for verb in ("resume", "reconcile"):
        team.patch("Deployment", "web", {"spec": {"replicas": 2}})
        status = team.executed(verb, action=f"flux {verb} {app}")
        assert status["phase"] == "Succeeded", status["message"]
        assert revision in step_report(status)
        assert status["outcome"]["health"] == "Healthy"
        assert team.get("Deployment", "web")["spec"]["replicas"] == 1


def test_a_reconciliation_with_its_source_applies_the_fix_for_a_broken_revision(
    source: Source,
) -> None:
    team = source.team
    broken = source.commit(workload("Deployment", replicas=-1))

    def has_failed(live: JsonObject) -> bool:
        status = live.get("status", {})
        ready = [c["status"] for c in status.get("conditions", ()) if c["type"] == "Ready"]
        return status.get("lastAttemptedRevision") == broken and ready == ["False"]

    team.becomes("Kustomization", "app", has_failed, "to fail")
    team.propose("pull", action=f"flux reconcile ks app --with-source -n {team.namespace}")
    team.planned("pull")
    team.approve("pull")
    repository = team.becomes("GitRepository", "app", requested_at, "to be requested")
    assert not requested_at(team.get("Kustomization", "app"))

    fixed = source.commit(workload("Deployment", replicas=1))
    status = {
        # This CRD has no status subresource, so this write starts a new generation.
        "observedGeneration": team.get("GitRepository", "app")["metadata"]["generation"] + 1,
        "lastHandledReconcileAt": requested_at(repository),
        "conditions": [{"type": "Ready", "status": "True", "message": "stored"}],
    }
    team.patch("GitRepository", "app", {"status": status})
    status = team.ended("pull")
    assert status["phase"] == "Succeeded", status["message"]
    assert team.get("Kustomization", "app")["status"]["lastAppliedRevision"] == fixed


@pytest.mark.parametrize(
    ("action", "decision", "answer", "ready"),
    [
        ("kubectl rollout restart deployment/web", "Approve", 200, "True"),
        ("kubectl rollout restart deployment/web", "Deny", 200, "False"),
        ("kubectl rollout restart deployment/web", "Approve", 503, "False"),
        ("kubectl scale deployment/web --replicas=0", "Approve", 503, "True"),
    ],
    ids=["healthy", "denied", "still failing", "a planned stop"],
)
def test_the_guide_s_kustomization_waits_for_a_request_that_works(
    source: Source, action: str, decision: str, answer: int, ready: str
) -> None:
    team = source.team
    team.deploy(replicas=1)
    [example] = re.findall(r"```yaml\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    spec = yaml.safe_load(example)["spec"]
    assert "healthCheckExprs" not in spec
    team.patch("Kustomization", "app", {"spec": {"wait": spec["wait"]}})

    def readiness(live: JsonObject) -> str:
        return str(condition(live.get("status", {}), "Ready").get("status"))

    with shop_page(lambda: answer) as page:
        apply_policy(team, urlChecks=[{"name": "cart", "url": page.url, "timeout": "10s"}])
        about = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalRequest"}
        source.commit({**about, "metadata": {"name": "gate"}, "spec": {"action": action}})
        team.becomes(
            "Kustomization", "app", lambda _: team.find("ApprovalRequest", "gate"), "to go"
        )
        team.planned("gate")
        assert readiness(team.get("Kustomization", "app")) == "Unknown"
        team.approve("gate") if decision == "Approve" else team.sign("gate", decision="Deny")
        team.ended("gate", recorded=False)
    delete_policies(team)
    ended = team.becomes(
        "Kustomization", "app", lambda live: readiness(live) != "Unknown", "to end"
    )
    assert readiness(ended) == ready, ended["status"]


def test_flux_waits_for_a_request_that_the_operator_has_not_seen(source: Source) -> None:
    team = source.team
    team.deploy(replicas=1)
    team.patch("Kustomization", "app", {"spec": {"wait": True, "timeout": "3s"}})

    def has_given_up(live: JsonObject) -> bool:
        ready = condition(live.get("status", {}), "Ready")
        return ready.get("reason") == "HealthCheckFailed" and "InProgress" in ready["message"]

    with team.cluster.operators_stopped():
        source.commit(request_in_git("gate"))
        team.becomes("Kustomization", "app", has_given_up, "to time out")
        assert team.request("gate")["status"] == {"observedGeneration": -1}


def test_a_pruned_request_returns_and_runs_nothing(source: Source) -> None:
    team = source.team
    team.deploy(replicas=1)
    team.kubectl("label", "namespace", team.namespace, "countersign.dev/git-approvals=true")
    team.patch("Kustomization", "app", {"spec": {"prune": True}})
    source.applied(source.commit(request_in_git("who")))
    entry = merged("alice", recordedBy=team.request("who")["spec"]["submittedBy"])
    request = request_in_git("restart", signatures=[entry])
    source.applied(source.commit(request))
    assert team.ended("restart")["phase"] == "Succeeded"
    revisions = team.revisions()

    source.applied(source.commit(config_map("other")))
    eventually(lambda: not team.find("ApprovalRequest", "restart"), what="Flux to prune it")
    source.applied(source.commit(request))

    status = team.when("restart", lambda status: "already counted" in status.get("message", ""))
    assert (status["phase"], team.revisions()) == ("Pending", revisions)
