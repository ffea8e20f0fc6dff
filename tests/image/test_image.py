"""The container image, as pods run it: with a read-only file system, as any user."""

import json
import subprocess
from pathlib import Path

import httpx

from devcluster import Cluster
from tests.support.cluster.server_process import ACCOUNT, SYSTEM
from tests.support.cluster.team import Team, condition
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.objects.manifests import MANIFESTS
from tests.support.services.containers import CONFINED, OPENSHIFT_USER, running
from tests.support.services.http_receivers import Hook

IMAGE_USER = ""
OPERATOR = MANIFESTS / "operator" / "deployment.yaml"


@for_each("user", [IMAGE_USER, OPENSHIFT_USER])
def test_the_operator_does_the_main_job(cluster: Cluster, image: str, user: str) -> None:
    team = Team.new(cluster)
    team.deploy("web", replicas=1)
    team.settled()
    with running(cluster, OPERATOR, image, user=user) as pod:
        status = team.executed("r", action="kubectl rollout restart deployment/web")
        assert status["phase"] == "Succeeded", status
        assert team.revisions("web") == 2
        assert pod.stop() == 0


def test_the_operator_records_in_a_database_and_notifies_through_apprise(
    cluster: Cluster, image: str, tmp_path: Path
) -> None:
    team = Team.new(cluster)
    team.deploy("web", replicas=1)
    team.settled()
    channels = {"phones": {"type": "apprise", "url": {"env": "PHONES_URL"}}}
    file = tmp_path / "apprise.yaml"
    file.write_text(json.dumps({"channels": channels, "routes": [{"channels": ["phones"]}]}))
    with Hook() as hook:
        settings = {
            "COUNTERSIGN_STORE": "sql",
            "COUNTERSIGN_STORE_URL": "sqlite:////dev/shm/knowledge.db",
            "COUNTERSIGN_NOTIFICATIONS": str(file),
            "PHONES_URL": hook.environment(tmp_path)["HOOK_URL"].replace("http:", "json:"),
        }
        with running(cluster, OPERATOR, image, files=[file], **settings) as pod:
            status = team.executed("r", action="kubectl rollout restart deployment/web")
            assert condition(status, "Recorded")["status"] == "True"
            assert team.knowledge(status["uid"]) == {}  # It is not in the ConfigMaps.
            eventually(lambda: hook.asked, what="a notification")
            assert pod.stop() == 0


def test_the_driver_for_postgresql_has_its_native_library(image: str) -> None:
    program = ("--entrypoint=python", image, "-c", "import psycopg; print(psycopg.pq.__impl__)")
    assert subprocess.check_output([*CONFINED, *program], text=True) == "binary\n"


def test_the_server_serves_its_page_and_tools_for_agents(cluster: Cluster, image: str) -> None:
    cluster.kubectl("apply", "--filename", MANIFESTS / "server" / "service-account.yaml")
    settings = {
        "COUNTERSIGN_SERVER_URL": "https://approvals.example.com",
        "COUNTERSIGN_SERVER_ISSUER": "https://login.example.com",
        "COUNTERSIGN_SERVER_CLIENT_ID": "countersign",
        "COUNTERSIGN_SERVER_SESSION_KEY": "k" * 32,
        "COUNTERSIGN_SERVER_MCP": "true",
    }
    deployment = MANIFESTS / "server" / "deployment.yaml"
    port = "COUNTERSIGN_SERVER_PORT"
    with running(
        cluster, deployment, image, port_setting=port, user=OPENSHIFT_USER, **settings
    ) as pod:
        style = httpx.get(f"http://127.0.0.1:{pod.port}/static/page.css", trust_env=False)
        assert style.headers["Content-Type"] == "text/css"
        tools = httpx.post(f"http://127.0.0.1:{pod.port}/mcp", json={}, trust_env=False)
        assert tools.status_code == httpx.codes.UNAUTHORIZED
        assert pod.stop() == 0


def test_the_plugin_reads_a_kubeconfig_with_certificates(cluster: Cluster, image: str) -> None:
    """They have to be written to a file, for which the root file system has no place."""
    cluster.kubectl("apply", "--filename", MANIFESTS / "server" / "service-account.yaml")
    kubeconfig = cluster.service_account_kubeconfig(SYSTEM, ACCOUNT)
    kubeconfig.chmod(0o644)  # As in the volume of a Secret.
    plugin = ("--entrypoint=kubectl-countersign", image, "list")
    settings = (f"--volume={kubeconfig}:/config:ro", "--env=KUBECONFIG=/config")
    answer = subprocess.run(
        [*CONFINED, f"--user={OPENSHIFT_USER}", *settings, *plugin],
        capture_output=True,
        text=True,
        check=False,
    )
    assert f"{SYSTEM}:{ACCOUNT} may not list approvalrequests" in answer.stderr
