"""URLs are requested during a slow rollout, on virtual time. Ready pods answer in turn."""

import io
import itertools
import random

import pytest

from countersign.cli.plugin.output.progress import ProgressLog
from countersign.cli.plugin.output.screen import Screen
from countersign.client.goal import Goal
from countersign.i18n.language import Language, Locale
from countersign.view.result.message import result_text
from tests.support.fakes.incident_pods import Behavior
from tests.support.fakes.pages import CART
from tests.support.harnesses.incidents import KEPT, ROLLED_BACK, VERIFIED
from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload, proposed, result_of
from tests.support.nights.night import Interruption, NewPods, Night, OldPods, Rollout, Url, Worker
from tests.support.nights.run import run
from tests.support.objects.builders import policy, under
from tests.support.virtual_time import in_virtual_time, now

pytestmark = pytest.mark.slow

SLOW = Behavior(ready_after=30)


def rollout(url, old=SLOW, *, workload=None, **fields):
    """Twelve pods that each take 30 seconds, one at a time."""
    pods = Workload(12, old, SLOW, **{"rolling": (1, 0)} | (workload or {}))
    return Timeline("a slow rollout", (), pods, url=url, **fields)


def of_new_pods(status=500, *, otherwise=lambda _: 200):
    """Return a page whose pods answer with a status if they were created after the approval."""
    turns = itertools.count()

    def answer(harness):
        pods = harness.workload.answering[-1]
        pod = pods[next(turns) * 7 % len(pods)] if pods else None
        has_change = pod and pod.created > 0 and not harness.request.progress.rollback
        return 503 if pod is None else status if has_change else otherwise(harness)

    return answer


def reached(harness):
    return next(filter(None, (entry.reached for entry in harness.request.progress.steps)), None)


@pytest.mark.parametrize("down", [None, (70, 80)], ids=["one operator", "restart"])
@in_virtual_time
async def test_a_bad_release_is_rolled_back_before_half_of_the_pods_have_it(down):
    verdict, harness = await result_of(rollout(of_new_pods(), operator_down=down))
    count = reached(harness).updated
    assert (verdict, 2 <= count < 6) == (ROLLED_BACK, True)
    assert harness.message == (
        "web is healthy again. The URL cart failed (HTTP status 500), so the change was rolled "
        f"back. By then, {count} of 12 pods had the new image. If every rollout causes errors, set "
        "initialDelay to check only afterward. Nothing is urgent."
    )


@pytest.mark.parametrize(
    "fields",
    [
        {"workload": {"change": "ConfigMap and restart"}},
        {"then": "kubectl annotate deployment/web kubernetes.io/change-cause=2"},
        {"then": 'kubectl patch cronjob/smoke -p \'{"spec": {"suspend": true}}\''},
    ],
    ids=["a restart", "own metadata", "a CronJob"],
)
@in_virtual_time
async def test_these_other_steps_do_not_prevent_early_rounds(fields):
    verdict, harness = await result_of(rollout(of_new_pods(), **fields))
    assert (verdict, reached(harness).updated < 6) == (ROLLED_BACK, True)


@in_virtual_time
async def test_without_a_rollback_the_result_says_that_the_rollout_goes_on():
    verdict, harness = await result_of(rollout(of_new_pods(), rollback=None))
    assert (verdict, harness.request.status.outcome.health) == (KEPT, "Failing")
    assert "Kubernetes continues to apply the change." in result_text(harness.request)


@pytest.mark.parametrize("seed", range(3))
@in_virtual_time
async def test_a_right_rollout_that_drops_a_few_connections_stays(seed):
    dice = random.Random(seed)
    timeline = rollout(lambda _: 502 if 20 < now() < 400 and dice.random() < 0.05 else 200)
    assert (await result_of(timeline))[0] == VERIFIED


def down_until_complete(since):
    """Return a page that is down from some second on, until the first pods are all replaced."""

    def answer(harness):
        is_complete = all(pod.created > 0 for pod in harness.workload.active)
        return 503 if now() >= since and not is_complete else 200

    return answer


