"""Neither a wait nor another request keeps a URL check from noticing harm."""

import asyncio
from math import inf

import pytest

from countersign.client.waiting import how_to_stop
from countersign.i18n.language import Language, Locale
from countersign.timing.stopping import Stop
from countersign.view.headline import headline
from countersign.view.request import view_of
from countersign.view.result.message import result_text
from tests.support.cluster.steps import smoke
from tests.support.fakes.pages import CART, pages, served_by_pods
from tests.support.harnesses.incidents import KEPT, ROLLED_BACK, UNVERIFIED, VERIFIED
from tests.support.harnesses.interfaces import state_of
from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload, proposed, result_of
from tests.support.harnesses.url_checks import RELEASE, page
from tests.support.objects.builders import policy, under
from tests.support.objects.workloads import config_map
from tests.support.virtual_time import in_virtual_time, now

pytestmark = pytest.mark.slow

HARMFUL = RELEASE.having(url=page(200, 502), rollback="required")
CHINESE = Language(Locale.ZH_TW)


async def with_delay(timeline, delay):
    harness = await proposed(timeline)
    required = policy(rollbackOnFailure=True, urlChecks=[CART | {"initialDelay": delay}])
    harness.policies.circumstances = under(required)
    await harness.approve()
    return harness


# --- Waits after the last change ------------------------------------------------------------------


@pytest.mark.parametrize(
    "then",
    [
        "sleep 15m",
        "\n".join(["sleep 15"] * 9),
        "kubectl wait --for=delete deployment/web --timeout=15m",
        f"sleep 15m\n{smoke('example/passes')}",
        f"{smoke('example/passes')}\nsleep 15m",
    ],
    ids=["sleep", "short sleeps", "wait", "before a test", "after a test"],
)
@in_virtual_time
async def test_a_wait_after_the_last_change_does_not_postpone_the_rollback(then):
    verdict, harness = await result_of(HARMFUL.having(then=then, within=50))
    assert verdict == ROLLED_BACK
    note = harness.request.status.result.note
    assert note.cause.startswith("A URL got worse. cart: 20 of 20 requests succeeded before, 0 of")
    assert "test failed" not in result_text(harness.request)
    assert (harness.step_states[1:] == ["NotRun"]) == then.startswith("sleep 15m\n")


@in_virtual_time
async def test_the_first_bad_round_of_a_wait_is_shown():
    harness = await with_delay(HARMFUL.having(then="sleep 15m"), "0s")
    running = asyncio.create_task(harness.execute())
    await asyncio.sleep(20)
    request = harness.request
    assert (request.progress.failure, state_of(request)) == (None, ("Executing, failing", "bad"))
    assert harness.result.state == "The URL cart is failing."
    assert harness.counts("URL cart")[-1] == "0/20 (HTTP status 502)"
    await running


@in_virtual_time
async def test_the_rounds_of_a_wait_continue_after_a_restart():
    timeline = HARMFUL.having(then="sleep 15m", operator_down=(25, 100), within=130)
    assert (await result_of(timeline))[0] == ROLLED_BACK


@in_virtual_time
async def test_a_wait_that_is_checked_again_after_a_restart_is_watched_too():
    wait = "kubectl wait --for=create configmap/done --timeout=14m"
    then = f"{wait}\n{smoke('example/passes')}"
    harness = await proposed(RELEASE.having(then=then, url=lambda _: 200 if now() < 100 else 502))
    done = harness.cluster.put(config_map("done"))
    await harness.approve()
    attempt = asyncio.create_task(harness.reconcile())
    await asyncio.sleep(5)
    async with harness.slots_taken():  # The test cannot start.
        await asyncio.sleep(60)
        attempt.cancel()
        await asyncio.gather(attempt, return_exceptions=True)
    harness.cluster.vanish(done)
    await harness.execute()
    assert (harness.verdict, now() < 200) == (ROLLED_BACK, True)


@in_virtual_time
async def test_a_healthy_url_lets_the_wait_and_the_whole_observation_pass():
    verdict, harness = await result_of(RELEASE.having(url=lambda _: 200, then="sleep 5m"))
    assert (verdict, harness.request.progress.url_checks[0].result) == (VERIFIED, "Same")
    assert now() >= 300 + 120


