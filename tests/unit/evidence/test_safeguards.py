"""Safeguards only add up: no test, check, error or missing knowledge turns off another one.

Each timeline of a harmful change or a right repair is run again with an addition. `make test` runs
a share of the combinations. To run all of them:

    SHARE=1 .venv/bin/pytest -q -n auto tests/unit/evidence/test_safeguards.py
"""

import asyncio
import itertools
import os
from contextlib import suppress
from math import inf

import pytest

from countersign.errors import ApiError
from tests.support.cluster.steps import smoke
from tests.support.fakes.api_server.errors import unavailable
from tests.support.fakes.commands import TOOLBOX
from tests.support.fakes.incident_pods import Behavior
from tests.support.fakes.pages import HANGS, served_by_pods
from tests.support.harnesses.incidents import KEPT, ROLLED_BACK
from tests.support.harnesses.timelines import (
    NEW_IMAGE,
    OK,
    Timeline,
    Workload,
    _create,
    proposed,
    result_of,
)
from tests.support.properties import sampled, sampled_if_brief
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import (
    CRASHING,
    NO_IMAGE,
    NO_NODE,
    ROLLS_BACK,
    STAYS,
    SUCCEEDS,
    TIMELINES,
    WRONG,
)

pytestmark = pytest.mark.slow

SHARE = int(os.environ.get("SHARE") or 11)
"""One in so many combinations runs."""
SERVED, HANGING = "a URL that the pods serve", "a mistyped URL that hangs"
TRAILING_WAIT = "a trailing wait"
ADDITIONS = {
    "a passing test": {"then": smoke("example/passes")},
    "a test that cannot start": {"then": smoke("example/missing")},
    "a command that hangs": {"then": f"kubectl exec {TOOLBOX} -- curl http://web"},
    TRAILING_WAIT: {"then": "sleep 15m"},
    "a metric check without data": {"metric": []},
    "a URL that always answers": {"url": lambda _: 200},
    HANGING: {"url": lambda _: HANGS},
    SERVED: {"url": served_by_pods},
}
PLAIN = [
    timeline
    for timeline in TIMELINES
    if timeline.rollback
    and (timeline.right == ROLLS_BACK or {*timeline.right} <= {*STAYS})
    and timeline.name not in WRONG
    and (timeline.then, timeline.metric, timeline.canceled_at) == (None, None, None)
]
DIFFERENT = {
    ("new pods are unready for 4 s in every 40 s", "a command that hangs"): (
        KEPT, "Polls see such short faults by chance, and these end during the observation."),
    ("one of 5 pods is lost and finds no node", "a command that hangs"): (
        ROLLED_BACK, "The pod has used up its five minutes to start."),
    ("one of 5 pods is lost and finds no node", TRAILING_WAIT): (ROLLED_BACK, "The same."),
    ("the operator restarts between a gain and an outage", "a command that hangs"): (
        ROLLED_BACK, "The gain begins and ends while the command runs, when no pods are polled."),
    ("a ConfigMap repairs one workload and crashes another", SERVED): (
        KEPT, "A better URL outweighs pods, because the rollback is optional."),
    ("old pods recover by themselves and the release is stuck", SERVED): (
        KEPT, "The URL is better, and it cannot show why."),
    ("a stopped worker and a restart bring back two of three pods", SERVED): (
        ROLLED_BACK, "The stopped workload serves the URL, so the request has done harm."),
    ("an autoscaler scales to zero during the rollout", SERVED): (
        ROLLED_BACK, "Known limit: a URL that goes down for another reason looks like harm."),
    ("a dependency is away after a repair of two of three pods", SERVED): (
        ROLLED_BACK, "The same limit."),
}  # fmt: skip
"""The combinations whose verdict changes, because of the time they take or of what a URL shows."""
PLANNED_AGAIN = ("pods that were just restarted do not make a release a repair", HANGING)
"""The pods become ready during the baseline of the URL, which raises the risk."""
BROKEN = [
    Timeline("a missing image takes a workload down", ROLLS_BACK,
             Workload(3, OK, NO_IMAGE, kind="Recreate"), rollback="required"),
    Timeline("a release fails late, after its test has passed", ROLLS_BACK,
             Workload(2, OK, Behavior(unready=((70, inf),))), then=smoke("example/passes")),
    Timeline("a mounted file takes its users down", ROLLS_BACK,
             Workload(1, OK, Behavior(unready=((20, inf),)), change="mounted file", age=60)),
    Timeline("a Service loses its pods", ROLLS_BACK, Workload(2, change="Service selector")),
    Timeline("a release fails its metric check", ROLLS_BACK, Workload(1), metric=[1]),
    Timeline("a release takes its URL down", ROLLS_BACK, Workload(1),
             url=lambda harness: 502 if harness.container["image"] == NEW_IMAGE else 200),
    Timeline("a repair helps two of three pods", STAYS,
             Workload(3, CRASHING, [OK, OK, NO_NODE], kind="Recreate"), timeout=60),
    Timeline("a ConfigMap and a restart repair all pods", SUCCEEDS,
             Workload(2, CRASHING, OK, change="ConfigMap and restart"), observe=40),
    Timeline("a release repairs a stuck StatefulSet", SUCCEEDS,
             Workload(2, CRASHING, OK, kind="StatefulSet"), observe=40),
]  # fmt: skip
"""The timelines in which each API call fails in turn."""


def assert_same_outcome(timeline, harness):
    progress = harness.request.progress
    if timeline.right != ROLLS_BACK:
        assert harness.verdict in STAYS, harness.message
    elif progress and progress.possibly_applied:
        assert harness.verdict == ROLLED_BACK, harness.message


