"""A request stays open while a later one that has replaced its change can still be rolled back."""

from __future__ import annotations

import asyncio
import io
from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.api.phase import Phase
from countersign.cli.plugin.output.progress import ProgressLog
from countersign.cli.plugin.output.screen import Screen
from countersign.client.goal import Goal
from countersign.i18n.language import Language, Locale
from countersign.view.offers import can_finish_early
from countersign.view.result.message import result_text
from tests.support.fakes.api_server import unavailable
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.incidents import ROLLED_BACK, VERIFIED
from tests.support.harnesses.overlaps import Attempt, Overlap, image, now, variables
from tests.support.harnesses.timelines import NEW_IMAGE, Workload
from tests.support.objects.builders import policy, under
from tests.support.properties import examples
from tests.support.virtual_time import VirtualTimeLoop, in_virtual_time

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
        "The URL cart is failing. Its requests failed with the change (HTTP status 500), so the "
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
    assert " ".join(output.getvalue().split()).count("stays open until try-2 has ended") == 1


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
    assert not can_finish_early(first.request)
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
async def test_a_cancellation_without_a_rollback_ends_the_wait():
    first = replace(RIGHT_FIRST, canceled_after=60, cancel_rolls_back=False)
    overlap = await (await Overlap.create()).run(first, RIGHT_SECOND)
    assert overlap.ended_at["try-1"] < 62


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


# --- Generated timelines --------------------------------------------------------------------------


@st.composite
def attempts(draw):
    """Two or three requests. A right one replaces the image, and a useless one only a variable."""
    at, drawn = 0, []
    for number in range(draw(st.integers(2, 3))):
        kind = draw(st.sampled_from(("right", "useless", "harmful", "harmful")))
        bad = f"bad-{draw(st.sampled_from((0, 20, 45, 70)))}-{number}"
        release, note = image(bad if kind == "harmful" else f"good-{number}"), f"note-{number}"
        forms = [(release,), (release, variables(NOTE=note)), (variables(NOTE=note), release)]
        if kind == "harmful":
            forms.append((variables(FLAG=bad, NOTE=note),))
        commands = (variables(NOTE=note),) if kind == "useless" else draw(st.sampled_from(forms))
        canceled_after = draw(st.none() | st.none() | st.integers(1, 200))
        rolls_back = draw(st.sampled_from((True, True, False)))
        drawn.append(Attempt(at, commands, canceled_after, rolls_back))
        at += draw(st.integers(2, 70))
    return drawn


RESTARTS = st.none() | st.tuples(st.integers(1, 300), st.sampled_from((1, 15, 200)))


@examples(60)
@given(attempts(), st.sampled_from((3, 20)), RESTARTS, st.sampled_from(("requested", "required")))
def test_the_page_works_in_the_end_or_the_last_request_says_that_it_fails(
    requests, start, restart, rollback
):
    async def run():
        overlap = await Overlap.create(start=start, rollback=rollback)
        await overlap.run(*requests, down=restart and (restart[0], sum(restart)))
        await asyncio.sleep(120)  # A harm that no request has waited for shows by then.
        return overlap, overlap.page_works

    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        overlap, page_works = runner.run(run())
    ended = [harness.request for harness in overlap.requests]
    told = [(each.metadata.name, each.status.message) for each in ended]
    ran = [each for each in ended if each.progress and each.progress.possibly_applied]
    ran.sort(key=lambda each: each.progress.steps[0].started_at)
    # A cancellation without a rollback is a user's decision to keep the change.
    if all(each.canceled_after is None or each.cancel_rolls_back for each in requests):
        assert page_works or ran[-1].status.outcome.health == "Failing", told
        # Only a request that starts during an outage is unable to notice its own harm.
        assert page_works or any(each.progress.url_checks[0].baseline.failures for each in ran), (
            told
        )
    for position, request in enumerate(ran):
        for name, value in values_of(request).items() if request.phase is Phase.SUCCEEDED else ():
            later = (values_of(each).get(name) for each in ran[position + 1 :])
            assert overlap.values.get(name) in (value, *filter(None, later)), told


def values_of(request):
    """Return what the commands of a request set, like `Overlap.values`."""
    words = (word for step in request.spec.steps for word in step.action.split() if "=" in word)
    return dict(word.replace("main=localhost/web:", "image=").split("=") for word in words)
