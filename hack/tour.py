"""Runs the demo, and records the tour and the README's pictures: ``python -m hack.tour``.

It requires Chromium. The tour's introduction and its last section are kept.
"""

import re
import shutil
from collections.abc import Iterable, Iterator
from itertools import groupby
from pathlib import Path

from playwright.sync_api import sync_playwright

from devcluster import Cluster
from devcluster.demo.cluster import demo_cluster
from devcluster.demo.commands import check, run_command
from devcluster.demo.steps import SHOW_RIGHT_FIX, STORY, WAIT_FOR_BAD_RELEASE, WAIT_FOR_RIGHT_FIX
from devcluster.demo.story import Action, Run, Say
from devcluster.demo.terminal import Terminal
from devcluster.system.signals import raise_on_signals
from devcluster.system.waiting import wait_until

TOUR = Path(__file__).parents[1] / "docs/getting-started/tour.md"
_FIRST, _LAST = "## The cluster", "## What's next"
_PICTURES = {
    SHOW_RIGHT_FIX: ("more-memory", "repair-pending"),
    WAIT_FOR_RIGHT_FIX: ("more-memory", "repair-outcome"),
    WAIT_FOR_BAD_RELEASE: ("new-release", "repair-rolled-back"),
}
"""After which command to take a picture: the request that it shows, and the name of its files."""


def _take_picture(cluster: Cluster, request: str, name: str) -> None:
    """Save the page of a request as Alice sees it on a phone, in both themes."""
    command = ["kubectl", "countersign", "ui", "--context=alice", "--no-browser"]
    ui = cluster.process(name, command, env=cluster.env)
    ui.start()
    wait_until(lambda: "/login" in ui.tail(), timeout=60, what="the link of the web UI")
    [(link, address)] = re.findall(r"((http://\S+)/login\S+)", ui.tail())
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(viewport={"width": 390, "height": 610}, device_scale_factor=2)
        page.goto(link)
        page.goto(f"{address}/requests/shop/{request}")
        for theme in ("light", "dark"):
            page.emulate_media(color_scheme=theme)
            page.screenshot(path=TOUR.parents[1] / f"images/{name}-{theme}.png")
    ui.terminate()


def _transcript(cluster: Cluster, run: Run) -> str:
    result = run_command(cluster, run.command)
    check(run, result)
    if run in _PICTURES:
        _take_picture(cluster, *_PICTURES[run])
    lines = [f"$ {run.command}", *result.output.strip("\n").splitlines()]
    return "\n".join(line.rstrip() for line in lines)


def _paragraphs(cluster: Cluster, actions: Iterable[Action]) -> Iterator[str]:
    """Each text, and one block for the commands between two texts."""
    for _, group in groupby(actions, type):
        same = list(group)
        yield from (each.text for each in same if isinstance(each, Say))
        if runs := [_transcript(cluster, each) for each in same if isinstance(each, Run)]:
            yield "```console\n" + "\n\n".join(runs) + "\n```"


def main() -> None:
    """Replace the recorded part of the page."""
    raise_on_signals()
    page = TOUR.read_text()
    before, after = page[: page.index(_FIRST)], page[page.index(_LAST) :]
    with demo_cluster(Terminal(), STORY) as (cluster, _):
        parts = [_FIRST, *_paragraphs(cluster, STORY.introduction)]
        for number, step in enumerate(STORY.steps, 1):
            parts += [f"## {number}. {step.title}", *_paragraphs(cluster, step.actions)]
            parts.append(f"**✓ {step.conclusion}**")
    TOUR.write_text(before + "\n\n".join([*parts, after]))


if __name__ == "__main__":
    main()
