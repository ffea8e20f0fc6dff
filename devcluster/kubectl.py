"""Runs kubectl."""

import os
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path

from devcluster.errors import CommandError
from devcluster.system.tools import find_tool


@dataclass(frozen=True)
class Kubectl:
    """kubectl with its own kubeconfig and cache.

    The usual cache would mix up clusters that have used the same port one after the other.
    """

    kubeconfig: Path  # or several, separated by colons
    cache: Path

    def env(self) -> dict[str, str]:
        """Return the environment for kubectl and other clients of this cluster."""
        program_folder = find_tool("kubectl").parent
        # Typer sets a variable for a moment, and tests run the plugin in other threads.
        variables = ((name, os.environ.get(name)) for name in os.environ)
        return {
            **{name: value for name, value in variables if value is not None},
            "KUBECONFIG": str(self.kubeconfig),
            "KUBECACHEDIR": str(self.cache),
            "PATH": os.pathsep.join([str(program_folder), os.environ.get("PATH", os.defpath)]),
        }

    def run(
        self,
        *args: str | Path,
        user: str | None = None,
        input: str | None = None,  # noqa: A002 - subprocess.run's own name for it
        check: bool = True,
        timeout: float | None = 120.0,
    ) -> subprocess.CompletedProcess[str]:
        """Run kubectl with the context `user`, and capture its output.

        Raises CommandError if it fails and `check` is true, and subprocess.TimeoutExpired after
        `timeout` seconds.
        """
        context = [f"--context={user}"] if user else []
        argv = [str(find_tool("kubectl")), *context, *(str(arg) for arg in args)]
        result = subprocess.run(
            argv,
            input=input,
            stdin=subprocess.DEVNULL if input is None else None,
            capture_output=True,
            text=True,
            check=False,
            env=self.env(),
            timeout=timeout,
        )
        if check and result.returncode:
            said = (result.stderr or result.stdout).strip()
            raise CommandError(f"`kubectl {shlex.join(argv[1:])}` failed:\n{said}")
        return result
