"""The verdict of the real reconciler for each timeline of `timelines.py`."""

from __future__ import annotations

import pytest

from tests.support.harnesses.incidents import KEPT, ROLLED_BACK, UNVERIFIED, VERIFIED
from tests.support.harnesses.timelines import result_of
from tests.support.properties import sampled
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import TIMELINES

LATE = f"{ROLLED_BACK}, late"
WRONG = {
    "a client gets a new password before its database does": (
        ROLLED_BACK, "The pods cannot become ready until another request has run."),
    "a node arrives after 50 s with a rollback": (
        ROLLED_BACK, "With a rollback, an outage does not wait for a new node."),
    "two of 20 new pods crash every 60 s": (
        UNVERIFIED, "A tenth of the pods may be missing, and none restarts three times in time."),
    "a useless ConfigMap change for a crashing and a healthy workload": (
        UNVERIFIED, "It looks like a harmless change with a crashing neighbor."),
    "a database returns and then the bad release crashes": (
        KEPT, "The workload has been better, and that is remembered."),
    "a dependency is away after a release of ready pods": (
        ROLLED_BACK, "A dependency that fails during the observation looks like harm."),
    "the operator is down during the whole gain": (
        ROLLED_BACK, "No operator has seen the gain."),
    "repaired pods crash four times until their database is up": (
        ROLLED_BACK, "Three restarts of a new pod fail the request."),
    "a release with more replicas crashes three of five pods late": (
        KEPT, "The added pods have served for 30 seconds, so the workload has been better."),
    "a database returns during a useless release": (
        f"{VERIFIED}, helped", "Pods do not show why they have recovered."),
    "ready pods get a wrong upstream": (
        f"{VERIFIED}, helped", "Ready pods can answer with errors. Yes has no proof here."),
    "a ready cache gets too little memory": (
        f"{VERIFIED}, helped", "Ready pods can answer with errors. Yes has no proof here."),
    "a reloader starts pods that are never ready": (
        UNVERIFIED, "The old pods still serve, and no step waits for the reloader's rollout."),
    "an init container waits forever": (
        LATE, "It looks like a migration until the timeout."),
    "a pod that was once unready is replaced by one that is never ready": (
        LATE, "It looks like a slow start."),
}  # fmt: skip
"""The timelines that the judge gets wrong, with the result that it gives instead, and why."""


@pytest.mark.parametrize("timeline", sampled(TIMELINES), ids=lambda timeline: timeline.name)
@in_virtual_time
async def test_a_timeline_gets_a_right_verdict_unless_it_is_listed_as_wrong(timeline):
    result, harness = await result_of(timeline)
    expected = WRONG[timeline.name][:1] if timeline.name in WRONG else timeline.right
    assert result in expected, f"{result} at {harness.record.ended} s: {harness.message}"


def test_each_wrong_result_belongs_to_one_timeline_and_is_not_right():
    right = {timeline.name: timeline.right for timeline in TIMELINES}
    assert len(right) == len(TIMELINES)
    assert [name for name, (result, _) in WRONG.items() if result in right[name]] == []
