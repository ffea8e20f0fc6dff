"""Computes when a pending request expires.

The request and each of its policies can set ``expiresAfter``, and the earliest deadline applies.
For a request that is scheduled with ``spec.notBefore`` and approved in time, the deadlines of
policies count from the scheduled start. A change that is approved in the morning for tonight would
otherwise expire in the afternoon.

Without any such deadline, a request has seven days in which it could start. Its status keeps what
is left of them, because past freezes and suspensions cannot be read from today's policies.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import MAXYEAR, datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import Lifetime
from countersign.policy.approval_policy import ParsedPolicy, earliest
from countersign.policy.requirement import Delay

_MAX_POSTPONEMENT = timedelta(hours=24)
"""How far ahead ``spec.notBefore`` can be and still postpone the expiry of policies."""
_WHOLE_LIFETIME = Lifetime(seconds=int(timedelta(days=7).total_seconds()))


@dataclass(frozen=True)
class Expiry:
    """The deadlines of a request under the policies that match it, as of ``now``."""

    request: ApprovalRequest
    policies: tuple[ParsedPolicy, ...]
    now: datetime
    is_scheduled_and_approved: bool
    """Whether the request has ``spec.notBefore``, and lacks no approval."""
    is_blocked: bool
    """Whether a freeze, a suspension or an invalid policy keeps the request from starting now."""

    @property
    def lifetime(self) -> Lifetime | None:
        """What is left of the default seven days; None if the request has another deadline."""
        if self._deadline(self.request.metadata.creation_timestamp) is not None:
            return None
        stored, now = self.request.status.lifetime or _WHOLE_LIFETIME, self.now
        if stored.since is None:
            since = max(now, self.request.spec.not_before or now).replace(microsecond=0)
            return stored if self.is_blocked else Lifetime(seconds=stored.seconds, since=since)
        left = stored.seconds - max(0, int((now - stored.since).total_seconds()))
        return Lifetime(seconds=left) if self.is_blocked and left > 0 else stored

    @property
    def quorum_reached_at(self) -> datetime | None:
        """Since when a request with ``spec.notBefore`` has had all its approvals; otherwise None.

        Once ``notBefore`` has passed, the recorded time stays even if approvals are missing, so
        that a plan which turns out to be stale can be approved again.
        """
        start, recorded = self.request.spec.not_before, self.request.status.quorum_reached_at
        if self.is_scheduled_and_approved:
            return recorded or self.now
        return recorded if start is not None and self.now >= start else None

    @property
    def at(self) -> datetime | None:
        """When the request expires, given the approvals that it has; None if that is unknown."""
        original = self._deadline(self.request.metadata.creation_timestamp)
        reached_at = self.quorum_reached_at
        if original is None or (reached_at is not None and reached_at < original):
            return self.once_approved
        return original

    @property
    def once_approved(self) -> datetime | None:
        """When the request expires if it gets its approvals before its original deadline."""
        if (lifetime := self.lifetime) is not None:
            return _end_of(lifetime)
        created, start = self.request.metadata.creation_timestamp, self.request.spec.not_before
        is_postponed = start is not None and created < start <= created + _MAX_POSTPONEMENT
        return self._deadline(start if start and is_postponed else created)

    def comes_during(self, delays: Iterable[Delay]) -> bool:
        """Whether the request would expire before these delays end, even with all its approvals."""
        expiry = self.once_approved
        counted = (delay for delay in delays if not (delay.block and self.lifetime))
        return expiry is not None and any(delay.until >= expiry for delay in counted)

    def _deadline(self, start: datetime) -> datetime | None:
        """Return the earliest deadline, counting each policy's ``expiresAfter`` from ``start``."""
        deadlines = (policy.require.deadline(start) for policy in self.policies)
        return earliest((own_deadline(self.request), *deadlines))


def _end_of(lifetime: Lifetime) -> datetime | None:
    if lifetime.since is None or lifetime.since.year == MAXYEAR:  # No later year exists.
        return None
    return lifetime.since + timedelta(seconds=lifetime.seconds)


def own_deadline(request: ApprovalRequest) -> datetime | None:
    """Return when a request expires because of its own ``spec.expiresAfter``; None without one."""
    after = request.spec.expires_after
    return request.metadata.creation_timestamp + after if after is not None else None
