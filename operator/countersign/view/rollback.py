"""The section about the rollback: what happens after a failure, or what has happened."""

from collections.abc import Iterable, Iterator
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import Cause, Failure, response_to
from countersign.api.duration import format_duration
from countersign.api.progress import ExecutionProgress, RollbackOutcome
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import (
    all_affected,
    untouched_workloads,
    workloads_of,
)
from countersign.operations.impact.controlled_objects import only_reports_failure
from countersign.operations.model.no_rollback import Obstacle
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.safeguards import OBSERVE_SECONDS
from countersign.operations.reverse.outlook import undo_outlook
from countersign.schema.notices import with_period
from countersign.view.model import Section

_OUTCOMES: dict[RollbackOutcome, Phrase] = {
    RollbackOutcome.COMPLETE: Phrase("All changes were rolled back."),
    RollbackOutcome.PARTIAL: Phrase("Only some of the changes were rolled back."),
    RollbackOutcome.FAILED: Phrase("The rollback failed. Check the targets now."),
}
_AUTOMATIC = Phrase("Rolls back on failure, without another approval.")
_NONE = Phrase("None. If a step fails, the rest do not run and all changes stay applied.")
_UNUSED = Phrase("Approved with the plan, and not run.")
_OBSERVES = Phrase(
    "Observes {names} for {period} after the last step. Losing ready pods, or a crash "
    "loop, is a failure."
)
_OBSERVED = Phrase("Observed {names} for {period}.")
_REQUIRED = Phrase("A policy requires it, so it also runs if the requester cancels.")
_TESTED = Phrase(
    "A failed test rolls back a change that has helped, unless no pod was ready before."
)
_TEST_ONLY_REPORTS = Phrase(
    "If a test fails, the request fails, but only harm that is observed triggers the rollback. To "
    "roll back then too, propose it with --rollback-on-failure."
)
_UNTESTED = Phrase("If a test cannot start, only harm that is observed triggers the rollback.")
_SPARES_REPAIR = Phrase("Keeps a change that gives a workload more ready pods.")
_SPARES_EARNED_REPAIR = Phrase(
    "Keeps a change that gives a workload more ready pods, unless it does so through "
    "probes or replicas."
)
_WORSE_URL = Phrase("A URL that gets worse is a failure.")
_SPARES_FOR_URL = Phrase("Keeps a change that repairs a URL, even if pods fail.")
_LASTING = {
    "no-reverse": Phrase("Cannot be rolled back."),
    "blocked": Phrase("Cannot be rolled back once step {later} has run."),
    "needed": Phrase("Stays if a step that needs it stays."),
}
_OBSTACLES: dict[str, Phrase] = {
    Obstacle.NOT_VERIFIED: Phrase("verification is off"),
    Obstacle.UNDO: Phrase("it is itself a way back"),
    Obstacle.PROGRAM: Phrase("what a Job or a command does cannot be reversed"),
    Obstacle.DELETION: Phrase("a deletion cannot be fully reversed"),
    Obstacle.NODE: Phrase("it changes a node"),
    Obstacle.CUSTOM_KIND: Phrase("going back is not known to be safe for a custom resource"),
    Obstacle.STORED_DATA: Phrase("the new image may upgrade stored data"),
    Obstacle.STOP: Phrase("what it stops should not start again by itself"),
    Obstacle.NO_REVERSE: Phrase("the change cannot be fully reversed"),
    Obstacle.UNOBSERVED: Phrase("not all affected workloads can be observed"),
    Obstacle.HIGHER_RISK: Phrase("going back would have a higher risk"),
    Obstacle.POLICY: Phrase("other policies would apply to it"),
}
"""The others have a detail, or are told by the sentence that nothing watches the change."""
_ROUTINE = {
    phrase.text
    for phrase in (
        *(_AUTOMATIC, _NONE, _UNUSED, _OBSERVES, _OBSERVED, _REQUIRED, _TESTED, _UNTESTED),
        *(_SPARES_REPAIR, _SPARES_EARNED_REPAIR, _SPARES_FOR_URL, _WORSE_URL),
    )
}


def rollback_summary(plan: Plan, language: Language) -> Phrase:
    """Return the sentence on whether a failure rolls the request back, fully or in part."""
    if not plan.has_rollback:
        return _why_none(plan, language)
    if _only_reports_tests(plan):
        return Phrase("Rolls back on failure, but not for a failed test.")
    limited = (plan.steps[index] for index, _ in _limits(plan, set(range(len(plan.steps)))))
    is_partial = any(step.operation.leaves_a_change for step in limited)  # A restart leaves none.
    are_checks_enough = plan.safeguards.has_checks and not any(
        map(only_reports_failure, plan.steps)
    )
    if not (workloads_of(plan) or are_checks_enough):
        if is_partial:
            return Phrase("Rolls back only if a step or a check fails, and only in part.")
        return Phrase("Rolls back only if a step or a check fails.")
    return Phrase("Rolls back on failure, but only in part.") if is_partial else _complete(plan)


