"""What has become of the change, and what a request has left behind that needs action."""

from collections.abc import Iterator
from typing import NamedTuple

from countersign.api.causes import Cause, Failure
from countersign.api.outcome import ChangeState, Health
from countersign.evidence.results.readings import Pods
from countersign.i18n.phrase import Phrase
from countersign.operations.model.operation import Polled
from countersign.view.result.facts import Facts


class ChangeClause(NamedTuple):
    """A clause such as "the change was rolled back", and how it follows the cause in a sentence."""

    text: Phrase
    after_cause: Phrase | None = None
    """A sentence with ``{cause}`` and ``{change}``; None if the change came before the cause."""


_SO = Phrase("{cause}, so {change}.")
_AND = Phrase("{cause}, and {change}.")
_BUT = Phrase("{cause}, but {change}.")


def change_clause(facts: Facts) -> ChangeClause | None:
    """Say what has become of the change; None if the alarms say all of it."""
    if (by_request := _by_other_request(facts)) is not None:
        return ChangeClause(by_request)
    if facts.request.is_rolling_back:
        return ChangeClause(Phrase("the change is being rolled back"), _SO)
    if recreated := [facts.plan.steps[index].target.name for index in facts.recreated_steps]:
        text = Phrase(
            "the deleted object {names} was created again",
            "the deleted objects {names} were created again",
        )
        return ChangeClause(facts.about(text, recreated))
    return _of_state(facts)


def _of_state(facts: Facts) -> ChangeClause | None:
    is_rolled_back = facts.is_rolled_back_but_for_jobs  # A caveat names those Jobs.
    match ChangeState.ROLLED_BACK if is_rolled_back else facts.outcome.change:
        case ChangeState.ROLLED_BACK if incomplete_rollbacks(facts):
            return ChangeClause(Phrase("the change was rolled back, but not in all pods"), _SO)
        case ChangeState.ROLLED_BACK:
            return ChangeClause(Phrase("the change was rolled back"), _SO)
        case ChangeState.APPLIED:
            return _in_place(facts)
        case ChangeState.NONE:
            return ChangeClause(_unchanged(facts))
        case _:
            return None if _is_all_overwritten(facts) else _in_part(facts)


def _is_all_overwritten(facts: Facts) -> bool:
    """Whether other writers have removed the whole change, without the request's own rollback."""
    has_rolled_back = bool(facts.steps_that_are(ChangeState.ROLLED_BACK))
    return facts.outcome.change == ChangeState.OVERWRITTEN and not has_rolled_back


def _by_other_request(facts: Facts) -> Phrase | None:
    request = facts.request
    if request.undone_by:
        text = Phrase("the change was undone by {names}")
        if not request.status.undone_by:
            text = Phrase("part of the change was undone by {names}")
        return facts.about(text, request.undone_by)
    if facts.running_undo is not None:
        return Phrase("request {name} has started to undo the change").of(name=facts.running_undo)
    if request.later_request is None:
        return None
    text = Phrase("the change was replaced by request {name}")
    if facts.outcome.change != ChangeState.OVERWRITTEN:
        text = Phrase("part of the change was replaced by request {name}")
    return text.of(name=request.later_request)


def _in_place(facts: Facts) -> ChangeClause:
    progress = facts.progress
    if progress.is_kept_for_helping:
        for_metric = ChangeClause(Phrase("the change was kept"), _SO)
        return ChangeClause(_kept(facts), _BUT) if progress.spared_steps else for_metric
    first = facts.plan.steps[0]
    if facts.has_one_step and first.runs_program and facts.has_ended:
        ran = Phrase("the command has run") if first.operation.argv else Phrase("the Job has run")
        return ChangeClause(ran)
    # The controller of a canary may have kept the change from its pods.
    is_pending = any(reading.health != Health.HEALTHY for reading in facts.readings.controllers)
    if is_pending or not any(step.operation.leaves_a_change for step in facts.plan.steps):
        return ChangeClause(Phrase("the change was made"))
    if facts.has_one_step and first.is_deletion:
        is_complete = facts.has_ended and not facts.change.unverified_steps
        done = Phrase("the {kind} {name} was deleted")
        done = done.of(kind=first.target.kind, name=first.target.name)
        return ChangeClause(done if is_complete else Phrase("the deletion has started"))
    if facts.failure is not None and not progress.was_canceled_while_observed:
        is_whole = progress.has_applied(len(facts.plan.steps)) or not facts.has_one_step
        in_part = Phrase("the change is in place, at least in part")
        return ChangeClause(Phrase("the change is still in place") if is_whole else in_part, _AND)
    return ChangeClause(Phrase("the change is in place"))


