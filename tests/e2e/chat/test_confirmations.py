"""What users confirm: plans, in the chats of two teams, and their own accounts."""

import json
import re

import httpx
import pytest

from tests.support.cluster.caller import Caller
from tests.support.cluster.chat import (
    ALICE,
    BANK_CHANNEL,
    BANK_GROUP,
    BANK_MEMBER,
    BANK_TOPIC,
    BOB,
    LINKS,
    RESTART,
    WEB_PAGE,
    Chat,
    binding,
)
from tests.support.cluster.plugin import People, without_colours
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.services.chat_services import buttons, nodes, words

SET = "kubectl set env deployment/web"


def signatures(chat: Chat, name: str) -> list:
    return chat.team.request(name)["spec"].get("signatures", [])


# --- Plans ----------------------------------------------------------------------------------------


def test_a_confirmation_shows_every_change_in_full_or_approves_nothing(chat: Chat) -> None:
    slack, telegram = chat.slack, chat.telegram
    flags = [f"FEATURE_{number}=on" for number in range(12)]
    url = f"https://shop.example/{'a' * 300}.other.example"
    with chat.policy(chatOperations=["SetEnv"]):
        approve = chat.ask("flags", f"{SET} {' '.join(flags)} URL={url}")["Approve"]
        card = chat.message("flags", "more lines are not shown", telegram)
        telegram.answer(telegram.click(BOB, card, approve))
        for confirmation in (words(slack.click(ALICE, approve)), telegram.within(BOB)[-1]["text"]):
            assert url in confirmation
            assert len(re.findall(r"FEATURE_\d+", confirmation)) >= len(flags)
            assert "not shown" not in confirmation
            assert re.search(r"Approve this plan as \w+\?(\nApprove)?$", confirmation)

        long = " ".join(f"KEY_{number}={'v' * 900}" for number in range(4))
        assert "Approve" in chat.ask("long", f"{SET} {long}")  # Slack has more room.
        card = chat.message("long", "too long to confirm in chat", telegram)
        assert buttons(card).keys() == {"Deny"}
        assert WEB_PAGE in json.dumps(card["reply_markup"])
        forged = telegram.click(BOB, telegram.within(BOB)[-1], chat.ticket("long"))
        assert "Nothing was recorded" in telegram.answer(forged)
        assert not signatures(chat, "long")


def test_a_required_comment_is_required_in_slack_and_impossible_in_telegram(chat: Chat) -> None:
    with chat.policy(comment=True):
        dialog = chat.slack.click(ALICE, chat.ask("commented")["Approve"])
        assert [each["optional"] for each in nodes(dialog) if "optional" in each] == [False]
        assert "requires a comment" in words(
            chat.slack.dialog(chat.slack.submit(ALICE, dialog, " "))
        )
        assert not signatures(chat, "commented")
        card = chat.message("commented", "A policy requires a comment.", chat.telegram)
        assert buttons(card).keys() == {"Deny"}


def test_a_confirmation_has_the_whole_reason_and_what_policies_make_of_the_click(
    chat: Chat,
) -> None:
    always = {"absolute": {"from": "2000-01-01T00:00:00Z", "to": "2999-01-01T00:00:00Z"}}
    reason = f"{'It hangs. ' * 40}Wait for the DBA."
    with chat.policy(freezeWindows=[{"name": "xmas", "overrideGroups": ["sre"], **always}]):
        shown = words(chat.slack.click(ALICE, chat.ask("frozen", description=reason)["Approve"]))
        assert reason in shown
        assert re.search("Your approval overrides a freeze.*xmas", shown)
        assert "still needs" not in shown
    with chat.policy(**{"suspend": True, "from": [{"name": "DBA", "groups": ["dba"]}]}):
        card = chat.message("frozen", "Suspended by policy chat")
        shown = words(chat.slack.click(ALICE, buttons(card)["Approve"]))
        assert "Suspended by policy chat" in shown
        assert "not one of those that the request still needs" in shown


