"""How the page of a request and the lists lay out its result."""

import csv
import io
import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from math import inf

import pytest

from countersign.cli.plugin.output.result import result_lines
from countersign.schema.models import format_time
from countersign.server import request_page, words
from countersign.server.filters import Filter
from countersign.server.history import history, spreadsheet
from countersign.server.result_card import rows_of, worst_count
from countersign.view.result.model import Cell, Measure, ObservationPeriod, ResultView
from tests.support.fakes.api_server.clients import body_of
from tests.support.fakes.incident_pods import Behavior
from tests.support.for_each import for_each
from tests.support.harnesses.pages import text_of, user_who_sees
from tests.support.harnesses.timelines import OK, Timeline, Workload, result_of
from tests.support.objects import builders
from tests.support.objects.builders import signed_by
from tests.support.objects.observed_requests import observed, workload
from tests.support.objects.plans import creation
from tests.support.objects.sequences import entry, failed, setting
from tests.support.virtual_time import START, in_virtual_time
from tests.unit.evidence.timelines import CRASHING

PODS = Measure("Ready pods", Cell(3, 3), None, Cell(2, 3, "OOMKilled", "bad"))
CART = Measure("URL cart", Cell(20, 20, word="OK"), None, Cell(0, 20, "HTTP 503", "bad"))
WELL = Measure("URL home", Cell(20, 20, word="OK"), None, Cell(20, 20, tone="good", word="OK"))
DOWN = ResultView("bad", "web is down.", account="It crashed.", table=(PODS, CART))
CHANGE = 'class="net changed"'


def between(page, start, end="</section>"):
    assert start in page
    return page.partition(start)[2].partition(">")[2].partition(end)[0]


def cells(page):
    rows = re.findall("<tr>(.*?)</tr>", page)
    return [list(map(text_of, re.findall("<t[hd].*?</t[hd]>", row))) for row in rows]


def values(page):
    """Return the values in the card of the change, each with its element: `b` is in place."""
    return re.findall(r'<(\w+) class="value">(.*?)</', page)


async def page_of(item):
    return await request_page.request(user_who_sees(item), item["metadata"]["name"])


async def in_the_history(item):
    """Return the symbol and the result in the row of a request."""
    listed = await history(user_who_sees(item), Filter(older="yes"))
    [symbol] = re.findall('class="icon (.*?)"', listed)
    return symbol, text_of(between(listed, 'class="outcome"', '<span class="about"'))


async def ended(*workloads, **fields):
    _, harness = await result_of(Timeline("", (), *workloads, **fields))
    return body_of(harness.request)


@pytest.fixture
def page_with(monkeypatch):
    """Render the page of a request that has run, with a result that the test has written."""

    async def render(result, phase="Failed"):
        monkeypatch.setattr(request_page, "result_of", lambda *_: result)
        return await page_of(observed(workload({20: 1, 80: 4, 90: 3}), phase=phase))

    return render


@pytest.mark.parametrize(("minutes", "is_old"), [(5, False), (185, True)])
async def test_an_old_result_says_that_it_may_no_longer_hold(page_with, minutes, is_old):
    now = datetime.now(UTC)
    result = replace(DOWN, observed_at=now - timedelta(minutes=minutes))
    assert ("and may no longer hold." in await page_with(result)) == is_old
    printed = " ".join(line.plain for line in result_lines(result, now))
    assert ("This result is 3h5m old, and may no longer hold." in printed) == is_old


async def test_the_result_comes_first_and_the_change_before_the_chart(page_with):
    result = replace(DOWN, next_step="Fix it.", caveats=("A caveat.",), details=("Pod web-1.",))
    page = await page_with(result)
    parts = ("<h1>", "web is down.", "It crashed.", "Fix it.", "<table>", "A caveat.", CHANGE)
    later = ("Proposed by", "<figure>", 'id="details"', "Pod web-1.")
    assert [page.count(part) for part in (*parts, *later)] == [1] * 11
    positions = list(map(page.index, (*parts, *later)))
    assert positions == sorted(positions)


