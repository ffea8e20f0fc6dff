"""A request stays open while a later one that has replaced its change can still be rolled back."""

import asyncio
import io
from dataclasses import replace

import pytest

from countersign.cli.plugin.output.progress import ProgressLog
from countersign.cli.plugin.output.screen import Screen
from countersign.client.goal import Goal
from countersign.evidence.results.readings import readings_of
from countersign.i18n.language import Language, Locale
from countersign.view.result.message import result_text
from tests.support.fakes.api_server import unavailable
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import ROLLED_BACK, VERIFIED
from tests.support.harnesses.overlaps import Attempt, Overlap, image, variables
from tests.support.harnesses.timelines import NEW_IMAGE, Workload
from tests.support.nights.night import (
    Ending,
    LaterRequest,
    NewPods,
    Night,
    OldPods,
    Rollout,
    Worker,
)
from tests.support.nights.run import run
from tests.support.objects.builders import policy, under
from tests.support.virtual_time import in_virtual_time, now

pytestmark = pytest.mark.slow

BEFORE = {"image": "1"}
FIRST, SECOND = Attempt(0, (image("bad-50"),)), Attempt(30, (image("bad-20"),))
RIGHT_FIRST, RIGHT_SECOND = Attempt(0, (image(2),)), Attempt(30, (image(3),))
LONG_SECOND = Attempt(30, (image(3), "sleep 600"), observe_for="1h")


def verdicts(overlap):
    return [harness.verdict for harness in overlap.requests]


def changes(overlap):
    return [harness.request.status.outcome.change for harness in overlap.requests]


@pytest.mark.parametrize("down", [None, (20, 25), (40, 45), (70, 300), (100, 101)])
@pytest.mark.parametrize("start", [3, 25], ids=["observed", "verified"])
@in_virtual_time
async def test_the_first_bad_image_does_not_return_with_the_rollback_of_the_second(start, down):
    overlap = await (await Overlap.create(start=start)).run(FIRST, SECOND, down=down)
    assert (overlap.values, changes(overlap)) == (BEFORE, ["RolledBack", "RolledBack"])


@in_virtual_time
async def test_the_second_result_names_the_request_whose_change_it_has_restored():
    overlap = await (await Overlap.create()).run(FIRST, SECOND)
    assert overlap.requests[1].message == (
        "The URL cart is failing. The URL failed during the request (HTTP status 500), so the "
        "change was rolled back. The rollback has restored the change of request try-1, which was "
        "unproven. Check it now."
    )


@in_virtual_time
async def test_waiting_for_the_first_request_reports_the_second():
    overlap, output = await Overlap.create(), io.StringIO()
    await overlap.run(RIGHT_FIRST, SECOND)
    first = overlap.requests[0].request
    log = ProgressLog(Screen(err=output), first, Goal.END)
    for status in overlap.base.status_writer.saved:
        if status.uid == first.metadata.uid:
            log.update(first.with_status(status))
    text = " ".join(output.getvalue().split())
    assert "The URL cart is failing." in text
    assert text.count("stays open until try-2 has ended") == 2, "once for each health"


@in_virtual_time
async def test_a_harmful_variable_is_rolled_back_although_the_other_was_replaced():
    first = Attempt(0, (variables(A="bad-50", B=2),))
    overlap = await (await Overlap.create()).run(first, Attempt(30, (variables(B=3),)))
    assert (overlap.values, verdicts(overlap)) == (BEFORE, [ROLLED_BACK, ROLLED_BACK])


@pytest.mark.parametrize("start", [3, 25], ids=["observed", "verified"])
@in_virtual_time
async def test_a_right_change_is_not_blamed_for_the_second_and_is_observed_again(start):
    overlap = await (await Overlap.create(start=start)).run(RIGHT_FIRST, SECOND)
    assert (overlap.values, verdicts(overlap)) == ({"image": "2"}, [VERIFIED, ROLLED_BACK])
    assert changes(overlap) == ["Applied", "RolledBack"]
    assert overlap.ended_at["try-1"] >= overlap.ended_at["try-2"] + 120
    assert overlap.requests[0].request.status.outcome.health == "Healthy"


@in_virtual_time
async def test_a_metric_that_the_second_request_has_spoiled_does_not_count():
    overlap = await Overlap.create(metric=[0], observe=20)
    overlap.base.prometheus.values = lambda second: [int(75 <= second < 130)]
    await overlap.run(RIGHT_FIRST, Attempt(40, (image(3),)))
    assert (overlap.values, verdicts(overlap)) == ({"image": "2"}, [VERIFIED, ROLLED_BACK])