def test_a_dry_run_has_no_message(chat: Chat) -> None:
    chat.team.propose("dry", action=RESTART, dryRun=True)
    chat.team.ended("dry")
    chat.team.propose("real", action=RESTART)
    real, dry = (f"{chat.team.namespace}/{name}" for name in ("real", "dry"))
    eventually(lambda: chat.slack.about(real) and chat.telegram.about(real), what="its messages")
    assert (chat.slack.about(dry), chat.telegram.about(dry)) == ([], [])


def test_two_teams_approve_through_one_app_and_a_chat_grants_nothing(chat: Chat) -> None:
    slack, telegram, bank = chat.slack, chat.telegram, chat.bank
    eve = {"kind": "User", "name": "eve", "apiGroup": RBAC}
    bank.create(binding("countersign-approver-medium", eve) | {"metadata": {"name": "eve"}})
    bank.deploy(replicas=1)
    bank.settled()
    assert "linked to eve" in telegram.write(BANK_MEMBER, chat.link("eve", "telegram"))
    bank.propose("bank", action="kubectl scale deployment/web --replicas=2", requiredSignatures=2)
    key = f"{bank.namespace}/bank"
    [in_slack] = eventually(lambda: slack.about(key), what="the message in Slack")
    [card] = eventually(lambda: telegram.about(key), what="the message in Telegram")
    assert in_slack["channel"] == BANK_CHANNEL
    assert (int(card["chat_id"]), card["message_thread_id"]) == (BANK_GROUP, BANK_TOPIC)

    of_shop = chat.ask("shop")["Approve"]
    assert "You may not approve" in telegram.answer(telegram.click(BANK_MEMBER, card, of_shop))
    assert "members" in telegram.answer(telegram.click(300, card, buttons(card)["Approve"]))
    slack.dialog(slack.submit(ALICE, slack.click(ALICE, buttons(in_slack)["Approve"])))
    telegram.answer(telegram.click(BANK_MEMBER, card, buttons(card)["Approve"]))
    confirmation = telegram.within(BANK_MEMBER)[-1]
    telegram.answer(telegram.click(BANK_MEMBER, confirmation, buttons(confirmation)["Approve"]))
    assert sorted(bank.ended("bank")["approval"]["signers"]) == ["alice", "eve"]
    slack.dialog(slack.submit(ALICE, slack.click(ALICE, of_shop)))
    assert chat.team.ended("shop")["phase"] == "Succeeded"

    bank.propose("high", action=RESTART, riskLevel="high")  # The relay lacks the verb.
    [card] = eventually(lambda: slack.about(f"{bank.namespace}/high"), what="the message")
    assert buttons(card) == {}
    assert slack.connections == 1
    metrics = httpx.get(f"{chat.relay_url}/metrics", trust_env=False).text
    assert len(re.findall(r'countersign_relay_connected\{bot="[-\w]+"\} 1', metrics)) == 4


@pytest.mark.extended
def test_status_reports_a_bot_whose_token_is_revoked_until_it_works_again(chat: Chat) -> None:
    def status() -> str:
        return " ".join(People(chat.team).run("admin", "status").out.split())

    chat.slack.faults["chat.postMessage"] = ["token_revoked"] * 1000
    chat.team.propose("unseen", action=RESTART)
    output = eventually(lambda: "token_revoked" in (text := status()) and text, what="the problem")
    assert "Notifications to slack have been failing" in output
    assert "The relay is not installed" in output  # Here it is a process, not a Deployment.
    chat.slack.faults.clear()
    chat.message("unseen", "Approval needed")
    eventually(lambda: "Notifications to" not in status(), what="the problem to end")


# --- Accounts -------------------------------------------------------------------------------------


def link_at_terminal(chat: Chat, account: str, keys: str):
    def send_code(output: str) -> str:
        assert f"ID {account}" in chat.slack.write(account, re.search(r"[0-9a-f]{32}", output)[0])
        return keys

    words_ = ("link", "slack", "--context", "dave")
    return People(chat.team).at_terminal(*words_, keys=send_code, after="Send this code")


