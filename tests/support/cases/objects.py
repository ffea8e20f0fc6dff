"""Cases: label, annotate, patch, apply and delete objects of any kind."""

import json
from typing import Any

from tests.support.cases.case import Case
from tests.support.cases.rollouts import IMAGE, image_is, new_image
from tests.support.cluster.team import EXECUTOR, JsonObject, Team
from tests.support.objects.workloads import config_map, widget, workload

_SETTINGS = {"kind": "ConfigMap", "name": "settings"}
_RIGHTS = "rbac.authorization.k8s.io"


def _patch(target: JsonObject, form: str, body: Any) -> JsonObject:
    return {"type": "Patch", "target": target, "patch": {"type": form, "patch": json.dumps(body)}}


def manifest(*objects: JsonObject) -> str:
    """Several documents, as users write them."""
    return "---\n".join(json.dumps(body) + "\n" for body in objects)


def apply(*objects: JsonObject, **parameters: Any) -> JsonObject:
    """The typed operation that applies these objects."""
    return {"type": "Apply", "apply": {"manifest": manifest(*objects), **parameters}}


def _labelled(**labels: str) -> JsonObject:
    body = config_map()
    body["metadata"]["labels"] = labels
    return body


def _applied_with_kubectl(body: JsonObject) -> JsonObject:
    annotations = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(body)}
    return {**body, "metadata": {**body["metadata"], "annotations": annotations}}


def _right_to_widgets(team: Team) -> tuple[JsonObject, ...]:
    """None of our ClusterRoles gives it."""
    rule = {
        "apiGroups": ["shop.example.com"],
        "resources": ["widgets"],
        "verbs": ["get", "list", "watch", "create", "patch", "delete"],
    }
    about = {"apiVersion": f"{_RIGHTS}/v1", "metadata": {"name": "widgets"}}
    role = {**about, "kind": "Role", "rules": [rule]}
    binding = {
        **about,
        "kind": "RoleBinding",
        "roleRef": {"apiGroup": _RIGHTS, "kind": "Role", "name": "widgets"},
        "subjects": [{"kind": "ServiceAccount", "name": EXECUTOR, "namespace": team.namespace}],
    }
    return (role, binding)


_MARKS = (
    Case(
        name="label-Deployment",
        operation={
            "type": "Label",
            "target": {"kind": "Deployment", "name": "label"},
            "label": {"set": {"tier": "web"}},
        },
        text="kubectl label deployment/label tier=web",
        risk="low",
        objects=lambda team: (workload("Deployment", "label"),),
        changes=(("metadata.labels[tier]", None, "web"),),
        done=lambda live: live["metadata"]["labels"] == {"app": "label", "tier": "web"},
        undo="Label",
        later_change=("merge", {"metadata": {"labels": {"tier": "web"}}}),
    ),
    Case(
        name="relabel-ConfigMap",
        operation={
            "type": "Label",
            "target": _SETTINGS,
            "label": {"set": {"tier": "db"}, "remove": ["old"], "overwrite": True},
        },
        text="kubectl label configmap settings tier=db old- --overwrite",
        risk="low",
        objects=lambda team: (_labelled(tier="web", old="yes"),),
        changes=(("metadata.labels[tier]", "web", "db"), ("metadata.labels[old]", "yes", None)),
        done=lambda live: live["metadata"]["labels"] == {"tier": "db"},
        undo="Label",
        later_change=("merge", {"metadata": {"labels": {"tier": "cache"}}}),
    ),
    Case(
        name="annotate-ConfigMap",
        operation={
            "type": "Annotate",
            "target": {"kind": "ConfigMap", "name": "annotate"},
            "annotate": {"set": {"example.com/note": "looked at, 看过了"}},
        },
        text="kubectl annotate configmap annotate 'example.com/note=looked at, 看过了'",
        risk="low",
        objects=lambda team: (config_map("annotate"),),
        changes=(("metadata.annotations[example.com/note]", None, "looked at, 看过了"),),
        done=lambda live: (
            live["metadata"]["annotations"]["example.com/note"] == "looked at, 看过了"
        ),
        undo="Annotate",
        later_change=(
            "merge",
            {"metadata": {"annotations": {"example.com/note": "looked at, 看过了"}}},
        ),
    ),
)

