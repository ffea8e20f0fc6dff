"""Runs the demo, and records its output in the tour: ``python -m hack.tour``.

The page's introduction and its last section are written by hand, and are kept.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby
from pathlib import Path

from devcluster import Cluster
from devcluster.demo.cluster import demo_cluster
from devcluster.demo.commands import check, run_command
from devcluster.demo.steps import STORY
from devcluster.demo.story import Action, Run, Say
from devcluster.demo.terminal import Terminal
from devcluster.system.signals import raise_on_signals

TOUR = Path(__file__).parents[1] / "docs/getting-started/tour.md"
_FIRST, _LAST = "## The cluster", "## What's next"


def _transcript(cluster: Cluster, run: Run) -> str:
    result = run_command(cluster, run.command)
    check(run, result)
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
    page = TOUR.read_text("utf-8")
    before, after = page[: page.index(_FIRST)], page[page.index(_LAST) :]
    with demo_cluster(Terminal(), STORY) as (cluster, _):
        parts = [_FIRST, *_paragraphs(cluster, STORY.introduction)]
        for number, step in enumerate(STORY.steps, 1):
            parts += [f"## {number}. {step.title}", *_paragraphs(cluster, step.actions)]
            parts.append(f"**✓ {step.conclusion}**")
    TOUR.write_text(before + "\n\n".join([*parts, after]), "utf-8")


if __name__ == "__main__":
    main()
