"""Checks on metrics with a real Prometheus, which requires TLS and a password."""

import json
import ssl
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from math import inf
from pathlib import Path
from typing import Any

import httpx
import pytest
import yaml
from prometheus_client import CollectorRegistry, Gauge, start_http_server

from countersign.network.prometheus import Prometheus, QueryError
from countersign.policy.requirements.checks import filled
from countersign.settings import Settings
from devcluster import Cluster
from devcluster.programs.builder import build
from devcluster.programs.pins import PROMETHEUS_BUNDLE
from devcluster.system.ports import free_port
from tests.support.cluster.own_operators import kill
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import TERMINAL, JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.services.helm import RELEASE, Helm
from tests.support.services.old_authority import old_authority

USER, PASSWORD = "countersign", "s3cr3t"
HASH = "$2b$04$abcdefghijklmnopqrstuu35fBIWlNgF8BcAW/t2cO158N8svSFHy"
"""The password, in bcrypt."""
ERRORS = {
    "name": "errors",
    "query": 'errors{namespace="$(namespace)", app="$(name)"}',
    "atMost": 0.01,
    "initialDelay": "0s",
    "duration": "2s",
    "interval": "1s",
}


@dataclass(frozen=True)
class Monitoring:
    """A Prometheus that scrapes one gauge."""

    url: str
    ca: Path
    gauge: Gauge

    @property
    def environment(self) -> dict[str, str]:
        values = {"URL": self.url, "USERNAME": USER, "PASSWORD": PASSWORD, "CA_FILE": str(self.ca)}
        return {f"COUNTERSIGN_PROMETHEUS_{name}": value for name, value in values.items()}

    def has(self, query: str) -> bool:
        try:
            answer = httpx.get(
                f"{self.url}/api/v1/query",
                params={"query": query},
                auth=(USER, PASSWORD),
                verify=self._trust(),
                trust_env=False,
            )
        except httpx.TransportError:
            return False
        return answer.is_success and bool(answer.json()["data"]["result"])

    def _trust(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(self.ca)
        return context

    def report(self, namespace: str, values: dict[str, float], *, lasting: str = "1s") -> None:
        """Set the gauge of each app, and wait until Prometheus has seen only that for a while."""
        for app, value in values.items():
            self.gauge.labels(namespace, app).set(value)
        for app, value in values.items():
            series = f"errors{{namespace={json.dumps(namespace)}, app={json.dumps(app)}}}"
            query = f"count({series} == {value}) and count({series} offset {lasting} == {value})"
            eventually(lambda query=query: self.has(query), what=query)


@pytest.fixture(scope="module")
def monitoring(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Monitoring]:
    folder, registry, port = tmp_path_factory.mktemp("checks"), CollectorRegistry(), free_port()
    gauge = Gauge("errors", "The error rate.", ("namespace", "app"), registry=registry)
    exporter, thread = start_http_server(0, "127.0.0.1", registry)
    ca, _ = old_authority(folder)
    pem = str(folder / "server.pem")
    job = {
        "job_name": "app",
        "static_configs": [{"targets": [f"127.0.0.1:{exporter.server_port}"]}],
    }
    files = {
        "config": {"global": {"scrape_interval": "250ms"}, "scrape_configs": [job]},
        "web.config": {
            "tls_server_config": {"cert_file": pem, "key_file": pem},
            "basic_auth_users": {USER: HASH},
        },
    }
    for name, content in files.items():
        (folder / name).write_text(yaml.safe_dump(content))
    command = [
        build(PROMETHEUS_BUNDLE) / "prometheus",
        *(f"--{name}.file={folder / name}" for name in files),
        f"--storage.tsdb.path={folder / 'data'}",
        f"--web.listen-address=127.0.0.1:{port}",
    ]
    process = cluster.process("prometheus-for-checks", command, env={})
    process.start()
    yield Monitoring(f"https://127.0.0.1:{port}", ca, gauge)
    process.terminate(grace=5.0)
    exporter.shutdown()
    exporter.server_close()
    thread.join()


async def test_queries_need_the_settings_and_names_stay_text(monitoring: Monitoring) -> None:
    names = ["a.b", "a-b", ".*", 'a"} or errors{app="a-b', "a'\\", "a\nb", "名 $(namespace)"]
    monitoring.report("names", {name: number for number, name in enumerate(names)})
    prometheus, now = (
        Prometheus(monitoring.url, USER, PASSWORD, None, monitoring.ca),
        datetime.now(UTC),
    )
    async with prometheus.connected() as query:
        for template in ('errors{app="$(name)"}', "errors{app=~'$(name)'}"):
            found = [await query(filled(template, {"name": each}), now) for each in names]
            assert [[*series.values()] for series in found] == [
                [number] for number in range(len(names))
            ]
        assert [await query(each, now) for each in ("1/0", "nothing")] == [{frozenset(): inf}, {}]
        for wrong, message in {"sum(": "rejected", "up[1m]": "not a", '"1"': "not a"}.items():
            with pytest.raises(QueryError, match=message):
                await query(wrong, now)
    for change, message in (({"password": "x"}, "401"), ({"ca_file": None}, "not trusted")):
        async with replace(prometheus, **change).connected() as query:
            with pytest.raises(QueryError, match=message):
                await query("1", now)


def start(team: Team, app: str, **check: Any) -> None:
    """Approve a request that scales an app from 1 to 2, under a policy with a check."""
    team.deploy(app, replicas=1)
    require = {"rollbackOnFailure": True, "observeFor": "0s", "checks": [ERRORS | check]}
    name = apply_policy(team, app, match={"targetNames": [app]}, **require)
    assert team.get("ApprovalPolicy", name)["status"]["safeguards"] == "rollback; checks errors"
    team.propose(app, action=f"kubectl scale deployment/{app} --replicas=2")
    assert team.planned(app)["plan"]["summary"].endswith("; checks metrics (errors)")
    team.approve(app)


def outcome(team: Team, app: str) -> tuple[str, str, str | None, int]:
    """The reason of ``Verified``, the state and the value of the check, and the replicas."""
    status = team.ended(app)
    [check] = status["progress"]["checks"]
    replicas = team.get("Deployment", app)["spec"]["replicas"]
    return condition(status, "Verified")["reason"], check["state"], check.get("value"), replicas


def is_measuring(status: JsonObject) -> bool:
    assert status["phase"] not in TERMINAL, status["message"]
    return any(each.get("passed") for each in status.get("progress", {}).get("checks", ()))


@pytest.mark.extended
def test_checks_decide_the_outcome_also_across_a_crash(
    cluster: Cluster, monitoring: Monitoring
) -> None:
    first = cluster.start_operator(name="first", env=monitoring.environment)
    team = Team.new(cluster)
    monitoring.report(team.namespace, {"good": 0.002, "bad": 0.5, "steady": 0.01, "spike": 0})
    for app in ("good", "bad", "silent"):
        start(team, app)
    start(team, "idle", query=f"0 * {ERRORS['query'].replace('$(name)', 'good')} / 0")
    assert outcome(team, "good") == ("Done", "Passed", "0.002", 2)
    # It was as bad before, so it stays. The spike below is rolled back.
    assert outcome(team, "bad") == ("CheckFailed", "Failed", "0.5", 2)
    for app, problem in (("silent", "no data"), ("idle", "NaN")):
        assert outcome(team, app) == ("OutcomeUnknown", "Unknown", None, 2)
        assert problem in team.ended(app)["message"]

    start(team, "steady", duration="10s")
    start(team, "spike", duration="10m")
    team.when("spike", is_measuring)
    kill(cluster, first)
    # Only Prometheus sees this: the value is good again before the next operator starts.
    monitoring.report(team.namespace, {"spike": 0.7}, lasting="2s")
    monitoring.report(team.namespace, {"spike": 0})
    second = cluster.start_operator(name="second", env=monitoring.environment)
    assert outcome(team, "spike") == ("CheckFailed", "Failed", "0.7", 1)
    assert outcome(team, "steady") == ("Done", "Passed", "0.01", 2)
    assert team.ended("steady")["progress"]["checks"][0]["passed"] == 11
    second.terminate()
    written = json.dumps(team.requests()) + first.log_path.read_text() + second.log_path.read_text()
    assert PASSWORD not in written


def test_a_repair_that_falls_short_stays_unless_another_series_gets_worse(
    cluster: Cluster, monitoring: Monitoring
) -> None:
    operator, team = cluster.start_operator(env=monitoring.environment), Team.new(cluster)
    apps, delayed = ("short", "mixed"), {"initialDelay": "15s"}
    monitoring.report(team.namespace, {"short": 1, "mixed": 1, "mixed-other": 0})
    start(team, "short", **delayed)
    start(team, "mixed", query='errors{namespace="$(namespace)", app=~"$(name).*"}', **delayed)
    for app in apps:
        team.when(app, lambda status: status.get("progress", {}).get("observedSince"))
    monitoring.report(team.namespace, {"short": 0.03, "mixed": 0, "mixed-other": 0.03})
    assert outcome(team, "short") == ("CheckFailed", "Failed", "0.03", 2)
    assert outcome(team, "mixed") == ("CheckFailed", "Failed", "0.03", 1)
    status = team.ended("short")
    assert (status["outcome"]["health"], status["outcome"]["change"]) == ("Failing", "Applied")
    assert "failed before too (1 then, 0.03 now), so the change was kept" in status["message"]
    operator.terminate()


def test_the_chart_passes_the_address_the_credentials_and_the_ca(tmp_path: Path) -> None:
    helm = Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})

    def pod(**checks: str) -> tuple[JsonObject, JsonObject]:
        [found] = (
            each
            for each in helm.template(values={"checks": checks})
            if each["kind"] == "Deployment"
        )
        spec, prefix = found["spec"]["template"]["spec"], "COUNTERSIGN_"
        variables = (each for each in spec["containers"][0]["env"] if "PROMETHEUS" in each["name"])
        env = {
            each["name"].removeprefix(prefix).lower(): each.get("value") or each["valueFrom"]
            for each in variables
        }
        assert env.keys() <= Settings.model_fields.keys()
        return spec, env

    _, env = pod(prometheusUrl="https://127.0.0.1/metrics", basicAuthSecret="login")
    assert env == {
        "prometheus_url": "https://127.0.0.1/metrics",
        "prometheus_username": {"secretKeyRef": {"name": "login", "key": "username"}},
        "prometheus_password": {"secretKeyRef": {"name": "login", "key": "password"}},
    }
    spec, env = pod(bearerTokenSecret="login", caConfigMap="trust")
    [mount], [volume] = spec["containers"][0]["volumeMounts"], spec["volumes"]
    sources = [*source.values() for source in volume["projected"]["sources"]]
    files = {each["name"]: f"{mount['mountPath']}/{each['items'][0]['path']}" for each in sources}
    assert mount["name"] == volume["name"]
    assert env == {"prometheus_token_file": files["login"], "prometheus_ca_file": files["trust"]}
    both = {"checks": {"basicAuthSecret": "a", "bearerTokenSecret": "b"}}
    assert "not both" in helm.run("template", *RELEASE, values=both, check=False).stderr
