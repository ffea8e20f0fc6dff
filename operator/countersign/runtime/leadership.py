"""Runs the leader election in a thread of its own, so that no request can delay a renewal."""

import asyncio
import time
import uuid
from collections.abc import Callable, Coroutine
from functools import cached_property
from threading import Thread

import structlog

from countersign.cluster.connection import Connection
from countersign.cluster.interface import JsonObject
from countersign.cluster.leader_election import (
    LEASE,
    NAMESPACES,
    REPORT,
    STALLED,
    KubernetesLease,
    LeaderElector,
    published_by_holder,
)
from countersign.errors import ConfigError
from countersign.settings import Settings
from countersign.timing.clock import Clock

log = structlog.get_logger()
_LEASES_PER_ROLLOUT = 20
"""For how many Lease durations replicas may serve different namespaces during a rollout."""


class Leadership:
    """The part of one process in the election. Only its thread uses ``connection``."""

    def __init__(
        self,
        settings: Settings,
        connection: Connection,
        clock: Clock,
        stalled_seconds: Callable[[], int | None],
        report: Callable[[], str] | None = None,
    ) -> None:
        """Set up the election for the operator's Lease.

        Each renewal calls ``stalled_seconds`` and ``report`` in the election's thread, and
        publishes their results as annotations of the Lease.
        """
        self._settings, self._connection, self._report = settings, connection, report
        self._stalled_seconds = stalled_seconds
        self._elector = LeaderElector(
            KubernetesLease(connection, namespace=settings.namespace, name=LEASE),
            clock,
            name=LEASE,
            holder=f"{settings.identity}_{uuid.uuid4().hex[:8]}",
            seconds=settings.lease_seconds,
            annotations=self._annotations,
        )
        self._unserved_since: float | None = None

    async def acquire(self) -> None:
        """Wait for the Lease. Raises ``ConfigError`` if its holder serves other namespaces."""
        await self._run(self._elector.acquire(self._check_holder))

    async def renew(self, lost: Callable[[], None]) -> None:
        """Keep the Lease. If it is lost, the thread calls ``lost``, even while others are busy."""

        async def keep() -> None:
            await self._elector.renew()
            lost()

        await self._run(keep())

    def is_leading(self) -> bool:
        """Whether this replica holds the Lease, and its last renewal is still valid.

        This is False after a long pause of the process, even before the thread notices the loss.
        """
        return self._elector.is_leading()

    async def release(self) -> None:
        await self._run(self._elector.release())

    async def close(self) -> None:
        await self._run(self._connection.close())
        loop, thread = self._thread
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()

    @cached_property
    def _thread(self) -> tuple[asyncio.AbstractEventLoop, Thread]:
        loop = asyncio.new_event_loop()
        thread = Thread(target=loop.run_forever, name="leader election", daemon=True)
        thread.start()
        return loop, thread

    async def _run(self, coroutine: Coroutine[None, None, None]) -> None:
        await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(coroutine, self._thread[0]))

    def _annotations(self) -> dict[str, str]:
        texts = {
            REPORT: self._report() if self._report else "",
            STALLED: str(self._stalled_seconds() or ""),
            NAMESPACES: ",".join(self._settings.watch_namespaces),
        }
        return {key: text for key, text in texts.items() if text}

    def _check_holder(self, lease: JsonObject) -> None:
        """Raise ``ConfigError`` if the leader keeps serving only some of our namespaces.

        A standby is of no use to the others. The error waits for as long as a rollout may take.
        """
        served, own = published_by_holder(lease, NAMESPACES), self._settings.watch_namespaces
        if served is None or (own and set(own) <= set(served.split(","))):
            self._unserved_since = None
            return
        problem = (
            f"The leader serves only the namespaces {served}, and this replica would serve "
            f"{','.join(own) or 'all'}. Operators cannot split the namespaces of a cluster. Give "
            "all replicas the same COUNTERSIGN_WATCH_NAMESPACES."
        )
        if self._unserved_since is None:
            self._unserved_since = time.monotonic()
            log.error("exiting soon, unless this is a rollout", problem=problem)
        waited = time.monotonic() - self._unserved_since
        if waited > _LEASES_PER_ROLLOUT * self._settings.lease_seconds:
            raise ConfigError(problem)
