"""Draws a request as it is now, and decides which replies are due."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.conditions import ConditionType
from countersign.api.phase import MOVING, Phase
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import LABELS, Bot, Card
from countersign.notifications.bots.ticket import Ticket
from countersign.notifications.config import NotificationConfig
from countersign.notifications.message import Notification, message_due, message_of
from countersign.notifications.notifier import reminder_time
from countersign.notifications.text.content import asks_for_approval
from countersign.notifications.text.layout import ChatFormat, lay_out
from countersign.notifications.text.payload import headline
from countersign.parsing.request_secrets import public_action
from countersign.schema.resources import DECIDING
from countersign.text.untrusted import clip, one_line

_NOTE = 200


def present(
    request: ApprovalRequest, config: NotificationConfig, cluster: str, now: datetime
) -> Notification | None:
    """The message for the present state of a request; None while it is being planned."""
    name = _name(request)
    message = message_of(request, name, public_action(request), now) if name else None
    if message is None:
        return None
    update: dict[str, object] = {"cluster": one_line(cluster) or None}
    if config.web_page is not None:
        update["url"] = f"{config.web_page}/requests/{request.key}"
    if request.phase in MOVING:  # ``message_of`` has restored the time of the approval.
        said = one_line(request.status.message or "")
        update |= {"approval_request": request, "phase": request.phase, "message": said}
    return message.model_copy(update=update)


def _name(request: ApprovalRequest) -> str | None:
    status = request.status
    if request.why_no_help is not None:
        return "did-not-help"
    if request.phase.terminal and status.approved_at is not None:
        return "executed"
    if name := message_due(request.with_status(ApprovalRequestStatus()), request):
        return name
    if status.plan is not None and request.current_plan is None:
        return f"stale-{status.plan.revision}"
    approved = status.condition(ConditionType.APPROVED)
    return "held-0" if status.plan and approved and approved.reason != DECIDING else None


def card_of(message: Notification, bot: Bot) -> Card:
    request, language = message.approval_request, bot.language
    notes = tuple(clip(each, _NOTE) for each in _notes(message, language))
    text = lay_out(message, language, ChatFormat(str, bot.limit - _NOTE * len(notes)))
    decisions = LABELS if bot.config.approvals and asks_for_approval(message) else ()
    tickets = tuple(filter(None, (Ticket.of(each, request) for each in decisions)))
    return Card(replace(text, lines=(*text.lines, *notes)), tickets, uid=request.metadata.uid)


def _notes(message: Notification, language: Language) -> Iterator[str]:
    """What only a message that follows its request has to add."""
    request = message.approval_request
    if asks_for_approval(message) and request.spec.signatures:
        yield language.translate(message.message)
    if (helped := request.status.helped) is not None and helped.answer != "No":
        said = Phrase("It helped. {evidence}")
        if helped.answer != "Yes":
            said = Phrase("Whether it helped is unknown. {evidence}")
        yield language.word(said.of(evidence=language.translate(helped.message)))


def shortened(card: Card, language: Language) -> Card:
    """A card without the content that the service has rejected."""
    note = language.word(Phrase("The details cannot be shown here. Read the whole request."))
    text = replace(card.text, lines=(note,), outcome="", diff=(), small_print="", url="")
    return replace(card, text=text)


@dataclass(frozen=True)
class Reply:
    """News that needs attention, because edits notify no one. ``name`` is unique in its request."""

    name: str
    card: Card
    due: datetime | None = None
    """For a reminder: when to send it."""


def replies(
    message: Notification, name: str, config: NotificationConfig, language: Language
) -> Iterator[Reply]:
    """The replies of the bot ``name`` that the present state calls for."""
    request, plan = message.approval_request, message.approval_request.status.plan
    title, revision = headline(message, language), plan.revision if plan else 1
    if message.withdraws_success or request.phase in (Phase.FAILED, Phase.EXPIRED):
        why = clip(language.translate(message.error or message.message))
        yield Reply("failed", Card.saying(title, message.key, why))
    if message.break_glass:
        yield Reply("break-glass", Card.saying(title, message.key))
    if not asks_for_approval(message):
        return
    if revision > 1:
        again = language.word(Phrase("The plan has changed and needs approval again."))
        yield Reply(f"plan-{revision}", Card.saying(again, message.key))
    if due := reminder_time(message, config.expiring_soon):
        soon = language.word(Phrase("This request expires soon, and is not approved yet."))
        yield Reply("expiring", Card.saying(soon, message.key), due)
    waiting = language.word(Phrase("This request is still waiting for approval."))
    for route in config.routes:
        if route.remind_after is not None and name in route.channels and route.matches(message):
            card = Card.saying(waiting, message.key, mentions=route.mention)
            what = f"reminder-{route.remind_after.total_seconds():.0f}-{'-'.join(route.mention)}"
            yield Reply(what, card, message.created_at + route.remind_after)
