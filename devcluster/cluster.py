"""A running cluster."""

import base64
import subprocess
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from types import TracebackType
from typing import Self

from devcluster import install as installation
from devcluster.access import Access
from devcluster.control_plane import ControlPlane
from devcluster.controllers import Controllers
from devcluster.credentials.kubeconfig import render, write_private
from devcluster.errors import AddressInUseError, UnsupportedError
from devcluster.operator_process import NAMESPACE, SERVICE_ACCOUNT, OperatorProcess
from devcluster.policies import has_mutating_policies, wait_until_type_checked
from devcluster.system.processes import Guard, Process

_OPERATOR_START_ATTEMPTS = 3


class Cluster:
    """A cluster from `start`. As a context manager it is stopped at the end."""

    def __init__(
        self,
        *,
        state: Path,
        guard: Guard,
        access: Access,
        plane: ControlPlane | None = None,
        controllers: Controllers | None = None,
    ) -> None:
        self.state = state
        self._guard = guard
        self._access = access
        self._plane = plane
        self._controllers = controllers
        self._operators: list[OperatorProcess] = []
        self._stopped = False
        self._kubectl, self._harness = access.write(state)

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.stop()

    @property
    def kubeconfig(self) -> Path:
        """The path of the kubeconfig. It has a context for each user, by default `admin`."""
        return self._kubectl.kubeconfig

    @property
    def env(self) -> dict[str, str]:
        """The environment for kubectl and other clients of this cluster."""
        return self._kubectl.env()

    @property
    def server(self) -> str:
        """The API server's URL."""
        return str(self._access.cluster["server"])

    @property
    def ca_file(self) -> Path:
        """The path of the certificate authority (PEM). Raises UnsupportedError if there is none."""
        path = self.state / "ca.crt"
        if not path.exists():
            data = self._access.cluster.get("certificate-authority-data")
            if data is None:
                raise UnsupportedError(f"{self.server} has no certificate authority of its own")
            path.write_bytes(base64.b64decode(data))
        return path

    @property
    def audit_log(self) -> Path | None:
        """The path of the audit log (JSON lines); None without `Options.audit`."""
        return self._plane.audit_log if self._plane else None

    @property
    def users(self) -> tuple[str, ...]:
        """The names of the users."""
        return tuple(self._access.people)

    def token(self, user: str) -> str:
        """Return a user's token. Raises UnsupportedError if they have none."""
        credentials = self._access.people[user]
        token = credentials.get("token")
        if token is None or "as" in credentials:  # With "as", the token is the impersonator's.
            raise UnsupportedError(f"{user} has no token of their own in this cluster")
        return str(token)

    def kubectl(
        self,
        *args: str | Path,
        user: str | None = None,
        input: str | None = None,  # noqa: A002 - subprocess.run's own name for it
        check: bool = True,
        timeout: float | None = 120.0,
    ) -> subprocess.CompletedProcess[str]:
        """Run kubectl, by default as admin; see `Kubectl.run`."""
        return self._kubectl.run(*args, user=user, input=input, check=check, timeout=timeout)

    def service_account_kubeconfig(self, namespace: str, name: str) -> Path:
        """Create a kubeconfig with a token of a service account, which is valid for 24 hours."""
        token = self._harness.run(
            "create", "token", name, "--namespace", namespace, "--duration", "24h"
        ).stdout.strip()
        text = render(
            self._access.cluster, {name: {"token": token}}, current=name, namespace=namespace
        )
        return write_private(self.state / f"{namespace}.{name}.kubeconfig", text)

    @property
    def project_manifests(self) -> Path:
        """The folder with the project's manifests for this version of Kubernetes."""
        return installation.project_manifests(self._harness)

    def install(self, kustomization: Path) -> None:
        """Apply a kustomization, and wait until its CRDs are served and its policies enforced."""
        installation.install(
            self._harness, kustomization, before_enforcement=self._await_type_checks
        )

    def wait_until_in_force(self, applied: Iterable[str]) -> None:
        """Wait until CRDs that a test has applied are served, and policies are enforced."""
        installation.wait_until_in_force(
            self._harness, applied, before_enforcement=self._await_type_checks
        )

    def install_project(
        self,
        manifests: Path | None = None,
        *,
        before_enforcement: Callable[[], None] = lambda: None,
    ) -> None:
        """Install the users' role bindings, and `manifests` or else `manifests/cluster`.

        `before_enforcement` is called once the CRDs are served, before the wait for the policies.
        """

        def prepare() -> None:
            before_enforcement()
            self._await_type_checks()

        installation.install_project(self._harness, manifests, before_enforcement=prepare)

    def _await_type_checks(self) -> None:
        if self._controllers and not has_mutating_policies(self._harness):
            wait_until_type_checked(self._harness)

    def process(self, name: str, argv: Sequence[str | Path], *, env: Mapping[str, str]) -> Process:
        """Create a process that ends with the cluster, but do not start it yet."""
        log = self.state / f"{name}.log"
        return Process(argv, name=name, guard=self._guard, log=log, env=env)

    def start_operator(
        self, *, name: str = "operator", env: Mapping[str, str] | None = None, wait: bool = True
    ) -> OperatorProcess:
        """Start the operator, and `wait` until it is ready. Its log is `<name>.log`."""
        if wait:
            # If another process takes its port first, the next attempt uses another one.
            for _ in range(_OPERATOR_START_ATTEMPTS - 1):
                with suppress(AddressInUseError):
                    return self._start_operator(name, env or {}, wait=True)
        return self._start_operator(name, env or {}, wait=wait)

    def _start_operator(self, name: str, env: Mapping[str, str], *, wait: bool) -> OperatorProcess:
        operator = OperatorProcess(
            name,
            kubeconfig=self.service_account_kubeconfig(NAMESPACE, SERVICE_ACCOUNT),
            state=self.state,
            guard=self._guard,
            env=env,
        )
        operator.start()
        self._operators.append(operator)
        if wait:
            operator.wait_until_ready()
        return operator

    @contextmanager
    def operators_paused(self) -> Iterator[None]:
        """Pause all operators during the block, so that a test can write in their place."""
        with ExitStack() as paused:
            for operator in self._operators:
                if operator.alive():
                    paused.enter_context(operator.paused())
            yield

    @contextmanager
    def operators_stopped(self) -> Iterator[None]:
        """Stop all operators during the block, so that others can run in their place.

        At the end, even after an error, the others are stopped and the first ones are ready again.
        """
        running = self._stop_operators()
        try:
            yield
        finally:
            self._stop_operators()
            for operator in running:
                operator.restart()

    def _stop_operators(self) -> list[OperatorProcess]:
        running = [operator for operator in self._operators if operator.alive()]
        for operator in running:
            operator.terminate()
        return running

    def stop_apiserver(self) -> None:
        """Stop the API server; etcd keeps the data."""
        self._own_plane().stop_apiserver()

    def kill_apiserver(self) -> None:
        """Kill the API server; etcd keeps the data."""
        self._own_plane().kill_apiserver()

    def start_apiserver(self) -> None:
        """Start the API server again on the same port, and wait until it is ready."""
        self._own_plane().start_apiserver()

    @property
    def controller_manager(self) -> Process:
        """kube-controller-manager. Raises UnsupportedError if it was not started here."""
        if self._controllers is None:
            raise UnsupportedError("this cluster has no controllers that were started here")
        return self._controllers.manager

    def logs_of_ended_processes(self) -> dict[str, str]:
        """Return the last lines of each server that has ended while the cluster should run."""
        return self._plane.logs_of_ended_processes() if self._plane and not self._stopped else {}

    def stop(self) -> None:
        """Stop all processes and remove all files. Can be called repeatedly."""
        if self._stopped:
            return
        self._stopped = True
        try:
            for operator in reversed(self._operators):
                if operator.alive():
                    operator.terminate(grace=5.0)
            if self._controllers:
                self._controllers.stop()
            if self._plane:
                self._plane.stop()
        finally:
            self._guard.end()

    @property
    def process_group(self) -> int:
        """The process group that is killed at the end, for `subprocess.Popen(process_group=…)`."""
        return self._guard.group

    @contextmanager
    def watched(self, pid: int) -> Generator[None]:
        """Terminate a child process if this process ends during the block."""
        self._guard.watch(pid)
        try:
            yield
        finally:
            self._guard.forget(pid)

    def _own_plane(self) -> ControlPlane:
        if self._plane is None:
            raise UnsupportedError("this cluster was not started here: its server is not ours")
        return self._plane
