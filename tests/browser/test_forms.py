"""Whatever another user does while a form is open, it does what it showed, or nothing.

Each form meets each event twice: in a tab that gets updates, and in one that does not.
"""

from itertools import product

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import PHONE
from tests.support.cluster.policies import apply_policy, delete_policies, let_break_glass
from tests.support.cluster.team import temporary_team
from tests.support.harnesses.accessibility import check
from tests.support.harnesses.browser import RESTART, approve, show

COMMENT = "I have <b>read</b> it."


def scaling(team):
    replicas = team.get("Deployment", "web")["spec"]["replicas"] % 3 + 1
    return f"kubectl scale deployment/web --replicas={replicas}"


def pending(team, name):
    team.propose(name, action=scaling(team), requiredSignatures=2)
    team.when(name, lambda status: "missingSignatures" in status, "to wait for approvers")


def approved_by_alice(team, name):
    pending(team, name)
    team.sign(name)
    team.when(name, lambda status: status.get("signed") == "1/2", "to count the approval")


def observed(team, name):
    team.propose(name, action=scaling(team), rollbackOnFailure=True, observeFor="10m")
    team.planned(name)
    team.approve(name)
    team.when(name, lambda status: status.get("progress", {}).get("observedSince"), "to observe")


def finished(team, name):
    team.executed(name, action=scaling(team))


def in_review(team, name):
    pending(team, name)
    team.sign(name, user="bob", breakGlass=True, comment="Outage.")
    team.ended(name)


def signed(request, decision):
    entries = request["spec"].get("signatures", ())
    return any((own["signer"], own["decision"]) == ("alice", decision) for own in entries)


FORMS = {
    # The user, how a request comes to have the form, and what shows that the form has acted.
    "approve": ("alice", pending, lambda request: signed(request, "Approve")),
    "deny": ("alice", pending, lambda request: signed(request, "Deny")),
    "cancel": ("agent", pending, lambda request: request["spec"].get("cancelComment") == COMMENT),
    "break-glass": ("alice", pending, lambda request: signed(request, "Approve")),
    "withdraw": ("alice", approved_by_alice, lambda request: not signed(request, "Approve")),
    "roll-back": ("alice", observed, lambda request: request["spec"].get("rollBack")),
    "keep": ("alice", observed, lambda request: request["spec"].get("keep")),
    "object": ("alice", in_review, lambda request: "review" in request["spec"]),
    "undo": ("alice", finished, None),
}


def one_approves(team, name):
    team.sign(name, user="bob")
    team.when(name, lambda status: status["signed"] != "0/2", "to count the approval")


def all_approve(team, name):
    for user in ("bob", "carol")[: 2 - len(team.request(name)["spec"].get("signatures", ()))]:
        team.sign(name, user=user)
    team.ended(name)


def denies(team, name):
    team.sign(name, user="bob", decision="Deny")
    team.ended(name)


def cancels(team, name):
    spec = {"cancelled": True, "cancelledBy": "carol"}
    team.by("carol").merge("ApprovalRequest", team.namespace, name, {"spec": spec}).accepted()


def deletes(team, name):
    team.delete("ApprovalRequest", name)


def recreates(team, name):
    deletes(team, name)
    pending(team, name)


def nothing(team, name):
    pass


EVENTS = {
    pending: (nothing, one_approves, all_approve, denies, cancels, deletes, recreates),
    approved_by_alice: (nothing, all_approve, denies, cancels, deletes, recreates),
    observed: (nothing, cancels, deletes, recreates),
    finished: (nothing, deletes, recreates),
    in_review: (nothing, deletes, recreates),
}
STILL_THE_SAME = {
    *((action, nothing) for action in FORMS),
    *((action, one_approves) for action in ("deny", "cancel", "break-glass")),
    *((action, cancels) for action in ("roll-back", "keep")),  # The observation goes on.
}
IN_EVERY_RUN = ("cancel",)


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team
        delete_policies(team)


