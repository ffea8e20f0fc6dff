"""The warning that new pods need a ConfigMap. `tests/e2e/steps` has `rollout undo` and an undo."""

import json

import pytest

from countersign.i18n.language import Language, Locale
from tests.support.fakes.api_server.errors import forbidden, unavailable
from tests.support.harnesses.reconciler import ReconcilerHarness, without_safeguards
from tests.support.objects.builders import workload
from tests.support.objects.workloads import config_map, cron_job
from tests.support.virtual_time import LoopClock, in_virtual_time

NEEDS = "Deployment shop/web will need ConfigMap shop/settings"
MISSING = f"{NEEDS}, which does not exist. Pods that use it cannot start until it is created."
ADVICE = " Pods that use it cannot start until it is created."


def in_container(kind="containers", **fields):
    return {kind: [{"name": "main", **fields}]}


def references(**source):
    """Each way in which the spec of a pod can refer to the ConfigMap `settings`."""
    source["name"] = "settings"
    key = {"name": "A", "valueFrom": {"configMapKeyRef": source | {"key": "a"}}}
    return [
        in_container(envFrom=[{"configMapRef": source}]),
        in_container(env=[key]),
        in_container("initContainers", env=[key]),
        {"volumes": [{"name": "v", "configMap": source}]},
        {"volumes": [{"name": "v", "projected": {"sources": [{"configMap": source}]}}]},
    ]


def patch(pod):
    text = json.dumps({"spec": {"template": {"spec": pod}}})
    return {"action": f"kubectl patch deployment/web -p '{text}'"}


def applying(*objects):
    manifest = "\n---\n".join(map(json.dumps, objects))
    return {"operation": {"type": "Apply", "apply": {"manifest": manifest}}}


def with_keys(*keys):
    return config_map() | {"data": dict.fromkeys(keys, "1")}


USE = patch(references()[0])


async def planned(*steps, objects=(), pod=None, error=None, **spec):
    spec |= steps[0] if len(steps) == 1 else {"steps": list(steps)}
    harness = ReconcilerHarness(clock=LoopClock(), **{"action": None} | spec)
    harness.cluster.put(workload(template={"spec": pod or in_container()}))
    for body in objects:
        harness.cluster.put(body)
    get, harness.reads = harness.cluster.get, []

    async def counting(path, *arguments):
        if path.plural == "configmaps":
            harness.reads.append(path.name)
            if error:
                raise error
        return await get(path, *arguments)

    harness.cluster.get = counting
    await harness.reconcile()
    return harness


def warnings(harness):
    assert harness.request.status.plan, harness.message
    texts = [n.text for n in harness.request.status.plan.notices or () if "ConfigMap" in n.reason]
    assert not any("need" in Language(Locale.ZH_TW).translate(text) for text in texts)
    return texts


@pytest.mark.slow
@pytest.mark.parametrize(("required", "optional"), list(zip(references(), references(optional=True), strict=True)))  # fmt: skip
@in_virtual_time
async def test_only_a_required_reference_to_a_missing_config_map_is_warned_of(required, optional):
    assert warnings(await planned(patch(required))) == [MISSING]
    assert warnings(await planned(patch(optional))) == []
    assert warnings(await planned(patch(required), objects=[with_keys("a")])) == []


@pytest.mark.slow
@pytest.mark.parametrize("pod", [references()[1], references(items=[{"key": "a", "path": "a"}])[3]])
@in_virtual_time
async def test_a_missing_key_is_warned_of_unless_the_request_adds_it(pod):
    lacks = "Deployment shop/web will need the key a, which ConfigMap shop/settings lacks."
    assert warnings(await planned(patch(pod), objects=[with_keys("b")])) == [lacks + ADVICE]
    assert warnings(await planned(applying(with_keys("b")), patch(pod))) == [lacks + ADVICE]
    adding = {"action": """kubectl patch configmap/settings -p '{"data": {"a": "1"}}'"""}
    assert warnings(await planned(adding, patch(pod), objects=[with_keys("b")])) == []


@in_virtual_time
async def test_a_config_map_that_any_step_creates_is_not_missing():
    assert warnings(await planned(applying(config_map()), USE)) == []
    assert warnings(await planned(USE, applying(config_map()))) == []


@in_virtual_time
async def test_a_config_map_that_the_request_deletes_is_missing():
    deletion = {"action": "kubectl delete configmap/settings"}
    harness = await planned(deletion, USE, objects=[config_map()])
    assert warnings(harness) == [f"{NEEDS}, which this request deletes.{ADVICE}"]


@pytest.mark.parametrize("has_rollback", [True, False])
@in_virtual_time
async def test_a_rollback_that_needs_a_deleted_config_map_is_warned_of(has_rollback):
    switch = patch(in_container(envFrom=[{"configMapRef": {"name": "new"}}]))
    harness = await planned(
        *(switch, {"action": "kubectl delete configmap/settings"}),
        objects=[config_map(), config_map("new")],
        pod=references()[0],
        rollback_on_failure=has_rollback,
    )
    warning = (
        "After a rollback, Deployment shop/web would need ConfigMap shop/settings, which this "
        "request deletes. Delete it in a later request instead."
    )
    assert warnings(harness) == [warning] * has_rollback


@in_virtual_time
async def test_a_new_cron_job_is_checked_too():
    report = cron_job()
    report["spec"]["jobTemplate"]["spec"]["template"]["spec"] |= references()[-1]
    [warning] = warnings(await planned(applying(report)))
    assert warning.startswith("CronJob shop/report will need ConfigMap shop/settings, which does")


@in_virtual_time
async def test_a_plan_without_a_new_reference_reads_no_config_map():
    harness = await planned(patch(in_container(image="web:2")), pod=references()[0])
    assert (warnings(harness), harness.reads) == ([], [])


@in_virtual_time
async def test_a_config_map_that_cannot_be_read_is_not_called_missing():
    harness = await planned(USE, error=forbidden())
    assert warnings(harness) == [f"{NEEDS}. The operator could not check that it exists."]
    assert (await planned(USE, error=unavailable())).request.status.plan is None


@without_safeguards
@in_virtual_time
async def test_very_many_references_cost_a_limited_number_of_reads():
    sources = [{"configMapRef": {"name": f"c{number}"}} for number in range(100)]
    harness = await planned(patch(in_container(envFrom=sources)))
    assert len(harness.reads) == 64
    assert harness.request.status.plan.more_notices == 100 - 16
