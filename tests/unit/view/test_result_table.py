"""The table of a result has what kubectl and the pages have shown, also in between."""

import gc
import weakref
from datetime import timedelta

import pytest

from countersign.api.duration import format_duration
from countersign.api.outcome import OverwrittenStep
from countersign.client.records import audit
from countersign.evidence.results.outcome import outcome_of
from countersign.view.result.build import result_of
from tests.support.harnesses.timelines import Behavior, Timeline, Workload, executed
from tests.support.virtual_time import in_virtual_time
from tests.unit.evidence.timelines import named

pytestmark = pytest.mark.slow


def cells(request):
    return {
        row.label: tuple(cell and cell.written for cell in (row.before, row.worst, row.now))
        for row in result_of(request).table
    }


@in_virtual_time
async def test_a_pod_that_is_ready_again_after_a_crash_counts_as_ready():
    request = (await executed(named("one of 100 new pods restarts once"))).request
    [record] = request.status.result.workloads
    assert (record.ready, record.crashed_recently) == (99, 1)  # The verdict still distrusts it.
    assert cells(request)["Ready pods"][2] == "100/100 (1 crashed recently: exit code 1)"
    assert record.missing_pods.seconds < 10


@in_virtual_time
async def test_an_outage_of_a_page_between_the_first_and_the_last_round_is_told():
    def page(harness):
        since = harness.request.progress and harness.request.progress.observed_since
        seconds = (harness.clock.now() - since).total_seconds() if since else 0
        return 503 if 5 < seconds < 25 else 200

    request = (await executed(named("old pods stop slowly").having(url=page))).request
    assert (request.phase, request.status.outcome.health) == ("Succeeded", "Healthy")
    assert cells(request)["URL cart"] == ("OK", "0/20 (for about 20s)", "OK")
    assert "The URL cart failed for about 20s in between." in request.status.message


@in_virtual_time
async def test_the_later_check_does_not_change_the_counts_of_the_result():
    harness = await executed(named("a corrected ConfigMap and a restart end a crash loop"))
    at_the_end = cells(harness.request)
    assert at_the_end == {"Ready pods": ("0/2 (exit code 1)", None, "2/2")}
    [record] = harness.request.status.workloads
    grown = record.model_copy(update={"ready": 4, "desired": 5})
    later = harness.request.status.model_copy(update={"workloads": (grown,)})
    assert cells(harness.request.with_status(later)) == at_the_end


@in_virtual_time
async def test_an_outage_that_may_have_begun_during_the_steps_has_a_range():
    def page(harness):
        progress = harness.request.progress
        since = progress and progress.observed_since
        is_over = since and (harness.clock.now() - since).total_seconds() > 15
        return 503 if progress and progress.steps and not is_over else 200

    slow = Workload(3, new=Behavior(ready_after=20), kind="StatefulSet")
    request = (await executed(Timeline("slow", (), slow, url=page))).request
    before, first, *_ = request.progress.url_checks[0].rounds
    longest = format_duration(timedelta(seconds=round((first.at - before.at).total_seconds()) + 20))
    assert cells(request)["URL cart"][1] == f"0/20 (for at least 20s and at most {longest})"
    assert (
        f"The URL cart failed for at least 20s and at most {longest} in between."
        in request.status.message
    )


@in_virtual_time
async def test_a_url_is_not_shown_as_working_during_a_rollback_that_does_not_request_it():
    harness = await executed(
        Timeline("late", (), Workload(2, new=Behavior(crashes_after=30)), url=lambda _: 200)
    )
    requests = map(harness.request.with_status, harness.status_writer.saved)
    shown = [cells(request)["URL cart"][2] for request in requests if request.is_rolling_back]
    assert harness.request.progress.observed_since is not None
    # The last write before the end already has the round that follows the rollback.
    assert (set(shown[:-1]), cells(harness.request)["URL cart"][2]) == ({None}, "OK")


@pytest.mark.parametrize(
    ("writer", "state"),
    [
        ({"request": "next"}, "The change was replaced by request next."),
        ({"request": "back", "is_undo": True}, "Request back has started to undo the change."),
        ({"manager": "helm"}, "The health of web is unknown."),
    ],
)
@in_virtual_time
async def test_a_change_that_has_worked_keeps_its_table_after_an_overwrite(writer, state):
    worked = (await executed(named("old pods stop slowly").having(url=lambda _: 200))).request
    step = OverwrittenStep(step=0, at=worked.ended_at + timedelta(minutes=5), **writer)
    request = worked.with_status(worked.status.model_copy(update={"overwritten_steps": (step,)}))
    assert (outcome_of(request).health, outcome_of(request).observed_at) == ("Unknown", step.at)

    result = result_of(request)
    assert result.state == state
    assert "web was healthy when this request ended." in result.account
    assert (result.table, result.observed_at) == (result_of(worked).table, worked.ended_at)
    exported = dict(zip(audit.COLUMNS, audit.row(request), strict=True))
    assert (exported["Health"], exported["Health at the end"]) == ("Unknown", "Healthy")
    assert exported["Counts at the end"].endswith("; URL cart: before OK, at the end OK")


@in_virtual_time
async def test_the_export_frees_a_request_without_the_garbage_collector():
    request = (await executed(named("old pods stop slowly"))).request.model_copy()
    is_alive = weakref.ref(request)
    gc.disable()
    try:
        audit.row(request)
        del request
        assert is_alive() is None
    finally:
        gc.enable()
