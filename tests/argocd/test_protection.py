"""Argo CD and other programs can still write in a protected namespace, but users cannot."""

import base64
import json
import uuid
from collections.abc import Callable, Iterator

import pytest

from countersign.schema.resources import PROTECTION_LABEL, WRITERS_ANNOTATION
from devcluster import Cluster
from devcluster.argocd.installation import NAMESPACE, SERVICE_ACCOUNT
from tests.support.cluster.audit_trail import now
from tests.support.cluster.pod_accounts import let_edit, run_as_pod, with_token
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import autoscaler, config_map, cron_job, workload
from tests.support.services.gitops import Application, Repository

_PEOPLE = ("admin", "alice")


@pytest.fixture
def as_pod(cluster: Cluster, team: Team) -> Iterator[None]:
    """Argo CD deploys with the token of its own pod, as it does in the cluster where it runs."""
    argocd = Team(cluster, NAMESPACE)
    before = argocd.get("Secret", "destination")["data"]["config"]
    token = run_as_pod(cluster, NAMESPACE, SERVICE_ACCOUNT)
    ca = json.loads(base64.b64decode(before))["tlsClientConfig"]
    config = json.dumps({"bearerToken": token, "tlsClientConfig": ca})
    argocd.patch("Secret", "destination", {"stringData": {"config": config}})
    yield
    argocd.patch("Secret", "destination", {"data": {"config": before}})


def test_argocd_and_controllers_keep_working_in_a_protected_namespace(
    cluster: Cluster,
    team: Team,
    as_pod: None,
    repository: Repository,
    follow: Callable[..., Application],
) -> None:
    let_edit(team, NAMESPACE, SERVICE_ACCOUNT)
    other = Team.new(cluster, None)
    other.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "keeper"}})
    let_edit(team, other.namespace, "keeper")
    keeper = with_token(cluster, run_as_pod(cluster, other.namespace, "keeper"))
    nightly = cron_job("nightly")
    nightly["spec"] |= {"schedule": "* * * * *", "suspend": True}
    team.create(nightly)
    # A run was missed, so the controller begins as soon as it may.
    missed = {"status": {"lastScheduleTime": "2026-01-01T00:00:00Z"}}
    team.patch("CronJob", "nightly", missed, sub="status")
    nightly["spec"]["startingDeadlineSeconds"] = 300
    writers = f"{NAMESPACE}/{SERVICE_ACCOUNT}, {other.namespace}/keeper"
    metadata = {
        "labels": {PROTECTION_LABEL: "refuse"},
        "annotations": {WRITERS_ANNOTATION: writers},
    }
    team.patch("Namespace", team.namespace, {"metadata": metadata})
    eventually(lambda: refused(team), what="the namespace to be protected")

    began = now()
    nightly["spec"]["suspend"] = False
    scaler = autoscaler("web", 3, 9)
    scaler["spec"]["scaleTargetRef"]["name"] = "web"
    shipped = workload("Deployment", "web")
    del shipped["spec"]["replicas"]
    shipped["spec"]["template"]["spec"]["containers"][0]["image"] = "example/web:2"
    application = follow()
    application.synced(repository.commit(nightly, scaler, shipped, config_map("settings")))
    team.becomes("Deployment", "web", lambda live: live["spec"]["replicas"] == 3, "to be scaled")
    assert team.settled()["status"]["readyReplicas"] == 3
    keeper.create(config_map("kept"), team.namespace).accepted()
    eventually(lambda: team.every("Job"), what="the CronJob to run")
    application.synced(repository.commit(config_map("settings", colour="green")))

    assert refused(team)
    assert refused(team, "alice")
    assert refusals(cluster, team.namespace, began) == []


def refused(team: Team, user: str = "admin") -> bool:
    """Whether manual changes by a user are rejected."""
    body = {"metadata": {"labels": {"by": uuid.uuid4().hex}}}  # Repeating a value changes nothing.
    path = f"/apis/apps/v1/namespaces/{team.namespace}/deployments/web"
    form = "application/merge-patch+json"
    return team.by(user).ask("PATCH", path, body, form).is_refusal


def refusals(cluster: Cluster, namespace: str, since: str) -> list[str]:
    """The writes of programs that were rejected in a namespace."""
    assert cluster.audit_log is not None
    entries = map(json.loads, cluster.audit_log.read_text().splitlines())
    return [
        f"{entry['user']['username']} {entry['verb']} {entry['requestURI']}"
        for entry in entries
        if entry["requestReceivedTimestamp"] >= since
        and (entry.get("objectRef") or {}).get("namespace") == namespace
        and entry.get("responseStatus", {}).get("code") in (403, 422)
        and entry["user"]["username"] not in _PEOPLE
    ]
