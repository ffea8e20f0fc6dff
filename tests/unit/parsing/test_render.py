"""Operations as the commands that users would write for them."""

import shlex

from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection
from countersign.parsing.render import render
from tests.support.for_each import for_each

POD = {"kind": "Pod", "name": "web-0"}


@for_each(
    ("operation", "command"),
    [
        (
            {
                "type": "Exec",
                "target": POD,
                "exec": {"command": ["sh", "-c", "echo 'a b' | wc; $X"]},
            },
            "kubectl exec web-0 -- sh -c \"echo 'a b' | wc; \\$X\"",
        ),
        (
            {
                "type": "Annotate",
                "target": POD,
                "annotate": {"set": {"a.io/b": "x;\ny"}, "remove": ["c"]},
            },
            "kubectl annotate pod/web-0 'a.io/b=x;\ny' c-",
        ),
        (
            {
                "type": "Scale",
                "target": {"kind": "Deployment", "name": "web"},
                "scale": {"replicas": 0},
            },
            "kubectl scale deployment/web --replicas=0",
        ),
        (
            {
                "type": "DeletePod",
                "target": {"kind": "Pod", "selector": "app in (a, b)", "namespace": "shop"},
            },
            "kubectl delete pod '--selector=app in (a, b)' --namespace=shop",
        ),
        (
            {
                "type": "DeleteResource",
                "targets": [
                    {"kind": "ClusterRole", "name": "a"},
                    {"kind": "Role", "name": "b", "namespace": "shop"},
                ],
            },
            "kubectl delete clusterrole/a role/b --namespace=shop",
        ),
        (
            {
                "type": "CordonNode",
                "targets": [{"kind": "Node", "name": "pod"}, {"kind": "Node", "name": "a"}],
            },
            "kubectl cordon node/pod node/a",
        ),
    ],
)
def test_every_word_is_quoted_for_a_shell(operation, command):
    typed = Operation.model_validate(operation)
    assert render(typed) == command
    assert parse(command) == typed


def test_an_apply_is_rendered_as_a_comment():
    rendered = render(
        Operation.model_validate(
            {"type": "Apply", "apply": {"manifest": "kind: Secret\ndata: {a: b}"}}
        )
    )
    assert rendered.startswith("#")
    assert "data" not in rendered
    assert isinstance(parse(rendered), Rejection)


def test_objects_in_several_namespaces_are_several_commands():
    operation = Operation.model_validate(
        {"type": "DeletePod", "targets": [POD | {"namespace": "a"}, POD | {"namespace": "b"}]}
    )
    rendered = render(operation)
    assert rendered == (
        "kubectl delete pod/web-0 --namespace=a; kubectl delete pod/web-0 --namespace=b"
    )
    assert isinstance(parse(rendered), Rejection)


@for_each("of", OPERATIONS.values())
def test_every_type_has_a_text(of):
    kind, _, group = (of.kinds or ("Deployment",))[0].partition(".")
    target = Target(kind=kind, name="x", api_version=f"{group}/v1" if group else None)
    given = {"target": target} if of.needs_target else {}
    operation = of.model_validate({**given, of.field(): of.example})
    assert shlex.split(render(operation))
