"""The limits of what a result says, which everyone is told, and the details behind it."""

from collections.abc import Iterator
from datetime import timedelta

from countersign.api.causes import Cause
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.api.progress import Recovery, StepProgress
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import all_affected
from countersign.operations.model.change import ORPHANED
from countersign.operations.reverse.secret_owners import may_own_secret
from countersign.schema.notices import with_period
from countersign.view.result.cause import reason_of
from countersign.view.result.change import incomplete_rollbacks
from countersign.view.result.facts import Facts
from countersign.view.result.state import named_urls

_REPORTS_SHOWN = 2


def caveats_of(facts: Facts) -> Iterator[str]:
    """Yield what a request that has ended has not checked, and what will still happen."""
    if facts.request.status.undone_by:
        return
    yield from _rollback_errors(facts)
    yield from map(facts.language.word, _limits(facts))


def _limits(facts: Facts) -> Iterator[Phrase]:
    if not facts.has_later_news:
        yield from reports_of_controllers(facts)
        yield from _left_to_controllers(facts)
        yield from _partly_updated(facts)
        yield from _doubts(facts)
    yield from _uncounted_workloads(facts)
    if earlier := facts.progress.restored_request:
        text = Phrase("The rollback has restored the change of request {name}, which was unproven.")
        yield text.of(name=earlier)
    if facts.failure and not facts.has_one_step and facts.finished_jobs:
        text = Phrase(
            "The Job {names} had finished, and what it did stays.",
            "The Jobs {names} had finished, and what they did stays.",
        )
        yield facts.about(text, (facts.plan.steps[at].target.name for at in facts.finished_jobs))
    yield from _pods_with_the_change(facts)
    yield from _failing_extra_pods(facts)
    yield from _lost_gain(facts)
    yield from _spared_secrets(facts)
    if _ends_hold(facts):
        yield Phrase("The hold ends with the request, so syncs revert the fields that it held.")
    if facts.request.phase is Phase.SUCCEEDED and (
        retries := len(facts.request.status.attempts[1:])
    ):
        text = Phrase("It succeeded after {count} retry.", "It succeeded after {count} retries.")
        yield text.of(count=retries)


def reports_of_controllers(facts: Facts) -> Iterator[Phrase]:
    """Yield why objects of other controllers are not healthy, for the first few of them."""
    reports = (each.report for each in facts.readings.controllers if each.report)
    unhealthy = [report for report in reports if report.health != Health.HEALTHY]
    for report in unhealthy[:_REPORTS_SHOWN] if facts.request.verification.enabled else ():
        text = Phrase("{name}: {text}")
        if report.missing_permission:
            text = Phrase("To check {name}, the executor needs the permission {permission}.")
        elif report.health == Health.PROGRESSING and facts.has_ended:
            text = Phrase("{name} was still progressing: {text}")
        message = facts.language.translate(with_period(report.message))
        name = facts.target_of(report.step)
        yield text.of(name=name, text=message, permission=report.missing_permission)


def _left_to_controllers(facts: Facts) -> Iterator[Phrase]:
    """Yield what users may expect of a request that has succeeded, and what it has not done."""
    request, readings = facts.request, facts.readings
    if not (request.phase is Phase.SUCCEEDED and readings.controllers):
        return
    if request.spec.cancelled and facts.controllers(Health.UNKNOWN):
        yield Phrase("Canceling has only ended the wait, so the controller continues.")
    if facts.plan.has_rollback and readings.health == Health.FAILING:
        yield Phrase("Nothing was rolled back, because no check got worse during the observation.")


def _partly_updated(facts: Facts) -> Iterator[Phrase]:
    """Yield how many pods have the change, if the strategy of their workload keeps the others."""
    for reading in facts.readings.workloads:
        pods = reading.latest if reading.is_running_the_change else None
        if pods is not None and pods.updated is not None:
            text = Phrase("The strategy of {name} has updated only {updated} of {desired} pods.")
            yield text.of(name=pods.name.name, updated=pods.updated, desired=pods.desired)


