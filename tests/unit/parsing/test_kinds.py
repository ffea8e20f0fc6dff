"""Kinds of objects as users write them."""

from countersign.cluster.kinds import BUILT_IN
from countersign.operations.model.operation import Operation
from countersign.parsing import parse
from countersign.parsing.kinds import Kind, find_kind, may_name_kind, render_kind
from countersign.parsing.rejection import Rejection
from tests.support.for_each import for_each


@for_each("resource", BUILT_IN)
def test_every_kind_of_kubernetes_own_is_known_by_all_its_names(resource):
    group = f".{resource.group}" if resource.group else ""
    version = f".{resource.api_version.rpartition('/')[2]}{group}" if group else ""
    for name in (resource.kind, resource.kind.lower(), resource.plural, *resource.names):
        for suffix in {"", group, version}:
            assert find_kind(name + suffix) == Kind(resource.kind), name + suffix


@for_each(
    ("word", "kind", "api_version"),
    [
        ("vmrules", "vmrules", None),
        ("VirtualService", "VirtualService", None),
        ("vs", "vs", None),
        ("certificates.cert-manager.io", "certificates.cert-manager.io", None),
        ("certificates.v1.cert-manager.io", "certificates", "cert-manager.io/v1"),
        ("nodes.longhorn.io", "nodes.longhorn.io", None),
        ("Deployment.v1.example.com", "Deployment", "example.com/v1"),
    ],
)
def test_custom_kinds_are_kept_as_written(word, kind, api_version):
    outcome = parse(f"kubectl delete {word} x")
    assert isinstance(outcome, Operation), outcome
    assert (outcome.one.kind, outcome.one.api_version) == (kind, api_version)


@for_each(
    "word",
    ["all", "web-0", "deployments.v2.apps", "de ploy", "ｐods", "pods.v2", "a.b_c", "x" * 64],
)
def test_invalid_names_of_kinds_are_rejected(word):
    assert isinstance(parse(f"kubectl delete '{word}' x"), Rejection)


@for_each(
    "text",
    [
        "kubectl rollout restart Deployment.v1.example.com/web",
        "kubectl rollout restart crontabs/web",
        "kubectl cordon nodes.longhorn.io/worker-1",
        "kubectl taint nodes.longhorn.io worker-1 a=b:NoSchedule",
        "kubectl create job a --from=cronjobs.v1.example.com/tidy",
    ],
)
def test_operations_on_built_in_kinds_reject_custom_ones(text):
    assert isinstance(parse(text), Rejection)


def test_scale_works_on_custom_kinds_as_well():
    outcome = parse("kubectl scale crontabs/x --replicas=3")
    assert isinstance(outcome, Operation), outcome
    assert outcome.one.kind == "crontabs"


def test_only_built_in_cluster_scoped_kinds_lose_their_namespace():
    own = parse("kubectl delete node x -n shop")
    other = parse("kubectl delete nodes.longhorn.io x -n shop")
    assert isinstance(own, Operation)
    assert isinstance(other, Operation)
    assert (own.one.namespace, other.one.namespace) == (None, "shop")


@for_each(
    ("kind", "api_version", "word"),
    [
        ("Deployment", None, "deployment"),
        ("VMRule", None, "VMRule"),
        ("Backup", "velero.io/v1", "Backup.v1.velero.io"),
        ("crontabs", None, "crontabs"),
    ],
)
def test_rendered_kinds_are_unambiguous(kind, api_version, word):
    assert render_kind(kind, api_version) == word
    assert find_kind(word) == Kind(kind, api_version)


@for_each(
    ("word", "named"),
    [("vmrule", True), ("VMRules.operator.example.com", True), ("vm", False), ("vm/rule", False)],
)
def test_a_custom_kind_is_known_by_its_singular_and_plural(word, named):
    assert may_name_kind(word, "VMRule") == named
