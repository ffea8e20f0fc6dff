"""A timeout is no evidence if the operator was waiting for a CPU itself.

`tests/chaos/test_paused_operator.py` pauses a real process.
"""

import asyncio

import pytest

from countersign.i18n.language import Language, Locale
from countersign.notifications.request_updates import latest_news
from countersign.view.result.message import result_text
from tests.support.fakes.pages import HANGS, SLOW, pages
from tests.support.harnesses.incidents import ROLLED_BACK, UNVERIFIED, VERIFIED
from tests.support.harnesses.timelines import proposed
from tests.support.harnesses.url_checks import RELEASE, page
from tests.support.virtual_time import in_virtual_time, now

pytestmark = pytest.mark.slow

NO_CPU = "The operator lacked the CPU time to check the URL cart."


async def with_pauses(url, start, end, *, runs_for=0.1):
    """Execute a release while the operator is paused for 2.2 seconds again and again."""

    async def pause():
        await asyncio.sleep(start)
        while now() < end:
            await asyncio.sleep(runs_for)
            asyncio.get_running_loop().stall(2.2)

    harness = await proposed(RELEASE.having(url=url))
    await harness.approve()
    pausing = asyncio.create_task(pause())
    await harness.execute()
    pausing.cancel()
    return harness


def health(harness):
    return harness.request.status.outcome.health


@pytest.mark.parametrize(("start", "end"), [(0, 45), (30, 90), (110, 150)])
@in_virtual_time
async def test_a_right_change_is_verified_after_a_delay_of_less_than_a_minute(start, end):
    harness = await with_pauses(page(SLOW, SLOW), start, end)
    assert (harness.verdict, health(harness)) == (VERIFIED, "Healthy")
    assert harness.counts("URL cart")[:2] == ("OK", None)


@in_virtual_time
async def test_a_delayed_baseline_is_repeated_so_that_it_shows_the_harm():
    harness = await with_pauses(page(SLOW, 503), 0, 45)
    assert (harness.verdict, harness.counts("URL cart")[0]) == (ROLLED_BACK, "OK")


@pytest.mark.parametrize("answer", [SLOW, HANGS], ids=["answers", "hangs"])
@pytest.mark.parametrize(("start", "end"), [(0, 200), (12, 999)], ids=["baseline", "rounds"])
@in_virtual_time
async def test_a_longer_delay_leaves_the_health_unknown_and_is_named(start, end, answer):
    if (start, answer) == (0, HANGS):
        end = 999  # Later, the hanging page would be seen to fail.
    harness = await with_pauses(page(SLOW, answer), start, end)
    assert (harness.verdict, health(harness)) == (UNVERIFIED, "Unknown")
    assert (NO_CPU in harness.message, "rate limit" in harness.message) == (True, False)
    assert latest_news(harness.request).reply == "failed"
    assert "lacked" not in result_text(harness.request, Language(Locale.ZH_TW))


@in_virtual_time
async def test_a_status_always_counts():
    harness = await with_pauses(page(200, 503), 0, 999)
    assert harness.verdict == ROLLED_BACK


@in_virtual_time
async def test_a_page_that_hangs_is_rolled_back_between_the_pauses():
    harness = await with_pauses(page(SLOW, HANGS), 0, 999, runs_for=5)
    assert (harness.verdict, "timed out" in harness.message) == (ROLLED_BACK, True)


@in_virtual_time
async def test_a_delay_after_a_failed_round_does_not_keep_the_request_open():
    harness = await with_pauses(
        lambda _: 200 if now() < 100 else 503 if now() < 110 else SLOW, start=112, end=3600
    )
    assert (health(harness), now() < 260) == ("Unknown", True)


@pytest.mark.parametrize(("delay", "is_excused"), [(0.45, False), (0.55, True)])
@in_virtual_time
async def test_a_timeout_counts_until_the_delay_exceeds_a_quarter_of_it(delay, is_excused):
    """A request that does not count is sent again, and then gets its answer."""
    answers = iter([HANGS])
    rounds = pages(lambda _: next(answers, 200))("http://web/", 2, 1)
    loop = asyncio.get_running_loop()
    loop.call_later(0.95, loop.stall, delay + 0.05)  # The next timer is due at second 1.
    assert len((await rounds.next_round()).failed) == (0 if is_excused else 1)
