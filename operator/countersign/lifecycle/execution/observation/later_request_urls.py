"""Requests the URLs of a request while it waits for a later one that has replaced its values.

The rounds always go into the health. A URL decides nothing only if it can roll back the later
request instead. Otherwise, no request would end an outage that this one has caused.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Problem
from countersign.evidence.checks.urls import can_become_worse
from countersign.evidence.judging.reader import Evidence
from countersign.lifecycle.execution.context import Execution, UrlSeries
from countersign.lifecycle.execution.observation.url_watch import (
    UrlWatch,
    may_be_down_on_purpose,
    url_watches,
)
from countersign.lifecycle.execution.watch.loop import Loop
from countersign.operations.impact.affected_workloads import workload_of
from countersign.operations.model.checks import Page
from countersign.operations.objects.rollout_status import rollout_progress


class LaterRequestUrls:
    """The rounds during one wait. The polls of that wait tell it which URLs may decide."""

    def __init__(self, execution: Execution, since: datetime) -> None:
        """``since`` is when the observation has started, or else the wait."""
        self._journal, self._since = execution.journal, since
        self._urls = url_watches(execution)
        self._left_to_later: set[Page] = set()
        self._is_rolled_out = False
        self._judged: dict[int, UrlSeries] = {}
        """The rounds since a URL may decide, by the index of its check."""

    def loops(self) -> Iterator[Loop]:
        """Return the loop of each URL. None ends, because ``harm`` has to follow a fresh poll."""
        return map(self._watch, self._urls)

    def note_later_requests(self, running: Iterable[ApprovalRequest | None]) -> None:
        """Find the URLs that can roll back a later request. None stands for an unreadable one."""
        later = list(running)
        pages = {*_pages_that_roll_back(each) for each in later if each}
        # While a request cannot be read, it is assumed to check what it did before.
        self._left_to_later = pages | self._left_to_later if None in later else pages

    def note_targets(self, evidence: Evidence) -> None:
        """Find out whether the last change is complete. Until then, old pods may be what fails."""
        plan, progress = self._journal.plan, self._journal.progress
        has_later_change = any(step.stays_applied for step in plan.steps[len(progress.steps) :])
        unverified = (entry.step for entry in progress.steps if entry.state == "Applied")
        rollouts = [index for index in unverified if workload_of(plan.steps[index])]
        self._is_rolled_out = not has_later_change and all(
            (live := evidence.targets.get(index)) is not None
            and rollout_progress(plan.steps[index].target.kind, live).state == "done"
            for index in rollouts
        )

    def harm(self) -> Problem | None:
        """Record the result of a URL that has become worse, and return the harm; or else None."""
        for url in filter(self._may_decide, self._urls):
            if (series := self._judged.get(url.index)) and url.is_worse(series):
                url.conclude(series)
                return url.harm
        return None

    def _may_decide(self, url: UrlWatch) -> bool:
        failure = self._journal.progress.failure
        is_judged = url.progress.result is None and (failure is None or failure.observe)
        is_excused = url.check.page in self._left_to_later or may_be_down_on_purpose(self._journal)
        return bool(is_judged) and self._is_rolled_out and not is_excused

    async def _watch(self, url: UrlWatch) -> None:
        url.excuse_rate_limit()  # The rounds of both requests may use up a quota.
        await url.wait_for_delay(self._since)
        series = url.later_series()
        while True:
            while not self._may_decide(url):
                await url.report_round(series)
            series = self._judged[url.index] = UrlSeries(next_start=series.next_start)
            while self._may_decide(url):
                await url.judge_round(series)
            del self._judged[url.index]


def _pages_that_roll_back(request: ApprovalRequest) -> set[Page]:
    """Return the URLs whose failure would roll back a running request."""
    plan, progress = request.status.plan, request.progress
    if plan is None or progress is None:
        return set()
    if not plan.has_rollback or request.has_planned_downtime:
        return set()
    measured = zip(plan.safeguards.url_checks, progress.url_checks, strict=False)
    return {check.page for check, url in measured if can_become_worse(url)}
