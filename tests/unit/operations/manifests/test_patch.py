"""Patch: the user's patch, with the stamp and the preconditions in the same write."""

import json

from countersign.cluster.interface import JsonObject, PatchType
from countersign.errors import ApiError, RejectedError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.operation import Operation
from countersign.operations.patch import Patch
from tests.support.for_each import for_each
from tests.support.harnesses.operation import (
    REPLICAS,
    PatchHarness,
    changes_of,
    patch,
    secret_target,
)
from tests.support.objects.builders import UID, workload


@for_each(
    "operation",
    [
        patch("spec: {replicas: 5}\nmetadata: {labels: {a: b}}", "strategic"),
        patch({"spec": {"replicas": 5}, "metadata": {"labels": {"a": "b"}}}),
        patch(
            [
                {"op": "test", "path": "/spec/replicas", "value": 3},
                {"op": "replace", "path": "/spec/replicas", "value": 5},
                {"op": "add", "path": "/metadata/labels", "value": {"a": "b"}},
            ],
            "json",
        ),
    ],
)
async def test_all_three_patch_types_report_their_changes_and_write_the_stamp(
    operation: Operation,
) -> None:
    harness = PatchHarness()
    step = await harness.plan(operation)
    assert changes_of(step) == [("metadata.labels.a", None, "b"), ("spec.replicas", "3", "5")]
    assert step.summary == "Patch Deployment shop/web: metadata.labels.a, spec.replicas"
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.earlier, outcome.watched) == (True, False, harness.path)
    assert harness.live["spec"]["replicas"] == 5
    assert harness.live["metadata"]["annotations"] == {STAMP: UID}
    assert harness.cluster.calls == ["get", "dry-run", "patch"]
    assert step.operation.progress(step.planned, harness.live).state == "underway"
    assert step.undo is not None
    back = await harness.plan(step.undo)
    assert changes_of(back) == [("metadata.labels.a", "b", None), ("spec.replicas", "5", "3")]


async def test_the_plan_writes_nothing() -> None:
    harness = PatchHarness()
    before = json.dumps(harness.live)
    await harness.plan()
    assert json.dumps(harness.live) == before
    assert harness.cluster.journal == []


async def test_an_object_in_the_desired_state_is_not_written() -> None:
    harness = PatchHarness()
    step = await harness.plan(patch({"spec": {"replicas": 3}}))
    assert (step.changes, step.undo) == ((), None)
    assert step.summary == "The patch changes nothing in Deployment shop/web"
    outcome = await harness.execute(step)
    assert (outcome.changed, outcome.earlier) == (False, False)
    assert harness.cluster.count("patch") == 0


def test_preconditions_and_stamp_travel_in_a_merge_patch() -> None:
    live = workload()
    body = patch({"metadata": {"annotations": {"a": "b"}}}).body(live, "s")
    assert body == {
        "metadata": {
            "uid": live["metadata"]["uid"],
            "resourceVersion": "7",
            "annotations": {"a": "b", STAMP: "s"},
        }
    }


@for_each(
    ("annotations", "steps", "made"),
    [
        ({}, [], True),
        ({"x": "y"}, [], False),
        ({}, [{"op": "add", "path": "/metadata/annotations", "value": {"a": "b"}}], False),
    ],
)
def test_preconditions_and_stamp_travel_in_a_json_patch(
    annotations: dict[str, str], steps: list[JsonObject], made: bool
) -> None:
    live = workload(annotations=annotations)
    body = patch(steps, "json").body(live, "s")
    assert body == [
        {"op": "replace", "path": "/metadata/uid", "value": live["metadata"]["uid"]},
        {"op": "replace", "path": "/metadata/resourceVersion", "value": "7"},
        *steps,
        *([{"op": "add", "path": "/metadata/annotations", "value": {}}] if made else []),
        {"op": "add", "path": "/metadata/annotations/countersign.dev~1executed", "value": "s"},
    ]


def test_members_that_a_step_does_not_have_are_not_passed_on() -> None:
    steps = [{"op": "remove", "path": "/spec/paused", "value": 1, "other": 2}]
    body = patch(steps, "json").body(workload(annotations={"a": "b"}), "s")
    assert body[2] == {"op": "remove", "path": "/spec/paused"}


@for_each(
    "operation",
    [
        patch({"data": {"p": None}, "metadata": {"labels": {"a": "b"}}}, target=secret_target()),
        patch(
            [
                {"op": "remove", "path": "/data/p"},
                {"op": "add", "path": "/metadata/labels", "value": {"a": "b"}},
            ],
            "json",
            secret_target(),
        ),
    ],
)
async def test_keys_of_a_secret_can_be_removed_unseen(operation: Operation) -> None:
    harness = PatchHarness(
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}, "data": {"p": "VE9Q"}}
    )
    step = await harness.plan(operation)
    assert changes_of(step) == [
        ("data", "…", "{}"),
        ("data.p", "(hidden) version 8", None),
        ("metadata.labels.a", None, "b"),
    ]
    assert step.undo is None
    assert "VE9Q" not in json.dumps(step.to_json())


def test_a_strategic_patch_of_a_custom_kind_is_rejected_with_the_reason() -> None:
    error = ApiError("the body of the request was in an unknown format", code=415)
    explained = REPLICAS.explain(error)
    assert isinstance(explained, RejectedError)
    assert "Write --type=merge" in str(explained)


def test_a_rejection_without_a_cause_gets_one_and_others_pass() -> None:
    error = ApiError("the server rejected our request due to an error in our request", code=422)
    explained = REPLICAS.explain(error)
    assert isinstance(explained, ApiError)
    assert explained.code == 422
    assert "a test in the JSON patch failed" in str(explained)
    other = ApiError("field is immutable", code=422)
    assert REPLICAS.explain(other) is other
    assert not Patch.may_force(error)
    assert not REPLICAS.forces(workload())
    assert REPLICAS.form() is PatchType.MERGE


@for_each(
    ("body", "error", "field"),
    [
        (
            {"spec": {"replicas": "5", "revision": "v5"}},
            "unrecognized type: int32",
            "spec.replicas",
        ),
        ({"spec": {"paused": "true", "replicas": 5}}, "unrecognized type: bool", "spec.paused"),
        ({"data": {"a": 5, "b": "6"}}, "cannot convert int64 to string", "data.a"),
        ({"data": {"a": True}}, "unrecognized type: string", "data.a"),
    ],
)
def test_an_error_about_a_type_names_the_field_that_may_have_caused_it(body, error, field) -> None:
    given = ApiError(f'patch: Invalid value: "…": {error}', code=422, reason="Invalid")
    explained = patch(body, "strategic").explain(given)
    assert isinstance(explained, ApiError)
    advice = (
        "a string is required"
        if error.endswith("string")
        else "numbers and booleans must not be quoted"
    )
    assert f"(see {field}: {advice}" in str(explained)
    assert (explained.code, explained.reason) == (422, "Invalid")


@for_each(
    "text",
    [
        "map: … does not contain declared merge key: name",
        "unknown patch type: foo in map: …",
    ],
)
def test_a_strategic_patch_that_does_not_fit_is_not_tried_again(text: str) -> None:
    explained = REPLICAS.explain(ApiError(text, code=500))
    assert isinstance(explained, RejectedError)
    assert (
        str(explained)
        == f"The patch is not valid for Deployment shop/web: {text}. Correct it and try again."
    )
