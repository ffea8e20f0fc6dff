"""A row in a list of requests."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import SUSPENDED, ConditionType
from countersign.client.playbooks import links_of
from countersign.evidence.outcome import outcome_of
from countersign.server import words
from countersign.server.words import count, page_text
from countersign.view.model import RequestView
from countersign.view.outcome import change_label, health_label, tone_of
from countersign.view.request import view_of
from countersign.view.state import state_of

_SOON = timedelta(hours=6)


@dataclass(frozen=True)
class Tag:
    """A label on a request, with the CSS class that colors it."""

    label: str
    style: str


@dataclass(frozen=True)
class Entry:
    """A request in a list. ``time`` is when it was proposed or has ended.

    Only a request that waits for the user has ``dangers`` and an ``effect``.
    """

    request: ApprovalRequest
    time: datetime
    tags: tuple[Tag, ...]
    effect: str = ""
    dangers: str = ""


def entry(request: ApprovalRequest, *, has_incident: bool = False) -> Entry:
    """Return the row for a request that waits for the user.

    ``has_incident`` is whether the incident that it names exists.
    """
    view = view_of(request, words.current())
    tags = tuple(_tags(request, view, datetime.now(UTC)))
    if has_incident and (incident := links_of(request).incident_name):
        tags = (Tag(incident, "busy"), *tags)
    created = request.metadata.creation_timestamp
    return Entry(request, created, tags, words.current().sentences(view.summary[:2]), view.dangers)


def _tags(request: ApprovalRequest, view: RequestView, now: datetime) -> Iterator[Tag]:
    if request.status.plan and request.status.plan.unhealthy:
        yield Tag(page_text("Unhealthy workload"), "bad alert")
    if warnings := view.warning_count:
        yield Tag(count(warnings, "{count} warning", "{count} warnings"), "warn alert")
    if any(block.reason == SUSPENDED for block in request.blocks):
        yield Tag(page_text("Suspended"), "bad")
    frozen = max(
        (block.until for block in request.blocks if block.until and not block.overridden),
        default=now,
    )
    if frozen > now:
        yield Tag(page_text("frozen for {time}", time=words.duration(now, frozen)), "")
    if (ends := request.status.expires_at) is not None and ends - now < _SOON:
        yield Tag(page_text("{time} left", time=words.duration(now, ends)), "")


def ending(request: ApprovalRequest) -> Tag:
    """The phase of a request, or what has become of it since."""
    label, tone = state_of(request)
    return Tag(page_text(label), f"outcome {tone}")


def outcome_tags(request: ApprovalRequest) -> Iterator[Tag]:
    """Yield the health and the state of the change, once the request has started."""
    if request.progress is None:
        return
    found, language = outcome_of(request), words.current()
    if found.health is not None:
        yield Tag(health_label(found.health, language), f"health {tone_of(found.health)}")
    yield Tag(change_label(found.change, language), "change")


def outcome(request: ApprovalRequest) -> Entry:
    """Return the row for any request, with what has become of it."""
    finished = request.status.condition(ConditionType.FINISHED)
    time = finished.last_transition_time if finished else request.metadata.creation_timestamp
    return Entry(request, time, (ending(request), *outcome_tags(request)))
