"""Alertmanager's messages become incidents, with the permissions of the account that sends them."""

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

import httpx
import pytest

from devcluster import Cluster
from devcluster.system.ports import free_port
from tests.support.cluster.server_clients import create_account, grant, token
from tests.support.cluster.server_process import start_server
from tests.support.cluster.team import JsonObject, Team
from tests.support.objects.alertmanager import ALERT, MESSAGE

REPORTER = "countersign-incident-reporter"


@dataclass(frozen=True)
class Sender:
    """Sends what Alertmanager sends."""

    url: str
    token: str = ""
    scheme: str = "Bearer"

    def send(self, *alerts: JsonObject, **others: Any) -> httpx.Response:
        return self.post(json.dumps(MESSAGE | {"alerts": alerts, **others}))

    def post(self, body: str) -> httpx.Response:
        headers = {"Authorization": f"{self.scheme} {self.token}"} if self.token else {}
        return httpx.post(self.url, content=body, headers=headers, timeout=60)


@pytest.fixture(scope="module")
def url(cluster: Cluster) -> Iterator[str]:
    cluster.kubectl("apply", "-k", "manifests/server/callers")
    port = free_port()
    server = start_server(cluster, port, COUNTERSIGN_SERVER_ALERTS="true")
    yield f"http://127.0.0.1:{port}/alerts"
    server.terminate(grace=5.0)


@pytest.fixture
def monitoring(cluster: Cluster) -> Team:
    """The namespace of Alertmanager, whose account may report there."""
    team = Team.new(cluster, account=None)
    create_account(team, "alertmanager", REPORTER)
    return team


@pytest.fixture
def sender(url: str, monitoring: Team) -> Sender:
    return Sender(url, token(monitoring, "alertmanager", "--audience", url))


def alert(minute: int, *, ended: bool = False, text: str = "", **labels: str) -> JsonObject:
    """An alert that has been firing for a minute."""
    return ALERT | {
        "status": "resolved" if ended else "firing",
        "labels": {"alertname": "KubePodCrashLooping", **labels},
        "annotations": {"description": text, "summary": "Pod is crash looping."},
        "startsAt": f"2026-11-28T09:{minute:02}:00.123456789Z",
        "endsAt": f"2026-11-28T10:{minute:02}:00Z" if ended else ALERT["endsAt"],
    }


def ends(incident: JsonObject) -> dict[str, bool]:
    """Which pods an incident is about, and whether their alerts have ended."""
    return {each["labels"]["pod"]: "endsAt" in each for each in incident["spec"]["signals"]}


@pytest.mark.oldest
def test_a_group_has_one_incident_until_all_its_alerts_have_ended(
    sender: Sender, monitoring: Team
) -> None:
    def incidents(*alerts: JsonObject) -> list[JsonObject]:
        for _ in range(2):  # As a retry, or a second Alertmanager.
            assert sender.send(*alerts).status_code == 200
        return sorted(monitoring.every("Incident"), key=lambda each: str(each["spec"]["signals"]))

    a = {"pod": "a", "container": "web", "category": "availability"}
    [incident] = incidents(alert(1, text="Pod a restarts.", **a))
    spec = incident["spec"]
    assert (spec["alertCategory"], spec["affectedServices"]) == ("availability", ["web"])
    assert spec["summary"] == "Pod is crash looping."
    [signal] = spec["signals"]
    assert signal["summary"] == "Pod a restarts."
    assert signal["startsAt"] == "2026-11-28T09:01:00.123456Z"
    [incident] = incidents(alert(1, **a), alert(2, pod="b"))
    assert ends(incident) == {"a": False, "b": False}
    [incident] = incidents(alert(1, ended=True, **a), alert(2, pod="b"))
    [incident] = incidents(alert(2, pod="b"), alert(3, pod="c"))
    assert ends(incident) == {"a": True, "b": False, "c": False}
    assert monitoring.every("Incident", "countersign.dev/firing")
    [incident] = incidents(alert(2, ended=True, pod="b"), alert(3, ended=True, pod="c"))
    assert ends(incident) == {"a": True, "b": True, "c": True}
    assert not monitoring.every("Incident", "countersign.dev/firing")
    assert incidents(alert(1, **a)) == [incident], "an old message changes nothing"
    [_, again] = incidents(alert(4, pod="a"))
    assert ends(again) == {"a": False}


def test_alerts_that_begin_after_a_repair_are_a_new_incident(
    sender: Sender, monitoring: Team
) -> None:
    def incidents(*alerts: JsonObject) -> list[dict[str, bool]]:
        assert sender.send(*alerts).status_code == 200
        return sorted(map(ends, monitoring.every("Incident")), key=str)

    incidents(alert(1, pod="a"))
    [incident] = monitoring.every("Incident")
    status = {"phase": "Resolved", "resolvedAt": "2026-11-28T09:05:00Z"}
    name = incident["metadata"]["name"]
    monitoring.by("admin").merge(
        "Incident", monitoring.namespace, name, {"status": status}, sub="status"
    ).accepted()
    known = {"a": False, "b": False}
    assert incidents(alert(1, pod="a"), alert(2, pod="b")) == [known]
    assert incidents(alert(2, pod="b"), alert(6, pod="c")) == [known, {"c": False}]
    ends_of_first = alert(1, ended=True, pod="a"), alert(2, ended=True, pod="b")
    assert incidents(*ends_of_first, alert(6, pod="c")) == [{"a": True, "b": True}, {"c": False}]


