"""The lines of a chat message, in the language of the team. They contain untrusted text."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from enum import IntEnum

from countersign.api.approval_request_spec import BlastRadius
from countersign.api.conditions import ConditionType
from countersign.api.phase import MOVING, Phase
from countersign.api.progress import RollbackOutcome
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.message import Notification, NotificationStep
from countersign.notifications.protection import ProtectionNotification
from countersign.notifications.summary import marks_of
from countersign.operations.model.roles import EXECUTOR
from countersign.operations.objects.secrets import without_secrets
from countersign.parsing.render import on_one_line
from countersign.schema.notices import with_period
from countersign.schema.resources import DECIDING, SIGNATURES_MISSING
from countersign.text.untrusted import clip, one_line
from countersign.view.approvals import actor, counted_approvals
from countersign.view.blocks import block_sentences, message_repeats_blocks
from countersign.view.model import ImpactRow, RequestView
from countersign.view.offers import advised_undo
from countersign.view.review import APPROVED_ALONE, review_sentence
from countersign.view.steps import step_line
from countersign.view.title import beyond_title, reason_of, titled_steps

_NAME_LIMIT, _ACTION_LIMIT, _REASON_LIMIT, _LIST_LIMIT = 120, 100, 200, 380
_LISTED, _STATES, _TITLED_STEPS = 8, 3, 2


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
    if message.phase.terminal:  # What expires soon is its hold.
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


def plan_lines(message: Notification, view: RequestView, language: Language) -> Iterator[ChatLine]:
    """Yield what an approver needs to know, except for the diff."""

    def lines(phrase: Phrase, texts: Iterable[str]) -> Iterator[ChatLine]:
        worded = (language.word(phrase.of(text=text)) for text in texts if text)
        return (ChatLine(text, Priority.CONTEXT) for text in worded)

    yield from _blocks(message, language)
    yield from effect(message, view, language)
    yield requester_line(message, language)
    if message.author is not None:
        author = Phrase("Author: {text}").of(text=clip(message.author, _NAME_LIMIT))
        yield ChatLine(language.word(author))
    yield from step_lines(message, view, language)
    yield from cautions(view)
    yield from sections(view, language)
    yield from lines(Phrase("State when planned: {text}"), view.states[:_STATES])
    if others := len(view.states[_STATES:]):
        yield ChatLine(omitted(others, language), Priority.CONTEXT)
    yield from lines(Phrase("Risk: {text}"), view.risk_reasons)
    yield from lines(Phrase("Impact: {text}"), [_impact(view, language)])
    yield from conditions(message, language)
    if view.missing:
        yield ChatLine(f"👤 {language.sentences(_approvals(message, view, language))}")
    yield from expiry(message, language)


def _blocks(message: Notification, language: Language) -> Iterator[ChatLine]:
    """Yield what blocks the request, except for the stop that the heading already reports."""
    request = message.approval_request
    start = 1 if message_repeats_blocks(request) else 0
    yield from (ChatLine(f"⛔ {text}") for text in block_sentences(request, language)[start:])


def expiry(message: Notification, language: Language) -> Iterator[ChatLine]:
    if message.expires_at and asks_for_approval(message):
        expires = Phrase("Expires: {text}").of(text=language.time(message.expires_at))
        yield ChatLine(language.word(expires))


def omitted(count: int, language: Language) -> str:
    note = Phrase("… {count} more line is not shown.", "… {count} more lines are not shown.")
    return language.word(note.of(count=count))


def effect(message: Notification, view: RequestView, language: Language) -> Iterator[ChatLine]:
    """Yield what the net change adds to the title, and what follows from it."""
    plan = message.approval_request.status.plan
    if view.setback is not None:
        yield ChatLine(f"⚠️ {language.labeled(view.setback.text, view.setback.command)}")
    for changed in view.net_change.objects:
        yield ChatLine(changed.heading)
        for line in beyond_title(changed, plan, language) if plan else ():
            if line.is_dangerous:
                yield ChatLine(f"⚠️ {line.with_mark}", Priority.CAUTION)
            else:
                yield ChatLine(f"• {line.with_mark}", Priority.STEP)
    follows = language.sentences((view.alarm, *view.summary))
    yield from map(
        ChatLine, filter(None, (view.net_change.more, *view.net_change.routine, follows))
    )


def for_diff(view: RequestView) -> RequestView:
    """Return the view with folded steps, without those that the net change shows in full."""
    exact = view.net_change.exact_targets
    others = (step.folded for step in view.steps if step.target not in exact)
    is_counted = bool(view.net_change.routine)
    return replace(view, steps=tuple(s for s in others if not (s.is_routine and is_counted)))


def requester_line(message: Notification, language: Language, *, whole: bool = False) -> ChatLine:
    name = clip(actor(message.proposer, message.request_namespace).short, _NAME_LIMIT)
    line = Phrase("Requested by {name}.")
    if reason := _reason(message, language, whole=whole):
        line = Phrase("Requested by {name}: “{reason}”")
    return ChatLine(language.word(line.of(name=name, reason=reason)))


def cautions(view: RequestView) -> Iterator[ChatLine]:
    """Yield the marks and warnings that the net change lacks, and what the plan does not know."""
    kinds = set()
    is_listed = view.net_change.has_all_dangers
    for mark in () if is_listed else marks_of(view):
        priority = Priority.REPEATED_MARK if mark.message in kinds else Priority.CAUTION
        yield ChatLine(f"⚠️ {clip(mark.field, _REASON_LIMIT)}: {mark.message}", priority)
        kinds.add(mark.message)
    warnings = view.plan_warnings if is_listed else view.warnings
    on_top = view.plan_warnings[0] if view.setback else None
    yield from (ChatLine(f"⚠️ {text}", Priority.WARNING) for text in warnings if text != on_top)
    yield from (ChatLine(f"❓ {text}", Priority.CAUTION) for text in view.unknown)


def conditions(message: Notification, language: Language) -> Iterator[ChatLine]:
    """Yield lines for a request's service account unless it is the default, and its start time."""
    spec = message.approval_request.spec
    if spec.service_account_name != EXECUTOR:
        account = Phrase("Runs as the service account {name}.")
        yield ChatLine(language.word(account.of(name=spec.service_account_name)))
    if spec.not_before is not None:
        start = Phrase("Starts no earlier than {time}.")
        yield ChatLine(language.word(start.of(time=language.time(spec.not_before))))


