"""The cases of `decide`, which needs neither an API server nor a clock, and the loop around it."""

import asyncio
from types import SimpleNamespace

import pytest

from countersign.api.causes import Cause, Problem
from countersign.lifecycle.execution.watch.decision import Done, Interruption, decide
from countersign.lifecycle.execution.watch.loop import Sources, watch
from countersign.lifecycle.execution.watch.stages import ROLES, Stage
from countersign.timing.stopping import Stop
from tests.support.virtual_time import in_virtual_time, now

WORSE_PODS = Problem(Cause.UNHEALTHY, "web has 0 of 3 pods ready")
WORSE_URL = Problem(Cause.URL_WORSE, "cart is down")
BETTER_METRIC = Problem(Cause.METRIC_FAILED, "errors fell to 0.2", is_harmless=True)
NO_DATA = Problem(Cause.METRIC_UNKNOWN, "errors has no data")
UNREADABLE = Problem(Cause.UNREADABLE, "web could not be read")
RUNNING, SETTLED = "running", "settled"
ROLLED_OUT, ENDED, GOES_ON = Done("rolled out"), Done(None), None
STOPPED, REPLACED = Interruption.STOPPED, Interruption.REPLACED


def case(name, expected, stage, *states, is_stopped=False, is_replaced=False):
    signals = {"is_stopped": is_stopped, "is_replaced": is_replaced}
    return pytest.param(Stage[stage], states, signals, expected, id=name)


CASES = [
    case("a rollout goes on", GOES_ON, "VERIFICATION", RUNNING, RUNNING),
    case("a step without pods goes on", GOES_ON, "VERIFICATION", RUNNING, SETTLED),
    case("a rollout is complete", ROLLED_OUT, "LAST_ROLLOUT", ROLLED_OUT, RUNNING, RUNNING),
    case("worse pods end a rollout", WORSE_PODS, "VERIFICATION", RUNNING, WORSE_PODS),
    case("a URL ends a final wait", WORSE_URL, "FINAL_WAIT", RUNNING, RUNNING, WORSE_URL),
    case("a cancellation ends a wait", STOPPED, "WAIT", RUNNING, is_stopped=True),
    case("complete work is not canceled", ROLLED_OUT, "VERIFICATION", ROLLED_OUT, is_stopped=True),
    case("an observation waits for each source", GOES_ON, "OBSERVATION", SETTLED, RUNNING),
    case("an observation is complete", ENDED, "OBSERVATION", SETTLED, SETTLED),
    case("harm does not wait", WORSE_URL, "OBSERVATION", RUNNING, SETTLED, WORSE_URL),
    case("missing data waits for harm", GOES_ON, "OBSERVATION", RUNNING, NO_DATA),
    case("so does a metric that has improved", GOES_ON, "OBSERVATION", RUNNING, BETTER_METRIC),
    case("missing data fails in the end", NO_DATA, "OBSERVATION", SETTLED, NO_DATA),
    case("harm outranks a doubt", WORSE_URL, "OBSERVATION", UNREADABLE, WORSE_URL),
    case("the first of two doubts counts", UNREADABLE, "OBSERVATION", UNREADABLE, NO_DATA),
    case("a later request may be the cause", REPLACED, "OBSERVATION", WORSE_URL, is_replaced=True),
    case("a final wait pauses for it", REPLACED, "FINAL_WAIT", RUNNING, is_replaced=True),
    case("so does the final poll", REPLACED, "FINAL_POLL", SETTLED, is_replaced=True),
    case("a canceled request does not wait for it", STOPPED, "OBSERVATION", RUNNING,
         is_replaced=True, is_stopped=True),
    case("the wait for it goes on", GOES_ON, "OVERLAP", RUNNING, is_replaced=True),
    case("harm ends the wait for it", WORSE_URL, "OVERLAP", WORSE_URL, RUNNING, is_replaced=True),
    case("its end ends the wait", ENDED, "OVERLAP", ENDED, RUNNING, is_replaced=True),
    case("a rollback does not pause for it", GOES_ON, "OTHER", RUNNING, is_replaced=True),
]  # fmt: skip


@pytest.mark.parametrize(("stage", "states", "signals", "expected"), CASES)
def test_the_decision(stage, states, signals, expected):
    assert decide(stage, states, **signals) == expected


def test_the_table_has_a_row_for_each_stage():
    assert list(ROLES) == list(Stage)


def execution():
    journal = SimpleNamespace(progress=SimpleNamespace(awaited_steps=()))
    return SimpleNamespace(journal=journal, stop=Stop())


async def after(seconds, result=None):
    await asyncio.sleep(seconds)
    if isinstance(result, Exception):
        raise result
    return result


@pytest.mark.parametrize(
    ("stage", "expected", "second"),
    [(Stage.WAIT, ROLLED_OUT, 60), (Stage.FINAL_WAIT, WORSE_URL, 30)],
)
@in_virtual_time
async def test_only_the_sources_that_the_table_turns_on_run(stage, expected, second):
    sources = Sources(pods=[after(999)], urls=(after(30, WORSE_URL) for _ in range(1)))
    ending = await watch(execution(), stage, after(60, ROLLED_OUT.result), sources)
    assert (ending, now()) == (expected, second)


@pytest.mark.parametrize("result", [WORSE_PODS, KeyError("a bug")])
@in_virtual_time
async def test_a_source_that_only_reports_neither_fails_nor_holds_up_a_stage(result):
    controllers = [after(5, result), after(999)]
    sources = Sources(pods=[after(60)], metrics=[], urls=[], controllers=controllers)
    assert (await watch(execution(), Stage.OBSERVATION, sources=sources), now()) == (ENDED, 60)


@in_virtual_time
async def test_a_stage_cannot_forget_a_source():
    with pytest.raises(ValueError, match="OVERLAP lacks its urls"):
        await watch(execution(), Stage.OVERLAP, sources=Sources(pods=[]))
