"""The page during outages, after the end of a session, and when a request disappears."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import PHONE
from tests.support.cluster.team import Team
from tests.support.harnesses.browser import RESTART, Open, approve, show

pytestmark = pytest.mark.extended


def test_a_page_goes_on_after_a_proxy_in_front_of_it_has_answered_with_errors(
    web: Team, opened: Open
) -> None:
    web.propose("restart-web", action=RESTART, requiredSignatures=2)
    web.planned("restart-web")
    inbox, page = opened("alice"), opened("alice")
    page.route("**/events", lambda route: route.fulfill(status=502))
    show(page, web, "restart-web")
    for status in (502, 401, 409):
        for each in (inbox, page):
            each.route("**/*", lambda route, _, status=status: route.fulfill(status=status))
            note = {502: "#note-away", 401: "#note-ended", 409: "#note-refused"}[status]
            expect(each.locator(note)).to_contain_text("Last updated")
            expect(each.get_by_text("Restart web").first).to_be_visible()
    page.locator("#ask-approve").click()
    page.get_by_label("Comment").fill("I am still wri")
    web.sign("restart-web", user="bob")
    for each in (inbox, page):
        each.unroute_all()
        expect(each.get_by_text("Last updated").locator("visible=true")).to_have_count(0)
    expect(page.get_by_role("region", name="Approvals")).to_contain_text("bob approves")
    expect(page.get_by_label("Comment")).to_have_value("I am still wri")
    # Now it gets changes again.
    web.sign("restart-web", user="carol")
    expect(page.get_by_role("status")).to_contain_text("Succeeded")


def test_a_comment_outlives_an_outage_and_a_reload(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    page = opened("alice", size=PHONE)
    show(page, web, "restart-web")
    page.route("**/approve", lambda route: route.abort())
    approve(page, "Go ahead.")
    expect(page.locator("#note-unanswered")).to_be_in_viewport()
    assert "signatures" not in web.request("restart-web")["spec"]
    page.unroute_all()
    page.reload()
    page.locator("#ask-approve").click()
    expect(page.get_by_label("Comment")).to_have_value("Go ahead.")
    page.get_by_role("button", name="Yes: ").click()
    expect(page.get_by_role("status")).to_contain_text("Succeeded")
    [signature] = web.request("restart-web")["spec"]["signatures"]
    assert signature["comment"] == "Go ahead."


def test_a_deleted_request_can_no_longer_be_decided(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    page = opened("alice")
    show(page, web, "restart-web")
    expect(page.locator("#ask-approve")).to_be_visible()
    web.delete("ApprovalRequest", "restart-web")
    expect(page.get_by_text("This request was deleted.")).to_be_visible()
    expect(page.locator("#ask-approve")).to_have_count(0)
    expect(page.get_by_text("Pending")).to_have_count(0)


def is_update(call):
    return call.resource_type == "fetch" and call.method == "GET" and "/requests/" in call.url


def is_decision(call):
    return call.method == "POST"


def hold_back(page, chosen):
    """Return a list that collects the chosen calls of the page, which then wait for the test."""
    held = []
    page.route(
        "**/*", lambda route: held.append(route) if chosen(route.request) else route.fallback()
    )
    return held


def test_a_deletion_drops_the_update_that_was_to_follow(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    page = opened("alice")
    held = hold_back(page, is_update)
    with page.expect_request(is_update):
        show(page, web, "restart-web")
        web.delete("ApprovalRequest", "restart-web")
    # A return to the tab asks for another update, while the first one has no answer yet.
    page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
    [first] = held
    first.continue_()
    expect(page.get_by_text("This request was deleted.")).to_be_visible()
    assert page.page_errors() == []


def test_a_late_answer_to_a_decision_leaves_a_deleted_request_as_it_is(
    web: Team, opened: Open
) -> None:
    web.propose("restart-web", action=RESTART, requiredSignatures=2)
    web.planned("restart-web")
    page = opened("alice")
    show(page, web, "restart-web")
    held = hold_back(page, is_decision)
    with page.expect_request(is_decision):
        approve(page)
    button = page.locator("#approve").element_handle()
    [decision] = held
    answer = decision.fetch()
    assert answer.ok
    web.delete("ApprovalRequest", "restart-web")
    expect(page.get_by_text("This request was deleted.")).to_be_visible()
    decision.fulfill(response=answer)
    page.wait_for_function("button => !button.disabled", arg=button)  # The answer has arrived.
    assert page.page_errors() == []
    expect(page.get_by_text("This request was deleted.")).to_be_visible()
    expect(page.get_by_text("Pending")).to_have_count(0)


def test_an_updated_list_keeps_the_focus(web: Team, opened: Open) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    page = opened("alice")
    row = page.locator(f"a[href='/requests/{web.namespace}/restart-web']")
    row.focus()
    web.propose("scale-web", action="kubectl scale deployment/web --replicas=5")
    expect(page.locator(f"a[href='/requests/{web.namespace}/scale-web']")).to_be_visible()
    expect(row).to_be_focused()
