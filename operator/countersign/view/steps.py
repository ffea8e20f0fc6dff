"""Builds the view of each step: its changes, its progress, and whether it is still applied."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.api.progress import ExecutionProgress
from countersign.api.step_states import Step, StepState
from countersign.evidence.results.outcome import change_details_of
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.view.changes.rows import HiddenValues, ValueKey, is_routine, step_view
from countersign.view.changes.shown import makes_way, shown_step
from countersign.view.model import ReportedStep, StepStatus, StepView
from countersign.view.rollback import rollback_limits
from countersign.view.title import step_title
from countersign.view.waits import step_waits, waits_before

type OldValues = Mapping[str, HiddenValues]
"""Values that a plan hides, by the UID of the target and by field."""
_LABEL = Phrase("Step {number}")
_LABELS: dict[StepState, Phrase] = {
    "Waiting": Phrase("Waiting"),
    "NotRun": Phrase("Not run"),
    "Running": Phrase("Running"),
    "Verifying": Phrase("Applied, being verified"),
    "Unverified": Phrase("Applied, not verified"),
    "Succeeded": Phrase("Succeeded"),
    "Failed": Phrase("Failed"),
    "RollingBack": Phrase("Rolling back"),
    "RolledBack": Phrase("Rolled back"),
    "RollbackFailed": Phrase("Rollback failed"),
    "Undone": Phrase("Undone"),
}
_BOTH = Phrase("{state}, {note}")


def step_views(
    request: ApprovalRequest, language: Language = ENGLISH, old_values: OldValues | None = None
) -> Iterator[StepView]:
    """Yield the view of each step of a request. Steps get a label only if there are several."""
    known = {uid: dict(values) for uid, values in (old_values or {}).items()}
    steps, progress, described = request.steps, request.progress, set()
    has_failed = progress is not None and progress.failure is not None
    rollbacks = rollback_limits(request)
    planned = [step.planned for step in steps]
    for step in steps:
        values = known.get(step.planned.target.uid or "", {})
        view = step_view(step.planned, language, values)
        if step.planned.shown is not None:
            short = shown_step(step.planned)
            view = replace(
                view, shorter=step_view(short, language, known.get(short.target.uid or "", {}))
            )
        way = makes_way(planned, step.index)
        if way is not None:  # The later step shows what differs from the deleted content.
            view = replace(view, shorter=step_view(step.planned, language, {}))
        if len(steps) == 1 and step.planned.is_deletion and view.target in step.planned.deletes:
            view = replace(view, summary=view.target)  # The title and the net change have the rest.
        has_notes = step.errors or step.planned.waits or step.planned.waits_before
        is_left_over = has_failed and step.applied is not False  # The result names its number.
        is_minor = is_routine(step.planned) or way == "Run" or step.planned.ends_temporary_hook
        yield replace(
            view,
            is_routine=is_minor and not (has_notes or is_left_over),
            state=None if view.target in described else view.state,
            number=step.number,
            label=language.word(_LABEL.of(number=step.number)) if len(steps) > 1 else "",
            title=step_title(step.planned, language),
            has_rollback=bool(step.planned.rollback),
            status=_status_in(request, step, language),
            rollback=language.word(rollbacks[step.index]) if step.index in rollbacks else "",
            waits_before=waits_before(step.planned, language),
            waits=step_waits(step.planned, language),
        )
        if view.state:
            described.add(view.target)
        for change in step.planned.in_full:  # Later steps do not start from the present value.
            values.pop(ValueKey(change.path), None)


def _status_in(request: ApprovalRequest, step: Step, language: Language) -> StepStatus | None:
    """Like ``step_status``, with what only the whole request shows."""
    progress = request.progress
    # A command that has failed may have done only a part of its work.
    is_unknown = (
        step.state == "Failed"
        and change_details_of(request).step_states[step.index] is ChangeState.UNKNOWN
    )
    status = step_status(
        replace(step, applied=None) if is_unknown else step,
        language,
        has_failed=progress is not None and progress.failure is not None,
        has_own_verdict=len(request.steps) == 1 or request.reports_each_step,
    )
    if status and is_unknown and (code := _exit_code(request, step)):
        # It certainly ran, which "unknown whether applied" would seem to doubt.
        note = Phrase("exit code {code}").of(code=code)
        status = replace(status, label=language.word(_BOTH.of(state=_LABELS["Failed"], note=note)))
    return status and replace(status, other_errors=_other_errors(step, progress, language))


def _exit_code(request: ApprovalRequest, step: Step) -> int | None:
    """Return the exit code of the Job or the command of a step, if that has failed the request."""
    if (failure := request.progress.failure if request.progress else None) is None:
        return None
    if failure.symptom and failure.symptom.workload == step.planned.key:
        return failure.symptom.exit_code if step.planned.runs_program else None
    output = request.command_output
    is_command = failure.step == step.index and step.planned.operation.argv
    return output.exit_code if output and is_command else None


def _other_errors(
    step: Step, progress: ExecutionProgress | None, language: Language
) -> tuple[str, ...]:
    if progress is None or progress.failure is None:
        return ()
    failed = [
        next((entry for entry in entries if entry.state == "Failed"), None)
        for entries in (progress.steps, progress.rollback_entries)
    ]
    entries = (entry for entry in (step.forward, step.rollback) if entry and entry not in failed)
    errors = (entry.message for entry in entries if entry.state == "Failed")
    return tuple(map(language.translate, filter(None, errors)))


def reported_steps(request: ApprovalRequest, language: Language = ENGLISH) -> list[ReportedStep]:
    """Return the steps to list in records; none for a single action."""
    return [
        ReportedStep(
            step.number, step_title(step.planned, language), _status_in(request, step, language)
        )
        for step in (request.steps if request.reports_each_step else ())
    ]


def step_line(step: StepView | ReportedStep, language: Language = ENGLISH) -> str:
    """Format a step: ``Step 2: Restart web``, or later ``Step 2 (Not run): Restart web``."""
    label = _LABEL.of(number=step.number)
    if step.status is None:
        return language.word(Phrase("{step}: {title}").of(step=label, title=step.title))
    with_status = Phrase("{step} ({status}): {title}")
    return language.word(with_status.of(step=label, status=step.status.label, title=step.title))


def state_label(state: StepState) -> str:
    """Return the English words for the state of a step."""
    return _LABELS[state].text


def step_status(
    step: Step, language: Language, *, has_failed: bool, has_own_verdict: bool
) -> StepStatus | None:
    """Return how far a step has come; None until the execution has started.

    ``has_failed`` is whether the request has failed. An action on several objects has one
    verdict for all of them.
    """
    if step.state is None:
        return None
    label = _LABELS[step.state]
    if note := _note(step, has_failed=has_failed, has_own_verdict=has_own_verdict):
        label = _BOTH.of(state=label, note=note)
    if step.state == "Verifying" and step.forward is not None and step.forward.waiting_since:
        label = Phrase("Applied, waiting")
    if step.state == "RolledBack" and step.forward is not None and step.forward.state == "Failed":
        label = Phrase("Failed, rolled back")
    if step.is_restored_by_others:
        label = _BOTH.of(state=_LABELS["Failed"], note=Phrase("overwritten"))
    errors = tuple(map(language.translate, step.errors))
    if step.state == "Failed" and step.overwritten is not None and step.overwritten.request:
        replaced = _BOTH.of(state=Phrase("Applied"), note=note)
        return StepStatus(step.state, language.word(replaced), step.applied, is_blameless=True)
    return StepStatus(step.state, language.word(label), step.applied, errors)


def _note(step: Step, *, has_failed: bool, has_own_verdict: bool) -> Phrase | None:
    """Return a note on a step's state, such as ``still applied``; None if that is implied."""
    entry = step.forward
    has_ended = step.state in ("Succeeded", "Failed", "RollbackFailed")
    if entry is None or not has_ended or step.planned.is_test or step.planned.clears_hook:
        return None
    if step.applied is None:
        is_overwritten = entry.overwritten or step.overwritten
        return Phrase("overwritten") if is_overwritten else Phrase("unknown whether applied")
    if not step.applied:
        is_restored = step.state == "RollbackFailed" and entry.may_have_changed
        return Phrase("old values restored") if is_restored else Phrase("changed nothing")
    if step.overwritten is not None:
        return Phrase("partly overwritten")
    if has_failed:
        return Phrase("still applied")
    # A command has its exit status instead of a verification.
    is_unverified = has_own_verdict and step.planned.operation.repeatable and not entry.verified
    return Phrase("not verified") if is_unverified else None
