"""A workload with a history, for rollbacks."""

from typing import Any

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.operations.model.operation import Operation
from countersign.operations.model.plan_step import PlanStep
from tests.support.fakes.api_server.patches import copied
from tests.support.harnesses.operation import OperationHarness, pod
from tests.support.harnesses.patch_operations import asked
from tests.support.objects.builders import TARGET_UID, workload

LABELS = {"app": "web"}
KINDS = ("Deployment", "StatefulSet", "DaemonSet")
NUMBER = "deployment.kubernetes.io/revision"


def rolling_back(kind: str, revision: int | None = None) -> Operation:
    parameters = {} if revision is None else {"rollbackRollout": {"revision": revision}}
    return asked("RollbackRollout", kind, **parameters)


def template(image: str, **env: str) -> JsonObject:
    container: JsonObject = {"name": "main", "image": image}
    if env:
        container["env"] = [{"name": name, "value": value} for name, value in env.items()]
    return {"metadata": {"labels": dict(LABELS)}, "spec": {"containers": [container]}}


def keeper(
    kind: str, number: int, of: JsonObject, owner: str = TARGET_UID, **annotations: str
) -> JsonObject:
    """The object that keeps a revision, as the kind's controller makes it."""
    hashed, name = copied(of), f"web-{number}"
    owners = [{"kind": str(kind), "name": "web", "uid": owner, "controller": True}]
    metadata = {"name": name, "labels": dict(LABELS), "ownerReferences": owners}
    if kind == "Deployment":
        hashed["metadata"]["labels"]["pod-template-hash"] = f"hash{number}"
        metadata |= {"annotations": {NUMBER: str(number), **annotations}}
        return {"kind": "ReplicaSet", "metadata": metadata, "spec": {"template": hashed}}
    data = {"spec": {"template": {**hashed, "$patch": "replace"}}}
    return {"kind": "ControllerRevision", "metadata": metadata, "revision": number, "data": data}


class RolloutHistory(OperationHarness):
    """A workload whose templates were those, the last of which is in use."""

    def __init__(self, kind: str, *templates: JsonObject, **live: Any) -> None:
        self.kind = kind
        super().__init__(
            rolling_back(kind),
            workload(kind, selector={"matchLabels": LABELS}, template=templates[-1], **live),
        )
        self.keepers = [self.keep(number, of) for number, of in enumerate(templates, 1)]

    def keep(self, number: int, of: JsonObject, **more: str) -> ObjectPath:
        return self.cluster.put(keeper(self.kind, number, of, **more))

    @property
    def image(self) -> str:
        return str(self.live["spec"]["template"]["spec"]["containers"][0]["image"])

    async def plan_to(self, revision: int) -> PlanStep:
        return await self.plan(rolling_back(self.kind, revision))

    def renumber(self, old: int, new: int) -> None:
        """What the controller does once the template of ``old`` is in use again."""

        def change(keeper: JsonObject) -> None:
            if self.kind == "Deployment":
                keeper["metadata"]["annotations"][NUMBER] = str(new)
            else:
                keeper["revision"] = new

        self.cluster.change(self.keepers[old - 1], change)


THREE = (template("web:1"), template("web:2"), template("web:3"))


def replica(ordinal: int, revision: str, *, ready: bool = False, owner: str = "db") -> JsonObject:
    by = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": owner, "uid": "1"}
    labels = {"app": "db", "controller-revision-hash": revision}
    made = pod(f"{owner}-{ordinal}", owner={**by, "controller": True}, labels=labels)
    made["status"]["conditions"] = [{"type": "Ready", "status": str(ready)}]
    return made
