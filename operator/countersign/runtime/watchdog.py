"""Ends the process if its event loop hangs. Outside a pod, no liveness probe does that."""

import asyncio
import faulthandler
import signal
import time

REPORT_SECONDS = 15
EXIT_SECONDS = 120
"""A busy loop still runs all tasks in turn, so it never pauses one for nearly this long."""
_TRACEBACK_SECONDS = 5


class Watchdog:
    """Its timers run no Python code, because the code that hangs may hold the interpreter lock."""

    def __init__(self) -> None:
        self._alive_at: float | None = None

    async def run(self) -> None:
        """Postpone the exit every second. Runs until canceled."""
        try:
            while True:
                self._alive_at = time.monotonic()
                faulthandler.dump_traceback_later(EXIT_SECONDS, exit=True)
                # If no one reads standard error, writing the traceback hangs as well.
                signal.alarm(EXIT_SECONDS + _TRACEBACK_SECONDS)
                await asyncio.sleep(1)
        finally:
            self._alive_at = None
            faulthandler.cancel_dump_traceback_later()
            signal.alarm(0)

    def stalled_seconds(self) -> int | None:
        """For how long the loop has not run; None below ``REPORT_SECONDS``. Thread-safe."""
        alive_at = self._alive_at
        seconds = 0 if alive_at is None else int(time.monotonic() - alive_at)
        return seconds if seconds >= REPORT_SECONDS else None
