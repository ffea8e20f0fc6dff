"""Words what the tools return about a request."""

from collections.abc import Sequence
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.outcome import ChangeState
from countersign.api.phase import Phase
from countersign.client.proposals import Proposal
from countersign.client.targets.job_logs import JobLog
from countersign.client.waiting import message_of
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.evidence.results.outcome import outcome_of
from countersign.i18n.language import ENGLISH
from countersign.mcp.answer import MAX_TEXT, Quote, quote
from countersign.mcp.denials import denial_message
from countersign.mcp.request_schemas import (
    HelpedAnswer,
    InGit,
    ListedRequest,
    PlanAnswer,
    RequestAnswer,
    StepAnswer,
)
from countersign.operations.model.change import Change
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_step import PlanStep
from countersign.text.suggestions import cluster_name
from countersign.text.untrusted import clip, ending
from countersign.view.blocks import block_sentences
from countersign.view.model import RequestView, StepView
from countersign.view.offers import APPROVE, advised_undo
from countersign.view.origin import Origin
from countersign.view.request import view_of
from countersign.view.result.message import result_text
from countersign.view.review import decision_sentence, review_sentence
from countersign.view.state import aftermath_of, is_finished_dry_run, label_of
from countersign.view.summary import summary_of

_MAX_VALUE = 300
_IN_PLACE = (ChangeState.APPLIED, ChangeState.NONE)
_MAX_CHANGES = 30
_MAX_STEP_CHANGES = 5


def summary(request: ApprovalRequest) -> ListedRequest:
    """Return the short form of a request, for answers that list several requests."""
    return ListedRequest(**_summary(request))


def repeated(proposal: Proposal) -> str:
    """A note about another request that proposes the same; empty if there is none."""
    if not proposal.created:
        return (
            "You have already proposed this, so no new request was created. To change its reason "
            "or anything else, cancel it first."
        )
    if proposal.denied is not None:
        return (
            f"The same action was recently denied: {proposal.denied.key}. Read the reason there, "
            "and cancel this request unless something has changed."
        )
    if proposal.other is None:
        return ""
    return f"{proposal.other.spec.requested_by} has proposed the same: {proposal.other.key}."


def details(request: ApprovalRequest, page: str | None, *, brief: bool = False) -> RequestAnswer:
    """The answer about one request; ``page`` is the URL of its page in the web UI.

    With ``brief``, the plan omits what other fields contain.
    """
    spec, status, view = request.spec, request.status, view_of(request)
    output, command = request.output, request.command_output
    comments = [(each.signer, each.comment) for each in spec.signatures]
    if (review := request.review) is not None:
        comments.append((review.reviewer, review.comment))
    needs_approval = status.missing_signatures and not spec.dry_run
    limit = OUTPUT_LIMIT if command else MAX_TEXT  # An agent runs a command for its output.
    return RequestAnswer(
        **_summary(request),
        risk=status.risk_level,
        trouble=request.trouble or "",
        helped=_helped(request),
        review=" ".join(filter(None, (decision_sentence(request), review_sentence(request)))),
        plan=_plan(status.plan, view, brief=brief) if status.plan is not None else None,
        missing=view.missing,
        tell_the_human=_approval(request, page) if needs_approval else "",
        reason=quote(spec.requested_by or "unknown", spec.description),
        comments=tuple(quote(name, comment) for name, comment in comments if comment),
        output=quote("the command", output, limit) if output else None,
        exit_code=command.exit_code if command else None,
    )


def progress(request: ApprovalRequest, page: str | None) -> RequestAnswer:
    """Return the answer about a request for an agent that already knows what it proposed.

    The text of the reason is left out. So is the plan until the execution starts; from then on, the
    answer has its summary, undo, steps, checks and sections, but no changed fields.
    """
    answer = details(request, page, brief=True)
    plan = None
    if answer.plan is not None and request.progress is not None:
        without_changes = {"changes": (), "more_changes": None}
        plan = PlanAnswer(
            summary=answer.plan.summary,
            undo=answer.plan.undo,
            steps=tuple(step.model_copy(update=without_changes) for step in answer.plan.steps),
            checks=answer.plan.checks,
            sections=answer.plan.sections,
        )
    reason = Quote(written_by=answer.reason.written_by)
    return answer.model_copy(update={"plan": plan, "reason": reason})


def with_logs(answer: RequestAnswer, logs: Sequence[JobLog]) -> RequestAnswer:
    """Add the logs of a request's Jobs, which were read as the agent, or a note why not."""
    output = answer.output
    if texts := [ending(log.text, MAX_TEXT) for log in logs if log.text]:
        whole = "\n".join([output.text, *texts] if output else texts)
        output = Quote(written_by="the command", text=whole)
    missing = "\n".join(ENGLISH.word(log.why_missing) for log in logs if log.why_missing)
    return answer.model_copy(update={"output": output, "note": missing})


