"""URL checks from the policy to the result, on virtual time. The request is approved at second 0.

`tests/e2e/steps/test_url_checks.py` has a real API server and real web servers.
"""

import itertools
import random
from dataclasses import replace
from datetime import timedelta

import pytest

from countersign.api.url_progress import Round, UrlProgress
from countersign.cli.plugin.output.tables import Table
from countersign.evidence.checks.urls import result_of as judged
from countersign.i18n.language import Language, Locale
from countersign.mcp.answers import details
from countersign.notifications.message import message_of
from countersign.notifications.text import payload
from countersign.operations.model.checks import Page
from countersign.policy.facts import past_approval
from countersign.server.charts import draw_charts
from countersign.view.headline import headline
from countersign.view.request import view_of
from tests.support.cluster.steps import smoke
from tests.support.fakes.commands import TOOLBOX
from tests.support.fakes.pages import CART, HANGS, pages, served_by_pods
from tests.support.harnesses import break_glass
from tests.support.harnesses.incidents import KEPT, ROLLED_BACK, UNVERIFIED, VERIFIED
from tests.support.harnesses.interfaces import state_of
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.harnesses.terminals import plain
from tests.support.harnesses.timelines import NEW_IMAGE, OK, Timeline, Workload, proposed, result_of
from tests.support.harnesses.url_checks import (
    RELEASE,
    helped,
    page,
    seconds_from_last_step_to_rollback,
)
from tests.support.objects.builders import policy, under
from tests.support.objects.workloads import config_map
from tests.support.virtual_time import START, LoopClock, in_virtual_time, now
from tests.unit.evidence.timelines import CRASHING

pytestmark = pytest.mark.slow


def failing(share, seed=1):
    chance = random.Random(seed)
    return lambda: 500 if chance.random() < share else 200


@pytest.mark.parametrize(
    ("baseline", "rounds", "result"),
    [
        (0, [4, 4, 4], "Worse"),
        (0, [4, 3, 4], "Same"),
        (0, [20, 20], "StillFailing"),
        (0, [20, 20, 0], "Same"),
        (7, [18, 18, 18], "Worse"),
        (7, [17, 17, 17], "StillFailing"),
        (14, [20, 20, 20], "Worse"),
        (14, [20, 19, 20], "StillFailing"),
        (15, [20, 20, 20], "StillFailing"),
        (20, [0, 0, 10], "StillFailing"),
        (20, [0, 0, 9], "Same"),
        (10, [20, 1, 1, 1], "Better"),
        (10, [1, 2, 1], "Same"),
        (10, [0, 0], "Same"),
        (9, [0, 0, 0], "Same"),
    ],
)
def test_the_table_of_results(baseline, rounds, result):
    first, *later = (Round(at=START, failures=count) for count in (baseline, *rounds))
    assert judged(UrlProgress(rounds=(first,)), later) == result


@pytest.mark.parametrize(("status", "error"), [(502, "HTTP status 502"), (HANGS, "timed out")])
@in_virtual_time
async def test_a_total_failure_behind_ready_pods_is_rolled_back_within_45_seconds(status, error):
    verdict, harness = await result_of(RELEASE.having(url=page(200, status)))
    assert (verdict, harness.condition("Verified")) == (ROLLED_BACK, "False/CheckFailed")
    assert 20 <= seconds_from_last_step_to_rollback(harness) <= 35
    note = harness.request.status.result.note
    assert note.cause == (
        "A URL got worse. cart: 20 of 20 requests succeeded before, 0 of 20 with the change; "
        f"error: {error}."
    )
    before, worst, after_rollback = harness.counts("URL cart")
    assert (before, worst.split()[0], after_rollback) == ("OK", "0/20", "OK")
    assert not note.needs_attention


@in_virtual_time
async def test_a_rollback_that_does_not_bring_the_url_back_needs_attention():
    verdict, harness = await result_of(RELEASE.having(url=lambda _: 200 if now() < 60 else 503))
    note = harness.request.status.result.note
    assert (verdict, note.needs_attention) == (ROLLED_BACK, True)
    assert note.state.startswith("The URL cart is failing.")
    assert "improve their readiness probe, or set initialDelay" in harness.message
    before, _, after_rollback = harness.counts("URL cart")
    assert (before, after_rollback) == ("OK", "0/20 (HTTP status 503)")


