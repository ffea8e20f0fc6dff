"""What a patch may not touch by any path, and texts that are not patches."""

from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.errors import RejectedError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.operation import Operation
from tests.support.for_each import for_each
from tests.support.harnesses.operation import LAST_APPLIED, PatchHarness, patch, secret_target
from tests.support.objects.builders import workload

PROTECTED = (
    "name namespace uid resourceVersion managedFields generation creationTimestamp generateName "
    "deletionTimestamp"
)


@for_each("form", ["merge", "strategic"])
@for_each(
    "body",
    [
        *({"metadata": {field: None}} for field in PROTECTED.split()),
        {"metadata": None},
        {"metadata": "x"},
        {"metadata": ["x"]},
        {"metadata": {"annotations": None}},
        {"metadata": {"annotations": "x"}},
        {"metadata": {"annotations": {STAMP: None}}},
        {"metadata": {"annotations": {"a.countersign.dev/x": "1"}}},
        {"metadata": {"labels": {"countersign.dev/x": "1"}}},
        {"metadata": {"labels": None}},
        {"metadata": {"annotations": {"$patch": "replace"}}},
        {"metadata": {"$patch": "replace"}},
        {"metadata": {"$retainKeys": ["labels"]}},
        {"$patch": "delete"},
        {"$retainKeys": ["spec"]},
    ],
)
def test_a_merge_patch_does_not_touch_identity_or_stamp(body: JsonObject, form: str) -> None:
    with pytest.raises(RejectedError, match="A patch cannot change") as refused:
        patch(body, form).body(workload(), "s")
    assert refused.value.reason == "Invalid"


@for_each(
    "step",
    [
        *(
            {"op": op, "path": f"/metadata/{field}", "value": "x"}
            for field in PROTECTED.split()
            for op in ("add", "replace", "remove")
        ),
        {"op": "remove", "path": "/metadata/managedFields/0"},
        {"op": "replace", "path": "", "value": {}},
        {"op": "remove", "path": "/metadata"},
        {"op": "remove", "path": "/metadata/annotations"},
        {"op": "replace", "path": "/metadata/annotations", "value": {}},
        {"op": "add", "path": "/metadata/annotations", "value": {STAMP: "x"}},
        {"op": "add", "path": "/metadata/annotations", "value": None},
        {"op": "add", "path": "/metadata/annotations/countersign.dev~1executed", "value": "x"},
        {"op": "remove", "path": "/metadata/annotations/countersign.dev~1executed"},
        {"op": "add", "path": "/metadata/labels/countersign.dev~1x", "value": "x"},
    ],
)
def test_a_json_patch_does_not_touch_identity_or_stamp(step: JsonObject) -> None:
    with pytest.raises(RejectedError, match="A patch cannot change"):
        patch([step], "json").body(workload(), "s")


@for_each(
    ("operation", "words"),
    [
        (patch("[1]"), "A merge patch must be a mapping"),
        (patch("text", "strategic"), "A strategic patch must be a mapping"),
        (patch("{}", "json"), "A JSON patch must be a list"),
        (patch("a: [", "merge"), "The patch cannot be read"),
        (patch("a: 1\n---\nb: 2"), "it contains 2 documents"),
        (patch("a: &x 1"), "anchor"),
        (patch(["x"], "json"), "steps with op"),
        (patch([{"op": "add", "path": "/spec/x"}], "json"), "steps with op"),
        (patch([{"op": "move", "path": "/a", "from": "/b"}], "json"), "cannot move"),
        (patch([{"op": "copy", "path": "/a", "from": "/b"}], "json"), "cannot copy"),
        (patch([{"op": "remove"}], "json"), "steps with op"),
        (patch([{"op": "destroy", "path": "/spec"}], "json"), "steps with op"),
        (patch([{"op": ["add"], "path": "/spec", "value": 1}], "json"), "steps with op"),
        (patch([{"op": "remove", "path": "spec/x"}], "json"), "begin with a slash"),
        (patch([{"op": "remove", "path": ["spec"]}], "json"), "begin with a slash"),
        (patch([{"op": "remove", "path": "/spec/a~2"}], "json"), "escape ~ as ~0"),
    ],
)
async def test_text_that_is_not_a_patch_is_rejected(operation: Operation, words: str) -> None:
    with pytest.raises(RejectedError, match=words) as refused:
        await PatchHarness().plan(operation)
    assert refused.value.reason == "Invalid"


def test_owners_finalizers_and_tests_are_allowed() -> None:
    patch({"metadata": {"ownerReferences": [], "finalizers": None}}).body(workload(), "s")
    directives = {"metadata": {"$deleteFromPrimitiveList/finalizers": ["a"]}}
    patch(directives, "strategic").body(workload(), "s")
    steps = [
        {"op": "test", "path": "/metadata/resourceVersion", "value": "7"},
        {"op": "remove", "path": "/metadata/finalizers"},
    ]
    patch(steps, "json").body(workload(), "s")


@for_each(
    "operation",
    [
        patch({"data": {"p": "eA=="}}, target=secret_target()),
        patch({"stringData": {"p": "x"}}, "strategic", secret_target()),
        patch({"data": "x"}, target=secret_target()),
        patch({"data": {"$patch": "replace"}}, "strategic", secret_target()),
        patch({"metadata": {"annotations": {LAST_APPLIED: "x"}}}, target=secret_target()),
        *(
            patch([{"op": op, "path": path, "value": value}], "json", secret_target())
            for op in ("add", "replace", "test")
            for path, value in (("/data/p", "eA=="), ("/stringData", {"p": "x"}))
        ),
        *(
            patch([{"op": "test", "path": path, "value": {}}], "json", secret_target())
            for path in ("", "/metadata", "/data")
        ),
        patch(
            [{"op": "add", "path": "/metadata/annotations", "value": {LAST_APPLIED: "x"}}],
            "json",
            secret_target(),
        ),
        patch(
            [
                {
                    "op": "test",
                    "path": f"/metadata/annotations/{LAST_APPLIED.replace('/', '~1')}",
                    "value": "x",
                }
            ],
            "json",
            secret_target(),
        ),
    ],
)
def test_a_patch_carries_no_secret_and_does_not_ask_for_one(operation: Operation) -> None:
    live = {"kind": "Secret", "metadata": {"name": "s", "uid": "u", "resourceVersion": "1"}}
    with pytest.raises(RejectedError, match="Secret"):
        operation.body(live, "s")


@for_each(
    ("path", "value"),
    [
        ("", {}),
        ("/data/p", "x"),
        ("/binaryData", {}),
        ("/metadata/annotations", {LAST_APPLIED: "x"}),
        (f"/metadata/annotations/{LAST_APPLIED.replace('/', '~1')}", "x"),
    ],
)
def test_a_test_cannot_confirm_a_guess_at_the_data_of_a_config_map(path: str, value: Any) -> None:
    target = secret_target().model_copy(update={"kind": "ConfigMap"})
    operation = patch([{"op": "test", "path": path, "value": value}], "json", target)
    with pytest.raises(RejectedError, match="cannot test the data of a ConfigMap"):
        operation.body(None, "s")
    others = [{"op": "test", "path": "/metadata/annotations", "value": {"a": "b"}}]
    patch(others, "json", target).body(workload(), "s")
