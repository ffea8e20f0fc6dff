"""What a comparison with the baseline reports, and what a requester cannot gain by it.

`timelines.py` has the verdicts themselves.
"""

import asyncio
from math import inf

import pytest

from countersign.evidence.pods.changed_workloads import (
    _digest,
    is_released,
    pod_spec_digest,
    scales_down,
)
from tests.support.fakes.api_server import forbidden
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import (
    KEPT,
    ROLLED_BACK,
    UNVERIFIED,
    VERIFIED,
    IncidentHarness,
    incident,
)
from tests.support.harnesses.timelines import OK, Timeline, Workload, result_of
from tests.support.objects.builders import workload
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import CRASHING, FAILING_CLIENTS, NEVER_READY, NO_IMAGE

pytestmark = pytest.mark.slow

RELEASE = "kubectl set image deployment/web main=localhost/web:2"


async def run(*workloads, **fields):
    return (await result_of(Timeline("", (), *workloads, **fields)))[1]


def later(seconds, call, *arguments):
    asyncio.get_running_loop().call_later(seconds, call, *arguments)


# --- Results --------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("change", "answer", "proof"),
    [
        (Workload(2, CRASHING, OK), "Yes", "Pods"),
        (Workload(2), "Yes", None),
        (Workload(2, NEVER_READY, OK, new_probe=None), "Unknown", None),
        (Workload(2, change="scale", to=5), "Unknown", None),
        (Workload(2, change="mounted file"), "Unknown", None),
    ],
    ids=["repair", "release", "removed probe", "more replicas", "file that no pod has read"],
)
@in_virtual_time
async def test_only_an_earned_gain_proves_that_a_change_helped(change, answer, proof):
    harness = await run(change)
    await harness.follow_up()
    helped = harness.request.status.helped
    assert (helped.answer, helped.proof) == (answer, proof), helped.message


@in_virtual_time
async def test_a_result_states_the_counts():
    harness = await run(Workload(3, CRASHING, OK))
    assert harness.counts() == ("0/3 (exit code 1)", None, "3/3")


@in_virtual_time
async def test_a_kept_repair_whose_pods_are_lost_again_needs_attention():
    harness = await run(Workload(2, CRASHING, Behavior(unready=((60, inf),))))
    note = harness.request.status.result.note
    assert (harness.verdict, note.needs_attention) == (KEPT, True)
    assert harness.counts() == ("0/2 (exit code 1)", None, "0/2 (running, but not ready)")
    assert [state.most_ready for state in harness.request.progress.improved] == [2]
    assert "kept because it had helped for a time" in note.happened


@in_virtual_time
async def test_pods_that_flap_instead_of_crashing_are_no_repair_even_if_they_are_ready_now():
    harness = await run(Workload(2, CRASHING, Behavior(flaps_every=20), age=690))
    assert (harness.verdict, harness.request.status.outcome.health) == (KEPT, "Failing")
    assert "2 of 2 pods ready" in harness.message
    assert "None has been ready for long." in harness.message


# --- Other workloads ------------------------------------------------------------------------------


@pytest.mark.parametrize("rollback", ["requested", None])
@in_virtual_time
async def test_clients_that_go_down_are_named_at_the_end_or_in_the_later_check(rollback):
    harness = await run(
        Workload(1, OK, Behavior(ready_after=1)), FAILING_CLIENTS, rollback=rollback
    )
    status = harness.request.status
    assert harness.verdict == (UNVERIFIED if rollback else VERIFIED)
    is_named = "worker has lost all its ready pods." in status.message
    assert status.result.note.needs_attention == is_named == bool(rollback)
    await harness.follow_up()
    helped = harness.request.status.helped
    assert (helped.answer, "Deployment shop/worker" in helped.message) == ("Unknown", True)


@in_virtual_time
async def test_a_failed_request_does_not_look_for_clients_that_went_down():
    change = Workload(1, OK, Behavior(ready_after=1))
    harness = await run(change, FAILING_CLIENTS, rollback=None, then="sleep 120", metric=[1])
    assert (harness.phase, harness.request.progress.outages) == ("Failed", None)


@pytest.mark.parametrize(
    "other",
    [
        Workload(2, CRASHING, CRASHING, change="none"),
        Workload(2, change="none", autoscaled={20: 0}),
    ],
    ids=["was down", "is scaled to zero"],
)
@in_virtual_time
async def test_a_request_does_not_name_a_workload_that_has_lost_nothing(other):
    harness = await run(Workload(1), other)
    assert harness.verdict == VERIFIED
    assert "worker" not in str(harness.request.status.to_json())


@in_virtual_time
async def test_an_account_that_cannot_list_workloads_does_without_them():
    harness = IncidentHarness(incident(), RELEASE)
    select = harness.cluster.select

    def select_unless_forbidden(path, *arguments, **selectors):
        if path.plural == "statefulsets":
            raise forbidden()
        return select(path, *arguments, **selectors)

    harness.cluster.select = select_unless_forbidden
    await harness.repaired()
    assert harness.verdict == VERIFIED
    assert harness.request.status.workloads[0].baseline.idle_neighbors is None


@pytest.mark.parametrize(("before", "after"), [(0, 0), (1, 3)])
@in_virtual_time
async def test_a_failure_elsewhere_stops_a_workload_again_only_if_it_was_stopped(before, after):
    """The rollback may start its predecessor, and two versions must not run together."""
    scaled = Workload(before, change="scale", to=3)
    harness = await run(scaled, Workload(2, OK, NO_IMAGE), timeout=60)
    assert (harness.phase, harness.workload.live["spec"]["replicas"]) == ("Failed", after)


