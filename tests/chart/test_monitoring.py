"""The sample alerts and dashboard, on the operator's metrics in a real Prometheus."""

import json
import re
import subprocess
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import httpx
import pytest
import yaml

from countersign.telemetry.metrics import PrometheusMeter, RelayMeter
from devcluster import Cluster
from devcluster.programs.builder import build
from devcluster.programs.pins import PROMETHEUS_BUNDLE
from devcluster.system.ports import free_port
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.policies import delete_policies
from tests.support.cluster.team import Team
from tests.support.eventually import answers, eventually
from tests.support.objects.manifests import MANIFESTS, documents
from tests.support.objects.workloads import workload
from tests.support.services.http_receivers import Hook

JsonObject = dict[str, Any]
[MONITOR, RULES] = documents(MANIFESTS / "samples" / "prometheus.yaml")
ALERTS = {rule["alert"]: rule["expr"] for rule in RULES["spec"]["groups"][0]["rules"]}
DASHBOARD = json.loads((MANIFESTS / "samples" / "grafana-dashboard.json").read_text())
PANELS = {
    f"{panel['title']} {target['refId']}": target["expr"]
    for panel in DASHBOARD["panels"]
    for target in panel["targets"]
}
TESTS = Path(__file__).with_name("alerts.yaml")
QUIET = {"Failed attempts in the last hour A", "Failed attempts in the last hour B"}
"""They have no data as long as nothing has failed."""


@pytest.fixture
def rules(tmp_path: Path) -> Path:
    """The rules as a file for Prometheus, as the sample describes."""
    file = tmp_path / "rules.yaml"
    file.write_text(yaml.safe_dump(RULES["spec"]))
    return file


def test_every_alert_fires_when_it_should(rules: Path) -> None:
    tests = rules.with_name("alerts.yaml")
    tests.write_text(TESTS.read_text())
    command = [build(PROMETHEUS_BUNDLE) / "promtool", "test", "rules", tests]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    fired = {
        rule["alertname"]
        for test in yaml.safe_load(TESTS.read_text())["tests"]
        for rule in test["alert_rule_test"]
        if rule.get("exp_alerts")
    }
    assert fired == set(ALERTS)


def test_the_queries_name_only_metrics_and_labels_that_the_operator_has() -> None:
    names = {
        f"{each.name}{end}"
        for each in (*PrometheusMeter().registry.collect(), *RelayMeter().registry.collect())
        for end in ("", "_total", "_count", "_bucket")
    }
    used = re.findall(r"countersign_\w+", " ".join([*ALERTS.values(), *PANELS.values()]))
    assert set(used) <= names


@pytest.fixture
def prometheus(cluster: Cluster, rules: Path, tmp_path: Path) -> Iterator[str]:
    """The URL of a Prometheus that reads a leader, which has done something, and a standby."""
    with cluster.operators_stopped(), Hook() as hook:  # Otherwise, neither would lead.
        hook.answer = 410  # Permanently gone, so messages are dropped.
        operator = cluster.start_operator(env=hook.environment(tmp_path))
        standby = cluster.start_operator(name="standby")
        targets = [f"127.0.0.1:{each.probe_port}" for each in (operator, standby)]
        [endpoint] = MONITOR["spec"]["endpoints"]
        port = free_port()
        config = {
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "rule_files": [str(rules)],
            "scrape_configs": [
                {
                    "job_name": "countersign",
                    # The Prometheus Operator gives each target the namespace of its pod.
                    "static_configs": [
                        {"targets": targets, "labels": {"namespace": "countersign-system"}}
                    ],
                    "honor_labels": endpoint.get("honorLabels", False),
                }
            ],
        }
        file = tmp_path / "prometheus.yaml"
        file.write_text(yaml.safe_dump(config))
        command = [
            build(PROMETHEUS_BUNDLE) / "prometheus",
            f"--config.file={file}",
            f"--storage.tsdb.path={tmp_path / 'data'}",
            f"--web.listen-address=127.0.0.1:{port}",
        ]
        process = cluster.process("prometheus", command, env={})
        process.start()
        url = f"http://127.0.0.1:{port}"
        eventually(lambda: answers(f"{url}/-/ready"), what="Prometheus to be ready")
        team = Team.new(cluster)
        team.deploy(replicas=1)
        team.settled()
        team.executed("restart-web", action="kubectl rollout restart deployment/web")
        yield url
        process.terminate(grace=5.0)
        standby.terminate()
        operator.terminate()


