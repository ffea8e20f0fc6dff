"""What must keep working in a protected namespace."""

import json

import pytest

from countersign.cli.plugin.exits import Exit
from devcluster import Cluster
from tests.e2e.protection.conftest import protect
from tests.support.cluster.plugin import People
from tests.support.cluster.team import EXECUTOR, Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import autoscaler

pytestmark = pytest.mark.oldest


@pytest.mark.core
def test_an_approved_request_changes_it_and_the_audit_log_names_the_request(
    shop: Team, cluster: Cluster
) -> None:
    ended = shop.executed("restart", action="kubectl rollout restart deployment/web")
    assert ended["phase"] == "Succeeded", ended
    shop.settled()
    assert cluster.audit_log is not None
    written = [
        entry
        for entry in map(json.loads, cluster.audit_log.read_text().splitlines())
        if entry["verb"] == "patch"
        and entry["requestURI"].startswith(
            f"/apis/apps/v1/namespaces/{shop.namespace}/deployments/web"
        )
        and "dryRun" not in entry["requestURI"]
        and (entry.get("impersonatedUser") or {}).get("username", "").endswith(EXECUTOR)
    ]
    extras = [entry["impersonatedUser"]["extra"] for entry in written]
    assert extras == [{"countersign.dev/request": [f"{shop.namespace}/restart"]}]


@pytest.mark.core
def test_autoscalers_and_rollouts_keep_working(shop: Team) -> None:
    protect(shop, "audit")
    body = autoscaler("web", 4, 9)
    body["spec"]["scaleTargetRef"]["name"] = "web"
    shop.create(body)
    protect(shop)
    shop.becomes("Deployment", "web", lambda live: live["spec"]["replicas"] == 4, "to have 4 pods")
    assert shop.settled()["status"]["readyReplicas"] == 4


@pytest.mark.core
def test_nodes_can_be_drained(shop: Team) -> None:
    [running, *_] = shop.every("Pod", "app=web")
    name = running["metadata"]["name"]
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
    path = f"/api/v1/namespaces/{shop.namespace}/pods/{name}/eviction"
    shop.by("admin").ask("POST", path, eviction).accepted()


@pytest.mark.core
def test_countersign_can_still_be_set_up_and_stopped(shop: Team) -> None:
    people = People(shop)
    allowed = people.run("admin", "setup", "--allow", "restart,scale")
    assert allowed.status == Exit.DONE, allowed
    agent = people.run("admin", "setup", "--agent", "claude")
    assert agent.status == Exit.DONE, agent
    shop.kubectl("delete", "serviceaccount", EXECUTOR)
    again = people.run("admin", "setup", "--allow", "restart,scale")
    assert again.status == Exit.DONE, again


def test_a_protected_namespace_can_be_deleted(cluster: Cluster) -> None:
    team = Team.new(cluster)
    team.deploy(replicas=1)
    team.settled()
    protect(team)
    team.by("admin").delete("Namespace", "", team.namespace).accepted()
    eventually(lambda: team.find("Namespace", team.namespace) is None, what="it to be gone")


def test_a_cluster_without_protected_namespaces_notices_nothing(cluster: Cluster) -> None:
    """Cluster-scoped objects match every selector of namespaces."""
    team = Team.new(cluster, None)
    rule = {"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}
    role = {
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": "ClusterRole",
        "metadata": {"name": f"reads-{team.namespace}"},
        "rules": [rule],
    }
    created = team.by("admin").create(role)
    assert created.accepted()
    assert created.warnings == ()
    team.delete("ClusterRole", role["metadata"]["name"])
    body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "free"}}
    free = team.by("admin").create(body, team.namespace)
    assert free.accepted()
    assert free.warnings == ()
