"""The sections of the view: titled lines that every interface shows with the plan."""

from collections.abc import Iterator
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import DEFAULT_TIMEOUT, Verify
from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import workloads_of
from countersign.operations.model.operation import Polled
from countersign.operations.model.plan import Plan
from countersign.view.approvals import actor
from countersign.view.checks import checks_section, urls_section
from countersign.view.hold import hold_section
from countersign.view.model import Section
from countersign.view.rollback import rollback_section
from countersign.view.waits import left_out_section, notes_section, waits_section

_DIGEST = len("sha256:") + 12


def sections_of(request: ApprovalRequest, language: Language) -> tuple[Section, ...]:
    """Return the sections that apply to a request with a plan, in the order of display."""
    sections = (
        waits_section(request, language),
        notes_section(request, language),
        urls_section(request, language),
        checks_section(request, language),
        rollback_section(request, language),
        verification_section(request, language),
        hold_section(request, language),
        left_out_section(request, language),
        relayed_section(request, language),
    )
    return tuple(section for section in sections if section is not None and section.lines)


def relayed_section(request: ApprovalRequest, language: Language) -> Section:
    """List the approvals and denials from chat, each with its plan and its relay."""
    lines = (
        Phrase("{name}: plan {digest}, recorded by {relay}").of(
            name=each.signer,
            digest=(each.plan or "")[:_DIGEST],
            relay=actor(each.recorded_by or "", request.metadata.namespace).short,
        )
        for each in request.spec.signatures
        if each.chat_link is not None
    )
    title = language.word(Phrase("Entries from chat"))
    return Section(title, tuple(map(language.word, lines)), is_record=True)


def verification_section(request: ApprovalRequest, language: Language) -> Section | None:
    plan, verification = request.status.plan, request.verification
    if plan is None or request.status.result is not None:
        return None
    waits = (
        isinstance(step.operation, Polled) or step.timeout_seconds or step.starts_job
        for step in plan.steps
    )
    if not (workloads_of(plan) or any(waits)):
        return None
    lines = [Phrase("None. The request does not wait for the result.")]
    if verification.enabled:
        lines = list(_timeouts(plan, verification))
    texts = tuple(map(language.word, lines))
    is_usual = verification.enabled and verification.timeout == DEFAULT_TIMEOUT
    has_own_time = any(step.timeout_seconds or step.starts_job for step in plan.steps)
    routine = texts if is_usual and not has_own_time else ()
    return Section(language.word(Phrase("Timeout")), texts, routine=routine)


def _timeouts(plan: Plan, verification: Verify) -> Iterator[Phrase]:
    numbers: dict[int, list[str]] = {}
    for number, step in enumerate(plan.steps, start=1):
        time = verification.time_for(step)
        if step.starts_job:
            waits = Phrase("The request waits up to {timeout} for the Job of {name}.")
            if step.creates_job:
                waits = Phrase("The request waits up to {timeout} for the Job {name}.")
            yield waits.of(name=step.target.name, timeout=format_duration(time))
        elif time > verification.timeout_of(step):
            probes = Phrase("The probes of {name} give each pod {timeout} to start.")
            yield probes.of(name=step.target.name, timeout=format_duration(time))
        else:
            numbers.setdefault(step.timeout_seconds or 0, []).append(str(number))
    if numbers.pop(0, None):
        fails = Phrase("A step fails if it neither completes nor advances for {timeout}.")
        yield fails.of(timeout=format_duration(verification.timeout))
    for seconds, own in sorted(numbers.items()):
        timeout = format_duration(timedelta(seconds=seconds))
        yield Phrase(
            "Step {numbers} fails unless it completes within {timeout}.",
            "Steps {numbers} each fail unless they complete within {timeout}.",
        ).of(count=len(own), numbers=", ".join(own), timeout=timeout)
