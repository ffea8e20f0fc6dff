"""Why a request has failed, or may fail, in a few words. The details have the evidence."""

from collections.abc import Iterator

from countersign.api.causes import CANCELLATIONS, Cause, Failure, Symptom
from countersign.i18n.phrase import Phrase
from countersign.operations.model.workloads import (
    CANNOT_CREATE,
    CANNOT_PULL,
    CRASH_LOOP,
    CRASHING,
    NOT_READY,
    UNSCHEDULABLE,
)
from countersign.view.result.facts import Facts
from countersign.view.result.state import named_urls

_FAULTS = {
    CRASH_LOOP: Phrase("{pods} crashed"),
    CANNOT_PULL: Phrase("{pods} could not pull their image"),
    NOT_READY: Phrase("{pods} were not ready"),
    UNSCHEDULABLE: Phrase("{pods} could not be scheduled"),
    CANNOT_CREATE: Phrase("{pods} could not be created"),
}
_NOT_OF_A_STEP = (
    *CANCELLATIONS,
    *(Cause.TEST_FAILED, Cause.UNTESTED, Cause.PRECONDITION_FAILED),
    *(Cause.REVERTED, Cause.OVERTAKEN, Cause.LATER_REQUEST),
)
"""The messages of these causes need no step number, or would be misread with one."""


def cause_clause(facts: Facts) -> Phrase | None:
    """Return the start of a sentence on the cause; None if only a stored message has it."""
    if (symptom := facts.readings.symptom) is not None:
        return _of_url(facts, symptom) if symptom.url_check else _of_pods(facts, symptom)
    if facts.failure is not None and facts.failure.cause == Cause.UNTRIED:
        return Phrase("No pod is known to have read the new values")
    if (job := _timed_out_job(facts)) is not None:
        return Phrase("The Job {name} did not finish in time").of(name=job)
    checks = list(zip(facts.plan.safeguards.checks, facts.progress.checks, strict=False))
    for check, measured in checks:
        if measured.shows_harm(check):
            text = Phrase("The metric check {name} failed with the value {value}")
            return text.of(name=check.name, value=measured.value)
    if facts.progress.is_kept_for_helping and not facts.progress.spared_steps:
        check, measured = next((check, done) for check, done in checks if done.as_before)
        text = Phrase("The metric check {name} failed, but went from {before} to {value}")
        if measured.failed_before:
            text = Phrase("The metric check {name} failed before too ({before} then, {value} now)")
        return text.of(name=check.name, before=measured.baseline, value=measured.value)
    return None


def about_failed_program(facts: Facts) -> Iterator[Phrase]:
    """Yield what follows the news that a Job or a command has ended with an error."""
    if facts.failed_command is None:
        yield Phrase("The Job may have done part of its work.")
        if facts.failed_job is not None and facts.failed_job.pods_deleted:
            yield Phrase(
                "Its pods were deleted, so its log is gone. With restartPolicy: Never, Kubernetes "
                "keeps failed pods, unless a deadline ends them."
            )
        return
    yield Phrase("The command may have done part of its work.")


def _timed_out_job(facts: Facts) -> str | None:
    """Return the Job that a rollback has deleted. The failure's message has its pods."""
    failure = facts.failure
    if failure is None or failure.step is None or failure.cause != Cause.TIMEOUT:
        return None
    step = facts.plan.steps[failure.step]
    is_deleted = step.creates_job and failure.step in facts.progress.rolled_back
    return step.target.name if is_deleted else None


def quoted_cause(facts: Facts, failure: Failure) -> str:
    """Return the stored message of a failure, such as the error of the API server."""
    text = facts.quoted(failure.harm or failure.explanation)
    if facts.has_one_step or failure.step is None or failure.may_be(*_NOT_OF_A_STEP):
        return text
    where = Phrase("Step {number} failed. {cause}")
    if failure.wait is not None:
        where = Phrase("A check after step {number} failed. {cause}")
    return facts.language.word(where.of(number=failure.step + 1, cause=text))


def reach_of_rollout(facts: Facts) -> Phrase | None:
    """Say how far a rollout had got when a worse URL ended it; None for any other request."""
    for entry in facts.progress.steps:
        if (reach := entry.reached) is None:
            continue
        step = facts.plan.steps[entry.step]
        pods = Phrase("{updated} of {desired} pods")
        if len(facts.workloads) > 1:
            pods = Phrase("{updated} of {desired} pods of {name}").of(name=step.target.name)
        text = Phrase("By then, {pods} had the change.")
        if any(change.is_image for change in step.in_full):
            text = Phrase("By then, {pods} had the new image.")
        return text.of(pods=pods.of(updated=reach.updated, desired=reach.desired))
    return None


def reason_of(facts: Facts, fault: str) -> str:
    """Return a fault of pods or requests as a note beside their count, such as ``OOMKilled``."""
    return facts.language.translate(fault.removeprefix(CRASHING))


def _of_url(facts: Facts, symptom: Symptom) -> Phrase:
    if symptom.fault is None:
        return Phrase("The URL {name} failed").of(name=symptom.url_check)
    text = Phrase("The URL {name} failed ({reason})")
    if [url.name for url in named_urls(facts)] == [symptom.url_check]:
        text = Phrase("The URL failed during the request ({reason})")
    return text.of(name=symptom.url_check, reason=reason_of(facts, symptom.fault))


def _of_pods(facts: Facts, symptom: Symptom) -> Phrase:
    (_, kind, name), fault = symptom.workload or ("", "", ""), symptom.fault
    has_timed_out = facts.failure is not None and facts.failure.cause == Cause.TIMEOUT
    # After a timeout, a fault of the old pods is usually what the request was meant to repair.
    if has_timed_out and not symptom.in_new_pods and fault != CANNOT_CREATE:
        return Phrase("The rollout did not finish in time")
    if kind == "Service":
        return Phrase("The Service {name} lost all its ready pods").of(name=name)
    pods = Phrase("New pods") if symptom.in_new_pods else Phrase("Pods")
    if len(facts.workloads) > 1:
        text = Phrase("New pods of {name}") if symptom.in_new_pods else Phrase("Pods of {name}")
        pods = text.of(name=name)
    if fault is None:
        return Phrase("{pods} were missing").of(pods=pods)
    text = Phrase("{pods} could not start ({reason})")
    if fault.startswith(CRASHING):
        text = Phrase("{pods} crashed ({reason})")
    return _FAULTS.get(fault, text).of(pods=pods, reason=reason_of(facts, fault))
