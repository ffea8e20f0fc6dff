"""What a run of `propose --if-changed` does next, after requests that the real operator has run.

Each case runs with the default settings, where a file is a single action, and with a rollback.
"""

import asyncio
from dataclasses import replace

import pytest

from countersign.client.goal import Goal
from countersign.client.releases import bodies
from countersign.client.releases.answer import (
    Await,
    Blocked,
    Cancel,
    ChangedSince,
    EndedBadly,
    Follow,
    MaybeUnread,
    NotHealthy,
    NotRestarted,
    Outdated,
    Pass,
    Propose,
    Repeat,
    answer_for,
    rivals_in,
)
from countersign.client.releases.restarts import Restarts
from countersign.client.releases.runs import Run
from countersign.schema.object_key import ObjectKey
from countersign.timing.stopping import Stop
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import without_safeguards
from tests.support.harnesses.releases import Files, Releases
from tests.support.harnesses.timelines import Workload
from tests.support.objects.builders import after
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow
WEB = (ObjectKey("shop", "Deployment", "web"),)
FIRST = Files()
MOUNTED = Files(web_is=Workload(2, change="mounted file"))
both_forms = pytest.mark.parametrize("has_rollback", [False, True], ids=["default", "rollback"])


def pending(files, **spec):
    return lambda shop: shop.propose(files, **spec)


def released(files, **spec):
    return lambda shop: shop.release(files, **spec)


def approved(files, *, seconds=1, **spec):
    async def event(shop):
        await shop.approve(await shop.propose(files, **spec))
        await asyncio.sleep(seconds)

    return event


def done(action):
    async def event(shop):
        action(shop)
        await asyncio.sleep(20)

    return event


def later(seconds):
    return lambda _: asyncio.sleep(seconds)


def followed_up(number):
    """The later check of a request runs, and notices what has replaced its values."""
    return lambda shop: [h for h in shop.harnesses if h.request.progress][number].follow_up()


SCHEDULED = {"notBefore": after(90_000).isoformat()}
ONLY_WEB, ONLY_WORKER = Files(worker=None), Files(web=None)
CASES = {
    "nothing has changed": ([], FIRST, Pass),
    "a tag has changed": ([], Files(web="2"), Propose),
    # The newest run wins.
    "an earlier run is pending": ([pending(Files(web="2"))], Files(web="3"), Cancel),
    "it is pending, and its commit is reverted": ([pending(Files(web="2"))], FIRST, Cancel),
    "it is pending with the same files": ([pending(Files(web="2"))], Files(web="2"), Propose),
    "it has its approvals, and is scheduled": (
        [approved(Files(web="2"), **SCHEDULED)],
        FIRST,
        Blocked,
    ),
    "it also changes an object that these files lack": (
        [pending(Files(web="2", worker="2"))],
        ONLY_WEB,
        Blocked,
    ),
    "it only restarts a workload that these files lack": (
        [pending(replace(ONLY_WORKER, setting="2"))],
        ONLY_WORKER,
        Cancel,
    ),
    "another pipeline has the same ConfigMap": (
        [pending(replace(ONLY_WEB, web="2"))],
        ONLY_WORKER,
        Pass,
    ),
    "another pipeline changes it in the same way": (
        [pending(replace(ONLY_WEB, setting="2"))],
        replace(ONLY_WORKER, setting="2"),
        Propose,
    ),
    "another pipeline changes it in another way": (
        [pending(replace(ONLY_WEB, setting="2"))],
        ONLY_WORKER,
        Blocked,
    ),
    "another pipeline would set it back": (
        [pending(replace(ONLY_WEB, web="2"))],
        replace(ONLY_WORKER, setting="2"),
        Blocked,
    ),
    "neither run has a workload": ([pending(Files(None, None, "2"))], Files(None, None), Cancel),
    "another requester's run is pending": (
        [pending(Files(web="2"), requestedBy="dana")],
        FIRST,
        Pass,
    ),
    "the requester has proposed files by hand": (
        [pending(Files(web="2"), is_run=False)],
        FIRST,
        Pass,
    ),
    # Started requests.
    "the same release is rolling out": ([approved(Files(web="2"))], Files(web="2"), Follow),
    "another release is rolling out": ([approved(Files(web="2"))], Files(web="3"), Await),
    "it has not written anything yet": ([approved(Files(web="2"), seconds=0)], FIRST, Await),
    "another requester runs the same files": (
        [approved(Files(web="2"), requestedBy="dana")],
        Files(web="2"),
        Await,
    ),
    "another application is rolling out": (
        [approved(replace(ONLY_WORKER, worker="2"))],
        ONLY_WEB,
        Pass,
    ),
    # Earlier results.
    "two releases have followed each other": (
        [
            released(Files(web="2", setting="2")),
            released(Files(web="3", setting="2")),
            followed_up(0),
        ],
        Files(web="3", setting="2"),
        Pass,
    ),
    "a bad release was corrected": (
        [released(Files(worker="bad")), released(Files(worker="3")), later(200)],
        Files(worker="3"),
        Pass,
    ),
    "a colleague has put the old image back": (
        [
            released(Files(web="bad")),
            done(lambda shop: shop.web.patch_container(image="localhost/web:1")),
        ],
        FIRST,
        Pass,
    ),
}


