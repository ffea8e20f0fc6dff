"""Recognizes recurring anomalies by the labels of their alerts."""

import re
from typing import Any

from countersign.api.incident import MAX_LABELS, IncidentSpec, Signal
from countersign.operations.model.change import digest_of
from countersign.text.untrusted import clip, one_line

_KEY_DIGITS = 12
_ALERT_LIMIT = 96
_LABEL_NAME_LIMIT = 128
_LABEL_LIMIT = 1024
VOLATILE_LABELS = frozenset(
    {
        # Which replica was affected.
        "pod", "pod_name", "replica", "replicaset", "replica_set", "ordinal", "revision",
        "pod_template_hash", "controller_revision_hash", "pod_template_generation",
        "pod_index", "pod_name_index", "job_completion_index",
        # Identifiers of containers, machines and networks.
        "uid", "id", "container_id", "image_id", "sandbox_id", "hostname", "host_id", "machine_id",
        "system_uuid", "boot_id", "address", "internal_ip", "external_ip", "ip",
        # The monitoring itself.
        "instance", "endpoint", "prometheus", "prometheus_replica", "monitor", "receiver",
        "fingerprint", "trace_id", "span_id", "request_id",
        # The severity of this occurrence.
        "severity", "value",
    }
)  # fmt: skip
"""Labels that differ between occurrences of the same anomaly, as returned by ``_canonical``."""
_VOLATILE_ENDINGS = ("_uid", "_ip", "_hash")
_PREFIXES = ("exported_", "kubernetes_io_", "kubernetes_", "k8s_", "label_")
_POD = frozenset({"pod", "pod_name"})
_NODE = frozenset({"node", "nodename", "node_name", "host"})
"""Volatile for alerts about a pod, which can run anywhere. Otherwise the node is the problem."""
_CRON_JOB_TIME = re.compile(r"-[0-9]{8,}$")
"""The end of a Job's name, if a CronJob has created it."""


def alert_of(spec: IncidentSpec) -> str:
    """Return the label ``alertname`` of the first signal, or an empty text."""
    labels = spec.signals[0].labels if spec.signals else {}
    return clip(labels.get("alertname", ""), _LABEL_LIMIT)


def identifying_labels(signal: Signal) -> dict[str, str]:
    """Return the labels that are the same for all occurrences of an anomaly."""
    names = {name: _canonical(name) for name in signal.labels}
    of_pod = not _POD.isdisjoint(names.values())
    labels: dict[str, str] = {}
    for name, canonical in names.items():
        volatile = canonical in VOLATILE_LABELS or canonical.endswith(_VOLATILE_ENDINGS)
        if volatile or (of_pod and canonical in _NODE):
            continue
        value = clip(signal.labels[name], _LABEL_LIMIT)
        if canonical == "job_name":
            value = _CRON_JOB_TIME.sub("", value)
        if shown := clip(name, _LABEL_NAME_LIMIT):
            labels[shown] = value
    return dict(sorted(labels.items())[:MAX_LABELS])


def anomaly_key(spec: IncidentSpec) -> str:
    """Return ``<alertname>/<12 hex digits>``, which is the same for all occurrences of an anomaly.

    The digits are a hash of the labels, or without labels of category and affected services.
    """
    labels = identifying_labels(spec.signals[0]) if spec.signals else {}
    identity: object = labels or {
        "category": one_line(spec.alert_category or ""),
        "services": sorted({one_line(each) for each in spec.affected_services}),
    }
    alert = clip(alert_of(spec), _ALERT_LIMIT) or "unknown"
    return f"{alert}/{fingerprint(identity, _KEY_DIGITS)}"


def fingerprint(value: Any, length: int) -> str:
    """Return the first ``length`` hex digits of the SHA-256 of a JSON value."""
    return digest_of(value).removeprefix("sha256:")[:length]


def _canonical(name: str) -> str:
    """Unify spellings: ``statefulset.kubernetes.io/pod-name`` and ``podName`` are ``pod_name``."""
    last = one_line(name).rpartition("/")[2]
    spaced = re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", last)
    canonical = re.sub(r"[^a-z0-9]+", "_", spaced.lower()).strip("_")
    for prefix in _PREFIXES:
        canonical = canonical.removeprefix(prefix)
    return canonical
