"""Reports the progress of a request with steps or safeguards while you wait for it."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.output.screen import Screen
from countersign.i18n.language import ENGLISH
from countersign.view.sections import sections_of
from countersign.view.steps import reported_steps, step_line


class ProgressLog:
    """Writes a line to standard error when a step ends or a section of the view changes."""

    def __init__(self, screen: Screen) -> None:
        self._screen = screen
        self._states: dict[int, str] = {}
        self._lines: set[str] | None = None

    def update(self, request: ApprovalRequest) -> None:
        if request.is_single_action or request.progress is None:
            return
        for step in reported_steps(request):
            status = step.status
            if status is None or status.tone == "busy" or status.state == "Waiting":
                continue
            if self._states.get(step.number) != status.state:
                self._states[step.number] = status.state
                self._screen.info(step_line(step))
        lines = [
            f"{section.title}: {text}"
            for section in sections_of(request, ENGLISH)
            for text in section.own_lines
        ]
        # The first lines describe the plan, and the result is printed in full.
        if self._lines is not None and not request.phase.terminal:
            for text in lines:
                if text not in self._lines:
                    self._screen.info(text)
        self._lines = set(lines)
