"""What is news about a request.

Channels send each item once. Bots draw the latest one, and reply to those that need attention.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import StrEnum

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.hold import HoldStatus
from countersign.api.phase import Phase
from countersign.api.status import ApprovalMode
from countersign.api.tasks import WITHDRAWAL
from countersign.schema.resources import DECIDING

DEFAULT_LEAD = timedelta(hours=1)


class NewsKind(StrEnum):
    """What a notification is about. The values are in message IDs and in ``status.effects``."""

    SIGNATURE_WANTED = "signature-wanted"
    EXPIRING = "expiring"
    STALE = "stale"
    HELD_BACK = "held"
    APPROVED = "approved"
    DECIDED = "decided"
    """It has ended without an approval."""
    EXECUTED = "executed"
    HOLD_EXPIRING = "hold-expiring"
    HOLD_LOST = "hold-lost"
    DID_NOT_HELP = "did-not-help"
    REVIEW_OVERDUE = "review-overdue"


@dataclass(frozen=True)
class News:
    """One thing to report about a request.

    ``number`` distinguishes items of the same kind: a plan's revision, or a time.
    """

    kind: NewsKind
    number: int | None = None
    due: datetime | None = field(default=None, compare=False)
    """For a reminder: when to send it."""
    reply: str | None = field(default=None, compare=False)
    """If it needs attention: the name under which bots store that they have replied."""

    @property
    def name(self) -> str:
        return self.kind.value if self.number is None else f"{self.kind}-{self.number}"


def news(request: ApprovalRequest, lead: timedelta = DEFAULT_LEAD) -> list[News]:
    """All items that are true of a request, in order. Reminders are due ``lead`` before expiry."""
    if request.phase is Phase.PENDING:
        return list(_while_pending(request, lead))
    if request.is_listed_command:
        return []
    return list(_after_decision(request))


def latest_news(request: ApprovalRequest) -> News | None:
    """The item that describes the present state; None while the request is being planned."""
    return next((item for item in reversed(news(request)) if item.due is None), None)


def news_since(before: ApprovalRequest, after: ApprovalRequest) -> list[News]:
    """The items that channels send for a change of status.

    That a request waits for a policy or a new plan is sent only if it had been approved.
    """
    known = news(before)
    approval = next((item for item in known if item.kind is NewsKind.APPROVED), None)
    unsent = (NewsKind.EXPIRING, NewsKind.HELD_BACK, *(() if approval else (NewsKind.STALE,)))
    items = [item for item in news(after) if item not in known and item.kind not in unsent]
    if approval is not None and after.phase is Phase.PENDING and after.current_plan is not None:
        items.insert(0, News(NewsKind.HELD_BACK, approval.number))
    return items


def named_news(request: ApprovalRequest, name: str) -> News | None:
    """The item with a name that ``news_since`` has returned earlier; None if it is outdated."""
    kind, _, number = name.rpartition("-")
    if kind == NewsKind.HELD_BACK and number.isdecimal() and request.phase is Phase.PENDING:
        return News(NewsKind.HELD_BACK, int(number))  # The status no longer has that approval.
    return next((item for item in news(request) if item.name == name), None)


def approval_reply(request: ApprovalRequest) -> str:
    """The name of the reply that asks for the approval of the present plan."""
    return f"plan-{_revision(request)}"


def is_withdrawn(request: ApprovalRequest) -> bool:
    """Whether the task that withdraws a success has run at least once. Each run has a message."""
    task = request.status.tasks.get(WITHDRAWAL)
    return task is not None and task.message is not None


def _while_pending(request: ApprovalRequest, lead: timedelta) -> Iterator[News]:
    status, revision = request.status, _revision(request)
    approved = status.condition(ConditionType.APPROVED)
    if request.current_plan is None:
        if status.plan is not None:
            yield News(NewsKind.STALE, revision)
    elif status.missing_signatures and not request.spec.dry_run:
        yield News(NewsKind.SIGNATURE_WANTED, revision, reply=approval_reply(request))
    elif approved is not None and approved.reason != DECIDING:
        yield News(NewsKind.HELD_BACK)
    if status.expires_at is not None:
        lifetime = status.expires_at - request.metadata.creation_timestamp
        due = status.expires_at - min(lead, lifetime / 4)
        yield News(NewsKind.EXPIRING, revision, due, reply="expiring")


def _after_decision(request: ApprovalRequest) -> Iterator[News]:
    status = request.status
    if status.approved_at is not None:  # The same plan can be approved more than once.
        is_emergency = status.approval and status.approval.mode is ApprovalMode.BREAK_GLASS
        time = int(status.approved_at.timestamp())
        yield News(NewsKind.APPROVED, time, reply="break-glass" if is_emergency else None)
    if not request.phase.terminal:
        return
    if request.awaits_review and status.review and status.review.overdue:
        # It precedes the result, which bots keep showing as the latest item.
        yield News(NewsKind.REVIEW_OVERDUE, reply="review-overdue")
    kind = NewsKind.DECIDED if status.approved_at is None else NewsKind.EXECUTED
    # No one would notice otherwise that a safeguard has stopped working.
    is_unchecked = request.progress is not None and request.progress.has_url_in_doubt
    has_failed = request.needs_alarm or is_unchecked or request.phase is Phase.EXPIRED
    result, of_hold = News(kind, reply="failed" if has_failed else None), _of_hold(status.hold)
    # A failure stays the latest item, so that bots keep showing its cause.
    yield from (*of_hold, result) if has_failed else (result, *of_hold)
    # An undo or a score writes the answer elsewhere, but the same task follows each No.
    if request.why_it_did_not_help is not None and is_withdrawn(request):
        yield News(NewsKind.DID_NOT_HELP, reply="failed")


def _of_hold(hold: HoldStatus | None) -> Iterator[News]:
    """Yield the news that a hold was lost, or expires soon.

    A hold can be lost on one field or object after another, and each time is news.
    """
    if hold is not None and hold.losses:
        loss = News(NewsKind.HOLD_LOST, hold.losses if hold.state == "Held" else None)
        yield replace(loss, reply=loss.name)
    if hold is not None and hold.expires_soon:
        yield News(NewsKind.HOLD_EXPIRING, reply="hold-expiring")


def _revision(request: ApprovalRequest) -> int:
    return request.status.plan.revision if request.status.plan else 1
