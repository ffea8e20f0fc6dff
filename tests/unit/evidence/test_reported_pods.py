"""What a result reports about pods, apart from its verdict."""

import re

import pytest

from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import ROLLED_BACK, VERIFIED
from tests.support.harnesses.timelines import OK, Timeline, Workload, result_of
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import CRASHING, CRASHING_USER, NO_NODE

pytestmark = pytest.mark.slow

BLIP = Behavior(unready=((-20, -5),))


async def ended(*workloads, **fields):
    return (await result_of(Timeline("", (), *workloads, **fields)))[1]


@in_virtual_time
async def test_a_success_names_the_seconds_in_which_pods_were_missing():
    harness = await ended(Workload(2, OK, Behavior(unready=((30, 42), (46, 58)))))
    missing = r"Pods of web were unavailable for about (\d+)s\."
    assert harness.phase == "Succeeded"
    seconds = int(re.search(missing, harness.message)[1])
    assert 19 <= seconds <= 29
    assert harness.counts() == ("2/2", f"0/2 (for about {seconds}s)", "2/2")


@in_virtual_time
async def test_the_pods_that_a_rollout_replaces_are_not_reported_as_missing():
    harness = await ended(Workload(2, OK, Behavior(ready_after=20), kind="Recreate"))
    assert (harness.verdict, "unavailable" in harness.message) == (VERIFIED, False)


@in_virtual_time
async def test_pods_that_are_ready_again_after_a_blip_count_in_the_baseline():
    harness = await ended(Workload(2, BLIP, NO_NODE, kind="Recreate"))
    assert harness.request.status.workloads[0].baseline.ready == 2
    assert (harness.verdict, harness.record.rolled_back < 60) == (ROLLED_BACK, True)


@in_virtual_time
async def test_a_blip_before_the_request_is_no_proof_that_it_has_helped():
    harness = await ended(Workload(2, BLIP, OK))
    await harness.follow_up()
    assert harness.request.status.helped.proof is None


@in_virtual_time
async def test_a_crashing_user_of_the_same_config_map_does_not_hide_the_restarted_workload():
    harness = await ended(Workload(2, CRASHING, OK, change="ConfigMap and restart"), CRASHING_USER)
    assert harness.counts("Pods of web") == ("0/2 (exit code 1)", None, "2/2")
    assert harness.counts("Pods of worker")[-1] == "0/1 (exit code 1)"
    assert harness.result.state == "worker is still down."


@in_virtual_time
async def test_the_pods_of_a_workload_that_was_scaled_up_are_not_read_at_every_poll():
    harness = await ended(Workload(20, change="scale", to=40, age=60), observe=40)
    assert harness.verdict == VERIFIED
    assert harness.cluster.listed["pods"] <= 6 * 40
