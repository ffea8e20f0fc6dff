"""DeleteResource lists what it deletes, needs a new approval if that changes, and has no undo."""

import json
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import built_in
from countersign.errors import ApiError, RejectedError, StaleError
from countersign.operations.delete_resource import DeleteResourceParameters
from countersign.operations.model.change import digest_of
from countersign.operations.model.plan_step import PlanStep
from tests.support.fakes.api_server import LostResponse
from tests.support.for_each import for_each
from tests.support.harnesses.operation import OperationHarness, on, pod, recreated
from tests.support.objects.builders import workload


def config_map(**data: str) -> JsonObject:
    return {
        "apiVersion": "v1",
        "kind": "ConfigMap",
        "metadata": {"name": "thing", "namespace": "shop"},
        "data": data or {"key": "value"},
    }


def thing(kind: str, api_version: str = "v1", **parts: Any) -> JsonObject:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "thing"}, **parts}


def crd(group: str = "example.com") -> JsonObject:
    return thing(
        "CustomResourceDefinition",
        "apiextensions.k8s.io/v1",
        spec={"group": group, "names": {"kind": "Widget", "plural": "widgets"}},
    )


class Harness(OperationHarness):
    """One object, and DeleteResource."""

    def __init__(self, live: JsonObject | None = None, **parameters: Any) -> None:
        live = live or config_map()
        given = DeleteResourceParameters(**parameters) if parameters else None
        kind, version = live["kind"], live["apiVersion"]
        known = built_in(kind, version)
        of = on("DeleteResource", kind, live["metadata"]["name"], parameters=given)
        assert of.target is not None
        target = of.target.model_copy(update={"api_version": None if known else version})
        of = of.on(target).in_namespace("shop")
        super().__init__(of)
        self.path = self.cluster.put(live)

    async def before(self) -> dict[str, str | None]:
        return {change.field: change.before for change in (await self.plan()).changes}


def put_data(live: JsonObject) -> None:
    live["data"]["key"] = "another"


# --- Planning -------------------------------------------------------------------------------------


async def test_planning_reads_the_object_and_tries_its_deletion() -> None:
    harness = Harness()
    draft = await harness.of.plan(harness.api)
    assert harness.cluster.calls == ["get", "dry-run"]
    [body] = harness.cluster.bodies
    assert body["propagationPolicy"] == "Background"
    assert set(body["preconditions"]) == {"uid"}
    summary = PlanStep.of(harness.of, draft).summary
    assert summary == "Delete ConfigMap shop/thing; this cannot be undone"
    [change] = draft.changes
    assert change.field == "object"
    assert (change.before or "").startswith("version ")
    assert change.after is None


async def test_force_and_a_grace_period_contradict_each_other() -> None:
    with pytest.raises(RejectedError, match="Remove one of them"):
        await Harness(force=True, grace_period_seconds=5).plan()


@for_each(
    ("cascade", "policy"),
    [("background", "Background"), ("foreground", "Foreground"), ("orphan", "Orphan")],
)
async def test_cascade_becomes_the_propagation_policy(cascade: str, policy: str) -> None:
    harness = Harness(cascade=cascade)
    await harness.execute(await harness.plan())
    assert harness.cluster.bodies[0]["propagationPolicy"] == policy


async def test_what_is_orphaned_is_reported() -> None:
    harness = Harness(workload(), cascade="orphan")
    assert (await harness.before())["objects it owns"] == "stay, without an owner"


async def test_a_workload_names_its_replicas_and_how_many_are_ready() -> None:
    harness = Harness(workload(replicas=3))
    step = await harness.plan()
    assert [change.field for change in step.changes] == ["object", "replicas"]
    assert (step.changes[1].before, step.changes[1].after) == ("3", "0")
    assert (
        step.summary
        == "Delete Deployment shop/web (3 of 3 replicas are ready); this cannot be undone"
    )


async def test_replicas_that_become_unready_do_not_make_the_plan_stale() -> None:
    harness = Harness(workload(replicas=3))
    step = await harness.plan()
    harness.cluster.change(harness.path, lambda live: live["status"].update(readyReplicas=0))
    assert (await harness.execute(step)).changed


@for_each(
    ("live", "field", "words"),
    [
        (thing("Namespace", spec={}), "everything in it", "all objects of the namespace"),
        (crd(), "objects of its kind", "all Widget objects, in all namespaces"),
        (
            thing("PersistentVolumeClaim", spec={"volumeName": "pv-7"}),
            "its data",
            "in PersistentVolume pv-7: lost, unless",
        ),
        (thing("PersistentVolumeClaim", spec={}), "its data", "bound to no volume"),
        (
            thing("PersistentVolume", spec={"persistentVolumeReclaimPolicy": "Delete"}),
            "its data",
            "reclaim policy Delete",
        ),
        (thing("Node", spec={}), "pods on it", "all pods"),
        (pod("thing"), "pod", "of ReplicaSet web-abc"),
    ],
)
async def test_objects_that_are_deleted_with_the_target_are_reported(
    live: JsonObject, field: str, words: str
) -> None:
    harness = Harness(live)
    assert words in ((await harness.before())[field] or "")
    assert (await harness.plan()).undo is None


