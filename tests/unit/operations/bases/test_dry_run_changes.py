"""What a write made of an object."""

from countersign.operations.bases.dry_run_changes import (
    without_placeholders,
)
from countersign.operations.bases.stamp import STAMP
from countersign.operations.model.change import Change, digest_of_changes
from countersign.operations.model.target import Target
from tests.support.for_each import for_each
from tests.support.harnesses.operation import REPLICAS, patch
from tests.support.objects.builders import workload


def test_the_status_counts_where_a_patch_can_change_it() -> None:
    live = {"metadata": {}, "status": {"a": 1}}
    [change] = REPLICAS.changes(live, {"metadata": {}, "status": {"a": 2}})
    assert change.field == "status.a"


def test_fields_that_the_server_adds_to_every_write_are_not_a_change() -> None:
    live = workload()
    after = workload(annotations={STAMP: "rehearsal"})
    after["metadata"] |= {"resourceVersion": "8", "generation": 2, "managedFields": [{}]}
    assert REPLICAS.changes(live, after) == ()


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
