"""Approved requests steer the real kustomize-controller."""

from __future__ import annotations

from countersign.cluster.objects import strings
from countersign.operations.flux import REQUESTED_AT
from tests.support.cluster.results import step_report
from tests.support.cluster.steps import steps
from tests.support.cluster.team import JsonObject
from tests.support.objects.workloads import workload
from tests.support.services.flux import Source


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
