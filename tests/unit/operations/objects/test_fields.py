"""Finding a field, its owners, and whether its value is generated."""

from countersign.operations.holds.values import text_at
from countersign.operations.model.change import Change
from countersign.operations.model.field_path import FieldPath
from countersign.operations.objects.fields import is_generated, managers
from tests.support.for_each import for_each

MOUNTS = [{"name": "data", "mountPath": "/a"}, {"name": "data", "mountPath": "/b&c"}]
WEB = {"name": "web", "ports": [{"containerPort": 80}], "volumeMounts": MOUNTS}
OF_FLUX = {
    "f:resources": {},
    "f:ports": {'k:{"containerPort":80,"protocol":"TCP"}': {"f:hostPort": {}}},
    "f:volumeMounts": {'k:{"mountPath":"/b&c"}': {"f:subPath": {}}},
}
OF_SCRIPT = {"f:resources": {"f:limits": {"f:cpu": {}}}}


def entry(manager, container, **spec):
    fields = {"f:containers": {'k:{"name":"web"}': container}, **spec}
    return {"manager": manager, "fieldsV1": {"f:spec": fields}}


LIVE = {
    "metadata": {
        "managedFields": [
            entry("flux", OF_FLUX, **{"f:nodeSelector": {}}),
            entry("script", OF_SCRIPT),
            {"manager": "without fields"},
        ]
    },
    "spec": {"containers": [WEB, {"name": "other"}]},
}


@for_each(
    ("field", "owners"),
    [
        ("spec.containers[web].ports[0].hostPort", ["flux"]),
        ("spec.containers[web].volumeMounts[data].subPath", []),
        ("spec.containers[web].volumeMounts[2:data].subPath", ["flux"]),
        ("spec.containers[web].resources.limits.cpu", ["script"]),
        ("spec.containers[other].resources.limits.cpu", []),
        ("spec.containers[web]", ["flux", "script"]),
        ('spec.nodeSelector["example.com/pool"]', ["flux"]),
        ('spec["an odd key, and shortened … (sha256:0123456789abcdef)', []),
    ],
)
def test_managed_fields_show_who_has_written_a_field(field, owners):
    assert managers(LIVE, FieldPath.parse(field)) == owners


def test_a_hold_never_takes_the_name_of_a_missing_element_for_an_index():
    assert text_at(LIVE, "spec/containers/1/name") == "none"


@for_each(
    ("field", "value", "requested", "expected"),
    [
        ("metadata.annotations.injected", '"1073741824"', "{}", True),
        ("data.maxmemory", '"1073741824"', '{"maxmemory": "1073741824"}', False),
        ("data.until", "2026-01-01T10:00:00Z", "until: 2026-01-01T10:00:00Z", False),
        ("spec.ports[http].nodePort", "30000", "{}", True),
        ("spec.ports[http].nodePort", "30000", "nodePort: 30000", False),
        ("data.nodePort", "30000", "{}", False),
    ],
)
def test_a_value_that_the_requester_wrote_is_not_generated(field, value, requested, expected):
    assert is_generated(Change(field=field, after=value), requested) is expected
