"""Ends the observation of a healthy change as a success, because an approver has set ``--keep``."""

from collections.abc import Iterator
from datetime import timedelta

from countersign.api.duration import format_duration
from countersign.errors import ApiError
from countersign.evidence.checks.urls import CheckedUrl, checked_urls
from countersign.evidence.results.readings import readings_of
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.poll_targets import TargetPoll
from countersign.operations.model.plan_format import VALUE_LIMIT
from countersign.text.untrusted import clip

EARLY_FINISH_POLICY = "countersign-keeping"
"""The admission policy that checks who sets ``spec.keep``."""


async def finish_early(execution: Execution, seen: TargetPoll, period: timedelta) -> str | None:
    """Record an early success in the journal, or return a sentence on why that is denied.

    ``seen`` is the present state of the targets, and ``period`` is the approved observation.
    """
    journal = execution.journal
    problem = seen.failure() or seen.unreadable()
    if (
        harm := problem.message
        if problem
        else next(iter(readings_of(journal.current).signs_of_harm), None)
    ):
        return f"It is not known to be healthy. {harm}"
    try:
        is_checked = await execution.sources.requests.is_checked_by(
            EARLY_FINISH_POLICY, journal.request
        )
    except ApiError as error:
        return f"The admission policy {EARLY_FINISH_POLICY} could not be read: {error}"
    # If the admission policy did not exist when the request was created, anyone may have set the
    # field.
    if not is_checked:
        return (
            f"spec.keep is ignored, because the request predates the policy {EARLY_FINISH_POLICY}."
        )
    seen.record_evidence()
    user = execution.stop.finished_early_by
    sentences = (f"Kept by {user}, so it is not verified.", *_cut_short(journal, period))
    counts = (f"{record.comparison_sentence}." for record in journal.workloads[:1])
    urls = (
        url.model_copy(update={"result": "StillFailing"})
        if url.was_requested_again and CheckedUrl("", url).is_down
        else url
        for url in journal.progress.url_checks
    )
    observation = clip(" ".join((*sentences, *counts)), VALUE_LIMIT)
    journal.update(kept_by=user, observation=observation, url_checks=tuple(urls))
    return None


def _cut_short(journal: Journal, period: timedelta) -> Iterator[str]:
    """Yield sentences on what the early finish has skipped: observation time, and open checks."""
    progress, now = journal.progress, journal.clock.now()
    if (elapsed := now - (progress.observed_since or now)) < period:
        observed = format_duration(timedelta(seconds=int(elapsed.total_seconds())))
        yield f"The observation ended after {observed} of {format_duration(period)}."
    names = [name for name, state in _metric_states(journal).items() if state != "Passed"]
    names += (url.name for url in checked_urls(journal.plan, progress) if not url.progress.result)
    if names:
        yield f"Checks that were cut short: {', '.join(names)}."


def _metric_states(journal: Journal) -> dict[str, str]:
    """Return the state of each metric check, such as ``Running``, by the check's label."""
    checks = zip(journal.plan.safeguards.checks, journal.progress.checks, strict=True)
    return {check.label: measured.state for check, measured in checks}
