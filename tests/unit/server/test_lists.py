"""The pages with all requests, incidents and rules."""

import csv
import io
import re
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from countersign.client.api import Client, connect
from countersign.client.errors import ClientError
from countersign.client.person import Person
from countersign.client.records import audit
from countersign.schema.models import format_seconds, format_time
from countersign.server import words
from countersign.server.filters import Filter
from countersign.server.history import history, spreadsheet
from countersign.server.inbox import inbox
from countersign.server.incidents import incidents, propose
from countersign.server.pages import User
from countersign.server.rules import rules
from tests.support.fakes.api_over_http import GROUP, StoringApi, served
from tests.support.for_each import for_each
from tests.support.objects.archives import REPORT, reported
from tests.support.objects.builders import FREEZE_BLOCK, STOP_BLOCK, item, policy_body, signed_by

pytestmark = pytest.mark.slow

ALERT = {"labels": {"alertname": "HighMemory", "app": "web"}}


class Site:
    """Pages for Alice, who may list the objects of her namespace alone."""

    def __init__(self, api: StoringApi, client: Client) -> None:
        self.api, self.alice = api, User(client, Person("alice", ("sre",)))
        api.refuses = tuple(
            f"{GROUP}/{each}" for each in ("approvalrequests", "incidents", "playbooks")
        )

    def put(self, name: str, phase: str = "Succeeded", **parts: Any) -> None:
        metadata = {"name": name, "uid": f"uid-of-{name}", **parts.pop("metadata", {})}
        self.api.put("approvalrequests", item(phase=phase, metadata=metadata, **parts))

    def put_policy(self, body: dict[str, Any]) -> None:
        path = f"{GROUP}/approvalpolicies/{body['metadata']['name']}"
        self.api.objects[path] = body

    async def names(self, **chosen: str) -> set[str]:
        page = await history(self.alice, Filter.read(chosen))
        return {each for each in ("one", "two", "three") if f'/requests/shop/{each}"' in page}


@pytest.fixture
async def site(plain_http: None, tmp_path: Path) -> AsyncIterator[Site]:
    api = StoringApi()
    with served(api, tmp_path) as kubeconfig:
        async with connect(str(kubeconfig)) as client:
            yield Site(api, client)


async def test_requests_can_be_filtered_by_user_time_outcome_and_text(site: Site) -> None:
    today = {"creationTimestamp": format_time(datetime.now(UTC))}
    site.put("one", spec={"requestedBy": "bob"})
    site.put("two", spec={"signatures": [signed_by("bob")], "description": "Sale"}, metadata=today)
    site.put("three", spec={"requestedBy": "carol"}, metadata=today)
    assert await site.names() == {"one", "two", "three"}
    assert await site.names(person="bob") == {"one", "two"}
    assert await site.names(days="7") == {"two", "three"}
    assert await site.names(q="SALE 20:00", person="bob") == {"one"}
    assert await site.names(namespace="elsewhere") == set()
    assert await site.names(utm_source="mail") == {"one", "two", "three"}
    site.api.lists.clear()
    await site.names(outcome="failed")
    assert any(
        "status.phase!=Succeeded" in selector and "!=Failed" not in selector
        for selector in site.api.lists
    )
    page = await history(site.alice, Filter())
    offered = re.findall(r'<option value="(\w+)"></option>', page)
    assert offered == ["shop", "agent", "bob", "carol"]


@for_each(("zone", "start"), [("Asia/Taipei", "01T16"), ("", "01T00"), ("../x", "01T00")])
async def test_today_is_the_day_of_the_user(zone: str, start: str) -> None:
    now = datetime.fromisoformat("2027-03-01T16:05:00Z")
    begins = Filter.read({"days": "1", "zone": zone}).start(now)
    assert begins == datetime.fromisoformat(f"2027-03-{start}:00:00Z")


