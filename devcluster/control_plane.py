"""Runs etcd and kube-apiserver."""

import os
from collections.abc import Sequence
from functools import cached_property
from pathlib import Path

from devcluster.api import Api
from devcluster.credentials import keys, users
from devcluster.credentials.kubeconfig import write_private
from devcluster.errors import StartError
from devcluster.programs.binaries import Binaries
from devcluster.system.ports import free_port
from devcluster.system.processes import Guard, Process, terminate_all
from devcluster.system.waiting import wait_until

ETCD_SOCKET = "etcd.sock:0"
"""Its name in the folder `state`. etcd 3.4 accepts only relative names of the form HOST:PORT."""
_READY_TIMEOUT = 90.0  # usually 3 seconds

# With the stage RequestReceived every request would be logged twice.
_AUDIT_POLICY = """\
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
- level: Metadata
"""


class ControlPlane:
    """etcd and kube-apiserver on 127.0.0.1, with all files in the folder `state`."""

    def __init__(
        self,
        binaries: Binaries,
        state: Path,
        guard: Guard,
        *,
        audit: bool = False,
        apiserver_flags: Sequence[str] = (),
    ) -> None:
        self.state = state
        self.guard = guard
        self.tokens = users.new_tokens((*users.PEOPLE, *users.COMPONENTS))
        self.port = free_port()
        self.server = f"https://127.0.0.1:{self.port}"
        self.ca_file = state / "pki" / "apiserver.crt"
        self.audit_log = state / "audit.log" if audit else None
        self._write_files()
        self._etcd = self.process("etcd", [binaries.path("etcd"), *self._etcd_flags()])
        self._apiserver = self.process(
            "kube-apiserver",
            [binaries.path("kube-apiserver"), *self._apiserver_flags(), *apiserver_flags],
        )

    @cached_property
    def api(self) -> Api:
        """A client with all permissions. It needs `ca_file`, which the API server writes."""
        return Api(self.server, self.ca_file, self.tokens[users.HARNESS.name])

    def process(self, name: str, argv: Sequence[str | Path], **variables: str) -> Process:
        """Create a process of this cluster, but do not start it yet.

        It does not inherit our environment, from which for example etcd would read flags. It runs
        in the folder `state`.
        """
        env = {
            "PATH": os.defpath,
            "HOME": str(self.state),
            "TMPDIR": str(self.state),
            "GOGC": "400",  # fewer garbage collections, because CPU time is scarcer than memory
            "GOMEMLIMIT": "2GiB",
        }
        log = self.state / f"{name}.log"
        return Process(
            argv, name=name, guard=self.guard, log=log, env=env | variables, folder=self.state
        )

    def start(self) -> None:
        """Start both processes and wait until they are ready."""
        self._etcd.start()
        self._apiserver.start()
        self._wait_until_ready()

    def stop(self) -> None:
        """Stop both processes."""
        self.stop_apiserver()
        terminate_all([self._etcd])

    def start_apiserver(self) -> None:
        """Start the API server, unless it runs, and wait until it is ready."""
        if not self._apiserver.alive():
            self._apiserver.start()
        self._wait_until_ready()

    def stop_apiserver(self) -> None:
        """Stop the API server; etcd keeps the data."""
        terminate_all([self._apiserver])

    def kill_apiserver(self) -> None:
        """Kill the API server; etcd keeps the data."""
        if self._apiserver.alive():
            self._apiserver.kill()

    def logs_of_ended_processes(self) -> dict[str, str]:
        """Return the last lines of etcd and of the API server, for those that no longer run."""
        return {p.name: p.tail() for p in (self._etcd, self._apiserver) if not p.alive()}

    def _wait_until_ready(self) -> None:
        def ready() -> bool:
            self._etcd.check()
            self._apiserver.check()
            return _complete(self.ca_file) and self.api.answers("/readyz")

        try:
            wait_until(ready, timeout=_READY_TIMEOUT, what="/readyz of kube-apiserver")
        except StartError as error:
            if self._apiserver.alive():
                raise StartError(f"{error}\nIts last lines:\n{self._apiserver.tail()}") from None
            raise

    def _write_files(self) -> None:
        everybody = (*users.PEOPLE, *users.COMPONENTS)
        write_private(self.state / "tokens.csv", users.token_file(everybody, self.tokens))
        write_private(self.state / "service-account.key", keys.signing_key())
        if self.audit_log:
            (self.state / "audit-policy.yaml").write_text(_AUDIT_POLICY)

    def _etcd_flags(self) -> list[str]:
        # Sockets in a private folder, not ports: other users of this machine cannot access them.
        return [
            f"--data-dir={self.state / 'etcd'}",
            f"--listen-client-urls=unix://{ETCD_SOCKET}",
            "--listen-peer-urls=unix://peer.sock:0",
            "--advertise-client-urls=http://localhost:2379",
            "--unsafe-no-fsync",
            "--log-level=warn",
        ]

    def _apiserver_flags(self) -> list[str]:
        key = self.state / "service-account.key"
        flags = [
            f"--etcd-servers=unix://{self.state / ETCD_SOCKET}",
            f"--cert-dir={self.ca_file.parent}",
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            # The Endpoints of the `kubernetes` Service may not name a loopback address.
            "--endpoint-reconciler-type=none",
            f"--secure-port={self.port}",
            "--service-cluster-ip-range=10.0.0.0/24",
            "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
            f"--service-account-key-file={key}",
            f"--service-account-signing-key-file={key}",
            f"--token-auth-file={self.state / 'tokens.csv'}",
            "--authorization-mode=RBAC",
            "--allow-privileged=true",
            "--profiling=false",
            # By default the API server connects to a node's host name, which cannot be resolved.
            "--kubelet-preferred-address-types=InternalIP",
        ]
        if self.audit_log:
            policy = self.state / "audit-policy.yaml"
            flags += [f"--audit-policy-file={policy}", f"--audit-log-path={self.audit_log}"]
        return flags


def _complete(certificate: Path) -> bool:
    """Whether a file contains both certificates: the server's and its authority's."""
    try:
        return certificate.read_text().count("-----END CERTIFICATE-----") == 2  # noqa: PLR2004
    except FileNotFoundError:
        return False
