"""A release labels its objects, and its dry run reports those that the files lack."""

from dataclasses import replace

import pytest

from countersign.client.goal import Goal
from countersign.client.releases import bodies
from countersign.client.releases.answer import DeleteFirst, Pass, Propose, Situation, answer_for
from countersign.client.releases.runs import History, Run
from countersign.lifecycle.planning.planner import Planner
from countersign.schema.resources import RELEASE
from tests.support.harnesses.files import HELM, job, planned, warnings, web, with_metadata
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import START, request
from tests.support.objects.workloads import autoscaler, config_map, cron_job, workload

SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "api"}, "spec": {}}
CLAIM = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "files"}}
OWNER = {"apiVersion": "a.io/v1", "kind": "Shop", "name": "a", "uid": "a", "controller": True}


def of(release, body, **metadata):
    return with_metadata(body, labels={RELEASE: release}, **metadata)


def written_by(manager, time, fields):
    entry = {"manager": manager, "operation": "Update", "time": f"2026-01-0{time}T00:00:00Z"}
    return entry | {"fieldsType": "FieldsV1", "fieldsV1": fields}


def after_helm(time):
    ours = written_by("countersign", 2, {"f:metadata": {"f:labels": {f"f:{RELEASE}": {}}}})
    return [ours, written_by("helm", time, {"f:spec": {}})]


async def dry_run(*existing, files=None, **options):
    files = files or [web("shop")]
    existing = [of("shop", web("shop")), *existing]
    return await planned(*files, existing=existing, release="shop", dry_run=True, **options)


def fates(harness):
    assert harness.request.status.plan, harness.message
    return {left.target.name: left.fate for left in harness.request.status.plan.leftovers or ()}


def stateful(when_deleted):
    policy = {"whenDeleted": when_deleted}
    return workload("StatefulSet", "db", persistentVolumeClaimRetentionPolicy=policy)


@pytest.mark.parametrize(
    ("live", "expected"),
    [
        (of("shop", SERVICE), "Delete"),
        (of("shop", cron_job()), "Delete"),
        (of("shop", stateful("Retain")), "Delete"),
        (of("shop", stateful("Delete")), "Name"),
        (of("shop", CLAIM), "Name"),
        (of("shop", SERVICE, managedFields=after_helm(1)), "Delete"),
        (of("shop", SERVICE, managedFields=after_helm(3)), None),
        (of("api", SERVICE), None),
        (SERVICE, None),
        (of("shop", SERVICE, ownerReferences=[OWNER]), None),
        (of("shop", SERVICE, annotations={"helm.sh/resource-policy": "keep"}), None),
        (of("shop", SERVICE, annotations={"argocd.argoproj.io/sync-options": "Prune=false"}), None),
    ],
)
async def test_only_what_has_the_label_and_no_data_is_deleted(live, expected):
    assert fates(await dry_run(live)).get(live["metadata"]["name"]) == expected


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        (SERVICE, "shop"),
        (config_map("new"), ""),
        (with_metadata(SERVICE, annotations={HELM: "pre-upgrade"}), ""),
        (job("once", {}), None),
    ],
)
async def test_the_label_is_neither_in_the_record_nor_in_a_template(body, expected):
    harness = await planned(of("exported", body), release="shop")
    written = harness.request.status.plan.steps[0].operation.body(None, "stamp")
    assert written["metadata"].pop("labels", {}).get(RELEASE) == expected
    assert RELEASE not in str(written)


@pytest.mark.parametrize(("old", "is_news"), [(None, True), ("api", True), ("shop", False)])
async def test_an_object_is_taken_over_at_a_low_risk(old, is_news):
    live = of(old, SERVICE) if old else SERVICE
    harness = await planned(SERVICE, existing=[live], release="shop")
    assert harness.request.status.plan.changes_anything == is_news
    assert not is_news or harness.request.status.risk_level == "low"
    assert len(warnings(harness, "TakenOver")) == (old == "api")


@pytest.mark.parametrize("arguments", [None, "sha256:1"], ids=["named", "unnamed"])
@pytest.mark.parametrize("shared", [[], [SERVICE]], ids=["nothing shared", "a Service shared"])
async def test_files_without_any_workload_of_an_unnamed_release_need_a_name(shared, arguments):
    harness = await dry_run(of("shop", SERVICE), files=[web("other"), *shared], arguments=arguments)
    if arguments:
        assert (harness.phase, "--release shop" in harness.message) == ("Failed", True)
    else:
        assert fates(harness)["shop"] == "Delete"


