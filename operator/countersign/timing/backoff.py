"""Exponential backoff."""

from collections import defaultdict
from datetime import datetime, timedelta

FIRST_RETRY = 30.0
_LAST_RETRY = 600.0
"""Seconds."""


def delay(failures: int, *, first: float = FIRST_RETRY, longest: float = _LAST_RETRY) -> float:
    """Return the seconds to wait: ``first`` after one failure, doubling with each further one."""
    return float(min(longest, first * 2.0 ** min(failures - 1, 16)))


class Backoff:
    """The retry times of failed tasks, by the UID of the request and the name of the task.

    They are only in memory, so a new process retries everything immediately.
    """

    def __init__(self, *, first: float = FIRST_RETRY, longest: float = _LAST_RETRY) -> None:
        """The wait is ``first`` seconds after one failure, and doubles up to ``longest``."""
        self._first, self._longest = first, longest
        self._retries: defaultdict[str, dict[str, tuple[int, datetime]]] = defaultdict(dict)
        """The number of failures, and the time of the next attempt."""

    def retry_at(self, uid: str, task: str) -> datetime | None:
        """Return when to retry a task, or None if it has not failed."""
        retry = self._retries.get(uid, {}).get(task)
        return retry[1] if retry is not None else None

    def failed(self, uid: str, task: str, now: datetime) -> None:
        failures = self._retries[uid].get(task, (0, now))[0] + 1
        seconds = delay(failures, first=self._first, longest=self._longest)
        self._retries[uid][task] = failures, now + timedelta(seconds=seconds)

    def succeeded(self, uid: str, task: str) -> None:
        retries = self._retries.get(uid, {})
        retries.pop(task, None)
        if not retries:
            self.forget(uid)

    def forget(self, uid: str) -> None:
        """Remove a request."""
        self._retries.pop(uid, None)
