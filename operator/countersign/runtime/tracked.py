"""What the operator keeps in memory about a request that is not complete."""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.lifecycle.reconciler import Reconciled, Unwritten
from countersign.timing.stopping import Stop


@dataclass
class TrackedRequest:
    """The state that the work queue and Kopf's daemon share for one request."""

    uid: str
    namespace: str
    name: str
    version: int = 0
    """The newest resource version that was seen."""
    latest: Mapping[str, Any] | ApprovalRequest | None = None
    """The newest version, until it is reconciled or executed."""
    removed: Mapping[str, Any] | None = None
    """The object of a DELETED event; empty if it is not known."""
    removal_due: datetime | None = None
    """By when the DELETED event of a request that we know to be complete should have come."""
    unwritten: Unwritten | None = None
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    """Held during a transition, so that the work queue and the daemon never act together."""
    ready: asyncio.Event = field(default_factory=asyncio.Event)
    """Wakes the daemon: ``latest`` is approved, or the entry is closed."""
    closed: bool = False
    """Whether the request is complete or deleted, or the operator is stopping."""
    backing_off: bool = False
    """Whether the daemon has reported a failed attempt, and Kopf has not called it again yet."""
    stop: Stop | None = None
    """Stops the attempt that is running; None if there is none."""

    @property
    def key(self) -> str:
        return f"{self.namespace}/{self.name}"

    def accept(self, request: ApprovalRequest, result: Reconciled) -> bool:
        """Remember the result of a transition; returns whether it has written a new version."""
        self.unwritten, saved = result.unwritten, result.saved
        if result.unwritten is not None:
            self.latest = None  # Read it again; a version that came meanwhile is out of date.
        # The version stays the same if the write has changed nothing.
        if saved is None or saved.metadata.resource_version == request.metadata.resource_version:
            return False
        if saved.metadata.version >= self.version:
            self.latest, self.version = saved, saved.metadata.version
        return True

    def hand_over(self, request: ApprovalRequest) -> None:
        """Leave an approved request to the daemon."""
        self.latest = self.latest or request
        self.ready.set()

    def take_approved(self) -> ApprovalRequest | None:
        """The request that was handed over; None if the work queue has newer events to handle."""
        request, handed_over = self.latest, self.ready.is_set()
        self.ready.clear()
        if self.closed or self.removed is not None or not handed_over:
            return None
        if not isinstance(request, ApprovalRequest):
            return None
        self.latest = None
        return request

    def close(self) -> None:
        """Let the daemon return."""
        self.closed = True
        self.ready.set()
