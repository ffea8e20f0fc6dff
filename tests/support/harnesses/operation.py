"""One operation on a fake API server, taken through plan and execution; and the objects for it."""

import json
from dataclasses import replace
from typing import Any

from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.operations.impact.assessment import Assessment, Assessor
from countersign.operations.model.change import Change
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.operation import OPERATIONS, Draft, Operation, Polled
from countersign.operations.model.outcome import Outcome, Progress, StepContext, Trace
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.patch import Patch, PatchParameters
from tests.support.fakes.api_server import EXECUTOR, FakeApiServer
from tests.support.objects.builders import UID, workload
from tests.support.virtual_time import START, FakeClock

STAMPED = StepContext(UID, START)
CONTROLLER = {
    "apiVersion": "apps/v1",
    "kind": "ReplicaSet",
    "name": "web-abc",
    "uid": "rs-1",
    "controller": True,
}


class OperationHarness:
    """A cluster and one operation, taken through plan and execution."""

    def __init__(self, of: Operation, *live: JsonObject, clock: FakeClock | None = None) -> None:
        self.cluster = FakeApiServer()
        for each in live:
            self.path = self.cluster.put(each)
        self.api = self.cluster.acting_as(EXECUTOR)
        self.clock = clock or FakeClock()
        self.of = of

    @property
    def live(self) -> JsonObject:
        """The last of the objects that it began with."""
        return self.cluster.objects[self.path]

    async def plan(self, operation: Operation | None = None) -> PlanStep:
        """Plan it; the requests for that are forgotten."""
        operation = operation or self.of
        draft = await operation.plan(self.api)
        self.cluster.calls.clear()
        self.cluster.bodies.clear()
        self.cluster.journal.clear()
        return PlanStep.of(operation, draft)

    async def execute(self, step: PlanStep, context: StepContext = STAMPED) -> Outcome:
        aged = replace(context, age=self.clock.now() - context.approved_at)
        return await step.operation.execute(self.api, step.planned, aged)

    async def trace(self, step: PlanStep, context: StepContext = STAMPED) -> Trace:
        return await step.operation.trace(self.api, step.planned, context)

    async def poll(
        self, step: PlanStep, outcome: Outcome, context: StepContext = STAMPED
    ) -> Progress:
        assert isinstance(step.operation, Polled)
        return await step.operation.poll(self.api, step.planned, outcome, context)

    def effects(self) -> int:
        """How often the cluster was changed by the executor."""
        return self.cluster.journal.count("effect")


def on(type_: str, kind: str, name: str, namespace: str | None = "shop", **given: Any) -> Operation:
    """An operation on one object."""
    target = Target(kind=kind, name=name, namespace=namespace)
    return OPERATIONS[type_](target=target, **given)


def pod(
    name: str = "web-abc-1",
    *,
    owner: JsonObject | None = CONTROLLER,
    phase: str = "Running",
    node: str = "node-1",
    labels: dict[str, str] | None = None,
    empty_dir: bool = False,
    **metadata: Any,
) -> JsonObject:
    """A pod with one container that runs."""
    state: JsonObject = {"running": {}} if phase == "Running" else {"terminated": {}}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "name": name,
            "namespace": "shop",
            "labels": {"app": "web"} if labels is None else labels,
            "ownerReferences": [owner] if owner else [],
            **metadata,
        },
        "spec": {
            "nodeName": node,
            "containers": [{"name": "main", "image": "web:1"}],
            "volumes": [{"name": "tmp", "emptyDir": {}}] if empty_dir else [],
        },
        "status": {
            "phase": phase,
            "containerStatuses": [{"name": "main", "state": state}],
        },
    }


def budget(name: str = "web", *, allowed: int = 0, **labels: str) -> JsonObject:
    """A PodDisruptionBudget."""
    return {
        "apiVersion": "policy/v1",
        "kind": "PodDisruptionBudget",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {"selector": {"matchLabels": labels or {"app": "web"}}},
        "status": {"disruptionsAllowed": allowed},
    }


def node(name: str = "node-1", *, cordoned: bool = False) -> JsonObject:
    """A node."""
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "annotations": {}},
        "spec": {"unschedulable": True} if cordoned else {},
        "status": {},
    }


def recreated(path: ObjectPath, cluster: FakeApiServer) -> None:
    """Delete and recreate an object as another client."""
    live = cluster.objects[path]
    cluster.vanish(path)
    live["metadata"] = {**live["metadata"], "uid": "another-uid"}
    cluster.put(live)


def cron_job(name: str = "backup", job: JsonObject | None = None, **spec: Any) -> JsonObject:
    """A CronJob for the fake API server; ``job`` and ``spec`` add to its Job's spec and to its own."""
    container = {"name": "main", "image": "backup:1", "command": ["backup", "--all shops"]}
    template = {"spec": {"restartPolicy": "Never", "containers": [container]}}
    return {
        "apiVersion": "batch/v1",
        "kind": "CronJob",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {
            "schedule": "0 3 * * *",
            "jobTemplate": {
                "metadata": {"labels": {"app": "backup"}, "annotations": {"a": "b"}},
                "spec": {"backoffLimit": 0, "template": template, **(job or {})},
            },
            **spec,
        },
    }


WEB = Target(kind="Deployment", name="web", namespace="shop")
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def patch(value: Any, form: Any = "merge", target: Target = WEB) -> Operation:
    text = value if isinstance(value, str) else json.dumps(value)
    return Patch(target=target, parameters=PatchParameters(type=form, patch=text))


def secret_target() -> Target:
    return Target(kind="Secret", name="s", namespace="shop")


REPLICAS = patch({"spec": {"replicas": 5}})


class PatchHarness(OperationHarness):
    """One object, and patches of it."""

    def __init__(self, live: JsonObject | None = None) -> None:
        super().__init__(REPLICAS, live or workload())

    def scaled(self, replicas: int) -> None:
        self.cluster.change(self.path, lambda live: live["spec"].update(replicas=replicas))


def changes_of(step: PlanStep) -> list[tuple[str, str | None, str | None]]:
    return [(each.field, each.before, each.after) for each in step.changes]


def assess(
    operation: Operation,
    live: JsonObject | None = None,
    radius: MeasuredRadius | None = None,
    after: JsonObject | None = None,
    changes: tuple[Change, ...] = (),
) -> Assessment:
    """The risk of an operation on one object, without a cluster."""
    target = ObjectReference(api_version="v1", kind=operation.one.kind, name="x")
    draft = Draft(target, changes, "", live, after=after)
    return Assessor(radius or MeasuredRadius()).assess([(operation, draft)])
