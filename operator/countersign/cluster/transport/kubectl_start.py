"""Starts and stops `kubectl proxy`, which can be behind a wrapper script.

It imports little, so that kubectl starts while the plugin still loads asyncio.
"""

import os
import shutil
import socket
import sys
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from subprocess import DEVNULL, PIPE, Popen

_GUARD = Path(__file__).with_name("kubectl_guard.py")
_DEFAULT_KUBECONFIG = Path("~/.kube/config")


def kubeconfigs(chosen: str | None = None) -> list[Path]:
    """The files that kubectl would read, of which some may be missing."""
    if chosen is not None:
        return [Path(chosen).expanduser()]
    listed = filter(None, os.environ.get("KUBECONFIG", "").split(os.pathsep))
    return [*map(Path, listed)] or [_DEFAULT_KUBECONFIG.expanduser()]


def find_kubectl(kubeconfig: str | None = None) -> str | None:
    """The path of kubectl; None if it is missing, or if it has no kubeconfig to read."""
    # On Windows, Python has no Unix sockets, and a TCP port would be open to all programs.
    has_sockets = hasattr(socket, "AF_UNIX")
    has_kubeconfig = any(file.is_file() for file in kubeconfigs(kubeconfig))
    return shutil.which("kubectl") if has_sockets and has_kubeconfig else None


class KubectlProcesses(ExitStack):
    """`kubectl proxy` and `kubectl config view`, which run until this is closed.

    The proxy's socket is in a folder that only the user can open. The proxy ends with this process,
    even if that is killed. ``options`` are for example ``--context=alice``.
    """

    def __init__(self, kubectl: str, options: Sequence[str] = ()) -> None:
        super().__init__()
        folder = tempfile.mkdtemp(prefix="countersign-")
        self.socket = str(Path(folder, "api"))
        proxy = (kubectl, "proxy", "--append-server-path", f"--unix-socket={self.socket}", *options)
        lifeline, other_end = os.pipe()
        self.guard = Popen(
            (sys.executable, "-IS", _GUARD, str(lifeline), folder, *proxy),
            stdin=None if sys.stdin is not None and sys.stdin.isatty() else DEVNULL,  # For logins.
            stdout=PIPE,
            stderr=PIPE,
            pass_fds=[lifeline],
        )
        os.close(lifeline)
        self.callback(self.guard.wait)
        self.callback(os.close, other_end)
        # Files, because a wrapper can leave a process, such as a tunnel, that keeps a pipe open.
        # This stack closes them, which the linter does not recognize.
        self.config = self.enter_context(tempfile.TemporaryFile())  # noqa: SIM115
        self.errors = self.enter_context(tempfile.TemporaryFile())  # noqa: SIM115
        view = (kubectl, "config", "view", "--minify", "--output=json", *options)
        self.view = Popen(view, stdin=DEVNULL, stdout=self.config, stderr=self.errors)
        self.callback(self.view.wait)
        self.callback(self.view.kill)
