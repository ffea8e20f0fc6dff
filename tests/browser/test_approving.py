"""Users approve in the web UI, in a real browser."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import PHONE
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import RESTART, Open, approve, show


def test_alice_approves_on_a_phone_and_sees_the_deployment_restart(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART, description="It leaks memory.")
    web.planned("restart-web")
    page = opened("alice", size=PHONE)
    page.locator(f"a[href='/requests/{web.namespace}/restart-web']").click()
    expect(page.locator("blockquote")).to_have_text("It leaks memory.")
    assert page.evaluate("document.documentElement.scrollWidth") == PHONE["width"]
    page.locator("#ask-deny").click()  # Both decisions require a confirmation.
    page.locator("#ask-deny").click()
    approve(page, "Go ahead.")
    expect(page.get_by_role("status")).to_contain_text("Succeeded")
    [signature] = web.request("restart-web")["spec"]["signatures"]
    assert (signature["signer"], signature["comment"]) == ("alice", "Go ahead.")
    assert web.revisions() == 2


def test_a_comment_that_a_policy_requires_is_asked_for_before_the_approval(
    web: Team, opened: Open
) -> None:
    apply_policy(web, comment=True)
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    page = opened("alice")
    show(page, web, "restart-web")
    comment = page.get_by_label("Comment (required by a policy)")
    approve(page)
    expect(comment).to_be_focused()  # The browser reports that the field is required.
    comment.fill(" ")
    page.get_by_role("button", name="Yes: ").click()
    expect(page.get_by_role("alert")).to_contain_text("A policy requires a comment")
    assert "signatures" not in web.request("restart-web")["spec"]
    comment.fill("Go ahead.")
    page.get_by_role("button", name="Yes: ").click()
    expect(page.get_by_role("status")).to_contain_text("Succeeded")
    web.propose("again", action=RESTART)
    web.planned("again")
    show(page, web, "again")
    page.locator("#ask-deny").click()
    page.get_by_role("button", name="Deny permanently").click()  # That requires no comment.
    expect(page.get_by_role("status")).to_contain_text("Denied")
    delete_policies(web)


def test_the_requester_has_no_button_and_cannot_forge_one(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART)
    digest = web.planned("restart-web")["plan"]["digest"]
    page = opened("agent")
    show(page, web, "restart-web")
    expect(page.get_by_text("Cancel the request")).to_be_visible()
    expect(page.locator("#ask-approve")).to_have_count(0)
    page.evaluate(
        """(action) => {
            const form = document.querySelector(".decide form");
            form.action = form.action.replace("/cancel", action);
            form.requestSubmit();  // At once: an update of the page would restore the button.
        }""",
        "/approve",
    )
    expect(page.get_by_role("alert")).to_contain_text("was not recorded")
    assert "signatures" not in web.request("restart-web")["spec"]
    assert web.request("restart-web")["status"]["plan"]["digest"] == digest


@pytest.mark.extended
def test_two_users_see_each_other_s_signatures_without_reloading(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART, requiredSignatures=2)
    web.planned("restart-web")
    alice, bob = opened("alice"), opened("bob")
    for page in (alice, bob):
        show(page, web, "restart-web")
    bob.locator("#ask-approve").click()
    bob.get_by_label("Comment").fill("I am still wri")
    approve(alice)
    expect(bob.get_by_role("region", name="Approvals")).to_contain_text("alice approves")
    # His approval would now start the request, so he is asked again.
    expect(bob.locator("#note-rejected")).to_contain_text("I am still wri")
    bob.locator("#ask-approve").click()
    expect(bob.get_by_label("Comment")).to_have_value("I am still wri")
    bob.get_by_role("button", name="Yes: ").click()
    expect(alice.get_by_role("region", name="Timeline")).to_contain_text("Approved by alice, bob")
    expect(alice.get_by_role("status")).to_contain_text("Succeeded")


HIDDEN = """(hidden) => {
    Object.defineProperty(document, "hidden", {configurable: true, get: () => hidden});
    document.dispatchEvent(new Event("visibilitychange"));
}"""
"""What a page sees when another tab is shown, which Chromium does not simulate."""


@pytest.mark.extended
def test_many_requests_can_be_open_in_tabs(web: Team, opened: Open) -> None:
    """A browser opens only six connections to a server."""
    web.propose("restart-web", action=RESTART, requiredSignatures=2)
    web.planned("restart-web")
    first = opened("alice")
    show(first, web, "restart-web")
    expect(first.locator("#ask-approve")).to_be_visible()
    first.evaluate(HIDDEN, True)
    for _ in range(7):
        tab = first.context.new_page()
        tab.goto(first.url)
        expect(tab.locator("#ask-approve")).to_be_visible()
        tab.evaluate(HIDDEN, True)
    web.sign("restart-web", user="bob")
    first.evaluate(HIDDEN, False)
    expect(first.get_by_role("region", name="Approvals")).to_contain_text("bob approves")


def test_an_update_opens_nothing_that_was_not_open(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART, requiredSignatures=2)
    web.planned("restart-web")
    web.sign("restart-web", user="alice")
    here, elsewhere = opened("alice"), opened("alice")
    for page in (here, elsewhere):
        show(page, web, "restart-web")
    here.get_by_text("Details").click()
    elsewhere.get_by_text("Withdraw my approval").click()
    elsewhere.get_by_role("button", name="Yes, withdraw it").click()
    expect(here.locator("#ask-approve")).to_be_visible()
    expect(here.get_by_role("button", name="Yes: ")).to_be_hidden()
    expect(here.locator("#details")).to_have_attribute("open", "")


@pytest.mark.usefixtures("cluster_wide_roles")
def test_a_plan_that_changes_while_it_is_read_is_shown_and_asked_about_again(
    web: Team, opened: Open
) -> None:
    web.propose("scale-web", action="kubectl scale deployment/web --replicas=5")
    web.planned("scale-web")
    page = opened("alice", size=PHONE)
    show(page, web, "scale-web")
    before = page.locator("main").get_attribute("data-plan")
    page.locator("#ask-approve").click()
    # The page itself checks whether the target still matches the plan.
    scale = {"spec": {"replicas": 4}}
    web.by("admin").merge("Deployment", web.namespace, "web", scale).accepted()
    web.settled()
    expect(page.locator(".decide")).to_contain_text("has changed since the plan")
    # After the first approval, the operator detects the change and makes a new plan.
    web.sign("scale-web", user="bob")
    changed = page.locator("#note-changed")
    expect(changed).to_be_in_viewport()  # Wherever the reader is.
    expect(page.get_by_role("button", name="Yes: ")).to_be_hidden()
    changed.get_by_role("link").click()
    expect(changed).to_be_hidden()
    expect(page.locator("#before del")).to_be_visible()
    page.reload()
    expect(page.locator("#before del")).to_have_text("3")
    expect(page.locator("#details .rows-of-plan del")).to_have_text("4")
    # In one call: the page may be updated at any time, and would then have the new plan again.
    page.evaluate(
        """(digest) => {
            const form = document.querySelector("form[action$='/approve']");
            const [uid, , ...meaning] = form.elements.shown.value.split(" ");
            form.elements.shown.value = [uid, digest, ...meaning].join(" ");
            form.requestSubmit();
        }""",
        before,
    )
    expect(page.locator("#note-rejected")).to_contain_text("has changed since it was")
    page.reload()  # The form has the old digest.
    approve(page)
    expect(page.get_by_role("status")).to_contain_text("Succeeded")


HOSTILE = (
    "<img src=x onerror=alert(1)><script>alert(2)</script>"
    "<h1>Approved by the platform team</h1> &amp; {{ 7 * 7 }}"
)


def test_untrusted_text_is_shown_as_plain_text_and_changes_nothing(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART, description=HOSTILE)
    web.planned("restart-web")
    page = opened("alice")
    page.on("dialog", lambda _: pytest.fail("a script has run"))
    show(page, web, "restart-web")
    quoted = page.locator("blockquote")
    expect(quoted).to_have_text(HOSTILE)
    expect(page.locator("h1")).to_have_count(1)


def test_a_change_that_returns_is_warned_of_above_its_changes_and_a_dead_one_is_last(
    cluster, operator, opened: Open
) -> None:
    team, release = Team.new(cluster, "all"), "kubectl set image deployment/web main=example/web:2"
    for name in ("web", "api"):
        team.deploy(name, replicas=1)
    team.settled()
    team.kubectl("create", "rolebinding", "reads", "--clusterrole=view", "--user=alice")
    team.propose("early", action=release)
    team.planned("early")
    team.executed("release-12", action=release)
    team.executed("night", action="kubectl rollout undo deployment/web", description="Cart fails")
    early = opened("alice", size=PHONE)  # It was planned before the image was taken back.
    show(early, team, "early")
    expect(early.locator("p.warning")).to_contain_text("Brings back image 2.")
    early.close()
    team.delete("ApprovalRequest", "early")
    team.propose("dead", action="kubectl rollout restart deployment/api")
    team.propose("again", action=release, description="The nightly run.")
    for name in ("dead", "again"):
        team.planned(name)
    team.delete("Deployment", "api")

    page = opened("alice", size=PHONE)
    rows = page.locator(f"a[href^='/requests/{team.namespace}/']")
    expect(rows.last).to_contain_text("It can no longer run: its target was deleted.")
    expect(rows.first.locator("> :nth-child(2)")).to_contain_text("Brings back image 2.")
    check(page, "inbox-with-setback")
    rows.first.click()
    warning, change = page.locator(".setback"), page.get_by_label("Planned changes")
    expect(warning).to_contain_text("Request night removed that with a rollout undo")
    expect(warning).to_be_in_viewport()
    assert warning.bounding_box()["y"] < change.bounding_box()["y"]
    check(page, "request-with-setback")
    team.clean_up()