@both_forms
@pytest.mark.parametrize(("events", "files", "expected"), CASES.values(), ids=CASES)
@in_virtual_time
async def test_the_answer_follows_from_the_earlier_requests(events, files, expected, has_rollback):
    shop = Releases(FIRST, has_rollback=has_rollback)
    for event in events:
        await event(shop)
    run, _, plan = await shop.start_run(files)
    assert type(answer_for(shop.situation(run, plan))) is expected


@pytest.mark.parametrize(
    ("seconds", "goal", "expected"),
    [
        (0, Goal.HEALTHY, EndedBadly),
        (0, Goal.END, EndedBadly),
        (0, None, Pass),
        (3600, Goal.HEALTHY, NotHealthy),
        (3600, Goal.END, Pass),
    ],
)
@without_safeguards
@in_virtual_time
async def test_a_failure_that_is_in_place_counts_for_an_hour(seconds, goal, expected):
    shop = Releases(FIRST)
    assert (await shop.release(Files(web="bad"))).phase == "Failed"
    await asyncio.sleep(seconds)
    run, _, plan = await shop.start_run(Files(web="bad"))
    assert type(answer_for(shop.situation(run, plan, goal=goal))) is expected


@in_virtual_time
async def test_a_pending_request_of_another_user_is_only_a_rival():
    shop = Releases(FIRST)
    other = await shop.propose(Files(web="2"), requestedBy="dana")
    run, _, plan = await shop.start_run(FIRST)
    assert rivals_in(shop.situation(run, plan)) == [other.request]


@in_virtual_time
async def test_a_request_is_not_canceled_while_its_last_approval_is_being_counted():
    shop = Releases(FIRST)
    earlier = await shop.propose(Files(web="2"))
    run, _, plan = await shop.start_run(Files(web="3"))
    earlier.sign("alice", "bob")
    assert answer_for(shop.situation(run, plan)) == Await(earlier.request)


@both_forms
@in_virtual_time
async def test_a_dry_run_is_repeated_if_a_request_has_ended_since(has_rollback):
    shop = Releases(FIRST, has_rollback=has_rollback)
    other = await shop.propose(Files(web="2"), requestedBy="dana")
    run, _, plan = await shop.start_run(FIRST)
    await (await shop.approve(other))
    assert answer_for(shop.situation(run, plan)) == Repeat()


@pytest.mark.parametrize(("newer", "expected"), [("3", Outdated), ("2", Propose)])
@in_virtual_time
async def test_a_run_that_has_waited_yields_to_a_newer_one_with_other_files(newer, expected):
    shop = Releases(FIRST)
    run, body, _ = await shop.start_run(Files(web="2"))
    await shop.propose(Files(web=newer))
    assert type(answer_for(shop.situation(run, await shop.plan_again(body)))) is expected


@in_virtual_time
async def test_a_run_that_has_seen_a_newer_one_cancels_nothing():
    shop = Releases(FIRST)
    await shop.propose(Files(web="2"))
    slow, _, plan = await shop.start_run(Files(web="3"))
    assert type(answer_for(shop.situation(slow, plan))) is Cancel
    await shop.start_run(Files(web="2"))  # It follows the first request, which has its files.
    assert type(answer_for(shop.situation(slow, plan))) is Outdated


