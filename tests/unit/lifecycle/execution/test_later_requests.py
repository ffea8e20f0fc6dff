"""A later approved request that replaces a change is no foreign writer."""

import asyncio
import json

import pytest

from countersign.client.records import audit
from countersign.evidence.changes.effect import effect_of
from countersign.evidence.changes.overwrites import overwriting_request
from countersign.i18n.language import Language, Locale
from countersign.incidents.repository import IncidentRepository
from countersign.notifications.message import message_of
from countersign.notifications.request_updates import news
from countersign.notifications.text import payload
from countersign.operations.bases.stamp import STAMP
from countersign.timing.stopping import Stop
from countersign.view.request import view_of
from countersign.view.result.build import result_of
from countersign.view.state import label_of
from tests.support.fakes.api_server import unavailable
from tests.support.fakes.incident_pods import Behavior
from tests.support.harnesses.interfaces import in_text, shown_outcomes, state_of
from tests.support.harnesses.reconciler import without_safeguards
from tests.support.harnesses.timelines import NEW_IMAGE, OK, Timeline, Workload, proposed
from tests.support.objects import builders
from tests.support.objects.builders import incident
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

DEBUG_ON = "kubectl set env deployment/web LOG_LEVEL=debug"
DEBUG_OFF = "kubectl set env deployment/web LOG_LEVEL-"
LESS_DEBUG = "kubectl set env deployment/web LOG_LEVEL=info"
RELEASE = f"kubectl set image deployment/web main={NEW_IMAGE}"
LATE_HARM = Behavior(unready=((45, 9999),))
OBSERVED, AFTERWARD = 50, None


async def first_request(*commands, new=OK, **fields):
    """Return an approved repair of an incident, whose operator can read the other requests."""
    harness = await proposed(Timeline("", (), Workload(2, OK, new), **fields))
    harness.propose(list(commands), incident="inc-2031")
    harness.incident_repository.put(incident())
    requests = IncidentRepository(harness.status_writer.server)
    harness.incident_repository.incomplete_requests = requests.incomplete_requests
    harness.incident_repository.completed_requests = requests.completed_requests
    await harness.approve()
    return harness


async def with_writer(first, write, at):
    """Run a request and its later check. `write` starts `at` some second, or after its end."""
    running = asyncio.create_task(first.execute())
    await (running if at is None else asyncio.sleep(at))
    await asyncio.gather(running, write())
    await first.follow_up()
    return first


def by_request(first, *commands, **spec):
    async def write():
        if first.phase.terminal:
            await first.reconcile()  # It resolves its incident.
        second = first.another_request("second", *commands, **spec)
        await second.approve()
        await second.execute()

    return write


def outcome(harness):
    stored = harness.request.status.outcome
    return stored.change, stored.by


@pytest.mark.parametrize(
    ("command", "at", "phase"),
    [
        (DEBUG_OFF, 1, "Failed"),
        (DEBUG_OFF, OBSERVED, "Failed"),
        (DEBUG_OFF, AFTERWARD, "Succeeded"),
        (LESS_DEBUG, OBSERVED, "Succeeded"),
        (LESS_DEBUG, AFTERWARD, "Succeeded"),
        ("kubectl delete deployment/web", AFTERWARD, "Succeeded"),
    ],
)
@in_virtual_time
async def test_the_first_request_is_overwritten_and_counts_for_nothing(command, at, phase):
    first = await first_request(DEBUG_ON)
    await with_writer(first, by_request(first, command), at)
    request, entry = first.request, await first.entry()
    assert (label_of(request), *outcome(first)) == (
        f"{phase}, overwritten",
        "Overwritten",
        "second",
    )
    assert (request.progress.rollback, first.condition("Reverted")) == ((), None)

    assert not any(item.reply for item in news(request))
    assert "Warning" not in {event.type for event in first.status_writer.posted}
    assert state_of(request)[1] != "bad"
    heading = payload.headline(message_of(request, "executed", "", first.clock.now()))
    is_good = request.successful and request.status.outcome.health == "Healthy"
    symbol, tone = ("🟢", "good") if is_good else ("⚪", "")
    assert heading.startswith(symbol)
    assert "replaced by request second" in first.result.state + first.result.account
    assert message_of(request, "executed", "", first.clock.now()).tone == tone
    assert "bad" not in {step.status.tone for step in view_of(request).steps}
    shown = result_of(request, Language(Locale.ZH_TW))
    assert (shown.alarms, shown.next_step) == ((), "")
    assert "申請 second" in shown.state + shown.account

    assert {"success", "failure", "execution_failed"}.isdisjoint(entry.tags)
    assert in_text(entry.content)[1] == "Overwritten"
    assert request.is_inconclusive
    assert all(not book.status.executions for book in first.incident_repository.playbooks.values())
    [linked] = first.incident_repository.incidents.values()
    assert linked.phase == ("Resolved" if at is AFTERWARD else "Open")
    shown = await shown_outcomes(request, first.clock.now())
    assert set(shown.values()) == {(request.status.outcome.health, "Overwritten")}
    row = dict(zip(audit.COLUMNS, audit.row(request), strict=True))
    assert (row["Taken back by"], row["Still applied"]) == ("second", "")


