"""The section of the view about a hold."""

from __future__ import annotations

from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.view.model import Section


def hold_section(request: ApprovalRequest, language: Language) -> Section | None:
    """What the hold will do or, after the execution, its state."""
    plan, hold = request.status.plan, request.status.hold
    if plan is None or not plan.safeguards.hold_seconds:
        return None
    title = language.word(Phrase("Hold"))
    if hold is None:
        if (
            request.phase.terminal
            and request.status.approved_at is None
            and not request.spec.dry_run
        ):
            return None
        duration = format_duration(timedelta(seconds=plan.safeguards.hold_seconds))
        planned = Phrase("Argo CD and Flux cannot revert the held fields for up to {duration}.")
        return Section(title, (language.word(planned.of(duration=duration)),))
    lines = [language.translate(hold.message)]
    if len(hold.objects) > 1:
        lines += (f"{plan.steps[each.step].described}: {each.state}" for each in hold.objects)
    if hold.state == "Held":
        command = f"kubectl countersign release {request.key}"
        lines.append(language.word(Phrase("To end it now: {command}").of(command=command)))
    return Section(title, tuple(lines))
