"""Alertmanager's messages, as far as they need no real API server."""

import json
import time
from datetime import UTC, datetime, timedelta
from typing import Any
from unittest.mock import ANY

import pytest
from aiohttp import web
from aiohttp.test_utils import TestClient, TestServer
from structlog.testing import capture_logs

from countersign.api.incident import Signal
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.incidents.firing_label import FIRING, label_at, read_label
from countersign.server import alertmanager
from countersign.server.alertmanager import PATH, AlertReceiver, FiringIncident, divided, updated
from countersign.server.alerts import LabelNames, read_message
from countersign.server.app import add_api
from countersign.server.settings import ServerSettings
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.alertmanager import ALERT, LABELS, MESSAGE
from tests.support.objects.builders import incident

URL = "https://approvals.example"
SERVICES = ServerSettings.model_fields["alert_services"].default.split()
NAMES = LabelNames("namespace", "category", SERVICES)


def signals(numbers: range, *, ended: bool = False) -> tuple[Signal, ...]:
    """Alerts of pods that began at the same time."""
    now = datetime(2026, 11, 28, tzinfo=UTC)
    end = now if ended else None
    return tuple(
        Signal(labels={"pod": str(number)}, starts_at=now, ends_at=end) for number in numbers
    )


NOW = datetime(2026, 11, 28, 12, tzinfo=UTC)


def at(hour: int) -> datetime:
    return NOW.replace(hour=hour)


def alert(start: int, end: int | None = None, **labels: str) -> Signal:
    """An alert with the hours of its start and end."""
    ends = at(end) if end is not None else None
    return Signal(labels={"pod": "web", **labels}, starts_at=at(start), ends_at=ends)


def firing(*signals: Signal, days: int = 0, **status: Any) -> FiringIncident:
    """An incident whose alerts were reported some days ago."""
    known = incident(signals=[each.to_json() for each in signals], status=status)
    return FiringIncident(known, NOW - timedelta(days=days), NOW)


REPAIRED = {"phase": "Resolved", "resolved_at": at(9)}
CLOSED = {"phase": "Closed"}
BELONGS = {
    "it started later, as after a restart of Prometheus": (firing(alert(8)), alert(9), True),
    "it has ended": (firing(alert(8)), alert(8, 10), True),
    "it has ended at Grafana, which omits the start": (firing(alert(8)), alert(10, 10), True),
    "the same, after a repair": (firing(alert(8), **REPAIRED), alert(10, 10), True),
    "the same, after it was closed": (firing(alert(8), days=1, **CLOSED), alert(10, 10), True),
    "the message is repeated": (firing(alert(8, 9)), alert(8, 9), True),
    "it has begun again after its end": (firing(alert(8, 9)), alert(10), False),
    "it has begun again after a repair": (firing(alert(8), **REPAIRED), alert(10), False),
    "it has begun again after it was closed": (
        firing(alert(8), days=1, **CLOSED),
        alert(10),
        False,
    ),
    "it fires again, and its end was not reported": (firing(alert(8), days=4), alert(10), False),
    "it fires again, and its end may follow": (firing(alert(8), days=3), alert(10), True),
    "it is another alert": (firing(alert(8)), alert(8, container="web"), False),
}


@for_each("why", BELONGS)
def test_an_alert_is_known_by_its_labels_while_it_is_open(why: str) -> None:
    known, reported, belongs = BELONGS[why]
    shares, others = divided([reported], [known])
    assert (shares, others) == (([[reported]], []) if belongs else ([[]], [reported]))


def test_other_alerts_of_a_message_belong_to_the_newest_of_its_incidents() -> None:
    old, new = firing(alert(8), **REPAIRED), firing(alert(8, container="web"))
    reported = [alert(8), alert(8, container="web"), alert(10, container="cart")]
    assert divided(reported, [old, new, firing()]) == ([reported[:1], reported[1:], []], [])
    assert divided([reported[0], reported[2]], [old]) == ([reported[:1]], reported[2:])


EXPORTER = {"container": "kube-state-metrics", "pod": "ksm-0", "service": "ksm", "job": "ksm"}
AFFECTED = [
    (EXPORTER | {"job_name": "nightly"}, "nightly"),
    (EXPORTER | {"horizontalpodautoscaler": "web"}, "web"),
    (EXPORTER | {"deployment": "web"}, "web"),
    (EXPORTER | {"container": "cart", "pod": "cart-0"}, "cart"),
    (EXPORTER | {"node": "worker-1"}, "worker-1"),
    (EXPORTER | {"container": "cart", "pod": "cart-0", "node": "worker-1"}, "cart"),
    (EXPORTER | {"job": "node-exporter", "instance": "10.0.0.7:9100"}, "10.0.0.7:9100"),
    ({"container": "node-exporter", "job": "kube-state-metrics", "instance": "a"}, "node-exporter"),
    ({"container": "web", "job": "web"}, "web"),
    ({"persistentvolumeclaim": "data", "job": "kubelet"}, "data"),
]


