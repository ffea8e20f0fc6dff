"""The other pages of the web UI, with the real API server."""

import csv
import io
import re
from collections.abc import Callable
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
from playwright.sync_api import Browser, expect

from devcluster import Cluster, OperatorProcess
from tests.browser.conftest import PHONE, Site
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import RESTART, Open, approve, show
from tests.support.objects.alert_incidents import incident

pytestmark = pytest.mark.extended

STUCK = "kubectl set resources deployment/web --requests=memory=70000Gi"


@pytest.mark.usefixtures("cluster_wide_roles")
def test_a_rollout_that_is_stuck_reports_why_and_can_be_stopped_and_undone(
    cluster: Cluster, operator: OperatorProcess, opened: Open
) -> None:
    web = Team.new(cluster, account="all")
    web.deploy()
    web.settled()
    web.propose("memory-web", action=STUCK)
    web.planned("memory-web")
    page = opened("alice", size=PHONE)
    show(page, web, "memory-web")
    approve(page)
    expect(page.get_by_role("region", name="Now")).to_contain_text("Insufficient memory")
    expect(page.get_by_role("status")).to_contain_text("1 of 3 replicas are updated")
    page.locator("#ask-cancel").click()
    page.get_by_role("button", name="Yes, stop it").click()
    expect(page.get_by_role("status")).to_contain_text("Cancelled")
    page.locator("#ask-undo").click()
    page.get_by_role("button", name="Propose to undo it").click()
    expect(page).to_have_url(re.compile(f"/requests/{web.namespace}/undo-memory-web-"))
    expect(page.get_by_text("Cancel the request")).to_be_visible()  # It is alice's own.


def test_requests_are_filtered_and_saved_as_a_table(web: Team, opened: Open) -> None:
    web.executed("restart-web", action=RESTART, description="=1+1")
    web.propose("scale-web", action="kubectl scale deployment/web --replicas=5")
    web.planned("scale-web")
    page = opened("alice")
    page.get_by_role("link", name="Requests", exact=True).click()
    page.get_by_text("Filter", exact=True).click()
    page.get_by_label("Outcome").select_option("Succeeded")
    page.get_by_label("Time").select_option("7 days")
    page.get_by_role("searchbox").fill(web.namespace)
    page.get_by_role("button", name="Search").click()
    expect(page.locator(".rows li")).to_have_count(1)
    expect(page.locator(".rows")).to_contain_text("Restart web")
    with page.expect_download() as download:
        page.get_by_role("link", name="CSV").click()
    [_, row] = csv.reader(io.StringIO(download.value.path().read_text("utf-8-sig")))
    assert "restart-web" in row
    assert "'=1+1" in row


@pytest.mark.parametrize("locale", ["en", "zh-TW"])
def test_a_playbook_is_proposed_once_and_its_incident_stays_in_reach(
    web: Team, opened: Open, locale: str
) -> None:
    alert = incident("inc-1", "Checkout answers with errors")
    alert["spec"]["signals"][0]["labels"]["deployment"] = "web"
    web.create(alert)
    for name, label in (("restart-web", "deployment"), ("restart-other", "statefulset")):
        target = {"kind": "Deployment", "name": f"$({label})"}
        spec = {
            "title": "Restart the shop",
            "symptoms": {"service": "checkout"},
            "steps": [{"operation": {"type": "RestartRollout", "target": target}}],
        }
        book = {"metadata": {"name": name}, "spec": spec}
        web.create({"apiVersion": "countersign.dev/v1alpha1", "kind": "Playbook", **book})
    page, late = (opened(user, size=PHONE, locale=locale) for user in ("agent", "alice"))
    for each in (page, late):
        each.locator("nav a[href='/incidents']").click()
    late.route("**/incidents", lambda route: route.abort())  # It does not learn of the first tap.
    check(page, f"incidents-{locale}")
    for each in (page, late):
        button = each.locator("section", has_text=f"{web.namespace}/inc-1").get_by_role("button")
        expect(button).to_have_text(re.compile(" web$"))
        button.click()
        each.wait_for_url("**/requests/**")
    [(name, request)] = web.requests().items()
    assert (request["spec"]["incident"], request["spec"]["playbook"]) == ("inc-1", "restart-web")

    web.planned(name)
    web.approve(name)
    web.becomes("Incident", "inc-1", lambda own: own["status"]["phase"] == "Resolved", "resolved")
    page.reload()
    page.get_by_role("link", name="inc-1").click()
    expect(page.locator(f"a[href='/requests/{web.namespace}/{name}']")).to_be_visible()
    expect(page.locator(".playbook").first).to_be_visible()
    check(page, f"incident-{locale}")
    page.locator("nav a[href='/incidents']").click()
    page.locator("a[href='/incidents?over']").click()
    expect(page.locator("section", has_text=f"{web.namespace}/inc-1")).to_be_visible()


@pytest.mark.usefixtures("cluster_wide_roles")
@pytest.mark.parametrize("locale", ["en", "zh-TW"])
def test_the_policies_and_the_filters_fit_a_phone(web: Team, opened: Open, locale: str) -> None:
    weekly = {"days": ["Sunday"], "from": "03:00", "to": "03:01"}
    windows = [{"name": "backup", "weekly": weekly, "overrideGroups": ["sre-leads"]}]
    checks = [{"name": "errors", "query": "sum(rate(http_errors_total[1m]))", "atMost": 0.01}]
    apply_policy(web, expiresAfter="90m", freezeWindows=windows, checks=checks, maxHold="4h")
    web.propose("restart-web", action=RESTART)
    page = opened("alice", size=PHONE, locale=locale)
    page.locator("nav a[href='/rules']").click()
    page.locator("input[name=namespace]").fill(web.namespace)
    page.keyboard.press("Enter")
    expect(page.get_by_text("1h30m").first).to_be_visible()
    check(page, f"policies-{locale}")
    page.locator("nav a[href='/requests']").click()
    page.locator(".filters > summary").click()
    page.locator("select[name=days]").select_option("1")
    check(page, f"filters-{locale}")
    page.locator("#apply").click()
    page.wait_for_url(re.compile("days=1&.*zone=."))
    expect(page.locator("#apply")).to_be_hidden()
    check(page, f"filtered-{locale}")
    delete_policies(web)


def test_the_page_speaks_the_language_of_the_browser(
    web: Team, browser: Browser, serve: Callable[[str], Site]
) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    context = browser.new_context(locale="zh-TW", timezone_id="Asia/Taipei")
    page = context.new_page()
    page.goto(serve("alice").login)
    show(page, web, "restart-web")
    expect(page.get_by_role("heading", level=1)).to_have_text("重新啟動 web")
    page.get_by_text("詳細資料").click()
    created = datetime.fromisoformat(web.request("restart-web")["metadata"]["creationTimestamp"])
    taipei = created.astimezone(ZoneInfo("Asia/Taipei"))
    expect(page.locator(".timeline time").first).to_contain_text(f"{taipei:%M}")
    expect(page.locator(".timeline time").first).to_contain_text(f"{taipei.year}年")
    context.close()


@pytest.mark.usefixtures("cluster_wide_roles")
def test_every_page_reports_that_everything_is_stopped(web: Team, opened: Open) -> None:
    apply_policy(web, suspend=True, suspendMessage="Wait for Ann.")
    page = opened("alice")
    for entry in ("To approve", "Requests", "Policies", "Incidents"):
        page.get_by_role("link", name=entry).first.click()
        expect(page.locator(".stop")).to_contain_text("Wait for Ann.")
    delete_policies(web)
    expect(page.locator(".stop")).to_have_count(0)
