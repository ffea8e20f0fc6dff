"""Argo CD reverts a change: the plan predicts it, and the request fails."""

from collections.abc import Callable

from tests.support.cluster.team import Team
from tests.support.services.gitops import Application, Repository


def test_a_change_that_self_heal_reverts_is_predicted_and_fails(
    team: Team, repository: Repository, follow: Callable[..., Application]
) -> None:
    settings = {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "settings", "labels": {"tier": "web"}},
    }
    follow().synced(repository.commit(settings))
    team.kubectl(
        *("create", "rolebinding", "objects", "--clusterrole=countersign-can-objects"),
        f"--serviceaccount={team.namespace}:countersign-executor",
    )
    team.allow("Label")
    team.propose("r", action="kubectl label configmap/settings tier=db --overwrite")
    [warning] = team.planned("r")["plan"]["warnings"]
    assert warning.startswith(
        f"Argo CD manages metadata.labels[tier] of ConfigMap {team.namespace}/settings and may "
        "change it back"
    )
    team.sign("r")
    status = team.ended("r")
    assert status["phase"] == "Failed"
    assert status["result"]["note"]["cause"].startswith(
        "metadata.labels[tier] was changed back by argocd-controller."
    )
