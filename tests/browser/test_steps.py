"""A request with several steps on a phone, from its plan to its rollback."""

import re

import pytest
from playwright.sync_api import Page, expect

from countersign.lifecycle.execution.observation.early_finish import EARLY_FINISH_POLICY
from devcluster import Cluster, OperatorProcess
from tests.support.cluster.holds import scale, sync
from tests.support.cluster.policies import apply_policy, delete_policies, wait_for_admission_policy
from tests.support.cluster.steps import FAILING_ROLLOUT, env_of, steps
from tests.support.cluster.team import Team
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import Open, show
from tests.support.services.shop_page import shop_page


def expect_healthy_rollback(page: Page) -> None:
    expect(page.locator(".facts .phase")).to_contain_text("Rolled back")
    expect(page.locator(".result")).to_have_attribute("data-health", "Healthy")
    expect(page.locator(".changed .became")).to_have_text("Rolled back")


@pytest.mark.extended
def test_the_page_follows_the_steps_and_their_rollback(
    cluster: Cluster, operator: OperatorProcess, opened: Open
) -> None:
    web = Team.new(cluster, account="all")
    web.deploy()
    web.settled()
    scale, label = "kubectl scale deployment/web --replicas=4", "kubectl label deployment/web a=b"
    fields = steps(scale, FAILING_ROLLOUT, label, rollbackOnFailure=True)
    web.propose("fix", description="Move web to the new nodes.", **fields)
    web.planned("fix")
    page = opened("alice", size={"width": 390, "height": 844})
    show(page, web, "fix")
    listed = page.get_by_role("region", name="Steps").get_by_role("listitem")
    expect(listed).to_have_count(3)
    expect(page.locator(".headline")).to_contain_text("Rolls back on failure.")
    check(page, "steps-phone")
    web.approve("fix")
    expect_healthy_rollback(page)
    states = listed.locator(".step-state")
    expect(states).to_have_text(["Rolled back", "Failed, rolled back", "Not run"])
    expect(page.locator("#ask-undo")).to_have_count(0)
    check(page, "rolled-back-phone")


def test_an_approver_stops_a_repair_and_rolls_it_back(cluster, operator, opened):
    web = Team.new(cluster, account="all")
    web.deploy()
    web.settled()
    web.propose("fix", **steps("kubectl set env deployment/web A=1", observeFor="2m"))
    web.planned("fix")
    web.approve("fix")
    web.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
    page = opened("alice", size={"width": 390, "height": 844})
    show(page, web, "fix")
    expect(page.locator("#ask-keep")).to_be_in_viewport(ratio=1)
    page.locator("#ask-roll-back").click()
    expect(page.locator("#ask-keep")).to_be_hidden()
    check(page, "roll-back-phone")
    page.get_by_role("button", name="Yes, roll it back").click()
    expect_healthy_rollback(page)


@pytest.mark.extended
def test_an_approver_keeps_an_observed_change_and_its_hold(cluster, operator, opened):
    web = Team.new(cluster, account="all")
    sync(web)
    web.settled()
    wait_for_admission_policy(web, EARLY_FINISH_POLICY)
    web.propose("fix", **steps(scale(3), rollbackOnFailure=True, observeFor="1h", hold="2h"))
    web.planned("fix")
    web.approve("fix")
    web.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
    page = opened("alice", size={"width": 390, "height": 664})
    show(page, web, "fix")
    expect(page.locator("#ask-keep")).to_contain_text("Keep it now")
    expect(page.get_by_role("timer")).to_have_text(re.compile(r"^59:\d\d$"))
    # Without updates from the server, only the script can change the time.
    page.route(page.url, lambda route: route.abort())
    expect(page.get_by_role("timer")).not_to_have_text(page.get_by_role("timer").inner_text())
    page.unroute(page.url)
    check(page, "observed-phone")
    page.locator("#ask-keep").click()
    page.get_by_role("button", name="Yes, keep it").click()
    expect(page.get_by_role("region", name="Timeline")).to_contain_text("Kept by alice")
    assert web.when("fix", lambda status: "hold" in status)["hold"]["state"] == "Held"
    assert web.ended("fix")["phase"] == "Succeeded"
    assert sync(web)["spec"]["replicas"] == 3
    check(page, "kept-phone")


@pytest.mark.extended
def test_the_table_shows_a_url_that_got_worse_and_came_back(cluster, operator, opened):
    web = Team.new(cluster, account="all")
    web.deploy()
    web.settled()
    with shop_page(lambda: 502 if env_of(web.get("Deployment", "web")) else 200) as cart:
        checks = [{"name": "cart", "url": cart.url, "timeout": "10s"}]
        apply_policy(web, rollbackOnFailure=True, urlChecks=checks)
        web.propose("fix", **steps("kubectl set env deployment/web A=1"))
        web.planned("fix")
        page = opened("alice", size={"width": 390, "height": 844})
        show(page, web, "fix")
        expect(page.locator(".headline")).to_contain_text("Checks the URL cart.")
        web.approve("fix")
        web.ended("fix")
    delete_policies(web)
    expect_healthy_rollback(page)
    counts = page.get_by_role("row", name="cart").get_by_role("cell")
    expect(counts).to_contain_text(["OK", "0/", "OK"])
    expect(page.get_by_role("figure")).to_have_count(0)
    check(page, "url-phone")


@pytest.mark.usefixtures("cluster_wide_roles")
def test_an_undo_shows_its_change_and_that_it_runs_immediately(web, opened):
    apply_policy(web, signatures=1, undoAlone={"within": "1h"})
    web.executed("fix", user="alice", action="kubectl scale deployment/web --replicas=5")
    page = opened("alice", size={"width": 390, "height": 664})
    show(page, web, "fix")
    expect(page.locator("#ask-undo")).to_contain_text(
        "preview first; if confirmed, runs immediately"
    )
    page.locator("#ask-undo").click()
    change = page.get_by_role("region", name="The undo changes")
    expect(change.locator("del, ins")).to_have_text(["5", "3"])
    for name, size in (("desk", (1280, 720)), ("phone", (390, 664))):
        page.set_viewport_size(dict(zip(("width", "height"), size, strict=True)))
        expect(change).to_be_in_viewport(ratio=1)
        check(page, f"undo-{name}")
    page.get_by_role("button", name="Yes, undo it").click()
    expect(page.locator("h1")).to_contain_text("Undo fix")
    expect(page.get_by_role("status")).to_contain_text("Succeeded")