@in_virtual_time
async def test_a_second_request_that_succeeds_stays_and_the_first_names_it_meanwhile():
    overlap = await Overlap.create()
    running = asyncio.create_task(overlap.run(FIRST, RIGHT_SECOND))
    await asyncio.sleep(140)
    first = overlap.requests[0]
    assert (first.phase, first.request.progress.later_requests.running) == ("Executing", ("try-2",))
    assert first.message == (
        "The health of web is not known yet. The change was replaced by request try-2. This "
        "request stays open until try-2 has ended, in case that is rolled back."
    )
    assert first.request.is_observed
    assert readings_of(first.request).signs_of_harm, "keeping it now would be no success"
    assert "try-2 結束" in result_text(first.request, Language(Locale.ZH_TW))
    await running
    assert (overlap.values, changes(overlap)) == ({"image": "3"}, ["Overwritten", "Applied"])
    assert (first.phase, first.request.needs_alarm) == ("Succeeded", False)
    assert overlap.ended_at["try-1"] <= overlap.ended_at["try-2"] + 30


@pytest.mark.parametrize(("second", "left"), [(SECOND, "1"), (RIGHT_SECOND, "3")])
@in_virtual_time
async def test_the_rollback_of_a_canceled_request_waits_for_the_second(second, left):
    first = replace(RIGHT_FIRST, canceled_after=40)
    overlap = await Overlap.create()
    running = asyncio.create_task(overlap.run(first, second))
    await asyncio.sleep(50)
    assert "Its rollback waits for request try-2" in overlap.requests[0].message
    await running
    assert overlap.values == {"image": left}
    if second is RIGHT_SECOND:
        message = overlap.requests[0].message
        assert message.startswith("Request try-2 has replaced the change."), message
        assert "propose" not in message


@in_virtual_time
async def test_harm_to_another_workload_is_rolled_back_without_waiting():
    overlap = await Overlap.create(Workload(2, new=Behavior(unready=((45, 9999),))))
    first = Attempt(0, (f"kubectl set image deployment/worker main={NEW_IMAGE}", image(2)))
    running = asyncio.create_task(overlap.run(first, Attempt(30, (image("bad-90"),))))
    await asyncio.sleep(110)
    assert overlap.requests[0].request.progress.rolled_back == (0,)
    await running
    assert (overlap.values, changes(overlap)) == (BEFORE, ["RolledBack", "RolledBack"])


@in_virtual_time
async def test_a_plain_cancellation_does_not_end_the_wait():
    first = replace(RIGHT_FIRST, canceled_after=60, cancel_rolls_back=False)
    overlap = await (await Overlap.create()).run(first, RIGHT_SECOND)
    assert overlap.ended_at["try-1"] >= overlap.ended_at["try-2"]


@pytest.mark.parametrize(
    ("event", "end"), [("nothing", 3660), ("deleted", 145), ("unreadable", 145), ("suspended", 145)]
)
@in_virtual_time
async def test_the_wait_ends_after_an_hour_or_if_the_second_request_is_stuck(event, end):
    async def fail(*_):
        raise unavailable()

    async def find_nothing(*_):
        return None

    overlap = await Overlap.create()
    second = Attempt(30, (image(3), "sleep 30", variables(A=1)))
    running = asyncio.create_task(
        overlap.run(RIGHT_FIRST, second if event == "suspended" else LONG_SECOND)
    )
    await asyncio.sleep(50)
    if event == "suspended":
        overlap.base.policies.circumstances = under(policy(suspend=True))
    elif event != "nothing":
        overlap.base.incident_repository.request = fail if event == "unreadable" else find_nothing
    await asyncio.sleep(end - 40 - now())
    assert overlap.requests[0].phase == "Executing"
    await asyncio.sleep(45)
    assert [harness.phase for harness in overlap.requests] == ["Succeeded", "Executing"]
    running.cancel()


@in_virtual_time
async def test_a_metric_check_that_was_running_starts_again_after_a_second_request_succeeds():
    """Otherwise, it would catch up on the seconds in which the second request spoiled the metric."""
    overlap = await Overlap.create(metric=[0])
    overlap.base.prometheus.values = lambda second: [int(90 <= second < 125)]
    first = Attempt(0, (variables(A=1), image(2)))
    await overlap.run(first, Attempt(80, (image(3),)))
    assert overlap.values == {"image": "3", "A": "1"}, overlap.requests[0].message
    progress = overlap.requests[0].request.progress
    assert [check.state for check in progress.checks] == ["Passed"]
    assert overlap.requests[0].seconds(progress.observed_since) >= overlap.ended_at["try-2"] - 2