def _kept(facts: Facts) -> Phrase:
    spared = [workload for workload in facts.progress.improved or () if workload.kept_steps]
    if url := next((workload.url_check for workload in spared if workload.url_check), None):
        return Phrase("the change was kept because the URL {name} got better").of(name=url)
    if any(workload.most_ready for workload in spared):
        return Phrase("the change was kept because it had helped for a time")
    if any(workload.ready > workload.ready_before for workload in spared):
        return Phrase("the change was kept because it has helped")
    return Phrase("the change was kept because it may still help")


def _unchanged(facts: Facts) -> Phrase:
    if not facts.has_ended:
        return Phrase("nothing has changed yet")
    if any(entry.removed for entry in facts.progress.steps):  # What a test did is not known.
        return Phrase("only the test has run")
    return Phrase("nothing was changed") if facts.failure else Phrase("nothing had to be changed")


def _in_part(facts: Facts) -> ChangeClause | None:
    """Account for the steps that are not in place. The alarms name those that are, or may be."""
    if facts.change.paused_steps:
        return ChangeClause(Phrase("the change was rolled back, but not in all pods"), _SO)
    if rolled_back := facts.steps_that_are(ChangeState.ROLLED_BACK):
        text = Phrase("step {numbers} was rolled back", "steps {numbers} were rolled back")
        return ChangeClause(facts.about_steps(text, rolled_back), _SO)
    if not facts.has_ended:
        return ChangeClause(Phrase("part of the change is in place"))
    not_run = [step.index for step in facts.request.steps if step.state == "NotRun"]
    if not_run and not facts.has_one_step:
        text = Phrase("step {numbers} did not run", "steps {numbers} did not run")
        return ChangeClause(facts.about_steps(text, not_run), _SO)
    return None


def alarms_of(facts: Facts) -> Iterator[Phrase]:
    """Yield what users must not miss, the most urgent first."""
    if facts.request.status.undone_by:
        return
    yield from _failed_program(facts)
    yield from _stopped(facts)
    if outages := facts.progress.outages:
        text = Phrase(
            "{names} has lost all its ready pods.", "{names} have lost all their ready pods."
        )
        yield facts.about(text, (lost.name for lost in outages))
    if not facts.has_ended:
        yield from _overwritten(facts)
        return
    yield from _unknown(facts)
    yield from _unfinished_rollback(facts)
    yield from _overwritten(facts)
    yield from _stayed(facts)
    if facts.request.why_it_did_not_help is not None and not facts.is_reverted_later:
        yield Phrase("The change did not help.")


def _failed_program(facts: Facts) -> Iterator[Phrase]:
    if (job := facts.failed_job) is not None:
        text = Phrase("Job {name} failed with exit code {code}.")
        if job.exit_code is None:
            text = Phrase("Job {name} failed.")
        yield text.of(name=job.workload.name if job.workload else "", code=job.exit_code)
    elif (command := facts.failed_command) is not None and facts.failure is not None:
        text = Phrase("The command of step {number} failed with exit code {code}.")
        if facts.has_one_step:
            text = Phrase("The command failed with exit code {code}.")
        yield text.of(number=(facts.failure.step or 0) + 1, code=command.exit_code)


def _stopped(facts: Facts) -> Iterator[Phrase]:
    """Yield the workloads without replicas, unless the plan has ended as it was meant to."""
    names = [name.name for name in facts.change.stopped_workloads]
    if not names or facts.request.undone_by:
        return
    if not facts.has_ended and not facts.request.has_planned_downtime:
        text = Phrase("{names} is scaled to 0 replicas.", "{names} are scaled to 0 replicas.")
        yield facts.about(text, names)
    elif (left := left_stopped(facts)) is not None:
        yield left