def query_result(prometheus: str, query: str) -> list[JsonObject]:
    answer = httpx.get(f"{prometheus}/api/v1/query", params={"query": query}, trust_env=False)
    found = answer.json()
    assert found["status"] == "success", found
    return list(found["data"]["result"])


@pytest.mark.extended
def test_every_query_has_an_answer_from_the_metrics_of_a_running_operator(prometheus: str) -> None:
    ask = partial(query_result, prometheus)
    for title, query in PANELS.items():
        if title in QUIET:
            ask(query)
        else:
            eventually(lambda query=query: ask(query), what=f"data for {title}: {query}")
    eventually(lambda: ask("ALERTS{alertname='CountersignMessageLost'}"), what="the alert")
    eventually(lambda: ask("ALERTS{alertname='CountersignChannelFails'}"), what="the other alert")
    eventually(lambda: ask("countersign_stored_requests >= 0"), what="the number of requests")
    assert ask("ALERTS{alertname='CountersignRelayDown'}") == []
    assert ask("ALERTS{alertname='CountersignDown'}") == []
    answer = httpx.get(f"{prometheus}/api/v1/rules", trust_env=False).json()
    [group] = answer["data"]["groups"]
    assert {rule["name"]: rule["health"] for rule in group["rules"]} == dict.fromkeys(ALERTS, "ok")


@pytest.mark.extended
def test_the_leader_reports_unanswered_requests_and_overdue_reviews_until_they_are_answered(
    prometheus: str, cluster: Cluster
) -> None:
    ask, team = partial(query_result, prometheus), Team.new(cluster, "all")
    night = OnCall.of(team)
    night.allow(reviewWithin="1s")
    team.settled()
    stuck = workload("Deployment", "stuck")
    stuck["spec"]["template"]["spec"]["nodeSelector"] = {"no": "node"}
    team.create(stuck)
    eventually(
        lambda: [pod for pod in team.every("Pod", "app=stuck") if pod["status"].get("conditions")],
        what="the scheduler to find no node",
    )
    restart = "kubectl rollout restart deployment/"
    waiting = {
        "CountersignRepairWaits": night.propose("repair", action=f"{restart}stuck"),
        "CountersignRequestWaits": night.propose("routine", action=f"{restart}web"),
    }
    for alert, status in waiting.items():
        # alerts.yaml tests the thresholds, which would take half an hour here.
        query = f"{ALERTS[alert].rpartition('>')[0]} > 0"
        [found] = eventually(partial(ask, query), what=f"the series of {alert}")
        assert found["metric"] == {"namespace": team.namespace, "risk": status["riskLevel"]}
        assert ask(ALERTS[alert]) == []
    [leader] = ask("countersign_leading == 1")
    eventually(lambda: ask("countersign_leading == 0"), what="the standby")
    waits = ask("countersign_approval_wait_seconds")
    assert [each["metric"]["instance"] for each in waits] == [leader["metric"]["instance"]] * 2

    team.delete("ApprovalRequest", "repair")
    night.sign("routine").accepted()
    eventually(lambda: not ask("countersign_approval_wait_seconds"), what="the waits to end")
    overdue = "ALERTS{alertname='CountersignReviewOverdue', alertstate='firing'}"
    [alert] = eventually(partial(ask, overdue), what="the alert for the review")
    assert alert["metric"]["namespace"] == team.namespace

    review = {"spec": {"review": {"reviewer": "alice", "verdict": "Accept"}}}
    team.by("alice").merge("ApprovalRequest", team.namespace, "routine", review).accepted()
    eventually(lambda: not ask("countersign_overdue_reviews"), what="the review to be counted")
    delete_policies(team)
