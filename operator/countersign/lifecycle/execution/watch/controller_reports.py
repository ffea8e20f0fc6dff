"""Records what other controllers report about the changed objects, and waits while they work.

The reports only go into the health. They never fail a request, or start its rollback.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from datetime import datetime, timedelta

from countersign.api.controller_report import REPORT_LIMIT, ControllerReport
from countersign.api.outcome import Health
from countersign.errors import ApiError, RejectedError, is_transient
from countersign.evidence.controllers import MissingPermissionError, controlled_steps, read_report
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.journal import Journal
from countersign.lifecycle.execution.watch.decision import OPEN, SETTLED, Finding
from countersign.lifecycle.execution.watch.polls import INTERVAL
from countersign.lifecycle.execution.watch.sampler import Sampler
from countersign.lifecycle.execution.watch.stages import ControllerWait, Stage
from countersign.operations.impact.controlled_objects import can_have_report, needs_report
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip

_CONFIRMATION = timedelta(seconds=2)
"""A report has to last this long, because the first one can be from before the change."""
_HEALTH = {"done": Health.HEALTHY, "degraded": Health.FAILING, "underway": Health.PROGRESSING}


@dataclass
class Controllers(Sampler):
    """Keeps the reports current during the observation, and waits for them at the end."""

    execution: Execution
    stage: Stage
    _told: ControllerReport | None = None

    async def sample(self) -> Finding:
        if isinstance(self.stage, ControllerWait):
            return await self._wait_for_change()
        if not await read_reports(self.execution):
            return SETTLED
        await self.execution.journal.report_health()
        await asyncio.sleep(INTERVAL.total_seconds())
        return OPEN

    async def _wait_for_change(self) -> Finding:
        journal = self.execution.journal
        if not (unsettled := _unsettled(journal, journal.clock.now())):
            return SETTLED
        working = next((each for each in unsettled if each.health == Health.PROGRESSING), None)
        if working and working != self._told:
            self._told, target = working, journal.plan.steps[working.step].described
            journal.update(observed_until=None)
            await self.execution.report(f"Waiting for {target}: {working.message}.")
        await asyncio.sleep((INTERVAL if working else _CONFIRMATION).total_seconds())
        await read_reports(self.execution)
        return OPEN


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


async def read_reports(execution: Execution) -> bool:
    """Read each object that can have a report once, and return whether any was read."""
    journal, is_verified = execution.journal, execution.journal.request.verification.enabled
    is_wanted = can_have_report if is_verified else needs_report
    indexes = controlled_steps(journal.plan, journal.progress, is_wanted)
    reports = [await _read_report(execution, index) for index in indexes]
    journal.controller_reports = tuple(filter(None, reports))
    return bool(indexes) and is_verified


async def _read_report(execution: Execution, index: int) -> ControllerReport | None:
    journal, permission = execution.journal, None
    health, message = Health.UNKNOWN, "it was not verified"
    try:
        if journal.request.verification.enabled:
            api = execution.cluster.acting_as(journal.account(StepRef(index)))
            step, now = journal.plan.steps[index], execution.clock.now()
            if (seen := await read_report(api, journal.plan, step, now)) is None:
                return None
            health, message = _HEALTH.get(seen.state, Health.UNKNOWN), seen.message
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