_PATCHES = (
    Case(
        name="patch-merge-ConfigMap",
        operation=_patch(
            {"kind": "ConfigMap", "name": "patch"}, "merge", {"data": {"colour": "blue"}}
        ),
        text="kubectl patch configmap patch --type=merge -p "
        f"'{json.dumps({'data': {'colour': 'blue'}})}'",
        risk="medium",
        objects=lambda team: (config_map("patch"),),
        changes=(),  # The old value is hidden.
        done=lambda live: live["data"] == {"colour": "blue"},
        later_change=("merge", {"data": {"colour": "green"}}),
    ),
    Case(
        name="patch-strategic-Deployment",
        operation=_patch(
            {"kind": "Deployment", "name": "web"}, "strategic", new_image("example/web:2")
        ),
        text=f"kubectl patch deployment web -p '{json.dumps(new_image('example/web:2'))}'",
        risk="medium",
        objects=lambda team: (workload("Deployment"),),
        changes=((IMAGE, "example/web:1", "example/web:2"),),
        done=image_is("example/web:2"),
        undo="Patch",
        later_change=("strategic", new_image("example/web:3")),
    ),
    Case(
        name="patch-json-Deployment",
        operation=_patch(
            {"kind": "Deployment", "name": "web"},
            "json",
            [{"op": "replace", "path": "/spec/replicas", "value": 2}],
        ),
        text="kubectl patch deployment web --type=json -p "
        f"'{json.dumps([{'op': 'replace', 'path': '/spec/replicas', 'value': 2}])}'",
        risk="medium",
        objects=lambda team: (workload("Deployment"),),
        changes=(("spec.replicas", "1", "2"),),
        done=lambda live: live["spec"]["replicas"] == 2,
        undo="Patch",
        later_change=("merge", {"spec": {"replicas": 3}}),
    ),
    Case(
        name="patch-merge-Widget",
        operation=_patch(
            {"apiVersion": "shop.example.com/v1", "kind": "Widget", "name": "one"},
            "merge",
            {"spec": {"size": 2}},
        ),
        text=None,
        risk="high",
        rights=_right_to_widgets,
        objects=lambda team: (widget(),),
        changes=(("spec.size", "1", "2"),),
        done=lambda live: live["spec"]["size"] == 2,
        measurable=False,
        undo="Patch",
        later_change=("merge", {"spec": {"size": 3}}),
    ),
)

_APPLIES = (
    Case(
        name="apply-new-ConfigMap",
        operation=apply(config_map("fresh", colour="blue")),
        text=None,
        risk="medium",
        objects=lambda team: (),
        changes=(("data.colour", None, "blue"),),
        done=lambda live: live["data"] == {"colour": "blue"},
        shown=("ConfigMap", "fresh"),
        undo="DeleteResource",
    ),
    Case(
        name="apply-existing-ConfigMap",
        operation=apply(config_map("settings", size="big")),
        text=None,
        risk="medium",
        objects=lambda team: (config_map(),),
        changes=(("data.size", None, "big"),),
        done=lambda live: live["data"] == {"colour": "red", "size": "big"},
        shown=("ConfigMap", "settings"),
        undo="Patch",
        # Not data.size itself: another manager would then own it, which causes a conflict.
        later_change="replaced",
    ),
    Case(
        name="apply-client-side-ConfigMap",
        operation=apply(config_map("applied", size="big"), clientSide=True),
        text=None,
        risk="medium",
        objects=lambda team: (_applied_with_kubectl(config_map("applied")),),
        changes=(("data.size", None, "big"),),
        done=lambda live: live["data"] == {"size": "big"},
        shown=("ConfigMap", "applied"),
        later_change=("merge", {"data": {"size": "small"}}),
    ),
)

_DELETIONS = (
    Case(
        name="delete-ConfigMap",
        operation={"type": "DeleteResource", "target": {"kind": "ConfigMap", "name": "delete"}},
        text="kubectl delete configmap delete",
        risk="high",
        objects=lambda team: (config_map("delete"),),
        changes=(),
        done=None,
        gone="Succeeded",
    ),
    Case(
        name="delete-Deployment",
        operation={
            "type": "DeleteResource",
            "target": {"kind": "Deployment", "name": "web"},
            "deleteResource": {"cascade": "orphan"},
        },
        text="kubectl delete deployment web --cascade=orphan",
        risk="high",
        objects=lambda team: (workload("Deployment"),),
        changes=(),
        done=None,
        gone="Succeeded",
    ),
)

CASES = (*_MARKS, *_PATCHES, *_APPLIES, *_DELETIONS)
