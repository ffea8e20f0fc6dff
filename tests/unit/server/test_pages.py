"""The templates of the web UI."""

import re
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from countersign.client.api import Client, connect
from countersign.client.person import Person
from countersign.schema.models import format_time
from countersign.server import request_page
from countersign.server.filters import Filter
from countersign.server.history import history
from countersign.server.inbox import inbox
from countersign.server.pages import User, problem
from tests.support.fakes.api_over_http import GROUP, StoringApi, served
from tests.support.for_each import for_each
from tests.support.harnesses.pages import user_who_sees
from tests.support.objects.builders import OTHER, incident, item, signed_by

pytestmark = pytest.mark.slow


class Browser:
    """Shows the page of a request to users of an API server."""

    def __init__(self, api: StoringApi, client: Client) -> None:
        self.api, self.client = api, client

    async def page(self, user: str = "alice", name: str = "scale-web") -> str:
        return await request_page.request(User(self.client, Person(user, ("sre",))), name)


@pytest.fixture
async def browser(plain_http: None, tmp_path: Path) -> AsyncIterator[Browser]:
    api = StoringApi()
    with served(api, tmp_path) as kubeconfig:
        async with connect(str(kubeconfig)) as client:
            yield Browser(api, client)


def test_no_text_can_hide_or_reorder_what_is_shown() -> None:
    page = problem(
        User(Client(None, ""), Person("alice\u200b\u202e", ())), "\x1b[31m\u202eon<b>\u2066"
    )
    assert "\u202e" not in page
    assert "\u200b" not in page
    assert "\x1b" not in page
    assert "[31m on&lt;b&gt;" in page


async def test_approvers_of_an_outdated_plan_are_asked_again(browser: Browser) -> None:
    signed = item(spec={"signatures": [signed_by("alice", plan=OTHER)]})
    browser.api.put("approvalrequests", signed)
    for name, asked in {"alice": True, "bob": False}.items():
        page = await browser.page(name)
        assert ("has a new plan, so your approval does not count" in page) is asked
        assert "(does not count: it is for another plan)" in page


async def test_earlier_requests_show_when_they_ended(browser: Browser) -> None:
    ended = format_time(datetime.now(UTC) - timedelta(hours=2, seconds=5))
    finished = {"type": "Finished", "status": "True", "reason": "x", "lastTransitionTime": ended}
    before = {"status": {"conditions": [finished]}, "metadata": {"uid": "another"}}
    browser.api.put("approvalrequests", item())
    browser.api.put("approvalrequests", item(name="before", phase="Succeeded", **before))
    elsewhere = {"status": {"target": "Deployment/cart"}, "metadata": {"uid": "a third"}}
    browser.api.put("approvalrequests", item(name="elsewhere", phase="Succeeded", **elsewhere))
    page = await browser.page()
    assert ">2 h ago</span>" in page
    assert re.findall('<a id="shop/(.*?)"', page) == ["before"]


async def test_a_request_that_could_not_be_planned_is_listed_with_its_action(
    browser: Browser,
) -> None:
    # Then those of the user's namespace are listed.
    browser.api.refuses = (f"{GROUP}/approvalrequests",)
    browser.api.put("approvalrequests", item(phase="Failed", status={"plan": None}))
    page = await history(User(browser.client, Person("alice", ("sre",))), Filter())
    assert "<b>kubectl scale deployment/web --replicas=5</b>" in page