def _complete(plan: Plan) -> Phrase:
    """Promise the rollback. The default one can leave two workloads with different versions."""
    changed = {*workloads_of(plan)}.difference(untouched_workloads(plan))
    is_default = plan.safeguards.rollback_by_default and not plan.safeguards.url_checks
    if is_default and len(changed) > 1 and len(plan.steps) > 1:
        return Phrase("Rolls back on failure, but a healthy workload may keep its change.")
    return Phrase("Rolls back on failure.")


def _only_reports_tests(plan: Plan) -> bool:
    has_test = any(step.is_test for step in plan.steps)
    return has_test and response_to(Cause.TEST_FAILED, plan) != "roll back"


def _why_none(plan: Plan, language: Language) -> Phrase:
    """Say that the plan has no rollback, and why it lacks the default one."""
    obstacle = plan.no_rollback
    if obstacle is not None and obstacle.detail:
        text = Phrase("No automatic rollback, because it could not be planned in full: {reason}")
        return text.of(reason=language.translate(with_period(obstacle.detail)))
    if obstacle is None or (why := _OBSTACLES.get(obstacle.reason)) is None:
        return Phrase("No automatic rollback.")
    if obstacle.step is not None and len(plan.steps) > 1:
        text = Phrase("No automatic rollback, because {reason} (step {number}).")
        return text.of(reason=why, number=obstacle.step + 1)
    return Phrase("No automatic rollback, because {reason}.").of(reason=why)


def rollback_limits(request: ApprovalRequest) -> dict[int, Phrase]:
    """What the rollback does not restore, by the index of the step."""
    plan, progress = request.status.plan, request.progress
    if plan is None or not plan.safeguards.rollback:
        return {}
    if progress is not None and progress.failure is not None:
        applied = set(progress.possibly_applied) if progress.failure.roll_back else set()
        return dict(_limits(plan, applied - set(progress.spared_steps)))
    if not plan.has_rollback or (progress is not None and request.phase.terminal):
        return {}
    return dict(_limits(plan, set(range(len(plan.steps)))))


def rollback_section(request: ApprovalRequest, language: Language) -> Section | None:
    plan, progress = request.status.plan, request.progress
    if plan is None or not plan.changes_anything:
        return None
    phrases = tuple(_lines(request, plan, language))
    lines = tuple(map(language.word, phrases))
    numbered = Phrase("Step {number}: {text}")
    limits = tuple(
        language.word(numbered.of(number=index + 1, text=text))
        for index, text in rollback_limits(request).items()
    )
    is_usual = plan.safeguards.observe_seconds == OBSERVE_SECONDS
    routine = _ROUTINE if is_usual else _ROUTINE - {_OBSERVES.text, _WORSE_URL.text}
    has_failed = progress is not None and progress.failure is not None
    return Section(
        language.word(Phrase("Rollback")),
        (*lines, *limits, *map(language.word, _kept_values_note(request, plan, language))),
        repeats=(*limits, *(lines if has_failed else ())),
        routine=tuple(language.word(phrase) for phrase in phrases if phrase.text in routine),
    )


def _kept_values_note(request: ApprovalRequest, plan: Plan, language: Language) -> Iterator[Phrase]:
    """Report that the old values of ConfigMaps are kept, because they can include passwords."""
    has_ended = request.phase.terminal and not request.spec.dry_run
    names = dict.fromkeys(
        step.planned.target.name
        for step in request.steps
        if step.saves_old_values
        and not (step.lacks_copy if has_ended else step.planned.removes_password)
    )
    if not names:
        return
    kept = request.status.old_values
    text = Phrase(
        "For an undo, the old values of {names} are copied to a new ConfigMap, "
        "until the request is deleted."
    )
    if kept is not None and kept.state == "Deleted":
        text = Phrase("The old values of {names} have expired, and were deleted.")
    elif kept is not None and kept.error:
        text = Phrase("The old values of {names} have expired, but may still exist: {error}")
        text = text.of(error=language.translate(kept.error))
    elif kept is not None:
        text = Phrase("The old values of {names} were saved for an undo, and expire at {time}.")
        text = text.of(time=language.time(kept.until))
    elif plan.keeps_old_values_seconds and not has_ended:
        text = Phrase(
            "For an undo, the old values of {names} are copied to a new ConfigMap. "
            "The copy is deleted {period} after the request ends."
        )
        period = timedelta(seconds=plan.keeps_old_values_seconds)
        days = Phrase("{count} day", "{count} days").of(count=period.days)
        text = text.of(period=format_duration(period) if period.seconds else days)
    yield text.of(names=language.listed(names))


