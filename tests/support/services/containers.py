"""Runs the container of a Deployment as a kubelet would, but with podman."""

import os
import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import httpx

from devcluster import Cluster
from devcluster.system.ports import free_port
from tests.support.eventually import eventually
from tests.support.objects.manifests import documents

OPENSHIFT_USER = "54321:0"
"""As on OpenShift, a user that is in no passwd file, and the group root.

OpenShift's own numbers are larger than the 65,536 IDs that rootless podman usually has.
"""
_ACCOUNT_FOLDER = "/var/run/secrets/kubernetes.io/serviceaccount"
CONFINED = (
    *("podman", "run", "--rm", "--network=host", "--log-driver=none"),
    "--timeout=900",  # If the test itself is killed.
    *("--read-only", "--read-only-tmpfs=false"),
    "--tmpfs=/dev/shm:rw,mode=1777",  # As in a pod. Since podman 4.7, it would be read-only too.
    *("--cap-drop=all", "--security-opt=no-new-privileges"),
    "--passwd=false",
    # podman would raise them, which root is not permitted to do on every machine.
    *("--ulimit=nofile=1024:1024", "--ulimit=nproc=1024:1024"),
)
"""Runs a container with what `_CONTEXT` allows."""
_CONTEXT = {
    "allowPrivilegeEscalation": False,
    "readOnlyRootFilesystem": True,
    "capabilities": {"drop": ["ALL"]},
}


class Pod:
    """One pod of a Deployment. It shares this machine's network, in which the API server is."""

    def __init__(
        self,
        cluster: Cluster,
        deployment: Path,
        image: str,
        *,
        port_setting: str,
        user: str,
        files: Sequence[Path],
        env: Mapping[str, str],
    ) -> None:
        """``user`` is the one that the cluster chooses; the image's own if it is empty.

        ``files`` are mounted at the paths that they have on this machine.
        """
        [found] = documents(deployment)
        self._spec = found["spec"]["template"]["spec"]
        [self._container] = self._spec["containers"]
        self.metadata = {
            "name": f"{found['metadata']['name']}-{uuid.uuid4().hex[:5]}",
            "namespace": found["metadata"]["namespace"],
        }
        self.port = free_port()  # 8080 may be taken.
        settings = _api_server(cluster) | self._env() | {port_setting: str(self.port)} | env
        assert self._container["securityContext"] == _CONTEXT
        memory = self._container["resources"]["limits"]["memory"].removesuffix("i")
        command = [
            *CONFINED,
            f"--name={self.name}",
            *([f"--user={user}"] if user else []),
            f"--memory={memory}",
            f"--volume={self._account(cluster)}:{_ACCOUNT_FOLDER}:ro",
            *(f"--volume={file}:{file}:ro" for file in files),
            *(f"--env={key}={value}" for key, value in settings.items()),
            image,
            *self._container["args"],
        ]
        self.process = cluster.process(self.name, command, env=os.environ)

    @property
    def name(self) -> str:
        return self.metadata["name"]

    def probe(self) -> bool:
        """Whether the readiness probe succeeds. AssertionError if the container has ended."""
        self.process.check()
        path = self._container["readinessProbe"]["httpGet"]["path"]
        try:
            return httpx.get(f"http://127.0.0.1:{self.port}{path}", trust_env=False).is_success
        except httpx.TransportError:
            return False

    def stop(self) -> int:
        """End it as Kubernetes does, and return the container's exit status."""
        return self.process.terminate(self._spec.get("terminationGracePeriodSeconds", 30))

    def _env(self) -> dict[str, str]:
        def value(entry: dict[str, Any]) -> str:
            if "valueFrom" not in entry:
                return str(entry.get("value", ""))
            return self.metadata[entry["valueFrom"]["fieldRef"]["fieldPath"].split(".")[1]]

        return {entry["name"]: value(entry) for entry in self._container.get("env", [])}

    def _account(self, cluster: Cluster) -> Path:
        """A folder with what a pod gets of its service account."""
        namespace, account = self.metadata["namespace"], self._spec["serviceAccountName"]
        folder = cluster.state / f"{self.name}.account"
        folder.mkdir()
        create = ("create", "token", account, "--namespace", namespace, "--duration=1h")
        (folder / "token").write_text(cluster.kubectl(*create).stdout.strip())
        (folder / "ca.crt").write_bytes(cluster.ca_file.read_bytes())
        (folder / "namespace").write_text(namespace)
        return folder


@contextmanager
def running(
    cluster: Cluster,
    deployment: Path,
    image: str,
    *,
    port_setting: str = "COUNTERSIGN_PROBE_PORT",
    user: str = "",
    files: Sequence[Path] = (),
    **env: str,
) -> Iterator[Pod]:
    """Run a pod of a Deployment during the block, in which it is ready."""
    env = {"COUNTERSIGN_OBSERVE_SECONDS": "0"} | env  # Pods are simulated here.
    pod = Pod(
        cluster, deployment, image, port_setting=port_setting, user=user, files=files, env=env
    )
    pod.process.start()
    try:
        eventually(pod.probe, what=f"{pod.name} to be ready")
        yield pod
    finally:
        if pod.process.alive():
            pod.stop()


def _api_server(cluster: Cluster) -> dict[str, str]:
    address = urlsplit(cluster.server)
    return {
        "KUBERNETES_SERVICE_HOST": str(address.hostname),
        "KUBERNETES_SERVICE_PORT": str(address.port),
    }
