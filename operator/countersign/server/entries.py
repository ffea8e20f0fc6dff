"""A row of the inbox, and a row in the other lists of requests."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import SUSPENDED
from countersign.api.outcome import ChangeState, Health
from countersign.api.review import ReviewStatus
from countersign.client.playbooks import links_of
from countersign.evidence.outcome import outcome_of
from countersign.server import words
from countersign.server.result_card import worst_count
from countersign.server.states import change_text, health_text, phase_text
from countersign.server.words import count, page_text
from countersign.view.model import NetLine, RequestView
from countersign.view.request import view_of
from countersign.view.result.build import result_of
from countersign.view.state import Aftermath, aftermath_of

_SOON = timedelta(hours=6)
_MOST_BADGES = _MOST_VALUES = 2
NOTED = (
    Aftermath.ROLLBACK_FAILED,
    Aftermath.KEPT_EARLY,
    Aftermath.DID_NOT_HELP,
    Aftermath.HELD,
    Aftermath.PERSISTED,
    Aftermath.HOLD_PARTLY_LOST,
    Aftermath.HOLD_SUPERSEDED,
    Aftermath.HOLD_EXPIRED,
    Aftermath.HOLD_ENDED,
)
"""What can become of a request without showing in its health or in the state of its change."""


@dataclass(frozen=True)
class Badge:
    """A fact that stands out, with the CSS class that colors it."""

    label: str
    style: str


@dataclass(frozen=True)
class Waiting:
    """A request that waits for the user. ``facts`` are shown as quiet text after the badges."""

    request: ApprovalRequest
    badges: tuple[Badge, ...]
    facts: tuple[str, ...]
    effect: str
    dangers: str
    new_values: tuple[NetLine, ...] = ()
    """The first changes whose new value the title does not state."""


@dataclass(frozen=True)
class Entry:
    """Any request, with what has become of it. ``time`` is when it was proposed or has ended.

    ``health`` and ``change`` are the values of its outcome. ``note`` adds a few words to the
    change, and ``worst`` is the count that shows a failure best, such as ``URL cart 0/20``.
    """

    request: ApprovalRequest
    time: datetime
    health: str | None
    change: str
    note: str
    worst: str


def entry(request: ApprovalRequest, *, has_incident: bool = False) -> Waiting:
    """Return the row for a request that waits for the user.

    ``has_incident`` is whether the incident that it names exists.
    """
    if (review := request.status.review) is not None:
        return _to_review(request, review)
    view = view_of(request, words.current())
    badges = list(_badges(request, view))
    if has_incident and (incident := links_of(request).incident_name):
        badges.append(Badge(incident, ""))
    room = _MOST_BADGES - view.shows_risk  # A high or critical risk is a badge too.
    facts = (*(badge.label for badge in badges[room:]), *_facts(request, datetime.now(UTC)))
    effect = words.current().sentences(view.summary[:2])
    lines = (line for changed in view.net_change.objects for line in changed.lines)
    new = tuple(line for line in lines if line.field and line.new and line.new not in view.title)
    return Waiting(request, tuple(badges[:room]), facts, effect, view.dangers, new[:_MOST_VALUES])


def _to_review(request: ApprovalRequest, review: ReviewStatus) -> Waiting:
    """Return the row for a finished request whose break-glass approval the user can review."""
    badge = Badge(page_text("Review overdue"), "bad")
    ended = outcome(request)
    facts: tuple[str, ...] = (ended.worst or phase_text(request), change_text(ended.change))
    if not review.overdue:
        badge = Badge(page_text("Needs review"), "warn")
        left = words.duration(datetime.now(UTC), review.due_at)
        facts += (page_text("{time} left", time=left),)
    failing = (Badge(health_text(Health.FAILING), "bad"),) * (ended.health == Health.FAILING)
    return Waiting(request, (badge, *failing), facts, "", "")


def _badges(request: ApprovalRequest, view: RequestView) -> Iterator[Badge]:
    """Yield the facts that deserve a badge, the most important first."""
    if any(block.reason == SUSPENDED for block in request.blocks):
        yield Badge(page_text("Suspended"), "bad")
    if request.status.plan and request.status.plan.unhealthy:
        yield Badge(page_text("Unhealthy workload"), "bad alert")
    if warnings := view.warning_count:
        yield Badge(count(warnings, "{count} warning", "{count} warnings"), "warn alert")


def _facts(request: ApprovalRequest, now: datetime) -> Iterator[str]:
    frozen = max(
        (block.until for block in request.blocks if block.until and not block.overridden),
        default=now,
    )
    if frozen > now:
        yield page_text("frozen for {time}", time=words.duration(now, frozen))
    if (ends := request.status.expires_at) is not None and ends - now < _SOON:
        yield page_text("{time} left", time=words.duration(now, ends))
    if request.status.signed and request.status.missing_signatures:
        yield page_text("{signed} approvals", signed=request.status.signed)


def outcome(request: ApprovalRequest) -> Entry:
    """Return the row for any request, with what has become of it."""
    time = request.ended_at or request.metadata.creation_timestamp
    found = outcome_of(request)
    result = result_of(request, words.current()) if found.health == Health.FAILING else None
    note = _note(request, found.change, found.by)
    return Entry(request, time, found.health, found.change, note, worst_count(result))


def _note(request: ApprovalRequest, change: str, writer: str | None) -> str:
    """Return who has reversed the change, or what else has become of it."""
    if change == ChangeState.UNDONE and request.undone_by:
        return page_text("by {name}", name=words.current().listed(request.undone_by))
    if change == ChangeState.OVERWRITTEN and writer:
        return page_text("by {name}", name=writer)
    if request.is_rolling_back and change != ChangeState.ROLLED_BACK:
        return page_text("rolling back")
    aftermath = aftermath_of(request)
    return page_text(aftermath.value) if aftermath is not None and aftermath in NOTED else ""
