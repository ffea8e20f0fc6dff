"""Child processes that end when this process ends, however it ends."""

import contextlib
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from threading import Event, Thread
from typing import Final

from devcluster.errors import AddressInUseError, StartError
from devcluster.system import guard

_TAIL_LINES: Final = 20
_RESTART_INTERVAL: Final = 1.0  # seconds
_ADDRESS_IN_USE: Final = "address already in use"


class Guard:
    """The guard process, which cleans up when this process ends: see `guard.py`.

    `on_end` is a command that it runs then.
    """

    def __init__(self, state: Path, on_end: Sequence[str] = ()) -> None:
        standard_input, self._pipe = os.pipe()
        self._process = subprocess.Popen(
            [sys.executable, "-I", "-S", guard.__file__, str(os.getpid()), str(state), *on_end],
            stdin=standard_input,
            stdout=subprocess.PIPE,
            process_group=0,  # Ctrl-C in the terminal is for us, not for it
        )
        os.close(standard_input)
        first_line = self._process.stdout.readline() if self._process.stdout else b""
        if not first_line:
            raise StartError(
                "the guard process exited immediately: check that this user can start processes"
            )
        self.group = int(first_line)
        self._children: list[subprocess.Popen[bytes]] = []

    def spawn(
        self,
        argv: Sequence[str],
        *,
        env: Mapping[str, str],
        output: int,
        errors: int,
        folder: Path | None = None,
    ) -> subprocess.Popen[bytes]:
        """Start a program in the guard's process group, without input."""
        child = subprocess.Popen(
            argv,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=errors,
            env=env,
            cwd=folder,
            process_group=self.group,
        )
        self._children.append(child)
        return child

    def watch(self, pid: int) -> None:
        """Have a process terminated at the end that is not in the process group."""
        os.write(self._pipe, b"watch %d\n" % pid)

    def forget(self, pid: int) -> None:
        """Undo `watch` once the process has ended, because its id can be used again."""
        os.write(self._pipe, b"forget %d\n" % pid)

    def end(self) -> None:
        """Kill the process group, remove the state folder and wait until this is done."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.group, signal.SIGKILL)
        for child in self._children:
            child.communicate()
        os.close(self._pipe)
        self._process.communicate()


class Process:
    """A program in the guard's process group that writes to a log file. It can be restarted."""

    def __init__(
        self,
        argv: Sequence[str | Path],
        *,
        name: str,
        guard: Guard,
        log: Path,
        env: Mapping[str, str],
        folder: Path | None = None,
    ) -> None:
        self.name = name
        self.log_path = log
        self._argv = [str(part) for part in argv]
        self._guard = guard
        self._env = dict(env)
        self._folder = folder
        self._popen: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        with self.log_path.open("ab") as log:
            self._popen = self._guard.spawn(
                self._argv,
                env=self._env,
                output=log.fileno(),
                errors=subprocess.STDOUT,
                folder=self._folder,
            )

    @property
    def pid(self) -> int:
        """The process id of the latest start."""
        return self._started().pid

    def alive(self) -> bool:
        return self._popen is not None and self._popen.poll() is None

    def signal(self, number: signal.Signals) -> None:
        """Send a signal, unless the process has ended."""
        self._started().send_signal(number)

    def terminate(self, grace: float = 30.0) -> int:
        """Send SIGTERM, and SIGKILL after `grace` seconds.

        Returns the exit status, which is -n after signal n.
        """
        process = self._started()
        process.terminate()
        try:
            return process.wait(grace)
        except subprocess.TimeoutExpired:
            return self.kill()

    def kill(self) -> int:
        """Send SIGKILL and wait. Returns the exit status."""
        process = self._started()
        process.kill()
        return process.wait()

    @contextmanager
    def restarted(self) -> Iterator[None]:
        """Start the process again whenever it ends during the block, as Kubernetes does."""
        over = Event()

        def watch() -> None:
            while not over.wait(_RESTART_INTERVAL):
                if not self.alive():
                    self.start()

        thread = Thread(target=watch)
        thread.start()
        try:
            yield
        finally:
            over.set()
            thread.join()

    def check(self) -> None:
        """Raise StartError with the end of the log if the process has ended."""
        if self._popen is None or self._popen.poll() is None:
            return
        tail = self.tail()
        kind = AddressInUseError if _ADDRESS_IN_USE in tail else StartError
        raise kind(
            f"{self.name} ended with status {self._popen.returncode}. Its last lines:\n{tail}"
        )

    def tail(self) -> str:
        """Return the last 20 lines of the log."""
        lines = self.log_path.read_text("utf-8", "replace").splitlines()
        return "\n".join(lines[-_TAIL_LINES:])

    def _started(self) -> subprocess.Popen[bytes]:
        if self._popen is None:
            raise StartError(f"{self.name} was never started")
        return self._popen


def terminate_all(processes: Sequence[Process], grace: float = 5.0) -> None:
    """Send SIGTERM to all processes, and SIGKILL to those that run after `grace` seconds."""
    running = [process for process in processes if process.alive()]
    for process in running:
        process.signal(signal.SIGTERM)
    deadline = time.monotonic() + grace
    for process in running:
        process.terminate(max(0.0, deadline - time.monotonic()))
