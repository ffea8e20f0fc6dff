"""Decides which URLs are requested during a rollout, so that a bad release stops at its first pods.

That is only safe if nothing but the new pods can explain a failing page.
docs/contributing/rules/judging.md has the same conditions.
"""

from __future__ import annotations

import asyncio
from collections.abc import Coroutine
from contextlib import suppress
from typing import Any

from countersign.evidence.reader import Evidence
from countersign.lifecycle.execution.actions import StepRef
from countersign.lifecycle.execution.context import Execution
from countersign.lifecycle.execution.observation.url_checks import UrlWatch
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.impact.early_rounds import rollout_with_early_rounds
from countersign.timing.stopping import StoppedError, unless_stopped


class EarlyRounds:
    """The rounds of URL checks while one step is verified. Most steps have none."""

    def __init__(self, execution: Execution, step: StepRef) -> None:
        self._execution, self._journal, self._step = execution, execution.journal, step
        self._is_telling = asyncio.Event()

    async def prepare(self) -> None:
        """Before the step starts, find out whether earlier changes have left the URLs working."""
        if not self._has_earlier_changes or self._journal.entry(self._step) is not None:
            return

        async def make_rounds() -> None:
            await asyncio.gather(*(url.note_state_before_rollout() for url in self._candidates()))

        with suppress(StoppedError):  # The next action aborts the step.
            await unless_stopped(make_rounds(), self._execution.stop)

    def watches(self) -> list[Coroutine[Any, Any, None]]:
        """Return a coroutine for each URL that has early rounds. They raise ``WorseUrlError``."""
        measured = self._journal.progress.url_checks
        return [
            url.until_worse_in_rollout(self._is_telling)
            for url in self._candidates()
            if measured[url.index].worked_before_rollout or not self._has_earlier_changes
        ]

    def note_pods(self, evidence: Evidence) -> None:
        """Let the rounds run while an updated pod is ready, and no old pod is failing."""
        workload = workload_of(self._journal.plan.steps[self._step.index])
        for change in (change for change in evidence.comparisons if change.workload == workload):
            if (snapshot := evidence.snapshots.get(change.workload)) is None:
                continue  # The workload has not changed since the previous poll.
            last = max(change.templates, default=None)
            updated = {
                pod.name for pod in snapshot.pods if last in change.templates_of(snapshot.live, pod)
            }
            serving = {pod.name for pod in snapshot.serving}
            old = {pod.name for pod in snapshot.pods} - updated
            if updated & serving and old <= serving:
                self._is_telling.set()
            else:
                self._is_telling.clear()

    @property
    def _has_earlier_changes(self) -> bool:
        return any(index < self._step.index for index in self._journal.progress.possibly_applied)

    def _candidates(self) -> list[UrlWatch]:
        """Return the URLs that can have early rounds, because all was well before the request."""
        plan, progress = self._journal.plan, self._journal.progress
        if self._step.is_rollback or rollout_with_early_rounds(plan.steps) != self._step.index:
            return []
        baselines = [record.baseline for record in self._journal.workloads if record.baseline]
        if not baselines or any(pods.fault or pods.ready < pods.desired for pods in baselines):
            return []
        urls = zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
        return [
            UrlWatch(self._execution, index)
            for index, (check, url) in enumerate(urls)
            if url.baseline and not url.baseline.failures and not check.initial_delay_seconds
        ]
