"""On a phone, an engineer approves their own request, and a colleague reviews it."""

from playwright.sync_api import expect

from countersign.schema.resources import OWN_REQUESTS_ROLE
from tests.browser.conftest import PHONE
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.policies import delete_policies
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import show


def test_an_engineer_approves_alone_and_a_colleague_objects(cluster, operator, opened):
    team = Team.new(cluster, account="all")
    night, alice = OnCall.of(team), team.by("alice")
    night.allow(groups=["sre"])
    team.kubectl(
        "create", "rolebinding", "own", f"--clusterrole={OWN_REQUESTS_ROLE}", "--user=alice"
    )
    where = {"sub": "medium", "namespace": team.namespace}
    eventually(lambda: alice.may("break-glass-own", "approvalrequests", **where), what="her role")
    night.propose("image", alice, action="kubectl set image deploy/web main=other/app:1")
    night.propose("fix", alice, action="kubectl set env deployment/web QUEUE=orders")

    page = opened("alice", size=PHONE)
    show(page, team, "image")
    expect(page.get_by_role("main")).to_contain_text("names another image repository")
    expect(page.locator("#ask-break-glass")).to_have_count(0)
    show(page, team, "fix")
    expect(page.locator("#ask-break-glass")).to_be_in_viewport(ratio=1)
    check(page, "own-request-phone")
    page.locator("#ask-break-glass").click()
    page.get_by_label("Why it cannot wait").fill("Checkout is down.")
    page.get_by_role("button", name="Approve alone (break-glass)").click()
    timeline = page.get_by_role("region", name="Timeline")
    expect(timeline).to_contain_text("Proposed and approved by alice alone")
    expect(timeline).to_contain_text("has to review")
    expect(page.locator("#ask-accept")).to_have_count(0)

    page = opened("bob", size=PHONE)
    row = page.locator(f'[id="{team.namespace}/fix"]')
    expect(row).to_contain_text("Needs review")
    check(page, "review-inbox-phone")
    row.click()
    expect(page.locator("#ask-accept")).to_be_in_viewport(ratio=1)
    check(page, "review-phone")
    page.locator("#ask-object").click()
    page.locator("#comment-object").fill("<b>It could wait.</b>")
    page.get_by_role("button", name="Yes, object to it").click()
    timeline = page.get_by_role("region", name="Timeline")
    expect(timeline).to_contain_text("bob has reviewed it, and objects.")
    expect(timeline).to_contain_text("<b>It could wait.</b>")
    delete_policies(team)
    team.clean_up()
