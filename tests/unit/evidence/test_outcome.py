"""The rules of docs/reference/outcome.md that the timelines of `test_one_outcome.py` do not reach."""

import asyncio
import itertools
from dataclasses import replace

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.client.goal import Goal
from countersign.client.waiting import has_reached
from countersign.evidence.results.outcome import outcome_of
from countersign.incidents.knowledge import execution_record
from countersign.notifications.message import message_of
from countersign.notifications.text import payload
from tests.support.cluster.steps import smoke
from tests.support.fakes.commands import TOOLBOX
from tests.support.fakes.pages import served_by_pods
from tests.support.harnesses.interfaces import state_of
from tests.support.harnesses.timelines import (
    NEW_IMAGE,
    OK,
    Timeline,
    Workload,
    manifest_of,
    proposed,
    result_of,
)
from tests.support.releases.stored_objects import for_each_stored, stored_objects
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import CRASHING, NO_IMAGE

RELEASE, STOP = Workload(2), Workload(2, change="scale", to=0)
START = "kubectl scale deployment/web --replicas=2"
HANGS = f"kubectl exec {TOOLBOX} -- migrate"


def page(before, after):
    return lambda harness: after if harness.container["image"] == NEW_IMAGE else before


def case(name, expected, *workloads, **fields):
    return pytest.param(Timeline(name, (), *(workloads or [RELEASE]), **fields), expected, id=name)


ENDINGS = [
    case("a repair that is not observed", "Succeeded Healthy Applied",
         Workload(2, NO_IMAGE, OK), rollback=None),
    case("a repair fails again during a final sleep", "Succeeded Failing Applied",
         Workload(2, NO_IMAGE, replace(OK, unready=((30, 9999),))), rollback=None, then="sleep 90"),
    case("a repair lasts through a final sleep", "Succeeded Healthy Applied",
         Workload(2, NO_IMAGE, OK), rollback=None, then="sleep 90"),
    case("the pods were last seen before a long command", "Failed Unknown Unknown",
         then=HANGS, timeout=90, rollback=None),
    case("a test passes", "Succeeded Healthy Applied", then=smoke("example/passes")),
    case("a test fails, and the change stays", "Failed Failing Applied",
         then=smoke("example/fails"), rollback=None),
    case("a test fails, and the change is rolled back", "Failed Unknown RolledBack",
         then=smoke("example/fails")),
    case("a test has no result", "Failed Unknown Applied", then=smoke("example/missing")),
    case("a metric fails, and the change is rolled back", "Failed Unknown RolledBack", metric=[1]),
    case("a metric check has no data", "Failed Unknown Applied", metric=[]),
    case("a command hangs", "Failed Healthy Unknown", then=HANGS, timeout=30),
    case("a failure leaves a workload stopped", "Failed Failing Unknown", STOP,
         then=f"{HANGS}\n{START}", timeout=30),
    case("a planned stop takes the page down", "Succeeded Failing Applied", STOP, url=served_by_pods),
    case("a planned stop leaves the page up", "Succeeded Healthy Applied", STOP, url=page(200, 200)),
    case("a planned stop without a URL", "Succeeded None Applied", STOP),
    case("a release includes an idle worker", "Succeeded Healthy Applied", RELEASE, Workload(0)),
    case("a worker has had pods in between", "Succeeded Unknown Applied", RELEASE,
         Workload(0, autoscaled={30: 2, 70: 0})),
    case("only an idle worker is released", "Succeeded Unknown Applied", Workload(0)),
    case("a Job fails while the page works", "Failed Healthy Unknown", url=page(200, 200),
         then="kubectl create job migrate --from=cronjob/smoke", rollback=None),
    case("a workload is stopped and started", "Succeeded Healthy Applied", STOP, then=START),
    case("a restart does not make a rollback partial", "Failed Healthy RolledBack",
         Workload(2, OK, CRASHING, change="ConfigMap and restart")),
    case("a page stays down", "Succeeded Failing Applied", url=page(503, 503)),
    case("a page always redirects", "Succeeded Unknown Applied", url=page(302, 302)),
    case("a page fails in another way than before", "Succeeded Failing Applied", url=page(503, 502)),
    case("a page that was down asks for a login", "Succeeded Unknown Applied", url=page(502, 302)),
    case("a page that redirected now fails", "Failed Unknown RolledBack", url=page(302, 500)),
    case("a page that worked is not found", "Failed Healthy RolledBack", url=page(200, 404)),
]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(("timeline", "expected"), ENDINGS)
@in_virtual_time
async def test_the_outcome_at_the_end(timeline, expected):
    _, harness = await result_of(timeline)
    request, outcome = harness.request, harness.request.status.outcome
    assert f"{request.phase} {outcome.health} {outcome.change}" == expected, harness.message
    passes = expected in ("Succeeded Healthy Applied", "Succeeded None Applied")
    assert has_reached(request, Goal.HEALTHY) == passes
    assert outcome.observed_at == harness.clock.now()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "then", "is_marked"),
    [
        (STOP, None, True),
        (Workload(2, change="none"), "kubectl exec runner -- migrate", True),
        (RELEASE, "kubectl exec runner -- migrate", None),
        (RELEASE, None, None),
        (Workload(2, change="none"), "kubectl label deployment/web team=shop", None),
    ],
    ids=["a planned stop", "a command", "a release with a command", "a release", "a label"],
)
@in_virtual_time
async def test_only_a_repair_that_has_not_worked_blocks_a_sync(change, then, is_marked):
    harness = await proposed(Timeline("", (), change, then=then, url=page(503, 503)))
    for toolbox in [live for path, live in harness.cluster.objects.items() if path.name == TOOLBOX]:
        harness.cluster.put({**toolbox, "metadata": {"name": "runner"}})
    await harness.approve()
    await harness.execute()
    outcome = harness.request.status.outcome
    assert (harness.phase, outcome.health) == ("Succeeded", "Failing")
    assert outcome.not_a_repair is is_marked


