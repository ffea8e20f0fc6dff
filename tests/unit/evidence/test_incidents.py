"""The four rules of `make bench-incidents`, for its generated incidents, on virtual time."""

from __future__ import annotations

import asyncio
from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from benchmarks.incidents import rules
from benchmarks.incidents.incident import incident_of
from benchmarks.incidents.rules import violations
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.properties import examples
from tests.support.virtual_time import VirtualTimeLoop, in_virtual_time

SEEDS, PHASES = st.integers(1, 100_000), st.integers(0, 30)


def record_of(seed, phase, restart_at=None):
    """`phase` shifts the approval within the cycle of a crash or of a flapping pod."""

    async def run():
        harness = IncidentHarness(incident_of(seed))
        await harness.break_it(rules.BEFORE + 15 + phase)
        await harness.approve()
        if restart_at is not None:
            await harness.crash_after(restart_at)
        if not harness.phase.terminal:
            await harness.reconcile()
        await harness.follow_up(rules.AFTER + 5)
        return harness.record

    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        return runner.run(run())


@examples(60)
@given(SEEDS, PHASES)
def test_an_incident_keeps_the_four_rules(seed, phase):
    record = record_of(seed, phase)
    assert violations(record) == {}, (str(record.incident), record.status["message"])


@examples(30)
@given(SEEDS, PHASES, st.integers(1, 60))
def test_the_rules_hold_if_the_operator_restarts(seed, phase, restart_at):
    record = record_of(seed, phase, restart_at)
    assert violations(record) == {}, (str(record.incident), record.status["message"])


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