async def test_a_page_offers_only_what_its_user_can_do_and_reports_why_not_to_approve(
    browser: Browser,
) -> None:
    missing = [{"count": 1, "what": "any approver"}]
    status = {"missingSignatures": missing, "riskLevel": "medium"}
    browser.api.put("approvalrequests", item(status=status))
    for name, offered in {"alice": "/deny", "agent": "/cancel"}.items():
        page = await browser.page(name)
        assert [each for each in ("/deny", "/cancel") if f'{each}"' in page] == [offered]
    web = "/apis/apps/v1/namespaces/shop/deployments/web"
    browser.api.objects[web] = {"metadata": {"uid": "uid-of-web"}, "spec": {"replicas": 8}}
    assert "has changed since the plan (now: spec.replicas: 8)." in await browser.page()
    browser.api.targets_exist = False
    del browser.api.objects[web]
    page = await browser.page()
    assert "/approve" not in page
    assert "You cannot approve it: its target was deleted." in page
    browser.api.targets_exist, browser.api.rights = True, set()
    why = "you may not approve medium risk; that requires the role countersign-approver-medium"
    assert f"You cannot approve it: {why}." in await browser.page()


async def test_a_comment_is_asked_for_although_the_user_may_not_read_policies(
    browser: Browser,
) -> None:
    browser.api.refuses = (f"{GROUP}/approvalpolicies",)
    missing = [{"count": 1, "what": "any approver", "comment": True}]
    browser.api.put("approvalrequests", item(status={"missingSignatures": missing}))
    page = await browser.page()
    assert "Comment (required by a policy)" in page
    required = dict(re.findall('<textarea id="([^"]*)"[^>]*?( required)?>', page))
    assert required == {"comment-approve": " required", "comment-deny": ""}


async def test_requests_without_a_plan_have_a_short_title(browser: Browser) -> None:
    target = {"kind": "Deployment", "name": "web"}
    patch = {"patch": '{"spec": {"paused": true}}'}
    spec = {"action": None, "operation": {"type": "Patch", "target": target, "patch": patch}}
    refused = {"plan": None, "conditions": [], "message": "Deployment shop/web was not found."}
    browser.api.put("approvalrequests", item(phase="Failed", spec=spec, status=refused))
    page = await browser.page()
    assert "<h1>Patch Deployment/<wbr>web</h1>" in page
    assert "<p><code>kubectl patch deployment/web " in page
    assert "Deployment shop/web was not found." in page


async def test_the_most_urgent_request_comes_first_and_each_leads_to_the_next(
    browser: Browser,
) -> None:
    # Then those of the user's namespace are listed.
    browser.api.refuses = (f"{GROUP}/approvalrequests",)
    expires, created = "2026-11-29T12:00:00Z", "2026-11-26T12:00:00Z"
    requests: dict[str, dict[str, Any]] = {
        "new": {},
        "old": {"metadata": {"creationTimestamp": created}},
        "own": {"spec": {"requestedBy": "alice"}},
        "soon": {"status": {"expiresAt": expires}},
        "urgent": {"spec": {"incident": "inc-1"}},
        "critical": {"status": {"riskLevel": "critical"}},
        "high": {"status": {"riskLevel": "high"}},
        "invented": {"spec": {"incident": "inc-9999"}, "status": {"riskLevel": "low"}},
    }
    browser.api.put("incidents", incident(name="inc-1").to_json())
    for name, parts in requests.items():
        browser.api.put("approvalrequests", item(name=name, **parts))
    shown = await inbox(User(browser.client, Person("alice", ("sre",))))
    assert re.findall('<a id="shop/(.*?)"', shown) == [
        "critical",
        "urgent",
        "high",
        "soon",
        "old",
        "new",
        "invented",
    ]
    assert re.findall(r">(inc-\d+)<", shown) == ["inc-1"]
    for name, position, following, tab in (
        ("urgent", ["2 of 7"], "high", "/"),
        ("invented", ["7 of 7"], "critical", "/"),
        ("own", [], "critical", "/requests"),
    ):
        page = await browser.page(name=name)
        assert re.findall(r">(\d of \d)<", page) == position
        assert set(re.findall(r'href="/requests/shop/(\w+)">Next', page)) == {following}
        assert re.findall('href="([^"]*)" aria-current="page"', page) == [tab]


