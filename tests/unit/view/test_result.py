"""A result has separate parts, which each interface lays out."""

import re

import pytest

from countersign.api.workloads import WorkloadRecord
from countersign.cli.plugin.output.details import details
from countersign.i18n.language import Language, Locale
from countersign.mcp import answers
from countersign.notifications.message import message_about
from countersign.notifications.request_updates import latest_news
from countersign.view.result.build import result_of
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.harnesses.rollbacks import (
    ENV,
    IMAGE,
    executed,
    failed,
    proposed,
)
from tests.support.harnesses.terminals import plain
from tests.support.objects.builders import NOW, after
from tests.support.objects.messages import slack_text
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow


def in_chat(request):
    return slack_text(message_about(latest_news(request), request, "action", NOW))


@in_virtual_time
async def test_a_recovery_is_one_calm_line_and_the_rest_is_in_the_past():
    request = await failed(ENV, IMAGE)
    note = request.status.result.note
    assert (note.state, note.needs_attention) == ("web is healthy.", False)
    assert note.happened == "New pods crashed (exit code 1), so the change was rolled back."
    assert [step.state for step in request.steps] == ["RolledBack", "RolledBack"]
    assert "keeps restarting" in note.cause
    assert note.advice == ()
    result = result_of(request)
    assert (result.tone, result.alarms, result.table[0].now.written) == ("warn", (), "2/2")
    for text in (plain(details(request, NOW)), answers.summary(request).message):
        assert text.index(note.state) < text.index(note.happened) < text.index(note.cause[:28])
    chat = in_chat(request)
    assert chat.index(note.state) < chat.index(note.happened)


@in_virtual_time
async def test_a_workload_that_has_not_recovered_is_an_alarm():
    harness, pods = proposed(IMAGE)
    pods.fault_of = lambda *_: "crashes" if harness.clock.now() >= after(40) else None
    await executed(harness)
    assert (harness.result.tone, harness.result.heading) == ("bad", ("web is down.",))
    assert harness.request.status.result.note.needs_attention


@in_virtual_time
async def test_each_interface_offers_the_undo_once_and_in_its_own_way():
    request = await failed(IMAGE, rollbackOnFailure=False)
    assert result_of(request).account.endswith("the change is still in place.")
    assert request.status.result.note.needs_attention
    command = f"kubectl countersign undo {request.metadata.name} -n shop"
    assert command not in request.status.message  # Not every reader may run it.
    assert in_chat(request).count(command) == 1
    assert plain(details(request, NOW)).count(f"To undo it: {command}") == 1
    agent = answers.summary(request).message
    assert agent.endswith(f"To undo it: undo_request with name {request.key}")
    assert command not in agent
    undone = request.with_status(request.status.model_copy(update={"undone_by": "back"}))
    assert answers.summary(undone).message.startswith("The change was undone by back.")


@pytest.mark.parametrize("seconds", [0, 40])
@in_virtual_time
async def test_all_parts_are_translated(seconds):
    request = await failed(IMAGE, seconds=seconds)
    result = result_of(request, Language(Locale.ZH_TW))
    cells = [cell for row in result.table for cell in (row.before, row.worst, row.now) if cell]
    parts = (*result.heading, result.account, result.next_step, *result.caveats, *result.details)
    assert result.details
    for text in (*parts, *(cell.note for cell in cells)):
        ours = text.partition("container main")[0]  # The rest quotes Kubernetes.
        assert not re.search(r"[a-z]+ [a-z]+ [a-z]+", ours), text


@in_virtual_time
async def test_a_success_without_an_observation_has_the_counts_before_and_after():
    broken = incident(state="down", fault="image")
    harness = await IncidentHarness(broken, rollbackOnFailure=False).repaired()
    assert harness.request.status.result.note.state == (
        "web is healthy again. The change is in place. Only readiness was checked."
    )
    assert harness.counts() == ("0/3 (ImagePullBackOff)", None, "3/3")


@pytest.mark.parametrize(("ready", "is_extra"), [(3, True), (2, False)])
def test_a_fault_is_not_attributed_to_the_ready_pods(ready, is_extra):
    record = WorkloadRecord(name="Deployment shop/web", ready=ready, desired=3, fault="crashing")
    assert ("others are failing" in record.described) is is_extra
