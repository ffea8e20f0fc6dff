"""What a write made of an object, and the way back."""

from __future__ import annotations

import json
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.bases.dry_run_changes import (
    PATCH_LIMIT,
    as_patch,
    without_placeholders,
)
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import Change, digest_of_changes
from countersign.operations.model.target import Target
from tests.support.for_each import for_each
from tests.support.harnesses.operation import REPLICAS, WEB, patch
from tests.support.objects.builders import workload


def test_the_status_counts_where_a_patch_can_change_it() -> None:
    live = {"metadata": {}, "status": {"a": 1}}
    [change] = REPLICAS.changes(live, {"metadata": {}, "status": {"a": 2}})
    assert change.field == "status.a"


def test_what_the_server_adds_to_every_write_is_no_change() -> None:
    live = workload()
    after = workload(annotations={STAMP: "rehearsal"})
    after["metadata"] |= {"resourceVersion": "8", "generation": 2, "managedFields": [{}]}
    assert REPLICAS.changes(live, after) == ()


def with_env(**variables: str) -> JsonObject:
    env = [{"name": name, "value": value} for name, value in variables.items()]
    live = workload()
    live["spec"]["template"]["spec"] = {"containers": [{"name": "web", "env": env}]}
    return live


@for_each(
    ("before", "after", "expected"),
    [
        ({"a": 1}, {"a": 2}, {"spec": {"a": 1}}),
        ({"a": 1}, {}, {"spec": {"a": 1}}),
        ({}, {"a": {"b": 1}}, {"spec": {"a": None}}),
        (
            {"a": {"b": 1, "c": 1}},
            {"a": {"b": 2, "d": 1}},
            {"spec": {"a": {"b": 1, "c": 1, "d": None}}},
        ),
        ({"a": [1, 2]}, {"a": [1]}, None),
        ({"a": {"b": 1}}, {"a": 7}, {"spec": {"a": {"b": 1}}}),
        ({"a": [None, {"b": None}]}, {"a": 7}, {"spec": {"a": [None, {"b": None}]}}),
        ({"a": None}, {"a": 1}, None),
        ({"a": {"b": None}}, {}, None),
        ({"a": "x" * 20_000}, {"a": "y"}, None),
    ],
)
def test_undo_is_the_merge_patch_back(before: Any, after: Any, expected: Any) -> None:
    live, then = ({"metadata": {}, "spec": spec} for spec in (before, after))
    undo = REPLICAS.undo(live, then)
    if expected is None:
        assert undo is None
    else:
        assert undo is not None
        assert undo.type == "Patch"
        assert (undo.parameters.type, json.loads(undo.parameters.patch)) == ("merge", expected)
        assert undo.target == WEB


def test_undo_takes_the_first_annotation_back_without_touching_the_map() -> None:
    live, after = workload(), workload(annotations={"a": "b", STAMP: "s"})
    undo = REPLICAS.undo(live, after)
    assert undo is not None
    assert undo.type == "Patch"
    assert json.loads(undo.parameters.patch) == {"metadata": {"annotations": {"a": None}}}
    undo.body(after, "s")


def test_undo_of_a_new_pod_template_is_a_rollback_that_copies_no_value() -> None:
    live, after = with_env(A="1", B="untouched"), with_env(A="2", B="untouched")
    assert REPLICAS.undo(live, after) is None
    live["metadata"]["annotations"] = {"deployment.kubernetes.io/revision": "3"}
    after["metadata"]["annotations"] = dict(live["metadata"]["annotations"])
    undo = REPLICAS.undo(live, after)
    assert undo is not None
    assert undo.to_json() == {
        "type": "RollbackRollout",
        "target": WEB.to_json(),
        "rollbackRollout": {"revision": 3},
    }
    after["spec"]["replicas"] = 7  # A rollback would not restore that.
    assert REPLICAS.undo(live, after) is None


def test_a_patch_has_a_greatest_length() -> None:
    longest = as_patch(REPLICAS, "merge", "x" * PATCH_LIMIT)
    assert longest is not None
    assert longest.parameters.patch == "x" * PATCH_LIMIT
    assert as_patch(REPLICAS, "merge", "x" * (PATCH_LIMIT + 1)) is None


@for_each("held", [{"password": "hunter2"}, {"url": "postgres://web:hunter2@db"}])
def test_undo_holds_no_password(held: dict[str, str]) -> None:
    live, after = {"metadata": {}, "spec": held}, {"metadata": {}, "spec": dict.fromkeys(held, "")}
    assert REPLICAS.undo(live, after) is None


def test_ports_and_addresses_of_a_service_are_placeholders_unless_they_are_written() -> None:
    changes = (
        Change(field="spec.clusterIPs", after='["10.0.0.0"]'),
        Change(field="spec.ports[0].nodePort", after="32769"),
        Change(field="spec.ports[http].nodePort", before="30001", after="30002"),
        Change(field="spec.type", after="NodePort"),
    )
    found = without_placeholders(changes, "nodePort: 30002")
    allocated = "what the API server allocates"
    assert [each.after for each in found] == [allocated, allocated, "30002", "NodePort"]
    assert digest_of_changes(found) == digest_of_changes(changes), "signed plans stay valid"


@for_each(
    ("kind", "shown"), [("Service", "what the API server allocates"), ("CronTab", "10.0.0.0")]
)
def test_only_a_service_has_placeholders(kind: str, shown: str) -> None:
    live, after = {"metadata": {}}, {"metadata": {}, "spec": {"clusterIP": "10.0.0.0"}}
    target = Target(kind=kind, name="web", namespace="shop")
    changes = patch({"spec": {}}, target=target).changes(live, after)
    assert {each.field: each.after for each in changes}["spec.clusterIP"] == shown
