"""The first page: the requests that wait for the user's signature."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import SUSPENDED
from countersign.api.outcome import Health
from countersign.api.review import ReviewStatus
from countersign.client.inbox import Inbox, with_obstacles
from countersign.client.playbooks import links_of
from countersign.server import pages, words
from countersign.server.entries import entry_of
from countersign.server.pages import User
from countersign.server.words import count, page_text
from countersign.view.approvals import counted_approvals
from countersign.view.dangers import worst_danger
from countersign.view.request import view_of
from countersign.view.setback import setback_text

_PER_PAGE = 50
_SOON = timedelta(hours=1)


@dataclass(frozen=True)
class Waiting:
    """A request that waits for the user. Its row shows ``danger``, or else ``reason``."""

    request: ApprovalRequest
    danger: str
    reason: str
    warnings: tuple[str, ...]
    facts: tuple[str, ...]
    """What the quiet line has besides who, where and when. Most requests have none."""
    setback: str = ""
    """The warning that it brings back what was taken back, or is outdated. It follows the title."""
    obstacle: str = ""


async def inbox(user: User, number: int = 1) -> str:
    """A page of the requests that wait for the user; they are numbered from 1."""
    menu = await pages.menu(user)
    checked = await with_obstacles(user.client, Inbox(menu.to_sign, menu.with_incident))
    shown = checked.requests[(number - 1) * _PER_PAGE : number * _PER_PAGE]
    return pages.render(
        "inbox.html",
        user,
        menu,
        here="sign",
        rows=[_row(request, checked) for request in shown],
        number=number,
        has_more=len(menu.to_sign) > number * _PER_PAGE,
    )


def _row(request: ApprovalRequest, checked: Inbox) -> Waiting:
    if (obstacle := checked.obstacles.get(request.metadata.uid)) is None:
        return waiting(request, has_incident=request.key in checked.with_incident)
    # Its dangers and its urgency no longer matter.
    why = page_text("It can no longer run: {why}.", why=words.current().translate(obstacle))
    return Waiting(request, "", "", (), (), obstacle=why)


def waiting(request: ApprovalRequest, *, has_incident: bool = False) -> Waiting:
    """Return the row for a request. ``has_incident`` is whether its incident exists."""
    language, plan, now = words.current(), request.status.plan, datetime.now(UTC)
    if (review := request.status.review) is not None:
        return _to_review(request, review, now)
    view = view_of(request, language)
    danger = worst_danger(plan, language) if plan else ""
    reason = view.reason.partition("\n")[0] if request.spec.description else ""
    incident = links_of(request).incident_name if has_incident else None
    facts = (*filter(None, [incident]), *_facts(request, now))
    warnings = tuple(_warnings(request, view.warning_count))
    setback = setback_text(plan.setback, language, now) if plan and plan.setback else ""
    return Waiting(request, danger, reason, warnings, facts, setback)


def _to_review(request: ApprovalRequest, review: ReviewStatus, now: datetime) -> Waiting:
    """Return the row for a finished request whose break-glass approval the user can review."""
    ended = entry_of(request)
    result = " · ".join(filter(None, (ended.result, ended.note)))
    danger = result if ended.health == Health.FAILING else ""
    if review.overdue:
        return Waiting(request, danger, result, (page_text("Review overdue"),), ())
    left = page_text("{time} left", time=words.duration(now, review.due_at))
    return Waiting(request, danger, result, (page_text("Needs review"),), (left,))


def _warnings(request: ApprovalRequest, number: int) -> Iterator[str]:
    if any(block.reason == SUSPENDED for block in request.blocks):
        yield page_text("Suspended")
    if request.status.plan and request.status.plan.unhealthy:
        yield page_text("Unhealthy workload")
    if number:
        yield count(number, "{count} warning", "{count} warnings")


def _facts(request: ApprovalRequest, now: datetime) -> Iterator[str]:
    frozen = max(
        (block.until for block in request.blocks if block.until and not block.overridden),
        default=now,
    )
    if frozen > now:
        yield page_text("frozen for {time}", time=words.duration(now, frozen))
    if (ends := request.status.expires_at) is not None and ends - now < _SOON:
        yield page_text("{time} left", time=words.duration(now, ends))
    if counted_approvals(request) and request.status.missing_signatures:
        yield page_text("{signed} approvals", signed=request.status.signed)
