"""URLs are requested during a slow rollout, on virtual time. Ready pods answer in turn."""

from __future__ import annotations

import itertools
import random

import pytest

from countersign.view.result.message import result_text
from tests.support.fakes.incident_pods import Behavior
from tests.support.fakes.pages import CART
from tests.support.harnesses.incidents import KEPT, ROLLED_BACK, VERIFIED
from tests.support.harnesses.timelines import NEW_IMAGE, Timeline, Workload, proposed, result_of
from tests.support.objects.builders import policy, under
from tests.support.virtual_time import in_virtual_time
from tests.unit.lifecycle.execution.test_url_checks import now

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
        f"back. By then, {count} of 12 pods had the new image. Nothing is urgent."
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


_ONE_FAILURE = itertools.chain([200, 503], itertools.repeat(200))


def after_one_failure(harness):
    return next(_ONE_FAILURE) if now() < 10 else down_until_complete(0)(harness)


_LATE = down_until_complete(20)
_UNREADY = Behavior(ready_after=30, unready=((25, 9999),))
_NOT_TELLING = {
    "a later change": rollout(_LATE, then="kubectl label service/web port=new"),
    "a StatefulSet": rollout(_LATE, workload={"kind": "StatefulSet", "rolling": None}),
    "Recreate": rollout(_LATE, workload={"kind": "Recreate", "rolling": None}),
    "a failure in the baseline": rollout(after_one_failure),
    "a failing pod before": rollout(_LATE, [Behavior(unready=((-99, 9999),)), SLOW]),
    "old pods that begin to fail": rollout(_LATE, _UNREADY),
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