async def test_only_the_account_is_folded_and_all_texts_stay_text(page_with):
    long = "<i>The API server rejected it.</i> " * 20
    row = Measure("<i>", Cell(0, 1, "<i>"), None, None)
    result = ResultView(
        "warn", long, (long.upper(),), long, long, (long,), table=(row,), details=(long,)
    )
    page = await page_with(result)
    card = between(page, 'class="result"')
    assert card.count("<details") == 1
    assert text_of(between(card, 'class="verdict', "<details")) == (long.upper() + long).strip()
    assert text_of(card.partition("</details>")[2]).startswith(long)
    assert "<i>" not in page.lower()


async def test_the_table_has_a_middle_column_only_if_something_was_worse(page_with):
    assert cells(await page_with(DOWN, "Executing")) == [
        ["", "Before", "Now"],
        ["Ready pods", "3/3", "2/3 OOMKilled"],
        ["URL cart", "OK", "0/20 HTTP 503"],
    ]
    table = PODS, replace(WELL, worst=Cell(0, 20, "for 38s", "bad"))
    assert cells(await page_with(replace(DOWN, table=table, observed_at=START))) == [
        ["", "Before", "Worst", "At 2026-03-01 12:00 UTC"],
        ["Ready pods", "3/3", "\N{EN DASH}", "2/3 OOMKilled"],
        ["URL home", "OK", "0/20 for 38s", "OK"],
    ]


@for_each("table", [(), (PODS,)])
async def test_the_time_of_a_result_is_shown_once_also_without_a_table(page_with, table):
    card = between(await page_with(replace(DOWN, table=table, observed_at=START)), 'class="result"')
    assert card.count('At <time datetime="2026-03-01T12:00:00Z" data-clock>') == 1


@pytest.mark.slow
async def test_a_long_table_folds_its_best_rows(page_with):
    result = replace(DOWN, table=(WELL, PODS, replace(WELL, label="URL help"), CART))
    assert rows_of(result).shown == (PODS, CART)
    long_name = replace(WELL, label="Pods of " + "checkout-" * 6)
    assert rows_of(replace(DOWN, table=(long_name, CART))).folded == (long_name,)
    folded = between(await page_with(result), 'id="measures"', "</details>")
    assert [row[0] for row in cells(folded)[1:]] == ["URL home", "URL help"]


@for_each(("table", "worst"), [((WELL, PODS, CART), "URL cart 0/20"), ((WELL,), ""), ((), "")])
def test_the_worst_count_is_the_lowest_share(table, worst):
    assert worst_count(replace(DOWN, table=table)) == worst


async def test_each_tone_has_an_icon_of_its_own_shape(page_with, monkeypatch):
    tones, pages = ("good", "bad", "warn", "busy", ""), []
    for tone in tones:
        monkeypatch.setattr("countersign.server.request_page.symbol_of", lambda _, own=tone: own)
        pages.append(await page_with(DOWN, "Succeeded"))
    assert len({between(page, '<svg class="icon', "</svg>") for page in pages}) == len(tones)


async def test_an_observation_shows_its_time_without_announcing_it(page_with):
    now = datetime.now(UTC)
    period = ObservationPeriod(now - timedelta(minutes=30), now + timedelta(minutes=30))
    page = await page_with(replace(DOWN, observation=period), "Executing")
    shown = between(page, 'class="observation" aria-live="off"', "</div>")
    assert re.fullmatch(r"Observing for (30:00|29:\d\d) more\.", text_of(shown))
    assert re.search(r'<progress value="18\d\d" max="3600" aria-hidden="true">', shown)
    assert "style=" not in page  # The content security policy would ignore it.
    over = replace(DOWN, observation=replace(period, end=now))
    assert "The observation is ending." in await page_with(over, "Executing")


@for_each(("seconds", "text"), [(0, "0:00"), (78, "1:18"), (3605, "1:00:05")])
def test_a_countdown_has_hours_only_if_needed(seconds, text):
    assert words.countdown(timedelta(seconds=seconds)) == text


