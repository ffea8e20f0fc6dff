"""Values that a controller has written back. `tests/e2e/plugin` has files on a real API server."""

from countersign.operations.objects.differences import ABSENT
from countersign.operations.objects.spelling import can_be_respelled, means_the_same
from tests.support.for_each import for_each


@for_each(
    ("written", "present"),
    [
        *(("2160h", "2160h0m0s"), ("87600h", "87600h0m0s"), ("90s", "1m30s"), ("0.5s", "500ms")),
        *(("1024Mi", "1Gi"), ("0.5", "500m"), ("1000m", "1"), (2, "2"), (0.5, "500m")),
        *(([], ABSENT), ({}, ABSENT), ("", ABSENT), (0, ABSENT), (False, ABSENT), ([], None)),
        ({"limits": {}}, ABSENT),
        ([{"every": "60s", "tags": []}], [{"every": "1m0s", "resources": {}}]),
    ],
)
def test_another_form_means_the_same(written, present):
    assert means_the_same(written, present)


@for_each(
    ("written", "present"),
    [
        *(("1.1", "1.10"), ("1", "1.0"), ("1h", "61m"), ("1G", "1Gi"), ("5m", "5"), ("a", "A")),
        *((True, "1"), (1, True), (0, False), ("2", 2), ([], ""), ("0", ABSENT), ([""], ABSENT)),
        *((["1h", "2h"], ["2h", "1h"]), ({"a": 1}, {"a": 1, "b": 2}), ("9" * 99 + "h", "1h")),
    ],
)
def test_another_value_does_not(written, present):
    assert not means_the_same(written, present)


def test_only_the_content_of_a_custom_resource_is_respelled():
    custom = {"apiVersion": "cert-manager.io/v1", "kind": "Certificate"}
    assert can_be_respelled(custom, ("spec", "duration"))
    assert not can_be_respelled(custom, ("metadata", "annotations", "timeout"))
    assert not can_be_respelled({"apiVersion": "v1", "kind": "ConfigMap"}, ("data", "timeout"))
