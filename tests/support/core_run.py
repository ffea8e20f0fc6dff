"""Runs the core tests in parallel parts, with one progress line and one summary: `make test`.

Each argument lists the files and folders of one part. A part collects only those, whereas each of
pytest's own workers would collect all tests.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from tests.support.tiers import advice_on_skips

_LINE_INTERVAL = 15.0
_POLL_INTERVAL = 0.5
_FAILURES = ("failed", "error")


class _Part:
    """One process of pytest, and the results that it has reported so far."""

    def __init__(self, paths: list[str], folder: Path, *, is_first: bool) -> None:
        self.output, tally = folder / "output", folder / "tally"
        self.collected: int | None = None
        self.results: list[dict[str, str]] = []
        self._tally, self._position = tally, 0
        folder.mkdir()
        tally.touch()
        options = ("-q", "-rfE", "-m", "core", "-p", "tests.support.tally", f"--tally={tally}")
        profile = f"--hypothesis-profile={os.environ.get('EXAMPLES', 'brief')}"
        # The first part takes longest, so it gets the CPU first.
        command = [*(() if is_first else ("nice",)), sys.executable, "-m", "pytest", profile]
        with self.output.open("w") as output:
            self.process = subprocess.Popen(
                [*command, *options, *paths], stdout=output, stderr=subprocess.STDOUT
            )

    def new_failures(self) -> Iterator[str]:
        """Read the lines that are complete, and yield the tests that have failed in them."""
        with self._tally.open("rb") as file:
            file.seek(self._position)
            lines = [line for line in file if line.endswith(b"\n")]
        self._position += sum(map(len, lines))
        for entry in map(json.loads, lines):
            if "collected" in entry:
                self.collected = entry["collected"]
                continue
            self.results.append(entry)
            if entry["outcome"] in _FAILURES:
                yield entry["test"]


def _progress(parts: list[_Part], seconds: float) -> str:
    results = [*part.results for part in parts]
    done, failed = (
        len({r["test"] for r in results}),
        sum(r["outcome"] in _FAILURES for r in results),
    )
    is_counted = all(part.collected is not None for part in parts)
    total = f" of {sum(part.collected or 0 for part in parts)}" if is_counted else ""
    minutes, rest = divmod(int(seconds), 60)
    return f"{done}{total} tests have run{f', {failed} failed' if failed else ''} ({minutes}:{rest:02})"


def _follow(parts: list[_Part], started: float) -> None:
    """Show the progress until all parts have ended: in place on a terminal, or else as lines."""
    is_terminal, next_line = sys.stdout.isatty(), _LINE_INTERVAL
    erase = "\r\x1b[K" if is_terminal else ""
    while running := [part for part in parts if part.process.poll() is None]:
        with suppress(subprocess.TimeoutExpired):
            running[0].process.wait(_POLL_INTERVAL)
        _announce_failures(parts, erase)
        seconds = time.monotonic() - started
        if is_terminal:
            print(erase + _progress(parts, seconds), end="", flush=True)
        elif seconds >= next_line:
            print(_progress(parts, seconds), flush=True)
            next_line = seconds + _LINE_INTERVAL
    _announce_failures(parts, erase)
    print(erase, end="")


def _announce_failures(parts: list[_Part], erase: str) -> None:
    for test in (*part.new_failures() for part in parts):
        print(f"{erase}Failed test: {test}", flush=True)  # `.ci/run` looks for these lines.


def _summary(parts: list[_Part], seconds: float) -> Iterator[str]:
    """Yield pytest's own report of each part that has failed, and then the results of all."""
    broken = [part for part in parts if part.process.returncode]
    yield from (part.output.read_text("utf-8", "replace") for part in broken)
    results = [*part.results for part in parts]
    reasons = [result["reason"] for result in results if result["outcome"] == "skipped"]
    if advice := advice_on_skips(reasons):
        yield advice
    yield from (f"{reason} ({count})" for reason, count in Counter(reasons).items())
    yield from (f"FAILED {each['test']}" for each in results if each["outcome"] in _FAILURES)
    for part in (part for part in broken if part.process.returncode != 1):
        yield f"pytest ended with the status {part.process.returncode}, so some tests did not run."
    counts = Counter(result["outcome"] for result in results)
    totals = ", ".join(f"{count} {outcome}" for outcome, count in sorted(counts.items()))
    yield f"{totals or 'no tests ran'} in {seconds:.0f}s"


def main(arguments: list[str]) -> int:
    started = time.monotonic()
    with tempfile.TemporaryDirectory() as folder:
        parts = [
            _Part(paths.split(), Path(folder, str(index)), is_first=index == 0)
            for index, paths in enumerate(arguments)
        ]
        try:
            _follow(parts, started)
        except KeyboardInterrupt:  # The parts have got it too, and stop their control planes.
            _follow(parts, started)
        print(*_summary(parts, time.monotonic() - started), sep="\n")
    return int(any(part.process.returncode for part in parts))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
