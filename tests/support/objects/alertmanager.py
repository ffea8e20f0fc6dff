"""A message that Alertmanager 0.31.1 has sent."""

from typing import Any

LABELS = {
    "alertname": "KubePodCrashLooping",
    "container": "web",
    "namespace": "shop",
    "pod": "web-1",
    "severity": "warning",
}
ANNOTATIONS = {
    "description": 'Pod shop/web-1 (web) is in waiting state (reason: "CrashLoopBackOff").',
    "summary": "Pod is crash looping.",
}
ALERT: dict[str, Any] = {
    "status": "firing",
    "labels": LABELS,
    "annotations": ANNOTATIONS,
    "startsAt": "2026-11-28T09:14:00Z",
    "endsAt": "0001-01-01T00:00:00Z",
    "generatorURL": "http://prometheus.example/graph?g0.expr=x",
    "fingerprint": "981ccf8442627b49",
}
MESSAGE: dict[str, Any] = {
    "receiver": "countersign",
    "status": "firing",
    "alerts": [ALERT],
    "groupLabels": {"alertname": "KubePodCrashLooping", "namespace": "shop"},
    "commonLabels": LABELS,
    "commonAnnotations": ANNOTATIONS,
    "externalURL": "http://alertmanager.example",
    "version": "4",
    "groupKey": '{}:{alertname="KubePodCrashLooping", namespace="shop"}',
    "truncatedAlerts": 0,
}