async def test_the_repair_of_an_unhealthy_workload_comes_before_any_risk(browser: Browser) -> None:
    browser.api.refuses = (f"{GROUP}/approvalrequests",)
    repair = item(name="repair", status={"riskLevel": "low"})
    repair["status"]["plan"]["unhealthy"] = [
        {"name": "Deployment shop/web", "ready": 0, "desired": 3}
    ]
    for request in (item(name="critical", status={"riskLevel": "critical"}), repair):
        browser.api.put("approvalrequests", request)
    shown = await inbox(User(browser.client, Person("alice", ("sre",))))
    assert re.findall('<a id="shop/(.*?)"', shown) == ["repair", "critical"]
    assert shown.count("Unhealthy workload") == 1


async def test_only_users_who_can_read_policies_get_links_to_them(browser: Browser) -> None:
    browser.api.put("approvalrequests", item())
    assert 'href="/rules' in await browser.page()
    browser.api.refuses = (f"{GROUP}/approvalpolicies",)
    assert 'href="/rules' not in await browser.page()


@for_each(
    ("parts", "effect"),
    [
        ({}, "runs immediately"),
        ({"spec": {"notBefore": "2999-01-01T00:00:00Z"}}, "runs later"),
        (
            {"status": {"missingSignatures": [{"count": 2, "what": "any"}]}},
            "needs another approver",
        ),
    ],
)
async def test_the_button_says_what_follows_an_approval(
    browser: Browser, parts: dict[str, Any], effect: str
) -> None:
    browser.api.put("approvalrequests", item(**parts))
    assert f"Approve <small>{effect}</small>" in await browser.page()


async def test_warnings_of_the_api_server_are_escaped(browser: Browser) -> None:
    made = item()
    made["status"]["plan"]["steps"][0]["serverWarnings"] = ["<b>deprecated</b>"]
    browser.api.put("approvalrequests", made)
    warning = "warning for Deployment shop/web: &lt;b&gt;deprecated&lt;/b&gt;</p>"
    assert warning in await browser.page()


@for_each("status", [{}, {"plan": None}])
async def test_a_manifest_can_be_read_with_and_without_a_plan(
    status: dict[str, Any], browser: Browser
) -> None:
    manifest = "kind: ConfigMap\ndata:\n  colour: <blue>\n"
    spec = {"action": None, "operation": {"type": "Apply", "apply": {"manifest": manifest}}}
    browser.api.put("approvalrequests", item(spec=spec, status=status))
    shown = "<pre>kind: ConfigMap\ndata:\n  colour: &lt;blue&gt;"
    assert (await browser.page()).count(shown) == 1


async def test_the_first_list_reads_only_incomplete_requests(browser: Browser) -> None:
    # Then those of the user's namespace are listed.
    browser.api.refuses = (f"{GROUP}/approvalrequests",)
    missing = [{"count": 1, "what": "any approver"}]
    browser.api.put("approvalrequests", item(status={"missingSignatures": missing}))
    alice = User(browser.client, Person("alice", ()))
    assert "/requests/shop/scale-web" in await inbox(alice)
    assert set(browser.api.lists) == {"status.completedOn="}
    assert "/requests/shop/scale-web" in await history(alice, Filter(q="SCALE"))
    assert "" in browser.api.lists


async def test_a_scheduled_start_is_reported_in_a_sentence() -> None:
    scheduled = item(spec={"notBefore": "2099-01-01T00:00:00Z"})
    page = await request_page.request(user_who_sees(scheduled), "scale-web")
    assert re.search(r">Waits until <time.*</time>, as its requester has asked\.<", page)


async def test_an_approval_that_is_not_counted_yet_is_not_called_missing(browser: Browser) -> None:
    signed = item(spec={"signatures": [signed_by("alice")]}, metadata={"generation": 9})
    browser.api.put("approvalrequests", signed)
    page = await browser.page()
    assert "You have approved it. The operator has not counted the latest approvals yet." in page
    assert ("You cannot approve it" in page, "Needs 1" in page) == (False, False)