@in_virtual_time
async def test_a_later_request_is_found_even_if_it_is_already_complete():
    first = await first_request(DEBUG_ON)
    await first.execute()
    second = first.another_request("second", DEBUG_OFF)
    await second.approve()
    await second.execute()
    await second.follow_up()
    assert second.request.status.completed_on is not None
    await first.follow_up()
    assert outcome(first) == ("Overwritten", "second")


CONTAINER = {"name": "main", "image": NEW_IMAGE, "env": [{"name": "LOG_LEVEL", "value": "debug"}]}
PATCH = {"spec": {"template": {"spec": {"containers": [CONTAINER]}}}}
BOTH_IN_ONE_STEP = f"kubectl patch deployment/web -p '{json.dumps(PATCH)}'"
WITH_A_RELEASE = [(DEBUG_ON, RELEASE), (RELEASE, DEBUG_ON), (BOTH_IN_ONE_STEP,)]


@pytest.mark.parametrize("commands", WITH_A_RELEASE, ids=["first", "last", "same step"])
@in_virtual_time
async def test_its_other_changes_stay_if_they_do_no_harm(commands):
    first = await first_request(*commands)
    await with_writer(first, by_request(first, DEBUG_OFF), 30)
    assert (first.container["image"], *outcome(first)) == (NEW_IMAGE, "Partial", "second")
    assert not first.request.needs_alarm


@pytest.mark.parametrize("rollback", ["requested", "required"])
@pytest.mark.parametrize("commands", WITH_A_RELEASE, ids=["first", "last", "same step"])
@in_virtual_time
async def test_a_second_request_does_not_shield_the_other_changes(commands, rollback):
    first = await first_request(*commands, new=LATE_HARM, rollback=rollback, observe=180)
    await with_writer(first, by_request(first, DEBUG_OFF), 20)
    assert first.container["image"] != NEW_IMAGE, first.message
    assert (label_of(first.request), first.request.needs_alarm) == ("Failed, rolled back", True)
    assert "execution_failed" in (await first.entry()).tags


@in_virtual_time
async def test_a_later_request_can_replace_the_values_step_by_step():
    first = await first_request(
        "kubectl set env deployment/web LOG_LEVEL=debug TRACE=1", observe=300
    )
    steps = (DEBUG_OFF, "sleep 20", "kubectl set env deployment/web TRACE-")
    await with_writer(first, by_request(first, *steps), OBSERVED)
    assert (*outcome(first), first.request.needs_alarm) == ("Overwritten", "second", False)


@in_virtual_time
async def test_a_later_request_overwrites_a_scale_even_in_the_same_direction():
    first = await first_request("kubectl scale deployment/web --replicas=3")
    await with_writer(first, by_request(first, "kubectl scale deployment/web --replicas=5"), None)
    assert outcome(first) == ("Overwritten", "second")


@in_virtual_time
async def test_a_running_request_shows_at_the_next_poll_that_it_is_overwritten():
    first = await first_request(RELEASE)
    running = asyncio.create_task(first.execute())
    await asyncio.sleep(OBSERVED)
    first.workload.pull_fails_until = 9999  # The pod counts stay as they are.
    first.workload.patch_container(image="localhost/web:3")
    await asyncio.sleep(6)
    assert (first.phase, outcome(first)[0]) == ("Executing", "Overwritten")
    await running
    assert in_text((await first.entry()).content)[1] == "Overwritten"


@in_virtual_time
async def test_a_write_during_a_check_that_outlasts_the_observation_is_in_the_outcome():
    first = await first_request(RELEASE, metric=[0], observe=20)
    running = asyncio.create_task(first.execute())
    await asyncio.sleep(45)
    assert (first.phase, bool(first.request.progress.observation)) == ("Executing", True)
    first.workload.patch_container(image="localhost/web:3")
    await running
    assert (first.phase, outcome(first)[0]) == ("Succeeded", "Overwritten")


