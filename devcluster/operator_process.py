"""The operator as a child process."""

import os
import signal
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

import httpx

from devcluster.errors import StartError
from devcluster.system.ports import free_port
from devcluster.system.processes import Guard, Process
from devcluster.system.waiting import wait_until

NAMESPACE = "countersign-system"
SERVICE_ACCOUNT = "countersign-operator"
_READY_TIMEOUT = 60.0
_SAFE_PAUSE = 5.0  # seconds, a third of the Lease


class OperatorProcess(Process):
    """A process that runs `countersign run`."""

    def __init__(
        self, name: str, *, kubeconfig: Path, state: Path, guard: Guard, env: Mapping[str, str]
    ) -> None:
        self.probe_port = free_port()
        settings = {
            "KUBECONFIG": str(kubeconfig),
            "COUNTERSIGN_PROBE_PORT": str(self.probe_port),
            # Simulated pods never fail, and these would delay each result and its trust by minutes.
            "COUNTERSIGN_CHECK_HELPED": os.environ.get("COUNTERSIGN_CHECK_HELPED", "false"),
            "COUNTERSIGN_OBSERVE_SECONDS": os.environ.get("COUNTERSIGN_OBSERVE_SECONDS", "0"),
            "PYTHONUNBUFFERED": "1",
        }
        super().__init__(
            [sys.executable, "-m", "countersign", "run"],
            name=name,
            guard=guard,
            log=state / f"{name}.log",
            env={**os.environ, **settings, **env},
        )

    def wait_until_ready(self) -> None:
        """Wait for `/readyz`. Raises StartError if the operator ends or takes too long."""
        url = f"http://127.0.0.1:{self.probe_port}/readyz"
        # One client for all attempts: creating its TLS context takes longer than a request.
        with httpx.Client(trust_env=False) as client:

            def ready() -> bool:
                self.check()
                try:
                    return client.get(url).status_code == httpx.codes.OK
                except httpx.TransportError:
                    return False

            try:
                wait_until(ready, timeout=_READY_TIMEOUT, what=f"{url} of {self.name}")
            except StartError as error:
                if not self.alive():
                    raise  # With the end of the log.
                raise StartError(f"{error}. The last lines of its log:\n{self.tail()}") from None

    def restart(self) -> None:
        """Stop the process if it runs, start it again, and wait until it is ready."""
        if self.alive():
            self.terminate()
        self.start()
        self.wait_until_ready()

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Pause the process (SIGSTOP) during the block.

        After a long pause it is restarted, because it could lose its Lease and exit at any moment.
        """
        started = time.monotonic()
        self.signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.signal(signal.SIGCONT)
            if time.monotonic() - started > _SAFE_PAUSE:
                self.restart()
