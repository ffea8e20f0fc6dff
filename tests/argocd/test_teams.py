"""Follows docs/guides/teams.md, on a cluster in which Argo CD installs Countersign."""

import base64
import json
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from devcluster import Cluster, Options, start
from devcluster.argocd import ArgoCD
from devcluster.argocd.installation import NAMESPACE, SERVICE_ACCOUNT
from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE
from tests.support.cluster.caller import Caller
from tests.support.cluster.pod_accounts import run_as_pod
from tests.support.cluster.recommended_team import GUIDES, PRODUCTION, yaml_blocks
from tests.support.cluster.team import EXECUTOR, JsonObject, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map
from tests.support.services.gitops import Application, Repository
from tests.support.services.helm import CHART

RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def bare() -> Iterator[Cluster]:
    """A cluster without Countersign, in which Argo CD has the permissions of a default install."""
    with start(Options(install=False)) as cluster, ArgoCD(cluster):
        (cluster.state / "argocd/bin/helm").symlink_to(build(HELM_BUNDLE) / "helm")
        argocd = Team(cluster, NAMESPACE)
        account = f"--serviceaccount={NAMESPACE}:{SERVICE_ACCOUNT}"
        argocd.kubectl(
            "create", "clusterrolebinding", "argo", "--clusterrole=cluster-admin", account
        )
        everything = {"spec": {"clusterResourceWhitelist": [{"group": "*", "kind": "*"}]}}
        argocd.kubectl(
            "patch", "appproject", "default", "--type=merge", "-p", json.dumps(everything)
        )
        config = json.loads(base64.b64decode(argocd.get("Secret", "destination")["data"]["config"]))
        config["bearerToken"] = run_as_pod(cluster, NAMESPACE, SERVICE_ACCOUNT)
        argocd.patch("Secret", "destination", {"stringData": {"config": json.dumps(config)}})
        yield cluster


def commit(repository: Repository, values: JsonObject) -> str:
    (repository.folder / "values.yaml").write_text(yaml.safe_dump(values))
    return repository.commit()


def can_approve(team: Team, group: str, risk: str) -> bool:
    question = ("auth", "can-i", "approve", "approvalrequests", f"--subresource={risk}")
    answer = team.kubectl(*question, "--as=member", f"--as-group={group}", check=False)
    return {"yes": True, "no": False}[answer.stdout.split()[0]]


def test_teams_are_rolled_out_changed_and_removed_from_git(bare: Cluster, tmp_path: Path) -> None:
    blocks = yaml_blocks(PRODUCTION, GUIDES / "teams.md")
    values, more, _, manifest, policy = map(yaml.safe_load, blocks)
    values |= policy
    values["teams"] |= more["teams"]
    values["teams"]["shop"]["protection"]["mode"] = "refuse"  # The last step of the installation.
    shop, payments = (Team(bare, name) for name in values["teams"])
    repository = Repository(tmp_path / "repository")
    shutil.copytree(CHART, repository.folder / "charts/countersign")
    revision = commit(repository, values)
    manifest["spec"]["source"]["repoURL"] = repository.url
    manifest["spec"]["destination"]["server"] = bare.server
    bare.kubectl("apply", "-f", "-", input=json.dumps(manifest))
    application = Application(bare, repository, manifest["metadata"]["name"])
    application.synced(revision)

    bare.start_operator()  # Pods are simulated here.
    assert can_approve(shop, "shop-sre", "high")
    assert not can_approve(shop, "shop-sre", "critical")
    assert not can_approve(payments, "shop-sre", "low")
    payments.deploy(replicas=1)
    payments.settled()
    request = {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "metadata": {"name": "restart"},
        "spec": {"action": RESTART},
    }
    developer = Caller(bare).acting_as("developer", "payments-developers")
    developer.create(request, "payments").accepted()
    assert payments.planned("restart")["requiredSignatures"] == 2
    for user in ("alice", "bob"):
        payments.sign("restart", user=user)
    assert payments.ended("restart")["phase"] == "Succeeded"

    assert Caller(bare).create(config_map("direct"), "shop").code == 403
    agent = Caller(bare).acting_as("system:serviceaccount:shop:claude")
    action = "kubectl label configmap/kube-root-ca.crt seen=true"
    agent.create(request | {"spec": {"action": action}}, "shop").accepted()
    assert shop.planned("restart")["plan"]["safeguards"]["rollbackRequired"]

    del values["teams"]["shop"]["approvers"], values["teams"]["payments"]
    application.synced(commit(repository, values))
    eventually(lambda: not can_approve(shop, "shop-sre", "low"), what="the approver's removal")
    assert payments.find("ServiceAccount", EXECUTOR) is None
    assert payments.get("Namespace", "payments")["status"]["phase"] == "Active"