@for_each(("labels", "service"), AFFECTED)
def test_the_affected_service_is_not_the_exporter(labels: dict[str, str], service: str) -> None:
    message = MESSAGE | {"alerts": [ALERT | {"labels": labels}]}
    (report,) = read_message(json.dumps(message).encode(), NAMES, "shop")
    assert report.new_incident(NAMES, ()).affected_services == (service,)


def test_the_earliest_alert_reports_what_an_incident_is_about() -> None:
    alerts = [
        ALERT | {"labels": {"category": name}, "annotations": {"summary": name}, "startsAt": start}
        for name, start in (("cpu", "2026-11-28T10:00:00Z"), ("memory", "2026-11-28T09:00:00Z"))
    ]
    message = MESSAGE | {"alerts": alerts, "commonAnnotations": {}}
    (report,) = read_message(json.dumps(message).encode(), NAMES, "shop")
    found = report.new_incident(NAMES, updated((), report.firing))
    assert (found.alert_category, found.summary) == ("memory", "memory")


def test_a_storm_stays_one_incident_when_all_alerts_that_it_contains_have_ended() -> None:
    recorded = updated((), signals(range(100)))
    assert recorded == signals(range(16))
    recorded = updated(recorded, signals(range(16), ended=True) + signals(range(16, 100)))
    assert recorded == signals(range(1), ended=True) + signals(range(16, 31))
    assert divided(signals(range(16, 100)), [firing(*recorded)]) == (
        [[*signals(range(16, 100))]],
        [],
    )


def test_passwords_in_annotations_are_not_stored() -> None:
    texts = {"description": "password=hunter2 " * 80, "summary": "DB_PASSWORD=hunter2 is wrong"}
    message = MESSAGE | {"alerts": [ALERT | {"annotations": texts}], "commonAnnotations": texts}
    (report,) = read_message(json.dumps(message).encode(), NAMES, "shop")
    incident = report.new_incident(NAMES, updated((), report.firing))
    assert incident.summary == "DB_PASSWORD=(hidden) is wrong"
    (signal,) = incident.signals
    assert signal.summary.startswith("password=(hidden) password=(hidden)")
    assert "hunter2" not in signal.summary
    assert len(signal.summary) <= 1024


async def send(server: Server, *messages: JsonObject) -> list[tuple[int, str]]:
    """The status and text of each answer."""
    app = web.Application()
    add_api(app, {PATH}, AlertReceiver(server.client.connection, URL, NAMES).receive)
    answers = []
    async with TestClient(TestServer(app)) as client:
        for message in messages:
            token = {"Authorization": "Bearer x"}
            async with client.post(PATH, headers=token, json=message) as answer:
                answers.append((answer.status, await answer.text()))
    return answers


def answers(call: Call, *incidents: JsonObject) -> JsonObject:
    """What the API server answers, whatever it is asked."""
    user = {"username": "system:serviceaccount:monitoring:alertmanager"}
    status = {"authenticated": True, "audiences": [f"{URL}{PATH}"], "user": user}
    return {"status": status | {"userInfo": user}, "items": list(incidents)}


NO_MESSAGE = "This is not an Alertmanager webhook payload: alerts is missing"


@for_each(
    ("answered", "message", "status", "why"),
    [
        ([ApiError("connection refused")], MESSAGE, 503, "connection refused"),
        ([ApiError("no leader", code=500)], MESSAGE, 503, "no leader"),
        ([TimeoutError()], MESSAGE, 503, "timed out"),
        ([{}], MESSAGE, 401, f"Send a service account's token with the audience {URL}{PATH}"),
        ([answers, ApiError("it may not", code=403)], MESSAGE, 403, "it may not"),
        ([answers, answers], [], 400, NO_MESSAGE),
        ([answers, answers], {"alerts": {}}, 400, NO_MESSAGE),
        ([answers] * 3 + [ApiError("too many", code=403)], MESSAGE, 403, "shop: too many"),
    ],
)
async def test_alertmanager_repeats_a_message_only_if_that_may_help(
    answered: list[Any], message: Any, status: int, why: str
) -> None:
    """It does so after 5xx, and not after 4xx."""
    with capture_logs() as logs:
        assert await send(Server(*answered), message) == [(status, f"{why}\n")]
    refused = {"event": "alerts were rejected", "log_level": "warning"}
    assert logs == [refused | {"status": status, "why": why}]