@for_each("chosen", [{}, {"outcome": "everything"}, {"q": "high risk"}, {"person": "bob"}])
async def test_the_export_has_the_rows_of_the_list(site: Site, chosen: dict[str, str]) -> None:
    site.put(
        "one", "Pending", status={"riskLevel": "high"}, spec={"signatures": [signed_by("bob")]}
    )
    site.put("two", spec={"dryRun": True})
    site.put("three", "Denied", spec={"signatures": [signed_by("bob") | {"decision": "Deny"}]})
    rows = csv.DictReader(io.StringIO((await spreadsheet(site.alice, Filter(**chosen))).text))
    expected = {"outcome": {"one", "two", "three"}, "q": {"one"}, "person": {"one"}}
    wanted = expected.get(next(iter(chosen), ""), {"one", "three"})
    assert {row["Name"] for row in rows} == await site.names(**chosen) == wanted


async def test_a_search_finds_the_words_of_a_row_in_its_language(site: Site) -> None:
    site.put("one", "Expired", spec={"description": "Standalone"})
    site.put("two", "Pending", spec={"signatures": [signed_by("bob") | {"comment": "Outage"}]})
    assert (await site.names(q="alone"), await site.names(q="outage")) == (set(), {"two"})
    words.choose("zh-TW")
    try:
        assert await site.names(q="逾期") == await site.names(q="逾期standalone") == {"one"}
    finally:
        words.choose("en")


async def test_no_number_of_newer_requests_displaces_a_running_one(site: Site) -> None:
    site.put("one", "Executing", metadata={"creationTimestamp": "2020-01-01T00:00:00Z"})
    for number in range(60):
        site.put(f"request-{number}")
    assert await site.names() == await site.names(person="agent") == {"one"}


async def test_canceled_requests_are_sought_in_both_phases_that_they_can_have(site: Site) -> None:
    site.put("one", phase="Cancelled")
    site.put("two", phase="Failed")
    assert await site.names(outcome="cancelled") == {"one"}
    [selector] = {each for each in site.api.lists if "status.phase!=Succeeded" in each}
    assert "!=Cancelled" not in selector
    assert "!=Failed" not in selector


async def test_dry_runs_are_listed_only_on_request(site: Site) -> None:
    site.put("one")
    site.put("two", spec={"dryRun": True})
    assert await site.names() == {"one"}
    assert await site.names(outcome="dry-runs") == await site.names(q="two") == {"two"}


@for_each("query", [{"outcome": "lost"}, {"days": "-1"}, {"days": "٣"}, {"days": "1e9"}])
async def test_unknown_values_of_a_filter_are_rejected(query: dict[str, str]) -> None:
    with pytest.raises(ClientError, match=r"must be one of|must be a number"):
        Filter.read(query)