@pytest.mark.parametrize("seed", range(5))
@in_virtual_time
async def test_a_change_that_fails_40_percent_of_requests_is_rolled_back(seed):
    verdict, _ = await result_of(RELEASE.having(url=page(200, failing(0.4, seed))))
    assert verdict == ROLLED_BACK


@in_virtual_time
async def test_without_a_rollback_a_worse_url_fails_the_request():
    verdict, harness = await result_of(RELEASE.having(url=page(200, 502), rollback=None))
    assert (verdict, harness.condition("Verified")) == (KEPT, "False/CheckFailed")


@in_virtual_time
async def test_the_list_of_requests_reports_a_failing_url():
    _, harness = await result_of(RELEASE.having(url=lambda _: 404))
    listed = plain(Table().add([harness.request.to_json()], harness.clock.now()))
    assert "Succeeded, URL failing" in listed


@in_virtual_time
async def test_a_mistyped_url_rolls_nothing_back_and_proves_nothing():
    verdict, harness = await result_of(RELEASE.having(url=lambda _: 404, rollback="required"))
    assert verdict == UNVERIFIED
    assert harness.counts("URL cart") == ("0/20 (HTTP status 404)", None, "0/20 (HTTP status 404)")
    assert harness.request.status.result.note.needs_attention
    assert state_of(harness.request) == ("Succeeded, URL failing", "warn")
    assert (harness.request.status.outcome.health, harness.request.counts_as_success) == (
        "Unknown",
        True,
    )
    assert "The URL cart failed before too, so check it" in harness.message
    assert harness.request.status.result.note.advice[0].reason == "CheckUrl"
    heading = payload.headline(message_of(harness.request, "executed", "", harness.clock.now()))
    assert heading.startswith("🟠")
    assert ((answer := await helped(harness)).answer, answer.reason) == ("Unknown", "UrlFailing")


@in_virtual_time
async def test_a_service_that_already_fails_every_third_request_is_not_rolled_back():
    statuses = itertools.cycle((200, 200, 500))
    verdict, harness = await result_of(RELEASE.having(url=lambda _: next(statuses)))
    assert (verdict, harness.request.status.outcome.health) == (UNVERIFIED, "Unknown")


@pytest.mark.parametrize("status", [503, HANGS], ids=["errors", "timeouts"])
@pytest.mark.parametrize("start", [*range(20, 30, 3), *range(125, 150, 3)])
@in_virtual_time
async def test_a_blip_of_15_seconds_is_not_rolled_back(start, status):
    timeline = RELEASE.having(url=lambda _: status if start <= now() < start + 15 else 200)
    assert (await result_of(timeline))[0] == VERIFIED


@in_virtual_time
async def test_a_series_that_starts_at_the_end_prolongs_the_observation():
    _, healthy = await result_of(RELEASE.having(url=lambda _: 200))
    duration, start = now(), now()
    timeline = RELEASE.having(url=lambda _: 200 if now() - start < duration - 5 else 503)
    assert (healthy.verdict, (await result_of(timeline))[0]) == (VERIFIED, ROLLED_BACK)


@in_virtual_time
async def test_rounds_before_a_restart_are_no_evidence():
    """Two bad rounds before the restart and two after it are not three in a row."""
    timeline = RELEASE.having(
        url=lambda _: 503 if 60 <= now() < 80 or 200 <= now() < 215 else 200,
        operator_down=(80, 200),
    )
    assert (await result_of(timeline))[0] == VERIFIED
    assert now() >= 220


@pytest.mark.parametrize("down_at", [1, 10, 30])
@in_virtual_time
async def test_the_baseline_survives_a_restart(down_at):
    timeline = RELEASE.having(url=page(200, 502), operator_down=(down_at, 300))
    assert (await result_of(timeline))[0] == ROLLED_BACK


