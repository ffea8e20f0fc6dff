"""``result_of``: the one function that builds the result of a request from its stored facts.

A result tells the state of production, then the cause and what has become of the change, and then
the next step. Numbers go into its table, and the evidence into its details.
"""

from collections.abc import Iterator
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS
from countersign.api.conditions import ConditionType
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.schema.notices import CHECK_URL, NEXT_STEP, UNDO, Notice
from countersign.view.model import Tone
from countersign.view.outcome import tone_of
from countersign.view.result.cause import (
    about_failed_program,
    cause_clause,
    quoted_cause,
    reach_of_rollout,
)
from countersign.view.result.caveats import caveats_of, details_of, reports_of_controllers
from countersign.view.result.change import (
    ChangeClause,
    alarms_of,
    change_clause,
    incomplete_rollbacks,
)
from countersign.view.result.facts import Facts
from countersign.view.result.model import ResultView
from countersign.view.result.next_step import (
    NO_ACTION,
    ONLY_READINESS,
    advice_as_next_step,
    has_more_than_readiness,
    next_step_of,
)
from countersign.view.result.state import health_at_the_end, state_of_production, was_failing_before
from countersign.view.result.table import table_of

_PARTIAL = Phrase("Only part of the change is in place.")


def result_of(request: ApprovalRequest, language: Language = ENGLISH) -> ResultView | None:
    """Return the result of a request; None if its execution has not started."""
    facts = facts_of(request, language)
    return None if facts is None else result_from(facts)


def facts_of(request: ApprovalRequest, language: Language) -> Facts | None:
    plan, progress = request.status.plan, request.progress
    return None if plan is None or progress is None else Facts(request, plan, progress, language)


def result_from(facts: Facts) -> ResultView:
    word = facts.language.word
    alarms, change = tuple(map(word, alarms_of(facts))), change_clause(facts)
    tone = tone_of_result(facts)
    if (health := state_of_production(facts)) is not None:
        state = word(health)
    elif change is not None:
        state, change = _without_health(facts, change), None
    else:  # Without a clause on the change, there is an alarm about it.
        state, alarms = (alarms[-1], alarms[:-1]) if alarms else (word(_PARTIAL), ())
    result = ResultView(tone, state, alarms)
    if not facts.has_ended:
        return _while_running(facts, result, change)
    observed_at = facts.last_measured.outcome.observed_at
    result = replace(result, advice=_advice(facts), observed_at=observed_at)
    return (_from_text if facts.is_stored_as_text else _after_the_end)(facts, result, change)


def _without_health(facts: Facts, change: ChangeClause) -> str:
    """Return the first sentence if nothing is measured. It must not make a failure sound calm."""
    request, failure = facts.request, facts.failure
    if failure is None or facts.has_failed_program or request.undone_by or request.later_request:
        return _alone(facts, change)
    text = Phrase("The request failed, and {change}.")
    if failure.may_be(*CANCELLATIONS):
        text = Phrase("The request was stopped, and {change}.")
    return facts.language.word(text.of(change=change.text))


def tone_of_result(facts: Facts) -> Tone:
    """Return the color of a request that has started. Only a success is ever green."""
    tone, request = _tone_of_health(facts), facts.request
    if tone != "good" or request.phase is Phase.SUCCEEDED:
        return tone
    return "" if request.later_request else "warn"  # Being replaced is no fault of its own.


def _tone_of_health(facts: Facts) -> Tone:
    health, request = facts.outcome.health, facts.request
    if health == Health.FAILING:
        return "bad"
    if any(alarms_of(facts)) or facts.readings.is_worse:
        return "warn"
    if not facts.has_ended:
        return "busy"
    if request.undone_by or (request.later_request and health == Health.UNKNOWN):
        return ""
    return "warn" if health is None and request.needs_alarm else tone_of(health)


def _after_the_end(facts: Facts, result: ResultView, change: ChangeClause | None) -> ResultView:
    request = facts.request
    news = facts.language.sentences(_later_news(facts))
    is_cause_outdated = bool(request.undone_by or request.later_request)
    account, has_quoted_cause = _alone(facts, change), False
    if not is_cause_outdated:
        account, has_quoted_cause = _account(facts, change)
    next_step, advice = _what_to_do(facts, result)
    return replace(
        result,
        account=facts.language.sentences((account, news)),
        next_step=next_step,
        advice=advice,
        caveats=tuple(caveats_of(facts)),
        table=tuple(table_of(facts.last_measured)),
        details=tuple(details_of(facts, has_quoted_cause=has_quoted_cause)),
    )


