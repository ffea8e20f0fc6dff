"""What becomes of a request that has no option and no policy, on virtual time."""

import asyncio
import json
from math import inf

import pytest

from countersign.schema.models import format_seconds
from countersign.schema.object_key import ObjectKey
from countersign.view.offers import KEEP, ROLL_BACK, Permissions, offers
from countersign.view.request import view_of
from tests.support.cluster.steps import smoke
from tests.support.fakes.incident_pods import Behavior
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.incidents import KEPT, PARTLY_ROLLED_BACK, ROLLED_BACK, VERIFIED
from tests.support.harnesses.reconciler import OperatorHarness, ReconcilerHarness
from tests.support.harnesses.rollbacks import IMAGE, crashes_with_the_new_image
from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload, proposed
from tests.support.objects.builders import workload
from tests.support.objects.interrupted_requests import config_map
from tests.support.objects.workloads import pod
from tests.support.virtual_time import LoopClock, in_virtual_time, settle

pytestmark = pytest.mark.slow

CRASHING, LATE = Behavior(ready_after=inf, crashes_after=1), Behavior(crashes_after=13)


async def executed(*workloads, choice=None, **fields):
    harness = await proposed(Timeline("", (), *workloads, **fields))
    commands = [step.action for step in harness.request.spec.steps]
    harness.propose(commands, rollbackOnFailure=choice)
    await harness.approve()
    await harness.execute()
    return harness


@pytest.mark.parametrize(
    ("web", "verdict"),
    [
        (Workload(3), VERIFIED),
        (Workload(3, new=LATE), ROLLED_BACK),
        (Workload(3, new=CRASHING, kind="Recreate"), ROLLED_BACK),
        (Workload(3, new=Behavior(ready_after=240), kind="Recreate"), VERIFIED),
        (Workload(3, new=Behavior(ready_after=inf), kind="Recreate"), ROLLED_BACK),
        (Workload(3, new=Behavior(unready=((40, 110),))), VERIFIED),
        (Workload(3, new=Behavior(unready=((100, inf),))), ROLLED_BACK),
        (Workload(3, new=Behavior(flaps_every=20)), ROLLED_BACK),
        (Workload(3, CRASHING, CRASHING, kind="Recreate"), KEPT),
        (Workload(3, new=CRASHING, kind="StatefulSet"), KEPT),
    ],
)
@in_virtual_time
async def test_a_release_is_rolled_back_only_if_that_can_help(web, verdict):
    harness = await executed(web)
    assert harness.verdict == verdict, harness.message
    assert "Nothing is urgent" not in harness.message


@in_virtual_time
async def test_a_late_crash_fails_a_request_without_a_rollback_too():
    harness = await executed(Workload(3, new=LATE), choice=False)
    assert (harness.verdict, harness.request.status.outcome.health) == (KEPT, "Failing")


@pytest.mark.parametrize(
    ("web", "choice", "verdict"),
    [
        (Workload(3), None, KEPT),
        (Workload(3), True, ROLLED_BACK),
        (Workload(3, new=Behavior(crashes_after=90)), None, ROLLED_BACK),
    ],
)
@in_virtual_time
async def test_after_a_failed_test_the_default_rolls_back_only_on_harm(web, choice, verdict):
    harness = await executed(web, choice=choice, then=smoke("example/fails"))
    assert (harness.phase, harness.verdict) == ("Failed", verdict), harness.message


@pytest.mark.parametrize(("choice", "verdict"), [(None, KEPT), (True, ROLLED_BACK)])
@in_virtual_time
async def test_the_default_keeps_a_repair_although_a_wait_for_something_else_fails(choice, verdict):
    wait = "kubectl wait --for=create configmap/never --timeout=10s"
    harness = await executed(Workload(3, CRASHING, kind="Recreate"), choice=choice, then=wait)
    assert (harness.phase, harness.verdict) == ("Failed", verdict), harness.message


@in_virtual_time
async def test_a_required_rollback_still_reverts_a_workload_that_was_down():
    harness = await executed(Workload(3, CRASHING, CRASHING), rollback="required")
    assert harness.verdict == ROLLED_BACK


@pytest.mark.parametrize(("choice", "verdict"), [(None, PARTLY_ROLLED_BACK), (True, ROLLED_BACK)])
@in_virtual_time
async def test_only_the_default_spares_a_workload_that_has_not_failed(choice, verdict):
    harness = await executed(Workload(3), Workload(3, new=CRASHING), choice=choice)
    assert harness.verdict == verdict
    assert (harness.container["image"] == NEW_IMAGE) == (choice is None)
    assert ("a healthy workload may keep" in view_of(harness.request).rollback) == (choice is None)


@in_virtual_time
async def test_the_advice_to_undo_the_image_of_a_database_names_the_danger():
    harness = await executed(Workload(3, new=CRASHING, kind="StatefulSet"))
    assert "The old image may not read upgraded data." in harness.message


