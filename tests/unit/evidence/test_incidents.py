"""The four rules of `make bench-incidents`, for its generated incidents, on virtual time."""

import asyncio
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from benchmarks.incidents import rules
from benchmarks.incidents.incident import incident_of
from benchmarks.incidents.indirect import Drain, StuckStatefulSet, indirect_incident_of
from benchmarks.incidents.rules import violations
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.properties import examples
from tests.support.virtual_time import VirtualTimeLoop, in_virtual_time

pytestmark = pytest.mark.slow

SEEDS, PHASES = st.integers(1, 100_000), st.integers(0, 30)
KINDS = [type(indirect_incident_of(seed)).__name__ for seed in range(6)]


def record_of(of, phase, restart_at=None, after=rules.AFTER + 5):
    """`phase` shifts the approval within the cycle of a crash or of a flapping pod."""

    async def run():
        harness = IncidentHarness(of)
        await harness.break_it(rules.BEFORE + 15 + phase)
        await harness.approve()
        if restart_at is not None:
            await harness.crash_after(restart_at)
        if not harness.phase.terminal:
            await harness.reconcile()
        await harness.follow_up(after)
        return harness.record

    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        return runner.run(run())


@examples(60)
@given(SEEDS, PHASES)
def test_an_incident_keeps_the_four_rules(seed, phase):
    record = record_of(incident_of(seed), phase)
    assert violations(record) == {}, (str(record.incident), record.status["message"])


@examples(30)
@given(SEEDS, PHASES, st.integers(1, 60))
def test_the_rules_hold_if_the_operator_restarts(seed, phase, restart_at):
    record = record_of(incident_of(seed), phase, restart_at)
    assert violations(record) == {}, (str(record.incident), record.status["message"])


@pytest.mark.parametrize("kind", KINDS)
@examples(20)
@given(SEEDS, PHASES, st.none() | st.integers(1, 60))
def test_an_indirect_repair_keeps_the_rules_with_or_without_a_restart(
    kind, turn, phase, restart_at
):
    of = indirect_incident_of(turn * len(KINDS) + KINDS.index(kind))
    record = record_of(of, phase, restart_at, after=330)  # This includes the later check.
    assert violations(record) == {}, (str(of), record.status["message"])


@given(SEEDS)
def test_twelve_consecutive_seeds_have_all_kinds_and_a_drain_that_must_succeed(first):
    incidents = [indirect_incident_of(seed) for seed in range(first, first + 12)]
    assert len({type(each) for each in incidents}) == 6
    assert any(isinstance(each, Drain) and each.repair == "right" for each in incidents)


@in_virtual_time
async def test_each_rule_can_be_broken():
    """Otherwise, the properties above would show nothing."""
    harness = await IncidentHarness(incident(repair="harmful", new_fault="image")).repaired()
    await harness.follow_up(rules.AFTER)
    record, status = harness.record, harness.record.status
    assert violations(record) == {}

    def broken(**fields):
        return list(violations(replace(record, **fields)))

    assert broken(incident=incident()) == [1, 4]
    assert broken(status=status | {"progress": {}}) == [2]
    assert broken(serving=[3] * (rules.BEFORE + record.rolled_back) + [0] * 90) == [3, 4]
    assert broken(status=status | {"helped": {"answer": "No"}}) == [4]


@in_virtual_time
async def test_pinned_pods_of_the_fake_wait_until_their_node_is_uncordoned():
    harness = IncidentHarness(incident(has_rollback=False), "kubectl drain <node>")
    harness.pin()
    await harness.repaired()
    await asyncio.sleep(10)
    assert harness.workload.serving[-1] == 0
    for path in [path for path in harness.cluster.objects if path.plural == "nodes"]:
        harness.cluster.change(path, lambda node: node["spec"].clear())
    await asyncio.sleep(10)
    assert harness.workload.serving[-1] == 3


@pytest.mark.parametrize("state", ["down", "stuck rollout"])
@in_virtual_time
async def test_a_stuck_stateful_set_of_the_fake_recovers_once_its_pods_are_deleted(state):
    of = incident(
        "statefulset", state, "env", kind=StuckStatefulSet, undoes=True, has_rollback=False
    )
    harness = await IncidentHarness(of, verify={"enabled": False}).repaired()
    await asyncio.sleep(60)
    assert harness.workload.serving[-1] < 3
    harness.workload.delete_pods()
    await asyncio.sleep(20)
    assert harness.workload.serving[-1] == 3


@pytest.mark.parametrize("seed", [889, 1243])
def test_a_harmful_eviction_fails_as_the_last_step_without_a_rollback(seed):
    record = record_of(indirect_incident_of(seed), 0, after=330)
    assert (record.status["phase"], violations(record)) == ("Failed", {})


def test_old_pods_that_flap_as_before_do_not_hide_a_lost_pod():
    record = record_of(indirect_incident_of(191279), 0, after=330)
    assert (record.rolled_back is not None, violations(record)) == (True, {})
