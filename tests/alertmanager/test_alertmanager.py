"""A real Alertmanager, configured as in docs/guides/incidents.md."""

import re
import textwrap
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest
import yaml

from devcluster import Cluster
from devcluster.programs.builder import build
from devcluster.programs.pins import ALERTMANAGER_BUNDLE
from devcluster.system.ports import free_port
from tests.support.cluster.responders import approve_playbook, create_responder, opened
from tests.support.cluster.server_clients import create_account, grant, token
from tests.support.cluster.server_process import start_server
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

REPORTER = "countersign-incident-reporter"
DOCUMENTED = "https://approvals.example.com/alerts"


def configuration(url: str, token_file: Path, namespace: str) -> str:
    """The documented configuration, with the addresses of this test, and without waiting for more alerts."""
    blocks = re.findall(
        r"```yaml\n(.*?)```", Path("docs/guides/incidents.md").read_text(), re.DOTALL
    )
    [text] = [each for each in blocks if "webhook_configs" in each]
    text = textwrap.dedent(text).replace(DOCUMENTED, url).replace("shop|billing", namespace)
    config = yaml.safe_load(text)
    [receiver] = [each for each in config["receivers"] if each["name"] == "countersign"]
    [webhook] = receiver["webhook_configs"]
    webhook["http_config"]["authorization"]["credentials_file"] = str(token_file)
    config["route"] |= {"group_wait": "10ms", "group_interval": "1s"}
    return yaml.safe_dump(config)


@pytest.fixture
def alertmanager(cluster: Cluster, team: Team, tmp_path: Path) -> Iterator[str]:
    """The URL of an Alertmanager that may report to the shop."""
    cluster.kubectl("apply", "-k", "manifests/server/callers")
    monitoring, port, own_port = Team.new(cluster, account=None), free_port(), free_port()
    create_account(monitoring, "alertmanager", REPORTER)
    grant(team, REPORTER, monitoring.namespace, "alertmanager")
    url = f"http://127.0.0.1:{port}/alerts"
    token_file, config = tmp_path / "token", tmp_path / "alertmanager.yml"
    token_file.write_text(token(monitoring, "alertmanager", "--audience", url))
    config.write_text(configuration(url, token_file, team.namespace))
    server = start_server(cluster, port, COUNTERSIGN_SERVER_ALERTS="true")
    command = [
        build(ALERTMANAGER_BUNDLE) / "alertmanager",
        f"--config.file={config}",
        f"--storage.path={tmp_path / 'data'}",
        f"--web.listen-address=127.0.0.1:{own_port}",
        "--cluster.listen-address=",
    ]
    process = cluster.process("alertmanager", command, env={})
    process.start()
    yield f"http://127.0.0.1:{own_port}"
    process.terminate(grace=5.0)
    server.terminate(grace=5.0)


@pytest.mark.usefixtures("cluster_wide_roles")
def test_from_the_alert_to_the_approved_repair_and_its_trust(
    alertmanager: str, team: Team, tmp_path: Path
) -> None:
    team.deploy()
    team.settled()
    approve_playbook(team, "restart-web", symptoms={"alertname": "KubePodCrashLooping"})
    create_responder(team)
    now = datetime.now(UTC)

    def fire(*pods: str, ends: timedelta = timedelta(hours=1)) -> None:
        """As Prometheus does."""
        labels = {"alertname": "KubePodCrashLooping", "namespace": team.namespace}
        alerts = [
            {
                "labels": {**labels, "pod": pod},
                "annotations": {"summary": "Pod is crash looping."},
                "startsAt": (now - timedelta(minutes=5)).isoformat(),
                "endsAt": (now + ends).isoformat(),
            }
            for pod in pods
        ]
        httpx.post(f"{alertmanager}/api/v2/alerts", json=alerts).raise_for_status()

    def incident(ended: list[bool]) -> JsonObject:
        """The only incident, once its alerts are so."""

        def look() -> JsonObject | None:
            for each in team.every("Incident"):
                if ["endsAt" in signal for signal in each["spec"]["signals"]] == ended:
                    return each
            return None

        return eventually(look, what=f"the alerts to have ended: {ended}")

    def ready() -> bool:
        try:
            return httpx.get(f"{alertmanager}/-/ready").is_success
        except httpx.TransportError:
            return False

    eventually(ready, what="Alertmanager to be ready")
    fire("web-1")
    reported = incident([False])
    assert reported["spec"]["summary"] == "Pod is crash looping."
    [routed] = httpx.get(f"{alertmanager}/api/v2/alerts").json()
    assert {each["name"] for each in routed["receivers"]} == {"countersign", "default"}
    fire("web-1", "web-2")
    incident([False, False])
    name = reported["metadata"]["name"]
    request = opened(team, name)["response"]["request"]
    team.planned(request)
    team.sign(request)
    team.ended(request)
    assert team.revisions() == 2
    assert team.get("Incident", name)["status"]["phase"] == "Resolved"
    assert team.get("Playbook", "restart-web")["status"]["successes"] == 1
    config = tmp_path / "alertmanager.yml"
    config.write_text(config.read_text().replace(team.namespace, f"{team.namespace}|cart"))
    httpx.post(f"{alertmanager}/-/reload").raise_for_status()
    fire("web-1", "web-2", "web-3")
    incident([False, False, False])  # The route's matchers are part of the group's key.
    fire("web-1", "web-2", "web-3", ends=timedelta(seconds=-1))
    ended = incident([True, True, True])
    assert ended["metadata"]["uid"] == reported["metadata"]["uid"]
    assert "countersign.dev/firing" not in ended["metadata"].get("labels", {})