def _what_to_do(facts: Facts, result: ResultView) -> tuple[str, tuple[Notice, ...]]:
    """Return the next step, and the advice that goes beyond it."""
    advice = [notice for notice in result.advice if notice.reason not in (NEXT_STEP, CHECK_URL)]
    if (exact := advice_as_next_step(advice, result.tone)) is not None:
        return exact.text, tuple(notice for notice in advice if notice is not exact)
    next_step = next_step_of(facts)
    # After a failure, readers cannot tell from the lack of a next step that there is none.
    is_well = _tone_of_health(facts) == "good"
    is_settled = is_well and not advice and facts.request.later_request is None
    if next_step is None and facts.failure is not None and is_settled:
        next_step = NO_ACTION if has_more_than_readiness(facts) else ONLY_READINESS
    return facts.language.word(next_step) if next_step else "", tuple(advice)


def _from_text(facts: Facts, result: ResultView, change: ChangeClause | None) -> ResultView:
    """Show a result as it was written, below the state that follows from its outcome."""
    status, translate = facts.request.status, facts.language.translate
    note = status.result.note if status.result else None
    told = translate(note.state if note else status.message or "")
    details = tuple(translate(text) for text in (note.happened, note.cause) if text) if note else ()
    if facts.has_later_news or facts.request.why_it_did_not_help or facts.request.has_lost_hold:
        told = ""
    news = facts.language.sentences(_later_news(facts))
    account = facts.language.sentences((told or _alone(facts, change), news))
    return replace(result, account=account, details=details)


def _while_running(facts: Facts, result: ResultView, change: ChangeClause | None) -> ResultView:
    request, language = facts.request, facts.language
    result = replace(result, table=tuple(table_of(facts)))
    if not facts.has_result_so_far:
        # The message is then about what the operator does, and has no other part of the result.
        return replace(result, account=language.translate(request.status.message or ""))
    # While a step is unfinished, what it waits for says more than that its change is in place.
    activity = _activity(facts)
    account, has_quoted_cause = _account(facts, None if activity else change)
    account = language.sentences((account, language.translate(activity)))
    if outlook := _wait_for_later_request(facts) or _outlook(facts):
        account = language.sentences((account, language.word(outlook)))
    return replace(
        result,
        account=account,
        caveats=tuple(map(language.word, _what_is_awaited(facts))),
        details=tuple(details_of(facts, has_quoted_cause=has_quoted_cause)),
        observation=facts.observation,
    )


def _what_is_awaited(facts: Facts) -> list[Phrase]:
    """Say what an observed request waits for, besides the end of its period."""
    request = facts.request
    if not request.is_observed or request.awaited_request:
        return []
    if reports := list(reports_of_controllers(facts)):
        return reports
    if facts.observation or request.status.outcome is None:
        return []
    return [Phrase("It is observed for longer, until the pods show whether they stay ready.")]


def _activity(facts: Facts) -> str:
    """Return what the operator is doing during the steps. The condition that is open has it."""
    if facts.failure is not None or facts.request.is_observed or facts.request.awaited_request:
        return ""
    conditions = map(
        facts.request.status.condition, (ConditionType.EXECUTED, ConditionType.VERIFIED)
    )
    return next((each.message for each in conditions if each and each.status == "Unknown"), "")


def _outlook(facts: Facts) -> Phrase | None:
    """Say what becomes of the change of a running request if no user acts."""
    request, failure = facts.request, facts.failure
    is_gone = facts.outcome.change == ChangeState.OVERWRITTEN
    is_decided = request.response_to_cancellation not in (None, "observe")
    if is_decided or request.is_rolling_back or is_gone:
        return None
    if request.is_observed_after_cancellation:
        return Phrase("It is still observed, and is rolled back if it does harm.")
    if failure is not None:
        deciding = Phrase("The operator is deciding whether to roll it back.")
        return deciding if failure.observe or failure.roll_back else None
    return _outlook_of_trouble(facts) if facts.readings.is_worse else _outlook_so_far(facts)


