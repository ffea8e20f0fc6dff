"""How the pages lay out the view of a request."""

import html
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from countersign.schema.models import format_time
from countersign.server import pages, request_page, words
from countersign.server.filters import Filter
from countersign.server.history import history
from countersign.server.inbox import inbox, waiting
from countersign.view.request import view_of
from tests.support.for_each import for_each
from tests.support.harnesses.buttons import api_with, press
from tests.support.harnesses.pages import text_of, user_who_sees
from tests.support.objects.builders import (
    OTHER,
    UID,
    item,
    pending,
    plan_step,
    scaled_back,
    signed_by,
)

AGENT = "system:serviceaccount:shop:claude"
IMAGE = {"field": "spec.template.spec.containers[web].image", "before": "a:1", "after": "b:1"}
ALARMING = {
    "riskLevel": "critical",
    "signed": "1/2",
    "plan": item()["status"]["plan"]
    | {
        "steps": [plan_step() | {"changes": [IMAGE], "state": "1 of 3 replicas are available"}],
        "warnings": ["Flux will revert <this>."],
        "blastRadius": {
            "pods": 5,
            "unknown": "no answer",
            "disruptionBudgets": ["shop/web"],
            "affected": [
                {"name": "Deployment shop/web", "pods": 3, "allReplicas": True},
                {"name": "Deployment shop/cart", "pods": 2},
            ],
        },
    },
}


@pytest.fixture
def chinese() -> Iterator[None]:
    words.choose("zh-TW")
    yield
    words.choose("en")


async def page_of(**parts: Any) -> str:
    return await request_page.request(user_who_sees(item(**parts)), "scale-web")


async def test_state_warnings_marks_and_impact_come_before_the_buttons() -> None:
    view, page = view_of(pending(status=ALARMING)), await page_of(status=ALARMING)
    [step] = view.steps
    assert (len(view.warnings), len(view.unknown)) == (2, 1)
    shown = [step.rows[0].mark, view.consequences, view.reason, *view.warnings, *view.unknown]
    before_buttons = page.partition('id="decide"')[0]
    positions = [text_of(before_buttons).index(each or "missing") for each in shown]
    assert positions == sorted(positions)
    impact = text_of(before_buttons.partition('id="impact">')[2].partition("</section>")[0])
    assert impact == (
        "Impact Loses all its ready pods: Deployment shop/web 3 pods Deployment shop/cart 2 pods"
    )


async def test_workloads_with_the_same_effect_are_grouped() -> None:
    lost = [{"name": f"Deployment shop/w{n}", "pods": 1, "allReplicas": True} for n in range(13)]
    plan = item()["status"]["plan"] | {"blastRadius": {"allReplicas": True, "affected": lost}}
    text = text_of(await page_of(status={"plan": plan}))
    assert text.count("all its ready pods") == 1
    assert all(workload["name"] in text for workload in lost)


async def test_a_long_message_is_folded_and_stays_text() -> None:
    message = "It failed. " + "0/3 nodes are available: <b>3 nodes</b> have a taint. " * 8
    page = await page_of(phase="Failed", status={"message": message})
    [(start, rest)] = re.findall(
        '<details class="fold"><summary>(.*?)<span.*?</summary>(.*?)</d', page
    )
    assert html.unescape(start + rest) == message.strip()
    assert len(html.unescape(start)) <= 200
    assert "<b>3" not in page


async def test_highlighting_keeps_the_spaces_of_a_value() -> None:
    change = {"field": "args", "before": "rm -r /tmp/cache 2", "after": "rm -r /tmp /cache 1"}
    plan = item()["status"]["plan"] | {"steps": [plan_step() | {"changes": [change]}]}
    [in_summary, new] = re.findall("<ins>(.*?)</ins>", await page_of(status={"plan": plan}))
    assert text_of(in_summary.replace("<wbr>", "")) == change["after"]
    assert "<mark>" in new
    assert text_of(new) == change["after"]


async def lines_in_the_inbox(**parts: Any) -> list[str]:
    row = (await inbox(user_who_sees(item(**parts)))).partition("<li>")[2].partition("</li>")[0]
    lines = re.split('<span class="(?:dangers alert|why|about)">', row)
    return [re.sub(r"\d+ \w+ ago", "AGO", text_of(line)) for line in lines]


async def test_an_ordinary_row_has_the_title_the_reason_and_who_where_and_when() -> None:
    spec = {"requestedBy": AGENT, "description": "For the sale.\nIt starts at noon."}
    assert await lines_in_the_inbox(spec=spec) == [
        "Scale web from 3 to 5 replicas",
        "For the sale.",
        "claude agent shop AGO",
    ]


