"""Checks on metrics and URLs: what is checked, and what was measured."""

from collections.abc import Iterator
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.check_progress import CheckProgress, CheckReport
from countersign.api.duration import format_duration
from countersign.evidence.results.readings import readings_of
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import (
    checks_only_readiness,
    has_something_to_observe,
)
from countersign.operations.impact.controlled_objects import can_have_report
from countersign.operations.model.checks import PlannedCheck
from countersign.operations.model.plan import Plan
from countersign.text.untrusted import escape, one_line
from countersign.view.model import Section


def check_reports(request: ApprovalRequest) -> tuple[CheckReport, ...]:
    """Each check of the plan, with its measurements."""
    plan, progress = request.status.plan, request.progress
    measured = dict(enumerate(progress.checks if progress else ()))
    checks = enumerate(plan.safeguards.checks if plan else ())
    return tuple(CheckReport(**dict(each), progress=measured.get(at)) for at, each in checks)


def checks_section(request: ApprovalRequest, language: Language) -> Section | None:
    """The result of each check, and then the queries, which matter less if space is short."""
    if not (checks := check_reports(request)):
        return None
    progress = request.progress
    has_ended = request.phase.terminal or bool(progress and progress.failure)
    # Chat messages can omit later lines, so checks that did not pass come first.
    ordered = sorted(checks, key=_urgency)
    results = (
        language.sentences(map(language.word, _result(each, language, has_ended=has_ended)))
        for each in ordered
    )
    queries = (
        Phrase("Query of {check}: {query}").of(check=each.name, query=escape(each.query))
        for each in ordered
    )
    return Section(language.word(Phrase("Metrics")), (*results, *map(language.word, queries)))


def checked_summary(request: ApprovalRequest, plan: Plan, language: Language) -> Phrase | None:
    """Return the sentence that names the URLs of a plan, or else what watches its change."""
    if not (names := dict.fromkeys(check.name for check in plan.safeguards.url_checks)):
        return _without_urls(plan) if request.verification.enabled else None
    text = Phrase("Checks the URL {names}.", "Checks the URLs {names}.")
    if request.spec.undoes and plan.has_rollback and not request.has_planned_downtime:
        text = Phrase(
            "Checks the URL {names}, and rolls this undo back if it gets worse.",
            "Checks the URLs {names}, and rolls this undo back if one gets worse.",
        )
    return text.of(count=len(names), names=language.listed(names))


def _without_urls(plan: Plan) -> Phrase | None:
    if checks_only_readiness(plan):
        seconds = plan.safeguards.observe_seconds
        if plan.has_rollback or not seconds:
            return Phrase("Checks only readiness.") if plan.has_rollback else None
        period = format_duration(timedelta(seconds=seconds))
        return Phrase("Checks only readiness, for {period}.").of(period=period)
    shows_result = (s.runs_program or s.waits or can_have_report(s) for s in plan.steps)
    is_watched = has_something_to_observe(plan) or any(shows_result)
    return (
        Phrase("Nothing watches this change.") if plan.changes_anything and not is_watched else None
    )


def urls_section(request: ApprovalRequest, language: Language) -> Section | None:
    """Return the section with each URL's counts and address; None if there is no plan.

    All of its lines are shown only on demand, because the result's table has the counts too.
    """
    if (plan := request.status.plan) is None:
        return None
    counts = tuple(language.translate(url.counts()) for url in readings_of(request).urls)
    addresses = tuple(
        language.labeled(check.name, escape(check.address)) for check in plan.safeguards.url_checks
    )
    return Section(
        language.word(Phrase("URLs")),
        (*counts, *addresses),
        routine=(*counts, *addresses),
    )


def _urgency(check: CheckReport) -> int:
    return {"Failed": 0, "Unknown": 1}.get(check.progress.state if check.progress else "", 2)


def _result(check: CheckReport, language: Language, *, has_ended: bool) -> Iterator[Phrase]:
    yield _requirement(check, language)
    if check.progress is not None:
        yield from _measurements(check, check.progress, language, has_ended=has_ended)
    elif has_ended:
        yield Phrase("Not measured.")


def _requirement(check: PlannedCheck, language: Language) -> Phrase:
    return Phrase("{check}: {threshold} for {duration}, from {delay} after the last step.").of(
        check=one_line(check.label),
        threshold=language.translate(check.threshold),
        duration=format_duration(timedelta(seconds=check.duration_seconds)),
        delay=format_duration(timedelta(seconds=check.initial_delay_seconds)),
    )


def _measurements(
    check: PlannedCheck, progress: CheckProgress, language: Language, *, has_ended: bool
) -> Iterator[Phrase]:
    state = {
        "Running": Phrase("Check not finished") if has_ended else Phrase("Measuring"),
        "Passed": Phrase("Check passed"),
        "Failed": Phrase("Check failed"),
        "Unknown": Phrase("Result unknown"),
    }[progress.state]
    yield Phrase("{state}: {passed} of {total} measurements within the threshold.").of(
        state=state, passed=progress.passed or 0, total=check.measurements
    )
    if progress.value is not None:
        yield Phrase("Last value {value} (lowest {lowest}, highest {highest}).").of(
            value=progress.value, lowest=progress.lowest, highest=progress.highest
        )
    if progress.baseline is not None:
        yield Phrase("Before the request: {value}.").of(value=progress.baseline)
    if progress.problem is not None:
        yield Phrase("Missing data: {problem}.").of(problem=language.translate(progress.problem))
