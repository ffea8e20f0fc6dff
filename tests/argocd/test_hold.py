"""A held change outlasts the syncs of the real Argo CD, until Git or the deadline ends the hold."""

import uuid
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta

import pytest

from countersign.schema.models import format_seconds
from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from devcluster import Cluster, OperatorProcess
from devcluster.argocd import ArgoCD
from tests.argocd.holding import deployed, self_heals
from tests.argocd.syncing import ManualSync, settings
from tests.support.cluster.caller import FORMS, place
from tests.support.cluster.holds import (
    HOLD_ENDED,
    held,
    in_git,
    lines,
    mark_without_operator,
    outcome,
    values,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually
from tests.support.services.gitops import Application, Repository

V1, V2 = "example/web:1", "example/web:2"


@pytest.mark.parametrize("server_side", [False, True], ids=["client-side", "server-side"])
def test_a_hold_lasts_until_git_has_another_value_or_the_time_is_up(
    team: Team, repository: Repository, follow: Callable[..., Application], server_side: bool
) -> None:
    team.delete("Deployment", "web")
    team.kubectl("create", "rolebinding", "gitops-edits", "--clusterrole=edit", "--group=gitops")
    revision = repository.commit(in_git(), settings("blue"))
    application = follow(server_side=server_side)
    application.synced(revision)
    protect(team)

    def becomes(replicas: int, image: str, *, is_held: bool) -> None:
        def is_so(live: JsonObject) -> bool:
            return values(live) == (replicas, image) and bool(lines(live)) == is_held

        team.becomes("Deployment", "web", is_so, f"to have {replicas}, {image}, held: {is_held}")

    def merge(replicas: int, image: str) -> None:
        revision = repository.commit(in_git(replicas, image))
        application.refresh()
        application.when(lambda status: status["sync"]["revision"] == revision, "to compare")

    assert held(team, "fix", "kubectl scale deployment/web --replicas=3")["hold"]["state"] == "Held"
    self_heals(team, application)
    expected = "Synced" if server_side else "OutOfSync"
    application.when(lambda status: status["sync"]["status"] == expected, f"to be {expected}")
    becomes(3, V1, is_held=True)
    merge(1, V2)
    becomes(3, V2, is_held=True)
    sync(application)
    assert values(team.get("Deployment", "web")) == (3, V2)
    assert "completedOn" not in team.request("fix")["status"]

    # This commit changes nothing in the cluster. Argo CD must still see a difference, and write.
    merge(3, V2)
    becomes(3, V2, is_held=False)
    assert outcome(team, "fix") == "Persisted"

    held(team, "more", "kubectl scale deployment/web --replicas=4")
    merge(2, V2)
    becomes(2, V2, is_held=False)
    assert outcome(team, "more") == "Superseded"

    # No request has these marks, so only the policy's clock can end them.
    until = (datetime.now(UTC) + timedelta(seconds=3)).replace(microsecond=0)
    mark_without_operator(team, f"spec/replicas\t2\t5\t{format_seconds(until)}\tgone", replicas=5)
    eventually(lambda: datetime.now(UTC) > until, what="the deadline")
    sync(application)
    live = team.get("Deployment", "web")
    assert (values(live), lines(live)) == ((2, V2), [])
    assert live["metadata"]["annotations"][HOLD_ENDED].startswith("gone=Expired,")


@pytest.fixture(scope="module", params=["label", "annotation"])
def tracking(request: pytest.FixtureRequest, cluster: Cluster, argocd: ArgoCD) -> Iterator[str]:
    """How Argo CD marks its objects. With a label, they can be without any annotation."""

    def use(method: str | None) -> None:
        data = {"application.resourceTrackingMethod": method}
        Team(cluster, "argocd").patch("ConfigMap", "argocd-cm", {"data": data})

    use(request.param)
    yield request.param
    use(None)


def with_pod_annotation(replicas: int) -> JsonObject:
    manifest = in_git(replicas)
    manifest["spec"]["template"]["metadata"]["annotations"] = {"prometheus.io/scrape": "true"}
    return manifest


@pytest.mark.usefixtures("operator")
@pytest.mark.parametrize("server_side", [False, True], ids=["client-side", "server-side"])
def test_a_hold_outlasts_self_heal_with_each_tracking_method(
    tracking: str, cluster: Cluster, repository: Repository, server_side: bool
) -> None:
    manifest = with_pod_annotation(1)
    with deployed(cluster, repository, manifest, server_side=server_side) as (team, application):
        held(team, "fix", "kubectl scale deployment/web --replicas=3")
        self_heals(team, application)
        live = team.get("Deployment", "web")
        assert (values(live), lines(live)) == ((3, V1), [["spec/replicas", "1", "3"]])


@pytest.mark.parametrize("self_heal", [True, False], ids=["self-heal", "no-self-heal"])
@pytest.mark.parametrize("server_side", [False, True], ids=["client-side", "server-side"])
def test_the_revert_of_a_merged_fix_is_applied(
    tracking: str,
    team: Team,
    repository: Repository,
    follow: Callable[..., Application],
    server_side: bool,
    self_heal: bool,
) -> None:
    def commit(replicas: int) -> str:
        return repository.commit(with_pod_annotation(replicas))

    team.delete("Deployment", "web")
    team.kubectl("create", "rolebinding", "gitops-edits", "--clusterrole=edit", "--group=gitops")
    revision = commit(1)
    application = follow(server_side=server_side, self_heal=self_heal)
    application.synced(revision)
    labels = team.settled()["metadata"]["labels"]
    assert ("app.kubernetes.io/instance" in labels) == (tracking == "label")

    plan = held(team, "fix", "kubectl scale deployment/web --replicas=3")["plan"]
    if server_side:
        [warning] = plan["warnings"]
        assert f"kubectl countersign release {team.namespace}/fix" in warning
    else:
        assert not plan.get("warnings")
    live = team.get("Deployment", "web")
    assert (values(live), lines(live)) == ((3, V1), [["spec/replicas", "1", "3"]])

    application.synced(commit(3))
    team.becomes("Deployment", "web", lambda live: not lines(live), "to be no longer held")
    assert outcome(team, "fix") == "Persisted"

    application.synced(commit(1))
    team.becomes("Deployment", "web", lambda live: values(live) == (1, V1), "to be reverted")


@pytest.mark.usefixtures("operator", "argocd")
def test_a_hold_outlasts_the_switch_to_server_side_apply(
    cluster: Cluster, repository: Repository
) -> None:
    """The first such sync applies, patches managedFields, and applies again."""
    with deployed(cluster, repository, in_git(), server_side=False) as (team, application):
        held(team, "fix", "kubectl scale deployment/web --replicas=3")
        path = f"/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/{application.name}"
        body = {"spec": {"syncPolicy": {"syncOptions": ["ServerSideApply=true"]}}}
        team.by("admin").ask("PATCH", path, body, FORMS["merge"]).accepted()

        application.synced(repository.commit(in_git(1, V2)))
        live = team.get("Deployment", "web")
        assert (values(live), lines(live)) == ((3, V2), [["spec/replicas", "1", "3"]])


def test_an_approved_sync_names_the_hold_that_defeats_it(
    cluster: Cluster, operator: OperatorProcess, argocd: ArgoCD, repository: Repository
) -> None:
    manual = ManualSync(Team.new(cluster, account="all"), repository)
    team, blue = manual.team, repository.commit(settings("blue"))
    manual.create()
    try:
        manual.allow()
        manual.compared(blue)
        manual.sync_by_hand(blue)
        held(team, "fix", "kubectl label configmap/settings color=red --overwrite")
        status = team.executed("sync", action=f"argocd app sync {team.namespace}")
        named = f"Request {team.namespace}/fix holds fields of ConfigMap {team.namespace}/settings"
        assert named in status["plan"]["warnings"][0]
        assert named in status["message"]
        assert manual.color == "red"

        assert People(team).run("agent", "release", "fix").status == 0
        assert outcome(team, "fix") == "Ended"
        status = team.executed("again", action=f"argocd app sync {team.namespace}")
        assert named not in str(status)
        assert manual.color == "blue"
    finally:
        manual.application.delete()


def protect(team: Team) -> None:
    metadata = {
        "labels": {PROTECTION_LABEL: "refuse"},
        "annotations": {WRITERS_ANNOTATION: "user:gitops"},
    }
    team.patch("Namespace", team.namespace, {"metadata": metadata})
    path = place("Deployment", team.namespace, "web")

    def is_protected() -> bool:
        body = {"metadata": {"labels": {"by": uuid.uuid4().hex}}}
        return team.by("admin").ask("PATCH", path, body, FORMS["merge"]).is_refusal

    eventually(is_protected, what="the namespace to be protected")


def sync(application: Application) -> None:
    """What the Sync button does. Argo CD drops an operation that is set while another runs."""
    argocd, user = Team(application.cluster, "argocd"), uuid.uuid4().hex
    path = f"/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/{application.name}"

    def start() -> bool:
        found = argocd.by("admin").ask("GET", path).accepted()
        options = found["spec"]["syncPolicy"]["syncOptions"]
        body = {
            "metadata": {"resourceVersion": found["metadata"]["resourceVersion"]},
            "operation": {"initiatedBy": {"username": user}, "sync": {"syncOptions": options}},
        }
        if "operation" in found:
            return False
        return not argocd.by("admin").ask("PATCH", path, body, FORMS["merge"]).is_refusal

    def has_synced(status: JsonObject) -> bool:
        return any(each["initiatedBy"].get("username") == user for each in status["history"])

    eventually(start, what="a manual sync to start")
    application.when(has_synced, "to finish the manual sync")