async def test_the_worst_danger_replaces_the_reason() -> None:
    unhealthy = [{"name": "Deployment shop/web", "ready": 0, "desired": 3}]
    status = ALARMING | {"plan": ALARMING["plan"] | {"unhealthy": unhealthy}}
    _, danger, about = await lines_in_the_inbox(spec={"incident": "inc-1"}, status=status)
    assert danger == "Runs an image from another repository in web."
    assert about == "agent shop AGO inc-1 1/2 approvals critical risk Unhealthy workload 3 warnings"


@for_each("risk", ["low", "medium", "high", "critical"])
async def test_only_high_and_critical_risk_stand_out(risk: str) -> None:
    user, is_high = user_who_sees(item(status={"riskLevel": risk})), risk in ("high", "critical")
    for page in (await inbox(user), await history(user, Filter())):
        assert (f"{risk} risk" in page) is is_high
    [classes] = re.findall('class="(risk .*?)"', await request_page.request(user, "scale-web"))
    assert ("tag" in classes.split()) is is_high


@for_each(("hours", "labels"), [(1.5, []), (30.25 / 60, ["30 min left"])])
def test_a_row_shows_the_expiry_only_if_it_is_soon(hours: float, labels: list[str]) -> None:
    ends = format_time(datetime.now(UTC) + timedelta(hours=hours))
    assert list(waiting(pending(status={"expiresAt": ends, "signed": None})).facts) == labels


async def test_a_user_cannot_look_like_an_agent_and_the_full_name_is_in_the_details() -> None:
    assert 'class="agent"' not in await page_of(spec={"requestedBy": "claude"})
    page = await page_of(spec={"requestedBy": AGENT})
    assert 'class="agent"' in page
    assert text_of(page).count(AGENT) == 1


async def test_every_page_names_the_cluster(monkeypatch: pytest.MonkeyPatch) -> None:
    user = replace(user_who_sees(item()), context="kind-dev")
    assert '<span class="cluster">context kind-dev</span>' in await inbox(user)
    monkeypatch.setenv("COUNTERSIGN_CLUSTER_NAME", "prod-eu")
    for page in (await inbox(user), await page_of(), pages.logged_out(None)):
        assert '<span class="cluster">prod-eu</span>' in page
    # The variable stays the same if the user chooses another context.
    assert "kind-dev" in await inbox(user)


ENGLISH_WORDS = re.compile(r"\b[A-Za-z]+ [a-z]+\b|\bpods?\b")


@pytest.mark.usefixtures("chinese")
@for_each(
    "spec",
    [
        {},
        {"signatures": [signed_by("alice", plan=OTHER)]},
        {"signatures": [signed_by("alice")]},
        {"requestedBy": "alice"},
    ],
)
async def test_the_chinese_page_has_no_english_sentence(spec: dict[str, Any]) -> None:
    page = await page_of(spec={"description": "促銷", **spec})
    shown = re.sub("<code>.*?</code>", "", page.partition("<main")[2])
    assert (
        ENGLISH_WORDS.findall(
            re.sub("<[^>]*>|Deployment|kubectl countersign status", "|", f"<{shown}")
        )
        == []
    )


@for_each("form", [{"shown": f"{UID} {OTHER} "}, {"shown": "another"}])
async def test_why_an_approval_was_rejected_is_translated(form: dict[str, str]) -> None:
    _, page = await press(api_with(), "approve", language="zh-TW", **form)
    [problem] = re.findall(r'id="note-rejected"[^>]*>\s*<span>(.+?)</span>', page)
    assert ENGLISH_WORDS.findall(problem) == []


@for_each("may_propose", [True, False])
async def test_undo_is_offered_only_to_users_who_can_propose(may_propose: bool) -> None:
    result = {"durationMilliseconds": 1, "message": "Done.", "changed": True}
    plan = item()["status"]["plan"] | {"steps": [plan_step(undo=scaled_back())]}
    done = item(
        phase="Succeeded", status={"plan": plan, "result": result, "missingSignatures": None}
    )
    user = user_who_sees(done, forbidden=() if may_propose else ("create",))
    assert ('id="ask-undo"' in await request_page.request(user, "scale-web")) is may_propose


async def test_a_comment_with_a_command_is_shown_whole() -> None:
    message = (
        "Denied by alice: Wrong fix. It is the image: kubectl rollout undo deploy/web. Thanks."
    )
    page = await page_of(phase="Denied", status={"message": message})
    assert message in text_of(page.partition('class="asked"')[0])


async def test_a_warning_keeps_the_command_that_ends_another_hold() -> None:
    command = "kubectl countersign release shop/fix"
    notice = {"reason": "HeldElsewhere", "text": "To end the hold", "command": command}
    page = await page_of(status={"plan": ALARMING["plan"] | {"notices": [notice]}})
    assert f'To end the hold: <code class="command">{command}</code>' in page


async def test_without_incidents_there_is_no_tab_for_them() -> None:
    page = await page_of()
    assert ('href="/rules"' in page, 'href="/incidents"' in page) == (True, False)
