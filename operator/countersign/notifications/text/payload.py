"""The body of a request to a service, and the headline of a chat message.

The headline is in the language of the team, and contains no untrusted text.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import Health
from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.message import (
    Notification,
    NotificationStep,
)
from countersign.notifications.protection import Message, ProtectionNotification, ProtectionStep
from countersign.view.outcome import health_label
from countersign.view.state import Aftermath, aftermath_of, revert_of

_WEAKENED = {
    ProtectionStep.ENDED: "Namespace protection ended",
    ProtectionStep.LOWERED: "Namespace protection lowered",
    ProtectionStep.WRITER_ADDED: "Writer added to a protected namespace",
}
_ROLLBACKS = {
    Aftermath.ROLLED_BACK: Phrase("Rolled back"),
    Aftermath.PARTLY_ROLLED_BACK: Phrase("Partly rolled back"),
    Aftermath.ROLLBACK_FAILED: Phrase("Rollback failed"),
}
_REVERSALS: dict[Aftermath | None, tuple[str, str]] = {
    Aftermath.UNDONE: ("↩️", "Undone"),
    Aftermath.PARTLY_UNDONE: ("↩️", "Partly undone"),
    Aftermath.OVERWRITTEN: ("↪️", "Overwritten"),
}


@dataclass(frozen=True)
class Payload:
    """The body and headers of a POST."""

    body: bytes
    headers: Mapping[str, str]


def json_payload(body: Mapping[str, Any]) -> Payload:
    text = json.dumps(body, ensure_ascii=False)
    return Payload(text.encode(), {"Content-Type": "application/json; charset=utf-8"})


def headline(message: Message, language: Language = ENGLISH) -> str:
    """Return the event, special approval modes and the risk, in one line."""
    if isinstance(message, ProtectionNotification):
        return f"🔓 {language.translate(_WEAKENED[message.step])}"
    request, is_result = message.approval_request, message.step is NotificationStep.EXECUTED
    reversal = _reversal(request) if is_result else None
    symbol, *parts = reversal or (_symbol(message), _event(message))
    if message.break_glass:
        parts.append("BREAK-GLASS")
    if message.automatic:
        parts.append("AUTOMATIC")
    if risk := request.status.risk_level:  # Not what the requester claims.
        parts.append(f"risk {risk}")
    said = [language.translate(each) for each in parts]
    if is_result and (aftermath := aftermath_of(request)) in _ROLLBACKS:
        said.insert(1, language.word(_ROLLBACKS[aftermath]))
    if request.skips_required_rollback and is_result:
        said.insert(1, language.word(Phrase("Required rollback skipped")))
    if is_result and message.health == Health.FAILING:
        said.insert(1, health_label(Health.FAILING, language))
    return f"{symbol} {' · '.join(said)}"


def _reversal(request: ApprovalRequest) -> tuple[str, str] | None:
    """The symbol and the event if an undo or another writer has reversed the change."""
    reverted = ("⚠️", "Reverted") if revert_of(request) else None
    return _REVERSALS.get(aftermath_of(request), reverted)


def _symbol(message: Notification) -> str:
    if message.phase is Phase.FAILED and message.approval_request.status.plan is None:
        return "•"  # Nothing was attempted.
    is_success = message.tone == "good"
    if is_success and aftermath_of(message.approval_request) is Aftermath.URL_FAILING:
        return "⚠️"
    if message.tone:
        return "✅" if is_success else "❌"
    match message.step:
        case NotificationStep.SIGNATURE_WANTED:
            return "✍️"
        case NotificationStep.STALE | NotificationStep.EXPIRING_SOON:
            return "⚠️"
        case NotificationStep.DECIDED | NotificationStep.EXECUTED:
            return "🚨" if message.break_glass else "•"


def _event(message: Notification) -> str:
    if message.withdraws_success:
        return "Did not help"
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
