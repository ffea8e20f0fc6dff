"""Others revert a change: the plan predicts it, and the request fails.

``tests/argocd/test_reverted.py`` has the same for Argo CD.
"""

import pytest

from tests.support.cluster.team import Team, condition
from tests.support.objects.workloads import autoscaler, workload


@pytest.mark.extended
def test_the_plan_warns_of_controllers_that_revert_a_change_and_the_status_names_them(
    team: Team,
) -> None:
    scaled = autoscaler("web", 3, 5)
    scaled["spec"]["scaleTargetRef"]["name"] = "web"
    team.add(workload("Deployment", replicas=3), scaled, workload("Deployment", "owner"))
    [replica_set] = team.every("ReplicaSet", "app=owner")
    target = {"kind": "ReplicaSet", "name": replica_set["metadata"]["name"]}
    team.propose("scale", action="kubectl scale deployment/web --replicas=1 --current-replicas=3")
    patch = {"type": "merge", "patch": '{"spec": {"minReadySeconds": 5}}'}
    team.propose("patch", operation={"type": "Patch", "target": target, "patch": patch})
    [scale] = team.planned("scale")["plan"]["warnings"]
    assert scale == (
        f"HorizontalPodAutoscaler {team.namespace}/web keeps 3 to 5 replicas and will change the "
        "replica count again. Set its bounds instead."
    )
    [owned] = team.planned("patch")["plan"]["warnings"]
    assert owned.endswith(
        "belongs to Deployment owner, whose controller may undo this. "
        "Change Deployment owner instead."
    )
    for name in ("scale", "patch"):  # Both are watched for the same time.
        team.approve(name)
    for name, reason, reverted in (
        ("scale", "Superseded", "spec.replicas was changed back"),
        ("patch", "Degraded", "spec.minReadySeconds was changed back"),
    ):
        status = team.ended(name)
        assert status["phase"] == "Failed"
        assert condition(status, "Verified")["reason"] == reason
        assert reverted.lower() in status["result"]["note"]["cause"].lower()
