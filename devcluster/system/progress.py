"""Shows the progress of builds and downloads: a bar on a terminal, else a line every 30 seconds."""

import re
import sys
import threading
import time
from collections import deque
from collections.abc import Generator
from contextlib import contextmanager
from dataclasses import dataclass, field

from rich.console import Console
from rich.progress import BarColumn, Progress, TextColumn, TimeElapsedColumn

_LINE_INTERVAL = 30.0  # seconds
_KEPT_LINES = 20
_SPINNER_DELAY = 2.0  # seconds

_DOWNLOAD = re.compile(r"go: downloading (\S+) \S+$")
_PACKAGE = re.compile(r"[\w.~-]+(/[\w.~-]+)*$")


@dataclass
class Compilation:
    """The progress of `go build -v`, computed from its output."""

    name: str
    expected: int
    packages: int = 0
    downloads: int = 0
    finished: bool = False
    messages: deque[str] = field(default_factory=lambda: deque(maxlen=_KEPT_LINES))

    def feed(self, line: str) -> None:
        """Process a line: a downloaded module, a compiled package, or an error message."""
        line = line.rstrip()
        if _DOWNLOAD.match(line):
            self.downloads += 1
        elif _PACKAGE.match(line):
            self.packages += 1
        elif line:
            self.messages.append(line)

    @property
    def share(self) -> float:
        """The estimated share that is done, 0 to 1."""
        return 1.0 if self.finished else min(0.99, self.packages / self.expected)

    def __str__(self) -> str:
        if self.finished:
            return f"{self.name}: built"
        if not self.packages:
            return f"{self.name}: {self.downloads} modules downloaded"
        return f"{self.name}: {self.packages} of about {self.expected} packages compiled"


@dataclass
class Transfer:
    """The progress of a download, in bytes. `size` is 0 if the server does not report it."""

    name: str
    size: int
    received: int = 0
    finished: bool = False

    @property
    def share(self) -> float:
        """The share that has been downloaded, 0 to 1."""
        return self.received / self.size if self.size else 0.0

    def __str__(self) -> str:
        size = f" of {self.size / 1e6:.0f}" if self.size else ""
        return f"{self.name}: {self.received / 1e6:.0f}{size} MB"


class Reporter:
    """Shows nothing. Its subclasses show the progress."""

    def say(self, text: str) -> None:
        """Show a message."""

    def update(self, step: Compilation | Transfer) -> None:
        """Show the progress."""


class LineReporter(Reporter):
    """Prints a line every 30 seconds, and one at the end."""

    def __init__(self) -> None:
        self._started = self._last = time.monotonic()

    def say(self, text: str) -> None:
        print(text, file=sys.stderr, flush=True)

    def update(self, step: Compilation | Transfer) -> None:
        now = time.monotonic()
        if step.finished or now - self._last >= _LINE_INTERVAL:
            self._last = now
            minutes, seconds = divmod(int(now - self._started), 60)
            self.say(f"{step} ({minutes}:{seconds:02})")


class BarReporter(Reporter):
    """Shows a progress bar."""

    def __init__(self, progress: Progress) -> None:
        self._progress = progress
        self._task = progress.add_task("", total=1.0, visible=False)

    def say(self, text: str) -> None:
        self._progress.console.print(text, highlight=False)

    def update(self, step: Compilation | Transfer) -> None:
        self._progress.update(self._task, completed=step.share, description=str(step), visible=True)


@contextmanager
def spinner(text: str, *, quiet: bool) -> Generator[None]:
    """Show a spinner on a terminal if the block takes longer than two seconds."""
    console = Console(stderr=True)
    if quiet or not console.is_terminal:
        yield
        return
    status = console.status(text)
    timer = threading.Timer(_SPINNER_DELAY, status.start)
    timer.daemon = True
    timer.start()
    try:
        yield
    finally:
        timer.cancel()
        timer.join()
        status.stop()


@contextmanager
def reporter(*, quiet: bool) -> Generator[Reporter]:
    """Return the reporter for standard error: a bar on a terminal, else lines."""
    if quiet:
        yield Reporter()
    elif not sys.stderr.isatty():
        yield LineReporter()
    else:
        columns = (BarColumn(), TimeElapsedColumn(), TextColumn("{task.description}"))
        with Progress(*columns, console=Console(stderr=True)) as progress:
            yield BarReporter(progress)
