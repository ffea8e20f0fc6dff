"""The body of Kopf's daemon: attempts to execute a request whenever it is approved."""

import asyncio
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import starmap

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import MOVING
from countersign.lifecycle.reconciler import Reconciler
from countersign.parsing.request_secrets import public_text
from countersign.runtime.tracked import TrackedRequest
from countersign.runtime.workqueue import WorkQueue, cancel_all
from countersign.telemetry.logs import hiding
from countersign.timing.clock import Clock
from countersign.timing.stopping import Stop

log = structlog.get_logger()


@dataclass(frozen=True)
class FailedAttempt:
    """An attempt that met a transient error. The next one is due in ``retry_after`` seconds."""

    message: str
    retry_after: float


class Attempts:
    """Executes the requests that the work queue hands over, and gives them back to it."""

    def __init__(
        self, reconciler: Reconciler, queue: WorkQueue, clock: Clock, *, sweep: float
    ) -> None:
        """Set up the attempts. ``sweep`` is the seconds to wait after one without a result."""
        self._reconciler = reconciler
        self._queue = queue
        self._clock = clock
        self._sweep = sweep
        self._running: dict[asyncio.Task[FailedAttempt | None], Stop] = {}

    async def until_failure(self, entry: TrackedRequest) -> FailedAttempt | None:
        """Execute a request whenever it is approved, until an attempt has to be retried.

        Returns None only when ``entry`` is closed: Kopf never restarts a daemon that has returned.
        """
        if entry.backing_off:
            entry.backing_off = False
            self._queue.add(entry.uid)  # It reads the request, so no cancellation is missed.
        while not entry.closed:
            await entry.ready.wait()
            async with entry.lock:
                if (request := entry.take_approved()) is None:
                    continue
                entry.stop = Stop()
                attempt = asyncio.create_task(self._attempt(entry, request, entry.stop))
                self._running[attempt] = entry.stop
                try:
                    failed = await attempt
                finally:
                    del self._running[attempt]
                    entry.stop = None
                if failed is not None:
                    entry.backing_off = True
                    # For the error that Kopf logs next, in this task.
                    structlog.contextvars.bind_contextvars(
                        request=entry.key, uid=entry.uid, phase=str(request.phase)
                    )
                    return failed
        return None

    async def drain(self, seconds: float) -> None:
        """Wait until the running attempts have written their outcome, and cancel late ones.

        An attempt that only watches a rollout is canceled immediately: the next leader resumes it.
        """
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await asyncio.gather(*starmap(_finish_or_hand_over, self._running.items()))
        if late := {each for each in self._running if not each.done()}:
            log.warning("stopped with executions in progress", count=len(late))
            await cancel_all(late)

    async def _attempt(
        self, entry: TrackedRequest, request: ApprovalRequest, stop: Stop
    ) -> FailedAttempt | None:
        try:
            result = await self._reconciler.execute(request, stop)
        except Exception as error:
            with hiding(partial(public_text, request)):
                log.exception("execution attempt failed", request=entry.key, error=str(error))
            self._queue.add_after(entry.uid, self._sweep)
            return None
        if entry.accept(request, result):
            self._queue.add(entry.uid)
        elif (seconds := result.seconds_until_next(self._clock.now(), self._sweep)) is not None:
            self._queue.add_after(entry.uid, seconds)
        after = result.saved or request
        if result.unwritten or after.phase not in MOVING or after.status.next_attempt_at is None:
            return None
        seconds = (after.status.next_attempt_at - self._clock.now()).total_seconds()
        message = public_text(after, after.status.message or "")  # Kopf logs it.
        return FailedAttempt(f"{entry.key}: {message}", max(0.0, seconds))


async def _finish_or_hand_over(attempt: asyncio.Task[FailedAttempt | None], stop: Stop) -> None:
    """Wait until an attempt ends, or cancel it as soon as it only watches."""
    while not attempt.done():
        if stop.only_watching.is_set():
            await cancel_all({attempt})
            return
        watching = asyncio.create_task(stop.only_watching.wait())
        try:
            await asyncio.wait((attempt, watching), return_when=asyncio.FIRST_COMPLETED)
        finally:
            watching.cancel()