def left_stopped(facts: Facts) -> Phrase | None:
    """Name all workloads that a failure has left without replicas; None if there is none."""
    names = [name.name for name in facts.change.stopped_workloads]
    if (
        not (names and facts.has_ended and facts.failure)
        or facts.progress.was_canceled_while_observed
    ):
        return None
    text = Phrase("{names} was left with 0 replicas.", "{names} were left with 0 replicas.")
    return text.of(names=facts.language.listed(names), count=len(names))


def _unknown(facts: Facts) -> Iterator[Phrase]:
    plan, progress, failure = facts.plan, facts.progress, facts.failure
    unknown = facts.steps_that_are(ChangeState.UNKNOWN)
    if failure is not None and facts.has_failed_program:  # The account says that.
        unknown = [index for index in unknown if index != failure.step]
    elif failure is not None and failure.step is not None and _may_still_run(facts, failure.step):
        unknown = [index for index in unknown if index != failure.step]
        yield _still_running(facts, failure, failure.step)
    for index in [
        at for at in unknown if plan.steps[at].creates_job and at in progress.rolled_back
    ]:
        unknown.remove(index)
        text = Phrase("The Job {name} was deleted, but what it did is not undone.")
        yield text.of(name=plan.steps[index].target.name)
    if unknown and facts.has_one_step:
        text = Phrase("It is unknown whether the change is in place.")
        if plan.steps[0].operation.argv:
            text = Phrase("It is unknown what the command has changed.")
        elif plan.steps[0].runs_program:
            text = Phrase("It is unknown what the Job has changed.")
        yield text
    elif unknown:
        text = Phrase(
            "It is unknown whether step {numbers} is in place.",
            "It is unknown whether steps {numbers} are in place.",
        )
        if all(plan.steps[index].runs_program for index in unknown):
            text = Phrase(
                "It is unknown what step {numbers} has changed.",
                "It is unknown what steps {numbers} have changed.",
            )
        yield facts.about_steps(text, unknown)


def _may_still_run(facts: Facts, index: int) -> bool:
    """Whether the failed step has left a program running. A cancellation stops only a RunJob."""
    step, progress = facts.plan.steps[index], facts.progress
    is_left = index in progress.in_effect and index not in progress.ended_jobs
    is_stopped = facts.failure is not None and facts.failure.may_be(Cause.STOPPED)
    is_abandoned = is_stopped and step.creates_job and not isinstance(step.operation, Polled)
    return facts.change.command_may_still_run or (is_left and is_abandoned)


def _still_running(facts: Facts, failure: Failure, index: int) -> Phrase:
    if (step := facts.plan.steps[index]).creates_job:
        return Phrase("The Job {name} may still be running.").of(name=step.target.name)
    if not facts.has_one_step:
        return Phrase("The command of step {number} may still be running.").of(number=index + 1)
    if failure.may_be(Cause.COMMAND_UNKNOWN) and not facts.request.output:
        return Phrase("It is unknown whether the command has run, or is still running.")
    return Phrase("The command may still be running.")


def _unfinished_rollback(facts: Facts) -> Iterator[Phrase]:
    entries = facts.rollback_entries
    if any(entry.state == "Failed" and entry.changed for entry in entries):
        yield Phrase("The old values are back, but their verification failed.")
    elif any(entry.state == "Failed" for entry in entries):
        yield Phrase("The rollback failed.")
    elif any(not entry.has_ended for entry in entries):
        yield Phrase("The rollback was stopped.")
    if paused := facts.change.paused_steps:
        text = Phrase("The new pods of {names} stay until you resume the rollout.")
        yield facts.about(text, (facts.plan.steps[index].target.name for index in paused))
    elif incomplete := incomplete_rollbacks(facts):
        text = Phrase("The rollback of {names} is not complete.")
        yield facts.about(text, (pods.name.name for pods in incomplete))


def incomplete_rollbacks(facts: Facts) -> list[Pods]:
    """Return the workloads that have enough ready pods, but still some with the change.

    Those that lack pods need no alarm, because the health reports them.
    """
    recoveries = facts.progress.recovery or ()
    broken = {recovery.workload for recovery in recoveries if recovery.recovered is False}
    return [pods for pods in facts.pods if pods.name in broken and pods.ready >= pods.desired > 0]


