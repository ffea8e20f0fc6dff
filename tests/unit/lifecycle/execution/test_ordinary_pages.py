"""URL checks on pages with a rate limit, a login or a host name, on virtual time.

`tests/e2e/steps/test_real_applications.py` has the real applications.
"""

import itertools

import pytest

from countersign.i18n.language import Language, Locale
from countersign.notifications.message import message_of
from countersign.notifications.request_updates import latest_news
from countersign.server.charts import draw_charts
from countersign.view.request import view_of
from countersign.view.result import build
from tests.support.fakes.pages import CART, HANGS
from tests.support.harnesses.incidents import ROLLED_BACK, UNVERIFIED, VERIFIED
from tests.support.harnesses.timelines import proposed, result_of
from tests.support.harnesses.url_checks import (
    RELEASE,
    helped,
    page,
    seconds_from_last_step_to_rollback,
)
from tests.support.objects.builders import policy, under
from tests.support.virtual_time import in_virtual_time, now

pytestmark = pytest.mark.slow


def with_quota(quota, answer=lambda _: 200):
    """Return a page that answers 429 after some requests, and the list of all its answers."""
    answers = []

    def limited(harness):
        answers.append(answer(harness) if len(answers) < quota else 429)
        return answers[-1]

    return limited, answers


async def checked_with(url, **check):
    harness = await proposed(RELEASE.having(url=url))
    harness.policies.circumstances = under(policy(urlChecks=[CART | check]))
    await harness.approve()
    await harness.execute()
    return harness


@in_virtual_time
async def test_a_healthy_change_sends_at_most_50_requests_and_reports_the_real_counts():
    url, answers = with_quota(100)
    verdict, harness = await result_of(RELEASE.having(url=url))
    assert harness.request.status.plan.safeguards.observe_seconds == 120
    assert (verdict, len(answers)) == (VERIFIED, 1 + 20 + 2 + 13 * 2)  # One early round.
    assert harness.counts("URL cart") == ("OK", None, "OK")


@in_virtual_time
async def test_a_rate_limit_that_comes_with_the_change_is_rolled_back():
    verdict, harness = await result_of(RELEASE.having(url=page(200, 429)))
    assert (verdict, "HTTP status 429" in harness.message) == (ROLLED_BACK, True)
    assert seconds_from_last_step_to_rollback(harness) <= 25
    assert "the check itself may have used them up" in harness.message


@pytest.mark.parametrize("first_round", [[200] * 2, [502] * 20], ids=["old pods", "the switch"])
@in_virtual_time
async def test_a_rate_limit_that_the_first_round_misses_is_rolled_back_too(first_round):
    after = itertools.chain(first_round, itertools.repeat(429))
    verdict, harness = await result_of(RELEASE.having(url=page(200, after.__next__)))
    assert (verdict, "HTTP status 429" in harness.message) == (ROLLED_BACK, True)
    assert seconds_from_last_step_to_rollback(harness) <= 35


@pytest.mark.parametrize("quota", [0, 10, 27, 28, 35])
@in_virtual_time
async def test_a_quota_that_the_check_uses_up_leaves_the_health_unknown_and_notifies(quota):
    url, answers = with_quota(quota)
    verdict, harness = await result_of(RELEASE.having(url=url))
    request = harness.request
    assert (verdict, request.status.outcome.health) == (UNVERIFIED, "Unknown")
    assert answers.count(429) <= 1 + 1 + 14  # One for the plan, the baseline and each round.
    limit = "A rate limit (HTTP 429) kept the URL cart from being checked."
    assert (limit in harness.message, latest_news(request).reply) == (True, "failed")
    assert (
        "rate limit" in message_of(request, "executed", "", harness.clock.now()).model_dump_json()
    )
    assert "rate limit" not in str(build.result_of(request, Language(Locale.ZH_TW)).caveats)
    assert request.progress.url_checks[0].no_baseline == (quota < 21 or None)
    assert (await helped(harness)).answer == "Unknown"
    assert not draw_charts(request, harness.clock.now()).urls


@in_virtual_time
async def test_a_few_limited_rounds_do_not_count():
    verdict, harness = await result_of(
        RELEASE.having(url=lambda _: 429 if 50 < now() < 70 else 200)
    )
    assert (verdict, harness.request.status.outcome.health) == (VERIFIED, "Healthy")


@in_virtual_time
async def test_a_limited_round_counts_if_its_other_failures_make_it_bad():
    statuses = itertools.cycle([500] * 5 + [429])
    verdict, harness = await result_of(
        RELEASE.having(url=lambda _: next(statuses) if 50 < now() < 90 else 200)
    )
    assert verdict == ROLLED_BACK
    assert harness.counts("URL cart")[1].startswith("0/5")


@pytest.mark.parametrize(("after", "health"), [(200, "Healthy"), (500, "Failing")])
@in_virtual_time
async def test_without_a_baseline_a_url_is_neither_worse_nor_better(after, health):
    _, harness = await result_of(RELEASE.having(url=page(429, after)))
    request = harness.request
    assert (request.phase, request.status.outcome.health) == ("Succeeded", health)
    assert (harness.counts("URL cart")[0], "still" in harness.message) == (None, False)
    assert "left cart without a baseline" in harness.message
    assert not (await helped(harness)).is_proven


@pytest.mark.parametrize(
    ("before", "after", "verdict"),
    [
        (302, 500, ROLLED_BACK),
        (401, HANGS, ROLLED_BACK),
        (403, 503, ROLLED_BACK),
        (302, 302, UNVERIFIED),
        (302, 404, UNVERIFIED),
        (404, 500, UNVERIFIED),
        (itertools.cycle([302, 500]).__next__, 500, UNVERIFIED),
    ],
)
@in_virtual_time
async def test_only_server_errors_are_worse_than_a_steady_login(before, after, verdict):
    result, harness = await result_of(RELEASE.having(url=page(before, after)))
    assert result == verdict
    assert ("expectStatus" in harness.message) == (verdict == ROLLED_BACK or after in (302, 404))


@pytest.mark.parametrize(("after", "verdict"), [(302, VERIFIED), (200, ROLLED_BACK)])
@in_virtual_time
async def test_only_the_expected_status_succeeds(after, verdict):
    harness = await checked_with(page(302, after), expectStatus=302)
    assert (harness.verdict, harness.request.status.plan.steps[0].format) == (verdict, 9)


@pytest.mark.parametrize(("status", "is_named"), [(200, False), (400, True)])
@in_virtual_time
async def test_approvers_learn_that_a_url_is_failing(status, is_named):
    harness = await proposed(RELEASE.having(url=lambda _: status))
    await harness.reconcile()
    warning = "(HTTP status 400). If it stays down, it cannot trigger a rollback."
    warning += " If the page works, its policy needs httpHeaders or expectStatus."
    assert any(warning in text for text in view_of(harness.request).warnings) == is_named
    assert "down" not in str(view_of(harness.request, Language(Locale.ZH_TW)).warnings)
    await harness.approve()
    await harness.execute()
    assert not view_of(harness.request).warnings
