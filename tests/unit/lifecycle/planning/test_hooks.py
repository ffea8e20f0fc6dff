"""The hooks of a manifest run in Helm's order, and a failed one stops the release."""

import pytest

from countersign.lifecycle.planning.planner import Planner
from countersign.operations.model.risk import Risk
from countersign.schema.resources import ADDED_RESTARTS
from countersign.view.title import net_summary
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import START, request
from tests.support.objects.workloads import config_map, workload

HELM, WEIGHT = "helm.sh/hook", "helm.sh/hook-weight"


def job(name, annotations, **container):
    pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "a:1", **container}]}
    metadata = {"name": name, "namespace": "shop", "annotations": annotations}
    spec = {"template": {"spec": pod}}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": spec}


def ended(body, condition="Complete"):
    metadata = body["metadata"] | {"uid": "old", "generation": 1}
    status = {"conditions": [{"type": condition, "status": "True"}]} if condition else {"active": 1}
    return body | {"metadata": metadata, "status": status}


def web(name="web"):
    body = workload("Deployment", name)
    body["spec"]["template"]["spec"]["containers"][0]["image"] = "example/web:2"
    return body


async def planned(*objects, existing=(), **spec):
    operation = apply(*objects, clientSide=True, forceConflicts=True)
    harness = ReconcilerHarness(request(action=None, operation=operation, **spec))
    for body in existing:
        harness.cluster.put(body)
    await harness.reconcile()
    return harness


def outline(harness):
    assert harness.request.status.plan, harness.message
    return [
        (step.operation.type, step.target.name, step.hook, step.verified_after)
        for step in harness.request.status.plan.steps
    ]


def warnings(harness, reason="Hook"):
    return [n.text for n in harness.request.status.plan.notices or () if n.reason == reason]


async def test_hooks_run_by_phase_weight_and_name_around_the_ordinary_objects():
    harness = await planned(
        job("smoke", {"argocd.argoproj.io/hook": "PostSync"}),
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
    harness = await planned(web(), hook, existing=[ended(hook, None)], dry_run=dry_run)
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
