"""How far a step has come, and whether its change is still applied, in words."""

from __future__ import annotations

from countersign.api.step_states import Step, StepState
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.view.model import StepStatus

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


def step_status(
    step: Step, language: Language, *, has_failed: bool, has_own_verdict: bool
) -> StepStatus | None:
    """None until the execution has started. ``has_failed`` is whether the request has.

    An action on several objects has one verdict for all of them.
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
    errors = tuple(map(language.translate, step.errors))
    return StepStatus(step.state, language.word(label), step.applied, errors)


def _note(step: Step, *, has_failed: bool, has_own_verdict: bool) -> Phrase | None:
    """What the state does not already imply about the target."""
    entry = step.forward
    has_ended = step.state in ("Succeeded", "Failed", "RollbackFailed")
    if entry is None or not has_ended or step.planned.is_test:
        return None
    if step.applied is None:
        return Phrase("overwritten") if entry.overwritten else Phrase("unknown whether applied")
    if not step.applied:
        is_restored = step.state == "RollbackFailed" and entry.may_have_changed
        return Phrase("old values restored") if is_restored else Phrase("changed nothing")
    if has_failed:
        return Phrase("still applied")
    # A command has its exit status instead of a verification.
    is_unverified = has_own_verdict and step.planned.operation.repeatable and not entry.verified
    return Phrase("not verified") if is_unverified else None
