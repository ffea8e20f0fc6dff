"""Apply with ``clientSide``. End-to-end tests compare its result with that of kubectl."""

import json

from countersign.cluster.interface import JsonObject
from countersign.operations.apply import ApplyParameters
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.three_way_merge import apply_patch, records_other_fields
from tests.support.cases.objects import apply
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.workloads import config_map


def applied(previous: JsonObject, spec: JsonObject, fields: JsonObject) -> JsonObject:
    annotations = {LAST_APPLIED: json.dumps({"spec": previous})}
    managed = [{"manager": "kubectl", "fieldsV1": {"f:spec": fields}}]
    return {"metadata": {"annotations": annotations, "managedFields": managed}, "spec": spec}


def test_the_new_field_is_not_written_unless_it_is_set() -> None:
    stored = {"manifest": "{}", "forceConflicts": False}
    assert ApplyParameters.model_validate(stored).to_json() == {"manifest": "{}"}


def test_ports_with_the_same_number_are_distinguished_by_their_protocol() -> None:
    tcp, udp = ({"port": 53, "protocol": each, "nodePort": 30053} for each in ("TCP", "UDP"))
    keys: JsonObject = {'k:{"port":53,"protocol":"TCP"}': {}}
    live = applied({"ports": [{"port": 53}, udp]}, {"ports": [udp, tcp]}, {"f:ports": keys})
    patch = apply_patch({"metadata": {}, "spec": {"ports": [{"port": 53}]}}, live)
    assert patch["spec"] == {"ports": [tcp]}


def test_a_set_keeps_the_values_of_others_and_an_atomic_list_does_not() -> None:
    previous, now, wanted = ({"set": each, "atomic": each} for each in ([1], [1, 2], [3]))
    live = applied(previous, now, {"f:set": {"v:1": {}, "v:2": {}}, "f:atomic": {}})
    patch = apply_patch({"metadata": {}, "spec": wanted}, live)
    assert patch["spec"] == {"set": [3, 2], "atomic": [3]}


@for_each("annotation", ["", "[1]", '{"metadata": {"uid": 1}, "status": 1}', "[" * 5000])
def test_an_odd_annotation_removes_nothing(annotation: str) -> None:
    live = {"metadata": {"annotations": {LAST_APPLIED: annotation}}, "data": {"a": "b"}}
    assert apply_patch({"metadata": {}}, live) == {"metadata": {"annotations": {}, "labels": {}}}


@for_each(
    ("manager", "patched"), [("kube-controller-manager", {}), ("kubectl", {"replicas": None})]
)
def test_replicas_that_leave_the_manifest_stay_with_an_autoscaler(manager, patched):
    live = applied({"replicas": 2}, {"replicas": 4}, {"f:replicas": {}})
    live["metadata"]["managedFields"][0] |= {"manager": manager, "subresource": "scale"}
    assert apply_patch({"metadata": {}, "spec": {}}, live)["spec"] == patched


@for_each(("manager", "is_removed"), [("argocd-controller", False), ("kubectl", True)])
def test_the_label_by_which_argo_cd_tracks_an_object_stays(manager: str, is_removed: bool) -> None:
    labels = {"app.kubernetes.io/instance": "shop", "old": "gone"}
    annotations = {LAST_APPLIED: json.dumps({"metadata": {"labels": labels}})}
    metadata = {
        "labels": labels,
        "annotations": annotations,
        "managedFields": [{"manager": manager}],
    }
    removed = apply_patch({"metadata": {}}, {"metadata": metadata})["metadata"]["labels"]
    assert removed == dict.fromkeys(labels if is_removed else ["old"])


@for_each(
    ("old", "new", "matters"),
    [
        ({"a": 1}, {"a": 2}, False),
        ({"a": 1}, {"a": 1, "b": None, "c": {"d": {}}, "e": []}, False),
        ({"a": 1}, {"a": 1, "b": False}, True),
        ({"a": 1, "b": {"c": ""}}, {"a": 1}, True),
        ({"ports": [{"port": 80}, {"port": 81}]}, {"ports": [{"port": 81}, {"port": 80}]}, False),
        ({"ports": [{"port": 80}]}, {"ports": [{"port": 81}]}, True),
        ({"args": ["a"]}, {"args": ["a", "b"]}, False),
    ],
)
def test_only_a_field_that_the_record_gains_or_loses_matters(old, new, matters):
    fields = {"f:ports": {'k:{"port":81,"protocol":"TCP"}': {}}, "f:args": {}}
    assert records_other_fields(applied(old, new, fields), applied(new, new, fields)) is matters


def with_record(data, recorded):
    body = config_map(**data)
    annotations = {LAST_APPLIED: json.dumps(config_map(**recorded))} if recorded else {}
    body["metadata"] |= {"namespace": "shop", "uid": "uid-of-settings", "annotations": annotations}
    return body


@for_each(
    ("recorded", "is_change"), [({"a": "1"}, True), ({"a": "0", "b": "0"}, False), ({}, False)]
)
async def test_a_copied_hotfix_is_a_change_of_low_risk_if_there_is_a_record(recorded, is_change):
    data = {"a": "1", "b": "2"}
    steps = [{"operation": apply(config_map(**data), clientSide=True)}]
    harness = ReconcilerHarness(action=None, steps=steps, rollback_on_failure=True)
    harness.cluster.put(with_record(data, recorded))
    await harness.reconcile()
    status = harness.request.status
    assert status.plan.changes_anything is is_change
    assert not is_change or status.risk_level == "low"


async def test_a_plan_without_the_record_does_not_become_stale_for_it():
    """Release 0.10.0 has made such plans, even if the record differed from the start."""
    data = {"a": "1", "b": "2"}
    harness = ReconcilerHarness(action=None, operation=apply(config_map(**data), clientSide=True))
    harness.cluster.put(with_record(data, data))
    await harness.approve()
    harness.cluster.put(with_record(data, {"a": "1"}))
    await harness.reconcile()
    assert (harness.phase, harness.request.status.plan.revision) == ("Succeeded", 1)