@pytest.mark.slow
@in_virtual_time
async def test_after_a_rollback_the_old_value_stands_out():
    item = await ended(Workload(2, OK, CRASHING))
    item["spec"]["description"] = "<i>Release</i>"
    page = await page_of(item)
    assert 'data-health="Healthy" data-change="RolledBack"' in page
    assert "Rolled back" in between(page, CHANGE)
    assert values(page) == [("b", "1"), ("s", "2")]
    story = re.sub("<time.*?</time>", "|", between(page, 'class="story"'))
    assert text_of(story) == (
        "| Proposed by agent <i>Release</i> | Approved by alice, bob | Rolled back automatically"
    )


@pytest.mark.slow
@in_virtual_time
async def test_each_object_has_its_own_state_after_a_partial_rollback():
    workloads = Workload(2, CRASHING, OK), Workload(2, OK, CRASHING, kind="Recreate")
    card = between(await page_of(await ended(*workloads)), CHANGE)
    assert re.findall('class="became .*?>(.*?)<', card) == ["Applied", "Rolled back"]
    assert values(card) == [("span", "1"), ("b", "2"), ("b", "1"), ("s", "2")]


@pytest.mark.slow
@in_virtual_time
async def test_no_value_stands_out_after_another_writer_has_replaced_it():
    page = await page_of(await ended(Workload(3, writer=(40, "image", OK))))
    assert values(page) == [("span", "1"), ("s", "2")]


@pytest.mark.slow
@in_virtual_time
async def test_a_success_with_a_failing_url_is_red_only_in_its_health():
    item = await ended(Workload(2), url=lambda _: 503)
    page, listed = await page_of(item), await history(user_who_sees(item), Filter(older="yes"))
    assert '<span class="phase">Applied, failing</span>' in page
    for shown in (page, listed):
        assert 'data-health="Failing" data-change="Applied"' in shown
    assert 'class="verdict bad"' in page
    columns = re.findall("<span>(.*?)</span>", between(listed, 'class="columns"', "</p>"))
    assert ", ".join(columns) == "Request, Result, Requester, Namespace, Proposed, Approver"
    assert await in_the_history(item) == ("bad", "Applied, failing URL cart 0/20")
    assert text_of(between(listed, 'class="rows"', "</ul>")).endswith("Approver: alice, bob")


@pytest.mark.slow
@in_virtual_time
async def test_only_a_success_has_the_green_check():
    good, bad = await ended(Workload(2)), await ended(Workload(2, OK, CRASHING))
    assert await in_the_history(good) == ("good", "Succeeded, healthy")
    assert await in_the_history(bad) == ("back", "Rolled back, now healthy")
    assert 'class="verdict good"' in await page_of(good)
    assert 'class="verdict back"' in await page_of(bad)
    assert "icon good" not in await page_of(bad)


@pytest.mark.slow
@in_virtual_time
async def test_a_canceled_request_does_not_look_like_a_bad_release():
    item = await ended(Workload(2, OK, CRASHING))
    item["status"]["progress"]["failure"]["cause"] = "RollbackRequested"
    assert await in_the_history(item) == ("back", "Rolled back, cancelled, now healthy")


@pytest.mark.slow
@in_virtual_time
async def test_the_filter_for_canceled_requests_finds_those_that_were_running(monkeypatch):
    monkeypatch.setenv("COUNTERSIGN_CLUSTER_NAME", "prod")
    stopped, bad = await ended(Workload(2), canceled_at=5), await ended(Workload(2, OK, CRASHING))
    assert stopped["status"]["phase"] == bad["status"]["phase"] == "Failed"
    for item, count in ((stopped, 1), (bad, 0)):
        user, chosen = user_who_sees(item), Filter(outcome="cancelled")
        assert (await history(user, chosen)).count('<a id="shop/') == count
        file = await spreadsheet(user, chosen)
        assert len(list(csv.DictReader(io.StringIO(file.text)))) == count