@pytest.mark.parametrize("wait", ["sleep 60", "sleep 600"])
@in_virtual_time
async def test_a_right_change_is_not_blamed_for_a_second_request_during_its_last_wait(wait):
    first, second = Attempt(0, (image(2), wait)), Attempt(30, (image("bad-0"),))
    overlap = await (await Overlap.create()).run(first, second)
    assert (overlap.values, verdicts(overlap)) == ({"image": "2"}, [VERIFIED, ROLLED_BACK])
    assert overlap.ended_at["try-1"] > int(wait.split()[1]) + 120


@in_virtual_time
async def test_a_right_second_attempt_is_not_blamed_for_the_pods_of_the_first():
    overlap = await Overlap.create(start=25)
    await overlap.run(Attempt(0, (image("bad-70"),)), Attempt(65, (image(3),)))
    assert overlap.values == {"image": "3"}, overlap.requests[1].message


def test_a_request_that_was_replaced_in_its_rollout_does_not_end_on_its_old_count_of_pods():
    fix = LaterRequest(20, "web", NewPods("work"))
    first, _ = run(Night(rollout=Rollout(2, 45, "StatefulSet"), later=(fix,))).requests
    assert first.health != "Failing", first.message


def test_a_third_request_does_not_make_the_second_look_like_a_foreign_writer():
    fixes = tuple(LaterRequest(at, "web", NewPods("work")) for at in (20, 40))
    first, *_ = run(Night(rollout=Rollout(3, 30), form="file", later=fixes)).requests
    assert first.harness.request.progress.failure.cause == "LaterRequest"
    assert first.rolled_back is None, first.message


# --- The first request goes on requesting its URLs ------------------------------------------------

BAD_LATER = NewPods("fail", seconds=45)
WORKER = Worker(Rollout(1), NewPods("work"), serves_page=False, is_first=True)


def test_a_request_that_waits_reports_its_page_as_failing():
    stuck = LaterRequest(30, "web", NewPods("cannot start"))
    first, second = run(Night(new=BAD_LATER, later=(stuck,))).requests
    written = [first.harness.request.with_status(s) for s in first.harness.status_writer.saved]
    waiting = [request for request in written if "stays open until" in request.status.message]
    assert [request.status.message.partition(".")[0] for request in waiting[:2]] == [
        "The health of web is not known yet",
        "The URL cart is failing",
    ]
    assert first.rolled_back > second.rolled_back


@pytest.mark.parametrize("lack", [{"has_url": False}, {"has_rollback": False}], ids=str)
def test_a_url_that_cannot_roll_back_the_later_request_decides_for_the_first(lack):
    stuck = LaterRequest(30, "worker", NewPods("cannot start"), **lack)
    result = run(Night(new=BAD_LATER, worker=WORKER, later=(stuck,)))
    first, second = result.requests
    assert result.world.at(100).releases == {"web": "1", "worker": "3"}, result.story
    assert first.ended > second.ended, "the rollback of the replaced step has waited"


def test_such_a_url_also_ends_a_final_wait_that_the_later_request_has_interrupted():
    fix = LaterRequest(30, "worker", NewPods("work"), has_url=False)
    night = Night(new=BAD_LATER, worker=WORKER, ending=Ending("sleep", 600), later=(fix,))
    result = run(night)
    assert result.world.at(120).releases == {"web": "1", "worker": "3"}, result.story
    assert "Verifying" not in result.requests[0].harness.step_states


def test_such_a_url_does_not_decide_while_a_rollout_of_the_first_request_is_incomplete():
    night = Night(
        OldPods("are broken by the first new pod"),
        rollout=Rollout(3, 40),
        worker=WORKER._replace(rollout=Rollout(1, 40)),
        form="file",
        later=(LaterRequest(10, "worker", NewPods("work"), has_url=False),),
    )
    assert run(night).world.releases == {"web": "2", "worker": "3"}


def test_a_url_that_can_roll_back_the_later_request_decides_nothing_for_the_first():
    worker = WORKER._replace(serves_page=True)
    result = run(Night(worker=worker, later=(LaterRequest(30, "worker", NewPods("fail")),)))
    assert [request.health for request in result.requests[:1]] == ["Healthy"]
    assert result.world.releases == {"web": "2", "worker": "2"}


def test_a_second_request_is_no_foreign_writer_after_the_rollback_of_a_third():
    second = LaterRequest(16, "worker", NewPods("work"), has_url=False)
    third = LaterRequest(72, "worker", NewPods("crash"))
    worker = Worker(Rollout(4, 40), NewPods("work"), serves_page=True, is_first=True)
    night = Night(
        OldPods("fail"), rollout=Rollout(3, 30), worker=worker, form="file", later=(second, third)
    )
    result = run(night)
    assert result.world.releases == {"web": "2", "worker": "3"}, result.story
