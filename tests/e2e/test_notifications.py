"""A channel and a database beside the real control plane: what is sent, and what is found later."""

import base64
import hashlib
import hmac
import json
from collections.abc import Iterator
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from threading import Event, Thread
from typing import Any

import pytest
from typer.testing import CliRunner

from countersign.cli.app import app
from devcluster import Cluster
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.services.http_server import ConcurrentServer

KEY = base64.b64encode(b"a key of this test's own").decode()


class Hook(BaseHTTPRequestHandler):
    """Records what it receives. While it is down, it records only the IDs.

    It then responds with 503, or with 410 if it is permanently gone.
    """

    received: list[tuple[dict[str, str], bytes]]
    phones: list[bytes]
    refused: list[str]
    down: Event
    gone: Event

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.startswith("/phones"):
            self.phones.append(body)
            self.send_response(200)
        elif self.down.is_set():
            self.refused.append(self.headers["webhook-id"])
            self.send_response(410 if self.gone.is_set() else 503)
        else:
            self.received.append(({k.lower(): v for k, v in self.headers.items()}, body))
            self.send_response(204)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Log nothing."""


@dataclass
class Setup:
    """A namespace whose operator notifies a webhook and writes into SQLite, in Traditional Chinese."""

    team: Team
    received: list[tuple[dict[str, str], bytes]]
    env: dict[str, str]
    log: Path
    phones: list[bytes]
    refused: list[str]
    down: Event
    gone: Event

    def events(self, uid: str) -> dict[str, dict[str, Any]]:
        """The CloudEvents about a request, by the end of their id."""
        found = [json.loads(body) for _, body in self.received]
        return {each["id"].removeprefix(f"{uid}/"): each for each in found if uid in each["id"]}

    def search(self, *words: str) -> list[dict[str, Any]]:
        """``countersign search … -o json``."""
        done = CliRunner().invoke(app, ["search", *words, "-o", "json"], env=self.env)
        assert done.exit_code in (0, 1), done.output
        return list(json.loads(done.stdout))


@pytest.fixture(scope="module")
def setup(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Setup]:
    folder = tmp_path_factory.mktemp("setup")
    received: list[tuple[dict[str, str], bytes]] = []
    phones: list[bytes] = []
    refused: list[str] = []
    down, gone = Event(), Event()
    parts = {
        "received": received,
        "phones": phones,
        "refused": refused,
        "down": down,
        "gone": gone,
    }
    handler = type("OwnHook", (Hook,), parts)
    server = ConcurrentServer(("127.0.0.1", 0), handler)
    serving = Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05})
    serving.start()
    channels = {
        "audit": {"type": "webhook", "url": {"env": "HOOK_URL"}, "signingKey": {"env": "HOOK_KEY"}},
        "phones": {"type": "apprise", "url": {"env": "PHONES_URL"}},
    }
    routes = [
        {"channels": ["audit"]},
        {"channels": ["phones"], "steps": ["executed"]},
        {"channels": ["audit"], "namespaces": ["reported-*"], "protection": True},
    ]
    notified = folder / "notifications.yaml"
    notified.write_text(json.dumps({"channels": channels, "routes": routes}))
    try:
        with without_operator(cluster):
            env = {
                "COUNTERSIGN_NOTIFICATIONS": str(notified),
                "HOOK_URL": f"http://127.0.0.1:{server.server_port}/s3cr3t",
                "HOOK_KEY": f"whsec_{KEY}",
                "PHONES_URL": f"json://127.0.0.1:{server.server_port}/phones/s3cr3t",
                "COUNTERSIGN_STORE": "sql",
                "COUNTERSIGN_STORE_URL": f"sqlite:///{folder}/knowledge.db",
                "COUNTERSIGN_LOCALE": "zh-TW",
                "COUNTERSIGN_CLUSTER_NAME": "prod-eu",
            }
            operator = cluster.start_operator(name="setup", env=env)
            team, path = Team.new(cluster), operator.log_path
            yield Setup(team, received, {**cluster.env, **env}, path, phones, refused, down, gone)
            assert operator.terminate() == 0
    finally:
        server.shutdown()
        serving.join()
        server.server_close()


def test_plan_decision_and_outcome_are_notified(setup: Setup) -> None:
    team = setup.team
    team.deploy()
    team.propose("restart", action="kubectl rollout restart deployment/web")
    team.planned("restart")
    team.sign("restart")
    status = team.ended("restart")
    assert status["phase"] == "Succeeded"
    uid = team.get("approval", "restart")["metadata"]["uid"]
    eventually(lambda: "executed" in setup.events(uid), what="the last message")
    events = setup.events(uid)
    assert {name.split("-")[0] for name in events} == {"signature", "approved", "executed"}
    notified = events["executed"]["data"]
    assert (notified["status"], notified["operationType"], notified["riskLevel"]) == (
        "SUCCESS",
        "RestartRollout",
        "medium",
    )
    assert [each["name"] for each in notified["signers"]] == ["alice"]
    asked = events["signature-wanted-1"]["data"]
    assert (asked["cluster"], asked["view"]["title"]) == ("prod-eu", "Restart web")
    assert asked["view"]["missing"]
    eventually(lambda: setup.phones, what="the phones to ring")
    [rung] = map(json.loads, setup.phones)
    assert rung["title"] == "🟢 web 運作正常。 · prod-eu"
    assert "風險：中" in rung["message"]
    assert rung["message"].endswith(f"{uid}/executed")
    for headers, body in setup.received:
        signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
        digest = hmac.new(base64.b64decode(KEY), signed, hashlib.sha256).digest()
        assert headers["webhook-signature"] == f"v1,{base64.b64encode(digest).decode()}"


def test_no_one_is_asked_to_approve_a_request_that_lacks_its_ticket(setup: Setup) -> None:
    team = setup.team
    team.deploy("unticketed")
    links = [{"name": "ticket", "urlPrefix": "https://tickets.example.com"}]
    apply_policy(team, match={"targetNames": ["unticketed"]}, links=links)
    team.propose("unticketed", action="kubectl rollout restart deployment/unticketed")
    status = team.ended("unticketed")
    delete_policies(team)
    assert status["phase"] == "Denied"
    assert [name for name in status["effects"] if "message-" in name] == ["message-decided"]
    uid = team.get("approval", "unticketed")["metadata"]["uid"]
    assert list(eventually(lambda: setup.events(uid), what="the denial")) == ["decided"]


def test_a_channel_that_was_down_gets_all_messages_once_it_is_back(setup: Setup) -> None:
    team = setup.team
    team.deploy("late")
    setup.down.set()
    team.propose("late", action="kubectl rollout restart deployment/late")
    team.planned("late")
    team.sign("late")
    assert team.ended("late", recorded=False)["phase"] == "Succeeded"
    uid = team.get("approval", "late")["metadata"]["uid"]
    eventually(lambda: any(uid in each for each in setup.refused), what="an attempt")
    assert setup.events(uid) == {}
    setup.down.clear()
    eventually(lambda: len(setup.events(uid)) == 3, what="all three")
    ids = [headers["webhook-id"] for headers, _ in setup.received if uid in headers["webhook-id"]]
    assert len(ids) == len(set(ids)) == 3  # Delivery is at least once; here exactly once.
    notified = team.when("late", lambda status: states(status) == ["Done"] * 3)["effects"]
    assert not any(each.get("message") for name, each in notified.items() if "message-" in name)


def states(status: dict[str, Any]) -> list[str]:
    """Of a request's messages."""
    effects = status.get("effects", {}).items()
    return [each["state"] for name, each in effects if name.startswith("message-")]