async def test_the_history_names_who_has_denied_a_request():
    signatures = [signed_by("alice"), signed_by("bob") | {"decision": "Deny"}]
    item = builders.item(phase="Denied", spec={"signatures": signatures})
    assert await in_the_history(item) == ("none", "Denied by bob")


async def test_the_history_says_that_a_rollback_has_left_the_work_of_a_job():
    job = creation("migrate", kind="Job", pod={"containers": [{"name": "main", "image": "a:1"}]})
    ran = [entry(0) | {"jobEnded": True}, entry(1, "Failed")]
    request = failed(ran, rollback=[entry(1)], steps=(job, setting()))
    _, text = await in_the_history(body_of(request))
    assert text == "Rolled back the work of its Job stays"


@pytest.mark.slow
@in_virtual_time
async def test_a_success_without_a_change_is_not_called_applied():
    item = await ended(Workload(2, change="scale", to=2))
    assert await in_the_history(item) == ("", "Nothing to change")


@pytest.mark.slow
@in_virtual_time
async def test_a_change_that_did_not_help_is_not_remembered_as_healthy_after_its_undo():
    late = Behavior(unready=((200, inf),))
    _, harness = await result_of(Timeline("", (), Workload(2, OK, late)))
    await harness.follow_up()
    item = body_of(harness.request)
    assert await in_the_history(item) == ("bad", "Applied, failing did not help · Ready pods 0/2")
    item["status"]["undoneBy"] = "back"
    page = await page_of(item)
    assert "The later check found that it was failing." in page
    assert "was healthy" not in page
    assert await in_the_history(item) == ("", "Undone by back, was failing")


@pytest.mark.slow
@in_virtual_time
async def test_a_change_that_has_worked_is_remembered_after_its_undo():
    item = await ended(Workload(2), url=lambda _: 200)
    at_the_end = cells(between(await page_of(item), 'class="result"'))
    item["status"]["undoneBy"] = "back"
    page = await page_of(item)
    assert 'data-health="Unknown" data-change="Undone"' in page
    assert "web was healthy when this request ended." in page
    assert cells(between(page, 'class="result"')) == at_the_end != []
    assert await in_the_history(item) == ("", "Undone by back, was healthy")


@for_each(
    ("approval", "shown"),
    [
        ({"mode": "Automatic"}, "automatic"),
        ({"mode": "BreakGlass", "signers": ["alice"]}, "alice, break-glass"),
        ({"mode": "BreakGlass", "signers": ["dev"], "ownRequest": True}, "dev, alone"),
    ],
)
async def test_the_history_shows_an_unusual_approval(approval, shown):
    item = observed(workload({20: 1}))
    item["status"]["approval"] = approval
    assert f"Approver: {shown} " in text_of(await history(user_who_sees(item), Filter(older="yes")))


async def test_the_history_shows_the_time_by_which_it_is_sorted():
    item = observed(workload({20: 1}), phase="Succeeded")
    proposed = datetime.now(UTC) - timedelta(hours=3, minutes=1)
    item["metadata"]["creationTimestamp"] = format_time(proposed)
    assert ">3 h ago<" in await history(user_who_sees(item), Filter(older="yes"))


@pytest.mark.slow
@in_virtual_time
async def test_comments_break_glass_and_an_undo_stay_on_the_page():
    item = await ended(Workload(2))
    item["spec"]["signatures"] = [
        signed_by("alice") | {"comment": "It cannot wait.", "breakGlass": True},
        signed_by("mallory") | {"comment": "Me too."},
    ]
    item["status"] |= {"approval": {"mode": "BreakGlass", "signers": ["alice"]}, "undoneBy": "back"}
    page = await page_of(item)
    assert "break-glass" in between(page, 'class="facts"', "</p>")
    story = between(page, 'class="story"')
    assert "Approved by alice It cannot wait." in text_of(story)
    assert 'Undone by <a href="/requests/shop/back">back</a>' in story
    assert "mallory" not in story
    assert "Me too." in page.partition('id="details"')[2]