def _rollback_errors(facts: Facts) -> Iterator[str]:
    """Yield the first error of the rollback. The list of the steps has the others."""
    for entry in facts.rollback_entries:
        if entry.state == "Failed" and entry.message:
            text = Phrase("Rollback of step {number}: {text}")
            yield facts.language.word(
                text.of(number=entry.step + 1, text=facts.quoted(entry.message))
            )
            return
    if facts.failure is not None and facts.failure.cause == Cause.TARGET_DELETED:
        return  # That explains why its recovery is unknown.
    unexplained = {pods.name for pods in incomplete_rollbacks(facts) if not pods.fault}
    for recovery in facts.progress.recovery or ():
        if recovery.message and (recovery.recovered is None or recovery.workload in unexplained):
            text = Phrase("After the rollback: {text}").of(text=facts.quoted(recovery.message))
            yield facts.language.word(text)
            return


def _doubts(facts: Facts) -> Iterator[Phrase]:
    """Yield why the health is unknown, or what it does not rest on."""
    progress = facts.progress
    yield from _doubts_about_urls(facts)
    if facts.request.has_planned_downtime and facts.failing_urls:
        yield Phrase("The plan had warned that a URL that goes down triggers no rollback.")
    others = (url.started_during for url in progress.url_checks if url.started_during)
    if progress.possibly_applied and (other := next(others, None)):
        text = Phrase("A URL was already failing during request {name}, which can hide new harm.")
        yield text.of(name=other)
    decided = (url for url in progress.url_checks if url.result in ("Worse", "Better"))
    if other := next(filter(None, (url.other_request for url in decided)), None):
        yield Phrase("Request {name} also made a change in that time.").of(name=other)
    outdated = [check for check in facts.readings.checks if check.is_outdated]
    if progress.rolled_back and any(not check.is_metric for check in outdated):
        yield Phrase("The test was neither repeated nor rolled back.")
    if progress.rolled_back and any(check.is_metric for check in outdated):
        yield Phrase("Metrics were not checked after the rollback.")
    if progress.kept_by:
        yield Phrase("{name} ended the observation early.").of(name=progress.kept_by)
    elif progress.was_canceled_while_observed and progress.observation is None:
        yield Phrase("The observation was ended early.")
    elif facts.failure is None and progress.in_effect:
        yield from _limits_of_success(facts)


def _doubts_about_urls(facts: Facts) -> Iterator[Phrase]:
    if delayed := [url.name for url in facts.urls if url.progress.operator_delayed]:
        text = Phrase(
            "The operator lacked the CPU time to check the URL {names}.",
            "The operator lacked the CPU time to check the URLs {names}.",
        )
        yield facts.about(text, delayed)
    elif limited := facts.unchecked_urls:
        text = Phrase(
            "A rate limit (HTTP 429) kept the URL {names} from being checked.",
            "A rate limit (HTTP 429) kept the URLs {names} from being checked.",
        )
        yield facts.about(text, (url.name for url in limited))
    elif unmeasured := [url.name for url in facts.urls if url.progress.no_baseline]:
        text = Phrase("A rate limit (HTTP 429) left {names} without a baseline to compare with.")
        yield facts.about(text, unmeasured)
    if unsteady := [url.name for url in facts.urls if url.progress.unsteady and not url.is_down]:
        yield facts.about(Phrase("Some requests to {names} kept failing."), unsteady)
    if any(url.progress.rate_limit_is_failure and url.worst_round for url in facts.urls):
        yield Phrase("If the page allows few requests, the check itself may have used them up.")
    elif facts.progress.restored_request is None:
        yield from _other_causes_of_worse_url(facts)


def _other_causes_of_worse_url(facts: Facts) -> Iterator[Phrase]:
    """Yield what users can do if a URL may have rolled back a right change."""
    still_fails = any(url.is_after_rollback and url.is_worse for url in named_urls(facts))
    was_in_rollout = any(entry.reached for entry in facts.progress.steps)
    may_be_old_pods = any(url.progress.not_blamed_on_new_pods for url in facts.urls)
    if still_fails and (was_in_rollout or may_be_old_pods):
        yield Phrase("The restored pods fail too, for example if the release has migrated data.")
    if was_in_rollout:
        yield Phrase("If every rollout causes errors, set initialDelay to check only afterward.")
    elif still_fails and not may_be_old_pods:
        # A rollback restarts the pods too, so a slow application fails again after it.
        yield Phrase(
            "If its pods are ready before they answer, improve their readiness probe, or set "
            "initialDelay in the URL check."
        )