async def test_a_workload_that_is_to_be_kept_still_identifies_an_unnamed_release():
    kept = with_metadata(web("db"), annotations={"helm.sh/resource-policy": "keep"})
    harness = await dry_run(of("shop", kept), files=[kept], arguments="sha256:1")
    assert fates(harness) == {"shop": "Delete"}


async def test_the_second_of_two_pending_applications_with_one_name_is_stale():
    harness = await planned(web("second"), release="shop", arguments="sha256:1")
    planner, plan = Planner(harness.cluster, requests=None), harness.request.status.plan
    assert await planner.why_stale(harness.request, plan, START) is None
    harness.cluster.put(of("shop", web("first"), namespace="shop"))
    assert "--release NAME" in await planner.why_stale(harness.request, plan, START)


def scaler():
    body = of("shop", autoscaler("scaler", 2, 4))
    body["spec"]["scaleTargetRef"]["name"] = "shop"
    return body


def situation(harness, **fields):
    dry, plan = harness.request, harness.request.status.plan
    return replace(Situation(Run.starting_with(dry, plan), plan, None), **fields)


@pytest.mark.parametrize(("sets_replicas", "expected"), [(True, DeleteFirst), (False, Propose)])
async def test_an_autoscaler_goes_first_only_if_the_files_set_the_replicas(sets_replicas, expected):
    file = with_metadata(web("shop"), annotations={"note": "new"})
    if not sets_replicas:
        del file["spec"]["replicas"]
    answer = answer_for(situation(await dry_run(scaler(), files=[file])))
    assert type(answer) is expected


async def cleanup_of(harness):
    body = bodies.of_run({"metadata": {}, "spec": {}}, "shop", None)
    spec = bodies.cleanup(body, harness.request.status.plan.leftovers)["spec"]
    assert spec.pop("requiredSignatures") == 1  # No policy approves it.
    cleanup = ReconcilerHarness(request(action=None, **spec))
    cleanup.cluster.put(of("shop", SERVICE, namespace="shop"))
    await cleanup.reconcile()
    return cleanup


async def test_a_run_deletes_what_no_approver_has_denied():
    harness = await dry_run(of("shop", SERVICE), of("", config_map()), files=[config_map()])
    leftovers = harness.request.status.plan.leftovers
    assert answer_for(situation(harness, goal=Goal.END)) == Pass(None, leftovers)
    denials = [(await cleanup_of(await dry_run(of("shop", SERVICE)))).request]
    answer = answer_for(situation(harness, history=History(None, denials)))
    assert [leftover.target.name for leftover in answer.leftovers] == ["shop"]


@pytest.mark.slow
@pytest.mark.parametrize(("release", "stays"), [("shop", False), ("api", True)])
async def test_an_object_that_moves_before_the_approval_is_not_deleted(release, stays):
    cleanup = await cleanup_of(await dry_run(of("shop", SERVICE)))
    [path] = (path for path in cleanup.cluster.objects if path.name == "api")
    cleanup.cluster.change(path, lambda live: live["metadata"].update(labels={RELEASE: release}))
    await cleanup.approve()
    await cleanup.reconcile()
    assert (path in cleanup.cluster.objects) == stays


async def test_an_error_of_the_files_names_the_leftovers():
    harness = await dry_run(of("shop", SERVICE), files=[web("shop"), job("a", {HELM: "typo"})])
    assert (harness.phase, "Service shop/api" in harness.message) == ("Failed", True)


@pytest.mark.parametrize(("flag", "expected"), [("", 1), ("--cascade=orphan", 0)])
async def test_a_deletion_names_what_goes_with_it_and_the_pods_that_use_that(flag, expected):
    harness = ReconcilerHarness(request(action=f"kubectl delete service/api {flag}"))

    def owned(body, *uids):
        owners = [OWNER | {"uid": uid, "controller": False} for uid in uids]
        uid = body["metadata"]["name"]
        harness.cluster.put(with_metadata(body, namespace="shop", uid=uid, ownerReferences=owners))

    owned(SERVICE)
    owned(config_map("child"), "api")
    owned(CLAIM, "child")
    owned(config_map("shared"), "api", "another")
    volumes = [{"name": "a", "configMap": {"name": "child"}}]
    owned({"kind": "Pod", "metadata": {"name": "reader"}, "spec": {"volumes": volumes}})
    await harness.reconcile()
    texts = warnings(harness, "Dependents")
    assert len(texts) == expected
    for text in texts:
        assert [name in text for name in ("child", "files", "reader", "shared")] == [1, 1, 1, 0]