def seconds():
    return asyncio.get_running_loop().time()


def every_seventh_fails():
    statuses = itertools.cycle([500, *[200] * 6])
    return lambda harness: next(statuses) if harness.request.is_observed else 200


@pytest.mark.slow
@pytest.mark.parametrize(
    ("url", "sentence"),
    [
        (every_seventh_fails(), "Some requests to cart kept failing."),
        (lambda _: 502 if seconds() > 30 and seconds() % 30 < 18 else 200, "kept failing."),
        (lambda _: 429 if seconds() > 45 and seconds() % 40 < 15 else 200, "A rate limit"),
    ],
    ids=["some requests fail", "an outage comes and goes", "a quota per minute"],
)
@in_virtual_time
async def test_one_good_round_does_not_speak_for_the_whole_observation(url, sentence):
    verdict, harness = await result_of(Timeline("", (), RELEASE, url=url))
    assert (verdict, harness.request.status.outcome.health) == ("unverified", "Unknown")
    assert sentence in harness.message


@pytest.mark.slow
@pytest.mark.parametrize(("length", "health"), [(12, "Healthy"), (999, "Failing")])
@in_virtual_time
async def test_a_repaired_page_that_fails_its_last_round_gets_three_more(length, health):
    def cart(harness):
        since = harness.request.progress and harness.request.progress.observed_since
        return 200 if since and not 0 < seconds() - harness.seconds(since) - 115 < length else 503

    _, harness = await result_of(Timeline("", (), RELEASE, url=cart))
    assert harness.request.status.outcome.health == health
    assert 140 < seconds() < 185


@pytest.mark.slow
@pytest.mark.parametrize("quota", [22, 61], ids=["after the rollback", "after the repair"])
@in_virtual_time
async def test_a_round_from_before_a_rate_limit_does_not_show_the_present(quota):
    sent, pods = itertools.count(1), Workload(2, new=CRASHING if quota == 22 else OK)

    def cart(_):
        return 429 if next(sent) > quota else 503 if quota == 61 and seconds() < 30 else 200

    _, harness = await result_of(Timeline("", (), pods, url=cart))
    assert harness.request.status.outcome.health == "Unknown", harness.message
    assert harness.counts("URL cart")[2] is None


@pytest.mark.slow
@in_virtual_time
async def test_a_wrong_fix_stays_failing_with_its_table_after_another_writer():
    _, harness = await result_of(Timeline("", (), RELEASE, url=page(503, 503)))
    ended, table = harness.request.status.outcome, harness.result.table
    harness.workload.patch_container(image="localhost/web:3")
    await harness.follow_up()
    outcome = harness.request.status.outcome
    assert (outcome.health, outcome.change) == ("Failing", "Overwritten")
    assert (outcome.observed_at, harness.result.table) == (ended.observed_at, table)
    assert harness.result.state == "The URL cart was failing when this request ended."


@pytest.mark.slow
@in_virtual_time
async def test_a_success_that_is_failing_notifies_and_neither_earns_nor_costs_trust():
    _, harness = await result_of(Timeline("", (), RELEASE, url=page(503, 503)))
    await harness.follow_up()
    request, now = harness.request, harness.clock.now()
    assert harness.events()[-1] == ("end", "Warning", "Succeeded")
    heading = payload.headline(message_of(request, "executed", "", now))
    assert heading.startswith("🔴 The URL cart is still failing.")
    assert message_of(request, "executed", "", now).tone == "bad"
    assert execution_record(request, now).inconclusive
    tags = (await harness.entry()).tags
    assert ("failure" in tags, "execution_failed" in tags) == (True, False)