@in_virtual_time
async def test_short_waits_do_not_make_a_blip_look_like_a_series():
    then = "\n".join(["sleep 5"] * 9)
    for start in range(10, 40, 3):
        began = now()
        blip = lambda _, since=began + start: 503 if since <= now() < since + 15 else 200  # noqa: E731
        assert (await result_of(RELEASE.having(url=blip, then=then)))[0] == VERIFIED


@pytest.mark.parametrize(("answers_at", "verdict"), [(90, VERIFIED), (inf, ROLLED_BACK)])
@in_virtual_time
async def test_the_initial_delay_counts_from_the_last_change(answers_at, verdict):
    slow = page(200, lambda: 503 if now() < answers_at else 200)
    harness = await with_delay(RELEASE.having(url=slow, then="sleep 80\n" * 5), "90s")
    await harness.execute()
    assert harness.verdict == verdict
    assert (harness.record.rolled_back or 0) < 140


@pytest.mark.parametrize(
    "then", ["sleep 5m", "sleep 5m\nkubectl scale deployment/web --replicas=2"]
)
@in_virtual_time
async def test_a_page_that_is_down_on_purpose_does_not_end_a_wait(then):
    stop = Timeline("", (), Workload(2, change="scale", to=0), url=served_by_pods, then=then)
    verdict, _ = await result_of(stop)
    assert (verdict, now() > 300) == (VERIFIED if "scale" in then else UNVERIFIED, True)


# --- After a rollback -----------------------------------------------------------------------------


def warming_up(seconds):
    """A page that fails with the new image, and for some time after the rollback."""
    last_harmed = -inf

    def answer(harness):
        nonlocal last_harmed
        last_harmed = now() if harness.container["image"] == NEW_IMAGE else last_harmed
        return 200 if now() >= last_harmed + seconds else 503

    return answer


@pytest.mark.parametrize(("seconds", "is_back"), [(80, True), (200, False)])
@in_virtual_time
async def test_the_old_version_gets_the_initial_delay_after_a_rollback(seconds, is_back):
    harness = await with_delay(RELEASE.having(url=warming_up(seconds)), "90s")
    await harness.execute()
    note = harness.request.status.result.note
    assert (harness.verdict, note.needs_attention) == (ROLLED_BACK, not is_back)
    messages = [status.message for status in harness.status_writer.saved]
    [waiting] = (text for text in messages if text.startswith("Rolling back: waiting until "))
    assert "waiting" not in CHINESE.translate(waiting)


# --- Another request ------------------------------------------------------------------------------

RELEASE_OF_WORKER = f"kubectl set image deployment/worker main={NEW_IMAGE}"


def fails_with_any_new_image(harness):
    workloads = (live for path, live in harness.cluster.objects.items() if "deploy" in path.plural)
    return 502 if any(NEW_IMAGE in str(live["spec"]) for live in workloads) else 200


async def two_requests(*commands, after=5, delay="0s", url=fails_with_any_new_image, **fields):
    """Start a release of `web`, and return it with a second request that is approved later."""
    workloads = Workload(2), Workload(1, change="none")
    first = await with_delay(Timeline("", (), *workloads, url=url, **fields), delay)
    running = asyncio.create_task(first.execute())
    await asyncio.sleep(after)
    second = first.another_request("second", *(commands or [RELEASE_OF_WORKER]))
    await second.approve()
    return first, second, running


@pytest.mark.parametrize("after", [1, 15, 25, 35], ids="{} s later".format)
@in_virtual_time
async def test_a_second_request_takes_its_baseline_after_the_rollback_of_the_first(after):
    first, second, running = await two_requests(after=after)
    await asyncio.gather(running, second.execute())
    assert (first.verdict, second.verdict) == (ROLLED_BACK, ROLLED_BACK)
    [url] = second.request.progress.url_checks
    assert (url.baseline.failures, url.started_during) == (0, None)
    assert second.request.status.waiting_for_request is None


