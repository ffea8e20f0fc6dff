"""A release that Helm installed and Argo CD adopted, with commits of a chart and of an updater."""

import json
from dataclasses import dataclass

import pytest
import yaml

from countersign.operations.objects.gitops import TRACKING_ID
from tests.argocd.holding import self_heals
from tests.argocd.syncing import settings
from tests.support.cluster.caller import FORMS
from tests.support.cluster.holds import held, in_git, lines, outcome
from tests.support.cluster.steps import steps
from tests.support.cluster.team import Team, condition
from tests.support.services.gitops import Application, Repository
from tests.support.services.helm import Helm

LIMIT = "kubectl set resources deployment/web --limits=memory=1Gi"
BOTH_MODES = pytest.mark.parametrize(
    "release", [False, True], ids=["client", "server"], indirect=True
)


@dataclass
class Release:
    team: Team
    repository: Repository
    application: Application

    def commit(self, version="1.0.0", tag=1, request="64Mi") -> str:
        web = in_git(image=f"example/web:{tag}")
        pod = web["spec"]["template"]
        pod["metadata"]["labels"] = {"app": "web", "helm.sh/chart": "web-{{ .Chart.Version }}"}
        resources = {"requests": {"memory": request}, "limits": {"memory": "128Mi"}}
        pod["spec"]["containers"][0]["resources"] = resources
        folder = self.repository.folder
        (folder / "templates").mkdir(exist_ok=True)
        (folder / "templates/all.yaml").write_text(yaml.safe_dump_all([web, settings("blue")]))
        chart = {"apiVersion": "v2", "name": "web", "version": version}
        (folder / "Chart.yaml").write_text(json.dumps(chart))
        return self.repository.commit()

    def deploy(self, **values) -> tuple[str, ...]:
        """Commit, and return the Deployment's values after a sync and a self-heal."""
        self.sync(**values)
        return self.healed()

    def sync(self, **values) -> None:
        """Commit, and wait for the sync. A self-heal can replace it as the latest operation."""
        revision = self.commit(**values)
        self.application.refresh()

        def is_synced(status) -> bool:
            return revision in (entry.get("revision") for entry in status.get("history", ()))

        self.application.when(is_synced, f"to sync {revision}")

    def healed(self) -> tuple[str, ...]:
        self_heals(self.team, self.application)
        pod = self.team.settled()["spec"]["template"]
        [main] = pod["spec"]["containers"]
        memory = (main["resources"][bound]["memory"] for bound in ("requests", "limits"))
        return pod["metadata"]["labels"]["helm.sh/chart"], main["image"], *memory


@pytest.fixture
def release(request, cluster, operator, argocd, repository, tmp_path):
    team = Team.new(cluster, account="all")
    team.kubectl("create", "rolebinding", "gitops-edits", "--clusterrole=edit", "--group=gitops")
    application = Application(cluster, repository, team.namespace, request.param)
    release = Release(team, repository, application)
    revision = release.commit()
    helm = Helm(tmp_path, cluster.env)
    helm.run("install", team.namespace, str(repository.folder), f"--namespace={team.namespace}")
    application.create()
    application.synced(revision)
    team.settled()
    yield release
    application.delete()
    team.clean_up()


@BOTH_MODES
def test_a_repair_without_a_hold_is_warned_of_and_fails(release):
    team = release.team
    team.propose("fix", action=LIMIT)
    [warning] = team.planned("fix")["plan"]["warnings"]
    assert warning.startswith("Argo CD manages spec.template.spec.containers[main].resources")
    assert "--hold 4h" in warning
    team.approve("fix")
    assert (
        "changed back by argocd-controller" in condition(team.ended("fix"), "Verified")["message"]
    )


@BOTH_MODES
def test_a_held_limit_outlasts_an_image_updater_and_a_higher_request(release):
    release.deploy(tag=2)
    status = held(release.team, "fix", "kubectl set image deployment/web main=example/web:1", LIMIT)
    assert "works only if Git has" not in str(status["plan"].get("warnings"))
    assert release.healed()[1:] == ("example/web:1", "64Mi", "1Gi")
    assert release.deploy(tag=3, request="96Mi")[1:] == ("example/web:3", "96Mi", "1Gi")


@BOTH_MODES
def test_a_held_rollback_outlasts_a_new_chart_version_but_not_a_new_image(release):
    team = release.team
    release.deploy(version="1.1.0", tag=2, request="80Mi")
    held(team, "back", "kubectl rollout undo deployment/web")
    after = release.deploy(version="1.1.1", tag=2, request="80Mi")
    assert after[:3] == ("web-1.1.1", "example/web:1", "64Mi")
    after = release.deploy(version="1.1.1", tag=3, request="80Mi")
    assert after[:3] == ("web-1.1.1", "example/web:3", "80Mi")
    assert TRACKING_ID in team.get("Deployment", "web")["metadata"]["annotations"]
    assert (outcome(team, "back"), lines(team.get("Deployment", "web"))) == ("Superseded", [])


@pytest.mark.parametrize("release", [False], indirect=True)
def test_an_application_that_replaces_its_objects_is_named_as_the_obstacle(release):
    team = release.team
    path = f"/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/{team.namespace}"
    # A replacement fails with a conflict if the Deployment's controller writes at the same time.
    # Without self-heal there is only one, and it finds the Deployment at rest.
    policy = {"syncOptions": ["Replace=true"], "automated": {"selfHeal": False}}
    body = {"spec": {"syncPolicy": policy}}
    team.by("admin").ask("PATCH", path, body, FORMS["merge"]).accepted()
    release.sync(tag=2)
    team.settled()
    team.propose("held", **steps(LIMIT, hold="1h"))
    assert "Replace=true" in team.ended("held")["message"]
    team.propose("plain", action=LIMIT)
    [warning] = team.planned("plain")["plan"]["warnings"]
    assert warning.startswith("Argo CD manages")
    assert "--hold" not in warning
