"""Records what other controllers report about the changed objects, and waits while they work.

The reports only go into the health. They never fail a request, or start its rollback.
"""

import asyncio
from datetime import datetime, timedelta

from countersign.api.controller_report import REPORT_LIMIT, ControllerReport
from countersign.api.outcome import Health
from countersign.cluster.metadata import is_leaving
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.checks.controllers import (
    MissingPermissionError,
    controlled_steps,
    health_of,
    read_report,
)
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.observation.health_watch import INTERVAL
from countersign.lifecycle.execution.observation.poll_targets import poll_once_more
from countersign.lifecycle.execution.watch.loop import watch
from countersign.lifecycle.execution.watch.stages import Stage
from countersign.operations.impact.controlled_objects import (
    can_have_report,
    is_meant_to_stay,
    needs_report,
)
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.objects.secrets import without_secrets
from countersign.schema.object_key import ObjectKey
from countersign.text.untrusted import clip
from countersign.timing.stopping import Stop

_CONFIRMATION = timedelta(seconds=2)
"""A report has to last this long, because the first one can be from before the change."""


async def follow_controllers(execution: Execution) -> None:
    """Keep the reports current during the observation, until this is canceled."""
    while await _read_reports(execution):
        await execution.journal.report_health()
        await asyncio.sleep(INTERVAL.total_seconds())


async def await_controllers(execution: Execution, stop: Stop) -> None:
    """Read the reports at the end of a request, and wait while one is still progressing.

    Raises ``TakenOverError``.
    """
    if not await _read_reports(execution):
        return
    began = execution.clock.now()
    await watch(execution, Stage.OTHER, _until_settled(execution), stop=stop)
    # The rest of the outcome must be true at the end too. Git may have reverted the change.
    if execution.clock.now() - began > INTERVAL and not execution.journal.progress.rollback:
        await poll_once_more(execution, began, may_wait=False)


async def _until_settled(execution: Execution) -> None:
    journal, told = execution.journal, None
    while unsettled := _unsettled(journal, execution.clock.now()):
        working = [report for report in unsettled if report.health == Health.PROGRESSING]
        if working and working[0] != told:
            told, target = working[0], journal.plan.steps[working[0].step].key
            journal.update(observed_until=None)
            await execution.report(f"Waiting for {target}: {told.message}.")
        await asyncio.sleep((INTERVAL if working else _CONFIRMATION).total_seconds())
        await _read_reports(execution)


def _unsettled(journal: Journal, now: datetime) -> list[ControllerReport]:
    """Return the reports that may still change, and that have time left to do so."""
    progress, timeout = journal.progress, journal.request.verification.timeout
    return [
        report
        for report in journal.controller_reports
        # A failure that stays in place has had its timeout, and users have to hear of it now.
        if progress.failure is None or report.after_rollback
        if report.health == Health.PROGRESSING or now - report.changed_at < _CONFIRMATION
        if now < report.since + timeout and report.step not in progress.overwritten
    ]


async def _read_reports(execution: Execution) -> bool:
    """Read each object that can have a report once, and return whether any was read."""
    journal, is_verified = execution.journal, execution.journal.request.verification.enabled
    leaving = _leaving_objects(execution)

    def is_wanted(step: PlanStep) -> bool:
        if not is_verified:
            return needs_report(step)
        return can_have_report(step) or step.key in leaving

    indexes = controlled_steps(journal.plan, journal.progress, is_wanted)
    reports = [await _read_report(execution, index) for index in indexes]
    journal.controller_reports = tuple(filter(None, reports))
    return bool(indexes) and is_verified


def _leaving_objects(execution: Execution) -> set[ObjectKey]:
    """Return the objects that were being deleted when their steps ran, and that should stay."""
    journal, steps = execution.journal, execution.journal.plan.steps
    outcomes = execution.outcomes.items()
    seen = [steps[ref.index] for ref, outcome in outcomes if is_leaving(outcome.live or {})]
    seen += (steps[report.step] for report in journal.controller_reports)  # By an earlier attempt.
    released = {step.key for step in steps if not is_meant_to_stay(step)}
    return {step.key for step in seen} - released


async def _read_report(execution: Execution, index: int) -> ControllerReport | None:
    journal, permission = execution.journal, None
    health, message = Health.UNKNOWN, "it was not verified"
    try:
        if journal.request.verification.enabled:
            api = execution.cluster.acting_as(journal.account(StepRef(index)))
            step, now = journal.plan.steps[index], execution.clock.now()
            if (seen := await read_report(api, journal.plan, step, now)) is None:
                return None
            health, message = health_of(seen), seen.message
    except MissingPermissionError as error:
        permission, message = clip(str(error), REPORT_LIMIT), "it could not be read"
    except (ApiError, RejectedError) as error:
        health = Health.PROGRESSING if is_transient(error) else Health.UNKNOWN
        message = str(error)
    now = execution.clock.now()
    report = ControllerReport(
        step=index,
        health=health,
        message=clip(without_secrets(message), REPORT_LIMIT),
        missing_permission=permission,
        after_rollback=index in journal.progress.rolled_back or None,
        since=now,
        changed_at=now,
    )
    return _continuing(report, journal.controller_reports)


def _continuing(report: ControllerReport, known: tuple[ControllerReport, ...]) -> ControllerReport:
    """Return a new report with the times of the earlier one that it follows, if there is one."""
    for earlier in known:
        if (earlier.step, earlier.after_rollback) == (report.step, report.after_rollback):
            changed_at = (
                earlier.changed_at if earlier.health == report.health else report.changed_at
            )
            return report.model_copy(update={"since": earlier.since, "changed_at": changed_at})
    return report
