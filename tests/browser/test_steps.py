"""A request with several steps on a phone, from its plan to its rollback."""

from __future__ import annotations

from playwright.sync_api import expect

from devcluster import Cluster, OperatorProcess
from tests.browser.test_accessibility import check
from tests.browser.test_approving import Open, show
from tests.support.cluster.steps import FAILING_ROLLOUT, steps
from tests.support.cluster.team import Team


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
    rollback = page.get_by_role("region", name="Rollback")
    expect(listed).to_have_count(3)
    expect(rollback).to_contain_text("Observes web for 2m")
    check(page, "steps-phone")
    web.approve("fix")
    expect(page.get_by_role("status")).to_contain_text("Failed, rolled back")
    expect(listed.locator(".tag")).to_have_text(["Rolled back", "Failed, rolled back", "Not run"])
    expect(page.locator("#ask-undo")).to_have_count(0)
    check(page, "rolled-back-phone")


def test_an_approver_stops_a_repair_and_rolls_it_back(cluster, operator, opened):
    web = Team.new(cluster, account="all")
    web.deploy()
    web.settled()
    web.propose("fix", **steps("kubectl set env deployment/web A=1", rollbackOnFailure=True))
    web.planned("fix")
    web.approve("fix")
    web.when("fix", lambda status: status.get("progress", {}).get("observedSince"))
    page = opened("alice", size={"width": 390, "height": 844})
    show(page, web, "fix")
    expect(page.locator("#ask-cancel")).to_be_in_viewport(ratio=1)
    page.locator("#ask-roll-back").click()
    expect(page.locator("#ask-cancel")).to_be_hidden()
    check(page, "roll-back-phone")
    page.get_by_role("button", name="Yes, roll it back").click()
    expect(page.get_by_role("status")).to_contain_text("Failed, rolled back")
    expect(page.get_by_role("status")).to_contain_text("/web has recovered.")