@in_virtual_time
async def test_a_repaired_url_proves_that_the_request_helped():
    verdict, harness = await result_of(RELEASE.having(url=page(502, 200)))
    assert verdict == VERIFIED
    assert harness.counts("URL cart") == ("0/20 (HTTP status 502)", None, "OK")
    assert "readiness" not in harness.message
    answer = await helped(harness)
    assert (answer.answer, answer.proof, answer.url_proof) == ("Yes", None, "cart")
    assert "nothing shows" not in details(harness.request, None).helped.message


@pytest.mark.parametrize(
    ("rollback", "after", "verdict"),
    [("requested", 200, KEPT), ("required", 200, ROLLED_BACK), ("requested", 502, ROLLED_BACK)],
)
@in_virtual_time
async def test_a_repaired_url_outweighs_failing_pods_unless_the_rollback_is_required(
    rollback, after, verdict
):
    workloads = Workload(2), Workload(1, OK, CRASHING, kind="Recreate")
    timeline = Timeline("", (), *workloads, url=page(502, after), rollback=rollback)
    result, harness = await result_of(timeline)
    assert result == verdict
    note = harness.request.status.result.note
    assert note.needs_attention
    assert harness.counts("Pods of worker")[1].startswith("0/1")
    is_explained = "kept because the URL cart got better" in note.happened
    assert is_explained == (harness.result.state == "worker is down.") == (verdict == KEPT)


@in_virtual_time
async def test_a_repaired_url_does_not_outweigh_a_failed_test_or_metric_check():
    for addition in ({"then": smoke("example/fails")}, {"metric": [1]}):
        verdict, _ = await result_of(RELEASE.having(url=page(502, 200), **addition))
        assert verdict == ROLLED_BACK


@pytest.mark.parametrize(("after", "verdict"), [(200, KEPT), (502, ROLLED_BACK)])
@in_virtual_time
async def test_a_gain_of_pods_stays_only_if_no_url_is_worse(after, verdict):
    """Otherwise, a requester could avoid the URL checks by failing early."""
    partly = Workload(3, [OK, CRASHING], [OK, OK, CRASHING], kind="Recreate")
    timeline = Timeline("", (), partly, url=page(200, after), rollback="required")
    result, harness = await result_of(timeline)
    assert (result, "A URL got worse." in harness.details) == (verdict, verdict == ROLLED_BACK)


async def with_other_request(timeline, *, url=CART["url"], changed_at=30):
    harness = await proposed(timeline)
    await harness.approve()
    own = past_approval(harness.request, START)
    other = replace(
        own,
        facts=replace(own.facts, uid="other", name="other"),
        urls=frozenset({Page(url, (), None)}),
        changed_until=START + timedelta(seconds=changed_at),
    )
    harness.policies.circumstances = replace(harness.policies.circumstances, past=[other])
    await harness.execute()
    return harness


@pytest.mark.parametrize(
    ("old", "other", "verdict"),
    [
        ([OK, CRASHING], {}, KEPT),
        (OK, {}, ROLLED_BACK),
        ([OK, CRASHING], {"url": "http://other/"}, ROLLED_BACK),
        ([OK, CRASHING], {"changed_at": -1}, ROLLED_BACK),
    ],
)
@in_virtual_time
async def test_after_another_request_a_worse_url_spares_only_an_earned_gain(old, other, verdict):
    timeline = Timeline("", (), Workload(2, old, OK), url=page(200, 502))
    harness = await with_other_request(timeline, **other)
    assert harness.verdict == verdict
    assert ("Request shop/other also made a change" in harness.message) == (not other)


@in_virtual_time
async def test_after_another_request_a_better_url_proves_nothing():
    harness = await with_other_request(RELEASE.having(url=page(502, 200)))
    assert "Request shop/other also made a change" in harness.message
    assert not (await helped(harness)).is_proven


@in_virtual_time
async def test_a_request_counts_as_changing_until_its_observation_or_the_end_of_its_rollback():
    for after, ended in ((200, False), (502, True)):
        _, harness = await result_of(RELEASE.having(url=page(200, after)))
        past = past_approval(harness.request, harness.clock.now())
        observed = harness.request.progress.observed_since
        assert past.has_changed(Page(CART["url"], (), None), observed)
        assert (
            past.has_changed(Page(CART["url"], (), None), observed + timedelta(seconds=15)) == ended
        )


