"""One Argo CD for all tests here; a namespace, a repository and an Application for each."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from devcluster import Cluster, OperatorProcess
from devcluster.argocd import ArgoCD
from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.team import Team
from tests.support.services.gitops import Application, Repository

# Each team decides what Argo CD may do in its namespace besides ApprovalRequests.
CONFIG_MAPS = {
    "apiVersion": "rbac.authorization.k8s.io/v1",
    "kind": "Role",
    "metadata": {"name": "gitops-deployer"},
    "rules": [
        {
            "apiGroups": [""],
            "resources": ["configmaps"],
            "verbs": ["get", "list", "watch", "create", "patch", "update"],
        }
    ],
}


@pytest.fixture(scope="session")
def argocd(cluster: Cluster) -> Iterator[ArgoCD]:
    """Argo CD, deploying as the user `gitops`. Its cache reads all namespaces."""
    set_cluster_wide_roles(cluster, granted=True)
    with ArgoCD(cluster) as running:
        (cluster.state / "argocd/bin/helm").symlink_to(build(HELM_BUNDLE) / "helm")
        yield running


@pytest.fixture
def repository(tmp_path: Path) -> Repository:
    return Repository(tmp_path / "repository")


@pytest.fixture
def team(cluster: Cluster, operator: OperatorProcess, argocd: ArgoCD) -> Team:
    """A namespace with a Deployment that is rolled out."""
    assert operator.alive(), operator.log_path.read_text()[-2000:]
    argocd.check()
    team = Team.new(cluster)
    team.kubectl("apply", "-f", "-", input=json.dumps(CONFIG_MAPS))
    team.kubectl(
        "create", "rolebinding", "gitops-deployer", "--role=gitops-deployer", "--group=gitops"
    )
    team.deploy(replicas=1)
    team.settled()
    return team


@pytest.fixture
def follow(
    cluster: Cluster, team: Team, repository: Repository
) -> Iterator[Callable[..., Application]]:
    """Have an Application follow the repository from now on."""
    created: list[Application] = []

    def follow(
        *, server_side: bool = True, prune: bool = False, self_heal: bool = True, **policy
    ) -> Application:
        application = Application(
            cluster, repository, team.namespace, server_side, prune, self_heal, **policy
        )
        application.create()
        created.append(application)
        return application

    yield follow
    for application in created:
        application.delete()
