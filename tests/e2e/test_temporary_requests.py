"""The operator deletes dry runs and requests with a password, and can delete nothing else."""

from datetime import UTC, datetime

import pytest

from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.lifecycle.followups.temporary_requests import TemporaryRequests
from tests.support.cluster.caller import request_object
from tests.support.cluster.team import temporary_team
from tests.support.virtual_time import FakeClock

pytestmark = pytest.mark.oldest
ACCOUNT = ("countersign-system", "countersign-operator")
SCALE = "kubectl scale deployment/web --replicas=2"
PASSWORD = "kubectl exec deployment/web -- mysql -phunter2"
ONLY = "The operator can delete only"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        team.deploy(replicas=1)
        team.settled()
        yield team


def as_operator(team):
    return team.by("admin").acting_as("system:serviceaccount:{}:{}".format(*ACCOUNT))


async def left_after(team, seconds):
    """Sweep with the operator's own token, this much later. Return the requests that are left."""
    place = await load_context(str(team.cluster.service_account_kubeconfig(*ACCOUNT)))
    connection, clock = (
        HttpsConnection(place.configuration, timeout=30.0),
        FakeClock(datetime.now(UTC)),
    )
    clock.advance(seconds=seconds)
    try:
        await TemporaryRequests(connection, clock, [team.namespace]).sweep()
    finally:
        await connection.close()
    return set(team.requests())


async def test_a_password_is_deleted_after_ten_minutes_and_a_dry_run_after_a_day(team):
    team.propose("dry", action=SCALE, dryRun=True)
    team.propose("dry-invalid", action="kubectl scale deployment/none --replicas=2", dryRun=True)
    team.propose("password", action=PASSWORD)
    team.propose("invalid", action="kubectl scale deployment/none --replicas=2")
    agent = team.by("agent")
    for manager in ("kubectl", "argocd-controller", "kustomize-controller"):
        body = request_object(manager, action=SCALE, dryRun=True, requestedBy="agent")
        agent.apply(body, team.namespace, manager).accepted()
    of_helm = {"annotations": {"meta.helm.sh/release-name": "shop"}}
    team.create(request_object("helm", of_helm, action=SCALE, dryRun=True), user="agent")
    team.executed("executed", action=SCALE)
    assert "is deleted in ten minutes" in team.all_ended()["password"]["status"]["message"]
    staying = {"invalid", "executed", "argocd-controller", "kustomize-controller", "helm"}
    dry_runs = {"dry", "dry-invalid", "kubectl"}

    assert await left_after(team, 8 * 60) == staying | dry_runs | {"password"}
    assert await left_after(team, 11 * 60) == staying | dry_runs
    assert await left_after(team, 23 * 3600) == staying | dry_runs
    assert await left_after(team, 25 * 3600) == staying


def test_the_operator_cannot_get_rid_of_any_other_request(team):
    team.executed("executed", action=SCALE)
    team.propose("invalid", action="kubectl scale deployment/none --replicas=2")
    team.ended("invalid")
    team.propose("pending", action="kubectl rollout restart deployment/web")
    team.planned("pending")
    team.propose("running", action="kubectl scale deployment/web --replicas=3", observeFor="10m")
    team.planned("running")
    team.approve("running")
    team.when("running", lambda status: status.get("phase") == "Executing")
    operator, place = as_operator(team), ("ApprovalRequest", team.namespace)

    def write_status(name, **status):
        return operator.merge(*place, name, {"status": status}, sub="status")

    with team.cluster.operators_paused():
        for name in ("executed", "invalid", "pending", "running"):
            operator.delete(*place, name).refused(ONLY)
        for name in ("executed", "invalid"):
            write_status(name, temporary="Password").refused("status.temporary cannot", 422)
        for name in ("pending", "running"):
            write_status(name, plan=None).refused("status.plan cannot be removed", 422)
        write_status("pending", temporary="Password", phase="Failed").accepted()
        operator.delete(*place, "pending").refused(ONLY)
        owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "gone", "uid": "1"}
        owned = {"metadata": {"ownerReferences": [owner]}}
        operator.merge(*place, "executed", owned).refused("changing metadata.ownerReferences")
    team.by("admin").delete(*place, "running").accepted()
