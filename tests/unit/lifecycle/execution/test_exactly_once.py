"""Property: no operation is executed twice, with faults, crashes and a kill switch in any order."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from countersign.api.phase import Phase, may_follow
from countersign.cluster.interface import JsonObject
from tests.support.fakes.api_server import Fault, LostResponse, conflict, forbidden, unavailable
from tests.support.harnesses.operation import node, pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import policy, signed, under, workload
from tests.support.objects.interrupted_requests import BEGUN, Begun, config_map, deletion
from tests.support.properties import examples
from tests.support.virtual_time import LoopClock, VirtualTimeLoop

pytestmark = pytest.mark.usefixtures("form")
OFF = policy("off", suspend=True)
FAULTS: dict[str, Callable[[ReconcilerHarness], Fault]] = {
    "none": lambda _: None,
    "down": lambda _: unavailable(),
    "forbidden": lambda _: forbidden(),
    "conflict": lambda _: conflict(),
    "lost": lambda _: LostResponse(),
    "moved": lambda harness: lambda: harness.cluster.change(harness.path, move),
}
READS = st.lists(st.sampled_from(("none", "none", "none", "down", "forbidden")), max_size=6)
WRITES = st.lists(st.sampled_from(("none", "none", *FAULTS)), max_size=6)
DRAIN = "kubectl drain node-1"
REMOVALS = {
    "a pod that is deleted": Begun({"action": "kubectl delete pod db-0"}, (pod("db-0"),)),
    "two objects that are deleted": Begun(
        {"action": None, "operation": deletion("a", "b")}, (config_map("a"), config_map("b"))
    ),
}
"""A missing object does not show who removed it."""
WAYS = {
    **BEGUN,
    **REMOVALS,
    "a restart": Begun({"action": "kubectl rollout restart deployment/web"}),
    "two objects that change": Begun(
        {"action": "kubectl scale deployment/web deployment/db --replicas=5"},
        (workload(name="db"),),
    ),
    "an object that is made": Begun(
        {
            "action": None,
            "operation": {
                "type": "Apply",
                "target": {"kind": "ConfigMap", "name": "new"},
                "apply": {
                    "manifest": "{apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {}}"
                },
            },
        }
    ),
    DRAIN: Begun({"action": DRAIN}, (node(), pod())),
}
EFFECTS = {
    "two objects that are deleted": 2,
    "two objects that change": 2,
    DRAIN: 2,
}


def move(live: JsonObject) -> None:
    """Its controller writes the status of Deployment web just before we do."""
    live["status"]["observedGeneration"] += 1


@dataclass(frozen=True)
class Round:
    """One call of ``reconcile``: whether the process crashes after it, and the kill switch."""

    crash: bool = False
    off: bool = False


async def approve_again(harness: ReconcilerHarness) -> None:
    """Take one transition toward the approval. A new plan needs new signatures."""
    await harness.pass_time(30)
    await harness.reconcile()
    if harness.condition("Approved") == "False/SignaturesMissing":
        harness.request = signed(harness.request)
        harness.sign("alice", "bob")


async def live_through(
    what: str, writes: list[str], reads: list[str], rounds: list[Round], limit: int
) -> ReconcilerHarness:
    """Reconcile until the request is finished. A crash loses the status that was to be written."""
    way = WAYS[what]
    harness = ReconcilerHarness(
        clock=LoopClock(), verify={"enabled": False}, retry={"limit": limit}, **way.spec
    )
    for live in way.objects:
        harness.cluster.put(live)
    await harness.approve()
    for verb in ("patch", "create", "delete", "evict"):
        harness.cluster.faults[verb].extend(FAULTS[name](harness) for name in writes)
    harness.cluster.faults["get"].extend(FAULTS[name](harness) for name in reads)
    for each in [*rounds, *[Round()] * 20]:
        harness.policies.circumstances = under(OFF) if each.off else under()
        before = harness.request
        if harness.phase is Phase.PENDING:  # It was held back, and its signatures stay.
            await approve_again(harness)
            if harness.phase.terminal:  # Steps were planned again, and a target was forbidden.
                return harness
            continue
        if each.crash:
            await harness.crash_before_the_outcome()
            continue
        step = await harness.reconcile()
        assert may_follow(before.phase, harness.phase)
        sees = set(reads) <= {"none"} and what not in REMOVALS
        if harness.phase is Phase.PENDING and sees:  # Pending means not started.
            assert "effect" not in harness.journal
        if step.requeue_at is not None:
            await harness.until(step.requeue_at)
        if harness.phase.terminal:
            assert (await harness.reconcile()).status is None, "it stays as it is"
            return harness
    raise AssertionError(f"it does not end: {harness.phase}, {harness.message}")


# A request with steps takes twice as long, because it writes its journal ahead.
@pytest.mark.parametrize(
    "form", ["action", pytest.param("steps", marks=pytest.mark.slow)], indirect=True
)
@pytest.mark.parametrize("what", WAYS)
@examples(40)
@given(
    writes=WRITES,
    reads=st.one_of(st.just([]), READS),
    rounds=st.lists(st.builds(Round, st.booleans(), st.booleans()), max_size=5),
    limit=st.integers(0, 2),
)
@example(writes=[], reads=["down"], rounds=[Round(), Round(crash=True)], limit=1)
def test_an_operation_is_executed_at_most_once_and_its_status_is_true(
    what: str, writes: list[str], reads: list[str], rounds: list[Round], limit: int
) -> None:
    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        harness = runner.run(live_through(what, writes, reads, rounds, limit))
    effects, wanted = harness.journal.count("effect"), EFFECTS.get(what, 1)
    assert effects <= wanted
    if harness.condition("Executed") is None:  # The check before the first write has failed.
        assert harness.form == "steps" or len(harness.request.status.plan.steps) > 1
        assert (harness.phase, effects) == (Phase.FAILED, 0)
        return
    if harness.phase is Phase.SUCCEEDED and what != DRAIN:  # Evictions can be blocked.
        assert effects == wanted, harness.message
    assert harness.condition("Recorded") == "True/Recorded"
    result = harness.request.status.result
    assert result is not None
    if what not in REMOVALS and not harness.message.startswith("It is unknown"):
        assert result.changed is (effects > 0), harness.message
