"""The page that Prometheus reads."""

import re

from prometheus_client.parser import text_string_to_metric_families

from countersign.client.installation.storage import TOO_MANY_BYTES
from countersign.telemetry.metrics import PrometheusMeter, RelayMeter
from tests.support.for_each import for_each
from tests.support.objects.manifests import MANIFESTS, documents

METRIC = re.compile(r"countersign_\w+")


def samples(meter: PrometheusMeter) -> dict[str, float]:
    """Every sample of the page, as ``name{label=value}``."""
    return {
        sample.name
        + ("{" + ",".join(f"{k}={v}" for k, v in sorted(sample.labels.items())) + "}")
        * bool(sample.labels): sample.value
        for family in text_string_to_metric_families(meter.page().decode())
        for sample in family.samples
    }


def test_everything_that_is_counted_is_on_the_metrics_page() -> None:
    meter = PrometheusMeter()
    meter.decided("approved")
    meter.decided("approved")
    meter.retried("Scale")
    meter.failed_task("event")
    meter.notified("sre", "dead")
    meter.finished("Scale", "Succeeded", 0.7)
    meter.ended_with("Succeeded", "Failing")
    meter.ended_with("Failed", None)
    meter.leads(True)
    meter.measure(
        pending=lambda: 3, oldest_pending=lambda: 90, suspending=lambda: 1, invalid=lambda: 0
    )
    page = samples(meter)
    assert page["countersign_decisions_total{decision=approved}"] == 2
    assert page["countersign_retries_total{operation=Scale}"] == 1
    assert page["countersign_failed_effects_total{effect=event}"] == 1
    assert page["countersign_notifications_total{channel=sre,result=dead}"] == 1
    assert page["countersign_execution_seconds_sum{operation=Scale,phase=Succeeded}"] == 0.7
    assert page["countersign_execution_seconds_bucket{le=0.5,operation=Scale,phase=Succeeded}"] == 0
    assert page["countersign_execution_seconds_bucket{le=1.0,operation=Scale,phase=Succeeded}"] == 1
    assert page["countersign_outcomes_total{health=Failing,phase=Succeeded}"] == 1
    assert page["countersign_outcomes_total{health=None,phase=Failed}"] == 1
    assert page["countersign_leading"] == 1
    assert page["countersign_pending_requests"] == 3
    assert page["countersign_oldest_pending_seconds"] == 90
    assert page["countersign_blocking_policies{reason=Suspended}"] == 1
    assert page["countersign_blocking_policies{reason=PolicyInvalid}"] == 0


def test_the_leader_metric_shows_a_lost_lease() -> None:
    meter = PrometheusMeter()
    assert samples(meter)["countersign_leading"] == 0
    meter.leads(True)
    meter.leads(False)
    assert samples(meter)["countersign_leading"] == 0


@for_each(
    "metric",
    [
        *("decisions", "execution_seconds", "retries", "failed_effects", "notifications"),
        *("leading", "pending_requests", "oldest_pending_seconds", "blocking_policies"),
    ],
)
def test_every_metric_is_explained_from_the_start(metric: str) -> None:
    assert re.search(
        rf"^# HELP countersign_{metric}(_total)? \S.*\.$",
        PrometheusMeter().page().decode(),
        re.MULTILINE,
    )


def test_the_sample_alerts_use_metrics_that_exist() -> None:
    *_, rules = documents(MANIFESTS / "samples" / "prometheus.yaml")
    [group] = rules["spec"]["groups"]
    used = {*METRIC.findall(rule["expr"]) for rule in group["rules"]}
    families = (*PrometheusMeter().registry.collect(), *RelayMeter().registry.collect())
    known = {f"{each.name}_total" if each.type == "counter" else each.name for each in families}
    assert used
    assert used <= known


def test_two_meters_share_nothing() -> None:
    first, second = PrometheusMeter(), PrometheusMeter()
    first.decided("approved")
    assert "countersign_decisions_total{decision=approved}" not in samples(second)


def test_every_sample_alert_keeps_clusters_apart_and_shares_its_limit_with_status() -> None:
    *_, rules = documents(MANIFESTS / "samples" / "prometheus.yaml")
    alerts = {rule["alert"]: rule["expr"] for rule in rules["spec"]["groups"][0]["rules"]}
    assert [name for name, query in alerts.items() if "by (cluster" not in query] == []
    assert f"_bytes > {TOO_MANY_BYTES >> 20} * 1024 * 1024)" in alerts["CountersignManyRequests"]
