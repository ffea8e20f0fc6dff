"""The body of a request to a service, and the headline of a chat message.

The headline is in the language of the team. That of a result has the names of workloads.
"""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.message import Notification, NotificationStep
from countersign.notifications.protection import Message, ProtectionNotification, ProtectionStep
from countersign.text.untrusted import clip_words
from countersign.view.model import Tone
from countersign.view.result.model import ResultView
from countersign.view.summary import summary_of

_WEAKENED = {
    ProtectionStep.ENDED: "Namespace protection ended",
    ProtectionStep.LOWERED: "Namespace protection lowered",
    ProtectionStep.WRITER_ADDED: "Writer added to a protected namespace",
}
_SYMBOLS: dict[Tone, str] = {"bad": "🔴", "warn": "🟠", "good": "🟢", "busy": "🔵", "": "⚪"}
_HEADING_LIMIT = 140
"""Discord allows 256 characters in a title, which also has the cluster."""


@dataclass(frozen=True)
class Payload:
    """The body and headers of a POST."""

    body: bytes
    headers: Mapping[str, str]


def json_payload(body: Mapping[str, Any]) -> Payload:
    text = json.dumps(body, ensure_ascii=False)
    return Payload(text.encode(), {"Content-Type": "application/json; charset=utf-8"})


def headline(message: Message, language: Language = ENGLISH) -> str:
    """Return the health or else the event, special approval modes and the risk, in one line."""
    if isinstance(message, ProtectionNotification):
        return f"🔓 {language.translate(_WEAKENED[message.step])}"
    request, result = message.approval_request, message.result_in(language)
    modes = {
        "BREAK-GLASS": message.break_glass,
        "OWN REQUEST": message.own_request,
        "AUTOMATIC": message.automatic,
    }
    parts = [language.translate(mode) for mode, applies in modes.items() if applies]
    if result is not None:
        if request.skips_required_rollback:
            parts.insert(0, language.word(Phrase("Required rollback skipped")))
        heading, _ = split_heading(result, language)
        if rollback := summary_of(request, language).rollback:  # A phone shows only the start.
            heading = language.word(Phrase("{title}: {text}").of(title=rollback, text=heading))
        return " · ".join((f"{_SYMBOLS[result.tone]} {heading}", *parts))
    if risk := request.status.risk_level:  # Not what the requester claims.
        parts.append(language.translate(f"risk {risk}"))
    return " · ".join((f"{_symbol(message)} {language.translate(_event(message))}", *parts))


def split_heading(result: ResultView, language: Language) -> tuple[str, str]:
    """Return the sentences of a result that fit into a headline, and those that follow it.

    The health comes first, because the notification on a phone shows only the start.
    """
    texts = [
        text for text in dict.fromkeys((result.state, *result.alarms, result.next_step)) if text
    ]
    ends = range(len(texts), 0, -1)
    count = next((n for n in ends if len(language.sentences(texts[:n])) <= _HEADING_LIMIT), 0)
    heading = language.sentences(texts[:count]) or clip_words(result.state, _HEADING_LIMIT)
    return heading, language.sentences(texts[count:])


def _symbol(message: Notification) -> str:
    if message.phase is Phase.FAILED and message.approval_request.status.plan is None:
        return "•"  # Nothing was attempted.
    if message.tone:
        return "✅" if message.tone == "good" else "❌"
    match message.step:
        case NotificationStep.SIGNATURE_WANTED:
            return "✍️"
        case NotificationStep.STALE | NotificationStep.EXPIRING_SOON:
            return "⚠️"
        case NotificationStep.DECIDED | NotificationStep.EXECUTED:
            return "🚨" if message.break_glass else "•"


def _event(message: Notification) -> str:
    match message.step:
        case NotificationStep.SIGNATURE_WANTED:
            return "Approval needed"
        case NotificationStep.STALE:
            return "The plan is stale and must be approved again"
        case NotificationStep.EXPIRING_SOON:
            return _expiring(message)
        case NotificationStep.EXECUTED:
            has_failed = message.phase is Phase.FAILED  # Even if the status blames the dry run.
            return f"Executed: {'FAILED' if has_failed else message.status or message.phase}"
        case NotificationStep.DECIDED:
            return _decided(message)


def _expiring(message: Notification) -> str:
    if message.review_overdue:
        return "The review is overdue"
    if (hold := message.approval_request.status.hold) is None:
        return "Expires soon, still not approved"
    if hold.state != "Held":
        return "The hold has ended"
    return "The hold expires soon" if hold.expires_soon else "Part of the hold has ended"


def _decided(message: Notification) -> str:
    if message.phase is Phase.PENDING:
        return "Held back: approved but not started"
    if message.phase is Phase.FAILED:
        return f"Cannot be planned: {message.status}"
    if message.phase is Phase.SUCCEEDED:
        return "Planned only (dry run)"
    return str(message.phase)
