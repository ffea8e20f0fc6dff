"""Messages and approvals in chat, with the operator and the relay as processes."""

import json
import re

import pytest

from countersign.notifications.bots.ticket import Ticket
from tests.support.cluster.caller import OWN, Answer, Caller, request_object
from tests.support.cluster.chat import ALICE, BOB, LINKS, RELAY, RESTART, SET_ENV, WEB_PAGE, Chat
from tests.support.cluster.own_operators import kill
from tests.support.cluster.users import RBAC, binding
from tests.support.eventually import eventually
from tests.support.services.chat_services import (
    buttons,
    nodes,
    words,
)

pytestmark = pytest.mark.oldest


# --- Abuse ----------------------------------------------------------------------------------------


def test_users_can_link_only_themselves(chat: Chat) -> None:
    def create(caller: Caller, user: str, *groups: str) -> Answer:
        spec = {"user": user, "groups": groups, "service": "slack", "codeHash": "0" * 64}
        body = {"apiVersion": OWN, "kind": "ChatLink", "metadata": {"name": "x"}, "spec": spec}
        return caller.ask("POST", LINKS, body, dryRun="All")

    eve, alices = chat.team.by("eve"), f"{LINKS}/{chat.link_of('alice')}"
    create(eve, "eve", "viewers").accepted()
    create(eve, "carol").refused("only yourself")
    create(eve, "eve", "sre").refused("only your own groups")
    create(chat.as_relay, RELAY).refused("Service accounts")
    eve.ask("DELETE", alices).refused("revoke")
    merge = "application/merge-patch+json"
    assert chat.team.by("admin").ask("PATCH", alices, {"spec": {"user": "eve"}}, merge).is_refusal
    moved = chat.as_relay.ask("PATCH", f"{alices}/status", {"status": {"account": "U2"}}, merge)
    moved.refused("cannot be changed", 422)


def test_a_link_can_be_deleted_by_its_user_and_with_the_revoke_verb(chat: Chat) -> None:
    for user in ("alice", "admin"):
        chat.team.by(user).ask(
            "DELETE", f"{LINKS}/{chat.link_of('alice')}", dryRun="All"
        ).accepted()


def test_writing_the_status_of_a_link_requires_the_operate_verb(chat: Chat) -> None:
    name, admin = "patches-links", chat.team.by("admin")
    rule = {"apiGroups": ["countersign.dev"], "resources": ["chatlinks/status"], "verbs": ["patch"]}
    base = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": name}}
    bound = binding(name, "mallory") | {"kind": "ClusterRoleBinding"}
    bound["roleRef"]["kind"] = "ClusterRole"
    chat.team.create({**base, "kind": "ClusterRole", "rules": [rule]}, bound)
    try:
        user = admin.acting_as("mallory")
        eventually(lambda: user.may("patch", "chatlinks", sub="status"), what="the role to apply")
        change = {"status": {"accountName": "mallory"}}
        answer = user.merge("ChatLink", "", chat.link_of("alice"), change, sub="status")
        answer.refused("Only the relay sets the chat account")
    finally:
        for kind in ("ClusterRoleBinding", "ClusterRole"):
            admin.delete(kind, "", name).accepted()


def test_the_api_server_bounds_a_compromised_relay(chat: Chat) -> None:
    team = chat.team
    chat.ask("bounded", user="bob")
    chat.forge("bounded", "alice", chatLink=None).refused("sign-as")
    chat.forge("bounded", "alice", recordedBy=None).refused("cannot approve or deny for")
    chat.forge("bounded", "alice", plan=None).refused("requires recordedBy and plan", 422)
    chat.forge("bounded", "alice", plan=f"sha256:{'0' * 64}").refused("different plan", 422)
    chat.forge("bounded", "alice", breakGlass=True, comment="now").refused("breakGlass", 422)
    chat.forge("bounded", "bob").refused("proposed this request")
    assert chat.as_relay.create(request_object("own", action=RESTART), team.namespace).code == 403
    cancel = {"spec": {"cancelled": True}}
    chat.as_relay.merge("approval", team.namespace, "bounded", cancel).refused("can cancel it")
    chat.ask("risky", riskLevel="high")
    chat.forge("risky", "alice").refused("relay verb on approvalrequests/high")


def test_the_operator_ignores_what_a_compromised_relay_invents(chat: Chat) -> None:
    chat.ask("invented")
    chat.forge("invented", "mallory", groups=["sre"]).accepted()
    chat.ignored("invented", "mallory's approval does not count: its chat link")
    chat.forge("invented", "carol", decision="Deny").accepted()
    chat.forge("invented", "alice", groups=["sre-leads"]).accepted()
    chat.ignored("invented", "alice's approval does not count: it has groups")
    chat.forge("invented", "alice").accepted()  # Her permission comes from her group.
    chat.ignored("invented", "alice's approval does not count: the user may not approve")
    chat.team.sign("invented", user="alice")  # She can replace it with her own.
    assert chat.team.ended("invented")["approval"]["signers"] == ["alice"]