def after_new_settings(harness):
    is_changed = harness.workload.settings["VERSION"] == "2"
    return down_until_complete(0)(harness) if is_changed else 200


def with_failures_in_baseline(count, afterward):
    """The first request is that of the plan."""
    statuses = itertools.chain([200], [503] * count, itertools.repeat(200))
    return lambda harness: next(statuses) if now() < 10 else afterward(harness)


_LATE = down_until_complete(20)
_NOT_TELLING = {
    "a later change": rollout(_LATE, then="kubectl label service/web port=new"),
    "a StatefulSet": rollout(_LATE, workload={"kind": "StatefulSet", "rolling": None}),
    "Recreate": rollout(_LATE, workload={"kind": "Recreate", "rolling": None}),
    "three failures in the baseline": rollout(with_failures_in_baseline(3, _LATE)),
    "a failing pod before": rollout(_LATE, [Behavior(unready=((-99, 9999),)), SLOW]),
    "down after an earlier step": rollout(
        after_new_settings, workload={"change": "ConfigMap and restart"}
    ),
}


@pytest.mark.parametrize("name", _NOT_TELLING)
@in_virtual_time
async def test_a_page_may_be_down_until_any_other_rollout_is_complete(name):
    _, harness = await result_of(_NOT_TELLING[name].having(timeout=600))
    assert (harness.phase, harness.request.status.outcome.health) == ("Succeeded", "Healthy")
    assert harness.counts("URL cart")[1] is None


@in_virtual_time
async def test_no_pod_is_blamed_while_old_pods_lose_their_readiness():
    losing = [*[Behavior(ready_after=30, unready=((25, 9999),))] * 7, SLOW]
    _, harness = await result_of(rollout(of_new_pods(), losing))
    assert (harness.verdict, reached(harness)) == (ROLLED_BACK, None)


@pytest.mark.parametrize("count", [1, 2])
@in_virtual_time
async def test_up_to_two_failures_in_the_baseline_do_not_prevent_early_rounds(count):
    verdict, harness = await result_of(rollout(with_failures_in_baseline(count, of_new_pods())))
    assert (verdict, reached(harness).updated < 9) == (ROLLED_BACK, True)


@in_virtual_time
async def test_a_check_with_an_initial_delay_has_no_early_rounds():
    harness = await proposed(rollout(_LATE))
    harness.policies.circumstances = under(policy(urlChecks=[CART | {"initialDelay": "1s"}]))
    await harness.approve()
    await harness.execute()
    assert harness.verdict == VERIFIED


@in_virtual_time
async def test_a_rate_limit_pauses_the_early_rounds_and_is_blamed_only_after_the_rollout():
    verdict, _ = await result_of(rollout(lambda _: 429 if 40 < now() < 200 else 200))
    assert verdict == VERIFIED


@in_virtual_time
async def test_a_rate_limit_of_the_new_pods_is_still_rolled_back():
    verdict, harness = await result_of(rollout(of_new_pods(429)))
    assert (verdict, reached(harness)) == (ROLLED_BACK, None)
    assert harness.container["image"] != NEW_IMAGE


# --- Which pods are to blame. In a night, each request for the page goes to a random pod. ---------

MIGRATION = OldPods("are broken by the first new pod")
BAD_RELEASE = Night(new=NewPods("fail"), rollout=Rollout(8, start=50))
WORKER = Worker(Rollout(2, start=20), NewPods("work"), serves_page=False, is_first=False)
SEEDS = range(5)


def first_of(night, seed=0):
    return run(night._replace(seed=seed)).requests[0]


@pytest.mark.parametrize(
    "night",
    [
        BAD_RELEASE,
        BAD_RELEASE._replace(form="file"),
        BAD_RELEASE._replace(form="file", worker=WORKER),
        BAD_RELEASE._replace(form="runbook", url=Url(errors=0.03)),
    ],
    ids=["command", "file that ends with an Ingress", "file with a worker", "background errors"],
)
def test_most_bad_releases_with_the_default_strategy_end_during_their_rollout(night):
    requests = [first_of(night, seed) for seed in SEEDS]
    assert all(request.rolled_back for request in requests)
    early = [request for request in requests if reached(request.harness)]
    assert len(early) >= 3
    pods = "8 pods of web" if night.worker else "8 pods"
    assert all(f"of {pods} had the new image" in request.message for request in early)


