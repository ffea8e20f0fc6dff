"""Flux's objects are suspended, resumed and reconciled, with the built-in role for Flux only."""

from typing import Any

import pytest

from countersign.operations.flux import REQUESTED_AT
from devcluster import Cluster, OperatorProcess
from tests.support.cluster.results import detailed_result
from tests.support.cluster.team import JsonObject, Team

REVISION = "main@sha1:5f2c7a"


def _crd(kind: str, plural: str, group: str) -> JsonObject:
    anything = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    version = {
        "name": "v1",
        "served": True,
        "storage": True,
        "schema": {
            "openAPIV3Schema": {
                "type": "object",
                "properties": {"spec": anything, "status": anything},
            }
        },
        "subresources": {"status": {}},
    }
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {
            "group": group,
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": plural, "singular": kind.lower()},
            "versions": [version],
        },
    }


CRDS = (
    _crd("Kustomization", "kustomizations", "kustomize.toolkit.fluxcd.io"),
    _crd("GitRepository", "gitrepositories", "source.toolkit.fluxcd.io"),
)
REPOSITORY: JsonObject = {
    "apiVersion": "source.toolkit.fluxcd.io/v1",
    "kind": "GitRepository",
    "metadata": {"name": "shop"},
    "spec": {"url": "https://git.example.com/shop", "interval": "1m"},
}
KUSTOMIZATION: JsonObject = {
    "apiVersion": "kustomize.toolkit.fluxcd.io/v1",
    "kind": "Kustomization",
    "metadata": {"name": "app"},
    "spec": {"interval": "1m", "sourceRef": {"kind": "GitRepository", "name": "shop"}},
}


def asked_to_reconcile(live: JsonObject) -> bool:
    """Whether the annotation is there that Flux's controllers obey."""
    return REQUESTED_AT in (live["metadata"].get("annotations") or {})


def reconcile(team: Team, kind: str, name: str, **status: Any) -> None:
    """Write what Flux's controller writes once it has reconciled an object."""
    metadata = team.get(kind, name)["metadata"]
    said = {
        "observedGeneration": metadata["generation"],
        "lastHandledReconcileAt": (metadata.get("annotations") or {}).get(REQUESTED_AT),
        "conditions": [{"type": "Ready", "status": "True", "message": f"applied {REVISION}"}],
        **status,
    }
    team.patch(kind, name, {"status": said}, sub="status")


@pytest.fixture(scope="module")
def flux(cluster: Cluster) -> None:
    """Install Flux's kinds."""
    Team(cluster, "default").create(*CRDS)
    cluster.wait_until_in_force(
        f"customresourcedefinition/{crd['metadata']['name']}" for crd in CRDS
    )


@pytest.fixture
def gitops(cluster: Cluster, operator: OperatorProcess, flux: None) -> Team:
    """A Kustomization with its source, and an account that may do nothing else."""
    team = Team.new(cluster, account="none")
    team.create(team.binding("RoleBinding", "countersign-can-flux"))
    team.create(REPOSITORY)
    team.create(KUSTOMIZATION)
    return team


def test_a_kustomization_is_suspended_and_resumed_by_the_undo(gitops: Team) -> None:
    action = f"flux suspend kustomization app -n {gitops.namespace}"
    status = gitops.executed("suspend", action=action)
    assert status["phase"] == "Succeeded", status["message"]
    assert gitops.get("Kustomization", "app")["spec"]["suspend"] is True
    assert status["undo"]["type"] == "ResumeFlux"
    gitops.propose("resume", operation=status["undo"])
    gitops.planned("resume")
    gitops.approve("resume")
    gitops.becomes("Kustomization", "app", lambda live: "suspend" not in live["spec"], "to go on")
    reconcile(gitops, "Kustomization", "app")
    status = gitops.ended("resume")
    assert status["phase"] == "Succeeded", status["message"]
    assert REVISION in detailed_result(gitops, "resume")


def test_a_reconciliation_has_ended_once_the_fetched_revision_is_applied(gitops: Team) -> None:
    action = f"flux reconcile kustomization app --with-source -n {gitops.namespace}"
    gitops.propose("reconcile", action=action)
    gitops.planned("reconcile")
    assert not asked_to_reconcile(gitops.get("Kustomization", "app"))
    gitops.approve("reconcile")
    gitops.becomes("GitRepository", "shop", asked_to_reconcile, "to be asked for")
    assert not asked_to_reconcile(gitops.get("Kustomization", "app"))
    reconcile(gitops, "GitRepository", "shop", artifact={"revision": REVISION})
    gitops.becomes("Kustomization", "app", asked_to_reconcile, "to be asked for")
    reconcile(gitops, "Kustomization", "app", lastAppliedRevision="main@sha1:older")
    assert gitops.request("reconcile")["status"]["phase"] == "Approved"
    reconcile(gitops, "Kustomization", "app", lastAppliedRevision=REVISION)
    status = gitops.ended("reconcile")
    assert status["phase"] == "Succeeded", status["message"]


def test_what_is_suspended_is_not_reconciled(gitops: Team) -> None:
    gitops.patch("Kustomization", "app", {"spec": {"suspend": True}})
    gitops.propose("reconcile", action=f"flux reconcile ks app -n {gitops.namespace}")
    status = gitops.ended("reconcile")
    assert status["phase"] == "Failed"
    assert "is suspended; resume it instead" in status["message"]
