"""Users who run ``kubectl countersign``, as the executable or, faster, in this process."""

import io
import json
import os
import pty
import re
import select
import shutil
import subprocess
import sys
import termios
from collections.abc import Callable
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from countersign.cli.plugin.app import invoke
from countersign.cluster.transport import kubectl_start
from tests.support.cluster.team import Team

ESCAPE = "\x1b"
# This makes Ctrl-C send a signal to the process that runs in the terminal.
_AT_ITS_TERMINAL = """
import fcntl, os, sys, termios
os.setsid()
fcntl.ioctl(0, termios.TIOCSCTTY, 0)
os.execvp(sys.argv[1], sys.argv[1:])
"""
_COLOURS = re.compile(r"\x1b\[[0-9;?]*[a-zA-Z]")


@dataclass(frozen=True)
class Said:
    """The output and exit status of a command."""

    out: str
    err: str
    status: int

    @property
    def json(self) -> Any:
        """Its output, read as JSON."""
        return json.loads(self.out)


@dataclass(frozen=True)
class People:
    """All users in one namespace."""

    team: Team
    kubeconfig: Path | None = None

    def kubectl(self, user: str, *args: str, input: str | None = None) -> Said:  # noqa: A002 - as subprocess
        """Run the executable: kubectl finds the plugin on PATH; its output is a pipe."""
        return self.plain(*self._words(user, args)[2:], input=input)

    def plain(self, *args: str, input: str | None = None) -> Said:  # noqa: A002 - as subprocess
        """``kubectl countersign`` with these words and no others."""
        done = subprocess.run(
            ["kubectl", "countersign", *args],
            input=input,
            stdin=subprocess.DEVNULL if input is None else None,
            capture_output=True,
            text=True,
            encoding="utf-8",
            check=False,
            env=self.env,
            timeout=120,
        )
        return Said(done.stdout, done.stderr, done.returncode)

    def typed(
        self, user: str, *args: str, keys: str = "", width: int = 100, after: str = ""
    ) -> Said:
        """The same at a terminal."""
        return self.at_terminal(*self._words(user, args)[2:], keys=keys, width=width, after=after)

    def at_terminal(
        self, *args: str, keys: str | Callable[[str], str] = "", width: int = 100, after: str = ""
    ) -> Said:
        """``kubectl countersign`` with these words, where ``keys`` are pressed; both streams.

        They are pressed immediately, or when the text ``after`` is seen. A function chooses them
        from the output until then.

        The terminal does not echo: early keys would appear in the middle of the output.
        """
        master, slave = pty.openpty()
        modes = termios.tcgetattr(slave)
        modes[3] &= ~termios.ECHO
        termios.tcsetattr(slave, termios.TCSANOW, modes)
        environment = {**self.env, "TERM": "xterm-256color", "COLUMNS": str(width)}
        environment.pop("NO_COLOR", None)
        with subprocess.Popen(
            [sys.executable, "-c", _AT_ITS_TERMINAL, "kubectl", "countersign", *args],
            stdin=slave,
            stdout=slave,
            stderr=slave,
            env=environment,
        ) as process:
            os.close(slave)
            text = _until(master, after) if after else ""
            os.write(master, (keys(text) if callable(keys) else keys).encode())
            text += _until(master, None)
            status = process.wait(60)
        os.close(master)
        return Said(text.replace("\r\n", "\n"), "", status)

    def run(self, user: str, *args: str) -> Said:
        """The same in this process: the same code and the same API server, without its start.

        Unless the test has its own kubeconfig, it connects directly, which saves starting
        ``kubectl proxy`` and its guard. The other methods go through kubectl.
        """
        out, err = io.StringIO(), io.StringIO()
        kubeconfig = self.kubeconfig or self.team.cluster.kubeconfig
        place = ("--context", user, "--kubeconfig", str(kubeconfig))
        everywhere = () if "-A" in args or "-n" in args else ("-n", self.team.namespace)
        lookup = shutil if self.kubeconfig else SimpleNamespace(which=lambda _: None)
        with (
            redirect_stdout(out),
            redirect_stderr(err),
            patch.object(kubectl_start, "shutil", lookup),
        ):
            status = invoke(_with_options(args, *place, *everywhere))
        return Said(out.getvalue(), err.getvalue(), status)

    def options(self, user: str) -> str:
        """The options of ``run`` for the cluster, as commands to copy repeat them."""
        return f" --context {user} --kubeconfig {self.kubeconfig or self.team.cluster.kubeconfig}"

    @property
    def env(self) -> dict[str, str]:
        """The cluster's environment, without color settings."""
        forced = ("FORCE_COLOR", "TTY_COMPATIBLE", "TTY_INTERACTIVE")
        env = {key: value for key, value in self.team.cluster.env.items() if key not in forced}
        return env | ({"KUBECONFIG": str(self.kubeconfig)} if self.kubeconfig else {})

    def _words(self, user: str, args: tuple[str, ...]) -> list[str]:
        everywhere = () if "-A" in args or "-n" in args else ("-n", self.team.namespace)
        return ["kubectl", "countersign", *_with_options(args, "--context", user, *everywhere)]


def _with_options(args: tuple[str, ...], *options: str) -> list[str]:
    end = args.index("--") if args[:1] == ("exec",) and "--" in args else len(args)
    return [*args[:end], *options, *args[end:]]


def without_colours(text: str) -> str:
    """What a user reads on a terminal."""
    return _COLOURS.sub("", text)


def _until(master: int, seen: str | None) -> str:
    """What comes until a text is seen, or until the other side is closed."""
    text = b""
    while select.select([master], [], [], 60)[0]:
        try:
            part = os.read(master, 65536)
        except OSError:  # The other side is closed.
            break
        text += part
        if not part or (seen is not None and seen.encode() in text):
            break
    return text.decode("utf-8", "replace")
