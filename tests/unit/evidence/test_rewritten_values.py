"""Which values are not the requester's: those that admission rewrites, and generated ones."""

import pytest

from countersign.api.phase import Phase
from countersign.evidence.changes.drift import Drift, drift
from countersign.i18n.language import Language, Locale
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.plan_step import PlanStep
from countersign.view.request import view_of
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects import plans
from tests.support.objects.builders import workload
from tests.support.virtual_time import LoopClock, in_virtual_time

IMAGE = "spec.template.spec.containers[web].image"


def container(live):
    return live["spec"]["template"]["spec"]["containers"][0]


def with_admission(harness, mutate):
    """Apply ``mutate`` to the result of each patch, as a mutating webhook does."""
    patched = type(harness.cluster).patched

    def admitted(path, *arguments, dry_run):
        result = patched(harness.cluster, path, *arguments, dry_run=dry_run)
        for version in [result] if dry_run else [result, harness.cluster.objects[path]]:
            mutate(version)
        return result

    harness.cluster.patched = admitted


def pin(digest):
    def mutate(live):
        image = container(live)["image"]
        container(live)["image"] = image if "@" in image else f"{image}@sha256:{digest * 64}"

    return mutate


def set_image():
    harness = ReconcilerHarness(
        action="kubectl set image deployment/web web=web:2", verify={"enabled": False}
    )
    harness.cluster.put(
        workload(template={"spec": {"containers": [{"name": "web", "image": "web:1"}]}})
    )
    return harness


@pytest.mark.slow
async def test_the_plan_has_the_value_of_the_dry_run_and_the_digest_of_the_request():
    plain, harness = set_image(), set_image()
    with_admission(harness, pin("a"))
    await plain.reconcile()
    await harness.approve()
    plan = harness.request.status.plan
    [step] = plan.steps
    assert step.changes[0].after == f"web:2@sha256:{'a' * 64}"
    assert plan.digest == plain.request.status.plan.digest
    assert step.summary.endswith("to web:2 (3 pods); admission rewrites what was requested")
    assert Language(Locale.ZH_TW).translate(step.summary).endswith("准入控制會改寫所申請的值")
    await harness.reconcile()
    live = harness.cluster.objects[harness.path]
    assert (harness.phase, drift(step, live)) == (Phase.SUCCEEDED, ())
    container(live)["image"] = f"web:2@sha256:{'b' * 64}"
    assert drift(step, live) == (Drift(FieldPath.parse(IMAGE), "changed"),)


async def test_a_plan_is_stale_if_admission_now_gives_another_value():
    harness = set_image()
    with_admission(harness, pin("a"))
    await harness.approve()
    with_admission(harness, pin("b"))
    await harness.reconcile()
    assert container(harness.cluster.objects[harness.path])["image"] == "web:1"
    assert harness.phase is Phase.PENDING


async def test_a_plan_that_shows_the_requested_value_runs_without_another_dry_run():
    harness = set_image()
    await harness.approve()
    with_admission(harness, pin("a"))
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert "dry-run" not in harness.cluster.calls


async def test_a_change_that_admission_undoes_is_rejected():
    harness = set_image()
    with_admission(harness, lambda live: container(live).update(image="web:1"))
    await harness.reconcile()
    assert harness.phase is Phase.FAILED
    assert "Admission undoes this change to Deployment shop/web" in harness.request.status.message


async def test_a_change_that_admission_undoes_in_part_is_planned():
    harness = ReconcilerHarness(action="kubectl label deployment/web a=1 b=2")
    with_admission(harness, lambda live: live["metadata"]["labels"].pop("a"))
    await harness.reconcile()
    [step] = harness.request.status.plan.steps
    assert [(change.before, change.after) for change in step.changes] == [(None, None), (None, "2")]


async def test_the_title_has_the_replicas_that_admission_allows():
    harness = ReconcilerHarness(action="kubectl scale deployment/web --replicas=9")
    with_admission(harness, lambda live: live["spec"].update(replicas=4))
    await harness.reconcile()
    view = view_of(harness.request)
    assert (view.title, view.effect) == ("Scale web from 3 to 4 replicas", "Adds 1 pod.")
    [step], live = harness.request.status.plan.steps, workload(replicas=4)
    assert "another client" not in step.operation.progress(step.planned, live).message


@pytest.mark.parametrize(
    ("field", "drifts"), [("metadata.annotations.at", False), ("spec.hostname", True)]
)
def test_after_a_rollout_undo_only_the_time_in_an_annotation_may_change(field, drifts):
    changes = [
        {"field": "spec.template", "before": "revision 3", "after": "revision 2"},
        {"field": f"spec.template.{field}", "before": '"1700000003"', "after": '"1700000002"'},
    ]
    undo = PlanStep.model_validate(plans.step("RollbackRollout") | {"changes": changes})
    template = {
        "metadata": {"annotations": {"at": "1700000009"}},
        "spec": {"hostname": "1700000009"},
    }
    assert bool(drift(undo, workload(uid=undo.target.uid, template=template))) is drifts


@pytest.mark.parametrize("value", ["2147483648", "1073741824", "2026-01-01T10:00:00Z"])
@in_virtual_time
async def test_a_reverted_value_fails_even_if_it_looks_like_a_timestamp(value):
    action = f"""kubectl patch configmap/cache -p '{{"data":{{"limit":"{value}"}}}}'"""
    harness = ReconcilerHarness(clock=LoopClock(), action=action)
    metadata = {"name": "cache", "namespace": "shop"}
    path = harness.cluster.put({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})

    def sync(live):
        flux = {"manager": "kustomize-controller", "fieldsV1": {"f:data": {"f:limit": {}}}}
        live["metadata"]["managedFields"], live["data"] = [flux], {"limit": "536870912"}

    harness.cluster.change(path, sync)
    await harness.approve()
    harness.later(5, sync, path)
    await harness.reconcile()
    assert harness.phase is Phase.FAILED
    assert "data.limit was changed again by kustomize-controller" in harness.message
