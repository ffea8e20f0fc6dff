from countersign.cluster.kinds import is_custom
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.images import is_image, may_choose_repository
from countersign.operations.model.workloads import Affected
from countersign.schema.object_key import ObjectKey
from tests.support.for_each import for_each

WEB = "spec.template.spec.containers[web]"
path = FieldPath.parse


@for_each(
    "text",
    [
        f"{WEB}.env[A].value",
        "metadata.labels[example.com/tier]",
        'data["a \\"b\\""]',
        "(new object)",
        "objects it owns",
        "spec.rules[0].ho… (sha256:12)",
    ],
)
def test_a_path_is_written_as_it_was_stored(text):
    assert str(path(text)) == text


def test_two_spellings_of_a_key_are_one_path():
    assert path("metadata.labels[app]") == path("metadata.labels.app")


@for_each(
    ("text", "pattern", "matches"),
    [
        ("spec.replicas", "spec.replicas", True),
        ("spec.replicasPerZone", "spec.replicas", False),
        ("data[spec.replicas]", "**.spec.replicas", False),
        ('data["a\\u0000image"]', "**.image", False),
        (f"{WEB}.readinessProbe", "**.containers|initContainers.*.*Probe", True),
        ("spec.a.b", "spec.*", False),
    ],
)
def test_a_pattern_compares_whole_keys(text, pattern, matches):
    assert path(text).matches(pattern) is matches


@for_each(
    ("text", "local"),
    [
        (f"{WEB}.resources.limits.cpu", "resources.limits.cpu"),
        ("spec.jobTemplate.spec.template.spec.dnsPolicy", "dnsPolicy"),
        ("spec.tasks[0].containers[a].image", "tasks[0].containers[a].image"),
        ("spec", "spec"),
    ],
)
def test_a_local_path_leaves_out_only_what_all_pods_have(text, local):
    assert str(path(text).local) == local


@for_each(
    ("text", "before", "after", "expected"),
    [
        (f"{WEB}.image", "web", "web:2", True),
        ("spec.imageName", "postgres:16", "postgres:17", True),
        ("spec.runtime", "postgres:16", "other.example/postgres", True),
        ("spec.volumes[model].image.reference", None, "model", True),
        ("data.image", "example/web:1", "example/web:2", False),
        (f"{WEB}.env[DB].value", "example/db:1", "example/db:2", False),
        ("spec.endpoint", "db:5432", "standby:5432", False),
        ("spec.tolerations[0].key", "example.com/gpu", "example.com/spot", False),
    ],
)
def test_an_image_is_known_by_its_field_or_by_its_values(text, before, after, expected):
    assert is_image(path(text), before, after) is expected


@for_each(
    ("text", "before", "after", "expected"),
    [
        ("spec.imageName", "example/postgres:16", "example/postgres:17", False),
        ("spec.imageName", "example/postgres:16", "other.example/postgres:16", True),
        ("spec.image", None, "other.example/postgres:16", True),
        ("spec.values.image.registry", "localhost:5000", "localhost:5001", True),
    ],
)
def test_only_a_new_version_of_an_image_keeps_its_repository(text, before, after, expected):
    assert may_choose_repository(path(text), before, after) is expected


@for_each(
    ("kind", "version", "expected"),
    [
        ("HorizontalPodAutoscaler", "autoscaling/v1", False),
        ("Deployment", None, False),
        ("Service", "serving.knative.dev/v1", True),
        ("Widget", "apps/v1", True),
    ],
)
def test_the_group_of_a_kind_makes_it_custom_and_not_its_version(kind, version, expected):
    assert is_custom(kind, version) is expected


@for_each(
    ("stored", "key"),
    [
        ("Deployment shop/web", ObjectKey("shop", "Deployment", "web")),
        ("Node node-1", ObjectKey("", "Node", "node-1")),
    ],
)
def test_an_object_is_a_key_in_memory_and_text_in_a_status(stored, key):
    entry = Affected.model_validate({"name": stored, "how": "Spec"})
    assert (entry.name, entry.to_json()["name"]) == (key, stored)
