"""Measures the URLs of a plan before its first step, which gives their baselines.

A URL that is down at the baseline cannot become worse. Suppose that another request has just broken
the URL, and is about to be rolled back. If this request took that outage for its baseline, any harm
of its own would go unnoticed. It therefore waits for the other request first, but not for long,
because it may itself be the repair.
"""

import asyncio
from collections.abc import Sequence
from datetime import datetime, timedelta

from countersign.api.url_progress import Round, UrlProgress
from countersign.evidence.checks.urls import SERIES, is_bad_round
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.observation.url_answers import baseline_of
from countersign.lifecycle.execution.watch.decision import Done
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.model.checks import PlannedUrlCheck
from countersign.schema.models import format_seconds

_LONGEST_WAIT = timedelta(minutes=2)
_PAUSE = timedelta(seconds=5)


async def record_url_baselines(execution: Execution) -> bool:
    """Measure each URL if nothing has changed yet, and note the baselines in the journal.

    Returns whether the request had to wait for another one.
    """
    journal = execution.journal
    has_changed_nothing = all(entry.has_done_nothing for entry in journal.progress.steps)
    if not (journal.plan.safeguards.url_checks and has_changed_nothing):
        return False
    ending = await watch(execution, Stage.OTHER, _record_after_other_requests(execution))
    return isinstance(ending, Done) and ending.result  # Otherwise, the next action aborts the step.


async def _record_after_other_requests(execution: Execution) -> bool:
    """Note the baselines once no other request is suspected of an outage, or after two minutes.

    Returns whether the request had to wait.
    """
    journal, clock = execution.journal, execution.clock
    checks = journal.plan.safeguards.url_checks
    deadline, awaited = clock.now() + _LONGEST_WAIT, None
    while True:
        is_overdue = clock.now() >= deadline
        # While the other request's own rounds show the outage, more rounds would only add load.
        suspects = [_suspect(execution, check) for check in checks]
        if is_overdue or not any(suspects):
            baselines = await asyncio.gather(*(_baseline(execution, check) for check in checks))
            suspects = [baseline.started_during for baseline in baselines]
            if is_overdue or not any(suspects):
                journal.update(url_checks=tuple(baselines))
                return awaited is not None
        if awaited not in suspects or awaited is None:
            awaited = await _announce(execution, suspects, deadline)
        await asyncio.sleep(max(min(_PAUSE, deadline - clock.now()).total_seconds(), 0))


async def _baseline(execution: Execution, check: PlannedUrlCheck) -> UrlProgress:
    """Measure a URL's baseline with one round. A round that the operator delays is repeated."""
    for _ in range(SERIES):
        answers = await execution.sources.rounds_of(check).next_round()
        if not answers.is_delayed:
            break
    progress = baseline_of(answers, execution.clock.now())
    suspect = _suspect(execution, check, progress.latest)
    return progress.model_copy(update={"started_during": suspect})


def _suspect(
    execution: Execution, check: PlannedUrlCheck, latest: Round | None = None
) -> str | None:
    """Return the name of a running request that may have broken a URL and can be rolled back.

    That is a request since whose start the URL has become worse. ``latest`` is a round that has
    just ended. It is newer than the other request's latest round, and that request may make
    none at all while its steps run.
    """
    own = execution.journal.request.metadata.uid
    names = (
        f"{other.facts.namespace}/{other.facts.name}"
        for other in execution.sources.current_approvals(execution.clock.now())
        for url in other.guarded_urls
        if other.facts.uid != own and url.page == check.page
        if is_bad_round(url.progress, latest or url.progress.latest)
    )
    return min(names, default=None)


async def _announce(
    execution: Execution, suspects: Sequence[str | None], deadline: datetime
) -> str:
    """Write to the status which request this one waits for, and return that request's name.

    ``suspects`` has a name or None for each URL check, and the first name is chosen.
    """
    checks = execution.journal.plan.safeguards.url_checks
    check, other = next((c, name) for c, name in zip(checks, suspects, strict=True) if name)
    await execution.journal.announce(
        f"Waiting for request {other}, which may be rolled back because URL {check.name} is "
        f"failing. This request starts at {format_seconds(deadline)} at the latest.",
        waiting_for_request=other,
    )
    execution.stop.only_watching.set()
    return other