def combinations():
    pairs = list(itertools.product(PLAIN, ADDITIONS))[::SHARE]
    return [pytest.param(*pair, id=f"{pair[0].name}, with {pair[1]}") for pair in pairs]


@pytest.mark.parametrize(("timeline", "addition"), sampled(combinations()))
@in_virtual_time
async def test_an_addition_neither_keeps_harm_nor_undoes_a_repair(timeline, addition):
    allowed = timeline.allowed_operations and (*timeline.allowed_operations, "Apply", "Exec")
    added = timeline.having(**ADDITIONS[addition], allowed_operations=allowed, may_help=True)
    if (timeline.name, addition) == PLANNED_AGAIN:
        with pytest.raises(AssertionError, match="Pending, The risk was medium"):
            await result_of(added)
        return
    _, harness = await result_of(added)
    if "passing test" in addition and harness.verdict in SUCCEEDS:
        assert harness.request.progress.steps[-1].verified
    if different := DIFFERENT.get((timeline.name, addition)):
        assert harness.verdict == different[0], harness.message
    else:
        assert_same_outcome(timeline, harness)


def with_page(timeline):
    """The page needs a pod of the first workload, and fails with the new image of `other`."""

    def answer(harness):
        other = (live for path, live in harness.cluster.objects.items() if path.name == "other")
        return 502 if NEW_IMAGE in str(list(other)) else (timeline.url or served_by_pods)(harness)

    return timeline.having(url=answer, may_help=True)


HARMFUL = [
    *(
        timeline
        for timeline in PLAIN
        if timeline.right == ROLLS_BACK and not timeline.operator_down
    ),
    *(timeline for timeline in BROKEN if timeline.url),
][::-1][:: min(SHARE, 5)]


@pytest.mark.parametrize("timeline", sampled_if_brief(HARMFUL), ids=lambda timeline: timeline.name)
def test_a_trailing_wait_does_not_postpone_the_rollback_for_a_url(timeline):
    harnesses = []

    @in_virtual_time
    async def run(then):
        harnesses.append((await result_of(with_page(timeline).having(then=then)))[1])

    run(None)
    run("sleep 15m")
    plain, waiting = harnesses
    if plain.verdict == ROLLED_BACK:
        assert waiting.verdict == ROLLED_BACK, waiting.message
    if plain.request.progress.url_checks[0].result == "Worse":
        assert seconds_until_rollback(waiting) <= seconds_until_rollback(plain) + 10


@pytest.mark.parametrize("after", [3, 40])
@pytest.mark.parametrize("timeline", sampled_if_brief(HARMFUL), ids=lambda timeline: timeline.name)
@in_virtual_time
async def test_a_second_request_is_not_excused_by_the_outage_of_the_first(timeline, after):
    first = await proposed(with_page(timeline))
    _create(first, "other", Workload(1))
    await first.approve()
    running = asyncio.create_task(first.execute())
    await asyncio.sleep(after)
    second = first.another_request(
        "second", f"kubectl set image deployment/other main={NEW_IMAGE}", rollback_on_failure=True
    )
    await second.approve()
    await asyncio.gather(running, second.execute())
    [url] = second.request.progress.url_checks
    started = second.request.progress.steps[0].started_at
    has_first_ended = first.request.status.attempts[-1].finished_at <= started
    # A page that is down for good, or was down before both, cannot show the second harm.
    failed_before_first = first.request.progress.url_checks[0].baseline.failures
    was_down = url.baseline.failures and (has_first_ended or failed_before_first)
    assert second.verdict == ROLLED_BACK or was_down or url.started_during, second.message
    assert bool(url.started_during) == ("can hide new harm" in second.message)
    # If the second request may have made the URL worse, the first one keeps an earned gain.
    [own] = first.request.progress.url_checks
    is_spared = own.other_request and first.request.progress.spared_steps
    assert first.verdict == ROLLED_BACK or own.baseline or is_spared, first.message


def run_with_error(timeline, failing):
    """Run a request from its proposal, and return the harness and its API calls.

    The call with the index `failing` gets a 503, on the API server of the targets or the requests.
    """
    calls, harnesses = [], []

    def intercept(server):
        next_fault = server._next_fault

        def counted(verb):
            calls.append(verb)
            if len(calls) - 1 == failing:
                raise unavailable()
            return next_fault(verb)

        server._next_fault = counted

    @in_virtual_time
    async def run():
        harnesses.append(harness := await proposed(timeline))
        intercept(harness.cluster)
        intercept(harness.status_writer.server)
        while not harness.phase.terminal:
            if harness.request.current_plan and not harness.request.spec.signatures:
                harness.sign("alice", "bob")
            with suppress(ApiError):  # The work queue tries again.
                await harness.reconcile()
            await asyncio.sleep(1)
            assert asyncio.get_running_loop().time() < 3600, harness.message

    run()
    return harnesses[0], calls


def seconds_until_rollback(harness):
    progress = harness.request.progress
    starts = (entry.started_at - progress.steps[0].started_at for entry in progress.rollback)
    return min((start.total_seconds() for start in starts), default=0)


@pytest.mark.parametrize("timeline", sampled_if_brief(BROKEN), ids=lambda timeline: timeline.name)
def test_one_transient_error_neither_keeps_harm_nor_undoes_a_repair(timeline):
    undisturbed, calls = run_with_error(timeline, None)
    assert undisturbed.verdict in timeline.right, undisturbed.message
    for failing in range(0, len(calls), SHARE):
        harness, _ = run_with_error(timeline, failing)
        where = f"call {failing} ({calls[failing]}): {harness.message}"
        assert harness.verdict in timeline.right, where
        assert seconds_until_rollback(harness) <= seconds_until_rollback(undisturbed) + 45, where
