"""Starts the control plane of a confined cluster, waits for the nodes, and runs a command.

Unlike in other clusters of this package, each component has only its usual permissions.
"""

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from devcluster.access import own_access
from devcluster.cluster import Cluster
from devcluster.control_plane import ControlPlane
from devcluster.credentials.kubeconfig import own_cluster, render, write_private
from devcluster.errors import StartError
from devcluster.programs.binaries import Binaries, binaries_folder, cache_root
from devcluster.system.processes import Guard
from devcluster.system.waiting import wait_until

_ADDRESS = "10.99.0.1"  # as in cluster.sh
_NODES = {"node-1": "10.99.0.11", "node-2": "10.99.0.12"}
_COMPONENTS = ("kube-controller-manager", "kube-scheduler", "kube-proxy")
_READY_TIMEOUT = 240.0  # usually 15 seconds
_LOG_LINES = 15


def main(state: Path, command: Sequence[str]) -> int:
    """Return the exit status of the command."""
    pki = state / "pki"
    _create_certificates(pki)
    binaries = Binaries(binaries_folder(cache_root()))
    guard = Guard(state)
    plane = ControlPlane(binaries, state, guard, apiserver_flags=_apiserver_flags(pki))
    plane.start()
    _write_kubeconfigs(pki, f"https://{_ADDRESS}:{plane.port}")
    (state / "plane-ready").touch()
    manager = ["--use-service-account-credentials", f"--root-ca-file={pki / 'ca.crt'}"]
    manager += ["--kube-api-qps=200", "--kube-api-burst=400"]
    for name, flags in (("kube-controller-manager", manager), ("kube-scheduler", [])):
        common = [
            f"--kubeconfig={pki / name}.kubeconfig",
            "--leader-elect=false",
            "--secure-port=0",
        ]
        plane.process(name, [binaries.path(name), *common, *flags]).start()
    _wait_for_nodes(plane)
    cluster = Cluster(state=state, guard=guard, access=own_access(plane), plane=plane)
    return subprocess.run(command, env=cluster.env, check=False).returncode


def _apiserver_flags(pki: Path) -> list[str]:
    return [
        "--bind-address=0.0.0.0",  # of this network namespace
        f"--advertise-address={_ADDRESS}",
        "--endpoint-reconciler-type=lease",
        "--authorization-mode=Node",  # in addition to RBAC
        "--enable-admission-plugins=NodeRestriction",
        f"--client-ca-file={pki / 'ca.crt'}",
        f"--kubelet-client-certificate={pki / 'kubelet-client.crt'}",
        f"--kubelet-client-key={pki / 'kubelet-client.key'}",
        f"--kubelet-certificate-authority={pki / 'ca.crt'}",
    ]


def _create_certificates(pki: Path) -> None:
    def create(name: str, subject: str, *options: str) -> None:
        key = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2")
        files = ("-keyout", f"{name}.key", "-out", f"{name}.crt")
        command = ["openssl", "req", "-x509", *key, *files, "-subj", subject, *options]
        subprocess.run(command, cwd=pki, check=True, capture_output=True)

    def issue(name: str, subject: str, names: str = "DNS:none") -> None:
        extensions = ("-addext", "basicConstraints=CA:FALSE", "-addext", f"subjectAltName={names}")
        create(name, subject, "-CA", "ca.crt", "-CAkey", "ca.key", *extensions)

    pki.mkdir()
    create("ca", "/CN=devcluster", "-addext", "keyUsage=keyCertSign,cRLSign")
    issue("apiserver", "/CN=apiserver", f"IP:127.0.0.1,IP:{_ADDRESS},IP:10.0.0.1")
    issue("kubelet-client", "/O=system:masters/CN=kube-apiserver-kubelet-client")
    for component in _COMPONENTS:
        issue(component, f"/CN=system:{component}")
    for node, address in _NODES.items():
        issue(node, f"/O=system:nodes/CN=system:node:{node}", f"IP:{address}")
    # The API server uses this file instead of creating one. ControlPlane expects the whole chain.
    with (pki / "apiserver.crt").open("ab") as chain:
        chain.write((pki / "ca.crt").read_bytes())


def _write_kubeconfigs(pki: Path, server: str) -> None:
    cluster = own_cluster(server, (pki / "ca.crt").read_bytes())
    for name in (*_COMPONENTS, *_NODES):
        user = {"client-certificate": f"{pki / name}.crt", "client-key": f"{pki / name}.key"}
        write_private(pki / f"{name}.kubeconfig", render(cluster, {name: user}, current=name))


def _wait_for_nodes(plane: ControlPlane) -> None:
    def usable(name: str) -> bool:
        node = plane.api.get(f"/api/v1/nodes/{name}")
        # A new Node has a taint until it is ready.
        return node is not None and not node["spec"].get("taints")

    try:
        wait_until(
            lambda: all(map(usable, _NODES)), timeout=_READY_TIMEOUT, what="the nodes to be ready"
        )
    except StartError:
        for log in sorted(plane.state.glob("node-*/*.log")):
            lines = log.read_text("utf-8", "replace").splitlines()[-_LOG_LINES:]
            print(f"--- {log.relative_to(plane.state)}", *lines, sep="\n", file=sys.stderr)
        raise


if __name__ == "__main__":
    sys.exit(main(Path(os.environ["STATE"]), sys.argv[1:]))
