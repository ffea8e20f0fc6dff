"""A request succeeds only if its target has the plan's UID and values, and its rollout has run."""

from collections.abc import Callable
from copy import deepcopy

import pytest

from countersign.api.phase import Phase
from countersign.cluster.interface import CommandResult, JsonObject
from countersign.operations.bases.stamp import STAMP
from countersign.schema.models import format_seconds
from tests.support.harnesses.operation import pod
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness, without_safeguards
from tests.support.objects.builders import UID, after, roll_out, workload
from tests.support.virtual_time import LoopClock, in_virtual_time

pytestmark = pytest.mark.usefixtures("form")
IMAGE = "kubectl set image deployment/web main=web:2"
RESTART = "kubectl rollout restart deployment/web"
PATCH = """kubectl patch deployment/web -p '{"spec": {"replicas": 5}}'"""
Edit = Callable[[JsonObject], None]


def managed(live: JsonObject, manager: str) -> None:
    fields = {"f:spec": {"f:replicas": {}}}
    live["metadata"]["managedFields"] = [{"manager": manager, "fieldsV1": fields}]


async def approved(action: str, *others: JsonObject, manager: str = "") -> ReconcilerHarness:
    harness = ReconcilerHarness(clock=LoopClock(), action=action)
    template = {"spec": {"containers": [{"name": "main", "image": "web:1"}]}}
    live = workload(template=template, selector={"matchLabels": {"app": "web"}})
    if manager:
        managed(live, manager)
    for each in (live, *others):
        harness.cluster.put(each)
    await harness.approve()
    return harness


def sets(manager: str = "", **spec: object) -> Edit:
    def edit(live: JsonObject) -> None:
        live["spec"] |= spec
        if manager:
            managed(live, manager)
        roll_out(live)

    return edit


@pytest.mark.parametrize("action", [IMAGE, RESTART, SCALE, PATCH])
@without_safeguards
@in_virtual_time
async def test_a_change_that_is_reverted_while_it_is_verified_is_a_failure(action: str) -> None:
    harness = await approved(action)
    harness.later(5, sets(**deepcopy(harness.cluster.objects[harness.path]["spec"])))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Degraded")
    assert "was changed back. Check the target" in harness.message


@pytest.mark.parametrize("action", [IMAGE, RESTART, SCALE, PATCH])
@without_safeguards
@in_virtual_time
async def test_a_stamp_without_the_planned_values_is_not_a_success(action: str) -> None:
    """An earlier process made the change and it was reverted, or a user wrote the stamp."""
    harness = await approved(action)
    stamp = UID if harness.form == "action" else f"{UID}.0"
    harness.cluster.change(
        harness.path, lambda live: live["metadata"].update(annotations={STAMP: stamp})
    )
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Degraded"
    assert "effect" not in harness.journal


def pause(live: JsonObject) -> None:
    live["spec"]["paused"] = True
    live["status"] |= {"observedGeneration": 9, "replicas": 4, "updatedReplicas": 1}


def recreate(live: JsonObject) -> None:
    live["metadata"]["uid"] = "another"
    roll_out(live)


LATER = {"spec": {"containers": [{"name": "main", "image": "web:3"}]}}


@pytest.mark.parametrize(
    ("action", "edit"),
    [
        (IMAGE, pause),
        (IMAGE, recreate),
        (IMAGE, sets(template=LATER)),
        (SCALE, sets(replicas=1)),
        (SCALE, sets("kube-controller-manager", replicas=3)),
    ],
    ids=["paused", "recreated", "later release", "scaled down", "autoscaler"],
)
@in_virtual_time
async def test_a_change_that_something_else_overtakes_is_superseded(
    action: str, edit: Edit
) -> None:
    harness = await approved(action)
    harness.later(5, edit)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.FAILED, "False/Superseded")


BOTH = """kubectl patch deployment/web -p '{"spec": {"replicas": 5, "minReadySeconds": 1}}'"""


@pytest.mark.parametrize(
    ("action", "replicas", "verified"),
    [(IMAGE, 7, "True/Done"), (BOTH, 3, "True/Done"), (SCALE, 7, None)],
)
@in_virtual_time
async def test_an_autoscaler_does_not_fail_a_good_change(
    action: str, replicas: int, verified: str | None
) -> None:
    harness = await approved(action)
    harness.later(5, sets("kube-controller-manager", replicas=replicas))
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, verified)