def only_lacks_approvals(message: Notification) -> bool:
    """Whether a message asks for approval, and nothing else, such as a stop, blocks the request."""
    approved = message.approval_request.status.condition(ConditionType.APPROVED)
    return asks_for_approval(message) and bool(
        approved and approved.reason in (SIGNATURES_MISSING, DECIDING)
    )


def _approvals(message: Notification, view: RequestView, language: Language) -> tuple[str, ...]:
    """Who has approved, and what is missing. If some entries do not count, the status shows why."""
    request = message.approval_request
    if len(request.spec.signatures) == len(message.signers) == counted_approvals(request):
        return approved_by(message, language), *view.missing
    approved = request.status.condition(ConditionType.APPROVED)
    is_counted = approved and approved.observed_generation == request.metadata.generation
    if is_counted and only_lacks_approvals(message):
        return (language.translate(message.message),)
    return view.missing


def approved_by(message: Notification, language: Language) -> str:
    """Return the sentence that names the approvers; empty if no user has approved."""
    if message.own_request and message.signers:
        requester = message.signers[0]
        alone = language.word(APPROVED_ALONE.of(names=requester.name))
        reason = Phrase("Reason: {text}").of(text=with_period(requester.comment or ""))
        return language.sentences((alone, language.word(reason) if requester.comment else ""))
    names = _signers(message, language)
    return names and language.word(Phrase("Approved by {names}.").of(names=names))


def result_lines(
    message: Notification, view: RequestView, language: Language
) -> Iterator[ChatLine]:
    """Yield what follows a result: the steps, and what still needs attention."""
    request = message.approval_request
    if message.withdraws_success:
        yield from undo_line(message, language)
    elif request.phase in MOVING and request.progress is not None:
        yield from step_lines(message, view, language)
    elif message.step is NotificationStep.EXECUTED and request.why_it_did_not_help is None:
        yield from step_lines(message, view, language)
        yield from sections(view, language, is_result=True)
        yield from undo_line(message, language)
        for warning in (
            view.warnings if request.rollback_outcome is not RollbackOutcome.COMPLETE else ()
        ):
            text = language.word(Phrase("Warning in the plan: {text}").of(text=warning))
            yield ChatLine(f"⚠️ {text}", Priority.WARNING)
    if message.step is NotificationStep.EXECUTED and (review := review_sentence(request, language)):
        yield ChatLine(review)


def undo_line(message: Notification, language: Language) -> Iterator[ChatLine]:
    yield from map(ChatLine, filter(None, [advised_undo(message.approval_request, language)]))