def test_the_step_that_fails_is_the_one_whose_pods_are_blamed():
    """The worker comes first in the file, and is still being verified."""
    worker = WORKER._replace(rollout=Rollout(3, start=30), is_first=True)
    night = BAD_RELEASE._replace(form="file", worker=worker, rollout=Rollout(2, start=8))
    request = first_of(night).harness.request
    assert request.status.plan.steps[request.progress.failure.step].target.name == "web"
    assert "pods of web" not in result_text(request, Language(Locale.ZH_TW))


@pytest.mark.parametrize("old", [MIGRATION, OldPods("begin to fail", at=70)], ids=lambda o: o.what)
@pytest.mark.parametrize("rollout", [Rollout(3, 40), Rollout(8, 40), Rollout(6, 30, "one by one")])
def test_a_right_release_stays_although_the_old_pods_fail_while_they_are_ready(old, rollout):
    for seed, form in enumerate(("command", "file", "runbook")):
        request = first_of(Night(old, rollout=rollout, form=form), seed)
        assert (request.rolled_back, request.health) == (None, "Healthy"), request.message


def test_the_decision_against_blaming_the_new_pods_survives_a_restart():
    """While a third of the pods are new, the failing half of the others looks just like them."""
    night = Night(MIGRATION._replace(share=0.5), rollout=Rollout(3, 100))
    for seed in range(3):
        request = first_of(night._replace(operator=Interruption("restarts", 105, 1)), seed)
        assert (request.rolled_back, request.health) == (None, "Healthy"), request.message


def test_rounds_that_do_not_blame_the_new_pods_still_report():
    harness = first_of(Night(MIGRATION, rollout=Rollout(3, 60))).harness
    written = [harness.request.with_status(status) for status in harness.status_writer.saved]
    told = [each for each in written if "It is unclear which pods fail" in each.status.message]
    assert told[0].status.message.startswith("The URL cart is failing.")
    assert "unclear" not in result_text(told[0], Language(Locale.ZH_TW))
    output = io.StringIO()
    ProgressLog(Screen(err=output), told[0], Goal.END).update(told[0])
    assert "The URL cart is failing." in output.getvalue()
    assert "failed for about" in harness.message


def test_the_result_says_that_the_restored_pods_fail_too():
    """They begin to fail after the new ones were blamed."""
    night = BAD_RELEASE._replace(old=OldPods("begin to fail", at=100))
    request = first_of(night)
    assert (request.health, reached(request.harness).desired) == ("Failing", 8)
    assert "The restored pods fail too" in request.message
    assert "readiness probe" not in request.message


@pytest.mark.parametrize(("status", "latest"), [(503, 330), (200, 1230)])
@in_virtual_time
async def test_a_stuck_rollout_gets_only_the_default_timeout_while_the_page_is_worse(
    status, latest
):
    stuck = Workload(3, new=Behavior(ready_after=9999))
    page = lambda _: status if now() > 5 else 200  # noqa: E731
    verdict, harness = await result_of(Timeline("", (), stuck, url=page, timeout=1200))
    assert (verdict, harness.request.progress.failure.cause) == (ROLLED_BACK, "Timeout")
    assert latest - 30 <= harness.record.rolled_back <= latest
    assert ("while a URL was failing" in result_text(harness.request)) == (status == 503)
    assert "progress" not in result_text(harness.request, Language(Locale.ZH_TW))


def test_full_early_rounds_that_use_up_a_quota_do_not_roll_back_a_right_release():
    request = first_of(Night(MIGRATION, rollout=Rollout(4, 30), url=Url(quota=60)))
    assert (request.rolled_back, request.health) == (None, "Unknown"), request.message