@in_virtual_time
async def test_a_kind_without_conventions_is_applied_but_not_verified() -> None:
    metadata = {"name": "a", "namespace": "shop"}
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}
    harness = await approved("""kubectl patch configmap/a -p '{"data": {"x": "y"}}'""", settings)
    await harness.reconcile()
    assert (harness.phase, harness.condition("Verified")) == (Phase.SUCCEEDED, None)
    assert harness.message == "The change is in place. Nothing shows whether it has taken effect."


@pytest.mark.parametrize(
    ("seconds", "verified", "end"), [(10, "False/Degraded", 11), (60, "True/Done", 21)]
)
@without_safeguards
@in_virtual_time
async def test_a_change_that_a_controller_may_revert_is_watched_for_some_seconds(
    seconds: int, verified: str, end: int
) -> None:
    harness = await approved(SCALE, manager="argocd-controller")
    harness.later(1, roll_out)
    harness.later(seconds, sets("argocd-controller", replicas=3))
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.clock.now()) == (verified, after(end))
    assert Phase.EXECUTING in (status.phase for status in harness.status_writer.saved)
    assert ("changed back by argocd-controller" in harness.message) == (seconds == 10)


@in_virtual_time
async def test_an_object_that_argo_cd_creates_again_was_not_deleted_for_good() -> None:
    harness = await approved("kubectl delete deployment/web", manager="argocd-controller")
    other = harness.cluster.put(workload(name="other"))

    def create_again(_: JsonObject) -> None:
        again = workload(uid="another")
        managed(again, "argocd-controller")
        harness.cluster.put(again)

    harness.later(10, create_again, other)
    await harness.reconcile()
    assert harness.condition("Verified") == "False/Degraded"
    assert harness.request.status.result.note.cause.startswith("The target was created again.")


def replica(name: str, image: str, restarts: int | None, *, created: int = 1) -> JsonObject:
    """A pod that is ready, or in a crash loop after some restarts."""
    labels = {"app": "web", "pod-template-hash": "abc"}
    made = pod(name, labels=labels, creationTimestamp=format_seconds(after(created)))
    made["spec"]["containers"][0]["image"] = image
    made["status"]["conditions"] = [{"type": "Ready", "status": str(restarts is None)}]
    if restarts is not None:
        made["status"]["containerStatuses"][0] |= {
            "restartCount": restarts,
            "state": {"waiting": {"reason": "CrashLoopBackOff"}},
            "lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled"}},
        }
    return made


@without_safeguards
@in_virtual_time
async def test_a_crash_loop_of_new_pods_does_not_wait_for_the_timeout() -> None:
    old = [replica(f"old-{each}", "web:1", None, created=-60) for each in range(3)]
    harness = await approved(IMAGE, *old)
    harness.cluster.put(replica("new-0", "web:2", 3))
    await harness.reconcile()
    assert (harness.condition("Verified"), harness.clock.now()) == ("False/Degraded", after(1.5))
    assert harness.request.status.result.note.cause == (
        "Pod new-0 keeps restarting. Deployment shop/web has 3 of 3 pods ready, and had 3 before the "
        "request. Pod new-0: container main: CrashLoopBackOff, restarted 3 times, last exit code 137 "
        "(OOMKilled)."
    )


@pytest.mark.parametrize(
    ("action", "image", "restarts", "created"),
    [(SCALE, "web:1", 9, -60), (IMAGE, "web:1", 9, 1), (IMAGE, "web:2", 2, 1)],
    ids=["an old pod", "the old template", "few restarts"],
)
@without_safeguards
@in_virtual_time
async def test_other_crashes_do_not_end_the_verification(
    action: str, image: str, restarts: int, created: int
) -> None:
    harness = await approved(action, replica("web-0", image, restarts, created=created))
    harness.later(60, roll_out)
    await harness.reconcile()
    assert harness.condition("Verified") == "True/Done"


@pytest.mark.slow
@in_virtual_time
async def test_the_output_of_a_failed_command_is_in_the_result() -> None:
    harness = await approved("kubectl exec web-abc-1 -- migrate", pod())
    harness.cluster.endings.append(CommandResult(3, "step 1\nstep 2\n", ""))
    await harness.reconcile()
    assert harness.condition("Executed") == "False/CommandFailed"
    assert harness.request.status.result is not None
    assert harness.request.status.result.output == "step 1\nstep 2"
