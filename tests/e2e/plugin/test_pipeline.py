"""The guide's pipeline in an ordinary week. `tests/delivery` runs it with a canary."""

from __future__ import annotations

import pytest

from tests.support.cluster.pipeline import approvable, run_pipeline
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import temporary_team
from tests.support.objects.workloads import config_map, workload


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        apply_policy(team, rollbackOnFailure=True, observeFor="1s")  # As in the recommended team.
        yield team
        delete_policies(team)


def release(pool):
    web = workload("Deployment", replicas=1)
    web["spec"]["template"]["spec"]["containers"][0]["envFrom"] = [
        {"configMapRef": {"name": "settings"}}
    ]
    return config_map("settings") | {"data": {"POOL": pool}}, web


def test_a_config_map_is_released_with_its_restart_and_only_once(team, tmp_path):
    team.add(*release("10"))
    team.settled()
    first = run_pipeline(team, tmp_path, *release("50"))
    assert (first.status, "web is healthy" in first.out) == (0, True), first
    assert team.revisions() == 2

    again = run_pipeline(team, tmp_path, *release("50"), approves=False)
    assert (again.status, "Nothing to change." in again.out) == (0, True), again
    assert (team.revisions(), approvable(team)) == (2, [])


def test_a_run_without_an_approval_leaves_nothing_to_approve(team, tmp_path):
    team.add(*release("10"))
    late = run_pipeline(team, tmp_path, *release("50"), approves=False, APPROVAL_TIME="3s")
    assert (late.status, "Expired" in late.err, approvable(team)) == (1, True, []), late


def test_a_repeated_run_does_not_pass_after_a_failed_rollout(team, tmp_path):
    settings, web = release("10")
    web["spec"] |= {"progressDeadlineSeconds": 1}
    web["spec"]["template"]["spec"]["nodeSelector"] = {"pool": "missing"}
    team.create(settings, web)
    again = run_pipeline(team, tmp_path, settings, web, approves=False)
    assert (again.status, "exceeded its progress deadline" in again.err) == (1, True), again