@pytest.mark.parametrize(("is_lost", "pool"), [(False, "9"), (True, "5")])
@in_virtual_time
async def test_a_workload_beyond_the_observed_ones_counts_if_it_loses_all_pods(is_lost, pool):
    change = """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'"""
    harness = ReconcilerHarness(clock=LoopClock(), action=change, rollbackOnFailure=True)
    cluster, paths = harness.cluster, {}
    settings = cluster.put(config_map("settings", pool="5"))
    spec = {"containers": [{"name": "main", "envFrom": [{"configMapRef": {"name": "settings"}}]}]}
    for name in (f"db{number:02}" for number in range(33)):
        fields = {"selector": {"matchLabels": {"app": name}}, "template": {"spec": spec}}
        live = workload("StatefulSet", name, replicas=1, uid=name, **fields)
        owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": name, "controller": True}
        body = pod(name, owner=owner) | {"spec": spec}
        body["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z"
        body["status"] = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
        paths[ObjectKey("shop", "StatefulSet", name)] = cluster.put(live), cluster.put(body)
    await harness.approve()
    [last] = (e.name for e in harness.request.status.plan.steps[0].affects if e.unobserved)

    def lose_pod(live):
        lost = {"status": "False", "lastTransitionTime": format_seconds(harness.clock.now())}
        live["status"]["conditions"][0].update(lost)

    if is_lost:
        none = {"readyReplicas": 0, "availableReplicas": 0}
        harness.later(30, lambda live: live["status"].update(none), paths[last][0])
        harness.later(30, lose_pod, paths[last][1])
    await harness.reconcile()
    assert cluster.objects[settings]["data"]["pool"] == pool, harness.message
    assert harness.request.status.progress.outages == ((last,) if is_lost else None)


async def canceled(crashes_at):
    """An approver cancels a release after 20 seconds, while it is observed."""
    harness = OperatorHarness(action=f"kubectl {IMAGE}")
    pods = PodController(harness)
    pods.fault_of = crashes_with_the_new_image(harness, crashes_at)
    harness.incident_repository.is_checked_by = lambda *_: asyncio.sleep(0, True)
    await harness.carried_out()
    await harness.pass_time(20)
    await decide(harness, cancelled=True, cancelled_by="alice")
    assert harness.phase == "Executing"
    return harness, pods


async def decide(harness, **fields):
    spec = harness.request.spec.model_copy(update=fields)
    harness.request = harness.request.model_copy(update={"spec": spec})
    await settle(100)


@pytest.mark.parametrize("restarts", [False, True])
@pytest.mark.parametrize(("crashes_at", "image"), [(60, "web:1"), (3600, "web:2")])
@in_virtual_time
async def test_after_a_plain_cancellation_only_harm_is_rolled_back(crashes_at, image, restarts):
    harness, pods = await canceled(crashes_at)
    assert "It is still observed" in harness.message
    assert harness.request.trouble is None
    assert "healthy so far" in harness.message
    if restarts:
        await harness.controller.drain(0)
        harness.start()
    await harness.pass_time(300)
    assert (harness.phase, pods.container["image"]) == ("Failed", image)


@pytest.mark.parametrize(("field", "image"), [("roll_back", "web:1"), ("keep", "web:2")])
@in_virtual_time
async def test_an_approver_can_still_decide_after_a_plain_cancellation(field, image):
    harness, pods = await canceled(crashes_at=60)
    may = Permissions(cancel=True, keep=True, user="bob")
    assert {KEEP, ROLL_BACK} <= {*offers(harness.request, may)}
    await decide(harness, cancelled_by="bob", **{field: True})
    await harness.pass_time(30)
    assert (harness.phase, pods.container["image"]) == ("Failed", image)


@pytest.mark.parametrize(("keep", "phase"), [(None, "Executing"), (True, "Failed")])
@in_virtual_time
async def test_only_keeping_stops_a_running_rollback(keep, phase):
    harness = OperatorHarness(action=f"kubectl {IMAGE}")
    pods = PodController(harness)
    pods.fault_of = lambda *_: "crashes" if harness.request.is_observed else None
    await harness.carried_out()
    while pods.container["image"] == "web:2" or not harness.request.is_rolling_back:
        await harness.pass_time(0.5)
    await decide(harness, cancelled=True, cancelled_by="alice", keep=keep)
    assert harness.phase == phase


@pytest.mark.parametrize(("also", "is_quick"), [({}, True), ({"image": NEW_IMAGE}, False)])
@in_virtual_time
async def test_only_a_change_of_nothing_but_probes_gets_no_time_for_a_migration(also, is_quick):
    web = Workload(2, new=Behavior(ready_after=inf), change="none", kind="Recreate")
    harness = await proposed(Timeline("", (), web, then="sleep 1"))
    container = {"name": "main", "readinessProbe": {"tcpSocket": {"port": 9}}} | also
    patch = json.dumps({"spec": {"template": {"spec": {"containers": [container]}}}})
    harness.propose([f"kubectl patch deployment/web -p '{patch}'"], rollbackOnFailure=None)
    await harness.approve()
    await harness.execute()
    assert harness.verdict == ROLLED_BACK, harness.message
    assert (harness.record.rolled_back <= 75) == is_quick, harness.record.rolled_back


@in_virtual_time
async def test_a_failed_request_notices_that_its_workload_has_recovered():
    harness = await executed(
        Workload(2, new=Behavior(ready_after=420), kind="Recreate"), choice=False
    )
    assert harness.request.status.outcome.health == "Failing", harness.message
    await harness.follow_up()
    status = harness.request.status
    assert (status.outcome.health, status.result.health) == ("Unknown", "Failing")
    assert status.message.startswith("web has its pods again.")


@in_virtual_time
async def test_a_new_image_needs_few_calls_and_few_writes_of_its_status():
    harness = await proposed(Timeline("", (), Workload(1, new=Behavior(ready_after=0), shutdown=0)))
    harness.propose([step.action for step in harness.request.spec.steps], rollbackOnFailure=None)
    harness.cluster.calls.clear()
    harness.status_writer.saved.clear()
    await harness.reconcile()
    assert harness.request.status.plan.safeguards.rollback_by_default
    assert len(harness.cluster.calls) <= 8
    harness.sign("alice")
    await harness.reconcile()
    await harness.execute()
    assert harness.verdict == VERIFIED
    assert len(harness.status_writer.saved) <= 7
