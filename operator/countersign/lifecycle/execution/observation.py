"""Observes the targets after the last step: reverts, serving pods, metrics and URLs."""

from __future__ import annotations

from datetime import timedelta

from countersign.api.causes import Cause, Problem
from countersign.api.check_progress import CheckProgress
from countersign.lifecycle.execution.actions import Observe, StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.early_finish import finish_early
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.watch.decision import Decision, Failed, Interruption
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.metric_checks import begin_metric_checks
from countersign.lifecycle.execution.watch.observed_targets import (
    poll_observed,
    workloads_of_observation,
)
from countersign.lifecycle.execution.watch.polls import INTERVAL, poll_once_more
from countersign.lifecycle.execution.watch.stages import FinalPoll, Observation
from countersign.lifecycle.execution.watch.status_reports import end_of_observation, report_stage

_STILL_CURRENT = timedelta(seconds=1)


async def observe(execution: Execution, periods: Observe) -> None:
    """Observe, and note the result or the failure in the journal. Raises ``TakenOverError``."""
    journal = execution.journal
    stage = Observation(journal.progress.observed_since or execution.clock.now(), periods)
    begin_metric_checks(journal, stage.since)
    journal.update(observed_until=end_of_observation(journal.plan, stage))
    await report_stage(execution, stage)
    ending: Decision[None] = await watch(execution, stage)
    is_replaced = ending is Interruption.REPLACED
    if not isinstance(ending, Interruption):
        is_replaced = await _is_replaced_after_checks(execution, stage)
    if is_replaced:
        _reopen_failed_checks(journal)
        return
    if isinstance(ending, Failed):
        journal.fail(ending.problem)
    elif ending is Interruption.STOPPED and (problem := await _end_early(execution, stage)):
        journal.fail(problem)
    journal.end_observation()


async def poll_earlier_steps(execution: Execution) -> None:
    """Check that the earlier steps are still in effect, and record a failure if one is not."""
    ending: Decision[None] = await watch(execution, FinalPoll(execution.clock.now()))
    if isinstance(ending, Failed):
        execution.journal.fail(ending.problem)


async def _is_replaced_after_checks(execution: Execution, stage: Observation) -> bool:
    """Read the targets once more if URL or metric checks have outlasted the latest poll.

    A later request may be why a check has failed. The pods of a quiet workload are read only if the
    workload has changed.
    """
    journal, latest, now = execution.journal, execution.latest_poll, execution.clock.now()
    has_checks = journal.plan.safeguards.has_checks and journal.request.verification.enabled
    if not has_checks or (latest.at is not None and now - latest.at < _STILL_CURRENT):
        return False
    quiet = {name: known._replace(until=now + INTERVAL) for name, known in latest.quiet.items()}
    await poll_once_more(execution, stage.since, quiet)
    return bool(journal.progress.awaited_steps) and not execution.stop.is_set()


async def _end_early(execution: Execution, stage: Observation) -> Problem | None:
    """End the observation of a canceled request, and return its failure, if that is one.

    A success requires every approved safeguard, unless an approver finishes a healthy request
    early. The watch for reverts is no safeguard, so a request that only had that still succeeds.
    """
    journal, why = execution.journal, f"it was {execution.stop.reason}"
    if stage.periods.health_period or journal.plan.safeguards.has_checks:
        if execution.stop.finished_early_by is None or journal.progress.failure:
            return Problem(Cause.STOPPED, why)
        seen = await poll_observed(execution, stage)
        objection = await finish_early(execution, seen, stage.periods.period)
        return Problem(Cause.STOPPED, f"{why}. {objection}") if objection else None
    for change in workloads_of_observation(execution, stage):
        for index in change.indexes:
            journal.note(StepRef(index), verified=None, message=None)
    journal.update(observation=f"The observation ended early: {why}.")
    return None


def _reopen_failed_checks(journal: Journal) -> None:
    """Take back the failures of URL and metric checks, which the later request may have caused."""
    urls = (
        url.model_copy(update={"result": None}) if url.result == "Worse" else url
        for url in journal.progress.url_checks
    )
    checks = (
        CheckProgress(state="Running") if check.state == "Failed" else check
        for check in journal.progress.checks
    )
    journal.update(url_checks=tuple(urls), checks=tuple(checks), observed_until=None)
