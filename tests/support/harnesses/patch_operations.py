"""What a patch operation changes in a workload, without an API server."""

import copy
import json
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.bases.pod_template import template_path
from countersign.operations.model.operation import Operation
from countersign.operations.reverse.restoring import restored
from countersign.operations.reverse.reverse_patch import reverse_of
from tests.support.fakes.api_server.patches import patched
from tests.support.objects.builders import workload
from tests.support.virtual_time import START


def asked(type_: str, kind: str = "Deployment", **parameters: Any) -> Operation:
    """An operation on ``web``, its parameters as in YAML."""
    target = {"kind": str(kind), "name": "web", "namespace": "shop"}
    return Operation.model_validate({"type": type_, "target": target, **parameters})


def templated(
    *containers: JsonObject, kind: str = "Deployment", init: tuple[JsonObject, ...] = ()
) -> JsonObject:
    """A workload (or Pod, or CronJob) with these containers."""
    spec: JsonObject = {"containers": [copy.deepcopy(each) for each in containers]}
    if init:
        spec["initContainers"] = [copy.deepcopy(each) for each in init]
    inner: JsonObject = {"spec": spec}
    live = workload(kind if kind in TEMPLATED else "Deployment") | {"kind": str(kind)}
    for key in reversed(template_path(kind)):
        inner = {key: inner}
    live["spec"] = {**live["spec"], **inner["spec"]} if kind in TEMPLATED else inner["spec"]
    return copy.deepcopy(live)


TEMPLATED = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet")


def containers(live: JsonObject) -> dict[str, JsonObject]:
    """Every container by its name."""
    spec = live
    for key in (*template_path(live["kind"]), "spec"):
        spec = spec[key]
    every = [*spec["containers"], *spec.get("initContainers", [])]
    return {each["name"]: each for each in every}


def done(of: PatchOperation, live: JsonObject) -> JsonObject:
    """The object after the operation's patch."""
    return patched(live, of.patch(live, START), of.form)


def undo_of(of: PatchOperation, live: JsonObject) -> Operation | None:
    """The undo that a plan has."""
    return of.undo(live) or reverse_of(of, live, done(of, live))


def undone(of: PatchOperation, live: JsonObject) -> JsonObject:
    """The object after the patch and after its undo, which is read as if a user had pasted it."""
    back = undo_of(of, live)
    assert back is not None
    after, back = done(of, live), Operation.model_validate(back.to_json())
    if back.type == "Patch" and back.edits:
        return restored(after, back.edits)
    if back.type == "Patch":
        return patched(after, json.loads(back.parameters.patch), back.form())
    assert back.type == of.type
    back.check(after)
    return done(back, after)


def changes_of(of: PatchOperation, live: JsonObject) -> list[tuple[str, Any, Any]]:
    """The changes, without the path to the list of containers."""
    prefix = ".".join((*template_path(live["kind"]), "spec", ""))
    return [
        (change.field.removeprefix(prefix), change.before, change.after)
        for change in of.changes(live)
    ]