def _limits_of_success(facts: Facts) -> Iterator[Phrase]:
    request, plan = facts.request, facts.plan
    yield from filter(None, [_widest_gap(facts)])
    limit = max(map(request.verification.timeout_of, plan.steps))
    needed = (reading.time_to_fail for reading in facts.readings.workloads)
    if facts.outcome.health == Health.HEALTHY and max(needed, default=timedelta()) > limit:
        yield Phrase("Its earlier fault can take longer to return than it was observed.")
    drains = (step for step in request.changed_steps if step.planned.operation.empties_node)
    # Older plans were verified without looking at the replacements.
    are_seen = (
        not s.planned.affects_is_inferred and s.forward and s.forward.verified for s in drains
    )
    if not all(are_seen) and not plan.safeguards.observe_seconds and not request.status.helped:
        yield Phrase("Check that the evicted pods run on other nodes.")


def _widest_gap(facts: Facts) -> Phrase | None:
    """Name the most important thing that a success has not checked."""
    health = facts.outcome.health
    if not facts.request.verification.enabled:
        return Phrase("It was not verified.")
    if names := [e.name.name for _, e in all_affected(facts.plan) if e.unobserved]:
        return facts.about(Phrase("{names} was not observed.", "{names} were not observed."), names)
    if names := [w.name.name for w in facts.request.status.workloads if w.has_canaries]:
        text = Phrase("Another controller decides whether {names} is promoted.")
        return facts.about(text, names)
    # For those that need a restart, the next step says more.
    stale = {reading.name for reading in facts.readings.workloads if reading.needs_restart}
    untried = [pods.name.name for pods in facts.pods if pods.untried and pods.name not in stale]
    idle = [reading.name.name for reading in facts.readings.workloads if reading.is_idle]
    if idle or (untried and health == Health.UNKNOWN):
        text = Phrase("No pod of {names} is known to run the change yet.")
        return facts.about(text, (*untried, *idle))
    if facts.lost_steps or health not in (Health.HEALTHY, None):
        return None
    return _gap_of_good_result(facts)


def _gap_of_good_result(facts: Facts) -> Phrase | None:
    readings, steps = facts.readings, facts.plan.steps
    reported = {steps[reading.step].key for reading in readings.controllers}
    reported |= {step.key for step in steps if step.ends_temporary_hook}
    if left := [at for at in facts.change.unverified_steps if steps[at].key not in reported]:
        if facts.has_one_step or not facts.request.reports_each_step:  # It has one verdict for all.
            return Phrase("Nothing shows whether it has taken effect.")
        text = Phrase(
            "Nothing shows whether step {numbers} has taken effect.",
            "Nothing shows whether steps {numbers} have taken effect.",
        )
        return facts.about_steps(text, left)
    if readings.health is None or readings.urls or readings.checks:
        return None
    return Phrase("Only readiness was checked.")


def _uncounted_workloads(facts: Facts) -> Iterator[Phrase]:
    """Name the changed workloads that a result about something else that is failing would omit."""
    if facts.failure is None or facts.outcome.health != Health.FAILING or facts.has_later_news:
        return
    changed = (reading for reading in facts.readings.workloads if reading.is_running_the_change)
    others = [reading.name.name for reading in changed if reading.latest is None]
    if others and facts.pods:
        yield facts.about(Phrase("The health of {names} is unknown."), others)


def _pods_with_the_change(facts: Facts) -> Iterator[Phrase]:
    """Yield that a rollback has not replaced all pods. They may be what prevents the recovery."""
    is_told = facts.has_later_news or incomplete_rollbacks(facts)
    recoveries = () if is_told else facts.progress.recovery or ()
    if left := next((recovery for recovery in recoveries if recovery.changed_pods), None):
        text = Phrase(
            "{count} pod of {name} still has the change.",
            "{count} pods of {name} still have the change.",
        )
        yield text.of(count=left.changed_pods, name=left.workload.name)


def _failing_extra_pods(facts: Facts) -> Iterator[Phrase]:
    """Yield that a workload has all its ready pods, but the pods that are to replace them fail."""
    faults = (pods.fault for pods in facts.pods if pods.ready >= pods.desired > 0)
    symptom = facts.readings.symptom
    told = symptom.fault if symptom and facts.outcome.change == ChangeState.APPLIED else None
    if fault := next((fault for fault in faults if fault not in (None, told)), None):
        yield Phrase("Other pods are failing ({reason}).").of(reason=reason_of(facts, fault))


