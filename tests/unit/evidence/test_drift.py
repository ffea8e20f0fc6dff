"""Whether a live object still has the UID and the values of a plan."""

from copy import deepcopy

import pytest

from countersign.cluster.interface import JsonObject
from countersign.evidence.changes.drift import UID, Drift, drift
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from tests.support.harnesses.operation import OperationHarness, node, pod
from tests.support.objects.builders import workload

WEB = {"kind": "Deployment", "name": "web", "namespace": "shop"}
NODE = {"kind": "Node", "name": "node-1"}
IMAGE = "spec.template.spec.containers[web].image"


def patch(text: str, target: JsonObject = WEB) -> JsonObject:
    return {"type": "Patch", "target": target, "patch": {"type": "merge", "patch": text}}


SET_IMAGE = {"type": "SetImage", "setImage": {"images": [{"container": "web", "image": "web:2"}]}}
OPERATIONS: dict[str, JsonObject] = {
    "restart": {"type": "RestartRollout"},
    "scale": {"type": "Scale", "scale": {"replicas": 5}},
    "image": SET_IMAGE,
    "resources": {"type": "SetResources", "setResources": {"limits": {"memory": "1024Mi"}}},
    "pause": {"type": "PauseRollout"},
    "cordon": {"type": "CordonNode", "target": NODE},
    "number": patch('{"spec": {"replicas": 5}}'),
    "number as text": patch('{"metadata": {"labels": {"example.com/tier": "3"}}}'),
    "odd key": patch('{"spec": {"template": {"metadata": {"annotations": {"a b]": "c"}}}}}'),
    "list without names": patch('{"spec": {"template": {"spec": {"tolerations": [{"key":"a"}]}}}}'),
    "removal": patch('{"spec": {"minReadySeconds": null}}'),
}


async def executed(
    given: JsonObject, *others: JsonObject
) -> tuple[PlanStep, JsonObject, JsonObject]:
    """The step, and its target before and after it."""
    operation = Operation.model_validate({"target": WEB} | given)
    containers = [{"name": "web", "image": "web:1"}]
    web = workload(template={"spec": {"containers": containers}}, minReadySeconds=5)
    harness = OperationHarness(operation, node() if operation.one.kind == "Node" else web, *others)
    step, before = await harness.plan(), deepcopy(harness.live)
    await harness.execute(step)
    return step, before, deepcopy(harness.live)


@pytest.mark.parametrize("name", OPERATIONS)
async def test_a_change_has_no_drift_until_it_is_reverted(name: str) -> None:
    step, before, after = await executed(OPERATIONS[name])
    assert drift(step, after) == drift(step, after, after) == ()
    reverted = (Drift(step.changes[0].path, "reverted"),)
    assert drift(step, before) == drift(step, before, after) == reverted


async def test_a_third_value_is_not_a_revert_and_other_fields_do_not_matter() -> None:
    step, _, live = await executed(SET_IMAGE)
    live["spec"]["replicas"] = 9
    assert drift(step, live) == ()
    live["spec"]["template"]["spec"]["containers"][0]["image"] = "web:3"
    assert drift(step, live) == (Drift(FieldPath.parse(IMAGE), "changed"),)
    live["spec"]["template"]["spec"]["containers"][0]["name"] = "other"
    assert drift(step, live) == (Drift(FieldPath.parse(IMAGE), "changed"),)


async def test_a_value_that_admission_has_rewritten_is_not_drift() -> None:
    step, before, written = await executed(SET_IMAGE)
    written["spec"]["template"]["spec"]["containers"][0]["image"] = "mirror/web:2"
    assert drift(step, written, written) == ()
    assert [str(each.path) for each in drift(step, before, written)] == [IMAGE]


async def test_a_later_restart_is_not_drift() -> None:
    step, _, live = await executed(OPERATIONS["restart"])
    annotations = live["spec"]["template"]["metadata"]["annotations"]
    annotations["kubectl.kubernetes.io/restartedAt"] = "2040-01-01T00:00:00Z"
    assert drift(step, live) == ()


async def test_another_object_of_the_same_name_is_a_replacement() -> None:
    step, _, live = await executed(SET_IMAGE)
    live["metadata"]["uid"] = "another"
    assert drift(step, live) == (Drift(UID, "replaced"),)


async def test_a_hidden_old_value_is_not_known_to_be_back() -> None:
    settings = {"kind": "ConfigMap", "name": "settings", "namespace": "shop"}
    metadata = {"name": "settings", "namespace": "shop"}
    live = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"a": "old"}}
    step, before, after = await executed(patch('{"data": {"a": "new"}}', settings), live)
    assert drift(step, after) == ()
    assert drift(step, before) == (Drift(FieldPath.parse("data.a"), "changed"),)


async def test_a_deletion_has_no_drift() -> None:
    target = {"kind": "Pod", "name": "web-abc-1", "namespace": "shop"}
    operation = Operation.model_validate({"type": "DeletePod", "target": target})
    assert drift(await OperationHarness(operation, pod()).plan(), pod(uid="another")) == ()
