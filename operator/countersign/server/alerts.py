"""Reads the messages of Alertmanager and Grafana: the alerts in each namespace."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from countersign.api.incident import MAX_SERVICES, IncidentSpec, Signal
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, strings
from countersign.incidents.anomalies import fingerprint
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.models import format_time
from countersign.text.untrusted import clip

_DIGITS = 10
_MAX_ALERTS = 10_000
_NAMESPACE = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")

_OF_EXPORTER = frozenset({"container", "pod", "service", "endpoint", "instance", "job"})
"""Labels of the target that was scraped, unless the metric has the same ones."""
_OBJECTS = (
    "cronjob",
    "job_name",
    "horizontalpodautoscaler",
    "poddisruptionbudget",
    "replicaset",
    "replicationcontroller",
    "persistentvolumeclaim",
)
"""How kube-state-metrics names objects without containers."""

# With these limits, the API server accepts even the longest texts. Lengths are in characters.
_MAX_LABELS, _LABEL_NAME, _LABEL_VALUE = 32, 64, 256
_SUMMARY, _CATEGORY, _SERVICE = 1024, 128, 253


@dataclass(frozen=True)
class LabelNames:
    """Which labels of alerts determine what an incident contains."""

    namespace: str
    category: str
    services: Sequence[str]
    """The first one that an alert has names the service that it affects."""


@dataclass(frozen=True)
class Report:
    """The alerts of a message in one namespace, the earliest first."""

    namespace: str
    summary: str
    signals: Sequence[Signal]

    @property
    def firing(self) -> list[Signal]:
        """The alerts that fire."""
        return [each for each in self.signals if each.ends_at is None]

    @property
    def new_name(self) -> str:
        """The name of a new incident, which is the same if the message is sent again."""
        first = self.firing[0]
        return f"inc-{fingerprint([_start(first), first.labels], _DIGITS)}"

    def new_incident(self, names: LabelNames, signals: tuple[Signal, ...]) -> IncidentSpec:
        """Return an incident for the alerts that fire, of which ``signals`` are recorded."""
        first, firing = self.firing[0], self.firing
        services = dict.fromkeys(_affected(each.labels, names.services) for each in firing)
        return IncidentSpec(
            summary=public(self.summary) or signals[0].summary,
            signals=signals,
            alert_category=clip(first.labels.get(names.category, ""), _CATEGORY) or None,
            affected_services=[clip(each, _SERVICE) for each in services if each][:MAX_SERVICES],
        )


def read_message(body: bytes, names: LabelNames, default: str) -> list[Report]:
    """Return a report for each namespace, those with the earliest alerts first.

    Alerts without the name of a namespace belong to the ``default`` one. Raises ``ValueError``.
    """
    message = json.loads(body)
    if not isinstance(message, dict) or not isinstance(message.get("alerts"), list):
        raise ValueError("alerts is missing")  # noqa: TRY004 - invalid input
    found: dict[str, list[Signal]] = {}
    for alert in listed(message, "alerts")[:_MAX_ALERTS]:
        namespace = strings(alert, "labels").get(names.namespace, "")
        if not _NAMESPACE.fullmatch(namespace):
            namespace = default
        found.setdefault(namespace, []).append(_signal(alert))
    summary = _short(strings(message, "commonAnnotations").get("summary", ""), _SUMMARY)
    return [
        Report(namespace, summary, sorted(signals, key=_order))
        for namespace, signals in found.items()
    ]


def _signal(alert: JsonObject) -> Signal:
    labels, annotations = strings(alert, "labels"), strings(alert, "annotations")
    ended = alert.get("status") == "resolved"
    return Signal(
        labels={
            _short(name, _LABEL_NAME): _short(labels[name], _LABEL_VALUE)
            for name in sorted(labels)[:_MAX_LABELS]
        },
        summary=_short(_first(annotations, ("description", "summary")), _SUMMARY),
        starts_at=datetime.fromisoformat(str(alert.get("startsAt"))),
        ends_at=datetime.fromisoformat(str(alert.get("endsAt"))) if ended else None,
    )


def _start(signal: Signal) -> str:
    return format_time(signal.starts_at) if signal.starts_at else ""


def _order(signal: Signal) -> tuple[str, list[tuple[str, str]]]:
    return _start(signal), sorted(signal.labels.items())


def _affected(labels: Mapping[str, str], names: Sequence[str]) -> str:
    """Return the name of the affected service, and not of the exporter that reports it."""
    if about := _first(labels, _OBJECTS) or _machine(labels):
        labels = {name: labels[name] for name in labels.keys() - _OF_EXPORTER}
    return _first(labels, names) or about


def _machine(labels: Mapping[str, str]) -> str:
    """Return the name of a machine, if node-exporter or kube-state-metrics reports one."""
    if "node-exporter" in labels.get("job", ""):
        return _first(labels, ("node", "nodename", "instance"))
    # Alerts about containers have that container's name instead, and can also have a node.
    exporter = re.search("kube-state-metrics|kube-rbac-proxy", labels.get("container", ""))
    return labels.get("node", "") if exporter else ""


def _first(texts: Mapping[str, str], names: Iterable[str]) -> str:
    """The first text that is there and not empty."""
    return next(filter(None, map(texts.get, names)), "")


def public(summary: str) -> str:
    """A summary as anyone who can read incidents may see it."""
    return clip(without_secrets(summary), _SUMMARY)


def _short(text: str, limit: int) -> str:
    """An untrusted text in one line. It is truncated first, so that long ones are not slow."""
    return clip(text[: limit + 1], limit)
