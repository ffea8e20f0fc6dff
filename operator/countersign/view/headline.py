"""The first line about a request that has not started. ``view/result`` tells of all others."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.view.model import Headline, RequestView


def headline(request: ApprovalRequest, view: RequestView, language: Language = ENGLISH) -> Headline:
    """Return what a request would do, what it waits for, or why it will never run."""
    if is_only_planned(request):
        return _planned(request, view, language)
    message = language.translate(request.status.message or "")
    if request.phase is Phase.FAILED and _has_failed_in_planning(request):
        unchanged = language.word(Phrase("Nothing was changed."))
        return Headline("", language.sentences((unchanged, message)))
    return Headline(message, "") if request.phase is Phase.FAILED else Headline("", message)


def _has_failed_in_planning(request: ApprovalRequest) -> bool:
    """Whether it has no plan, or none could be made after its approved plan had become stale."""
    planned = request.status.condition(ConditionType.PLANNED)
    return request.status.plan is None or (planned is not None and planned.status == "False")


def _planned(request: ApprovalRequest, view: RequestView, language: Language) -> Headline:
    if request.spec.dry_run and view.effect:
        dry_run = Phrase("A dry run changes nothing. If it ran: {effect}")
        effect = language.sentences((view.alarm, view.consequences)) or view.effect
        return Headline("", language.word(dry_run.of(effect=effect)))
    *text, caution = view.summary
    return Headline(view.alarm, language.sentences(text), caution)


def is_only_planned(request: ApprovalRequest) -> bool:
    """Whether its headline is about the plan: it has not started yet, or it is a dry run."""
    if request.phase is Phase.APPROVED:
        plan = request.status.plan  # Its message names what it waits for before the first step.
        is_waiting = request.status.waiting_for_request or (plan and plan.steps[0].waits_before)
        return request.progress is None and not is_waiting
    is_dry_run = request.spec.dry_run and request.phase is Phase.SUCCEEDED
    return request.phase is Phase.PENDING or is_dry_run


def no_help(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """Report the evidence that a request did not help; empty if there is none."""
    if request.why_it_did_not_help is None:
        return ""
    evidence = language.translate(request.why_it_did_not_help)
    return language.word(Phrase("It did not help. {evidence}").of(evidence=evidence))
