"""Which incident an alert belongs to.

Alerts that are reported together are one incident in each namespace, for as long as messages have
an alert in common. Only alerts that begin after a repair are a new incident.

As in Alertmanager, alerts with the same labels are the same one if their times overlap. The key of
their group cannot identify them: it contains the matchers of the route.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import chain

from countersign.api.incident import Incident, IncidentPhase, Signal
from countersign.incidents.firing_label import label_at
from countersign.server.alerts import public

_RENEWED = timedelta(hours=1)
"""How old the value can become. Alertmanager repeats alerts, by default every 4 hours."""
_FORGOTTEN = timedelta(days=3)
"""When alerts that are not repeated must have ended. Silenced alerts report no end."""
_NEVER = datetime.max.replace(tzinfo=UTC)
_MAX_SIGNALS = 16


@dataclass(frozen=True)
class FiringIncident:
    """An incident whose alerts fire, as far as we know at the time ``now``."""

    incident: Incident
    reported: datetime | None
    """The value of the label; None if it is that of version 0.1.0."""
    now: datetime

    @property
    def forgotten(self) -> bool:
        """Whether its alerts must have ended."""
        return self.reported is not None and self.now - self.reported > _FORGOTTEN

    @property
    def until(self) -> datetime | None:
        """Alerts that began later are a new incident."""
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
    first, *others = chain.from_iterable(signals.values())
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