STOP = Timeline("a stop", (), Workload(2, change="scale", to=0), url=served_by_pods)


@in_virtual_time
async def test_a_request_that_only_stops_a_workload_is_not_rolled_back_for_its_url():
    verdict, harness = await result_of(STOP.having(rollback="required"))
    assert verdict == UNVERIFIED
    assert [notice.reason for notice in harness.request.status.plan.notices] == ["UrlsIgnored"]
    assert "failed before too" not in harness.message


@pytest.mark.parametrize(
    ("url", "replicas", "outcome"),
    [(served_by_pods, 2, ("Healthy", "RolledBack")), (lambda _: 200, 0, ("Healthy", "Applied"))],
)
@in_virtual_time
async def test_a_stop_that_its_requester_approves_is_rolled_back_for_a_url(url, replicas, outcome):
    harness = await proposed(STOP.having(url=url, rollback="required"))
    harness.policies.circumstances = under(break_glass.team())
    spec = harness.request.spec.model_copy(update={"requested_by": "olga"})
    harness.request = harness.request.model_copy(update={"spec": spec})
    await harness.reconcile()
    assert await break_glass.objection(harness) is None
    await harness.execute()
    stored = harness.request.status.outcome
    assert (stored.health, stored.change) == outcome, harness.message
    assert harness.workload.live["spec"]["replicas"] == replicas


@in_virtual_time
async def test_a_stop_with_any_other_change_is_rolled_back_for_its_url():
    verdict, _ = await result_of(STOP.having(then="kubectl label deployment/web a=b"))
    assert verdict == ROLLED_BACK


@pytest.mark.parametrize(("replicas", "is_automatic"), [(0, False), (1, True)])
@in_virtual_time
async def test_a_request_that_only_stops_workloads_is_never_approved_automatically(
    replicas, is_automatic
):
    action = f"kubectl scale deployment/web --replicas={replicas}"
    harness = ReconcilerHarness(clock=LoopClock(), action=action, verify={"enabled": False})
    require = {"urlChecks": [CART], "autoApprove": {"riskAtMost": "high"}}
    harness.policies.circumstances = under(policy(**require))
    harness.url_rounds = pages(lambda _: 200)
    harness.reconciler = harness.started()
    await harness.reconcile()  # The plan.
    await harness.reconcile()
    assert (harness.request.status.approved_at is not None) == is_automatic
    assert harness.request.verification.enabled


@in_virtual_time
async def test_a_url_does_not_start_a_workload_that_is_stopped_for_a_running_command():
    then = f"kubectl exec {TOOLBOX} -- curl http://web\nkubectl scale deployment/web --replicas=2"
    verdict, harness = await result_of(STOP.having(then=then))
    assert verdict == KEPT
    assert "may still be running" in harness.message


@pytest.mark.parametrize(("before", "after"), [(502, 200), (200, 502)])
@in_virtual_time
async def test_a_change_without_a_workload_is_judged_by_its_url(before, after):
    """A route or an Ingress has no pods. This ConfigMap has no users either."""
    then = 'kubectl patch configmap/routes -p \'{"data": {"to": "new"}}\''
    harness = await proposed(Timeline("", (), Workload(1, change="none"), then=then, url=id))
    path = harness.cluster.put(config_map("routes", to="old"))
    data = lambda: harness.cluster.objects[path]["data"]  # noqa: E731
    harness.url_rounds = pages(lambda _: after if data()["to"] == "new" else before)
    harness.reconciler = harness.started()
    await harness.approve()
    assert "Nothing is observed" not in str(view_of(harness.request).sections)
    await harness.execute()
    if after == 200:
        assert (await helped(harness)).url_proof == "cart"
    else:
        assert (harness.verdict, data()) == (ROLLED_BACK, {"to": "old"})


@in_virtual_time
async def test_a_cancellation_ends_the_rounds():
    verdict, harness = await result_of(RELEASE.having(url=lambda _: HANGS, canceled_at=3))
    assert (verdict, harness.container["image"] == NEW_IMAGE) == (KEPT, False)
    assert now() < 7  # Planning has waited two seconds for the page.