async def test_one_namespace_does_not_prevent_reports_to_others() -> None:
    created = []

    def answer(call: Call) -> JsonObject:
        if "/namespaces/n0/" in call.path:
            raise ApiError("no leader", code=500)
        if call.method == "POST" and call.path.endswith("/incidents"):
            created.append(call.path)
        return answers(call)

    alerts = [ALERT | {"labels": {"namespace": f"n{number}"}} for number in range(33)]
    [(status, text)] = await send(Server(*[answer] * 99), MESSAGE | {"alerts": alerts})
    assert (status, len(created)) == (503, 31)
    assert text == "n0: no leader; 1 more namespaces. Group alerts by namespace\n"


async def test_two_messages_about_the_same_alert_can_arrive_concurrently() -> None:
    exists = ApiError("it already exists", code=409)
    assert await send(Server(*[answers] * 3, exists), MESSAGE) == [(200, "")]


@for_each(("conflicts", "status", "versions"), [(2, 200, "123"), (99, 503, "12345")])
async def test_an_incident_is_read_again_if_the_operator_has_changed_it_meanwhile(
    conflicts: int, status: int, versions: str
) -> None:
    expected = []

    def answer(call: Call) -> JsonObject:
        if call.method == "PATCH":
            expected.append(call.body["metadata"]["resourceVersion"])
            if len(expected) <= conflicts:
                raise ApiError("the object has been modified", code=409)
        listed = incident(labels=LABELS).to_json()
        now = {"labels": {FIRING: "8f0c2e1d9a"}, "resourceVersion": str(len(expected) + 1)}
        return answers(call, listed | {"metadata": listed["metadata"] | now})

    [(answered, _)] = await send(Server(*[answer] * 20), MESSAGE)
    assert (answered, "".join(expected)) == (status, versions)


async def test_later_messages_update_the_incident_of_the_first() -> None:
    created: list[JsonObject] = []
    patches: list[JsonObject] = []

    def answer(call: Call) -> JsonObject:
        if call.method == "PATCH":
            patches.append(call.body)
        if call.method == "POST" and call.path.endswith("/incidents"):
            metadata = call.body["metadata"] | {
                "uid": "1",
                "resourceVersion": "1",
                "creationTimestamp": "2026-11-28T00:00:00Z",
            }
            created.append(call.body | {"metadata": metadata | {"namespace": "shop"}})
        return answers(call, *created)

    ended = ALERT | {"status": "resolved", "endsAt": "2026-11-28T10:14:00Z"}
    another = ALERT | {"labels": LABELS | {"pod": "web-2"}}
    more = MESSAGE | {"alerts": [ended, another]}
    assert await send(Server(*[answer] * 20), MESSAGE, MESSAGE, more) == [(200, "")] * 3
    [first], [patch] = created, patches
    firing = {"labels": {FIRING: first["metadata"]["labels"][FIRING]}}
    assert patch["metadata"] == {"uid": "1", "resourceVersion": "1", **firing}
    assert [(each["labels"]["pod"], each.get("endsAt")) for each in patch["spec"]["signals"]] == [
        ("web-1", "2026-11-28T10:14:00.000000Z"),
        ("web-2", None),
    ]


async def test_alerts_that_are_not_repeated_have_ended() -> None:
    now = datetime.now(UTC)
    old, new = label_at(now - timedelta(days=4)), label_at(now - timedelta(hours=2))
    patched = {}

    def answer(call: Call) -> JsonObject:
        if call.method == "PATCH":
            patched[call.path.rpartition("/")[2]] = call.body["metadata"]["labels"][FIRING]
            return {}
        known = {"forgotten": (old, "a"), "of-0.1.0": ("8f0c2e1d9a", "b"), "silent": (new, "c")}
        incidents = []
        for name, (label, pod) in known.items():
            listed = incident(name=name, labels={"pod": pod}).to_json()
            incidents.append(
                listed | {"metadata": listed["metadata"] | {"labels": {FIRING: label}}}
            )
        return answers(call, *incidents)

    assert await send(Server(*[answer] * 20), MESSAGE) == [(200, "")]
    assert patched == {"forgotten": None, "of-0.1.0": ANY}
    assert now - read_label(patched["of-0.1.0"]) < timedelta(minutes=1)


async def test_without_grouping_a_storm_creates_only_some_incidents_in_an_hour(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    server = Server(*[answers] * 100)
    # The last message, before which there are 18 calls, arrives in another hour.
    monkeypatch.setattr(time, "time", lambda: 3600.0 if len(server.calls) > 18 else 0.0)
    monkeypatch.setattr(alertmanager, "_MAX_NEW", 3)
    messages = [MESSAGE | {"alerts": [ALERT | {"labels": {"pod": str(n)}}]} for n in range(6)]
    responses = await send(server, *messages)
    assert [status for status, _ in responses] == [200] * 3 + [403] * 2 + [200]
    assert "Group alerts by alertname" in responses[3][1]
    created = [
        call for call in server.calls if call.path.endswith("/namespaces/monitoring/incidents")
    ]
    assert sum(call.method == "POST" for call in created) == 4