@in_virtual_time
async def test_a_run_is_not_newer_because_its_first_plan_is_late():
    shop = Releases(FIRST)
    created = shop.base.clock.now()
    newer, body, _ = await shop.start_run(Files(web="3"))
    older, _, plan = await shop.start_run(Files(web="2"), created=created)
    assert type(answer_for(shop.situation(older, plan))) is Outdated
    assert type(answer_for(shop.situation(newer, await shop.plan_again(body)))) is Propose


@pytest.mark.parametrize(
    ("installed", "change", "expected"),
    [
        (FIRST, {}, Restarts(for_changes=WEB)),
        (FIRST, {"web": "2"}, Restarts()),
        (MOUNTED, {}, Restarts(for_changes=WEB)),
        (MOUNTED, {"web": "2"}, Restarts()),
        (MOUNTED, {"web": None}, Restarts(left=WEB)),
        (Files(web_is=replace(MOUNTED.web_is, kind="Recreate")), {}, Restarts(left=WEB)),
        (
            Files(web_is=replace(MOUNTED.web_is, kind="StatefulSet")),
            {},
            Restarts(left=(ObjectKey("shop", "StatefulSet", "web"),)),
        ),
    ],
)
@in_virtual_time
async def test_a_changed_config_map_restarts_only_what_can_safely_be(installed, change, expected):
    shop = Releases(installed)
    run, _, plan = await shop.start_run(replace(installed, setting="2", **change))
    assert answer_for(shop.situation(run, plan)) == Propose(expected)


@both_forms
@pytest.mark.parametrize(("seconds", "expected"), [(0, MaybeUnread), (3601, Pass)])
@in_virtual_time
async def test_a_database_that_mounts_a_changed_file_is_unknown_for_an_hour(
    seconds, expected, has_rollback
):
    installed = Files(web_is=replace(MOUNTED.web_is, kind="StatefulSet"))
    shop, changed = Releases(installed, has_rollback=has_rollback), replace(installed, setting="2")
    await shop.release(changed)
    await asyncio.sleep(seconds)
    run, _, plan = await shop.start_run(changed)
    assert type(answer_for(shop.situation(run, plan))) is expected


@in_virtual_time
async def test_the_deletion_of_an_object_before_its_file_is_no_other_content():
    shop = Releases(FIRST)
    files = {"operation": apply(*Files(web="2").objects, forceConflicts=True)}
    runs = []
    for steps in ([files], [{"action": "kubectl delete deployment/worker"}, files]):
        body = bodies.as_dry_run(
            bodies.of_run({"metadata": {}, "spec": {"steps": steps}}, "web", None)
        )
        runs.append(Run.of((await shop.create(body)).request))
    assert runs[0].content == runs[1].content


@pytest.mark.parametrize("installed", [FIRST, MOUNTED], ids=["variables", "folder"])
@without_safeguards
@in_virtual_time
async def test_a_restart_that_a_failure_has_skipped_is_added_until_it_has_run(installed):
    shop = Releases(installed)
    await shop.release(replace(installed, setting="2", worker="bad"))
    corrected = replace(installed, setting="2", worker="3")
    run, body, plan = await shop.start_run(corrected)
    assert answer_for(shop.situation(run, plan)) == Propose(Restarts(overdue=WEB))

    own = await shop.release(corrected)
    assert own.request.spec.required_signatures == 1  # No policy approves such a request.
    assert "will not restore that ConfigMap" in own.request.spec.description
    assert type(answer_for(shop.situation(run, await shop.plan_again(body), own))) is Pass


@without_safeguards
@in_virtual_time
async def test_pods_that_have_outlasted_a_bad_rollout_get_a_restart_of_their_own():
    shop = Releases(FIRST)
    await shop.release(Files(web="bad", setting="2"))
    run, body, _ = await shop.start_run(Files(setting="2"))
    revert = await shop.release(Files(setting="2"))
    plan = await shop.plan_again(body)
    answer = answer_for(shop.situation(run, plan, revert))
    assert answer == Propose(Restarts(overdue=WEB))

    restart = await shop.create(bodies.only_restarts(body, answer.restarts))
    await (await shop.approve(restart))
    again = shop.situation(run, await shop.plan_again(body), revert, restart)
    assert type(answer_for(again)) is Pass
    assert answer_for(replace(again, plan=plan)) == NotRestarted(WEB)