def test_the_digest_of_a_pod_spec_that_0_5_0_stored_is_recognized():
    def with_variable(value):
        env = [{"name": "STAKATER_SETTINGS_CONFIGMAP", "value": value}]
        return workload(template={"spec": {"containers": [{"name": "main", "env": env}]}})

    live = with_variable("1")
    assert not is_released(live, _digest(live["spec"]["template"]["spec"]))
    assert not is_released(with_variable("2"), pod_spec_digest(live))
    assert is_released(workload(), pod_spec_digest(live) + "0")


# --- Timeouts -------------------------------------------------------------------------------------

LONG_ROLLOUT = Workload(30, OK, Behavior(ready_after=20), rolling=(1, 0))


@in_virtual_time
async def test_a_rollout_that_has_advanced_while_no_operator_ran_continues():
    harness = await run(LONG_ROLLOUT, timeout=60, operator_down=(100, 300))
    assert harness.verdict == VERIFIED


@in_virtual_time
async def test_the_timeout_of_a_command_stays_a_deadline():
    wait = "kubectl rollout status deployment/web --timeout=2m"
    harness = await run(LONG_ROLLOUT, timeout=60, then=wait)
    assert (harness.verdict, harness.record.rolled_back) == (ROLLED_BACK, 120)


# --- After the rollback ---------------------------------------------------------------------------


@in_virtual_time
async def test_a_workload_that_is_left_without_pods_has_not_recovered():
    scale = "kubectl scale deployment/web --replicas="
    harness = IncidentHarness(incident(), f"{scale}0", "sleep 30", f"{scale}3")
    await harness.break_it()
    later(10, harness.cluster.faults["patch"].extend, [forbidden()] * 9)
    await harness.repaired()
    assert [state.recovered for state in harness.request.progress.recovery] == [False]


@in_virtual_time
async def test_the_rollout_of_another_writer_that_has_restored_the_template_is_awaited():
    harness = IncidentHarness(incident(), RELEASE)
    await harness.break_it()
    later(20, harness.workload.roll_out, harness.workload.live["spec"]["template"])
    await harness.repaired()
    assert harness.condition("Verified") == "False/Degraded"
    assert [state.recovered for state in harness.request.progress.recovery] == [True]


# --- Abuse of a required rollback -----------------------------------------------------------------


@pytest.mark.parametrize(
    "change",
    [
        Workload(3, Behavior(ready_after=10), [OK, Behavior(crashes_after=50)], age=4),
        Workload(3, NEVER_READY, Behavior(unready=((60, inf),)), new_probe={"periodSeconds": 1}),
        Workload(3, Behavior(unready=((-15, -10),)), Behavior(crashes_at=range(70, 999))),
        Workload(3, OK, [Behavior(unready=((60, inf),)), OK]),
        Workload(1, change="scale", to=4, quota=3),
        Workload(3, NEVER_READY, OK, change="ConfigMap"),
        Workload(2, kind="DaemonSet", change="node selector", to=0),
    ],
    ids=[
        "restarted beforehand",
        "changed probe",
        "blip beforehand",
        "one pod",
        "more replicas",
        "unread",
        "no node",
    ],
)
@in_virtual_time
async def test_a_requester_cannot_arrange_for_a_failed_change_to_stay(change):
    harness = await run(change, rollback="required", timeout=3600 if change.age < 9 else 120)
    assert harness.verdict == ROLLED_BACK, harness.message


@in_virtual_time
async def test_a_short_timeout_earns_no_gain():
    leaking = Behavior(crashes_after=100)
    harness = await run(Workload(3, leaking, leaking), rollback="required", timeout=5)
    assert harness.verdict == ROLLED_BACK, harness.message


@pytest.mark.parametrize("new", [NEVER_READY, Behavior(pending=inf)], ids=["probe", "pull"])
@in_virtual_time
async def test_a_long_timeout_and_a_generous_probe_do_not_prolong_an_outage(new):
    change = Workload(3, OK, new, kind="Recreate", new_probe={"failureThreshold": 1000})
    harness = await run(change, rollback="required", timeout=1800)
    assert harness.record.rolled_back < 350


@in_virtual_time
async def test_a_successor_that_stays_keeps_its_predecessor_stopped():
    old, new = Workload(2, change="scale", to=0), Workload(0, change="scale", to=3, quota=2)
    harness = await run(old, new)
    assert (harness.verdict, harness.workload.live["spec"]["replicas"]) == (KEPT, 0)


@in_virtual_time
async def test_a_step_on_a_healthy_workload_does_not_hide_one_that_was_started_and_hangs():
    started = Workload(0, OK, Behavior(unready=((60, inf),)), change="scale", to=3)
    harness = await run(started, Workload(2), rollback="required")
    assert harness.verdict == ROLLED_BACK, harness.message


@pytest.mark.parametrize(("before", "is_down"), [("2", True), (None, False)])
@in_virtual_time
async def test_creating_a_workload_without_replicas_is_no_scale_down(before, is_down):
    [step] = (await run(Workload(2, change="scale", to=0))).request.status.plan.steps
    changes = tuple(change.model_copy(update={"before": before}) for change in step.changes)
    assert scales_down(step.model_copy(update={"changes": changes})) is is_down