def step_lines(message: Notification, view: RequestView, language: Language) -> Iterator[ChatLine]:
    """Yield the steps, unless the title names them all and their states are no news."""
    request, plan = message.approval_request, message.approval_request.status.plan
    is_routine = request.progress is None or (request.successful and not request.undone_by)
    is_titled = plan is not None and len(titled_steps(plan)) == len(plan.steps) <= _TITLED_STEPS
    is_one_file = plan is not None and plan.is_one_file  # Its objects have no order.
    if len(view.reported_steps) > 1 and not (is_routine and (is_titled or is_one_file)):
        for step in (step for step in view.reported_steps if not step.is_routine):
            yield ChatLine(clip(step_line(step, language), _REASON_LIMIT), Priority.STEP)


def sections(
    view: RequestView, language: Language, *, is_result: bool = False
) -> Iterator[ChatLine]:
    """Yield the sections of the view, without routine lines and those that a result has."""
    for section in view.sections:
        unusual = tuple(text for text in section.lines if text not in section.routine)
        lines = section.own_lines if is_result else unusual
        if lines and not section.is_record:
            first, *others = lines
            yield ChatLine(language.labeled(section.title, first))
            yield from (ChatLine(text, Priority.WARNING) for text in others)


def details(message: Notification, view: RequestView, language: Language) -> Iterator[str]:
    """Yield the small print: the facts that are known and are not in the body."""
    request = message.approval_request
    facts = [(Phrase("Approvals: {text}"), _signers(message, language))]
    if message.result_in(language) is not None:  # Other messages have it in their headline.
        has_failed = message.phase is Phase.FAILED  # Even if the status blames the dry run.
        status = "FAILED" if has_failed else str(message.status or "")
        facts.insert(0, (Phrase("Status: {text}"), status))
        facts.insert(
            1, (Phrase("Risk: {text}"), language.translate(request.status.risk_level or ""))
        )
    if shows_plan(message) or message.status is not None:
        requester = "" if shows_plan(message) else request.spec.requested_by or ""
        result = request.status.result
        facts += [
            (Phrase("Required approvals: {text}"), str(request.status.required_signatures or "")),
            (Phrase("Requester: {text}"), actor(requester, message.request_namespace).short),
            (Phrase("Operation: {text}"), language.translate(request.status.operation or "")),
            (Phrase("Action: {text}"), clip(_action(message), _ACTION_LIMIT)),
            (Phrase("Duration: {text} ms"), str(result.duration_milliseconds) if result else ""),
            *_measured(message, view, language),
            *_background(message, language),
        ]
    if message.status is not None and not shows_plan(message):
        facts.append((Phrase("Requester's reason: {text}"), _reason(message, language)))
    return _worded(facts, language)


def background(message: Notification, language: Language) -> Iterator[ChatLine]:
    """Yield the part of the small print that helps to decide, for messages that have none."""
    facts = _worded(_background(message, language), language)
    return (ChatLine(text, Priority.CONTEXT) for text in facts)


def _background(message: Notification, language: Language) -> Iterator[tuple[Phrase, str]]:
    if message.namespaces != (message.request_namespace,):
        yield Phrase("Namespaces: {text}"), _listed(message.namespaces, language)
    yield Phrase("Incident: {text}"), message.incident or ""
    yield from _claimed(message, language)


def _worded(facts: Iterable[tuple[Phrase, str]], language: Language) -> Iterator[str]:
    return (language.word(label.of(text=clip(text, _LIST_LIMIT))) for label, text in facts if text)


def _signers(message: Notification, language: Language) -> str:
    names = (f"{s.name} ({s.comment})" if s.comment else s.name for s in message.signers)
    return _listed(names, language)


def _action(message: Notification) -> str:
    """Return the text of the action; empty if it has no command, or no plan and so is the title."""
    spec = message.approval_request.spec
    has_command = any(
        each.action is not None or (each.operation and each.operation.command)
        for each in spec.all_steps
    )
    action = on_one_line(message.action) if spec.steps else message.action
    return action if has_command and message.plan else ""


def _reason(message: Notification, language: Language, *, whole: bool = False) -> str:
    reason = one_line(without_secrets(reason_of(message.approval_request, language)))
    return reason if whole else clip(reason, _REASON_LIMIT)


def _measured(
    message: Notification, view: RequestView, language: Language
) -> Iterator[tuple[Phrase, str]]:
    plan = message.approval_request.status.plan
    if plan and plan.blast_radius and plan.blast_radius.pods:
        pods = Phrase("Affected pods: {text}")
        if plan.blast_radius.unknown:
            pods = Phrase("Affected pods: at least {text}")
        yield pods, str(plan.blast_radius.pods)
    yield Phrase("Services: {text}"), _listed(view.services, language)


def _claimed(message: Notification, language: Language) -> Iterator[tuple[Phrase, str]]:
    """Yield what the requester states. A value that equals its default is omitted."""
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


def _impact(view: RequestView, language: Language) -> str:
    def described(row: ImpactRow) -> str:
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
