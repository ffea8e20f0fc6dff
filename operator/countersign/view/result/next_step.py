"""What users have to do after a request has ended.

It names no command, because that depends on the user: see ``view/offers.py``.
"""

from collections.abc import Iterable

from countersign.api.causes import Cause
from countersign.api.outcome import ChangeState, Health
from countersign.api.progress import RollbackOutcome
from countersign.evidence.results.readings import UrlReading
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import untouched_workloads
from countersign.operations.model.no_rollback import Obstacle
from countersign.schema.notices import CHECK_TARGET, Notice
from countersign.view.model import Tone
from countersign.view.result.change import incomplete_rollbacks, lasting_deletions
from countersign.view.result.facts import Facts
from countersign.view.result.state import was_failing_before

NO_ACTION = Phrase("Nothing is urgent.")
ONLY_READINESS = Phrase("Only readiness was checked.")
_CHECK = Phrase("Check whether it works.")
_PROPOSE_AGAIN = Phrase("Decide whether to propose the change again.")
_WAIT_FOR_JOB = Phrase("Wait for the Job, or stop it.")
_WAIT_FOR_COMMAND = Phrase("Wait for the command, or stop it.")


def advice_as_next_step(advice: Iterable[Notice], tone: Tone) -> Notice | None:
    """Return the operator's advice on the target, if it takes the place of ``next_step_of``.

    That advice is more exact than what follows from the health, but an outage is more urgent.
    """
    if tone == "bad":
        return None
    return next((notice for notice in advice if notice.reason == CHECK_TARGET), None)


def next_step_of(facts: Facts) -> Phrase | None:
    """Return the next step in a short sentence; None if there is nothing to do."""
    if facts.request.undone_by or facts.running_undo:
        return None
    if facts.was_failing_at_the_end and facts.request.later_request is not None:
        return None  # The result of that request says what to do.
    if facts.outcome.health == Health.FAILING:
        return _against_outage(facts)
    if facts.outcome.health and (url := doubtful_url(facts)) is not None:
        if (
            url.progress.login_status is not None
            or url.progress.error != url.progress.baseline_error
        ):
            text = Phrase("Check the URL {name}, which may need httpHeaders or expectStatus.")
            return text.of(name=url.name)
        return Phrase("The URL {name} failed before too, so check it.").of(name=url.name)
    return _after_leftovers(facts) or _against_doubt(facts)


def has_more_than_readiness(facts: Facts) -> bool:
    """Whether a URL, a metric or a test has seen the present state. Ready pods can fail too."""
    readings = facts.readings
    return bool(readings.urls) or any(not check.is_outdated for check in readings.checks)


def doubtful_url(facts: Facts) -> UrlReading | None:
    """Return a URL that may be mistyped. One that worked until another request ran is not."""
    urls = (url for url in facts.failing_urls if not url.progress.started_during)
    return next((url for url in urls if url.seems_wrong), None)


def is_left_by_failure(facts: Facts) -> bool:
    """Whether a request has gone wrong, so that no one has decided on what it leaves in place."""
    request = facts.request
    has_failed = facts.failure is not None and request.later_request is None
    return (
        has_failed and not facts.progress.changes_stay_on_purpose
    ) or request.why_it_did_not_help is not None


def _can_be_undone(facts: Facts) -> bool:
    is_in_place = facts.outcome.change in (ChangeState.APPLIED, ChangeState.PARTIAL)
    left = {step.index for step in facts.request.left_to_undo}
    return is_in_place and bool(left - set(facts.finished_jobs))


def _against_outage(facts: Facts) -> Phrase:
    if facts.failure is not None and facts.failure.cause == Cause.UNTRIED:
        again = Phrase("Propose it again with a restart of its pods.")
        return again if facts.progress.rolled_back else _restart(facts)
    if facts.request.has_planned_downtime and not was_failing_before(facts):
        return Phrase("If that is not intended, undo the change.")
    if facts.repaired_until_canceled or facts.is_reverted_later:
        return _PROPOSE_AGAIN
    if _is_only_untouched(facts):
        return Phrase("It was so before, and this request has not changed its pods.")
    if was_failing_before(facts) or facts.progress.is_kept_for_helping:
        return Phrase("It needs another fix.")
    is_to_blame = is_left_by_failure(facts) and _can_be_undone(facts)
    return _undo_or_fix(facts) if is_to_blame else Phrase("Check it now.")


def _undo_or_fix(facts: Facts) -> Phrase:
    obstacle = facts.plan.no_rollback
    if obstacle is not None and obstacle.reason == Obstacle.STORED_DATA:
        return Phrase("It needs a fix or an undo. The old image may not read upgraded data.")
    return Phrase("It needs an undo or a fix.")


def _restart(facts: Facts) -> Phrase:
    if not _can_be_undone(facts):
        return Phrase("Its pods read the change only after a restart. Restart them.")
    return Phrase(
        "Its pods read the change only after a restart. Restart them, and undo this request if "
        "they fail."
    )


def _is_only_untouched(facts: Facts) -> bool:
    """Whether nothing fails but workloads that a file has left as they were."""
    readings = facts.readings
    failing = {each.name for each in readings.workloads if each.health == Health.FAILING}
    untouched = untouched_workloads(facts.plan)
    has_other_failure = facts.failure is not None or bool(facts.failing_urls)
    return bool(failing) and failing.issubset(untouched) and not has_other_failure


def _after_leftovers(facts: Facts) -> Phrase | None:
    request = facts.request
    if request.rollback_outcome is RollbackOutcome.FAILED or incomplete_rollbacks(facts):
        return Phrase("Check it now.")
    if facts.outcome.change == ChangeState.UNKNOWN:
        if facts.change.command_may_still_run:
            return _WAIT_FOR_JOB if _has_failed_in_a_job(facts) else _WAIT_FOR_COMMAND
        if facts.has_failed_program:
            return Phrase("Check what it has changed before you run it again.")
        return Phrase("Check the target before you propose the change again.")
    return _decision(facts)


def _has_failed_in_a_job(facts: Facts) -> bool:
    index = facts.failure.step if facts.failure else None
    return index is not None and facts.plan.steps[index].creates_job


def _decision(facts: Facts) -> Phrase | None:
    """Return what users have to decide about a change that is not as they had planned it."""
    request = facts.request
    if facts.lost_steps and not (request.later_request or facts.replacing_request):
        if facts.outcome.health == Health.UNKNOWN:
            return Phrase("Check whether it works, and decide whether to propose the change again.")
        return _PROPOSE_AGAIN
    if facts.progress.spared_steps and facts.outcome.change == ChangeState.PARTIAL:
        return Phrase("Decide whether to propose the rest of the change again.")
    if is_left_by_failure(facts) and _can_be_undone(facts):
        return Phrase("Decide whether to keep or undo the change.")
    if is_left_by_failure(facts) and lasting_deletions(facts):
        return Phrase("Check whether anything needs what was deleted.")
    return None


def _against_doubt(facts: Facts) -> Phrase | None:
    if facts.outcome.health != Health.UNKNOWN or facts.request.later_request is not None:
        return None
    if facts.removed and not facts.workloads:
        return None
    untried = {pods.name for pods in facts.pods if pods.untried}
    needs_restart = any(
        each.needs_restart for each in facts.readings.workloads if each.name in untried
    )
    return _restart(facts) if needs_restart else _CHECK
