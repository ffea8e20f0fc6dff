"""`countersign server` as a process of its own, under its own service account."""

import os
import sys

from devcluster import Cluster
from devcluster.system.processes import Process
from tests.support.eventually import answers, eventually

SYSTEM, ACCOUNT = "countersign-system", "countersign-server"
IMPERSONATION = {
    "COUNTERSIGN_SERVER_IDENTITY": "impersonation",
    "COUNTERSIGN_SERVER_USERNAME_CLAIM": "sub",
    "COUNTERSIGN_SERVER_USERNAME_PREFIX": "",
}


def start_server(cluster: Cluster, port: int, **settings: str) -> Process:
    """Start it, and wait until it answers. The URL in ``settings`` defaults to that of the port."""
    cluster.kubectl("apply", "-f", "manifests/server/service-account.yaml")
    address = f"http://127.0.0.1:{port}"
    env = {
        **os.environ,
        "KUBECONFIG": str(cluster.service_account_kubeconfig(SYSTEM, ACCOUNT)),
        "COUNTERSIGN_SERVER_URL": address,
        "COUNTERSIGN_SERVER_ISSUER": "https://login.example.com",
        "COUNTERSIGN_SERVER_CLIENT_ID": "countersign",
        "COUNTERSIGN_SERVER_SESSION_KEY": "k" * 32,
        "COUNTERSIGN_SERVER_PORT": str(port),
        **settings,
    }
    process = cluster.process(
        f"server-{port}", [sys.executable, "-m", "countersign", "server"], env=env
    )
    process.start()

    def ready() -> bool:
        process.check()
        return answers(f"{address}/healthz")

    eventually(ready, what="the server to answer")
    return process
