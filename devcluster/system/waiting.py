"""Waits for conditions."""

import time
from collections.abc import Callable

from devcluster.errors import StartError

INTERVAL = 0.1  # seconds
KUBECTL_INTERVAL = 0.25  # for conditions that start kubectl, which takes CPU time


def wait_until(
    condition: Callable[[], object], *, timeout: float, what: str, interval: float = INTERVAL
) -> None:
    """Wait until `condition` is true. Raises StartError, with `what`, after `timeout` seconds."""
    deadline = time.monotonic() + timeout
    while not condition():
        if time.monotonic() > deadline:
            raise StartError(f"gave up after {timeout:.0f} s: {what}")
        time.sleep(interval)