@pytest.mark.parametrize(("delay", "verdict"), [("0s", ROLLED_BACK), ("1m", VERIFIED)])
@in_virtual_time
async def test_an_initial_delay_lets_a_slow_application_start(delay, verdict):
    harness = await proposed(RELEASE.having(url=page(200, lambda: 503 if now() < 70 else 200)))
    harness.policies.circumstances = under(policy(urlChecks=[CART | {"initialDelay": delay}]))
    await harness.approve()
    await harness.execute()
    assert harness.verdict == verdict


@in_virtual_time
async def test_one_failing_url_keeps_another_from_proving_anything():
    harness = await proposed(RELEASE.having(url=page(502, 200)))
    typo = {"name": "typo", "url": "http://web.shop.svc/crat"}
    harness.policies.circumstances = under(policy(urlChecks=[CART, typo]))
    harness.url_rounds = pages(lambda url: 404 if "crat" in url else page(502, 200)(harness))
    harness.reconciler = harness.started()
    await harness.approve()
    await harness.execute()
    assert (harness.verdict, (await helped(harness)).answer) == (UNVERIFIED, "Unknown")
    assert [row.label for row in harness.result.table[1:]] == ["URL typo", "URL cart"]
    assert "The URL typo failed before too" in harness.message


@pytest.mark.parametrize(
    ("addition", "planned", "is_only_readiness"),
    [
        ({}, "Checks only readiness.", True),
        ({"url": lambda _: 200}, "Checks the URL cart.", False),
        ({"metric": [0]}, "", False),
        ({"then": smoke("example/passes")}, "", False),
    ],
)
@in_virtual_time
async def test_plans_and_results_say_what_is_checked(addition, planned, is_only_readiness):
    harness = await proposed(RELEASE.having(**addition))
    await harness.reconcile()
    view = view_of(harness.request)
    assert view.checked == planned
    assert headline(harness.request, view).text.endswith(planned)
    assert details(harness.request, None).plan.effect.endswith(planned)
    await harness.approve()
    await harness.execute()
    assert harness.message.endswith("Only readiness was checked.") == is_only_readiness


@in_virtual_time
async def test_the_result_is_translated():
    _, harness = await result_of(RELEASE.having(url=page(200, 502)))
    request, chinese = harness.request, Language(Locale.ZH_TW)
    note = request.status.result.note
    assert chinese.translate(note.cause) == (
        "有網址的狀況變差。cart：變更前 20 個請求中有 20 個成功，變更後 20 個中有 0 個成功；"
        "錯誤：HTTP 狀態碼 502。"
    )
    assert not draw_charts(request, harness.clock.now()).urls  # The table shows one outage.


@in_virtual_time
async def test_a_page_that_comes_and_goes_is_drawn():
    def flapping(harness):
        return 502 if harness.request.is_observed and now() % 30 < 12 else 200

    _, harness = await result_of(RELEASE.having(url=flapping))
    [chart] = draw_charts(harness.request, harness.clock.now()).urls
    assert (chart.name, chart.first, chart.lowest) == ("cart", 100, 0)
    assert chart.gaps.count("M") == 1  # No requests are sent during the step.


@in_virtual_time
async def test_a_steady_url_costs_no_status_write_for_each_round():
    writes = []
    for addition in ({}, {"url": lambda _: 200}):
        _, harness = await result_of(RELEASE.having(observe=600, **addition))
        writes.append(sum(entry.startswith("status") for entry in harness.journal))
    assert 0 < writes[0] < writes[1] <= writes[0] + 4


def test_a_full_record_keeps_the_baseline_the_latest_round_and_the_large_changes():
    progress = UrlProgress(rounds=(Round(at=START, failures=3),))
    for failures in (0, 1, 20, *[0, 1] * 100, 7):
        progress = progress.with_round(Round(at=START, failures=failures))
    counts = [measured.failures for measured in progress.rounds]
    assert (len(counts), counts[0], max(counts), counts[-1]) == (32, 3, 20, 7)