def _overwritten(facts: Facts) -> Iterator[Phrase]:
    """Yield that a writer without a request has replaced values."""
    if facts.request.later_request is not None or facts.request.undone_by:
        return
    failure = facts.failure
    is_deleted = failure is not None and failure.cause == Cause.TARGET_DELETED
    lost = facts.lost_steps
    if lost and (name := facts.replacing_request) and not is_deleted:
        text = Phrase("Request {name} has replaced part of the change.")
        if _is_all_overwritten(facts):
            text = Phrase("Request {name} has replaced the change.")
        yield text.of(name=name)
    elif lost and _is_all_overwritten(facts):
        text = Phrase("Another writer has overwritten the change.")
        is_quoted = failure is not None or facts.is_reverted_later  # The quote names the writer.
        if facts.outcome.by and not is_quoted:
            text = Phrase("Another writer, {name}, has overwritten the change.")
            text = text.of(name=facts.outcome.by)
        yield Phrase("The change is no longer in place.") if is_deleted else text
    elif lost and facts.has_one_step:
        yield Phrase("Another writer has overwritten part of the change.")
    elif lost:
        text = Phrase(
            "Another writer has overwritten values of step {numbers}.",
            "Another writer has overwritten values of steps {numbers}.",
        )
        yield facts.about_steps(text, lost)


def _stayed(facts: Facts) -> Iterator[Phrase]:
    """Yield the steps that a failure leaves in place, if that is not simply the whole change."""
    is_mixed = facts.outcome.change in (ChangeState.PARTIAL, ChangeState.UNKNOWN)
    is_own_failure = facts.failure is not None and facts.request.later_request is None
    if not (is_mixed and is_own_failure) or facts.is_rolled_back_but_for_jobs:
        return
    applied = facts.steps_that_are(ChangeState.APPLIED)
    stayed = [index for index in applied if index not in facts.finished_jobs]
    stayed = [index for index in stayed if not facts.plan.steps[index].clears_hook]
    if deletions := lasting_deletions(facts):
        text = Phrase("{names} stays deleted.", "{names} stay deleted.")
        yield facts.about(text, map(facts.target_of, deletions))
        stayed = [index for index in stayed if index not in deletions]
    are_stops = all(facts.plan.steps[index].scales_to_zero for index in stayed)
    if stayed and not (are_stops and left_stopped(facts)):
        text = Phrase("Step {numbers} is still in place.", "Steps {numbers} are still in place.")
        if set(stayed) <= set(facts.progress.spared_steps):
            text = _why_steps_were_kept(facts)
        yield facts.about_steps(text, stayed)


def _why_steps_were_kept(facts: Facts) -> Phrase:
    spared = [workload for workload in facts.progress.improved or () if workload.kept_steps]
    if any(workload.url_check or workload.ready > workload.ready_before for workload in spared):
        return Phrase(
            "Step {numbers} was kept because it has helped.",
            "Steps {numbers} were kept because they have helped.",
        )
    if any(workload.ready >= workload.desired > 0 and workload.ready_before for workload in spared):
        return Phrase(
            "Step {numbers} was kept because it does not affect the failing pods.",
            "Steps {numbers} were kept because they do not affect the failing pods.",
        )
    return Phrase(
        "Step {numbers} was kept because it may help.",
        "Steps {numbers} were kept because they may help.",
    )


def lasting_deletions(facts: Facts) -> list[int]:
    """Return the steps of a failed request that have deleted an object for good. Pods return."""
    steps = facts.plan.steps
    applied = facts.steps_that_are(ChangeState.APPLIED) if facts.failure else ()
    deletions = (
        at for at in applied if steps[at].is_deletion and steps[at].operation.leaves_a_change
    )
    # A later step can create the object again, as for a Job that keeps its name.
    not_created = facts.steps_that_are(ChangeState.NONE, ChangeState.ROLLED_BACK)
    last = {step.target.identity: at for at, step in enumerate(steps) if at not in not_created}
    return [at for at in deletions if last[steps[at].target.identity] == at]