def test_every_step_must_be_one_that_can_be_approved_in_chat(chat: Chat) -> None:
    chat.team.settled()
    found = chat.ask(
        "steps", "", steps=[{"action": RESTART}, {"action": SET_ENV}], riskLevel="medium"
    )
    assert found.keys() == {"Deny"}
    dialog = chat.slack.click(ALICE, chat.ticket("steps"))
    for shown in (dialog, chat.message("steps", "No policy allows approving SetEnv in chat.")):
        assert "kubectl countersign approve steps" in words(shown)
        assert f"{WEB_PAGE}/requests/{chat.team.namespace}/steps" in json.dumps(shown)
    chat.forge("steps", "alice", groups=["sre"]).accepted()
    chat.ignored("steps", "no policy allows approving SetEnv in chat")
    with chat.policy(chatOperations=["SetEnv"]):
        assert chat.team.ended("steps")["phase"] == "Succeeded"


def test_these_clicks_approve_nothing(chat: Chat) -> None:
    approve = chat.ask("clicked", user="alice")["Approve"]
    ticket = Ticket.parse(approve)
    assert ticket is not None
    outdated = str(Ticket(ticket.decision, ticket.uid, "0" * 22))
    assert chat.ask("high", riskLevel="high") == {}
    assert "linked to carol" in chat.slack.write("UCAROL", chat.link("carol", "slack"))
    high = chat.ticket("high")
    for user, value, said in (
        (ALICE, approve, "You proposed"),
        ("UNOBODY", approve, "kubectl countersign link slack"),
        ("UGUEST", approve, "members"),
        ("UOTHER", approve, "members"),
        (ALICE, outdated, "plan has changed"),
        (ALICE, high, "You may not approve"),
        ("UCAROL", high, "kubectl countersign approve high"),
    ):
        assert said in words(chat.slack.click(user, value))
        forced = chat.slack.submit(user, {"private_metadata": value})
        assert said in words(chat.slack.dialog(forced))
    assert not any(
        chat.team.request(each)["spec"].get("signatures") for each in ("clicked", "high")
    )


# --- Use ------------------------------------------------------------------------------------------


def test_a_waiting_request_gets_a_reminder_with_a_mention(chat: Chat) -> None:
    chat.ask("forgotten", riskLevel="high")
    message = chat.message("forgotten", "Approval needed")
    [reply] = eventually(lambda: chat.slack.replies(message), what="a reminder")
    assert {"type": "usergroup", "usergroup_id": "S0SRE"} in list(nodes(reply))


def test_two_users_approve_through_crashes_and_the_messages_follow(chat: Chat) -> None:
    slack, telegram, team = chat.slack, chat.telegram, chat.team
    team.settled()
    slack.faults = {"chat.postMessage": ["fatal_error"], "chat.update": ["ratelimited"]}
    dialog = slack.click(ALICE, chat.ask("both", requiredSignatures=2)["Approve"])
    assert "as alice" in words(dialog)
    for each in [slack.submit(ALICE, dialog, "Looks right") for _ in range(2)]:
        assert "is recorded" in words(slack.dialog(each))
    card = chat.message("both", "Approved by alice (Looks right). Needs 1 more approval.", telegram)
    assert "private" in telegram.answer(telegram.click(BOB, card, buttons(card)["Approve"]))
    confirmation = telegram.within(BOB)[-1]
    kill(team.cluster, chat.operator)
    chat.relay.kill()
    query = telegram.click(BOB, confirmation, buttons(confirmation)["Approve"])
    chat.relay.start()
    chat.operator.start()
    assert "is recorded" in telegram.answer(query)
    assert team.ended("both")["phase"] == "Succeeded"
    entries = team.request("both")["spec"]["signatures"]
    assert {(each["signer"], each["recordedBy"]) for each in entries} == {
        ("alice", RELAY),
        ("bob", RELAY),
    }
    for service in (slack, telegram):
        assert buttons(chat.message("both", "🟢 web is healthy.", service)) == {}


def test_a_user_denies_and_then_revokes_the_link(chat: Chat) -> None:
    dialog = chat.slack.click(ALICE, chat.ask("denied")["Deny"])
    assert "is recorded" in words(chat.slack.dialog(chat.slack.submit(ALICE, dialog)))
    assert buttons(chat.message("denied", "Denied")) == {}
    approve, link = chat.ask("revoked")["Approve"], chat.link_of("alice")
    assert re.search(rf"{link} +alice +slack", chat.team.kubectl("get", "chatlinks").stdout)
    chat.team.by("alice").ask("DELETE", f"{LINKS}/{link}").accepted()
    assert "not linked" in words(chat.slack.click(ALICE, approve))
