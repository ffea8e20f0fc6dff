"""Planning finds the workload for a name, and the pod for a workload."""

from countersign.api.phase import Phase
from countersign.cluster.interface import JsonObject
from tests.support.fakes.api_server import forbidden, unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import policy, under, workload

LABELS = {"app": "web"}
EARLY, LATE = "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z"


def pod(
    name: str, *, ready: str = EARLY, restarts: int = 0, phase: str = "Running", **metadata: object
) -> JsonObject:
    """A pod of ``web`` that has been ready since a time; not ready if that is empty."""
    container = {"name": "app", "restartCount": restarts, "state": {"running": {}}}
    is_ready = {"type": "Ready", "status": str(bool(ready)), "lastTransitionTime": ready or EARLY}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "shop", "labels": LABELS, **metadata},
        "spec": {"containers": [{"name": "app"}]},
        "status": {"phase": phase, "conditions": [is_ready], "containerStatuses": [container]},
    }


def service(**spec: object) -> JsonObject:
    metadata = {"name": "web", "namespace": "shop"}
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}


def proposed(action: str, *objects: JsonObject) -> ReconcilerHarness:
    harness = ReconcilerHarness(action=action)
    for each in (workload(selector={"matchLabels": LABELS}), *objects):
        harness.cluster.put(each)
    return harness


async def target(harness: ReconcilerHarness) -> str:
    await harness.reconcile()
    plan = harness.request.status.plan
    assert plan is not None, harness.message
    [step] = plan.steps
    assert step.operation.one.described == step.described
    return step.described


@for_each(
    "worse",
    [
        pod("web-a", ready=""),
        pod("web-a", ready=LATE),
        pod("web-a", restarts=3),
        pod("web-a", phase="Succeeded"),
        pod("web-a", deletionTimestamp=LATE),
        pod("web-a", labels={"app": "db"}),
    ],
)
async def test_a_command_runs_in_the_best_pod_of_a_workload(worse: JsonObject) -> None:
    harness = proposed("kubectl exec deploy/web -- date", worse, pod("web-b"))
    assert await target(harness) == "Pod shop/web-b"


async def test_a_service_stands_for_a_pod_only_if_it_has_a_selector() -> None:
    action = "kubectl exec svc/web -- date"
    harness = proposed(action, service(selector=LABELS), pod("web-a"))
    assert await target(harness) == "Pod shop/web-a"
    harness = proposed(action, service(), pod("web-a"))
    await harness.reconcile()
    assert harness.condition("Planned") == "False/TargetNotFound"


@for_each(
    ("action", "match"),
    [
        ("kubectl exec deploy/web -- date", {"targetKinds": ["Pod"], "targetNames": ["web-a"]}),
        ("restart web", {"targetKinds": ["Deployment"], "targetNames": ["web"]}),
    ],
)
async def test_policies_apply_to_the_object_that_was_found(action: str, match: JsonObject) -> None:
    harness = proposed(action, pod("web-a"))
    harness.policies.circumstances = under(policy(match=match, signatures=4))
    await harness.reconcile()
    assert [each.count for each in harness.request.status.missing_signatures] == [4]


async def test_a_name_means_the_only_workload_that_has_it() -> None:
    harness = proposed("restart db", workload("StatefulSet", "db"))
    assert await target(harness) == "StatefulSet shop/db"


@for_each(
    ("action", "reason", "words"),
    [
        ("restart api", "TargetNotFound", "no workload named api"),
        ("restart web", "Invalid", "deployment/web, daemonset/web"),
        ("scale web to 2", "Invalid", "deployment/web, daemonset/web"),
        ("scale logs to 2", "Unsupported", "DaemonSet shop/logs"),
        ("kubectl exec deploy/api -- date", "TargetNotFound", "Deployment shop/api"),
        ("kubectl exec deploy/web -- date", "TargetNotFound", "no running pod"),
    ],
)
async def test_nothing_is_guessed(action: str, reason: str, words: str) -> None:
    harness = proposed(action, workload("DaemonSet"), workload("DaemonSet", "logs"))
    await harness.reconcile()
    assert harness.condition("Planned") == f"False/{reason}"
    assert words in harness.message


async def test_a_kind_that_cannot_be_read_does_not_count_as_absent() -> None:
    harness = proposed("restart web")
    harness.cluster.faults["get"].extend([None, forbidden()])
    await harness.reconcile()
    assert harness.condition("Planned") == "False/Forbidden"

    harness = proposed("restart web")
    harness.cluster.faults["get"].extend([None, unavailable()])
    await harness.reconcile()
    assert (harness.phase, harness.request.status.plan) == (Phase.PENDING, None)
