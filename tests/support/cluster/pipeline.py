"""Runs the command of the guide on pipelines, as it is printed there."""

import json
import os
import re
import subprocess
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.support.cluster.plugin import People, Said
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

GUIDE = Path(__file__).parents[3] / "docs/guides/pipelines.md"


def guide_command(expires: str = "1h", release: str | None = "web") -> list[str]:
    """Return the words of the guide's command, which releases the files in `release/`."""
    blocks = re.findall(r"```sh\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    [command] = (block for block in blocks if "--if-changed" in block)
    assert "--release web" in command
    command = command.replace("--release web", f"--release {release}" if release else "")
    return command.replace("--expires 1h", f"--expires {expires}").split()


def label_as_released(team: Team, *objects: JsonObject) -> None:
    """Give existing objects the label that a first run would, so that they need no change."""
    for body in objects:
        value = "" if body["kind"] == "ConfigMap" else "web"
        labels = {"metadata": {"labels": {"countersign.dev/release": value}}}
        name = body["metadata"]["name"]
        team.by("admin").merge(body["kind"], team.namespace, name, labels).accepted()


def run_pipeline(
    team: Team, folder: Path, *objects: JsonObject, approves: bool = True, **options: Any
) -> Said:
    """Release the objects as the user `agent`. Approvers approve what the run proposes."""
    with started_pipeline(team, folder, *objects, **options) as run:
        if approves:
            answer_until_end(team, run, team.approve)
        return ended(run)


def answer_until_end(
    team: Team, run: subprocess.Popen[str], answer: Callable[[str], object]
) -> None:
    """Answer each request of a run once."""
    answered = set[str]()
    while run.poll() is None:
        eventually(
            lambda: run.poll() is not None or {*approvable(team)} - answered,
            what="a proposal",
        )
        for name in {*approvable(team)} - answered:
            answered.add(name)
            answer(name)


@contextmanager
def started_pipeline(
    team: Team,
    folder: Path,
    *objects: JsonObject,
    expires: str = "1h",
    extra: Sequence[str] = (),
    programs: Path | None = None,
    release: str | None = "web",
) -> Iterator[subprocess.Popen[str]]:
    """Add the objects to the release's files, and run the command until the block ends.

    ``programs`` is a folder with a released plugin, which may not know ``--release``.
    """
    (folder / "release").mkdir(exist_ok=True)
    for each in objects:
        (folder / "release" / f"{each['kind']}.json").write_text(json.dumps(each))
    config = team.kubectl("config", "view", "--raw", "--minify", "-o", "json", user="agent").stdout
    kubeconfig = json.loads(config)
    kubeconfig["contexts"][0]["context"]["namespace"] = team.namespace
    (folder / "kubeconfig").write_text(json.dumps(kubeconfig))
    env = People(team, folder / "kubeconfig").env
    if programs is not None:
        env["PATH"] = f"{programs}{os.pathsep}{env['PATH']}"
    with subprocess.Popen(
        [*guide_command(expires, None if programs else release), *extra],
        cwd=folder,
        env=env,
        text=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
    ) as run:
        try:
            yield run
        finally:
            run.terminate()


def ended(run: subprocess.Popen[str]) -> Said:
    return Said(*run.communicate(timeout=180), run.returncode)


def approvable(team: Team) -> list[str]:
    """Return the names of the requests that an approval would run."""
    return [
        name
        for name in (each["metadata"]["name"] for each in team.every("ApprovalRequest"))
        if _is_approvable(team.request(name))
    ]


def _is_approvable(request: JsonObject) -> bool:
    status = request.get("status", {})
    is_planned = status.get("phase") == "Pending" and "plan" in status
    return is_planned and not request["spec"].get("dryRun")