async def test_long_lists_have_pages(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    for number in range(50):
        site.put(f"request-{number}")
    assert "Older" not in await history(site.alice, Filter())
    site.put("request-50")
    first, second = [await history(site.alice, Filter(person="agent"), page) for page in (1, 2)]
    assert first.count('<a id="shop/') == 50
    assert '/requests?person=agent&amp;page=2">Older' in first
    assert second.count('<a id="shop/') == 1
    assert "Older" not in second
    monkeypatch.setattr("countersign.server.history._MOST_PAGES", 1)
    last = await history(site.alice, Filter(), 99_999)
    assert "Use filters or search to find older requests." in last
    assert "Older" not in last


async def test_the_file_for_auditors_begins_with_the_newest(site: Site) -> None:
    for name, hours in {"old": 5, "new": 1, "middle": 3}.items():
        time = format_time(datetime.now(UTC) - timedelta(hours=hours))
        site.put(name, metadata={"creationTimestamp": time})
    rows = list(csv.reader(io.StringIO((await spreadsheet(site.alice, Filter())).text)))
    assert [row[2] for row in rows[1:]] == ["new", "middle", "old"]


async def test_the_file_for_auditors_has_no_formulas(site: Site) -> None:
    site.put("one", spec={"description": '=HYPERLINK("http://evil.example")'})
    text = (await spreadsheet(site.alice, Filter())).text
    assert text.startswith("\ufeff")  # By which Excel knows UTF-8.
    heading, *rows = csv.reader(io.StringIO(text.removeprefix("\ufeff")))
    assert tuple(heading) == audit.COLUMNS
    [row] = (dict(zip(heading, each, strict=True)) for each in rows)
    assert (row["Name"], row["Reason"]) == ("one", '\'=HYPERLINK("http://evil.example")')


async def test_the_file_for_auditors_names_the_cluster(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    site.put("one")
    monkeypatch.setenv("COUNTERSIGN_CLUSTER_NAME", "prod-eu")
    [row] = csv.DictReader(io.StringIO((await spreadsheet(site.alice, Filter())).text))
    assert row["Cluster"] == "prod-eu"


async def test_the_page_and_the_name_of_the_file_show_that_requests_are_missing(site: Site) -> None:
    async def shown(**chosen: str) -> tuple[str, list[str]]:
        page = await history(site.alice, Filter(**chosen))
        name = (await spreadsheet(site.alice, Filter(**chosen))).name
        return name, re.findall(r"unknown whether|until \S+ were archived", page)

    site.put("one")
    assert await shown() == ("requests.csv", [])
    site.api.objects[REPORT] = reported({"place": "a", "othersUntil": "2020-08-31T12:00:00Z"})
    assert await shown() == ("requests-incomplete.csv", ["until 2020-08-31 were archived"])
    assert await shown(days="90") == ("requests.csv", [])
    site.api.objects[REPORT] = {"data": {"report": "[]"}}
    assert await shown() == ("requests-maybe-incomplete.csv", ["unknown whether"])
    del site.api.objects[REPORT]
    site.put("two", status={"timeline": "of a later version"})
    assert (await spreadsheet(site.alice, Filter())).name == "requests-incomplete.csv"


async def test_the_rules_name_the_description_and_links_that_requests_need(site: Site) -> None:
    links = [{"name": "ticket", "urlPrefix": "https://example.com/"}]
    site.put_policy(policy_body("changes", description=True, links=links))
    assert written(await rules(site.alice)) == [
        "Requests without a description are denied.",
        "Requests without a link named ticket to a page under https://example.com/ are denied.",
    ]


async def test_a_fitting_playbook_can_be_proposed_for_an_incident(site: Site) -> None:
    metadata = item()["metadata"]
    operation = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}
    steps = [{"ssh": "df -h"}, {"operation": operation}]
    site.api.put(
        "incidents",
        {
            "metadata": {**metadata, "name": "inc-1"},
            "spec": {"summary": "<b>Memory</b> is full", "signals": [ALERT]},
        },
    )
    for name, alert, trust in (
        ("restart-web", "HighMemory", 0.1),
        ("add-memory", "HighMemory", 0.9),
        ("clean-disk", "DiskFull", 0.5),
    ):
        spec = {"title": name, "symptoms": {"alertname": alert}, "steps": steps}
        playbook = {"metadata": {**metadata, "name": name}, "spec": spec}
        site.api.put("playbooks", {**playbook, "status": {"trust": trust}})
    site.put("one", phase="Pending", spec={"incident": "inc-1"})
    assert "Propose" not in await incidents(site.alice), "she may not create requests"
    site.api.rights.add("create")
    page = await incidents(User(site.alice.client, site.alice.person))
    assert "&lt;b&gt;Memory&lt;/b&gt; is full" in page
    offered = re.findall('name="playbook" value="(.*?)"', page)
    assert offered == ["add-memory", "restart-web"]  # The most reliable one first.
    assert "/requests/shop/one" in page
    assert ">Propose: Restart web</button>" in page
    form = {"playbook": "restart-web", "step": "2"}
    with pytest.raises(ClientError, match="its playbook has changed"):
        await propose(site.alice, "shop", "inc-1", form | {"shown": "another"})
    form["shown"] = re.findall('name="shown" value="(.*?)"', page)[-1]
    key = await propose(site.alice, "shop", "inc-1", form)
    [created] = site.api.created
    assert key == f"shop/{created['metadata']['generateName']}x7k2p"
    assert (created["spec"]["incident"], created["spec"]["playbook"]) == ("inc-1", "restart-web")


async def test_policies_are_sentences_and_freezes_have_an_end(site: Site) -> None:
    now = datetime.now(UTC)
    ends = now + timedelta(hours=2)
    times = {
        "now": (now - timedelta(hours=1), ends),
        "later": (ends, ends + timedelta(hours=1)),
        "over": (now - timedelta(hours=2), now - timedelta(hours=1)),
    }
    windows = [
        {"name": name, "absolute": {"from": format_time(start), "to": format_time(end)}}
        for name, (start, end) in times.items()
    ]
    match = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}}
    site.put_policy(policy_body("sale", match, signatures=2, comment=True, freezeWindows=windows))
    labels = {"countersign.dev/protection": "refuse", "kubernetes.io/metadata.name": "shop"}
    site.api.objects["/api/v1/namespaces"] = {
        "items": [{"metadata": {"name": "shop", "labels": labels}}, {"metadata": {"name": "pay"}}]
    }
    page = await rules(site.alice)
    assert written(page)[:2] == ["Requires 2 approvals.", "Approvals require a comment."]
    assert '<p class="quiet">namespace shop</p>' in page
    assert re.findall('<b>(.*?)</b>.*?(until|from) <time datetime="(.*?)"', page) == [
        ("now", "until", format_seconds(ends + timedelta(hours=1))),  # The next one adjoins it.
        ("later", "from", format_seconds(ends)),
    ]
    assert "<b>over</b>" not in page
    assert re.findall("<dt>(.*?)</dt><dd>(.*?)</dd>", page) == [
        ("shop", "Direct changes are rejected.")
    ]