@in_virtual_time
async def test_an_undo_that_is_still_running_is_neither_a_revert_nor_a_later_request():
    first = await first_request(DEBUG_ON)
    await first.execute()
    other = first.another_request("second", DEBUG_OFF)
    await other.approve()
    await other.execute()
    second = other.request
    undo = second.spec.model_copy(update={"undoes": first.request.metadata.name})
    first.status_writer.put(second.model_copy(update={"spec": undo}))
    await first.follow_up()
    assert (outcome(first), first.request.later_request) == (("Overwritten", "second"), None)
    assert (first.condition("Reverted"), first.request.status.helped.answer) == (None, "Unknown")


def by_hand(first, stamp=None, image=None):
    """Return a writer that restores the image, or else removes the variable."""

    def edit(live):
        container = live["spec"]["template"]["spec"]["containers"][0]
        container.update(image=image) if image else container.pop("env")
        live["metadata"]["annotations"] |= {STAMP: stamp} if stamp else {}

    async def write():
        first.cluster.change(first.workload.path, edit)

    return write


def assert_reverted_by_a_foreign_writer(first):
    request = first.request
    assert label_of(request) == f"{request.phase}, reverted"
    assert [step.request for step in request.status.overwritten_steps] == [None]
    assert any(item.reply for item in news(request))


@pytest.mark.parametrize("at", [OBSERVED, AFTERWARD])
@pytest.mark.parametrize("other", ["missing", "pending", "another field", "another value"])
@in_virtual_time
async def test_a_forged_stamp_does_not_make_a_writer_an_approved_request(other, at):
    first = await first_request(DEBUG_ON)

    async def forge():
        label = "kubectl label deployment/web team=shop"
        command = {"pending": DEBUG_OFF, "another field": label}.get(other, LESS_DEBUG)
        second = first.another_request("second", command)
        if other == "pending":
            await second.reconcile()
        elif other == "missing":
            first.status_writer.vanish(second.request)
        else:
            await second.approve()
            await second.reconciler.execute(second.request, stop_after(1))
        await by_hand(first, stamp=f"uid-of-second,{first.request.metadata.uid}")()

    await with_writer(first, forge, at)
    assert_reverted_by_a_foreign_writer(first)


def stop_after(seconds):
    stop = Stop()
    asyncio.get_running_loop().call_later(seconds, stop.because, "canceled")
    return stop


@in_virtual_time
async def test_a_later_request_does_not_hide_the_revert_of_another_field():
    first = await first_request(BOTH_IN_ONE_STEP)
    old_image = first.container["image"]
    await first.execute()
    await by_request(first, DEBUG_OFF)()
    await by_hand(first, image=old_image)()
    await first.follow_up()
    assert_reverted_by_a_foreign_writer(first)


@in_virtual_time
async def test_a_writer_counts_as_foreign_if_the_requests_cannot_be_read():
    async def fail(*_):
        raise unavailable()

    first = await first_request(DEBUG_ON)
    first.incident_repository.incomplete_requests = fail
    await with_writer(first, by_request(first, DEBUG_OFF), OBSERVED)
    assert_reverted_by_a_foreign_writer(first)


@in_virtual_time
async def test_no_request_is_read_for_a_writer_without_a_stamp():
    first = await first_request(DEBUG_ON)
    first.incident_repository.incomplete_requests = None
    await with_writer(first, by_hand(first), OBSERVED)
    assert_reverted_by_a_foreign_writer(first)
    assert (first.request.progress.failure.cause, outcome(first)[0]) == ("Reverted", "Overwritten")


@in_virtual_time
async def test_a_deleted_target_is_not_called_a_revert():
    first = await first_request(DEBUG_ON)

    async def delete():
        first.cluster.vanish(first.workload.path)

    await with_writer(first, delete, OBSERVED)
    request = first.request
    heading = payload.headline(message_of(request, "executed", "", first.clock.now()))
    row = dict(zip(audit.COLUMNS, audit.row(request), strict=True))
    assert (request.status.result.cause, row["Taken back by"]) == ("TargetDeleted", "")
    assert ("Reverted" in heading, request.status.outcome.health) == (False, "Unknown")


@without_safeguards
@in_virtual_time
async def test_a_later_action_that_has_not_recorded_its_write_is_known_by_its_stamp():
    first = await first_request(DEBUG_ON)
    await first.execute()
    second = first.another_request("second", LESS_DEBUG)
    second.request = builders.request(name="second", uid="uid-of-second", action=LESS_DEBUG)
    await second.approve()
    before_its_write = second.request
    assert not before_its_write.reports_each_step
    await second.execute()
    own, live = first.request, first.cluster.objects[first.path]
    [step] = own.status.plan.steps
    effect = effect_of(step, live, request_uid=own.metadata.uid, is_managed=False)
    assert overwriting_request(own, step, effect, live, [before_its_write]) is before_its_write
    del live["metadata"]["annotations"][STAMP]
    assert overwriting_request(own, step, effect, live, [before_its_write]) is None
