"""Receives the messages of Alertmanager, and reports incidents with the sender's permissions.

Alerts that are reported together are one incident in each namespace, for as long as messages have
an alert in common. Only alerts that begin after a repair are a new incident. As in Alertmanager,
alerts with the same labels are the same one if their times overlap. The key of their group cannot
identify them: it contains the matchers of the route.
"""

import asyncio
import time
from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from http import HTTPStatus

import structlog
from aiohttp import web

from countersign.api.incident import Incident, IncidentPhase, Signal
from countersign.api.status_updates import precondition, read_as
from countersign.client.api import Client
from countersign.cluster.callers import Callers
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ObjectPath, PatchType, ServiceAccount
from countersign.errors import ApiError, ConflictError, is_transient
from countersign.incidents.firing_label import FIRING, label_at, read_label
from countersign.schema.resources import API_VERSION, INCIDENT_KIND, INCIDENT_PLURAL
from countersign.server.alerts import LabelNames, Report, public, read_message
from countersign.text.untrusted import clip
from countersign.timing.limiter import KeyedLimiter, RateLimiter

log = structlog.get_logger()
PATH = "/alerts"
_MAX_BODY = 8 * 1024 * 1024
"""Bytes: more than 5,000 alerts of usual size."""
_MAX_NAMESPACES = 32
_MAX_NEW = 50
"""New incidents in a namespace per hour."""
_TIMEOUT = 60.0
_MAX_CONFLICTS = 5
_RENEWED = timedelta(hours=1)
"""How old the value can become. Alertmanager repeats alerts, by default every 4 hours."""
_FORGOTTEN = timedelta(days=3)
"""When alerts that are not repeated must have ended. Silenced alerts report no end."""
_NEVER = datetime.max.replace(tzinfo=UTC)
_MAX_SIGNALS = 16


class AlertReceiver:
    """Answers Alertmanager, which repeats a message after a status of 5xx, but not of 4xx."""

    def __init__(self, connection: Connection, url: str, names: LabelNames) -> None:
        """``url`` is that of the server."""
        self._callers = Callers(connection, f"{url}{PATH}")
        self._names = names
        self._senders = KeyedLimiter(in_all=8, of_each=1)
        self._parsing = asyncio.Lock()  # A message can take 200 MB for a moment.
        self._new = RateLimiter(_MAX_NEW, period=3600)

    async def receive(self, request: web.Request) -> web.Response:
        """Report the incidents in a message."""
        try:
            status, problem = await self._receive(request)
        except (ApiError, TimeoutError) as error:
            status, problem = _status(error), str(error) or "timed out"
        if not problem:
            return web.Response()
        log.warning("alerts were rejected", status=int(status), why=clip(problem))
        return web.Response(text=f"{clip(problem)}\n", status=status)

    async def _receive(self, request: web.Request) -> tuple[HTTPStatus, str]:
        scheme, _, token = request.headers.get("Authorization", "").partition(" ")
        sender = await self._callers.identify(token) if scheme.lower() == "bearer" else None
        if sender is None:
            text = f"Send a service account's token with the audience {self._callers.audience}"
            return HTTPStatus.UNAUTHORIZED, text
        connection = self._callers.acting_as(sender)
        async with self._senders.of(sender.user), asyncio.timeout(_TIMEOUT):
            # Before reading: anyone can create accounts, but only some namespaces may send alerts.
            await Client(connection, sender.namespace).who()
            try:
                reports = await self._read(request, sender)
            except web.HTTPRequestEntityTooLarge:
                text = "The message is too large. Set max_alerts: 1000 in webhook_configs"
                return HTTPStatus.REQUEST_ENTITY_TOO_LARGE, text
            except (ValueError, RecursionError) as error:
                return (
                    HTTPStatus.BAD_REQUEST,
                    f"This is not an Alertmanager webhook payload: {error}",
                )
            return await self._report_all(connection, reports)

    async def _read(self, request: web.Request, sender: ServiceAccount) -> list[Report]:
        body = await request.clone(client_max_size=_MAX_BODY).read()
        async with self._parsing:
            return await asyncio.to_thread(read_message, body, self._names, sender.namespace)

    async def _report_all(
        self, connection: Connection, reports: list[Report]
    ) -> tuple[HTTPStatus, str]:
        """Report to each namespace, also if another one rejects it."""
        status, problems = HTTPStatus.OK, []
        for report in reports[:_MAX_NAMESPACES]:
            try:
                await self._report(connection, report)
            except ApiError as error:
                status = max(status, _status(error))
                problems.append(f"{report.namespace}: {error}")
        if others := reports[_MAX_NAMESPACES:]:
            status = max(status, HTTPStatus.FORBIDDEN)
            problems.append(f"{len(others)} more namespaces. Group alerts by namespace")
        return status, "; ".join(problems)

    async def _report(self, connection: Connection, report: Report) -> None:
        """Report, and start over after a conflict: the operator reacts to every change."""
        for _ in range(_MAX_CONFLICTS - 1):
            with suppress(ConflictError):
                return await self._report_once(connection, report)
        return await self._report_once(connection, report)

    async def _report_once(self, connection: Connection, report: Report) -> None:
        """Update the incidents that the alerts belong to, or create one."""
        url = ObjectPath(API_VERSION, INCIDENT_PLURAL, report.namespace).url
        answer = await connection.request(Call("GET", url, query=(("labelSelector", FIRING),)))
        now = datetime.now(UTC)
        incidents = [
            FiringIncident(
                read_as(Incident, INCIDENT_KIND, each),
                read_label(each["metadata"]["labels"][FIRING]),
                now,
            )
            for each in answer.get("items") or ()
        ]
        shares, others = divided(report.signals, incidents)
        for incident, alerts in zip(incidents, shares, strict=True):
            await _update(connection, incident, alerts)
        new = replace(report, signals=others)
        if new.firing:
            await self._create(connection, url, new, now)

    async def _create(
        self, connection: Connection, url: str, report: Report, now: datetime
    ) -> None:
        """Create an incident, unless it exists."""
        if not self._new.allows(report.namespace, time.time()):
            text = f"more than {_MAX_NEW} new incidents in an hour. Group alerts by alertname"
            raise ApiError(text, code=HTTPStatus.FORBIDDEN)
        body = {
            "apiVersion": API_VERSION,
            "kind": INCIDENT_KIND,
            "metadata": {"name": report.new_name, "labels": {FIRING: label_at(now)}},
            "spec": report.new_incident(self._names, updated((), report.firing)).to_json(),
        }
        with suppress(ConflictError):
            await connection.request(Call("POST", url, body))