def written(page: str) -> list[str]:
    """The sentences of the first policy."""
    return re.findall("<li>(.*?)</li>", page.partition("</ul>")[0])


async def test_another_teams_suspension_is_neither_announced_nor_first(site: Site) -> None:
    match = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "billing"}}}
    site.put_policy(policy_body("stop", match, suspend=True))
    assert "Suspended" not in await history(site.alice, Filter())
    own, _, others = (await rules(site.alice)).partition("Policies for other namespaces")
    assert ("Execution is suspended" in own, "Execution is suspended" in others) == (False, True)
    assert written(await rules(site.alice, "billing")) == ["Execution is suspended."]


async def test_without_the_role_the_page_names_it_and_no_defaults(site: Site) -> None:
    site.api.refuses = (*site.api.refuses, f"{GROUP}/approvalpolicies")
    page = await rules(site.alice)
    assert ("countersign-policy-reader" in page, "require 1 approval" in page) == (True, False)


@for_each(("count", "has_more"), [(50, False), (51, True)])
async def test_the_first_page_leads_to_more_only_if_there_are_more(
    site: Site, count: int, has_more: bool
) -> None:
    for number in range(count):
        site.put(f"r{number}", phase="Pending")
    first, second = [await inbox(site.alice, page) for page in (1, 2)]
    assert ("/?page=2" in first) == has_more
    assert [each.count('<a id="shop/') for each in (first, second)] == [50, count - 50]


async def test_every_page_reports_that_everything_is_stopped(site: Site) -> None:
    site.put_policy(policy_body("stop", suspend=True, suspendMessage="<i>Wait</i> for Ann."))
    for page in (inbox(site.alice), history(site.alice, Filter()), rules(site.alice)):
        assert "<b>Suspended</b>: &lt;i&gt;Wait&lt;/i&gt; for Ann." in await page


@for_each(("hours", "is_frozen"), [(50, True), (-50, False)])
async def test_a_request_that_is_frozen_reports_for_how_long(
    site: Site, hours: int, is_frozen: bool
) -> None:
    until = format_time(datetime.now(UTC) + timedelta(hours=hours))
    site.put("one", phase="Pending", status={"blocks": [FREEZE_BLOCK | {"until": until}]})
    assert ("frozen for 2 d" in await inbox(site.alice)) == is_frozen


async def test_the_inbox_reports_a_stop_without_access_to_policies(site: Site) -> None:
    site.api.refuses = (*site.api.refuses, f"{GROUP}/approvalpolicies")
    for name in ("one", "two"):
        site.put(name, phase="Pending", status={"blocks": [STOP_BLOCK]})
    page = await inbox(site.alice)
    assert page.count("<b>Suspended</b>: Failover.") == 1
    assert page.count('class="warning">Suspended') == 2


