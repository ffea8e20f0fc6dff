"""Runs the commands of the demo and checks their output."""

import json
import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass

from devcluster.cluster import Cluster
from devcluster.demo.story import Hear, Run

_TIMEOUT = 120.0  # seconds; usually 1
_JQ = re.compile(r"\s*\|\s*jq -r '\.(\w+) // empty'$")


class UnexpectedResultError(Exception):
    """A command of the demo had another result than expected."""


@dataclass(frozen=True)
class Result:
    """The output of a command (stdout and stderr) and its exit status."""

    output: str
    status: int


def run_command(cluster: Cluster, command: str) -> Result:
    """Run a command in a shell with the cluster's environment.

    `… | jq -r '.field // empty'` is evaluated here, because not every machine has jq.
    """
    jq = _JQ.search(command)
    try:
        process = subprocess.run(
            ["/bin/sh", "-c", _JQ.sub("", command)],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            encoding="utf-8",
            check=False,
            env=cluster.env,
            timeout=_TIMEOUT,
            process_group=cluster.process_group,
        )
    except subprocess.TimeoutExpired as error:
        output = (error.stdout or b"").decode("utf-8", "replace")
        return Result(f"{output}\n(no end after {_TIMEOUT:.0f} s)", 124)  # as timeout(1)
    if jq is None or process.returncode:
        return Result(process.stdout, process.returncode)
    values = [value.get(jq[1]) for value in _parse_objects(process.stdout)]
    return Result("".join(f"{value}\n" for value in values if value), 0)


def _parse_objects(text: str) -> Iterator[dict[str, str]]:
    """Parse JSON objects that follow each other."""
    decoder, text = json.JSONDecoder(), text.strip()
    while text:
        value, end = decoder.raw_decode(text)
        yield value
        text = text[end:].lstrip()


def check(action: Run | Hear, result: Result) -> None:
    """Raise UnexpectedResultError unless a command or a message was as expected."""
    run = action if isinstance(action, Run) else Run(f"({action.words})", action.shows)
    missing = [
        pattern
        for pattern in run.shows
        if not re.search(pattern, result.output, flags=re.MULTILINE)
    ]
    if not missing and run.fails == (result.status != 0):
        return
    end = "a failure" if run.fails else "exit status 0"
    expected = [f"Expected {end}", *(f"and output that matches {pattern!r}" for pattern in missing)]
    raise UnexpectedResultError(
        f"This command had an unexpected result:\n{run.command}\n{', '.join(expected)}.\nIt exited "
        f"with status {result.status} and printed:\n{result.output.strip() or '(nothing)'}"
    )
