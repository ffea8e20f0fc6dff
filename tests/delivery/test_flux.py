"""Approved requests steer the real kustomize-controller."""

from __future__ import annotations

from tests.support.cluster.steps import steps
from tests.support.objects.workloads import workload
from tests.support.services.flux import Source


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
        assert revision in status["message"]
        assert team.get("Deployment", "web")["spec"]["replicas"] == 1
