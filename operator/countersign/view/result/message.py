"""A result as text, for ``status.message`` and for other readers who get no table."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.outcome import ChangeState, Health
from countersign.api.status import ResultNote
from countersign.evidence.results.outcome import outcome_of
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.schema.notices import CHECK_URL, MAX_ADVICE, NEXT_STEP, Notice
from countersign.text.untrusted import MESSAGE_LIMIT, clip, clip_words
from countersign.view.result.build import facts_of, result_from
from countersign.view.result.facts import Facts
from countersign.view.result.model import ResultView
from countersign.view.result.next_step import (
    advice_as_next_step,
    doubtful_url,
    is_left_by_failure,
    next_step_of,
)
from countersign.view.result.table import outage_in_between


def result_text(request: ApprovalRequest, language: Language = ENGLISH) -> str:
    """Return the present result with its details; without one, the translated status message."""
    if (facts := facts_of(request, language)) is None:
        return language.translate(request.status.message or "")
    result = result_from(facts)
    return language.sentences((_message(facts, result), *result.details))


def running_message(request: ApprovalRequest) -> str | None:
    """Return the status message of a running request: its result so far, once there is one."""
    facts = facts_of(request, ENGLISH)
    if facts is None or not facts.has_result_so_far:
        return request.status.message
    return _message(facts, result_from(facts))


def with_present_message(
    request: ApprovalRequest, status: ApprovalRequestStatus
) -> ApprovalRequestStatus:
    """Return the next status of a request, with a new message if its final outcome has changed."""
    if not request.phase.terminal or (stored := request.status.outcome) is None:
        return status
    outcome = outcome_of(written := request.with_status(status))
    is_news = (stored.health, stored.change) != (outcome.health, outcome.change)
    if not is_news or (facts := facts_of(written, ENGLISH)) is None:
        return status
    return status.model_copy(update={"message": _message(facts, result_from(facts))})


def stored_result(ended: ApprovalRequest) -> tuple[str, ResultNote]:
    """Return ``status.message`` and ``result.note`` for a request that has just ended."""
    facts, stored = facts_of(ended, ENGLISH), ended.status.result
    if facts is None or stored is None or stored.note is None:
        raise ValueError("a request has ended without a plan or a result")
    result = result_from(facts)
    happened = result.account if facts.failure else ""
    state = (*result.heading, "" if happened else result.account, *result.caveats)
    fields = {
        "state": clip_words(ENGLISH.sentences(state)),
        "needs_attention": _needs_attention(facts, result),
        "happened": clip_words(happened),
        "advice": _stored_advice(facts, result, stored.note.advice),
    }
    return _message(facts, result), stored.note.model_copy(update=fields)


def _stored_advice(
    facts: Facts, result: ResultView, advice: tuple[Notice, ...]
) -> tuple[Notice, ...]:
    """Put the next step before the operator's other advice, unless it is one of those."""
    if advice_as_next_step(advice, result.tone) is not None or next_step_of(facts) is None:
        return advice
    is_about_url = result.tone != "bad" and doubtful_url(facts) is not None
    next_step = Notice.of(CHECK_URL if is_about_url else NEXT_STEP, result.next_step)
    return (next_step, *advice)[:MAX_ADVICE]


def _needs_attention(facts: Facts, result: ResultView) -> bool:
    outcome = facts.outcome
    is_unsettled = outcome.change == ChangeState.APPLIED or outcome.health == Health.UNKNOWN
    is_left = is_left_by_failure(facts) and is_unsettled
    doubtful_urls = facts.failing_urls or facts.unchecked_urls
    return bool(outcome.health == Health.FAILING or result.alarms or doubtful_urls or is_left)


def _message(facts: Facts, result: ResultView) -> str:
    """Return a result in one line. If that is too long, a quoted error is cut before the advice."""
    language, extras = facts.language, list[Phrase]()
    if result.observation is not None:
        until = language.time(result.observation.end)
        extras.append(Phrase("It is observed until {time}.").of(time=until))
    elif facts.has_ended and facts.failure is None and not facts.is_stored_as_text:
        extras += filter(None, [outage_in_between(facts)])
    advice = [language.labeled(notice.text, notice.command) for notice in result.advice]
    # A command says more exactly what to do, and this text has no heading that calls for action.
    next_step = "" if any(notice.command for notice in result.advice) else result.next_step
    start = language.sentences((*result.heading, result.account))
    end = language.sentences((*map(language.word, extras), *result.caveats, next_step, *advice))
    end = clip(end, MESSAGE_LIMIT * 2 // 3)
    return language.sentences((clip_words(start, MESSAGE_LIMIT - len(end) - 1), end))
