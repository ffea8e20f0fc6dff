"""The hooks of a manifest run in the order of Helm or Argo CD, and are replaced and deleted."""

import asyncio

import pytest

from countersign.lifecycle.planning.planner import Planner
from countersign.operations.model.risk import Risk
from countersign.operations.reverse.outlook import undo_outlook
from countersign.schema.resources import ADDED_RESTARTS
from countersign.view.title import net_summary
from tests.support.cases.objects import apply
from tests.support.fakes.commands import add_pod_of_job
from tests.support.harnesses.files import (
    ARGO_CD,
    HELM,
    POLICY,
    WAVE,
    WEIGHT,
    ended,
    job,
    outline,
    planned,
    warnings,
    web,
    with_metadata,
)
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import START, request
from tests.support.objects.workloads import config_map
from tests.support.virtual_time import in_virtual_time


def pod_of_old_job(state):
    metadata = {"name": "migrate-x", "labels": {"batch.kubernetes.io/controller-uid": "old"}}
    status = {"phase": "Pending", "containerStatuses": [{"name": "main", "state": state}]}
    spec = {"containers": [{"name": "main"}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": status}


def hook_map(name, annotations):
    return with_metadata(config_map(name, A="1"), annotations=annotations)


async def test_hooks_run_by_phase_weight_and_name_around_the_ordinary_objects():
    harness = await planned(
        job("smoke", {HELM: "post-upgrade", ARGO_CD: "PreSync", WAVE: "-9"}),
        config_map(),
        job("b", {HELM: "pre-upgrade", WEIGHT: "x"}),
        job("ten", {HELM: "pre-upgrade", WEIGHT: "10"}),
        job("two", {HELM: "pre-install, pre-upgrade", WEIGHT: "2"}),
        web(),
        job("a", {HELM: "pre-upgrade"}),
        job("first", {HELM: "pre-upgrade", WEIGHT: "-5"}),
    )
    before = [("Apply", name, "Before", None) for name in ("first", "a", "b", "two", "ten")]
    ordinary = [("Apply", "settings", None, 6), ("Apply", "web", None, None)]
    assert outline(harness) == [*before, *ordinary, ("Apply", "smoke", "After", None)]
    assert warnings(harness) == warnings(harness, "RunsTogether") == []


@pytest.mark.parametrize(("name", "phase"), [("web", "Before"), ("new", "After")])
async def test_an_installation_runs_a_hook_in_its_own_phase(name, phase):
    harness = await planned(web(name), job("migrate", {HELM: "post-install,pre-upgrade"}))
    assert ("Apply", "migrate", phase, None) in outline(harness)


@pytest.mark.parametrize("condition", ["Complete", "Failed"])
async def test_a_finished_job_is_replaced_at_the_risk_of_a_new_one(condition):
    hook = job("migrate", {HELM: "pre-upgrade"})
    new, again = [
        await planned(web("new"), hook, existing=old) for old in ([], [ended(hook, condition)])
    ]
    assert outline(again) == [("DeleteResource", "migrate", "Before", None), *outline(new)]
    assert again.request.status.risk_level is new.request.status.risk_level is Risk.MEDIUM


@pytest.mark.slow
async def test_a_plan_stays_valid_if_the_finished_job_expires():
    hook = job("migrate", {HELM: "pre-upgrade"})
    harness = await planned(web(), hook, existing=[ended(hook)])
    path = harness.cluster.put(ended(hook))
    del harness.cluster.objects[path]
    planner = Planner(harness.cluster, requests=None)
    assert await planner.why_stale(harness.request, harness.request.status.plan, START) is None


@pytest.mark.parametrize(("dry_run", "phase"), [(False, "Failed"), (True, "Succeeded")])
async def test_a_running_job_is_never_replaced(dry_run, phase):
    hook = job("migrate", {HELM: "pre-upgrade"})
    existing = [ended(hook, None), pod_of_old_job({"running": {}})]
    harness = await planned(web(), hook, existing=existing, dry_run=dry_run)
    assert harness.phase == phase
    assert ("still running" in harness.message) is not dry_run


@pytest.mark.parametrize(("key", "count"), [("HOST", 1), ("OTHER", 0)])
async def test_a_hook_that_reads_a_later_change_is_warned_of_and_still_runs_first(key, count):
    reference = {"configMapKeyRef": {"name": "settings", "key": key}}
    hook = job("migrate", {HELM: "pre-upgrade"}, env=[{"name": "A", "valueFrom": reference}])
    harness = await planned(config_map(HOST="db2"), web(), hook)
    assert outline(harness)[0] == ("Apply", "migrate", "Before", None)
    assert len(warnings(harness)) == count


@pytest.mark.slow
@pytest.mark.parametrize("has_run", [False, True])
async def test_a_job_with_two_phases_runs_twice(has_run):
    hook = job("both", {HELM: "post-upgrade,pre-upgrade"})
    harness = await planned(web(), hook, existing=[ended(hook)] * has_run)
    assert outline(harness)[has_run:] == [
        ("Apply", "both", "Before", None),
        ("Apply", "web", None, None),
        ("DeleteResource", "both", "After", None),
        ("Apply", "both", "After", None),
    ]
    alone = await planned(hook, existing=[ended(hook)] * has_run)
    summary = "\n".join(net_summary(alone.request))
    assert "runs before and after" in summary
    assert not any(word in summary for word in ("deleted", "controller-uid", "with changes"))


@pytest.mark.parametrize("is_added", [True, False], ids=["by a run", "by the requester"])
async def test_a_restart_that_a_run_adds_comes_before_the_last_hooks(is_added):
    objects = config_map(), job("smoke", {HELM: "post-upgrade"})
    steps = [
        {"operation": apply(*objects, clientSide=True, forceConflicts=True)},
        {"action": "kubectl rollout restart deployment/web"},
    ]
    body = request(action=None, steps=steps)
    annotations = {ADDED_RESTARTS: "Deployment shop/web"} if is_added else {}
    metadata = body.metadata.model_copy(update={"annotations": annotations})
    harness = ReconcilerHarness(body.model_copy(update={"metadata": metadata}))
    await harness.reconcile()
    last = ["web", "smoke"] if is_added else ["smoke", "web"]
    assert [name for _, name, *_ in outline(harness)] == ["settings", *last]


async def test_a_hook_that_is_a_pod_is_rejected():
    hook = job("pod", {HELM: "pre-upgrade"}) | {"apiVersion": "v1", "kind": "Pod"}
    harness = await planned(web(), hook)
    assert (harness.phase, "Make it a Job" in harness.message) == ("Failed", True), harness.message


async def test_waves_order_all_objects_by_kind_and_name_and_are_verified_in_turn():
    harness = await planned(
        with_metadata(web(), annotations={WAVE: "2"}),
        job("backfill", {ARGO_CD: "Sync", WAVE: "2"}),
        job("migrate", {ARGO_CD: "Sync", WAVE: "1", WEIGHT: "5"}),
        job("check", {ARGO_CD: "PreSync"}),
        hook_map("sql", {ARGO_CD: "PreSync"}),
        config_map(),
    )
    assert outline(harness) == [
        ("Apply", "sql", "Before", 1),
        ("Apply", "check", "Before", None),
        ("Apply", "settings", None, None),
        ("Apply", "migrate", "Together", None),
        ("Apply", "web", None, 5),
        ("Apply", "backfill", "Together", None),
    ]


@pytest.mark.parametrize(
    ("annotations", "expected"),
    [
        ({HELM: "pre-upgrade", POLICY: "hook-succeeded"}, ["a", "b", "-b", "-a", "web"]),
        ({HELM: "pre-upgrade", POLICY: "hook-failed"}, ["a", "b", "web"]),
        (
            {ARGO_CD: "PreSync", f"{ARGO_CD}-delete-policy": "HookSucceeded"},
            ["a", "b", "web", "-a", "-b"],
        ),
    ],
)
async def test_a_temporary_hook_is_deleted_when_its_program_would_and_at_no_risk(
    annotations, expected
):
    harness = await planned(web("web"), hook_map("a", annotations), job("b", annotations))
    names = ["-" * (kind != "Apply") + name for kind, name, *_ in outline(harness)]
    assert names == expected
    steps = harness.request.status.plan.steps
    assert {step.risk for step in steps if step.is_deletion} <= {Risk.LOW}


async def test_a_temporary_hook_is_not_missed_by_its_job_and_is_no_part_of_an_undo():
    annotations = {HELM: "pre-upgrade", POLICY: "hook-succeeded"}
    reader = job("migrate", annotations, envFrom=[{"configMapRef": {"name": "files"}}])
    harness = await planned(web(), hook_map("files", annotations), reader)
    assert warnings(harness, "MissingConfigMap") == warnings(harness, "NotValidated") == []
    plan = harness.request.status.plan
    outlook = undo_outlook(plan)
    assert [plan.steps[index].target.name for index in outlook.undone] == ["web"]
    assert [plan.steps[index].target.name for index in outlook.lasting] == ["migrate"]
    summary = "\n".join(net_summary(harness.request))
    assert "deleted" not in summary.replace("2 hooks are deleted afterward.", "")


async def test_a_temporary_hook_that_still_exists_is_created_anew():
    hook = hook_map("sql", {HELM: "pre-upgrade", POLICY: "hook-succeeded"})
    harness = await planned(web(), hook, existing=[hook | {"data": {"A": "0"}}])
    kinds = [kind for kind, name, *_ in outline(harness) if name == "sql"]
    assert kinds == ["DeleteResource", "Apply", "DeleteResource"]


async def test_a_job_that_is_not_awaited_is_not_deleted():
    hook = job("migrate", {HELM: "pre-upgrade", POLICY: "hook-succeeded"})
    harness = await planned(web(), hook, verify={"enabled": False})
    assert [kind for kind, *_ in outline(harness)] == ["Apply", "Apply"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ends", "policy", "left"),
    [
        (True, "hook-succeeded", {"migrate"}),
        (True, "hook-succeeded,hook-failed", set()),
        (True, "hook-failed", {"block"}),
        (False, "hook-succeeded,hook-failed", {"block", "migrate"}),
    ],
)
@in_virtual_time
async def test_a_failed_release_follows_the_policies_once_no_job_runs(ends, policy, left):
    annotations = {HELM: "pre-upgrade", POLICY: policy}
    harness = await planned(web(), hook_map("block", annotations), job("migrate", annotations))
    cluster = harness.cluster
    await harness.approve()
    execution = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(5)
    [path] = (path for path in cluster.objects if path.plural == "jobs")
    if ends:
        add_pod_of_job(cluster, cluster.objects[path], {"terminated": {"exitCode": 1}})
        cluster.change(path, lambda live: live.update(status=ended(live, "Failed")["status"]))
    else:
        add_pod_of_job(cluster, cluster.objects[path])
    await execution
    assert harness.phase == "Failed"
    assert {path.name for path in cluster.objects} & {"block", "migrate"} == left
    if ends:
        assert ("kubectl logs" in repr(harness.result)) == ("migrate" in left)
    assert ("Step 1 is still in place" in harness.message) == ("block" in left), harness.message


@pytest.mark.slow
@pytest.mark.parametrize(("starts", "replaced"), [(False, True), (True, False)])
@in_virtual_time
async def test_a_job_that_has_never_started_is_replaced_unless_it_starts(starts, replaced):
    hook = job("migrate", {HELM: "pre-upgrade"})
    stuck = pod_of_old_job({"waiting": {"reason": "ImagePullBackOff"}})
    harness = await planned(web(), hook, existing=[ended(hook, None), stuck])
    assert outline(harness)[0][0] == "DeleteResource"
    if starts:
        harness.cluster.put(with_metadata(pod_of_old_job({"running": {}}), namespace="shop"))
    await harness.approve()
    await harness.reconcile()
    uids = {live["metadata"]["uid"] for live in harness.cluster.objects.values()}
    assert ("old" not in uids, "still running" not in harness.message) == (replaced, replaced)


async def test_a_generated_name_becomes_one_that_each_release_replaces():
    hook = job("", {ARGO_CD: "PreSync"})
    hook["metadata"] = {"generateName": "migrate-", "annotations": {ARGO_CD: "PreSync"}}
    assert outline(await planned(web(), hook))[0] == ("Apply", "migrate-hook", "Before", None)
    del hook["metadata"]["annotations"]
    assert "only for hooks" in (await planned(web(), hook)).message


@pytest.mark.parametrize("annotations", [{HELM: "pre-upgade"}, {ARGO_CD: "PreSync,Post"}])
async def test_an_unknown_event_is_rejected(annotations):
    harness = await planned(web(), job("migrate", annotations))
    assert (harness.phase, "neither Helm nor Argo CD" in harness.message) == ("Failed", True)


@pytest.mark.parametrize(("written", "expected"), [(0, 7200), (86400, 86400)])
async def test_a_hook_outlasts_a_restart_of_the_operator(written, expected):
    hook = job("migrate", {HELM: "pre-upgrade"})
    hook["spec"]["ttlSecondsAfterFinished"] = written
    step = (await planned(web(), hook)).request.status.plan.steps[0]
    assert step.operation.written()["spec"]["ttlSecondsAfterFinished"] == expected
