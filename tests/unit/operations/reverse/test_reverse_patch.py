"""The undo of a change is a patch that shows no hidden value."""

import json

import pytest

from countersign.errors import RejectedError
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.parameters import CopyReference
from countersign.operations.model.target import Target
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.reverse.json_patch import json_patch_of
from countersign.operations.reverse.reverse_patch import reverse_of
from tests.support.for_each import for_each
from tests.support.harnesses.operation import patch


def reverse(before, after, kind="Deployment", copy=None):
    operation = patch({"spec": {}}, target=Target(kind=kind, name="web", namespace="shop"))
    versions = ({"metadata": {}, **before}, {"metadata": {}, **after})
    return reverse_of(operation, *versions, source=copy and CopyReference(name=copy))


def applied(manifest, **fields):
    return {"metadata": {"annotations": {LAST_APPLIED: json.dumps(manifest)}}, **fields}


def test_simple_values_are_restored_by_a_merge_patch_that_kubectl_reads():
    stamped = {"metadata": {"annotations": {"a": "b", STAMP: "s"}, "resourceVersion": "2"}}
    undo = reverse({"spec": {"a": 1, "b": 1}}, {"spec": {"a": 2}, **stamped})
    assert undo.parameters.type == "merge"
    assert json.loads(undo.parameters.patch) == {
        "metadata": {"annotations": {"a": None}},
        "spec": {"a": 1, "b": 1},
    }


@for_each(
    ("kind", "before", "after"),
    [
        ("Deployment", {"spec": {"password": "hunter2"}}, {"spec": {}}),
        ("Deployment", {"spec": {"url": "postgres://web:hunter2@db"}}, {"spec": {"url": ""}}),
        ("Deployment", {"a": [{"token": "hunter2", "b": 1}]}, {"a": [{"token": "hunter2"}]}),
        ("Deployment", {"spec": {"a": "x" * 70_000}}, {"spec": {"a": "y"}}),
        ("Secret", {"data": {"a": "aHVudGVyMg=="}}, {"data": {}}),
        ("ConfigMap", {}, {"immutable": True}),
        ("Pod", {"spec": {}}, {"spec": {"activeDeadlineSeconds": 5}}),
        (
            "PersistentVolumeClaim",
            {"spec": {"resources": {"requests": {"storage": "1Gi"}}}},
            {"spec": {"resources": {"requests": {"storage": "2Gi"}}}},
        ),
    ],
)
def test_these_changes_have_no_reverse(kind, before, after):
    assert reverse(before, after, kind, copy="copy") is None


@for_each(
    ("before", "after"),
    [
        ({"args": ["--password", "hunter2"]}, {"args": ["--password", "$(X)"]}),
        ({"env": [{"name": "TOKEN", "value": "hunter2"}]}, {"env": []}),
        (applied({"spec": {"a": "hunter2"}}), {}),
    ],
)
def test_these_changes_have_a_reverse_only_with_a_copy(before, after):
    assert reverse(before, after) is None
    assert "hunter2" not in reverse(before, after, copy="copy").model_dump_json()


@for_each(
    ("before", "after"),
    [
        ({"data": {"a": "old"}}, {"data": {"a": "new" * 9000}}),
        ({"data": {"a": "old"}}, {}),
        ({"binaryData": {"a": "old"}}, {"binaryData": {}}),
        (
            applied({"data": {"a": "older"}}, data={"a": "old"}),
            applied({"data": {"a": "new"}}, data={"a": "new"}),
        ),
    ],
)
def test_old_data_of_a_config_map_comes_only_from_a_copy(before, after):
    assert reverse(before, after, "ConfigMap") is None
    undo = reverse(before, after, "ConfigMap", copy="copy")
    assert undo.parameters.values_from.name == "copy"
    assert "old" not in undo.model_dump_json()


def test_a_hidden_value_that_only_kubectl_has_recorded_does_not_prevent_the_undo():
    before = applied({"data": {"a": "older"}}, data={"a": "1"})
    after = applied({"data": {"a": "1", "b": "2"}}, data={"a": "1", "b": "2"})
    assert "older" not in reverse(before, after, "ConfigMap").parameters.patch
    before = applied({"spec": {"token": "hunter2", "v": 1}}, spec={"v": 1})
    assert (
        "hunter2"
        not in reverse(before, applied({"spec": {"v": 2}}, spec={"v": 2})).parameters.patch
    )


@for_each(
    "path",
    [
        ["data", "a"],
        ["data"],
        ["metadata"],
        ["metadata", "annotations"],
        ["metadata", "annotations", LAST_APPLIED, "data"],
    ],
)
def test_an_edit_cannot_confirm_a_guess_of_a_secret(path):
    secret = Target(kind="Secret", name="db", namespace="shop")
    with pytest.raises(RejectedError, match="cannot test the data"):
        json_patch_of(secret, {"data": {"a": "b"}}, [{"op": "restore", "path": path, "was": "b"}])


def test_a_long_text_is_restored_unless_another_writer_has_edited_it():
    def version(text):
        return {"spec": {"containers": [{"name": "main", "workingDir": text}]}}

    written, web = "/new" * 100, Target(kind="Deployment", name="web")
    edits = json.loads(reverse(version("/old"), version(written)).parameters.patch)
    assert "wasDigest" in edits[0]
    [change] = json_patch_of(web, version(written), edits)
    assert change["value"] == version("/old")["spec"]["containers"]
    for theirs in (f"{written}/theirs", None):
        with pytest.raises(RejectedError, match="workingDir"):
            json_patch_of(web, version(theirs), edits)
