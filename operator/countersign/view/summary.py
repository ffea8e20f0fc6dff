"""``summary_of``: the title, the state and the tone of a request, for every list and heading."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.view.approvals import actor
from countersign.view.model import Tone
from countersign.view.result.build import facts_of, tone_of_result
from countersign.view.result.facts import Facts
from countersign.view.state import Aftermath, aftermath_of, is_finished_dry_run
from countersign.view.title import title

_PHASES = {
    Phase.PENDING: Phrase("Pending"),
    Phase.APPROVED: Phrase("Approved"),
    Phase.EXECUTING: Phrase("Executing"),
    Phase.SUCCEEDED: Phrase("Succeeded"),
    Phase.FAILED: Phrase("Failed"),
    Phase.DENIED: Phrase("Denied"),
    Phase.EXPIRED: Phrase("Expired"),
    Phase.CANCELLED: Phrase("Cancelled"),
}
_TONES: dict[Phase, Tone] = {
    Phase.PENDING: "warn",
    Phase.APPROVED: "busy",
    Phase.EXECUTING: "busy",
    Phase.SUCCEEDED: "good",
    Phase.FAILED: "bad",
    Phase.DENIED: "bad",
}
CHANGES: dict[str, Phrase] = {
    ChangeState.NONE: Phrase("Not applied"),
    ChangeState.APPLIED: Phrase("Applied"),
    ChangeState.PARTIAL: Phrase("Partly applied"),
    ChangeState.ROLLED_BACK: Phrase("Rolled back"),
    ChangeState.UNDONE: Phrase("Undone"),
    ChangeState.OVERWRITTEN: Phrase("Overwritten"),
    ChangeState.UNKNOWN: Phrase("May be applied"),
}
_NOTES: dict[Aftermath | None, Phrase] = {
    Aftermath.KEPT_EARLY: Phrase("kept early"),
    Aftermath.DID_NOT_HELP: Phrase("did not help"),
    Aftermath.HELD: Phrase("held"),
    Aftermath.PERSISTED: Phrase("persisted"),
    Aftermath.HOLD_PARTLY_LOST: Phrase("hold partly lost"),
    Aftermath.HOLD_SUPERSEDED: Phrase("hold superseded"),
    Aftermath.HOLD_EXPIRED: Phrase("hold expired"),
    Aftermath.HOLD_ENDED: Phrase("hold ended"),
}
"""What can become of a request without showing in its health or in the state of its change."""
_FAILING, _MAY_BE_FAILING = Phrase("failing"), Phrase("may be failing")


@dataclass(frozen=True)
class Summary:
    """A request in a few words. Interfaces lay these out, and word nothing themselves."""

    request: ApprovalRequest
    language: Language
    tone: Tone
    state: str
    """What has become of it, and then the health: ``Rolled back, now healthy``."""
    short_state: str
    """For a narrow column. It begins like ``state``, and has no names and no good news."""
    note: str = ""
    """What ``state`` leaves out, such as ``did not help``, or when the request starts."""
    rollback: str = ""
    """The first words of the state if a rollback has ended, such as ``Rolled back in part``."""

    @cached_property
    def title(self) -> str:
        return title(self.request, self.language)


def summary_of(request: ApprovalRequest, language: Language = ENGLISH) -> Summary:
    if (facts := facts_of(request, language)) is None:
        return _not_started(request, language)
    rollback, health, note = _rollback(facts), _health(facts), _NOTES.get(aftermath_of(request))
    course = list(_course(facts, rollback))
    bad_news = health if health in (_FAILING, _MAY_BE_FAILING) else None
    if bad_news is None and aftermath_of(request) is Aftermath.URL_FAILING:
        note = Phrase("URL failing")
    short_state = _joined(language, *course, bad_news, note)
    if facts.has_ended and facts.is_rolled_back_but_for_jobs:
        note = Phrase("the work of its Job stays")
    return Summary(
        request,
        language,
        tone=tone_of_result(facts),
        state=_joined(language, *(_with_name(facts, words) for words in course), health),
        short_state=short_state,
        note=language.word(note) if note else "",
        rollback=language.word(rollback) if rollback else "",
    )


def is_cancelled(request: ApprovalRequest) -> bool:
    """Whether a user has ended a request. If it was already running, its phase is Failed."""
    failure = request.progress.failure if request.progress else None
    was_stopped = failure is not None and failure.may_be(*CANCELLATIONS)
    return request.phase is Phase.CANCELLED or (request.phase.terminal and was_stopped)


def _joined(language: Language, *phrases: Phrase | None) -> str:
    first, *others = (language.word(phrase) for phrase in phrases if phrase)
    lowered = (text if text[:2].isupper() else text[0].lower() + text[1:] for text in others)
    return language.listed((first, *lowered))


def _not_started(request: ApprovalRequest, language: Language) -> Summary:
    """The phase is replaced if it would suggest that the request has run, or needs a user."""
    spec, status, note = request.spec, request.status, ""
    short, tone = _PHASES[request.phase], _TONES.get(request.phase, "")
    if is_finished_dry_run(request):
        short, tone = Phrase("planned only"), ""
    elif request.phase is Phase.FAILED and status.plan is None:
        short, tone = Phrase("Failed to plan"), ""
    elif request.phase is Phase.PENDING and spec.not_before is not None:
        start = Phrase("not before {time}")
        blocks = [block for block in request.blocks if not block.overridden]
        time = max((spec.not_before, *(block.until for block in blocks if block.until)))
        is_certain = all(block.until for block in blocks) and not status.missing_signatures
        if request.current_plan is not None and is_certain:
            short, tone, start = Phrase("Scheduled"), "busy", Phrase("starts at {time}")
        note = language.word(start.of(time=language.time(time)))
    state = short
    deniers = [each.signer for each in spec.signatures if each.decision == "Deny"]
    if request.phase is Phase.DENIED and deniers:
        names = (actor(name, request.metadata.namespace).short for name in deniers)
        state = Phrase("Denied by {name}").of(name=language.listed(names))
    return Summary(request, language, tone, language.word(state), language.word(short), note)


def _rollback(facts: Facts) -> Phrase | None:
    """Return the first words for a request whose rollback has ended; None for any other."""
    aftermath = aftermath_of(facts.request)
    if not facts.has_ended:
        return None
    if aftermath is Aftermath.ROLLBACK_FAILED:
        return Phrase("Rollback failed")
    if facts.is_rolled_back_but_for_jobs or facts.outcome.change == ChangeState.ROLLED_BACK:
        return CHANGES[ChangeState.ROLLED_BACK]
    is_partial = aftermath in (Aftermath.ROLLED_BACK, Aftermath.PARTLY_ROLLED_BACK)
    return Phrase("Rolled back in part") if is_partial else None


def _course(facts: Facts, rollback: Phrase | None) -> Iterator[Phrase]:
    """Yield the phase and the state of the change, each unless the other implies it."""
    request = facts.request
    change = ChangeState.UNDONE if request.status.undone_by else facts.outcome.change
    if not facts.has_ended:
        yield Phrase("Rolling back") if request.is_rolling_back else _PHASES[request.phase]
        return
    if rollback is not None:
        yield rollback
    if is_cancelled(request):
        yield _PHASES[Phase.CANCELLED]
    elif request.phase is Phase.FAILED and not (rollback or request.later_request):
        yield _PHASES[Phase.FAILED]
    if rollback is not None:
        return
    if request.phase is Phase.SUCCEEDED and change == ChangeState.NONE:
        yield Phrase("Nothing to change")
    elif request.successful and change == ChangeState.APPLIED:
        is_failing = facts.outcome.health == Health.FAILING  # That is no success to a reader.
        yield CHANGES[change] if is_failing else _PHASES[Phase.SUCCEEDED]
    elif aftermath_of(request) is Aftermath.CHANGE_KEPT and change == ChangeState.APPLIED:
        yield Phrase("change kept")
    else:
        yield CHANGES.get(change, CHANGES[ChangeState.UNKNOWN])


def _with_name(facts: Facts, words: Phrase) -> Phrase:
    """Add who has undone or overwritten the change, if the words say that and it is known."""
    if words == CHANGES[ChangeState.UNDONE] and (names := facts.request.undone_by):
        return Phrase("Undone by {name}").of(name=facts.language.listed(names))
    if words == CHANGES[ChangeState.OVERWRITTEN] and facts.outcome.by:
        return Phrase("Overwritten by {name}").of(name=facts.outcome.by)
    return words


def _health(facts: Facts) -> Phrase | None:
    """Return the last health that was measured for this change, even if it has been replaced."""
    health, is_past = facts.last_measured.outcome.health, facts.readings.is_superseded
    if facts.was_undone_after_failing_check or (health == Health.FAILING and is_past):
        return Phrase("was failing")
    match health:
        case Health.HEALTHY if not facts.has_ended:
            return Phrase("healthy so far")
        case Health.HEALTHY:
            present = Phrase("now healthy") if facts.progress.rolled_back else Phrase("healthy")
            return Phrase("was healthy") if is_past else present
        case Health.FAILING:
            return _FAILING
        case Health.UNKNOWN:
            return Phrase("health unknown")
        case _:
            return _MAY_BE_FAILING if facts.readings.is_worse else None
