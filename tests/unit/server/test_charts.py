"""The charts of ready pods show what was recorded, and nothing more."""

from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.workloads import WorkloadRecord
from countersign.cluster.interface import JsonObject
from countersign.evidence.pods.baseline import bounded
from countersign.server import request_page
from countersign.server.charts import Charts, draw_charts
from tests.support.harnesses.pages import user_who_sees
from tests.support.objects.builders import NOW, item
from tests.support.objects.observed_requests import observed, started, workload


def charts_of(request: JsonObject) -> Charts:
    return draw_charts(ApprovalRequest.model_validate(request), NOW + timedelta(seconds=200))


def test_the_line_follows_the_record_until_the_request_ends() -> None:
    record = workload({20: 1, 80: 4, 90: 2, 150: 0})
    [chart] = charts_of(observed(record)).shown
    assert (chart.line, chart.gaps) == (
        "M0 0H20M20 0V75M20 75H80M80 75V0M80 0H90M90 0V50M90 50H100",
        "",
    )
    assert (chart.first, chart.lowest, chart.last) == (4, 1, 2)
    [running] = charts_of(observed(record, phase="Executing")).shown
    assert running.line.endswith("M75 100H100")


def test_steps_and_the_rollback_are_marked_and_close_steps_share_a_label() -> None:
    charts = charts_of(observed(workload({}), steps=started(0, 1, 40), rollback=started(60, 70)))
    assert [(mark.x, mark.label) for mark in charts.steps] == [(0, "1-2"), (1, ""), (40, "3")]
    assert charts.rollback is not None
    assert charts.rollback.x == 60


def test_the_workloads_that_lost_most_are_shown_and_the_others_counted() -> None:
    flapping = (workload({9: ready, 10: 4, 11: 3}, f"w{ready}") for ready in (2, 3, 0, 1))
    charts = charts_of(observed(*flapping))
    assert ([chart.lowest for chart in charts.shown], charts.others) == ([0, 1, 2], 1)


def test_dropped_changes_leave_a_gap() -> None:
    flapping = workload({second: second % 3 for second in range(1, 21)})
    record = WorkloadRecord.model_validate(flapping)
    later = WorkloadRecord.model_validate(
        workload({second: second % 3 for second in range(21, 41)})
    )
    changes = record.ready_changes + later.ready_changes
    [kept] = bounded([record.model_copy(update={"ready_changes": changes})])
    [chart] = charts_of(observed(kept.to_json())).shown
    assert "M10 75H31" in chart.gaps
    assert "H31" not in chart.line


def test_what_the_table_shows_is_not_drawn() -> None:
    assert not charts_of(item()).shown
    steady, surge, outage, decline = {}, {20: 5, 30: 4}, {20: 0, 50: 2, 60: 4}, {20: 3, 50: 1}
    for changes in (steady, surge, outage, decline):
        assert not charts_of(observed(workload(changes))).shown
    [created] = charts_of(observed(workload({50: 2, 55: 4, 60: 2}) | {"baseline": None})).shown
    assert created.line == "M50 50H55M55 50V0M55 0H60M60 0V50M60 50H100"


async def test_the_page_has_the_chart_and_its_facts_as_text() -> None:
    request = observed(workload({20: 1, 80: 4, 85: 3, 90: 4}), rollback=started(50))
    page = await request_page.request(user_who_sees(request), "scale-web")
    assert '<path d="M0 0H20' in page
    assert "First 4, lowest recorded 1, last 4" in page
    assert "The rollback started after 50 s." in page
