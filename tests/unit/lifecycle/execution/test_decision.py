"""The cases of `decide`, which needs neither an API server nor a clock."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from countersign.api.causes import Cause, Problem
from countersign.lifecycle.execution.actions import Observe, StepRef
from countersign.lifecycle.execution.watch import stages
from countersign.lifecycle.execution.watch.decision import (
    OPEN,
    SETTLED,
    Done,
    Failed,
    Interruption,
    Samples,
    decide,
)

NOON, STEP = datetime(2026, 3, 1, 12, tzinfo=UTC), StepRef(0)
VERIFICATION, LAST_ROLLOUT = stages.Verification(STEP), stages.LastRollout(STEP)
WAITING, FINAL_WAIT = stages.Waiting(STEP, NOON, ""), stages.FinalWait(STEP, NOON, "")
OBSERVATION = stages.Observation(NOON, Observe(timedelta(), timedelta(minutes=2)))
FINAL_POLL, OVERLAP = stages.FinalPoll(NOON), stages.Overlap(NOON, NOON)
SPARING_URLS, SPARING_METRICS = stages.SparingUrls(), stages.SparingMetrics(NOON, "", False)

WORSE_PODS = Failed(Problem(Cause.UNHEALTHY, "web has 0 of 3 pods ready"))
WORSE_URL = Failed(Problem(Cause.URL_WORSE, "cart is down"))
BAD_METRIC = Failed(Problem(Cause.METRIC_FAILED, "errors is 0.5"))
BETTER_METRIC = Failed(Problem(Cause.METRIC_FAILED, "errors fell to 0.2", has_helped=True))
NO_DATA = Failed(Problem(Cause.METRIC_UNKNOWN, "errors has no data"))
UNREADABLE = Failed(Problem(Cause.UNREADABLE, "web could not be read"))
ROLLED_OUT, ENDED, GOES_ON = Done("rolled out"), Done(None), None
STOPPED, REPLACED = Interruption.STOPPED, Interruption.REPLACED


def case(name, expected, stage, *, is_stopped=False, is_replaced=False, **sources):
    """A source with a list, such as two URLs, has several findings."""
    findings = tuple(
        (source, finding)
        for source, found in sources.items()
        for finding in (found if isinstance(found, list) else [found])
    )
    return pytest.param(stage, Samples(findings, is_stopped, is_replaced), expected, id=name)


CASES = [
    case("a rollout goes on", GOES_ON, VERIFICATION, work=OPEN, pods=OPEN),
    case("a step without pods goes on", GOES_ON, VERIFICATION, work=OPEN, pods=SETTLED),
    case("a rollout is complete", ROLLED_OUT, LAST_ROLLOUT, work=ROLLED_OUT, pods=OPEN, urls=OPEN),
    case("worse pods end a rollout", WORSE_PODS, VERIFICATION, work=OPEN, pods=WORSE_PODS),
    case("a URL ends the last rollout", WORSE_URL, LAST_ROLLOUT, work=OPEN, urls=WORSE_URL),
    case("no URL ends an earlier step", GOES_ON, VERIFICATION, work=OPEN, urls=WORSE_URL),
    case("no URL ends a wait between changes", GOES_ON, WAITING, work=OPEN, urls=WORSE_URL),
    case("a URL ends a final wait", WORSE_URL, FINAL_WAIT, work=OPEN, urls=WORSE_URL),
    case("a cancellation ends a wait", STOPPED, WAITING, work=OPEN, is_stopped=True),
    case("complete work is not canceled", ROLLED_OUT, VERIFICATION, work=ROLLED_OUT, is_stopped=True),
    case("an observation waits for its URLs", GOES_ON, OBSERVATION, pods=SETTLED, urls=[SETTLED, OPEN]),
    case("an observation does not wait for controllers", ENDED, OBSERVATION,
         pods=SETTLED, metrics=SETTLED, urls=SETTLED, controllers=OPEN),
    case("one worse URL is enough", WORSE_URL, OBSERVATION, pods=OPEN, urls=[SETTLED, WORSE_URL]),
    case("a bad metric does not wait", BAD_METRIC, OBSERVATION, pods=OPEN, metrics=BAD_METRIC),
    case("missing data waits for harm", GOES_ON, OBSERVATION, pods=OPEN, metrics=NO_DATA),
    case("a metric that has improved waits too", GOES_ON, OBSERVATION, pods=OPEN, metrics=BETTER_METRIC),
    case("missing data fails in the end", NO_DATA, OBSERVATION, pods=SETTLED, metrics=NO_DATA),
    case("harm outranks an earlier doubt", WORSE_URL, OBSERVATION, pods=UNREADABLE, urls=WORSE_URL),
    case("the first of two doubts counts", UNREADABLE, OBSERVATION, pods=UNREADABLE, metrics=NO_DATA),
    case("a later request may be the cause", REPLACED, OBSERVATION, urls=WORSE_URL, is_replaced=True),
    case("a final wait pauses for it", REPLACED, FINAL_WAIT, work=OPEN, is_replaced=True),
    case("so does the final poll", REPLACED, FINAL_POLL, pods=OPEN, is_replaced=True),
    case("a canceled request does not wait for it", STOPPED, OBSERVATION,
         pods=OPEN, is_replaced=True, is_stopped=True),
    case("the wait for it goes on", GOES_ON, OVERLAP, pods=OPEN, urls=OPEN, is_replaced=True),
    case("harm ends the wait for it", WORSE_URL, OVERLAP, pods=OPEN, urls=WORSE_URL, is_replaced=True),
    case("its end ends the wait", ENDED, OVERLAP, pods=ENDED, urls=OPEN, is_replaced=True),
    case("a rollback does not pause for it", GOES_ON, stages.Rollback(), work=OPEN, is_replaced=True),
    case("all URLs are judged before a step is spared", GOES_ON, SPARING_URLS, urls=[WORSE_URL, OPEN]),
    case("those URLs fail nothing themselves", ENDED, SPARING_URLS, urls=[WORSE_URL, SETTLED]),
    case("a bad metric spares nothing", BAD_METRIC, SPARING_METRICS, metrics=BAD_METRIC),
    case("the end waits for a controller", GOES_ON, stages.ControllerWait(), controllers=OPEN),
    case("the last rounds are complete", ENDED, stages.LastRounds(NOON), urls=[SETTLED, SETTLED]),
    case("a stage without any source ends", ENDED, stages.LastRounds(NOON)),
]  # fmt: skip


@pytest.mark.parametrize(("stage", "samples", "expected"), CASES)
def test_the_decision(stage, samples, expected):
    assert decide(stage, samples) == expected


def test_the_table_has_a_row_for_each_stage():
    classes = (each for each in vars(stages).values() if isinstance(each, type))
    assert {each for each in classes if issubclass(each, stages.Stage)} == set(stages.ROLES)
