"""Reports the progress of a request while you wait for it."""

from datetime import UTC, datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.lines import Line
from countersign.cli.plugin.output.result import meter, time_left
from countersign.cli.plugin.output.screen import Screen
from countersign.client import waiting
from countersign.client.goal import Goal
from countersign.i18n.language import ENGLISH
from countersign.view.result.build import result_of
from countersign.view.result.model import ResultView
from countersign.view.sections import sections_of
from countersign.view.steps import OldValues, step_line, step_views
lazy from countersign.cli.plugin.output.details import brief, needed_approvals

_MAY_LEAVE = "The operator continues to observe it if you leave."


class ProgressLog:
    """Writes a line to standard error when a step ends, or when there is other news."""

    def __init__(
        self,
        screen: Screen,
        request: ApprovalRequest,
        goal: Goal,
        shown_plans: set[str] | None = None,
    ) -> None:
        self._shows_plan = shown_plans is not None
        self._shown_plans = set[str]() if shown_plans is None else shown_plans
        self._needed: list[Line] = []
        self._screen, self._request, self._goal = screen, request, goal
        self._result: ResultView | None = None
        self._states: dict[int, str] = {}
        self._lines: set[str] | None = None
        self._told: tuple[str, ...] = ()
        self._has_observed = False

    def has_plan_to_show(self, request: ApprovalRequest) -> bool:
        """Whether ``update`` would print a plan, for which it needs the old values."""
        plan = request.current_plan
        is_waiting = self._shows_plan and request.status.missing_signatures
        return bool(plan and is_waiting and plan.digest not in self._shown_plans)

    def update(self, request: ApprovalRequest, old_values: OldValues | None = None) -> None:
        self._request, self._result = request, result_of(request)
        if self._result is None:
            self._report_plan(request, old_values)
            return
        self._report_steps(request)
        if not request.phase.terminal:  # The final result is printed in full.
            self._report_sections(request)
            self._report_health(self._result)

    def status(self) -> str:
        """Return what a terminal shows beside its spinner at this moment."""
        request, result, now = self._request, self._result, datetime.now(UTC)
        stop = waiting.how_to_stop(request)
        if result is not None and (period := result.observation) is not None:
            return f"{meter(period, now)} {time_left(period, now)}{stop}"
        message = waiting.state_of(request)
        return f"{request.key} {request.phase} (until {self._goal}): {message}{stop}"

    def _report_plan(self, request: ApprovalRequest, old_values: OldValues | None) -> None:
        """Print each plan that waits for approvers, and later who is still missing."""
        plan = request.current_plan
        if plan is None or not (self._shows_plan and request.status.missing_signatures):
            return
        needed = needed_approvals(request)
        if self.has_plan_to_show(request):
            self._screen.info_lines(brief(request, datetime.now(UTC), old_values))
        elif needed != self._needed:
            self._screen.info_lines(needed)
        self._shown_plans.add(plan.digest)
        self._needed = needed

    def _report_steps(self, request: ApprovalRequest) -> None:
        steps = tuple(step_views(request)) if request.reports_each_step else ()
        for step in steps if len(steps) > 1 else ():
            status = step.status
            if status is None or status.tone == "busy" or status.state == "Waiting":
                continue
            if self._states.get(step.number) != status.state and not step.is_routine:
                self._states[step.number] = status.state
                self._screen.info(step_line(step))

    def _report_sections(self, request: ApprovalRequest) -> None:
        lines = [
            f"{section.title}: {text}"
            for section in sections_of(request, ENGLISH)
            for text in section.own_lines
        ]
        for text in lines if self._lines is not None else ():  # The first lines describe the plan.
            if text not in (self._lines or ()):
                self._screen.info(text)
        self._lines = set(lines)

    def _report_health(self, result: ResultView) -> None:
        """Report each change of the health while the change is observed, and a wait for another.

        A URL that fails during a rollout without ending it is reported too.
        """
        awaited, progress = self._request.awaited_request, self._request.progress
        is_in_rollout = progress is not None and not (progress.failure or progress.observed_since)
        urls = progress.url_checks if progress and is_in_rollout else ()
        has_failing_url = result.tone == "bad" and any(url.not_blamed_on_new_pods for url in urls)
        news = (*result.heading, awaited or "")
        if not (result.observation or awaited or has_failing_url) or news == self._told:
            return
        texts = (*result.heading, result.account, "" if self._has_observed else _MAY_LEAVE)
        self._screen.info(" ".join(filter(None, texts)))
        self._told, self._has_observed = news, True
