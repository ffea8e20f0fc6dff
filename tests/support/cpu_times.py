"""A pytest plugin that records the CPU time of each test: ``pytest --cpu-times FILE``.

Each line has the test's CPU seconds, its elapsed seconds, and its name, with tabs in between. They
include its fixtures, and all processes that pytest has started, such as the control plane and the
operator. So the first test of a process is charged for the collection, and the first one that needs
a shared fixture for that. ``sort -rn FILE`` lists the costliest tests first.
"""

import os
import time
from collections.abc import Generator
from contextlib import suppress
from pathlib import Path

import psutil
import pytest

_UNTIL_NOW = pytest.StashKey[float]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--cpu-times", type=Path, help="Append each test's CPU time to this file.")


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, object, object]:
    file = item.config.option.cpu_times
    if file is None:
        return (yield)
    cpu_before, started = item.config.stash.get(_UNTIL_NOW, 0.0), time.monotonic()
    try:
        return (yield)
    finally:
        cpu_after = item.config.stash[_UNTIL_NOW] = cpu_seconds()
        line = f"{cpu_after - cpu_before:.2f}\t{time.monotonic() - started:.2f}\t{item.nodeid}"
        with (item.config.invocation_params.dir / file).open("a") as lines:
            lines.write(f"{line}\n")  # Workers share the file, so each line is one write.


def cpu_seconds() -> float:
    """The CPU time of this process and of its descendants, whether they still run or have ended."""
    seconds = sum(os.times()[:4])
    for process in psutil.Process().children(recursive=True) if _has_children() else ():
        with suppress(psutil.Error):
            seconds += sum(process.cpu_times()[:4])
    return seconds


def _has_children() -> bool:
    """Asking this is much cheaper than a list of all processes, which would slow unit tests down."""
    try:
        os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT)
    except ChildProcessError:
        return False
    return True
