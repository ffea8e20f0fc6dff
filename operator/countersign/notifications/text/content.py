"""The lines of a chat message, in the language of the team. They contain untrusted text."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from enum import IntEnum

from countersign.api.approval_request_spec import BlastRadius
from countersign.api.phase import Phase
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.message import Notification, NotificationStep
from countersign.notifications.protection import ProtectionNotification
from countersign.notifications.summary import RequestSummary, SummaryWorkload
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip
from countersign.view.approvals import actor
from countersign.view.helped import undo_offer
from countersign.view.steps import reported_steps, step_line

_NAME_LIMIT, _ACTION_LIMIT, _REASON_LIMIT, _LIST_LIMIT = 120, 100, 200, 380
_LISTED = 8


class Priority(IntEnum):
    """The order in which lines get space in a message."""

    ESSENTIAL = 0
    CAUTION = 1
    """What is unknown, and the first mark of each kind. There are few of these."""
    WARNING = 2
    REPEATED_MARK = 3
    STEP = 4
    CONTEXT = 5


@dataclass(frozen=True)
class ChatLine:
    """A line of the body of a message."""

    text: str
    priority: Priority = Priority.ESSENTIAL


def asks_for_approval(message: Notification) -> bool:
    if message.phase is Phase.SUCCEEDED:  # What expires soon is its hold.
        return False
    return message.step in (NotificationStep.SIGNATURE_WANTED, NotificationStep.EXPIRING_SOON)


def shows_plan(message: Notification) -> bool:
    """Whether the plan needs approval, was approved without the usual review, or is a dry run."""
    if message.step is not NotificationStep.DECIDED:
        return asks_for_approval(message)
    if message.phase is Phase.APPROVED:
        return message.automatic or message.break_glass
    return message.phase is Phase.SUCCEEDED


def protection_lines(message: ProtectionNotification, language: Language) -> Iterator[ChatLine]:
    modes = " → ".join(dict.fromkeys((message.previous_mode, message.mode)))
    yield ChatLine(language.word(Phrase("Protection mode: {text}").of(text=modes)))
    if writers := _listed(message.added_writers, language):
        yield ChatLine(language.word(Phrase("New writers: {text}").of(text=writers)))
    yield ChatLine(language.word(Phrase("The audit log of the API server shows who changed it.")))


def plan_lines(
    message: Notification, view: RequestSummary, language: Language
) -> Iterator[ChatLine]:
    """Yield what an approver needs to know, except for the diff."""

    def lines(phrase: Phrase, texts: Iterable[str], priority: Priority) -> Iterator[ChatLine]:
        return (ChatLine(language.word(phrase.of(text=each)), priority) for each in texts if each)

    if view.effect or view.undo:
        yield ChatLine(language.sentences((view.effect, view.undo)))
    yield from _steps(message, view, language)
    yield from map(ChatLine, filter(None, [_reason(message, language)]))
    kinds = set()
    for mark in view.marks:
        priority = Priority.REPEATED_MARK if mark.message in kinds else Priority.CAUTION
        yield ChatLine(f"⚠️ {clip(mark.field, _REASON_LIMIT)}: {mark.message}", priority)
        kinds.add(mark.message)
    yield from (ChatLine(f"⚠️ {each}", Priority.WARNING) for each in view.warnings)
    yield from (ChatLine(f"❓ {each}", Priority.CAUTION) for each in view.unknown)
    yield from lines(Phrase("State when planned: {text}"), view.states, Priority.CONTEXT)
    yield from lines(Phrase("Risk: {text}"), view.risk_reasons, Priority.CONTEXT)
    yield from lines(Phrase("Affects: {text}"), [_impact(view, language)], Priority.CONTEXT)
    if view.missing:
        yield ChatLine(f"👤 {language.sentences(view.missing)}")
    if message.expires_at and asks_for_approval(message):
        expires = Phrase("Expires: {text}").of(text=language.time(message.expires_at))
        yield ChatLine(language.word(expires))


def result_lines(
    message: Notification, view: RequestSummary, language: Language
) -> Iterator[ChatLine]:
    """Yield what still needs attention after an execution, such as a change that will not last."""
    request = message.approval_request
    if message.withdraws_success:
        yield from map(ChatLine, filter(None, [undo_offer(request, language)]))
    elif message.step is NotificationStep.EXECUTED and request.why_no_help is None:
        yield from _steps(message, view, language)
        is_in_message = "kubectl countersign undo" in (request.status.message or "")
        if request.phase is Phase.FAILED and not is_in_message:
            yield from map(ChatLine, filter(None, [undo_offer(request, language)]))
        for each in view.warnings:
            text = language.word(Phrase("Warning in the plan: {text}").of(text=each))
            yield ChatLine(f"⚠️ {text}", Priority.WARNING)


def _steps(message: Notification, view: RequestSummary, language: Language) -> Iterator[ChatLine]:
    """Yield the steps if there are several, and the sections of the view."""
    if len(view.steps) > 1:
        for step in reported_steps(message.approval_request, language):
            yield ChatLine(clip(step_line(step, language), _REASON_LIMIT), Priority.STEP)
    for section in view.sections:
        first, *others = section.lines
        yield ChatLine(language.word(Phrase("{title}: {text}").of(title=section.title, text=first)))
        yield from (ChatLine(each, Priority.WARNING) for each in others)


def details(message: Notification, view: RequestSummary, language: Language) -> Iterator[str]:
    """Yield the small print: the facts that are known and are not in the body."""
    request = message.approval_request
    signers = (
        f"{each.name} ({each.comment})" if each.comment else each.name for each in message.signers
    )
    found = [(Phrase("Approvals: {text}"), _listed(signers, language))]
    if shows_plan(message) or message.status is not None:
        requester = request.spec.requested_by or ""
        namespaces = (
            () if message.namespaces == (message.request_namespace,) else message.namespaces
        )
        result = request.status.result
        found += [
            (Phrase("Required approvals: {text}"), str(request.status.required_signatures or "")),
            (Phrase("Requester: {text}"), actor(requester, message.request_namespace).short),
            (Phrase("Operation: {text}"), language.translate(request.status.operation or "")),
            (Phrase("Action: {text}"), clip(_action(message), _ACTION_LIMIT)),
            (Phrase("Namespaces: {text}"), _listed(namespaces, language)),
            (Phrase("Duration: {text} ms"), str(result.duration_milliseconds) if result else ""),
            (Phrase("Incident: {text}"), message.incident or ""),
            *_measured(message, view, language),
            *_claimed(message, language),
        ]
    for phrase, text in found:
        if text:
            yield language.word(phrase.of(text=clip(text, _LIST_LIMIT)))
    if message.status is not None and (reason := _reason(message, language)):
        yield reason


def _action(message: Notification) -> str:
    """The action, or nothing if it is an operation that has no command."""
    spec = message.approval_request.spec
    has_command = any(
        each.action is not None or (each.operation and each.operation.command)
        for each in spec.all_steps
    )
    return message.action.replace("\n", " && " if spec.steps else "\n") if has_command else ""


def _reason(message: Notification, language: Language) -> str:
    reason = clip(without_secrets(message.approval_request.spec.description), _REASON_LIMIT)
    return reason and language.word(Phrase("Requester's reason: {text}").of(text=reason))


def _measured(
    message: Notification, view: RequestSummary, language: Language
) -> Iterator[tuple[Phrase, str]]:
    plan = message.approval_request.status.plan
    if plan and plan.blast_radius and plan.blast_radius.pods:
        pods = Phrase("Affected pods: {text}")
        if plan.blast_radius.unknown:
            pods = Phrase("Affected pods: at least {text}")
        yield pods, str(plan.blast_radius.pods)
    yield Phrase("Services: {text}"), _listed(view.services, language)


def _claimed(message: Notification, language: Language) -> Iterator[tuple[Phrase, str]]:
    """Yield what the requester states. A value that equals its default says nothing."""
    default = BlastRadius()
    claim = message.approval_request.spec.blast_radius or default
    if claim.affected_pods != default.affected_pods:
        yield Phrase("Requester's estimate of affected pods: {text}"), str(claim.affected_pods)
    if claim.estimated_downtime != default.estimated_downtime:
        yield Phrase("Requester's estimate of downtime: {text}"), claim.estimated_downtime
    if claim.data_impact != default.data_impact:
        yield Phrase("Requester's estimate of data impact: {text}"), claim.data_impact
    yield Phrase("Requester's related services: {text}"), _listed(claim.related_services, language)
    links = (f"{each.name} {each.url}" for each in message.links)
    yield Phrase("Requester's links: {text}"), language.listed(links)


def _impact(view: RequestSummary, language: Language) -> str:
    def described(row: SummaryWorkload) -> str:
        pods = Phrase("{count} pod", "{count} pods").of(count=row.pods)
        notes = language.listed(filter(None, (language.word(pods) if row.pods else "", row.note)))
        return f"{row.workload} ({notes})" if notes else row.workload

    return _listed(map(described, view.impact), language)


def _listed(names: Iterable[str], language: Language) -> str:
    """Join the first names, and count the others."""
    names = list(names)
    shown = language.listed(clip(each, _NAME_LIMIT) for each in names[:_LISTED])
    if len(names) <= _LISTED:
        return shown
    more = Phrase("{names} and {count} more")
    return language.word(more.of(names=shown, count=len(names) - _LISTED))
