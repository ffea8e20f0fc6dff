"""Which old values a plan shows or saves, and how it words a variable's new source."""

import json

import pytest

from countersign.cluster.pods import Pod
from countersign.operations.impact.restarts import affected_by
from countersign.operations.model.operation import Draft
from countersign.operations.model.target import ObjectReference
from countersign.view.request import view_of
from countersign.view.title import title
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.net_change import lines
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.interrupted_requests import config_map
from tests.support.objects.workloads import pod
from tests.support.virtual_time import LoopClock, in_virtual_time

PRIVATE = "Zx81kQ-internal"
FROM_PLACES = {"configMapKeyRef": {"name": "places", "key": "region"}}
FROM_SECRET = {"secretKeyRef": {"name": "places", "key": "region"}}


async def planned(action, *others, annotations=None, **container):
    harness = ReconcilerHarness(clock=LoopClock(), action=f"kubectl {action}")
    PodController(harness)
    live = harness.cluster.objects[harness.path]
    live["metadata"]["annotations"] = annotations or {}
    live["spec"]["template"]["spec"]["containers"][0].update(container)
    for other in others:
        harness.cluster.put(other)
    await harness.reconcile()
    assert harness.request.status.plan, harness.message
    return harness.request


def patch(**container):
    spec = {"template": {"spec": {"containers": [{"name": "main", **container}]}}}
    return f"patch deployment/web -p '{json.dumps({'spec': spec})}'"


def probe(value):
    return {"httpGet": {"port": 80, "httpHeaders": [{"name": "X-Tenant", "value": value}]}}


@pytest.mark.parametrize(
    "action",
    [
        "annotate deployment/web example.com/hook-",
        "annotate deployment/web example.com/hook=x --overwrite",
        """patch deployment/web -p '{"metadata": {"annotations": {"example.com/hook": null}}}'""",
        patch(readinessProbe=probe("x")),
        patch(readinessProbe=None),
    ],
)
@in_virtual_time
async def test_an_old_annotation_or_header_is_hidden(action):
    old = {"annotations": {"example.com/hook": PRIVATE}, "readinessProbe": probe(PRIVATE)}
    request = await planned(action, **old)
    assert request.status.plan.changes_anything
    assert PRIVATE not in json.dumps(request.status.to_json())


@in_virtual_time
async def test_a_harmless_old_annotation_is_shown():
    action = "annotate deployment/web auth.example.com/timeout=60 --overwrite"
    request = await planned(action, annotations={"auth.example.com/timeout": "30"})
    assert [change.before for change in request.status.plan.steps[0].changes] == ["30"]


@pytest.mark.parametrize(
    ("old", "new", "source"),
    [
        ({"value": "north"}, {"value": None, "valueFrom": FROM_PLACES}, "→ configMapKeyRef("),
        ({"valueFrom": FROM_PLACES}, {"value": "north", "valueFrom": None}, ") → north"),
        (
            {"valueFrom": FROM_PLACES},
            {"valueFrom": {"configMapKeyRef": None} | FROM_SECRET},
            "→ secretKeyRef(",
        ),
    ],
)
@in_virtual_time
async def test_a_variable_with_another_source_is_one_change(old, new, source):
    named = {"name": "REGION"}
    request = await planned(patch(env=[named | new]), env=[named | old])
    [line] = lines(request)
    assert (title(request), source in line) == ("Change env REGION of web", True), line
    [shown] = view_of(request).net_change.objects[0].lines
    assert (bool(shown.mark), shown.is_exact) == ("secret" in source, False)


@pytest.mark.parametrize("source", [FROM_PLACES, FROM_SECRET, {"fieldRef": {"fieldPath": "x"}}])
@in_virtual_time
async def test_set_env_can_replace_a_source(source):
    variable = {"name": "REGION", "valueFrom": source}
    request = await planned("set env deployment/web REGION=north", env=[variable])
    [line] = lines(request)
    assert (line.startswith("env REGION "), line.endswith("→ north")) == (True, True), line
    assert next(iter(source)) in line


@pytest.mark.parametrize(("copy", "is_removed"), [("", True), ("password=hunter2", False)])
@in_virtual_time
async def test_a_password_that_stays_in_the_config_map_is_not_removed(copy, is_removed):
    settings = config_map("settings", a="password=hunter2", b=copy)
    request = await planned("""patch configmap/settings -p '{"data": {"a": "x"}}'""", settings)
    assert bool(request.status.plan.steps[0].removes_password) == is_removed


@pytest.mark.parametrize(("kind", "is_affected"), [("ConfigMap", False), ("Secret", True)])
def test_only_a_config_map_spares_the_pods_that_read_another_key(kind, is_affected):
    source = FROM_PLACES if kind == "ConfigMap" else FROM_SECRET
    container = {"name": "main", "env": [{"name": "REGION", "valueFrom": source}]}
    reader = Pod.of(pod("web") | {"spec": {"containers": [container]}})
    target = ObjectReference(api_version="v1", kind=kind, namespace="shop", name="places")
    live = {"data": {"region": "YQ==", "size": "YQ=="}}
    after = {"data": live["data"] | {"size": "Yg=="}}
    draft = Draft(target, (), "", live, after=after)
    assert bool(affected_by(draft, [reader])) == is_affected