@pytest.mark.usefixtures("cluster_wide_roles")  # Only readers of a policy see its break-glass form.
@pytest.mark.parametrize(
    "action",
    [pytest.param(own, marks=() if own in IN_EVERY_RUN else pytest.mark.extended) for own in FORMS],
)
def test_a_form_does_what_it_showed_or_nothing(web, opened, action):
    user, prepare, _ = FORMS[action]
    if action in ("break-glass", "object"):
        apply_policy(web, breakGlass={"groups": ["sre"], "reviewWithin": "24h"})
        for member in ("alice", "bob"):
            let_break_glass(web, member)
    page = opened(user, size=PHONE)
    for number, (event, is_updated) in enumerate(product(EVENTS[prepare], (False, True))):
        name = f"{event.__name__.replace('_', '-')}-{number}"
        prepare(web, name)
        show(page, web, name)
        page.locator(f"#ask-{action}").click()
        if action != "withdraw":
            page.locator(f"#comment-{action}").fill(COMMENT)
        if not is_updated:
            page.route(f"**/{name}", drop_updates)
        event(web, name)
        if (action, event) in STILL_THE_SAME:
            submit(page, action)
            assert has_acted(web, name, action), name
            expect(page.locator("#note-rejected")).to_be_hidden()
        else:
            if not is_updated:
                submit(page, action)
            check_lasting_message(page, action, event)
            # A new request has no approval to begin with.
            is_new = event is recreates and action == "withdraw"
            assert is_new or not has_acted(web, name, action), name
        page.unroute_all()
        for other in web.requests():
            deletes(web, other)


def drop_updates(route):
    """The answer to a form is no update, although it is redirected to the same address."""
    is_update = route.request.resource_type == "fetch" and not route.request.redirected_from
    return route.abort() if is_update else route.fallback()


def submit(page, action):
    with page.expect_response(lambda answer: answer.request.method == "POST"):
        page.locator(f"#{action}").click()


def has_acted(team, name, action):
    if action == "undo":
        return any(own["spec"].get("undoes") == name for own in team.requests().values())
    request = team.find("ApprovalRequest", name)
    return bool(request and FORMS[action][2](request))


def check_lasting_message(page, action, event):
    page.unroute_all()
    note = page.locator("#note-rejected")
    if action == "withdraw" and event in (deletes, recreates):  # It has no comment to keep.
        note = page.locator("#note-deleted, #note-rejected").locator("visible=true").first
    elif action != "withdraw":
        expect(note).to_contain_text(COMMENT)
    expect(note).to_be_in_viewport()
    page.evaluate("update()")
    expect(note).to_be_in_viewport()
    expect(page.locator(f"#{action}")).to_be_hidden()


@pytest.mark.extended
@pytest.mark.parametrize("locale", ["en", "zh-TW"])
def test_a_phone_shows_a_decision_without_scrolling_while_the_operator_is_down(
    cluster, web, opened, locale
):
    web.propose("restart-web", action=RESTART, description="It leaks. " * 90, requiredSignatures=3)
    web.planned("restart-web")
    page = opened("alice", size=PHONE, locale=locale)
    show(page, web, "restart-web")
    page.locator("#ask-approve").click()
    page.locator("#approve").click()
    decided = page.locator(".decided")
    expect(decided).to_contain_text("2")  # So many approvals are missing.
    expect(decided).to_be_in_viewport(ratio=1)
    check(page, f"first-approver-{locale}")
    with cluster.operators_stopped():
        page.locator("#ask-withdraw").click()
        page.locator("#withdraw").click()
        expect(decided).to_contain_text("withdrawn" if locale == "en" else "撤回")
        web.sign("restart-web", user="bob", decision="Deny")
        expect(decided).to_contain_text("bob")
        expect(page.locator("form[method=post]")).to_have_count(0)


@pytest.mark.extended
def test_a_waiting_undo_is_shown_instead_of_a_second_one(web, opened):
    finished(web, "scale-web")
    first, second = opened("alice"), opened("bob")
    for page in (first, second):
        show(page, web, "scale-web")
    first.locator("#ask-undo").click()
    first.locator("#undo").click()
    first.wait_for_url("**/undo-scale-web-*")
    second.reload()
    expect(second.locator("#ask-undo")).to_have_count(0)
    second.get_by_role("link", name="View the undo that is already proposed").click()
    approve(second)
    expect(second.get_by_role("status")).to_contain_text("Succeeded")