def failure_message(request: ApprovalRequest) -> str:
    """Describe a failure or a denial in the terms of the tools. Empty for any other request."""
    if request.phase is not Phase.FAILED or request.progress is None:
        return denial_message(request)
    undo = f"\nTo undo it: undo_request with name {request.key}" if advised_undo(request) else ""
    return result_text(request) + undo


def _helped(request: ApprovalRequest) -> HelpedAnswer | None:
    if (helped := request.status.helped) is not None:
        offer = ""
        if helped.answer == "No" and advised_undo(request):
            offer = " To undo it, call undo_request."
        if helped.answer == "Yes" and not helped.is_proven:
            offer = " No harm was seen, but nothing shows an improvement."
        return HelpedAnswer(answer=helped.answer, message=helped.message + offer)
    if not request.awaits_check:
        return None
    return HelpedAnswer(
        answer="Pending",
        message="Countersign checks in a few minutes whether the change helped. If you need that, "
        "call wait_for_request with until=helped.",
    )


def in_git(request: ApprovalRequest, origins: tuple[Origin, ...]) -> tuple[InGit, ...]:
    """Each origin with the changes of its target, in the order of the steps."""
    steps = request.status.plan.steps if request.status.plan else ()

    def changes(target: str) -> tuple[Change, ...]:
        found = [*step.in_full for step in steps if step.described == target]
        return tuple(map(_short, found[:_MAX_CHANGES]))

    return tuple(InGit(origin=each, changes=changes(each.target)) for each in origins)


def _summary(request: ApprovalRequest) -> dict[str, Any]:
    status = request.status
    understood = " ".join(filter(None, (status.operation, request.targets)))
    message = message_of(request)
    if message == status.message and (blocks := block_sentences(request)):
        lacks_approvals = ("Waiting for approval.",) if status.missing_signatures else ()
        message = "\n".join((*lacks_approvals, *blocks))
    outcome, brief = outcome_of(request), summary_of(request)
    if request.phase is Phase.SUCCEEDED and outcome.change not in _IN_PLACE:
        message = result_text(request)  # The status message describes the time of the success.
    has_note = aftermath_of(request) is not None or is_finished_dry_run(request)
    return {
        "name": request.key,
        "cluster": cluster_name(),
        "phase": request.phase,
        "finished": request.phase.terminal,
        "health": outcome.health,
        "change_state": outcome.change,
        "outcome": label_of(request) if has_note else "",
        "state": brief.state if brief.state != request.phase else "",
        "action": brief.title if status.plan is not None else understood,
        "message": failure_message(request) or message,
        "requested_by": request.spec.requested_by or "",
        "created_at": request.metadata.creation_timestamp,
    }


def _plan(plan: Plan, view: RequestView, *, brief: bool) -> PlanAnswer:
    changes = [*step.in_full for step in plan.steps]
    steps, per_step = view.reported_steps, _MAX_STEP_CHANGES
    if brief and steps:
        changes, per_step = [], max(per_step, _MAX_CHANGES // len(steps))
    warnings = view.plan_warnings if brief else view.warnings
    objects = view.net_change.objects
    net = [
        f"{target}: {line.with_mark}"
        for changed in objects
        for target in (changed.target, *changed.also)
        for line in changed.lines
    ]
    return PlanAnswer(
        summary=plan.summary,
        net_change=tuple(filter(None, (*net, view.net_change.more, *view.net_change.routine))),
        effect=" ".join(filter(None, (view.effect, view.rollback, view.checked))),
        undo=view.undo,
        state=view.states,
        changes=tuple(map(_short, changes[:_MAX_CHANGES])),
        more_changes=len(changes) - _MAX_CHANGES if len(changes) > _MAX_CHANGES else None,
        affected=tuple(each.described for each in view.impact),
        warnings=warnings,
        marks=view.marks,
        unknown=view.unknown,
        risk_reasons=view.risk_reasons,
        steps=tuple(_step(step, plan.steps[step.number - 1], per_step) for step in steps),
        checks=view.checks,
        sections={each.title: each.lines for each in view.sections},
    )


def _step(step: StepView, planned: PlanStep, limit: int) -> StepAnswer:
    status, changes = step.status, planned.in_full
    return StepAnswer(
        number=step.number,
        title=step.title,
        target=step.target,
        changes=tuple(map(_short, changes[:limit])),
        more_changes=len(changes[limit:]) or None,
        has_rollback=step.has_rollback,
        state=status.state if status else None,
        status=status.label if status else "",
        errors=status.errors if status else (),
    )


def _short(change: Change) -> Change:
    values = {"before": change.before, "after": change.after}
    return change.model_copy(
        update={name: value and clip(value, _MAX_VALUE) for name, value in values.items()}
    )


def _approval(request: ApprovalRequest, page: str | None) -> str:
    approvers = request.status.approvers
    who = " or ".join(approvers.described) if approvers is not None else ""
    where = page or APPROVE.command_for(request, for_anyone=True)
    return f"{who or 'Another user'} can approve or deny it: {where}"
