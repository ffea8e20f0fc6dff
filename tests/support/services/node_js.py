"""Runs Node.js with the packages of ``tests/browser/package-lock.json``, which make installs."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

FOLDER = Path(__file__).parents[3] / ".tools" / "npm"
"""Programs that run in this folder find the packages."""


@contextmanager
def node_server(source: str, *arguments: str) -> Iterator[None]:
    """Run an ES module that prints "ready", and exits when its input is closed."""
    with subprocess.Popen(
        ["node", "--input-type=module", "--eval", source, *arguments],
        cwd=FOLDER,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as process:
        assert process.stdout is not None
        assert process.stdout.readline() == "ready\n"
        yield
