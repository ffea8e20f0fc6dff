"""What users are shown about a request that did not help."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase


def no_help(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """The evidence; empty unless the request did not help."""
    if request.why_no_help is None:
        return ""
    evidence = language.translate(request.why_no_help)
    return language.word(Phrase("It did not help. {evidence}").of(evidence=evidence))


def undo_offer(request: ApprovalRequest, language: Language) -> str:
    """The command that undoes the request; empty if there is nothing left to undo."""
    if not offers_undo(request):
        return ""
    about = request.metadata
    command = f"kubectl countersign undo {about.name} -n {about.namespace}"
    return language.word(Phrase("To undo it, run: {command}").of(command=command))


def offers_undo(request: ApprovalRequest) -> bool:
    """Whether something is left to undo that no other writer is known to have changed since."""
    is_reverted = request.status.condition(ConditionType.REVERTED) is not None
    is_applied = any(step.applied for step in request.left_to_undo)
    return is_applied and not (is_reverted or request.has_expired_undo)