def _lines(request: ApprovalRequest, plan: Plan, language: Language) -> Iterator[Phrase]:
    progress, has_ended = request.progress, request.phase.terminal
    if not plan.safeguards.rollback:
        if plan.is_ordered and not has_ended:
            yield _NONE
    elif progress is not None and progress.failure is not None:
        yield _after(request, progress.failure, progress)
    elif progress is not None and has_ended:
        if plan.has_rollback:
            yield _UNUSED
        else:
            yield Phrase("No step can be rolled back.")
        if (
            progress.observation
            and not progress.kept_by
            and (observed := _observed(plan, language))
        ):
            yield _OBSERVED.of(**observed)
    else:
        yield from _planned(plan, language)
        if plan.safeguards.url_checks and not request.has_planned_downtime:
            yield _WORSE_URL


def _planned(plan: Plan, language: Language) -> Iterator[Phrase]:
    if plan.has_rollback:
        yield _AUTOMATIC
        if plan.may_spare_steps and workloads_of(plan):
            yield _SPARES_EARNED_REPAIR if plan.safeguards.rollback_required else _SPARES_REPAIR
        if plan.safeguards.url_checks and not plan.safeguards.rollback_required:
            yield _SPARES_FOR_URL
        if _only_reports_tests(plan):
            yield _TEST_ONLY_REPORTS
        elif any(step.is_test for step in plan.steps):
            yield _TESTED
            if not plan.safeguards.rollback_required:
                yield _UNTESTED
        if plan.safeguards.rollback_required:
            yield _REQUIRED
        yield from _beyond_reverse(plan, language)
        yield from _beyond_checks(plan, language)
    else:
        yield Phrase("No step can be rolled back.")
    yield from _observation(plan, language)


def _observation(plan: Plan, language: Language) -> Iterator[Phrase]:
    if observed := _observed(plan, language):
        yield _OBSERVES.of(**observed)
    elif plan.safeguards.url_checks or not plan.safeguards.observe_seconds:
        return
    elif any(all_affected(plan)):
        yield Phrase("Nothing is observed after the last step.")
    else:
        yield Phrase(
            "Nothing is observed after the last step, because no affected workload is known."
        )


def _beyond_reverse(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield sentences about the workloads that a rollback restarts, and the pods it deletes."""

    def names(steps: Iterable[PlanStep]) -> str:
        return language.listed(dict.fromkeys(step.restart.one.name or "" for step in steps))

    if restarted := names(step for step in plan.steps if step.restart_after):
        restarts = Phrase("Restarts {names} after restoring the ConfigMap.")
        yield restarts.of(names=restarted)
    if stuck := names(step for step in plan.steps if step.deletes_stuck_pods):
        deletes = Phrase("The rollback deletes new pods of {names} that are not ready.")
        yield deletes.of(names=stuck)


def _beyond_checks(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield that a canary or a sync can fail without a rollback, and can outlast the checks."""
    if names := dict.fromkeys(
        step.target.name for step in plan.steps if only_reports_failure(step)
    ):
        text = Phrase(
            "If only the controller of {names} reports a failure, nothing is rolled back."
        )
        yield text.of(names=language.listed(names))
        if plan.safeguards.url_checks and plan.safeguards.observe_seconds:
            period = format_duration(timedelta(seconds=plan.safeguards.observe_seconds))
            text = Phrase("URLs can start the rollback for {period}, even if it takes longer.")
            yield text.of(period=period)


def _observed(plan: Plan, language: Language) -> dict[str, str] | None:
    """Return the observed workloads and the period, for a phrase; None if nothing is observed."""
    seconds, workloads = plan.safeguards.observe_seconds, workloads_of(plan)
    if not seconds or not workloads:
        return None
    names = language.listed(dict.fromkeys(each.name for each in workloads))
    return {"names": names, "period": format_duration(timedelta(seconds=seconds))}


def _limits(plan: Plan, indexes: set[int]) -> Iterator[tuple[int, Phrase]]:
    """Yield what a rollback does not restore of these steps, in their order."""
    outlook = undo_outlook(plan, indexes)
    for index in sorted({*outlook.limits, *outlook.lasting}):
        if (lasting := outlook.lasting.get(index)) is not None:
            yield index, _LASTING[lasting.reason].of(later=lasting.blocked_by + 1)
        else:
            in_part = Phrase("Can be rolled back only in part. {limit}")
            yield index, in_part.of(limit=outlook.limits[index])


def _after(request: ApprovalRequest, failure: Failure, progress: ExecutionProgress) -> Phrase:
    """Describe the state of the rollback after a failure, without the reasons for it."""
    if outcome := request.phase.terminal and progress.rollback_outcome:
        if all(step.is_restored_by_others for step in request.steps if step.rollback):
            return Phrase("Nothing was rolled back.")
        return _OUTCOMES[outcome]
    if not progress.possibly_applied:
        return Phrase("Not needed: nothing was changed.")
    if request.phase.terminal or not (failure.roll_back or failure.observe):
        return Phrase("Nothing was rolled back.")
    return Phrase("In progress.") if request.is_rolling_back else Phrase("Not decided yet.")