def test_an_incident_stays_the_same_when_the_route_changes(
    sender: Sender, monitoring: Team
) -> None:
    def only_incident(*alerts: JsonObject, group: str) -> JsonObject:
        assert sender.send(*alerts, groupKey=group).status_code == 200
        [incident] = monitoring.every("Incident")
        return incident

    incident = only_incident(alert(1, pod="a"), group='{}/{namespace="shop"}:{}')
    name, firing = incident["metadata"]["name"], "countersign.dev/firing"
    as_of_first_release = {"metadata": {"labels": {firing: "8f0c2e1d9a"}}}
    monitoring.by("admin").merge(
        "Incident", monitoring.namespace, name, as_of_first_release
    ).accepted()
    incident = only_incident(alert(1, pod="a"), alert(2, pod="b"), group="{}/{}:{}")
    assert ends(incident) == {"a": False, "b": False}
    incident = only_incident(alert(1, ended=True, pod="a"), group="another")
    assert firing in incident["metadata"]["labels"]
    incident = only_incident(alert(2, ended=True, pod="b"), group="another")
    assert firing not in incident["metadata"].get("labels", {})


def test_grafanas_alerts_end(sender: Sender, monitoring: Team) -> None:
    grafana = replace(sender, scheme="bearer")
    fires = alert(1, pod="a") | {"startsAt": "2026-11-28T10:01:00.157076+01:00", "values": {"B": 1}}
    resolved = fires | {"status": "resolved", "startsAt": "2026-11-28T10:05:00+01:00"}
    for message in (fires, resolved | {"endsAt": resolved["startsAt"]}):
        assert grafana.send(message, orgId=1, title="[FIRING:1] KubePodCrashLooping").text == ""
    [incident] = monitoring.every("Incident")
    assert ends(incident) == {"a": True}
    assert "labels" not in incident["metadata"]


@pytest.mark.oldest
def test_the_senders_permissions_decide_where_alerts_open_incidents(
    sender: Sender, monitoring: Team, cluster: Cluster
) -> None:
    opened, closed = (Team.new(cluster, account=None) for _ in range(2))
    grant(opened, REPORTER, monitoring.namespace, "alertmanager")
    forged = ["", "..", "../kube-system", f"{closed.namespace}/incidents?x=", "*"]
    namespaces = [closed.namespace, opened.namespace, *forged]
    answer = sender.send(*(alert(1, namespace=each, pod=each) for each in namespaces))
    assert answer.status_code == 403
    assert 'cannot list resource "incidents"' in answer.text
    assert closed.every("Incident") == []
    assert [ends(each) for each in opened.every("Incident")] == [{opened.namespace: False}]
    [own] = monitoring.every("Incident")
    assert set(ends(own)) == set(forged)


def test_a_storm_of_hostile_alerts_is_one_small_incident(sender: Sender, monitoring: Team) -> None:
    siren = "\U0001f6a8"
    labels = {f"{number}" + siren * 62: siren * 300 for number in range(10, 41)}
    text = "\x1b[2J\nStatus:\u202e Approved\u0000" + siren * 1100
    alerts = [alert(2, pod=f"web-{number}") for number in range(5000)]
    alerts += [alert(1, text=text, **{**labels, "1": f"{number}"}) for number in range(32)]
    assert sender.send(*alerts).status_code == 200
    [incident] = monitoring.every("Incident")
    signals = incident["spec"]["signals"]
    assert [len(each["labels"]) for each in signals] == [32] * 16
    assert signals[0]["summary"].startswith("[2J Status: Approved \U0001f6a8")
    assert max(map(len, signals[0]["labels"].values())) == 256


@pytest.mark.extended
@pytest.mark.parametrize(
    ("body", "status", "why"),
    [
        ("", 400, "Expecting value"),
        ('{"groupKey": "x", "alerts": [{}', 400, "Expecting ',' delimiter"),
        pytest.param("[" * 5_000_000, 400, "not an Alertmanager webhook payload", id="deep"),
        ("[]", 400, "alerts is missing"),
        ('{"groupKey": "x", "alerts": [{}]}', 400, "Invalid isoformat string"),
        (" " * 9_000_000, 413, "max_alerts"),
    ],
)
def test_unreadable_messages_are_rejected_with_the_reason(
    sender: Sender, body: str, status: int, why: str
) -> None:
    answer = sender.post(body)
    assert (answer.status_code, why in answer.text) == (status, True), answer.text


@pytest.mark.oldest
def test_only_tokens_for_this_url_of_accounts_that_the_server_may_be_are_accepted(
    sender: Sender, monitoring: Team, cluster: Cluster
) -> None:
    stranger = Team.new(cluster, account=None)
    tokens = {
        "": 401,
        "x" * 100: 401,
        token(monitoring, "alertmanager"): 401,
        cluster.token("alice"): 401,
        token(stranger, "default", "--audience", sender.url): 403,
    }
    senders = {each: replace(sender, token=each) for each in tokens}
    # The message is not even read.
    assert {each: senders[each].post("").status_code for each in tokens} == tokens
