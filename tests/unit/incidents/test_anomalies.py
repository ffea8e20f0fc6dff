"""What makes two incidents the same anomaly."""

import re
from typing import Any

from countersign.api.incident import IncidentSpec, Signal
from countersign.incidents.anomalies import alert_of, anomaly_key, identifying_labels
from tests.support.for_each import for_each
from tests.support.objects.builders import LABELS


def spec(*labels: dict[str, str], **fields: Any) -> IncidentSpec:
    return IncidentSpec(signals=tuple(Signal(labels=each) for each in labels), **fields)


def key(**changed: str) -> str:
    return anomaly_key(spec(LABELS | changed))


def test_the_key_is_the_alerts_name_and_twelve_hexadecimal_digits() -> None:
    assert re.fullmatch(r"KubePodCrashLooping/[0-9a-f]{12}", key())


@for_each(
    "name",
    [
        "pod", "pod_name", "podName", "exported_pod", "instance", "exported_instance", "uid",
        "pod_uid", "container_id", "ip", "pod_ip", "host_ip", "endpoint", "replicaset", "replica",
        "pod_template_hash", "pod-template-hash", "controller-revision-hash",
        "label_pod_template_hash", "statefulset.kubernetes.io/pod-name", "prometheus_replica",
        "severity",
    ],
)  # fmt: skip
def test_the_same_alert_on_another_pod_has_the_same_key(name: str) -> None:
    assert key(**{name: "one"}) == key(**{name: "another"})


@for_each(
    "name", ["alertname", "namespace", "container", "deployment", "service", "mountpoint", "queue"]
)
def test_another_alert_has_another_key(name: str) -> None:
    assert key(**{name: "one"}) != key(**{name: "another"})


def test_a_node_identifies_an_alert_unless_it_is_about_a_pod() -> None:
    on_a = spec({"alertname": "NodeNotReady", "node": "a"})
    on_b = spec({"alertname": "NodeNotReady", "node": "b"})
    assert anomaly_key(on_a) != anomaly_key(on_b)
    assert key(node="a") == key(node="b")


def test_all_jobs_of_a_cron_job_have_the_same_key() -> None:
    first, second, other = (
        anomaly_key(spec({"alertname": "KubeJobFailed", "job_name": name}))
        for name in ("backup-29412345", "backup-29413785", "report-29413785")
    )
    assert first == second != other


def test_only_the_first_signal_counts_and_the_order_of_labels_does_not() -> None:
    turned = dict(reversed(LABELS.items()))
    assert anomaly_key(spec(turned, {"alertname": "Other"})) == key()


def test_an_alert_without_a_name_is_unknown() -> None:
    assert alert_of(spec()) == alert_of(spec({"alertname": "\x1b\u202e"})) == ""
    assert anomaly_key(spec({"namespace": "shop"})).startswith("unknown/")


def test_without_labels_category_and_services_tell_incidents_apart() -> None:
    keys = {
        anomaly_key(spec(alert_category=category, affected_services=services))
        for category, services in (("dns", ("a", "b")), ("dns", ("b", "a")), ("disk", ("a", "b")))
    }
    assert len(keys) == 2


def test_hostile_labels_are_cut_and_cleaned() -> None:
    hostile = {"alertname": "\x1b[2J" + "A" * 900, "na\u202eme\x07": "a\nb\x1b[31m" + "x" * 2000}
    assert len(anomaly_key(spec(hostile))) <= 128
    assert anomaly_key(spec(hostile)).isprintable()
    labels = identifying_labels(Signal(labels=hostile))
    assert all(part.isprintable() for pair in labels.items() for part in pair)
    assert max(map(len, labels.values())) <= 1024
