"""The guide's pipeline. `tests/twin` runs it for whole weeks, and `tests/delivery` with a canary."""

import json
import re
from copy import deepcopy
from itertools import takewhile

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.client import connect
from countersign.client.releases.other_requests import cancel_superseded
from tests.support.cases.objects import apply
from tests.support.cluster.pipeline import (
    approvable,
    ended,
    label_as_released,
    run_pipeline,
    started_pipeline,
)
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.steps import env_of
from tests.support.cluster.team import temporary_team
from tests.support.eventually import eventually
from tests.support.objects.workloads import autoscaler, config_map, widget, workload
from tests.support.services.shop_page import shop_page
from tests.twin.comparisons import serve_widgets
from tests.twin.twins import grant_nodes_and_widgets


@pytest.fixture
def default_team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


@pytest.fixture
def team(default_team):
    apply_policy(default_team, rollbackOnFailure=True, observeFor="1s")  # As it is recommended.
    yield default_team
    delete_policies(default_team)


def kubectl_apply(team, *objects):
    team.kubectl("apply", "-f", "-", input="\n".join(map(json.dumps, objects)))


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


@pytest.mark.extended
def test_a_run_without_an_approval_leaves_nothing_to_approve(team, tmp_path):
    team.add(*release("10"))
    late = run_pipeline(team, tmp_path, *release("50"), approves=False, expires="3s")
    assert (late.status, "Expired" in late.err, approvable(team)) == (1, True, []), late


def test_a_repeated_run_does_not_pass_after_a_failed_rollout(team, tmp_path):
    settings, web = release("10")
    web["spec"] |= {"progressDeadlineSeconds": 1}
    web["spec"]["template"]["spec"]["nodeSelector"] = {"pool": "missing"}
    team.create(settings, web)
    label_as_released(team, settings, web)
    again = run_pipeline(team, tmp_path, settings, web, approves=False)
    assert (again.status, "0 of 1 pods ready (Unschedulable)" in again.err) == (1, True), again


@pytest.mark.extended
def test_a_retry_has_the_result_of_the_request_that_still_runs(team, tmp_path):
    team.add(*release("10"))
    team.settled()
    apply_policy(team, rollbackOnFailure=True, observeFor="5m")
    with started_pipeline(team, tmp_path, *release("50")) as first:
        log = "".join(takewhile(lambda line: "Approvers can view it" not in line, first.stderr))
        assert all(each in log for each in ("POOL 10 → 50", "Needs 1")), log
        [name] = eventually(lambda: approvable(team), what="a proposal")
        team.approve(name)
        eventually(lambda: team.revisions() == 2, what="the restart")
    with started_pipeline(team, tmp_path) as retry:
        assert f"{name} already proposes these files" in retry.stdout.readline()
        People(team).run("alice", "cancel", name, "--roll-back", "--yes")
        said = ended(retry)
    assert (said.status, approvable(team)) == (1, []), said


@pytest.mark.extended
def test_an_unchanged_release_passes_only_while_its_page_works(team, tmp_path):
    database = workload("StatefulSet", "db", updateStrategy={"type": "OnDelete"})
    team.create(*release("10"), database)
    label_as_released(team, *release("10"), database)
    team.settled()
    team.settled("db", "StatefulSet")
    works = run_pipeline(team, tmp_path, *release("10"), database, approves=False)
    assert works.status == 0, works
    with shop_page(lambda: 500) as page:
        checks = [{"name": "cart", "url": page.url, "timeout": "10s"}]
        apply_policy(team, rollbackOnFailure=True, urlChecks=checks)
        down = run_pipeline(team, tmp_path, approves=False)
    assert (down.status, "cart" in down.err, approvable(team)) == (1, True, []), down


@pytest.mark.extended
def test_a_newer_run_cancels_the_request_that_a_retry_has_left_open(team, tmp_path):
    team.add(*release("10"))
    label_as_released(team, *release("10"))
    team.settled()
    with started_pipeline(team, tmp_path, *release("50")):
        [name] = eventually(lambda: approvable(team), what="a proposal")
    with started_pipeline(team, tmp_path) as retry:
        log = "".join(takewhile(lambda line: "Approvers can view it" not in line, retry.stderr))
    assert ("warning" in log, approvable(team)) == (False, [name]), log
    reverted = run_pipeline(team, tmp_path, *release("10"), approves=False)
    assert (reverted.status, f"Canceled {team.namespace}/{name}" in reverted.err) == (0, True)
    assert "A newer run has superseded it: dry-run-" in team.ended(name)["message"]

    table, names = (People(team).run("agent", "history", *args) for args in ((), ("-o", "name")))
    assert (re.findall("ago +dry-run-", table.out), "--dry-runs" in table.err) == ([], True)
    assert names.out.count("dry-run-") == 3