def _lost_gain(facts: Facts) -> Iterator[Phrase]:
    improved = facts.progress.improved or ()
    # The pods that a scale-up adds to a healthy workload are no repair that could be lost.
    lacked = {record.name for record in facts.request.status.workloads if record.lacked_pods}
    lost = [s.workload.name for s in improved if s.workload in lacked and not s.kept_steps]
    lost += (workload.name for workload in facts.repaired_until_canceled)
    if lost and not incomplete_rollbacks(facts):
        yield facts.about(Phrase("With the change, {names} had more ready pods."), lost)


def _spared_secrets(facts: Facts) -> Iterator[Phrase]:
    """Report that a rollback or an undo has deleted the owner of a Secret, but not the Secret."""
    plan, progress = facts.plan, facts.progress
    deletions = [
        (entry.reversal.target, entry.reversal.changes)
        for entry in progress.rollback
        if entry.changed and entry.reversal
    ]
    if facts.request.spec.undoes is not None:
        deletions += ((plan.steps[at].target, plan.steps[at].changes) for at in progress.in_effect)
    owners = [
        target.described
        for target, changes in deletions
        if may_own_secret(target) and any(change.field == ORPHANED for change in changes)
    ]
    if owners:
        text = Phrase(
            "{names} was deleted, but any Secret that it wrote stays, with its values.",
            "{names} were deleted, but any Secret that they wrote stays, with its values.",
        )
        yield facts.about(text, owners)


def _ends_hold(facts: Facts) -> bool:
    """Whether a failure leaves changes applied that only the request's hold has protected."""
    plan, progress = facts.plan, facts.progress
    if (
        facts.failure is None
        or progress.changes_stay_on_purpose
        or facts.request.later_request is not None
    ):
        return False
    held = {step.target.uid for step in plan.steps if step.held}
    applied = {*progress.in_effect} - {*progress.overwritten}
    return any(plan.steps[index].target.uid in held for index in applied)


def details_of(facts: Facts, *, has_quoted_cause: bool) -> Iterator[str]:
    """Yield the evidence. ``has_quoted_cause`` means that the result has the failure's message."""
    progress, failure, word = facts.progress, facts.failure, facts.language.word
    if failure is not None:
        messages = [text for text in (failure.harm, failure.explanation) if text]
        evidence = facts.language.sentences(map(facts.quoted, messages[has_quoted_cause:]))
        if evidence and progress.rolled_back:  # It is in the present tense, and no longer true.
            evidence = word(Phrase("Before the rollback: {text}").of(text=evidence))
        yield from filter(None, [evidence])
    if not facts.has_ended:
        return
    reports = (entry.message for entry in progress.steps if _is_worth_reporting(facts, entry))
    if not facts.has_later_news:  # These count pods in the present tense.
        yield from map(facts.quoted, filter(None, (*reports, progress.observation)))
    if needed := set(facts.change.steps_still_needed) & set(
        facts.steps_that_are(ChangeState.APPLIED)
    ):
        text = Phrase("Step {numbers} is still in use.", "Steps {numbers} are still in use.")
        yield word(facts.about_steps(text, sorted(needed)))
    if failure is None and (
        tests := [at for at in progress.in_effect if facts.plan.steps[at].is_test]
    ):
        yield word(facts.about_steps(Phrase("The pod of step {numbers} was not deleted."), tests))
    records: tuple[StepProgress | Recovery, ...] = (*progress.steps, *(progress.recovery or ()))
    if deleted := dict.fromkeys(name for record in records for name in record.deleted_pods or ()):
        names = facts.language.listed(deleted)
        yield word(Phrase("Stuck pods were deleted: {names}.").of(names=names))


def _is_worth_reporting(facts: Facts, entry: StepProgress) -> bool:
    """Whether the report of a step that has succeeded adds something to the table."""
    if facts.failure is not None or entry.state != "Succeeded":
        return False
    if not facts.request.reports_each_step and not facts.has_one_step:
        return False
    return not entry.verified or (facts.has_one_step and not facts.pods)
