"""The section of the view about a hold."""

import shlex
from collections.abc import Iterator
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.holds.marks import HELD
from countersign.text.suggestions import suggested
from countersign.view.headline import is_only_planned
from countersign.view.model import Section


def hold_section(request: ApprovalRequest, language: Language) -> Section | None:
    """Return the section on a request's hold: what it will do or its state, and how to end it.

    Returns None if the plan has no hold, or if a real request has ended without an approval.
    """
    plan, hold = request.status.plan, request.status.hold
    if plan is None or not plan.safeguards.hold_seconds:
        return None
    title = language.word(Phrase("Hold"))
    if hold is not None:
        lines = [language.translate(hold.message)]
        if len(hold.objects) > 1:
            lines += (f"{plan.steps[held.step].described}: {held.state}" for held in hold.objects)
        lines += (
            language.word(
                Phrase("Still held on {name}: {fields}.").of(
                    name=plan.steps[held.step].described, fields=language.listed(held.fields)
                )
            )
            for held in hold.objects
            if held.fields
        )
    elif request.phase.terminal and request.status.approved_at is None and not request.spec.dry_run:
        return None
    else:
        duration = format_duration(timedelta(seconds=plan.safeguards.hold_seconds))
        planned = Phrase("Argo CD and Flux cannot revert the held fields for up to {duration}.")
        lines = [language.word(planned.of(duration=duration))]
    ending = list(map(language.word, how_to_end(request, language))) if request.may_hold else []
    is_offered = not request.hold_error and not request.spec.hold_ended
    is_in_result = hold is not None and request.successful and not request.undone_by
    is_in_headline = is_in_result or is_only_planned(request)
    repeats = (*(lines[:1] if is_in_headline else ()), *(ending if is_offered else ()))
    return Section(title, (*lines, *ending), repeats)


def how_to_end(request: ApprovalRequest, language: Language) -> Iterator[Phrase]:
    """Yield the command that ends a hold, or why the operator has not ended it yet."""
    if error := request.hold_error:
        failure = Phrase("The operator cannot read or end the hold, and keeps trying: {error}")
        yield failure.of(error=language.translate(error))
        for step in request.holdable_steps.values():
            if namespace := step.target.namespace:
                command = unlabel_command(namespace, f"{step.target.kind}/{step.target.name}")
                yield Phrase("To end all holds on the object: {command}").of(command=command)
    elif request.spec.hold_ended:
        yield Phrase("The hold is being ended.")
    else:
        command = suggested(f"release {request.key}", for_anyone=True)
        yield Phrase("To end it now: {command}").of(command=command)


def unlabel_command(namespace: str, resource: str) -> str:
    """Return the kubectl command that ends the hold on ``Kind/name`` without the operator."""
    kind, _, name = resource.partition("/")
    return shlex.join(("kubectl", "label", "-n", namespace, f"{kind.lower()}/{name}", f"{HELD}-"))
