"""``view_of``: the one function that decides what users are shown of a request."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import judged_workloads, untouched_workloads
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.plan import Plan
from countersign.operations.model.workloads import MOUNT_DELAY
from countersign.operations.reverse.outlook import undo_outlook
from countersign.schema.notices import MERGE_UNSEEN, URL_FAILING, VERIFIED_TOGETHER, Notice
from countersign.schema.object_key import ObjectKey
from countersign.view import approvals
from countersign.view.affected import affected_warnings
from countersign.view.changes.net import net_change
from countersign.view.checks import check_reports, checked_summary
from countersign.view.dangers import dangers, outages
from countersign.view.effect import consequences
from countersign.view.headline import is_only_planned, no_help
from countersign.view.model import ImpactRow, NetChange, RequestView, StepView
from countersign.view.origin import Origin, origin_sections
from countersign.view.restarts import needing_restart, restart_commands
from countersign.view.rollback import rollback_summary
from countersign.view.sections import sections_of
from countersign.view.setback import setback_notice
from countersign.view.steps import OldValues, step_views
from countersign.view.title import reason_of, title

__all__ = ["OldValues", "view_of"]

_NAMED_WORKLOADS = 2


def view_of(
    request: ApprovalRequest,
    language: Language = ENGLISH,
    old_values: OldValues | None = None,
    origins: Sequence[Origin] = (),
    now: datetime | None = None,
) -> RequestView:
    """Build the view of a request.

    ``old_values`` and ``origins`` were read with one viewer's own permissions. A view that has them
    must not be stored, or shown to anyone else. With ``now``, a warning says how long ago something
    happened, instead of when.
    """
    spec, plan, namespace = request.spec, request.status.plan, request.metadata.namespace
    view = RequestView(
        title=title(request, language),
        reason=reason_of(request, language),
        requester=approvals.actor(spec.requested_by, namespace) if spec.requested_by else None,
        risk=request.status.risk_level,
        approvals=tuple(approvals.approvals(request, language)),
        missing=tuple(map(language.word, approvals.missing(request, language))),
    )
    if plan is None:
        return view
    can_undo, undo = _undo(request, plan)
    steps = tuple(step_views(request, language, old_values))
    radius = plan.blast_radius or MeasuredRadius()
    worst, others = dangers(plan, language), consequences(plan, request.verification, language)
    measured = (*_unhealthy(request, plan, language), *_warnings(plan, radius, language))
    setback = setback_notice(request, plan.setback, language, now) if plan.setback else None
    all_notices = (
        *filter(None, [setback]),
        *(Notice.model_construct(reason="Impact", text=language.word(text)) for text in measured),
        *(language.notice(notice) for notice in plan.all_notices if _applies(notice, request)),
    )
    warnings = tuple(language.labeled(notice.text, notice.command) for notice in all_notices)
    on_top = setback if is_only_planned(request) else None
    notices = all_notices[1:] if on_top else all_notices
    bad_news = filter(None, [no_help(request, language)])
    net = net_change(plan, language, old_values or {}, may_join=is_only_planned(request))
    checked = checked_summary(request, plan, language)
    # A reason such as "a Service is changed" is not true of a plan without changes.
    reasons = plan.risk_reasons if plan.changes_anything else ()
    return replace(
        view,
        risk_reasons=tuple(map(language.translate, reasons)),
        effect=language.sentences((worst, others)),
        dangers=worst,
        outages=outages(plan, language),
        consequences=others,
        rollback=language.word(rollback_summary(plan, language)) if plan.changes_anything else "",
        checked=language.word(checked) if checked else "",
        net_change=net,
        steps=steps,
        shown_steps=tuple(step.folded for step in _steps_to_show(request, plan, steps, net)),
        reported_steps=steps if request.reports_each_step else (),
        warnings=(*bad_news, *map(language.word, _data_loss(plan, language)), *warnings),
        setback=on_top,
        notices=notices,
        warning_count=len(notices) + (plan.more_notices or 1) - 1,  # One notice counts the others.
        plan_warnings=warnings,
        unknown=tuple(map(language.word, _unknown(plan, language))),
        impact=tuple(_impact(radius, language)),
        services=radius.services,
        can_undo=can_undo,
        undo=language.word(undo) if undo else "",
        checks=check_reports(request),
        sections=(*sections_of(request, language), *origin_sections(origins, language)),
    )


def _steps_to_show(
    request: ApprovalRequest, plan: Plan, steps: Sequence[StepView], net: NetChange
) -> Iterator[StepView]:
    """Yield the steps that have something that the title and the net change lack."""
    has_failed = request.progress is not None and request.progress.failure is not None
    # The order of steps matters, and so does their state after a failure.
    is_listed = len(steps) > 1 and (has_failed or not plan.is_one_file)
    for step in steps:
        if step.is_routine and len(steps) > 1:
            continue
        is_worth_listing = bool(is_listed or step.waits or step.waits_before or step.rollback)
        if is_worth_listing or step.target not in net.exact_targets:
            yield replace(step, is_worth_listing=is_worth_listing)


def _applies(notice: Notice, request: ApprovalRequest) -> bool:
    """Whether a warning of the plan still holds. Some describe a state that has passed."""
    if notice.reason in (VERIFIED_TOGETHER, URL_FAILING):
        return is_only_planned(request)
    return not (request.status.hold and not request.may_hold and notice.reason == MERGE_UNSEEN)


def _unhealthy(request: ApprovalRequest, plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield why workloads were unhealthy when planned, unless the request has started."""
    if not is_only_planned(request) or not (workloads := plan.unhealthy):
        return
    untouched = untouched_workloads(plan)
    for workload in workloads[:_NAMED_WORKLOADS]:
        state = language.translate(f"{workload.described}.")
        text = Phrase("Unhealthy when planned: {state}")
        if workload.name in untouched:
            text = Phrase("Unhealthy when planned: {state} The request does not change its pods.")
        elif plan.rollback_mode.is_careful and not workload.ready:
            text = Phrase("Unhealthy when planned: {state} Staying down causes no rollback.")
        elif plan.has_rollback:
            text = Phrase("Unhealthy when planned: {state} A rollback would return to that state.")
        yield text.of(state=state)
    if others := len(workloads[_NAMED_WORKLOADS:]):
        yield Phrase(
            "{count} more workload was unhealthy.", "{count} more workloads were unhealthy."
        ).of(count=others)


