"""Properties: whatever else happens, a bad change is never verified and a good one is kept."""

import asyncio
from dataclasses import dataclass
from datetime import timedelta

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import after
from tests.support.properties import examples
from tests.support.virtual_time import LoopClock, VirtualTimeLoop

pytestmark = pytest.mark.slow


def add_a_pod(pods):
    """An autoscaler scales up, or a node joins. The pod needs long to start."""
    pods.nodes, pods.next_start = pods.nodes + 1, timedelta(seconds=140)

    def scale(live):
        live["spec"]["replicas"] = pods.nodes

    if pods.is_scalable:
        pods.write("autoscaler", scale, subresource="scale")


def remove_a_pod(pods):
    if pods.is_scalable and pods.nodes > 1:
        pods.nodes -= 1
        pods.write(
            "autoscaler", lambda live: live["spec"].update(replicas=pods.nodes), subresource="scale"
        )


def delete_a_pod(pods):
    pods.next_start = timedelta(seconds=60)
    pods.delete(pods.running[-1])


def reload(pods):
    def annotate(live):
        live["spec"]["template"]["metadata"]["annotations"] = {
            "config": live["metadata"]["resourceVersion"]
        }

    pods.write("reloader", annotate)


def annotate(pods):
    pods.write("kubectl-annotate", lambda live: live["metadata"]["annotations"].update(ticket="1"))


def release(image):
    def edit(live):
        live["spec"]["template"]["spec"]["containers"][0]["image"] = image

    return lambda pods: pods.write("helm", edit)


EVENTS = {
    "a pod is added": add_a_pod,
    "a pod is removed": remove_a_pod,
    "a pod is deleted": delete_a_pod,
    "a reloader restarts the pods": reload,
    "an annotation": annotate,
    "a good release": release("web:2"),
    "a bad release": release("web:broken"),
}


@dataclass(frozen=True)
class Situation:
    kind: str
    count: int
    also_scales: bool
    events: list[tuple[int, str]]

    @property
    def has_release(self):
        return any(name.endswith("release") for _, name in self.events)


SITUATIONS = st.builds(
    Situation,
    st.sampled_from(("Deployment", "DaemonSet")),
    st.integers(1, 3),
    st.booleans(),
    st.lists(st.tuples(st.integers(1, 130), st.sampled_from(list(EVENTS))), max_size=3),
)


def outcome(situation, fault=None, since=0):
    """Change a variable, with a rollback. From `since` on, pods with its new value have a fault."""

    async def run():
        actions = [f"kubectl set env {situation.kind.lower()}/web MODE=new"]
        if situation.also_scales and situation.kind == "Deployment":
            actions.insert(0, f"kubectl scale deployment/web --replicas={situation.count + 1}")
        steps = [{"action": action} for action in actions]
        harness = ReconcilerHarness(
            clock=LoopClock(), action=None, steps=steps, rollback_on_failure=True
        )
        pods = PodController(harness, situation.kind, situation.count, MODE="old")
        pods.nodes += len(actions) - 1

        def fault_of(_name, container):
            is_faulty = container["env"][0]["value"] == "new" and harness.clock.now() >= after(
                since
            )
            return "crashes" if container["image"] == "web:broken" else fault if is_faulty else None

        pods.fault_of = fault_of
        await harness.approve()
        for seconds, name in situation.events:
            asyncio.get_running_loop().call_later(seconds + 0.5, EVENTS[name], pods)
        await harness.reconcile()
        assert harness.phase.terminal, harness.message
        return harness, pods.container["env"][0]["value"]

    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        return runner.run(run())


@examples(80)
@given(SITUATIONS, st.sampled_from(("crashes", "unready")), st.sampled_from((0, 20, 100)))
def test_a_bad_change_is_never_verified(situation, fault, since):
    harness, value = outcome(situation, fault, since)
    assert harness.condition("Verified") != "True/Done", harness.message
    if not situation.events:
        assert value == "old", harness.message


def has_bad_release_between_steps(situation, harness):
    """A known limit: the later step then takes the other writer's pod spec for its own."""
    last_start = harness.request.progress.steps[-1].started_at
    releases = (seconds for seconds, name in situation.events if name == "a bad release")
    return any(after(seconds) < last_start for seconds in releases)


@pytest.mark.xfail(reason="docs/reference/limits.md lists this", raises=AssertionError)
def test_a_good_change_is_not_rolled_back_for_a_bad_release_between_its_steps():
    events = [(1, "a bad release"), (3, "a pod is added")]
    harness, _ = outcome(Situation("Deployment", 1, True, events))
    assert harness.request.rollback_outcome is None


@examples(80)
@given(SITUATIONS)
def test_a_good_change_is_never_rolled_back(situation):
    harness, _ = outcome(situation)
    assume(not has_bad_release_between_steps(situation, harness))
    assert harness.request.rollback_outcome is None, harness.message
    if not situation.events:
        assert harness.condition("Verified") == "True/Done", harness.message


@examples(50)
@given(SITUATIONS.filter(lambda situation: not situation.has_release))
def test_only_a_later_release_keeps_a_crash_loop_from_being_rolled_back(situation):
    harness, value = outcome(situation, "crashes")
    assert value == "old", harness.message
