"""The view of a request for notifications: in single lines, and with a bounded diff."""

from collections.abc import Iterable, Iterator
from itertools import islice

from pydantic import Field

from countersign.api.check_progress import CheckReport
from countersign.api.step_states import StepState
from countersign.schema.models import Model
from countersign.text.untrusted import escape, one_line
from countersign.view.model import RequestView, StepView

_DIFF_LINES, _DIFF_WIDTH = 20, 160


class SummaryMark(Model):
    """A change that needs attention."""

    field: str = Field(description="The field, after its object if the plan has several.")
    message: str


class SummaryWorkload(Model):
    """An affected workload."""

    workload: str
    pods: int | None = Field(description="None if the plan has no number.")
    note: str


class SummaryStep(Model):
    """A step of a request that has steps or safeguards."""

    number: int = Field(description="Starts at 1.")
    title: str
    target: str
    has_rollback: bool
    state: StepState | None = Field(description="None until the execution has started.")
    applied: bool | None = Field(description="Whether its change is applied; None if unknown.")
    errors: tuple[str, ...] = Field(description="Why the step or its rollback failed.")

    @classmethod
    def of(cls, step: StepView) -> SummaryStep:
        status = step.status
        return cls(
            number=step.number,
            title=one_line(step.title),
            target=one_line(step.target),
            has_rollback=step.has_rollback,
            state=status.state if status else None,
            applied=status.applied if status else False,
            errors=_lines(status.errors if status else ()),
        )


class SummarySection(Model):
    """Facts about one subject, such as the rollback."""

    title: str
    lines: tuple[str, ...]


class RequestSummary(Model):
    """What approvers are shown of a request. Each text is one line; empty means not known."""

    title: str
    effect: str
    checked: str = Field(
        description="Which URLs are checked, or that only readiness is. Empty if the plan has "
        "neither a URL nor a rollback."
    )
    states: tuple[str, ...] = Field(description="The targets when the plan was made.")
    warnings: tuple[str, ...]
    marks: tuple[SummaryMark, ...]
    unknown: tuple[str, ...] = Field(description="What the plan does not know.")
    risk_reasons: tuple[str, ...]
    impact: tuple[SummaryWorkload, ...]
    services: tuple[str, ...] = Field(description="Services that select the affected pods.")
    can_undo: bool | None = Field(description="None if there is nothing to undo.")
    undo: str
    missing: tuple[str, ...] = Field(description="Missing approvals, and who can give them.")
    diff: tuple[str, ...] = Field(description="The first lines of the changes.")
    diff_lines_omitted: int
    steps: tuple[SummaryStep, ...] = Field(description="Empty without steps or safeguards.")
    checks: tuple[CheckReport, ...]
    sections: tuple[SummarySection, ...]

    @classmethod
    def of(cls, view: RequestView) -> RequestSummary:
        lines = diff_lines(view)
        diff = first_lines(lines)
        return cls(
            title=one_line(view.title),
            effect=one_line(view.effect),
            checked=one_line(view.checked),
            states=_lines(view.states),
            warnings=_lines(view.warnings),
            marks=tuple(marks_of(view)),
            unknown=_lines(view.unknown),
            risk_reasons=_lines(view.risk_reasons),
            impact=tuple(
                SummaryWorkload(workload=one_line(each.workload), pods=each.pods, note=each.note)
                for each in view.impact
            ),
            services=_lines(view.services),
            can_undo=view.can_undo,
            undo=one_line(view.undo),
            missing=_lines(view.missing),
            diff=diff,
            diff_lines_omitted=sum(1 for _ in lines),
            steps=tuple(map(SummaryStep.of, view.reported_steps)),
            checks=view.checks,
            sections=tuple(
                SummarySection(title=one_line(each.title), lines=_lines(each.lines))
                for each in view.sections
            ),
        )


def _lines(texts: Iterable[str]) -> tuple[str, ...]:
    return tuple(map(one_line, texts))


def marks_of(view: RequestView) -> Iterator[SummaryMark]:
    for step in view.steps:
        named = f"{step.heading} " if len(view.steps) > 1 else ""
        for row in step.rows:
            if row.mark:
                yield SummaryMark(field=one_line(named + row.label), message=row.mark)


def diff_lines(view: RequestView) -> Iterator[str]:
    """Yield the lines of all changes. Only lines of values begin with ``+`` or ``-``."""
    for step in view.steps:
        if step.rows:
            yield f"{step.heading} {step.path}".rstrip()
        for row in step.rows:
            yield f"  {row.label}:"
            yield from (f"{each.signed[:2]}  {each.text}" for each in row.diff)


def first_lines(diff: Iterable[str]) -> tuple[str, ...]:
    """The beginning of a diff, with long lines shortened."""
    return tuple(map(_diff_line, islice(diff, _DIFF_LINES)))


def _diff_line(line: str) -> str:
    """Escape a line of a diff and shorten it. Unlike ``clip``, this keeps the indentation."""
    shown = escape(line)
    return shown if len(shown) <= _DIFF_WIDTH else f"{shown[: _DIFF_WIDTH - 1]}…"