@pytest.mark.extended
def test_the_status_names_a_message_that_a_channel_rejects(setup: Setup) -> None:
    team = setup.team
    team.deploy("lost")
    setup.down.set()
    setup.gone.set()
    team.propose("lost", action="kubectl rollout restart deployment/lost")
    team.planned("lost")
    team.sign("lost")
    status = team.when("lost", lambda status: states(status) == ["Dead"] * 3)
    setup.gone.clear()
    setup.down.clear()
    assert status["phase"] == "Succeeded"
    # The phones got the message. The channel that did not is named, without its address.
    assert status["effects"]["message-executed"]["message"] == "Abandoned: audit."
    uid = team.get("approval", "lost")["metadata"]["uid"]
    assert any(f"{uid}/executed" in body.decode() for body in setup.phones)
    assert setup.events(uid) == {}


@pytest.mark.extended
def test_the_database_finds_executed_requests_in_either_language(setup: Setup) -> None:
    team = setup.team
    team.deploy("cart")
    team.propose("cart", action="kubectl rollout restart deployment/cart", description="購物車逾時")
    team.planned("cart")
    team.sign("cart")
    status = team.ended("cart")
    uid = team.get("approval", "cart")["metadata"]["uid"]
    assert status["knowledge"]["store"] == "sql"
    for words in ("deployment/cart", "購物車"):
        found, *_ = setup.search(words)  # The best match comes first.
        assert found["id"] == uid
        assert found["title"].startswith("[人工修復] ")
    assert setup.search("kubeflow") == []  # One matching word of a query is enough.


def test_no_secret_is_in_the_log(setup: Setup) -> None:
    text = setup.log.read_text()
    assert "s3cr3t" not in text
    assert KEY not in text


@pytest.mark.extended
def test_a_webhook_learns_that_protection_has_ended_only_if_its_route_asks(setup: Setup) -> None:
    cluster = setup.team.cluster
    silent = Team.new(cluster, None)
    reported = Team.new(cluster, None, namespace=f"reported-{silent.namespace}")
    for team in (silent, reported):
        team.kubectl("label", "namespace", team.namespace, "countersign.dev/protection=refuse")
        team.kubectl("label", "namespace", team.namespace, "countersign.dev/protection-")
    first, second = (
        each.get("Namespace", each.namespace)["metadata"]["uid"] for each in (silent, reported)
    )
    [event] = eventually(lambda: setup.events(second), what="the message").values()
    assert event["type"] == "dev.countersign.namespace.protection-ended.v1alpha1"
    assert (event["data"]["previousMode"], event["data"]["mode"]) == ("refuse", "off")
    assert setup.events(first) == {}
