"""The first line about a request: what it will do or, once it has started, what is true now."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.api.status import ResultNote
from countersign.evidence.health import is_worse_than_before, worse_urls
from countersign.evidence.recovery import stopped_workloads
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.schema.notices import UNDO
from countersign.view.model import Headline, RequestView


def headline(request: ApprovalRequest, view: RequestView, language: Language = ENGLISH) -> Headline:
    """Return the most important statement that is true now. Stored texts are only translated."""
    message = language.translate(request.status.message or "")
    if is_only_planned(request):
        return _planned(request, view, language)
    if request.phase is Phase.FAILED and request.status.plan is None:
        unchanged = language.word(Phrase("Nothing was changed."))
        return Headline("", language.sentences((unchanged, message)))
    if request.phase.terminal:
        return ending(request, language)
    plan, progress = request.status.plan, request.progress
    failure = progress.failure if progress else None
    stopped = stopped_workloads(plan, progress) if plan and progress else []
    alarms = [Phrase("{name} is scaled to 0 replicas.").of(name=name) for name in stopped]
    if failure is not None and request.is_rolling_back:
        cause = language.translate((failure.harm or failure.message).removesuffix(".") + ".")
        alarms.append(Phrase("Rolling back. Cause: {cause}").of(cause=cause))
    worse = (language.translate(url.counts()) for url in worse_urls(request))
    alarm = language.sentences((*map(language.word, alarms), *worse))
    is_undecided = is_worse_than_before(request) and failure is None and not request.spec.cancelled
    return Headline(alarm, message, language.word(_outlook(request)) if is_undecided else "")


def _outlook(request: ApprovalRequest) -> Phrase:
    """What becomes of a failing change if no user acts."""
    if request.has_rollback_left:
        return Phrase("If it keeps failing, it is rolled back automatically.")
    return Phrase("It has no automatic rollback. To reverse it, stop it first.")


def _planned(request: ApprovalRequest, view: RequestView, language: Language) -> Headline:
    if request.spec.dry_run and view.effect:
        dry_run = Phrase("A dry run changes nothing. What the plan would do: {effect}")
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
    if request.why_no_help is None:
        return ""
    evidence = language.translate(request.why_no_help)
    return language.word(Phrase("It did not help. {evidence}").of(evidence=evidence))


def _later_news(request: ApprovalRequest, language: Language) -> Headline | None:
    """What has happened since the request ended, and has made its message untrue."""
    status = request.status
    if request.undone_by:
        wholly, partly = Phrase("Undone by {names}."), Phrase("Partly undone by {names}.")
        undone = (wholly if status.undone_by else partly).of(
            names=language.listed(request.undone_by)
        )
        return Headline("", language.word(undone))
    if reverted := status.condition(ConditionType.REVERTED):
        return Headline(language.translate(reverted.message), "")
    if request.why_no_help is not None:
        return Headline(no_help(request, language), "")
    if request.later_request and _was_overwritten_afterward(request):
        replaced = Phrase("Request {name} has changed the same values since.")
        return Headline("", language.word(replaced.of(name=request.later_request)))
    if status.hold is not None and request.has_lost_hold:
        return Headline(language.translate(status.hold.message), "")
    return None


def _was_overwritten_afterward(request: ApprovalRequest) -> bool:
    finished = request.status.condition(ConditionType.FINISHED)
    times = (step.at for step in request.status.overwritten_steps if step.request)
    return finished is not None and all(time > finished.last_transition_time for time in times)


def failure_note(request: ApprovalRequest, language: Language = ENGLISH) -> Headline | None:
    """Return the result of an execution that failed or was stopped, if it is stored in parts."""
    result = request.status.result
    return ending(request, language) if result and result.note and result.note.happened else None


def ending(request: ApprovalRequest, language: Language) -> Headline:
    """Return the headline of a request that has ended.

    Later news replaces the state and the advice, but not what has happened.
    """
    result, news = _result(request, language), _later_news(request, language)
    return replace(news, details=result.details) if news else result


def _result(request: ApprovalRequest, language: Language) -> Headline:
    """Return the headline for the stored result of an execution.

    A result of an older release has only its message, which is shown as it was written.
    """
    status = request.status
    note = (status.result and status.result.note) or ResultNote.model_construct(
        state=status.message or "", needs_attention=request.phase is Phase.FAILED
    )
    parts = ((Phrase("What happened"), note.happened), (Phrase("Cause at the time"), note.cause))
    details = tuple(
        (language.word(label), language.translate(text)) for label, text in parts if text
    )
    advice = tuple(language.notice(notice) for notice in note.advice if notice.reason != UNDO)
    state = language.translate(note.state)
    if note.needs_attention:
        return Headline(state, "", "", details, advice)
    hold = language.translate(status.hold.message) if status.hold and request.successful else ""
    unchecked = language.sentences(map(language.word, _unchecked(request)))
    return Headline("", language.sentences((hold, state)), unchecked, details, advice)


def _unchecked(request: ApprovalRequest) -> Iterator[Phrase]:
    """Yield what users have to check themselves after a success, such as evicted pods."""
    plan = request.status.plan
    if plan is None or not request.successful or request.status.helped is not None:
        return
    drains = (step for step in request.changed_steps if step.planned.operation.empties_node)
    # Older plans were verified without looking at the replacements.
    are_seen = (s.planned.affects is not None and s.forward and s.forward.verified for s in drains)
    if not all(are_seen) and not plan.safeguards.observe_seconds:
        yield Phrase("Check that the evicted pods run on other nodes.")
