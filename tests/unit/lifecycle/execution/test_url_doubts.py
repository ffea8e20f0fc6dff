"""A URL that fails too often is `Unknown`, and rounds that do not count say nothing."""

import itertools

import pytest

from countersign.api.url_progress import Round
from countersign.evidence.checks.urls import is_unsteady
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import ROLLED_BACK, UNVERIFIED
from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload, result_of
from tests.support.nights.night import (
    Cancellation,
    Ending,
    Interruption,
    NewPods,
    Night,
    OldPods,
    Rollout,
)
from tests.support.nights.run import run
from tests.support.virtual_time import START, in_virtual_time, now

pytestmark = pytest.mark.slow

RELEASE = Timeline("a release", (), Workload(2))
END_OF_OBSERVATION = 140


def health(harness):
    return harness.request.status.outcome.health


@pytest.mark.parametrize(
    ("failures", "is_in_doubt"),
    [
        ([4, 3, 3], True),
        ([3, 3, 3], False),
        ([9, 9], False),
        ([4, 3, 3, 0, 0], True),
        ([4, 3, 3, 0, 0, 0], False),
        ([20, 20, 10, 0, 0], False),
        ([20, 0, 20, 20, 1], True),
    ],
)
def test_a_doubt_needs_ten_failures_and_a_tenth_in_three_rounds_since_the_page_was_down(
    failures, is_in_doubt
):
    assert is_unsteady([Round(at=START, failures=count) for count in failures]) == is_in_doubt


@pytest.mark.parametrize("share", [0.3, 0.4, 0.6])
@pytest.mark.parametrize("old", [OldPods("fail"), OldPods("fail", 0.35)], ids=["down", "partly"])
def test_a_repair_that_leaves_many_requests_failing_is_not_healthy(old, share):
    for seed in range(4):
        [request] = run(Night(old, NewPods("fail", share), seed=seed)).requests
        assert request.health in ("Unknown", "Failing"), request.message


def test_a_running_request_is_not_healthy_so_far_while_a_quarter_of_the_requests_fail():
    harness = run(Night(OldPods("fail"), NewPods("fail", 0.4))).requests[0].harness
    assert not any("healthy" in status.message for status in harness.status_writer.saved)


def test_the_failures_of_a_rollout_raise_no_doubt():
    [request] = run(Night(OldPods("begin to fail", 0.35, at=5), rollout=Rollout(8, 45))).requests
    assert request.health == "Healthy", request.message


@pytest.mark.parametrize(
    "fields", [{}, {"operator_down": (125, 130)}, {"then": "sleep 120"}], ids=str
)
@in_virtual_time
async def test_a_doubt_survives_a_restart_and_a_final_wait(fields):
    def flapping(_):
        return 503 if 20 < now() < 115 and now() % 30 < 20 else 200

    verdict, harness = await result_of(RELEASE.having(url=flapping, **fields))
    assert (verdict, health(harness)) == (UNVERIFIED, "Unknown"), harness.message


@pytest.mark.parametrize("back_at", [250, 260, 270])
def test_one_good_round_does_not_end_the_observation_of_a_page_that_comes_and_goes(back_at):
    night = Night(new=NewPods("flap"), operator=Interruption("restarts", 10, back_at - 10))
    [request] = run(night).requests
    assert request.health != "Healthy", request.message


def test_a_request_that_is_canceled_without_an_operator_is_judged_by_new_rounds():
    night = Night(
        new=NewPods("fail", seconds=45),
        operator=Interruption("restarts", 40, 200),
        cancellation=Cancellation(100, rolls_back=False),
    )
    [request] = run(night).requests
    assert (request.cause, bool(request.rolled_back)) == ("UrlWorse", True), request.message


@in_virtual_time
async def test_a_rollback_clears_a_doubt():
    def page(harness):
        is_down = now() > 110 or now() % 30 < 20
        return 503 if harness.container["image"] == NEW_IMAGE and is_down else 200

    verdict, harness = await result_of(RELEASE.having(url=page))
    assert any(s.progress and s.progress.has_url_in_doubt for s in harness.status_writer.saved)
    assert (verdict, health(harness)) == (ROLLED_BACK, "Healthy")


@in_virtual_time
async def test_a_rollback_to_a_page_that_fails_in_part_is_not_healthy():
    statuses = itertools.cycle((200, 200, 500))
    crashing = Workload(2, new=Behavior(crashes_after=1))
    verdict, harness = await result_of(Timeline("", (), crashing, url=lambda _: next(statuses)))
    assert (verdict, health(harness)) == (ROLLED_BACK, "Unknown")
    assert "Some requests to cart kept failing." in harness.message


@in_virtual_time
async def test_two_good_requests_after_a_rollback_do_not_make_a_page_healthy():
    statuses = itertools.cycle((200, 200, 500))

    def page(harness):
        progress = harness.request.progress
        return next(statuses) if progress and progress.rollback else 200

    crashing = Workload(2, new=Behavior(crashes_after=1))
    _, harness = await result_of(Timeline("", (), crashing, url=page))
    assert health(harness) == "Failing", harness.message


@in_virtual_time
async def test_a_rate_limit_after_a_failed_round_prolongs_neither_the_request_nor_the_outage():
    def page(_):
        return 200 if now() < 100 else 503 if now() < 110 else 429

    _, harness = await result_of(RELEASE.having(url=page))
    assert (health(harness), now() < END_OF_OBSERVATION + 30) == ("Unknown", True)
    assert harness.counts("URL cart")[1] == "0/20 (for about 10s)"


@in_virtual_time
async def test_the_time_without_an_operator_does_not_count_toward_an_outage():
    timeline = RELEASE.having(
        url=lambda _: 503 if 60 < now() < 72 else 200, operator_down=(72, 400)
    )
    _, harness = await result_of(timeline)
    assert "The URL cart failed for about 10s in between." in harness.message


@in_virtual_time
async def test_a_page_that_never_gives_a_clear_answer_prolongs_the_observation_by_90_seconds():
    statuses = itertools.cycle((500, *[200] * 9))
    timeline = RELEASE.having(url=lambda _: next(statuses) if now() > 100 else 200)
    await result_of(timeline)
    assert now() <= END_OF_OBSERVATION + 90


def test_the_failed_rounds_of_a_final_wait_and_of_the_observation_add_up():
    """Each of the two has only two failed rounds after the page first worked."""
    night = Night(
        OldPods("work"),
        NewPods("flap"),
        rollout=Rollout(3, 3, "default"),
        ending=Ending("sleep", 60),
        cancellation=Cancellation(150, rolls_back=False),
    )
    [request] = run(night).requests
    assert request.health == "Unknown", request.message
