"""Shows the health and the state of the change with the same words in every interface."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState, Health
from countersign.evidence.results.outcome import outcome_of
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.view.model import Tone

# In English, the words are the values that kubectl shows.
_WORDS: dict[str, Phrase] = {
    Health.PROGRESSING: Phrase("Progressing"),
    Health.FAILING: Phrase("Failing"),
    Health.HEALTHY: Phrase("Healthy"),
    ChangeState.NONE: Phrase("None"),
    ChangeState.APPLIED: Phrase("Applied"),
    ChangeState.PARTIAL: Phrase("Partial"),
    ChangeState.ROLLED_BACK: Phrase("RolledBack"),
    ChangeState.UNDONE: Phrase("Undone"),
    ChangeState.OVERWRITTEN: Phrase("Overwritten"),
    ChangeState.UNKNOWN: Phrase("Unknown"),
}
_TONES: dict[str | None, Tone] = {
    Health.PROGRESSING: "busy",
    Health.FAILING: "bad",
    Health.UNKNOWN: "warn",
    Health.HEALTHY: "good",
}


def tone_of(health: str | None) -> Tone:
    return _TONES.get(health, "")


def health_label(health: str, language: Language = ENGLISH) -> str:
    return language.word(Phrase("Health: {health}").of(health=_WORDS.get(health, health)))


def change_label(change: str, language: Language = ENGLISH) -> str:
    return language.word(Phrase("Change: {change}").of(change=_WORDS.get(change, change)))


def outcome_sentence(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """Describe a request's health and the state of its change; empty if nothing has run.

    The text ends with the time at which both were observed, if that is known.
    """
    if request.progress is None:
        return ""
    outcome = outcome_of(request)
    parts = [health_label(outcome.health, language)] if outcome.health else []
    change = change_label(outcome.change, language)
    if outcome.by:
        change = language.word(Phrase("{change}, by {name}").of(change=change, name=outcome.by))
    text = language.listed((*parts, change))
    if outcome.observed_at is None:
        return text
    time = language.time(outcome.observed_at)
    return language.word(Phrase("{outcome} (at {time})").of(outcome=text, time=time))