@both_forms
@pytest.mark.parametrize(
    ("meanwhile", "expected"),
    [
        (lambda shop: None, Pass),
        (lambda shop: shop.worker.patch_container(image="localhost/web:9"), ChangedSince),
        (lambda shop: shop.web.patch_container(image="localhost/web:1"), ChangedSince),
    ],
    ids=["nothing", "a hotfix", "a revert"],
)
@in_virtual_time
async def test_a_run_checks_all_objects_after_its_request(meanwhile, expected, has_rollback):
    shop = Releases(FIRST, has_rollback=has_rollback)
    run, body, _ = await shop.start_run(Files(web="2"))
    own = await shop.release(Files(web="2"))
    meanwhile(shop)
    plan = await shop.plan_again(bodies.only_files(body))
    assert type(answer_for(shop.situation(run, plan, own))) is expected


@in_virtual_time
async def test_a_later_command_may_set_a_field_of_the_files_again():
    shop, command = Releases(FIRST), "kubectl set image deployment/web main=localhost/web:3"
    steps = [
        {"operation": apply(*Files(web="2").objects, forceConflicts=True)},
        {"action": command},
    ]
    run, body, _ = await shop.start_run(FIRST, operation=None, steps=steps)
    await (await shop.approve(own := await shop.create(body)))
    plan = await shop.plan_again(bodies.only_files(body))
    assert type(answer_for(shop.situation(run, plan, own))) is Pass


@pytest.mark.parametrize("installed", [FIRST, MOUNTED], ids=["variables", "folder"])
@in_virtual_time
async def test_a_rollout_before_the_config_map_does_not_count_as_its_restart(installed):
    shop = Releases(installed)
    settings, *workloads = replace(installed, web="2", setting="2").objects
    steps = [{"operation": apply(*own, forceConflicts=True)} for own in (workloads, [settings])]
    _, _, plan = await shop.start_run(FIRST, operation=None, steps=steps)
    assert Restarts.of(plan) == Restarts(for_changes=WEB)


@in_virtual_time
async def test_a_new_plan_leaves_out_a_restart_that_another_request_has_made():
    shop = Releases(FIRST)
    second = await shop.propose(Files(setting="2"), requestedBy="dana")
    await shop.release(Files(setting="2"))
    await second.approve()
    await second.reconciler.execute(second.request, Stop())
    await second.reconcile()
    plan = second.request.status.plan
    assert (plan.revision, plan.changes_anything) == (2, False)
    assert plan.notes == ("Deployment shop/web has its settings, so its restart is left out.",)


def test_the_dry_run_after_a_request_has_only_its_files():
    files = {"operation": {"type": "Apply", "apply": {"manifest": "a"}}}
    created = {"operation": {"type": "Apply", "apply": {"manifest": "b", "createOnly": True}}}
    others = [{"action": "kubectl delete job/migrate"}, created]
    [kept] = bodies.only_files({"spec": {"steps": [*others, files]}})["spec"]["steps"]
    assert kept["operation"]["apply"] == {"manifest": "a", "forceConflicts": True}
    assert bodies.only_files({"spec": {"steps": others}}) is None


@pytest.mark.parametrize(("recovers", "expected"), [(True, Pass), (False, NotHealthy)])
@in_virtual_time
async def test_a_retry_passes_once_a_neighbor_that_went_down_has_recovered(recovers, expected):
    shop, files = Releases(FIRST), replace(ONLY_WEB, web="2")
    own = await shop.propose(files)
    execution = await shop.approve(own)
    await asyncio.sleep(5)
    for pod in shop.worker.pods:
        shop.worker.lose(pod, deleted_after=200 if recovers else 3000)
    await execution
    assert (own.phase, own.request.status.outcome.health) == ("Succeeded", "Unknown")
    await asyncio.sleep(240)
    run, _, plan = await shop.start_run(files)
    assert type(answer_for(shop.situation(run, plan))) is expected
