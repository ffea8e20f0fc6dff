"""An operator and a relay as processes, with one Slack app and one Telegram bot for two teams."""

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.notifications.bots.ticket import Ticket
from devcluster import Cluster, OperatorProcess
from devcluster.system.ports import free_port
from devcluster.system.processes import Process
from tests.support.cluster.caller import OWN, Answer, Caller, request_object
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.team import Team
from tests.support.cluster.users import RBAC
from tests.support.eventually import answers, eventually
from tests.support.services.chat_services import (
    TOKENS,
    FakeSlack,
    FakeTelegram,
    bots,
    buttons,
    words,
)

LINKS = f"/apis/{OWN}/chatlinks"
RELAY = "system:serviceaccount:countersign-system:countersign-relay"
RESTART, SET_ENV = "kubectl rollout restart deployment/web", "kubectl set env deployment/web A=b"
ALICE, BOB = "UALICE", 7
WEB_PAGE = "https://approvals.example.com"
BANK_CHANNEL, BANK_GROUP, BANK_TOPIC, BANK_MEMBER = "CFLATBANK", -1002, 5, 200


@dataclass
class Chat:
    team: Team
    slack: FakeSlack
    telegram: FakeTelegram
    operator: OperatorProcess
    relay: Process
    relay_url: str
    bank: Team
    """The second team, which has a channel and a topic of its own."""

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
        command = [sys.executable, "-m", "countersign.cli.plugin", "link", service]
        env = self.team.cluster.env
        return subprocess.check_output([*command, "--context", user], env=env, text=True).strip()

    def ticket(self, name: str, decision: str = "Approve") -> str:
        """The value of a button, as a user could forge it."""
        return str(Ticket.of(decision, ApprovalRequest.model_validate(self.team.request(name))))

    @contextmanager
    def policy(self, **require: Any) -> Iterator[None]:
        """A policy for the first team."""
        selector = {"matchLabels": {"kubernetes.io/metadata.name": self.team.namespace}}
        spec = {"match": {"namespaceSelector": selector}, "require": require}
        policy = {"apiVersion": OWN, "kind": "ApprovalPolicy", "metadata": {"name": "chat"}}
        self.team.create({**policy, "spec": spec})
        try:
            self.team.becomes("ApprovalPolicy", "chat", lambda live: "status" in live, "accepted")
            yield
        finally:
            self.team.delete("ApprovalPolicy", "chat")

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


@contextmanager
def running_chat(cluster: Cluster, folder: Path) -> Iterator[Chat]:
    """Alice is linked in Slack and Bob in Telegram. The namespace is open up to medium risk."""
    files = [f"--filename=manifests/relay/{each}.yaml" for each in ("links", "roles")]
    cluster.wait_until_in_force(cluster.kubectl("apply", *files, "-o", "name").stdout.split())
    team, bank, config = Team.new(cluster, "all"), Team.new(cluster, "all"), folder / "config.yaml"
    everyone = {"kind": "Group", "name": "system:authenticated", "apiGroup": RBAC}
    account = {"kind": "ServiceAccount", "name": "countersign-relay"}
    account["namespace"] = "countersign-system"
    team.create(binding("countersign-chat-user", everyone, "ClusterRoleBinding"))
    team.create(*(binding(f"countersign-relay-{risk}", account) for risk in ("low", "medium")))
    bank.create(binding("countersign-relay-medium", account))
    team.deploy(replicas=1)
    with (
        FakeSlack().running() as slack,
        FakeTelegram().running() as telegram,
        without_operator(cluster),
    ):
        routes = [{"channels": ["slack", "telegram"], "namespaces": [team.namespace]}]
        routes.append({**routes[0], "risks": ["high"], "remindAfter": "1s", "mention": ["S0SRE"]})
        both = bots(slack, telegram, approvals=True)
        slack.channels.add(BANK_CHANNEL)
        telegram.groups[BANK_GROUP], telegram.topics[BANK_GROUP] = {BANK_MEMBER}, {BANK_TOPIC}
        of_bank = {
            "bank-slack": both["slack"] | {"chat": BANK_CHANNEL},
            "bank-telegram": both["telegram"] | {"chat": BANK_GROUP, "topic": BANK_TOPIC},
        }
        routes.append({"channels": list(of_bank), "namespaces": [bank.namespace]})
        config.write_text(
            json.dumps({"bots": both | of_bank, "routes": routes, "webPage": WEB_PAGE})
        )
        env, port = {"COUNTERSIGN_NOTIFICATIONS": str(config), **TOKENS}, free_port()
        own = cluster.service_account_kubeconfig("countersign-system", "countersign-relay")
        relay = cluster.process(
            "relay",
            [sys.executable, "-m", "countersign", "relay"],
            env={**os.environ, **env, "KUBECONFIG": str(own), "COUNTERSIGN_PROBE_PORT": str(port)},
        )
        relay.start()
        operator, url = cluster.start_operator(name="chat", env=env), f"http://127.0.0.1:{port}"
        made = Chat(team, slack, telegram, operator, relay, url, bank)
        try:
            eventually(
                lambda: relay.check() or answers(f"{url}/readyz"),
                what="the relay",
            )
            code = made.link("alice", "slack")
            assert "members" in slack.write("UGUEST", code)
            assert "linked to alice" in slack.write(ALICE, code)
            assert "already used" in slack.write("UTHIEF", code)
            assert "linked to bob" in telegram.write(BOB, made.link("bob", "telegram"))
            team.settled()
            yield made
            assert "s3cr3t" not in made.operator.log_path.read_text() + relay.log_path.read_text()
        finally:
            relay.terminate(grace=5.0)
            made.operator.terminate()
            cluster.kubectl("delete", "clusterrolebinding", "countersign-chat-user")
            cluster.kubectl("delete", *files)
