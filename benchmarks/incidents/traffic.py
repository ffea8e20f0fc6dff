"""A client that sends steady traffic through a Service, and counts the pods that answer."""

import socket
import threading
import time
from dataclasses import dataclass, field
from typing import Literal, Self

Level = Literal["up", "degraded", "down"]
"""At least nine of ten requests succeed, some do, or at most one of ten does."""

_WINDOW = 4
"""Seconds. Of four pods, one gets none of 48 requests about once in 250,000 windows."""
_OUTAGE = 3
"""How many requests must fail in a row."""


@dataclass
class Traffic:
    """Sends requests in a thread of its own, until the block ends."""

    address: tuple[str, int]
    per_second: int = 12
    timeout: float = 0.25
    answers: list[tuple[float, bytes | None]] = field(default_factory=list)
    """The time of each request, and the name of the pod that answered."""
    _stop: threading.Event = field(default_factory=threading.Event)

    def __enter__(self) -> Self:
        threading.Thread(target=self._send, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stop.set()

    def serving(self, start: float, most: int) -> list[int]:
        """Return how many pods answered around each second since ``start``."""
        seconds: list[set[bytes]] = [set() for _ in range(int(time.time() - start) + 1)]
        for at, pod in list(self.answers):
            if pod is not None and 0 <= at - start < len(seconds):
                seconds[int(at - start)].add(pod)
        half = _WINDOW // 2
        return [
            min(most, len(set().union(*seconds[max(0, at - half) : at + half])))
            for at in range(len(seconds) - half)
        ]

    def failed(self, start: float, end: float) -> tuple[int, int]:
        """Return how many requests failed in a period, and how many were sent."""
        pods = [pod for at, pod in list(self.answers) if start <= at <= end]
        return pods.count(None), len(pods)

    def level(self, seconds: int) -> Level:
        """Return how well the requests of the last seconds were served."""
        failed, sent = self.failed(time.time() - seconds, time.time())
        return "down" if failed >= 0.9 * sent else "up" if failed <= 0.1 * sent else "degraded"

    def shares(self, start: float) -> list[int]:
        """Return the percentage of requests that succeeded in each five seconds since ``start``."""
        periods = (self.failed(at, at + 5) for at in range(int(start), int(time.time()), 5))
        return [100 * (sent - failed) // max(1, sent) for failed, sent in periods]

    def first_outage(self, start: float, end: float) -> float | None:
        """Return when several requests in a row first failed in a period."""
        answers = [(at, pod) for at, pod in list(self.answers) if start <= at <= end]
        for index, (at, _) in enumerate(answers):
            if [pod for _, pod in answers[index : index + _OUTAGE]] == [None] * _OUTAGE:
                return at
        return None

    def _send(self) -> None:
        while not self._stop.wait(1 / self.per_second):
            self.answers.append((time.time(), self._request()))

    def _request(self) -> bytes | None:
        try:
            with socket.create_connection(self.address, self.timeout) as connection:
                connection.sendall(b"GET /hostname HTTP/1.0\r\n\r\n")
                with connection.makefile("rb") as response:
                    head, _, body = response.read().partition(b"\r\n\r\n")
        except OSError:
            return None
        return body if b" 200 " in head else None