def _data_loss(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield the warning that a plan deletes data. Approvers read the same in the net change."""
    if deleted := [language.translate(name) for each in plan.steps for name in each.deletes]:
        yield Phrase("Deletes {names}. The data can be lost.").of(names=language.listed(deleted))


def _warnings(plan: Plan, radius: MeasuredRadius, language: Language) -> Iterator[Phrase]:
    """Yield warnings about affected workloads, disruption budgets, and pods with old settings."""
    yield from affected_warnings(plan, language)
    others = [step for step in plan.steps if not step.operation.empties_node]
    only_drains = all(step.target.kind == "Node" and step.affects == () for step in others)
    if (budgets := radius.disruption_budgets) and only_drains and len(others) < len(plan.steps):
        yield Phrase(
            "The drain waits for the PodDisruptionBudget {names}, and can time out.",
            "The drain waits for the PodDisruptionBudgets {names}, and can time out.",
        ).of(count=len(budgets), names=language.listed(budgets))
    elif budgets:
        yield Phrase(
            "Violates the PodDisruptionBudget {names}.",
            "Violates the PodDisruptionBudgets {names}.",
        ).of(count=len(budgets), names=language.listed(budgets))
    yield from _restart_warnings(plan, language)
    if names := [step.target.name for step in plan.steps if step.removes_password]:
        yield Phrase(
            "Removes a password from {names}. Its old values are not kept after the request, so "
            "it cannot be undone."
        ).of(names=language.listed(dict.fromkeys(names)))
    if mounting := _observed_too_briefly(plan):
        yield Phrase(
            "The pods of {names} can need {delay} to see a change to a mounted file, which is "
            "longer than they are observed."
        ).of(names=language.listed(mounting), delay=format_duration(MOUNT_DELAY))


def _restart_warnings(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Warn of pods that need a restart, and show the line that adds one to this request."""
    if stale := needing_restart(plan):
        restart = Phrase("The pods of {names} see this change only after a restart.")
        yield restart.of(names=language.listed(stale))
    if commands := restart_commands(stale):
        yield Phrase(
            "If they fail after a later restart, this change is not rolled back. To restart them "
            "in this request, add the line: {command}"
        ).of(command=" && ".join(commands))


def _observed_too_briefly(plan: Plan) -> list[ObjectKey]:
    """Return the workloads that get a changed ConfigMap or Secret without a restart."""
    seconds = plan.safeguards.observe_seconds
    if seconds is None or seconds >= MOUNT_DELAY.total_seconds():
        return []
    starting = set(needing_restart(plan))
    starting |= {step.key for step in plan.steps if step.changes_template}
    users = (entry for _, entry in judged_workloads(plan) if entry.how == "Configuration")
    return list(dict.fromkeys(entry.name for entry in users if entry.name not in starting))


def _unknown(plan: Plan, language: Language) -> Iterator[Phrase]:
    radius = plan.blast_radius
    steps = {number: each for number, each in enumerate(plan.steps, 1) if each.changes}
    if not steps:
        return
    unpredictable = [number for number, each in steps.items() if not each.operation.is_predictable]
    if len(unpredictable) == len(steps):
        yield Phrase("Countersign cannot tell what it does to data or to other workloads.")
        return
    unknown = Phrase("Countersign cannot tell what step {number} does to data or to workloads.")
    yield from (unknown.of(number=each) for each in unpredictable)
    if radius is None:
        yield Phrase("The impact was not measured.")
    elif radius.unknown:
        yield Phrase("Not measured: {what}.").of(what=language.translate(radius.unknown))


def _impact(radius: MeasuredRadius, language: Language) -> Iterator[ImpactRow]:
    if not radius.affected:  # Older releases stored only a line of text for each workload.
        yield from (ImpactRow(language.translate(each), None) for each in radius.workloads)
    for each in radius.affected:
        note = None
        if each.all_replicas:
            note = Phrase("loses all its ready pods")
        elif each.needs_restart:
            note = Phrase("needs a restart")
        said = language.word(note) if note else ""
        yield ImpactRow(str(each.name), each.pods or None, said, is_severe=each.all_replicas)


def _undo(request: ApprovalRequest, plan: Plan) -> tuple[bool | None, Phrase | None]:
    """Return whether all changes can be undone, and a sentence; None if none needs an undo."""
    applied = [index for index, step in enumerate(plan.steps) if step.stays_applied]
    if request.phase.terminal and request.progress is not None:
        applied = [step.index for step in request.changed_steps if step.state != "Undone"]
    if not any(plan.steps[index].operation.leaves_a_change for index in applied):
        return None, None
    outlook = undo_outlook(plan, applied)
    drops_values = any(plan.steps[index].removes_password for index in applied)
    if outlook.extent == "none" or drops_values or request.has_lost_old_values:
        return False, Phrase("Countersign cannot undo it.")
    if outlook.extent == "all":
        if any(step.is_test for step in plan.steps):
            return True, Phrase("Can be undone, except for what the test does.")
        return True, Phrase("Can be undone.")
    if outlook.lasting:
        return False, Phrase("Countersign can undo only part of it.")
    return False, next(iter(outlook.limits.values()))
