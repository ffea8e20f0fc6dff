"""A pipeline's manifest removes the fields that only Helm owns."""

import pytest

from countersign.operations.objects.accumulation import merge_patched
from countersign.operations.objects.helm_fields import patch_in_place_of_helm

A, B = 'k:{"name":"a"}', 'k:{"name":"b"}'
VARIABLE = {".": {}, "f:name": {}, "f:value": {}}
ENV = [{"name": "a", "value": "1"}, {"name": "b", "value": "2"}]
LIMITS = {"limits": {"cpu": "1", "memory": "1Gi"}}
PORT = 'k:{"port":80,"protocol":"TCP"}'
CASES = {
    "an element": ({"env": ENV}, {"f:env": {A: VARIABLE, B: VARIABLE}}, {}, {"env": ENV[:1]}, None),
    "a whole list": ({"env": ENV}, {"f:env": {A: VARIABLE, B: VARIABLE}}, {}, {}, None),
    "an element that another writer has changed": (
        {"env": ENV},
        {"f:env": {A: VARIABLE, B: {".": {}, "f:name": {}}}},
        {"f:env": {B: {"f:value": {}}}},
        {},
        {"env": ENV[1:]},
    ),
    "a field of an element": (
        {"env": ENV[:1]},
        {"f:env": {A: VARIABLE}},
        {},
        {"env": [{"name": "a"}]},
        None,
    ),
    "a part of a shared map": (
        LIMITS,
        {"f:limits": {"f:cpu": {}}},
        {"f:limits": {"f:memory": {}}},
        {},
        {"limits": {"memory": "1Gi"}},
    ),
    "a shared field": ({"a": 1}, {"f:a": {}}, {"f:a": {}}, {}, {"a": 1}),
    "a field without an owner": ({"a": 1, "b": 2}, {"f:a": {}}, {}, {}, {"b": 2}),
    "replicas": ({"replicas": 3}, {"f:replicas": {}}, {}, {}, {"replicas": 3}),
    "allocated fields": (
        {"clusterIP": "10.0.0.1", "ports": [{"port": 80, "protocol": "TCP", "nodePort": 30000}]},
        {"f:clusterIP": {}, "f:ports": {PORT: {"f:port": {}, "f:protocol": {}, "f:nodePort": {}}}},
        {},
        {"ports": [{"port": 80}]},
        {"clusterIP": "10.0.0.1", "ports": [{"port": 80, "protocol": "TCP", "nodePort": 30000}]},
    ),
}


@pytest.mark.parametrize(("spec", "helms", "others", "file", "left"), CASES.values(), ids=CASES)
def test_only_what_helm_alone_owns_is_removed(spec, helms, others, file, left):
    entries = [
        {"manager": "helm", "fieldsV1": {"f:spec": helms, "f:metadata": {"f:labels": {"f:a": {}}}}},
        {"manager": "kubectl-edit", "fieldsV1": {"f:spec": others} if others else {}},
    ]
    live = {"metadata": {"labels": {"a": "b"}, "managedFields": entries}, "spec": spec}
    patch = patch_in_place_of_helm({"metadata": {}, "spec": file}, live, only_content=True)
    after = merge_patched(live, patch)
    assert after["spec"] == (file if left is None else left)
    assert after["metadata"]["labels"] == {"a": "b"}


@pytest.mark.parametrize(
    ("manager", "is_helm"), [("helm", True), ("pulumi-provider", True), ("kubectl-annotate", False)]
)
def test_a_release_also_removes_the_metadata_of_whoever_has_marked_the_object(manager, is_helm):
    marks = {
        "labels": {"app.kubernetes.io/managed-by": "Helm"},
        "annotations": {"meta.helm.sh/release-name": "web"},
    }
    metadata = {name: own | {"old": "1"} for name, own in marks.items()}
    fields = {f"f:{name}": {f"f:{key}": {} for key in own} for name, own in metadata.items()}
    entries = [{"manager": manager, "fieldsV1": {"f:metadata": fields}}]
    live = {"metadata": metadata | {"managedFields": entries}}
    after = merge_patched(live, patch_in_place_of_helm({"metadata": {}}, live, only_content=False))
    assert {name: after["metadata"][name] for name in marks} == (marks if is_helm else metadata)
