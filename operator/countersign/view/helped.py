"""What users are told about a request that did not help."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase


def no_help(request: ApprovalRequest, language: Language = ENGLISH) -> tuple[str, ...]:
    """The evidence and the next step; empty unless the request did not help."""
    if request.why_no_help is None:
        return ()
    said = Phrase("It did not help. {evidence}").of(
        evidence=language.translate(request.why_no_help)
    )
    return tuple(filter(None, (language.word(said), undo_offer(request, language))))


def undo_offer(request: ApprovalRequest, language: Language) -> str:
    """The command that undoes the request; empty if there is nothing left to undo."""
    status, about = request.status, request.metadata
    is_gone = status.undone_by or status.condition(ConditionType.REVERTED)
    has_undo = any(step.undo for step in request.changed_steps)
    if is_gone or not (offers_undo(request) if status.progress else has_undo):
        return ""
    command = f"kubectl countersign undo {about.name} -n {about.namespace}"
    return language.word(Phrase("To undo it, run: {command}").of(command=command))


def offers_undo(request: ApprovalRequest) -> bool:
    """Whether the request has ended with a change that is still applied and can be undone."""
    status, applied = request.status, request.changed_steps
    if status.progress is None:
        return request.phase.terminal and status.undo is not None
    is_gone = request.undone_by or status.condition(ConditionType.REVERTED)
    return not is_gone and any(each.undo for each in applied)