@pytest.mark.slow
@in_virtual_time
async def test_pods_that_recover_after_the_end_do_not_make_it_healthy():
    neighbor = Workload(1, replace(OK, unready=((-100, 250),)), change="mounted file")
    neighbor = replace(neighbor, new=neighbor.old)
    timeline = Timeline("", (), Workload(2, change="ConfigMap and restart"), neighbor, timeout=30)
    _, harness = await result_of(timeline)
    ended = harness.request.status.outcome
    await harness.follow_up()
    status = harness.request.status
    assert all(record.ready == record.desired for record in status.workloads)
    assert (harness.phase, ended.health, status.outcome) == ("Succeeded", "Failing", ended)
    assert status.helped.answer == "Unknown"


@pytest.mark.slow
@in_virtual_time
async def test_the_page_of_a_planned_stop_is_failing_but_no_rollback_is_promised():
    harness = await proposed(Timeline("", (), STOP, url=served_by_pods))
    await harness.approve()
    running = asyncio.create_task(harness.execute())
    await asyncio.sleep(15)
    request = harness.request
    assert request.progress.url_checks[0].latest.failures == 20
    assert (state_of(request), harness.result.tone) == (("Executing, failing", "bad"), "bad")
    assert "rolled back" not in harness.result.account
    await running


RECORDED = {
    "done/scaled": "Healthy Applied",
    "done/undone": "Unknown Undone",
    "shop/reverted": "Unknown Overwritten",
    "shop/failed": "Unknown Applied",
    "shop/labelled": "None Applied",
    "kb/errors-gateway": "Unknown Applied",
    "commands/listed": "None Applied",
    "held/hold": "Healthy Applied",
    "steps/after-2": "Progressing Unknown",
    "steps/back": "Healthy RolledBack",
    "waits/suspended": "Progressing Partial",
}


@for_each_stored("ApprovalRequest")
def test_a_request_of_an_earlier_release_has_a_true_outcome_or_an_unknown_one(name):
    request = ApprovalRequest.model_validate(stored_objects()[name])
    outcome, result = outcome_of(request), request.status.result
    verified = {each.type: each.status for each in request.status.conditions}.get("Verified")
    if request.status.approved_at is None:
        assert (outcome.health, outcome.change) == (None, "None")
    if result is not None:
        assert outcome.change == "Unknown" or (outcome.change != "None") == result.changed
        is_recovered = request.progress.recovery is not None
        if result.health is not None:  # Since 0.8.0, a release stores what it has measured.
            assert outcome.health == request.status.outcome.health
        else:
            assert outcome.health != "Healthy" or verified == "True" or is_recovered
    # Release 0.3.0 did not wait for the workloads after a rollback.
    is_unmeasured = name.endswith("steps/back of 0.3.0")
    if expected := "Unknown RolledBack" if is_unmeasured else RECORDED.get(request.key):
        assert f"{outcome.health} {outcome.change}" == expected


@pytest.mark.slow
@pytest.mark.parametrize("scaled", [{}, {30: 2}], ids=["not started", "not promoted"])
@in_virtual_time
async def test_a_canary_of_flagger_is_not_taken_for_an_idle_worker(scaled):
    harness = await proposed(Timeline("canary", (), RELEASE, Workload(0, autoscaled=scaled)))
    harness.cluster.put(manifest_of("worker-primary", Workload(2)))
    await harness.approve()
    await harness.execute()
    assert (harness.phase, outcome_of(harness.request).health) == ("Succeeded", "Unknown")
    assert "Another controller decides whether worker is promoted." in harness.message


@pytest.mark.slow
@in_virtual_time
async def test_a_primary_that_the_request_changes_too_is_not_one_of_flagger():
    harness = await proposed(
        Timeline("", (), RELEASE, then="kubectl scale deployment/web-primary --replicas=0")
    )
    harness.cluster.put(manifest_of("web-primary", Workload(0)))
    await harness.approve()
    await harness.execute()
    assert not any(record.has_canaries for record in harness.request.status.workloads)
    assert harness.request.status.workloads


@pytest.mark.slow
@pytest.mark.parametrize(
    ("owner", "image", "health"),
    [("Canary", "other:1", "Unknown"), (None, None, "Unknown"), (None, "postgres:17", "Healthy")],
    ids=["owned by a Canary", "the same program", "only the name"],
)
@in_virtual_time
async def test_a_release_during_an_analysis_of_flagger_is_not_healthy(owner, image, health):
    harness = await proposed(Timeline("canary", (), RELEASE))
    primary = manifest_of("web-primary", Workload(2))
    if image:
        primary["spec"]["template"]["spec"]["containers"][0]["image"] = image
    if owner:
        primary["metadata"]["ownerReferences"] = [{"kind": owner, "name": "a", "controller": True}]
    harness.cluster.put(primary)
    await harness.approve()
    await harness.execute()
    assert (harness.phase, outcome_of(harness.request).health) == ("Succeeded", health)
