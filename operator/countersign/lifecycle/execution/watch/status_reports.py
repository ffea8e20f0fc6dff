"""Writes the status of a stage again, after one of its sources has found something new."""

from __future__ import annotations

from datetime import datetime, timedelta

from countersign.api.progress import ExecutionProgress
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.watch.stages import Observation, SparingMetrics, Waiting
from countersign.operations.model.checks import PlannedUrlCheck
from countersign.operations.model.plan import Plan
from countersign.schema.models import format_seconds


async def report_stage(execution: Execution, stage: Waiting | Observation | SparingMetrics) -> None:
    """Write the journal, with the message of the stage. Raises ``TakenOverError``."""
    if not isinstance(stage, Observation):
        return await execution.report(stage.message)
    journal = execution.journal
    if journal.progress.observation is not None:  # The pods no longer prolong it.
        journal.update(observed_until=end_of_observation(journal.plan, stage))
    if _is_observation_over(journal.progress):
        return None  # The engine writes the journal next.
    if (end := journal.progress.observed_until) is None:
        return await execution.report(
            "Observing for longer, until the pods show whether they stay ready."
        )
    return await execution.report(f"Observing until {format_seconds(end)}.")


def end_of_observation(plan: Plan, stage: Observation) -> datetime:
    """Return when the periods of an observation, and all its checks, are due to end."""
    ends = [check.end(stage.since) for check in plan.safeguards.checks]
    ends += (end_of_url_check(plan, check, stage.since) for check in plan.safeguards.url_checks)
    return max((stage.since + stage.periods.period, *ends))


def end_of_url_check(plan: Plan, check: PlannedUrlCheck, since: datetime) -> datetime:
    """Return when a URL check is due to end, if the last step ended at ``since``."""
    period = plan.safeguards.observe_seconds or 0
    return since + timedelta(seconds=check.initial_delay_seconds + period)


def _is_observation_over(progress: ExecutionProgress) -> bool:
    are_metrics_over = all(check.state != "Running" for check in progress.checks)
    are_urls_over = all(url.result is not None for url in progress.url_checks)
    return progress.observation is not None and are_metrics_over and are_urls_over
