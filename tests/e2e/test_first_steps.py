"""The README's first steps, copied into a shell, on a cluster that has nothing of ours."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import pytest

from devcluster import Options, start

ROOT = Path(__file__).parents[2]


def blocks() -> list[str]:
    """The commands below "Try it"."""
    text = (ROOT / "README.md").read_text("utf-8").partition("## Try it\n")[2].partition("\n## ")[0]
    found = re.findall(r"(?:^    .*\n)+", text, re.MULTILINE)
    return [re.sub(r"^    ", "", each, flags=re.MULTILINE) for each in found]


@pytest.mark.oldest
def test_whoever_copies_the_first_commands_gets_an_approved_restart() -> None:
    install, steps = blocks()
    apply, run = install.splitlines()
    command, _, for_old = apply.partition("#")
    run = run.partition("#")[0].removeprefix("pipx install . && ").strip()
    with start(Options(install=False)) as cluster:
        if cluster.project_manifests.name == "before-1.36":
            command = f"kubectl apply --server-side -k {for_old.partition(': ')[2]}"
        shell = {"cwd": ROOT, "env": cluster.env, "text": True, "shell": True, "timeout": 120}
        subprocess.run(command, check=True, capture_output=True, **shell)
        any_port = {**cluster.env, "COUNTERSIGN_PROBE_PORT": "0"}
        operator = cluster.process("operator", [sys.executable, "-m", *run.split()], env=any_port)
        operator.start()
        try:
            done = subprocess.run(
                f"set -e\n{steps}",
                check=False,
                capture_output=True,
                stdin=subprocess.DEVNULL,
                **shell,
            )
        finally:
            operator.terminate()
        assert done.returncode == 0, done.stdout + done.stderr + operator.tail()
    assert "try/restart is Succeeded. Restart Deployment try/web" in done.stdout