async def test_a_cancellation_never_hits_a_request_that_has_just_been_approved(team):
    team.add(*release("10"))
    team.propose("earlier", action="kubectl rollout restart deployment/web")
    team.when("earlier", lambda status: "approvers" in status, "to wait for approvers")
    as_read = ApprovalRequest.model_validate(team.request("earlier"))
    team.approve("earlier")
    async with connect(str(team.cluster.kubeconfig), "agent") as client:
        assert not await cancel_superseded(client, as_read, as_read)
    assert team.ended("earlier")["phase"] == "Succeeded"


@pytest.mark.extended
def test_a_hotfix_that_was_copied_into_the_files_can_be_removed_by_them(default_team, tmp_path):
    team, (settings, web) = default_team, release("10")
    kubectl_apply(team, settings, web)
    label_as_released(team, settings, web)
    team.kubectl("set", "env", "deployment/web", "HOTFIX=on")
    team.settled()
    copied = deepcopy(web)
    copied["spec"]["template"]["spec"]["containers"][0]["env"] = [{"name": "HOTFIX", "value": "on"}]
    said = run_pipeline(team, tmp_path, settings, copied)
    assert (said.status, team.revisions()) == (0, 2), said
    assert all(text in said.err for text in ("low risk", "Update the last-applied record of web"))

    assert run_pipeline(team, tmp_path, settings, web).status == 0
    assert env_of(team.get("Deployment", "web")) == {}


@pytest.mark.extended
@pytest.mark.parametrize("can_view", [True, False])
def test_an_installation_does_not_lose_its_hook(can_view, default_team, tmp_path):
    team, hook = default_team, config_map("schema")
    hook["metadata"]["annotations"] = {"helm.sh/hook": "post-install"}
    if not can_view:
        team.delete("RoleBinding", "test-users-view")
        eventually(
            lambda: not team.by("agent").may("get", "pods", namespace=team.namespace), what="it"
        )
    first = run_pipeline(team, tmp_path, hook, release("10")[1], approves=False)
    assert (first.status, "installation hooks: ConfigMap schema" in first.err) == (2, True), first
    assert len(team.requests()) == (0 if can_view else 1)


@pytest.mark.extended
def test_an_autoscaler_may_take_the_replicas_that_the_files_leave_to_it(default_team, tmp_path):
    team, web = default_team, workload("Deployment", replicas=2)
    kubectl_apply(team, web)
    team.settled()
    scaler = autoscaler("web", 2, 4)
    scaler["spec"]["scaleTargetRef"]["name"] = "web"
    team.create(scaler)
    del web["spec"]["replicas"]
    # An observation of a second could end while the autoscaler's new pod is starting.
    said = run_pipeline(team, tmp_path, web, extra=["--observe-for=10s"])
    assert (said.status, team.get("Deployment", "web")["spec"]["replicas"]) == (0, 2), said


@pytest.mark.parametrize(("ready", "health"), [("True", "Healthy"), ("False", "Unknown")])
def test_a_dry_run_reads_any_custom_resource(ready, health, default_team):
    team = default_team
    serve_widgets(team.cluster)
    grant_nodes_and_widgets(team)
    condition = {"type": "Ready", "status": ready, "message": "Hidden.", "observedGeneration": 1}
    team.create(widget() | {"status": {"conditions": [condition]}})
    team.propose("look", dryRun=True, operation=apply(widget()))
    seen = team.ended("look", recorded=False)["plan"]["presentHealth"]
    assert (seen["health"], "Hidden" in seen["message"]) == (health, False)


@pytest.mark.extended
def test_a_controller_that_only_respells_values_has_changed_nothing(default_team):
    team = default_team
    serve_widgets(team.cluster)
    grant_nodes_and_widgets(team)

    def release(name, **spec):
        operation = apply(widget() | {"spec": spec}, clientSide=True)
        return team.executed(name, operation=operation)

    def respell(**spec):
        patch = json.dumps({"spec": spec})
        team.kubectl("patch", "widget/one", "--type=merge", "--field-manager=go", "-p", patch)

    release("first", size=1, every="2160h", tags=[])
    respell(every="2160h0m0s", tags=None)
    assert not release("same", size=1, every="2160h", tags=[])["result"]["changed"]
    assert release("shorter", size=1, every="720h", tags=[])["result"]["changed"]
    respell(every="720h0m0s")
    said = People(team).run("alice", "undo", "shorter", "--name=back", "--yes")
    assert said.status == 0, said
    assert team.planned("back")["plan"]["steps"][0]["changes"][-1]["after"] == "2160h0m0s"

    respell(every="1h0m0s")  # Now the controller has chosen a value of its own.
    team.propose("again", operation=apply(widget() | {"spec": {"every": "720h"}}, clientSide=True))
    assert "owned by other field managers" in team.ended("again", recorded=False)["message"]