@in_virtual_time
async def test_a_waiting_request_names_the_other_one_although_another_of_its_urls_works():
    first = await proposed(Timeline("", (), Workload(2), Workload(1, change="none")))
    home = {"name": "home", "url": "http://web.shop/home"}
    first.url_rounds = pages(lambda url: 200 if "home" in url else fails_with_any_new_image(first))
    first.policies.circumstances = under(policy(rollbackOnFailure=True, urlChecks=[home, CART]))
    first.reconciler = first.started()
    await first.approve()
    running = asyncio.create_task(first.execute())
    await asyncio.sleep(5)
    second = first.another_request("second", RELEASE_OF_WORKER)
    await second.approve()
    waiting = asyncio.create_task(second.execute())
    await asyncio.sleep(8)
    assert second.request.status.waiting_for_request == "shop/restart-web"
    await asyncio.gather(running, waiting)


@in_virtual_time
async def test_a_waiting_request_names_the_other_one_and_can_be_canceled():
    _, second, running = await two_requests()
    stop = Stop()
    attempt = asyncio.create_task(second.reconciler.execute(second.request, stop))
    await asyncio.sleep(8)
    request = second.request
    assert (request.phase, request.status.waiting_for_request) == ("Approved", "shop/restart-web")
    assert headline(request, view_of(request)).text.startswith(
        "Waiting for request shop/restart-web, which may be rolled back because URL cart is failing."
    )
    assert CHINESE.translate(second.message).startswith("正在等待申請 shop/restart-web")
    assert how_to_stop(request).startswith(
        " To cancel this request: kubectl countersign cancel sec"
    )
    assert stop.only_watching.is_set()
    stop.because("canceled")
    await asyncio.gather(running, attempt)
    assert (second.verdict, second.request.progress.steps) == (KEPT, ())


@in_virtual_time
async def test_a_target_that_the_rollback_has_changed_needs_a_new_approval():
    _, second, running = await two_requests("kubectl set image deployment/web main=localhost/web:3")
    await asyncio.gather(running, second.reconcile())
    assert (second.phase, second.condition("Planned")) == ("Pending", "False/Stale")


@in_virtual_time
async def test_the_checks_before_the_first_step_are_repeated_after_the_wait():
    first, second, running = await two_requests("kubectl get configmap/settings", RELEASE_OF_WORKER)
    [settings] = (path for path in first.cluster.objects if path.name == "settings")
    asyncio.get_running_loop().call_later(10, first.cluster.vanish, settings)
    await asyncio.gather(running, second.execute())
    assert second.condition("Executed") == "False/PreconditionFailed"


@in_virtual_time
async def test_after_two_minutes_it_starts_anyway_and_says_so():
    _, second, running = await two_requests(delay="10m")
    await asyncio.gather(running, second.execute())
    assert 120 <= second.seconds(second.request.progress.steps[0].started_at) <= 130
    assert second.request.progress.url_checks[0].started_during == "shop/restart-web"
    assert "A URL was already failing during request shop/restart-web" in second.message
    assert "CheckUrl" not in {notice.reason for notice in second.request.status.result.note.advice}


@pytest.mark.parametrize("status", [200, 502], ids=["healthy", "down before both"])
@in_virtual_time
async def test_a_request_that_has_not_made_the_url_worse_delays_no_other(status):
    _, second, running = await two_requests(after=30, url=lambda _: status)
    await asyncio.gather(running, second.execute())
    assert second.seconds(second.request.progress.steps[0].started_at) <= 10


@in_virtual_time
async def test_a_request_without_a_rollback_delays_no_repair():
    workloads = Workload(2), Workload(1, change="none")
    first = await proposed(Timeline("", (), *workloads, url=page(200, 502), rollback=None))
    await first.approve()
    running = asyncio.create_task(first.execute())
    await asyncio.sleep(15)
    second = first.another_request("second", RELEASE_OF_WORKER)
    await second.approve()
    await asyncio.gather(running, second.execute())
    assert second.seconds(second.request.progress.steps[0].started_at) <= 10
