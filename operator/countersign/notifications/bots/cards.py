"""Draws a request as it is now, and the replies to its news."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import MOVING
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import Bot, Card
from countersign.notifications.bots.confirmation import ChatLimits
from countersign.notifications.bots.ticket import ChatDecision, Ticket
from countersign.notifications.config import NotificationConfig, Route
from countersign.notifications.message import Notification, message_about
from countersign.notifications.request_updates import NewsKind, latest_news, news
from countersign.notifications.text import content
from countersign.notifications.text.content import ChatLine
from countersign.notifications.text.layout import ChatMessage, command_for, heading, with_body
from countersign.parsing.request_secrets import public_action, public_request
from countersign.text.untrusted import one_line

_MAX_MENTIONS = 10


def present(
    request: ApprovalRequest, config: NotificationConfig, cluster: str, now: datetime
) -> Notification | None:
    """The message for the present state of a request; None while it is being planned.

    A dry run never gets one.
    """
    if request.spec.dry_run or (item := latest_news(request)) is None:
        return None
    message = message_about(item, request, public_action(request), now)
    if request.phase in MOVING:  # ``message_about`` has restored the time of the approval.
        request = public_request(request)
        text = one_line(request.status.message or "")
        update = {"approval_request": request, "phase": request.phase, "message": text}
        message = message.model_copy(update=update)
    return message.addressed(cluster, config.web_page)


def card_of(message: Notification, bot: Bot, limits: ChatLimits | None = None) -> Card:
    """The message of a request. With ``limits``, it has the buttons that these allow."""
    request, language, view = message.approval_request, bot.language, message.view_in(bot.language)
    chat = heading(message, view, language, bot.form)
    decisions: tuple[ChatDecision, ...] = ()
    if content.asks_for_approval(message):
        chat, decisions = _with_way_to_decide(chat, message, bot, limits)
    if content.shows_plan(message):
        lines = content.plan_lines(message, view, language)
        background = content.background(message, language)
        chat = with_body(chat, (*lines, *background), view, language, bot.form)
    else:
        progress = content.result_lines(message, view, language)
        chat = with_body(chat, (*progress, *_record(message, language)), None, language, bot.form)
    tickets = tuple(filter(None, (Ticket.of(decision, request) for decision in decisions)))
    return Card(chat, tickets, uid=request.metadata.uid)


def _with_way_to_decide(
    chat: ChatMessage, message: Notification, bot: Bot, limits: ChatLimits | None
) -> tuple[ChatMessage, tuple[ChatDecision, ...]]:
    if limits is None:
        return replace(chat, command=command_for("show", message)), ()
    if (obstacle := limits.obstacle(message, bot)) is None:
        return chat, ("Approve", "Deny")
    chat = with_other_way(chat, "Approve", obstacle, message, bot.language)
    return chat, ("Deny",) if limits.is_open else ()


def with_other_way(
    chat: ChatMessage,
    decision: ChatDecision,
    why: Phrase,
    message: Notification,
    language: Language,
) -> ChatMessage:
    """Add why a decision cannot be made in chat, and where it can."""
    where = Phrase("Use the web UI, or run:") if message.url else Phrase("Use this command:")
    return replace(
        chat,
        prompt=language.sentences(map(language.word, (why, where))),
        command=command_for(decision.lower(), message),
    )


def _record(message: Notification, language: Language) -> Iterator[ChatLine]:
    """Yield lines on whether the request helped, and on who proposed and approved it."""
    request = message.approval_request
    if (helped := request.status.helped) is not None and helped.answer != "No":
        answer = (
            Phrase("It helped. {evidence}")
            if helped.is_proven
            else Phrase("No harm seen. {evidence}")
        )
        if helped.answer != "Yes":
            answer = Phrase("Whether it helped is unknown. {evidence}")
        yield ChatLine(language.word(answer.of(evidence=language.translate(helped.message))))
    yield content.requester_line(message, language)
    if request.progress is not None and (approved := content.approved_by(message, language)):
        yield ChatLine(f"👤 {approved}")


def shortened(card: Card, language: Language) -> Card:
    """A card without the content that the service has rejected."""
    note = language.word(Phrase("The details cannot be shown here. Read the whole request."))
    return replace(card, text=replace(card.text, lines=(note,), outcome="", result=(), diff=()))


def mentions(routes: Iterable[Route], message: Notification) -> tuple[str, ...]:
    """Return whom a message mentions. A route with a reminder mentions users only in that."""
    matching = (route for route in routes if route.remind_after is None and route.matches(message))
    names = dict.fromkeys(name for route in matching for name in route.mention)
    return tuple(names)[:_MAX_MENTIONS]


@dataclass(frozen=True)
class Reply:
    """News that needs attention, because edits notify no one. ``name`` is unique in its request."""

    name: str
    card: Card
    due: datetime | None = None
    """For a reminder: when to send it."""


def replies(
    state: Notification, bot: Bot, routes: list[Route], config: NotificationConfig
) -> Iterator[Reply]:
    """The replies that the present state of a request calls for, for a bot and its routes."""
    request, language = state.approval_request, bot.language
    for item in news(request, config.expiring_soon):
        if item.reply is None:
            continue
        message = message_about(item, request, state.action, state.time)
        message = message.addressed(state.cluster or "", config.web_page)
        chat = heading(message, message.view_in(language), language, bot.form)
        if item.kind is NewsKind.SIGNATURE_WANTED:
            yield from _reminders(chat, message, routes, language)
            again = Phrase("The plan has changed, or an approval no longer counts.")
            chat = replace(chat, outcome=language.word(again))
        elif item.kind is NewsKind.EXPIRING:
            chat = replace(
                chat, lines=tuple(line.text for line in content.expiry(message, language))
            )
        elif message.result_in(language) is not None:
            chat = with_body(chat, content.undo_line(message, language), None, language, bot.form)
        yield Reply(item.reply, Card(chat, mentions=mentions(routes, message)), item.due)


def _reminders(
    chat: ChatMessage, message: Notification, routes: Iterable[Route], language: Language
) -> Iterator[Reply]:
    waiting = language.word(Phrase("Still waiting for approval"))
    for route in routes:
        if route.remind_after is not None and route.matches(message):
            card = Card(replace(chat, headline=f"⏰ {waiting}"), mentions=route.mention)
            name = f"reminder-{route.remind_after.total_seconds():.0f}-{'-'.join(route.mention)}"
            yield Reply(name, card, message.created_at + route.remind_after)
