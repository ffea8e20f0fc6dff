"""Messages and approvals in chat, with the operator and the relay as processes."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import pytest

from countersign.notifications.bots.ticket import Ticket
from devcluster import Cluster, OperatorProcess
from devcluster.system.ports import free_port
from devcluster.system.processes import Process
from tests.support.cluster.caller import OWN, Answer, Caller, request_object
from tests.support.cluster.own_operators import kill, without_operator
from tests.support.cluster.team import Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import answers, eventually
from tests.support.services.chat_services import (
    TOKENS,
    FakeSlack,
    FakeTelegram,
    bots,
    buttons,
    nodes,
    words,
)

pytestmark = pytest.mark.oldest
LINKS = f"/apis/{OWN}/chatlinks"
RELAY = "system:serviceaccount:countersign-system:countersign-relay"
RESTART, SET_ENV = "kubectl rollout restart deployment/web", "kubectl set env deployment/web A=b"
ALICE, BOB = "UALICE", 7


@dataclass
class Chat:
    team: Team
    slack: FakeSlack
    telegram: FakeTelegram
    operator: OperatorProcess
    relay: Process

    def ask(self, name: str, action: str = RESTART, **spec: Any) -> dict[str, str]:
        """Propose. Returns the buttons of its message."""
        self.team.propose(name, **({"action": action} if action else {}), **spec)
        self.team.planned(name)
        return buttons(self.message(name, "Approval needed"))

    def message(self, name: str, text: str, service: Any = None) -> dict[str, Any]:
        """The one message of a request, once it contains a text."""

        def look() -> list[dict[str, Any]]:
            found = (service or self.slack).about(f"{self.team.namespace}/{name}")
            assert len(found) <= 1
            return [each for each in found if text in words(each)]

        return eventually(look, what=f"the message of {name} to show {text}")[0]

    def link(self, user: str, service: str) -> str:
        """Run the plugin. Returns the code."""
        command = [sys.executable, "-m", "countersign.cli.plugin.app", "link", service]
        env = self.team.cluster.env
        return subprocess.check_output([*command, "--context", user], env=env, text=True).strip()

    def link_of(self, user: str) -> str:
        links = Caller(self.team.cluster).ask("GET", LINKS).accepted()["items"]
        return next(each["metadata"]["name"] for each in links if each["spec"]["user"] == user)

    def forge(self, name: str, signer: str, **entry: Any) -> Answer:
        """Write an entry as a compromised relay would."""
        digest = self.team.request(name)["status"]["plan"]["digest"]
        known = {"recordedBy": RELAY, "plan": digest, "chatLink": self.link_of("alice")}
        written = {k: v for k, v in {"signer": signer, **known, **entry}.items() if v is not None}
        body = request_object(name, signatures=[written])
        return self.as_relay.apply(body, self.team.namespace, manager=signer)

    @property
    def as_relay(self) -> Caller:
        return Caller(self.team.cluster).acting_as(RELAY)

    def ignored(self, name: str, why: str) -> None:
        def is_so(status: dict[str, Any]) -> bool:
            assert status["phase"] == "Pending"
            return why in status["message"]

        self.team.when(name, is_so, f"to report that {why}")


def binding(role: str, subject: dict[str, str], kind: str = "RoleBinding") -> dict[str, Any]:
    reference = {"apiGroup": RBAC, "kind": "ClusterRole", "name": role}
    about = {"apiVersion": f"{RBAC}/v1", "kind": kind, "metadata": {"name": role}}
    return {**about, "roleRef": reference, "subjects": [subject]}


@pytest.fixture(scope="module")
def chat(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Chat]:
    """Alice is linked in Slack and Bob in Telegram. The namespace is open up to medium risk."""
    files = [f"--filename=manifests/relay/{each}.yaml" for each in ("links", "roles")]
    cluster.wait_until_in_force(cluster.kubectl("apply", *files, "-o", "name").stdout.split())
    team, config = Team.new(cluster, "all"), tmp_path_factory.mktemp("chat") / "config.yaml"
    everyone = {"kind": "Group", "name": "system:authenticated", "apiGroup": RBAC}
    account = {"kind": "ServiceAccount", "name": "countersign-relay"}
    account["namespace"] = "countersign-system"
    team.create(binding("countersign-chat-user", everyone, "ClusterRoleBinding"))
    team.create(*(binding(f"countersign-relay-{risk}", account) for risk in ("low", "medium")))
    team.deploy(replicas=1)
    with (
        FakeSlack().running() as slack,
        FakeTelegram().running() as telegram,
        without_operator(cluster),
    ):
        routes = [{"channels": ["slack", "telegram"], "namespaces": [team.namespace]}]
        routes.append({**routes[0], "risks": ["high"], "remindAfter": "1s", "mention": ["S0SRE"]})
        both = bots(slack, telegram, approvals=True)
        config.write_text(json.dumps({"bots": both, "routes": routes}))
        env, port = {"COUNTERSIGN_NOTIFICATIONS": str(config), **TOKENS}, free_port()
        own = cluster.service_account_kubeconfig("countersign-system", "countersign-relay")
        relay = cluster.process(
            "relay",
            [sys.executable, "-m", "countersign", "relay"],
            env={**os.environ, **env, "KUBECONFIG": str(own), "COUNTERSIGN_PROBE_PORT": str(port)},
        )
        relay.start()
        made = Chat(team, slack, telegram, cluster.start_operator(name="chat", env=env), relay)
        try:
            eventually(
                lambda: relay.check() or answers(f"http://127.0.0.1:{port}/readyz"),
                what="the relay",
            )
            code = made.link("alice", "slack")
            assert "members" in slack.write("UGUEST", code)
            assert "linked to alice" in slack.write(ALICE, code)
            assert "not valid" in slack.write("UTHIEF", code)
            assert "linked to bob" in telegram.write(BOB, made.link("bob", "telegram"))
            team.settled()
            yield made
            assert "s3cr3t" not in made.operator.log_path.read_text() + relay.log_path.read_text()
        finally:
            relay.terminate(grace=5.0)
            made.operator.terminate()
            cluster.kubectl("delete", "clusterrolebinding", "countersign-chat-user")
            cluster.kubectl("delete", *files)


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
    assert "kubectl countersign approve steps" in words(chat.slack.click(ALICE, found["Approve"]))
    chat.forge("steps", "alice", groups=["sre"]).accepted()
    chat.ignored("steps", "no policy allows approving SetEnv in chat")
    selector = {"matchLabels": {"kubernetes.io/metadata.name": chat.team.namespace}}
    spec = {"match": {"namespaceSelector": selector}, "require": {"chatOperations": ["SetEnv"]}}
    policy = {"apiVersion": OWN, "kind": "ApprovalPolicy", "metadata": {"name": "chat"}}
    chat.team.create({**policy, "spec": spec})
    try:
        assert chat.team.ended("steps")["phase"] == "Succeeded"
    finally:
        chat.team.delete("ApprovalPolicy", "chat")


def test_these_clicks_approve_nothing(chat: Chat) -> None:
    approve = chat.ask("clicked", user="alice")["Approve"]
    ticket = Ticket.parse(approve)
    assert ticket is not None
    outdated = str(Ticket(ticket.decision, ticket.uid, "0" * 22))
    high = chat.ask("high", riskLevel="high")["Approve"]
    for user, value, said in (
        (ALICE, approve, "You proposed"),
        ("UNOBODY", approve, "kubectl countersign link slack"),
        ("UGUEST", approve, "members"),
        ("UOTHER", approve, "members"),
        (ALICE, outdated, "plan has changed"),
        (ALICE, high, "kubectl countersign approve high"),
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
    card = chat.message("both", "Approvals: alice (Looks right)", telegram)
    # A message shows the signatures in the spec, so it can be ahead of the status.
    team.when("both", lambda status: status["signed"] == "1/2", "to count one approval")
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
        assert buttons(chat.message("both", "SUCCESS", service)) == {}


def test_a_user_denies_and_then_revokes_the_link(chat: Chat) -> None:
    dialog = chat.slack.click(ALICE, chat.ask("denied")["Deny"])
    assert "is recorded" in words(chat.slack.dialog(chat.slack.submit(ALICE, dialog)))
    assert buttons(chat.message("denied", "Denied")) == {}
    approve, link = chat.ask("revoked")["Approve"], chat.link_of("alice")
    assert re.search(rf"{link} +alice +slack", chat.team.kubectl("get", "chatlinks").stdout)
    chat.team.by("alice").ask("DELETE", f"{LINKS}/{link}").accepted()
    assert "not linked" in words(chat.slack.click(ALICE, approve))
