"""Leader election by a Lease, so that only one replica is active.

It prevents duplicate work. Preconditions of the writes make sure that an action runs only once,
even if two replicas are active. Only a creation has none, and relies on ``is_leading``.

The official client's leader election cannot release a Lease, needs two requests for each renewal
and writes local times without a time zone.
"""

import asyncio
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from importlib.metadata import version

import structlog

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import part, strings
from countersign.errors import AbsentError, ApiError, ConflictError
from countersign.schema.models import format_time
from countersign.schema.resources import GROUP
from countersign.timing.clock import Clock

log = structlog.get_logger()
LEASE = "countersign-operator"
_LEADER, REPORT, NAMESPACES = f"{GROUP}/leader", f"{GROUP}/report", f"{GROUP}/watched-namespaces"
"""Annotations of the Lease: its holder's version, failing notifications, and namespaces.

Each begins with the holder, because an operator that does not write one leaves it as it is.
"""
STALLED = f"{GROUP}/stalled"
"""Like those, with the seconds for which the holder's event loop has not run. Usually absent."""
_MAX_POLL_INTERVAL = 2.0
"""Seconds between two attempts to acquire a Lease."""


class KubernetesLease:
    """Reads and writes one Lease as the operator's own account. All methods raise ``ApiError``."""

    def __init__(self, connection: Connection, *, namespace: str, name: str) -> None:
        self._connection = connection
        self._leases = ObjectPath("coordination.k8s.io/v1", "leases", namespace)
        self._lease = replace(self._leases, name=name)

    async def read(self) -> JsonObject:
        return await self._connection.request(Call("GET", self._lease.url))

    async def create(self, body: JsonObject) -> JsonObject:
        return await self._connection.request(Call("POST", self._leases.url, body))

    async def replace(self, body: JsonObject) -> JsonObject:
        """Replace the Lease. If its resource version is not that in ``body``, the error is 409."""
        return await self._connection.request(Call("PUT", self._lease.url, body))


class LeaderElector:
    """Acquires, renews and releases one Lease."""

    def __init__(
        self,
        leases: KubernetesLease,
        clock: Clock,
        *,
        name: str,
        holder: str,
        seconds: float,
        annotations: Callable[[], dict[str, str]] = dict,
    ) -> None:
        """``holder`` must be unique to this process. The Lease expires after ``seconds``.

        Each renewal publishes the result of ``annotations``.
        """
        self._leases = leases
        self._clock = clock
        self._name = name
        self._holder = holder
        self._seconds = seconds
        self._version = version("countersign-operator")
        self._annotations = annotations
        self._lease: JsonObject = {}
        self._expires = float("-inf")

    def is_leading(self) -> bool:
        """Whether the last renewal is still valid. Thread-safe."""
        return time.monotonic() < self._expires

    async def acquire(self, waiting: Callable[[JsonObject], None] = lambda _: None) -> None:
        """Acquire the Lease as soon as it is free, released or expired.

        It has expired if its version has not changed for its duration. Its ``renewTime`` is not
        used, because the holder's clock may differ from ours. ``waiting`` gets the Lease each
        time that another process holds it.
        """
        seen_version, seen_at = "", time.monotonic()
        while True:
            try:
                lease = await self._read_or_create()
                version = lease["metadata"]["resourceVersion"]
                if version != seen_version:
                    seen_version, seen_at = version, time.monotonic()
                duration = float(part(lease, "spec").get("leaseDurationSeconds") or 0)
                if _holder(lease) in ("", self._holder) or time.monotonic() - seen_at > duration:
                    await self._hold(lease)
                    log.info("lease acquired", lease=self._name, holder=self._holder)
                    return
                waiting(lease)
            except ApiError as error:
                if not isinstance(error, ConflictError):
                    log.warning("failed to acquire the lease; retrying", error=str(error))
            await asyncio.sleep(min(self._seconds / 5, _MAX_POLL_INTERVAL))

    async def renew(self) -> None:
        """Renew the Lease repeatedly. Returns when it is lost.

        It is given up after two thirds of its duration without a renewal. No other replica can
        acquire it before it expires.
        """
        held = True
        while held:
            try:
                async with asyncio.timeout(self._seconds * 2 / 3):
                    held = await self._renew_once()
            except TimeoutError:
                break
        log.error("lease lost", lease=self._name, holder=self._holder)

    async def _renew_once(self) -> bool:
        """Wait a fifth of the duration and renew the Lease, with retries. False if it is lost."""
        await asyncio.sleep(self._seconds / 5)
        while True:
            try:
                async with asyncio.timeout(self._seconds / 3):
                    await self._hold(self._lease)
            except (ApiError, TimeoutError) as error:
                log.warning("lease could not be renewed", error=str(error) or "timed out")
                conflict = isinstance(error, ConflictError)
                if conflict and not await self._is_still_held():
                    return False
            else:
                return True
            await asyncio.sleep(self._seconds / 30)

    async def release(self) -> None:
        """Release the Lease, so that another replica can acquire it immediately."""
        if _holder(self._lease) != self._holder:
            return
        body = self._held(self._lease)
        body["spec"] |= {"holderIdentity": "", "leaseDurationSeconds": 1}
        try:
            await self._leases.replace(body)
        except ApiError as error:
            log.warning("failed to release the lease; it will expire", error=str(error))

    async def _hold(self, lease: JsonObject) -> None:
        sent = time.monotonic()  # Other replicas cannot see the write any earlier.
        self._lease = await self._leases.replace(self._held(lease))
        self._expires = sent + round(self._seconds)

    async def _is_still_held(self) -> bool:
        """Read the Lease after a conflict: a renewal may have succeeded without a response."""
        try:
            self._lease = await self._leases.read()
        except ApiError:
            return True  # Unknown: the timeout in ``renew`` decides.
        return _holder(self._lease) == self._holder

    async def _read_or_create(self) -> JsonObject:
        with suppress(AbsentError):
            return await self._leases.read()
        lease = {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease"}
        return await self._leases.create({**lease, "metadata": {"name": self._name}, "spec": {}})

    def _held(self, lease: JsonObject) -> JsonObject:
        """Return the Lease as held by this process and renewed now."""
        now, spec = format_time(self._clock.now()), part(lease, "spec")
        renewal = _holder(lease) == self._holder
        own = {_LEADER: self._version, **self._annotations()}
        annotations = strings(lease, "metadata", "annotations")
        annotations.pop(STALLED, None)
        annotations |= {key: f"{self._holder} {text}" for key, text in own.items()}
        return {
            **lease,
            "metadata": {**part(lease, "metadata"), "annotations": annotations},
            "spec": {
                "holderIdentity": self._holder,
                "leaseDurationSeconds": round(self._seconds),
                "acquireTime": spec.get("acquireTime") if renewal else now,
                "renewTime": now,
                "leaseTransitions": int(spec.get("leaseTransitions") or 0) + (0 if renewal else 1),
            },
        }


def leading_version(lease: JsonObject) -> str | None:
    """The version of the operator that holds the Lease; None if it has not written it."""
    return published_by_holder(lease, _LEADER)


def published_by_holder(lease: JsonObject, key: str) -> str | None:
    """The text of an annotation; None unless the present holder has written it."""
    holder, _, text = strings(lease, "metadata", "annotations").get(key, "").partition(" ")
    return text if holder and holder == _holder(lease) else None


def _holder(lease: JsonObject) -> str:
    return str(part(lease, "spec").get("holderIdentity") or "")