@for_each(
    "live",
    [
        thing("ApprovalRequest", "countersign.dev/v1alpha1", spec={}),
        crd("countersign.dev"),
    ],
)
async def test_our_own_objects_are_rejected(live: JsonObject) -> None:
    with pytest.raises(RejectedError, match="belongs to Countersign"):
        await Harness(live).plan()


@for_each(
    "live",
    [
        thing("Secret", data={"password": "aHVudGVyMg=="}),
        config_map(password="hunter2"),
        workload(template={"spec": {"containers": [{"name": "web", "args": ["hunter2"]}]}}),
    ],
)
async def test_a_plan_copies_nothing_of_what_is_deleted(live: JsonObject) -> None:
    step = (await Harness(live).plan()).to_json()
    assert "hunter2" not in json.dumps(step)
    assert "aHVudGVy" not in json.dumps(step)
    other = json.loads(
        json.dumps(live).replace("hunter2", "guess").replace("aHVudGVyMg==", "Z3Vlc3M=")
    )
    assert other != live
    assert (await Harness(other).plan()).to_json() == step, "a digest would confirm a guess"


# --- The plan goes stale --------------------------------------------------------------------------


@for_each(
    "live",
    [config_map(), thing("Secret", data={"key": "dmFsdWU="})],
)
async def test_new_content_needs_a_new_approval(live: JsonObject) -> None:
    harness = Harness(live)
    step = await harness.plan()
    harness.cluster.change(harness.path, put_data)
    with pytest.raises(StaleError, match="has changed since the plan"):
        await harness.execute(step)
    assert harness.effects() == 0


async def test_content_that_changes_at_the_last_moment_needs_a_new_approval() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["delete"].append(lambda: harness.cluster.change(harness.path, put_data))
    with pytest.raises(StaleError):
        await harness.execute(step)
    assert harness.path in harness.cluster.objects


async def test_a_label_or_a_status_does_not_make_the_plan_stale() -> None:
    harness = Harness(workload())
    step = await harness.plan()
    harness.cluster.change(harness.path, lambda live: live["metadata"].update(labels={"a": "b"}))
    harness.cluster.change(harness.path, lambda live: live.update(status={"x": 1}))
    assert (await harness.execute(step)).changed


async def test_another_object_of_the_name_survives() -> None:
    harness = Harness()
    step = await harness.plan()
    recreated(harness.path, harness.cluster)
    assert not (await harness.execute(step)).changed
    assert harness.path in harness.cluster.objects


async def test_the_next_run_finds_the_object_deleted_after_a_lost_response() -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults["delete"].append(LostResponse())
    with pytest.raises(ApiError):
        await harness.execute(step)
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.message, outcome.watched) == (
        False,
        "it was already deleted",
        None,
    )
    assert harness.effects() == 1


@for_each("verb", ["get", "delete"])
async def test_a_404_from_a_proxy_does_not_mean_that_the_object_is_gone(verb: str) -> None:
    harness = Harness()
    step = await harness.plan()
    harness.cluster.faults[verb].append(ApiError("<html>no such cluster</html>", code=404))
    with pytest.raises(ApiError, match="no such cluster"):
        await harness.execute(step)
    assert harness.path in harness.cluster.objects


async def test_an_object_that_waits_for_finalizers_is_watched() -> None:
    live = config_map()
    live["metadata"]["finalizers"] = ["example.com/hold"]
    harness = Harness(live)
    step = await harness.plan()
    outcome = await harness.execute(step)
    assert outcome.watched == harness.path
    assert (await harness.execute(step)).message == "it is already being deleted"


async def test_custom_kinds_are_found_and_deleted() -> None:
    harness = Harness(thing("Widget", "example.com/v1", spec={"size": 1}))
    step = await harness.plan()
    assert step.undo is None
    assert (await harness.execute(step)).changed
    assert harness.path not in harness.cluster.objects


def claim() -> JsonObject:
    live = thing("PersistentVolumeClaim", spec={"volumeName": "x"}, status={"phase": "Bound"})
    live["metadata"]["namespace"] = "shop"
    return live


async def test_the_spec_of_a_claim_makes_its_plan_stale_and_its_status_does_not() -> None:
    harness = Harness(claim())
    step, live = await harness.plan(), await harness.api.get(harness.path)
    live["metadata"]["resourceVersion"] += "0"
    harness.of.check_as_planned(step.planned, live | {"status": {"phase": "Lost"}})
    with pytest.raises(StaleError):
        harness.of.check_as_planned(step.planned, live | {"spec": {"volumeName": "x", "a": "b"}})


async def test_an_older_plan_to_delete_a_claim_stays_valid_for_its_version() -> None:
    harness = Harness(claim())
    step, live = await harness.plan(), await harness.api.get(harness.path)
    effect = digest_of([("version", live["metadata"]["resourceVersion"]), ("x",)])
    older = step.model_copy(update={"changes_digest": effect}).planned
    harness.of.check_as_planned(older, live)
    live["metadata"]["resourceVersion"] += "0"
    with pytest.raises(StaleError):
        harness.of.check_as_planned(older, live)