def accounts_of_dave(chat: Chat) -> list[str]:
    links = Caller(chat.team.cluster).ask("GET", LINKS).accepted()["items"]
    own = (link for link in links if link["spec"]["user"] == "dave")
    return sorted(link.get("status", {}).get("account", "unused") for link in own)


@pytest.mark.extended
def test_a_user_confirms_the_account_renews_its_link_and_revokes_all(chat: Chat) -> None:
    slack = chat.slack
    declined = link_at_terminal(chat, "UTHIEF", "n\n")
    assert "account UTHIEF, named Thief" in " ".join(without_colours(declined.out).split())
    assert (declined.status, accounts_of_dave(chat)) == (2, [])

    stolen = chat.link("dave", "slack")  # A program that captures the code is not kept waiting.
    assert "linked to dave" in slack.write("UTHIEF", stolen)
    assert "kubectl countersign unlink" in slack.write("UDAVE", stolen)
    chat.link("dave", "slack")
    assert "linked to dave" in chat.telegram.write(8, chat.link("dave", "telegram"))
    assert link_at_terminal(chat, "UDAVE", "y\n").status == 0
    assert accounts_of_dave(chat) == ["8", "UDAVE"]

    approve = chat.ask("renewed", requiredSignatures=2)["Approve"]
    assert "not linked" in words(slack.click("UTHIEF", approve))
    slack.dialog(slack.submit("UDAVE", slack.click("UDAVE", approve)))
    assert link_at_terminal(chat, "UDAVE", "y\n").status == 0
    chat.team.sign("renewed", user="bob")
    assert sorted(chat.team.ended("renewed")["approval"]["signers"]) == ["bob", "dave"]

    approve = chat.ask("later", notBefore="2999-01-01T00:00:00Z")["Approve"]
    slack.dialog(slack.submit("UDAVE", slack.click("UDAVE", approve)))
    message = chat.message("later", "Held back")
    assert People(chat.team).run("dave", "unlink").out.count("Deleted the link") == 3
    assert accounts_of_dave(chat) == []
    assert chat.link_of("alice")
    assert "no longer counts" in words(eventually(lambda: slack.replies(message), what="a reply"))


def test_interrupting_the_command_voids_its_code(chat: Chat) -> None:
    arguments = ("link", "slack", "--context", "dave")
    said = People(chat.team).at_terminal(*arguments, keys="\x03", after="approve as dave")
    assert "no longer valid" in said.out
    assert accounts_of_dave(chat) == []


@pytest.mark.extended
def test_a_user_with_300_groups_links_an_account_and_meets_a_threshold(chat: Chat) -> None:
    team, telegram, account = chat.team, chat.telegram, BOB + 30
    team.create(
        binding("countersign-approver-medium", {"kind": "Group", "name": "bound", "apiGroup": RBAC})
    )
    team.create(
        binding("countersign-approver-low", {"kind": "Group", "name": "bound", "apiGroup": RBAC})
    )
    groups = [*(f"other-{number}" for number in range(298)), "bound", "named"]
    with chat.policy(**{"from": [{"name": "SRE", "groups": ["named"]}]}):
        approve = chat.ask("many-groups")["Approve"]
        as_zoe = ("--as=zoe", *(f"--as-group={group}" for group in groups))
        said = People(team).run("admin", "link", "telegram", *as_zoe)
        assert "found to need: bound, named." in " ".join(said.err.split())
        assert "linked to zoe" in telegram.write(account, said.out.strip())
        card = chat.message("many-groups", "Approval needed", telegram)
        telegram.answer(telegram.click(account, card, approve))
        confirmation = telegram.within(account)[-1]
        telegram.answer(telegram.click(account, confirmation, buttons(confirmation)["Approve"]))
        assert team.ended("many-groups")["approval"]["signers"] == ["zoe"]