def _outlook_so_far(facts: Facts) -> Phrase | None:
    if facts.request.has_planned_downtime:  # Its pods and pages are meant to go down.
        return None
    if facts.readings.controllers:  # Their failure rolls nothing back.
        return None
    if facts.outcome.health is None or not facts.request.has_rollback_left:
        return None
    if facts.outcome.health == Health.FAILING:  # It already does, but no more than before.
        if facts.plan.safeguards.rollback_required:
            return Phrase(
                "It was failing before too. If no pod serves at the end, it is rolled back."
            )
        return Phrase("It was failing before too, so that alone causes no rollback.")
    return Phrase("If it fails, it is rolled back.")


def _outlook_of_trouble(facts: Facts) -> Phrase:
    if not facts.request.has_rollback_left:
        return Phrase("It has no automatic rollback. To reverse it, stop it first.")
    is_put_off = any(url.progress.not_blamed_on_new_pods for url in facts.failing_urls)
    if is_put_off and any(entry.state == "Applied" for entry in facts.progress.steps):
        return Phrase(
            "It is unclear which pods fail. If it is the old ones, rolling back makes it worse. "
            "If it still fails after the rollout, it is rolled back."
        )
    if facts.plan.may_spare_steps and was_failing_before(facts):
        return Phrase("If it keeps failing, it is rolled back, unless it has helped.")
    return Phrase("If it keeps failing, it is rolled back automatically.")


def _wait_for_later_request(facts: Facts) -> Phrase | None:
    """Say which later request keeps this one open, and why; None if there is none."""
    if (name := facts.request.awaited_request) is None:
        return None
    text = Phrase("This request stays open until {name} has ended, in case that is rolled back.")
    if facts.failure is not None and facts.failure.roll_back:
        text = Phrase("Its rollback waits for request {name}, which has replaced its values.")
    return text.of(name=name)


def _account(facts: Facts, change: ChangeClause | None) -> tuple[str, bool]:
    """Join the cause and what has become of the change. Also return whether it quotes the failure.

    A quoted message can be long, so it comes after the change, unless the alarms have that.
    """
    language = facts.language
    if facts.has_failed_program:  # The first alarm has the cause.
        texts = map(language.word, about_failed_program(facts))
        return language.sentences((*texts, _alone(facts, change))), False
    cause = cause_clause(facts)
    if cause is None:
        quoted = quoted_cause(facts, facts.failure) if facts.failure else ""
        parts = (_alone(facts, change), quoted)
        is_mixed = facts.outcome.change in (ChangeState.PARTIAL, ChangeState.UNKNOWN)
        is_in_alarms = is_mixed or bool(incomplete_rollbacks(facts))
        return language.sentences(parts[::-1] if is_in_alarms else parts), bool(quoted)
    if change is None or change.after_cause is None:
        sentence = language.word(Phrase("{clause}.").of(clause=cause))
        return language.sentences((_alone(facts, change), sentence)), False
    phrases = (change.after_cause.of(cause=cause, change=change.text), reach_of_rollout(facts))
    return language.sentences(language.word(phrase) for phrase in phrases if phrase), False


def _alone(facts: Facts, change: ChangeClause | None) -> str:
    """Return the clause on the change as a sentence of its own."""
    text = facts.language.word(Phrase("{clause}.").of(clause=change.text)) if change else ""
    return text[:1].upper() + text[1:]


def _later_news(facts: Facts) -> Iterator[str]:
    """Yield the evidence of what has happened since the request ended."""
    request, status = facts.request, facts.request.status
    if (worked := health_at_the_end(facts)) is not None:
        yield facts.language.word(worked)
    if facts.was_undone_after_failing_check:
        yield facts.language.word(Phrase("The later check found that it was failing."))
    if request.undone_by:
        if facts.outcome.health is not None:
            pointer = Phrase("The result of request {name} has the health since then.")
            yield facts.language.word(pointer.of(name=request.undone_by[-1]))
        return
    reverted = status.condition(ConditionType.REVERTED)
    if evidence := reverted.message if reverted else request.why_it_did_not_help:
        yield facts.language.translate(evidence)
    elif status.hold is not None and request.successful:
        yield facts.language.translate(status.hold.message)


def _advice(facts: Facts) -> tuple[Notice, ...]:
    """Return the stored advice, unless it is about a state that has passed."""
    result = facts.request.status.result
    is_reversed = facts.outcome.change in (ChangeState.UNDONE, ChangeState.OVERWRITTEN)
    if result is None or result.note is None or (facts.has_later_news and is_reversed):
        return ()
    return tuple(facts.language.notice(n) for n in result.note.advice if n.reason != UNDO)