async def _update(connection: Connection, known: FiringIncident, alerts: list[Signal]) -> None:
    """Add new alerts to an incident, and the ends of those that it has."""
    metadata, before = known.incident.metadata, known.incident.spec.signals
    after = updated(before, alerts) if alerts else before
    label = known.label(after, reported=bool(alerts))
    if after == before and label is not None and known.reported == read_label(label):
        return
    url = ObjectPath(API_VERSION, INCIDENT_PLURAL, metadata.namespace, metadata.name).url
    body = {
        "metadata": precondition(metadata) | {"labels": {FIRING: label}},
        "spec": {"signals": [each.to_json() for each in after]},
    }
    await connection.request(Call("PATCH", url, body, PatchType.MERGE))


def _status(error: Exception) -> HTTPStatus:
    """Return the HTTP status for an error: 503, which Alertmanager retries, or 403 if it lasts."""
    rejected = isinstance(error, ApiError) and not is_transient(error)
    return HTTPStatus.FORBIDDEN if rejected else HTTPStatus.SERVICE_UNAVAILABLE


@dataclass(frozen=True)
class FiringIncident:
    """An incident whose alerts fire, as far as we know at the time ``now``."""

    incident: Incident
    reported: datetime | None
    """The value of the label; None if it is that of version 0.1.0."""
    now: datetime

    @property
    def forgotten(self) -> bool:
        """Whether the incident's alerts were reported so long ago that they must have ended."""
        return self.reported is not None and self.now - self.reported > _FORGOTTEN

    @property
    def until(self) -> datetime | None:
        """The time after which a new alert starts another incident; None if this one goes on."""
        status = self.incident.status
        over = self.forgotten or status.phase is IncidentPhase.CLOSED
        return status.resolved_at or (self.reported if over else None)

    def label(self, signals: Iterable[Signal], *, reported: bool) -> str | None:
        """Return the new value of the label; None if the alerts have ended.

        ``reported`` is whether the message contains some of them.
        """
        if all(each.ends_at for each in signals) or (self.forgotten and not reported):
            return None
        if self.reported and not (reported and self.now - self.reported > _RENEWED):
            return label_at(self.reported)
        return label_at(self.now)


def divided(
    alerts: Sequence[Signal], incidents: Sequence[FiringIncident]
) -> tuple[list[list[Signal]], list[Signal]]:
    """Return the alerts that belong to each of the incidents, and those that belong to none."""
    known = defaultdict(list)
    for number, each in enumerate(incidents):
        for signal in each.incident.spec.signals:
            known[_labels(signal)].append((number, signal))
    shares: list[list[Signal]] = [[] for _ in incidents]
    others = []
    for alert in alerts:
        for number, signal in known[_labels(alert)]:
            if _overlap(signal, alert, incidents[number].until):
                shares[number].append(alert)
                break
        else:
            others.append(alert)
    ends = [each.until or _NEVER for each in incidents]
    related = [number for number, share in enumerate(shares) if share]
    if related:  # Of these, the latest one takes other alerts of the message.
        taking = max(related, key=ends.__getitem__)
        shares[taking] += [each for each in others if _began(each, by=ends[taking])]
        others = [each for each in others if not _began(each, by=ends[taking])]
    return shares, others


def updated(recorded: Iterable[Signal], reported: Iterable[Signal]) -> tuple[Signal, ...]:
    """Add new alerts to the signals of an incident, and the ends of those that it has.

    The first signal stays, because it identifies the problem. Of the others, those that have ended
    come last, and are dropped if there are too many.
    """
    signals: defaultdict[object, list[Signal]] = defaultdict(list)
    for each in recorded:
        signals[_labels(each)].append(each)
    for each in reported:
        same = signals[_labels(each)]
        number = next((n for n, known in enumerate(same) if _overlap(known, each)), None)
        if number is None:
            same.append(each)
        elif same[number].ends_at is None:
            same[number] = same[number].model_copy(update={"ends_at": each.ends_at})
    first, *others = (*alerts for alerts in signals.values())
    others.sort(key=lambda signal: signal.ends_at is not None)
    kept = (first, *others[: _MAX_SIGNALS - 1])
    return tuple(each.model_copy(update={"summary": public(each.summary)}) for each in kept)


def _labels(alert: Signal) -> object:
    return frozenset(alert.labels.items())


def _overlap(known: Signal, alert: Signal, until: datetime | None = None) -> bool:
    """Whether two alerts with the same labels are one. Only the end of one counts after ``until``.

    Grafana reports an end with the same time as start.
    """
    by = known.ends_at or (until if alert.ends_at is None else None)
    ended_before = known.starts_at and alert.ends_at and alert.ends_at < known.starts_at
    return not ended_before and _began(alert, by=by)


def _began(alert: Signal, by: datetime | None) -> bool:
    return by is None or alert.starts_at is None or alert.starts_at <= by