async def test_the_history_finds_approvers_and_own_approvals(site: Site) -> None:
    def approved(signer: str, **how: Any) -> dict[str, Any]:
        signatures = [{"signer": signer, "decision": "Approve"}]
        approval = {"signers": [signer], **how}
        return {"spec": {"signatures": signatures}, "status": {"approval": approval}}

    site.put("one", **approved("dana@example.com", mode="Signatures"))
    site.put("two", **approved("erin", mode="BreakGlass"))
    site.put("three", **approved("agent", mode="BreakGlass", ownRequest=True))
    assert await site.names(q="dana") == {"one"}
    assert await site.names(q="break-glass") == await site.names(approval="break-glass")
    assert await site.names(approval="break-glass") == {"two", "three"}
    assert await site.names(approval="own") == await site.names(q="alone") == {"three"}
    assert '<option value="dana@example.com">' in await history(site.alice, Filter(older="yes"))


async def test_running_requests_come_first_and_a_scheduled_one_says_when(site: Site) -> None:
    site.put("one", "Executing", metadata={"creationTimestamp": "2026-11-27T10:00:00Z"})
    scheduled = {"spec": {"notBefore": "2036-01-01T19:00:00Z"}, "status": {"missingSignatures": []}}
    site.put("two", "Pending", **scheduled)
    page = await history(site.alice, Filter(older="yes"))
    assert page.index("/requests/shop/one") < page.index("/requests/shop/two")
    assert re.search(r"Scheduled</span> <span[^>]*>starts at <time[^>]*2036-01-01T19", page)


async def test_a_scheduled_request_starts_when_its_freeze_ends(site: Site) -> None:
    freeze = {"reason": "FreezeWindow", "policy": "p", "until": "2036-01-05T08:00:00Z"}
    status = {"missingSignatures": [], "blocks": [freeze]}
    site.put("two", "Pending", spec={"notBefore": "2036-01-01T19:00:00Z"}, status=status)
    page = await history(site.alice, Filter(older="yes"))
    assert re.search(r"Scheduled</span> <span[^>]*>starts at <time[^>]*2036-01-05T08", page)


async def test_playbooks_with_the_same_repair_have_one_button(site: Site) -> None:
    metadata, alert = item()["metadata"], ALERT | {"labels": ALERT["labels"] | {"app": "web"}}
    site.api.put("incidents", {"metadata": {**metadata, "name": "i"}, "spec": {"signals": [alert]}})
    for name, target, state in (("learned", "web", "Draft"), ("written", "$(app)", "Approved")):
        operation = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": target}}
        spec = {"title": name, "state": state, "steps": [{"operation": operation}]}
        spec["symptoms"] = {"alertname": "HighMemory"}
        site.api.put("playbooks", {"metadata": {**metadata, "name": name}, "spec": spec})
    site.api.rights.add("create")
    page = await incidents(site.alice)
    assert re.findall('name="playbook" value="(.*?)"', page) == ["written"]
    assert "not used yet" not in page


async def test_a_misspelled_namespace_is_not_taken_for_one_without_policies(site: Site) -> None:
    site.api.objects["/api/v1/namespaces"] = {"items": [{"metadata": {"name": "billing"}}]}
    assert "There is no namespace biling." in await rules(site.alice, "biling")
    assert "There is no namespace" not in await rules(site.alice, "billing")


@pytest.mark.parametrize(("ended", "targets"), [("web", ["cart"]), ("", ["web", "cart"])])
async def test_a_playbook_is_offered_for_each_target_whose_alert_fires(site, ended, targets):
    metadata, end = item()["metadata"], {"endsAt": format_seconds(datetime.now(UTC))}
    alerts = [
        {"labels": ALERT["labels"] | {"app": app}} | (end if app == ended else {})
        for app in ("web", "cart")
    ]
    site.api.put("incidents", {"metadata": {**metadata, "name": "i"}, "spec": {"signals": alerts}})
    operation = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "$(app)"}}
    spec = {"title": "t", "symptoms": {"alertname": "HighMemory"}}
    spec["steps"] = [{"operation": operation}]
    site.api.put("playbooks", {"metadata": {**metadata, "name": "restart"}, "spec": spec})
    site.api.rights.add("create")
    page = await incidents(site.alice)
    assert re.findall(r"Propose: Restart (\w+)</button>", page) == targets
    shown = re.findall('name="shown" value="(.*?)"', page)[-1]
    await propose(site.alice, "shop", "i", {"playbook": "restart", "shown": shown})
    assert ("cart" in str(site.api.created), "'web'" in str(site.api.created)) == (True, False)
