"""Formats a request for ``show``, for the prompt of ``approve``, and after ``propose``."""

import shlex
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import dropwhile

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import BlastRadius
from countersign.api.conditions import ConditionType
from countersign.api.incident import Incident, IncidentPhase
from countersign.api.phase import Phase
from countersign.api.playbook import Playbook, PlaybookState
from countersign.api.status import TimelineEvent
from countersign.cli.plugin.output.headline import headline_lines, offer_lines
from countersign.cli.plugin.output.lines import Line, Span, field, line, phase, risk, sentences
from countersign.cli.plugin.output.plans import net_lines, plan_lines, setback_lines, warning_count
from countersign.cli.plugin.output.result import detail_lines, result_lines
from countersign.client.api import command_on
from countersign.client.playbooks import Links, links_of
from countersign.client.targets.job_logs import JobLog
from countersign.client.times import age, timestamp
from countersign.client.waiting import is_unseen, message_of, state_of
from countersign.i18n.language import ENGLISH
from countersign.operations.model.roles import EXECUTOR
from countersign.parsing.render import action_text, manifest_text
from countersign.schema.resources import SIGNATURES_MISSING
from countersign.text.suggestions import connection_options, in_cluster, suggested
from countersign.text.untrusted import clip
from countersign.view.approvals import approvals, has_approved, missing
from countersign.view.blocks import block_sentences, message_repeats_blocks
from countersign.view.headline import headline, is_only_planned
from countersign.view.model import ApprovalView, RequestView
from countersign.view.offers import ANYONE, APPROVE, Permissions, offers
from countersign.view.origin import Origin
from countersign.view.outcome import outcome_sentence
from countersign.view.request import OldValues, view_of
from countersign.view.result.build import result_of
from countersign.view.review import decision_sentence, review_sentence
lazy from countersign.incidents.trust import playbook_trust
lazy from countersign.policy.requirement import rounded

_REASON_LIMIT = 260
"""Four lines. A longer reason would push the change away from the prompt."""
_SYMBOLS = {"success": ("✓", "green"), "warning": ("!", "yellow"), "error": ("✗", "red")}
_CONDITIONS = {"True": "green", "False": "red", "Unknown": "yellow"}
_PLAYBOOKS = {
    PlaybookState.APPROVED: "green",
    PlaybookState.DRAFT: "yellow",
    PlaybookState.RETIRED: "red",
}
_INCIDENTS = {
    IncidentPhase.OPEN: "yellow",
    IncidentPhase.RESOLVED: "green",
    IncidentPhase.CLOSED: "magenta",
}


def details(  # noqa: PLR0913 - what was read with the user's permissions
    request: ApprovalRequest,
    now: datetime,
    links: Links | None = None,
    objection: str | None = None,
    known: str | None = None,
    old_values: OldValues | None = None,
    origins: Sequence[Origin] = (),
    *,
    logs: Sequence[JobLog] = (),
    may: Permissions = ANYONE,
    wide: bool = True,
) -> Iterator[Line]:
    """Yield the lines of ``show``: a request and its next actions; with ``wide``, its record.

    ``links`` are its incident and playbook, if already read. ``objection`` is why the user cannot
    approve it, and ``known`` what approvers should know before they decide.
    """
    view = view_of(request, old_values=old_values, origins=origins, now=now)
    yield from _top(request, view, now)
    yield from warning_count(view) if is_only_planned(request) and view.shown_steps else ()
    yield line()
    yield from _asked(request, view.reason, now)
    yield from _facts(request, view, now, links, wide=wide)
    yield from notice(known)
    yield from signatures(request)
    yield from _review(request)
    yield from output_lines(request, logs)
    if links is not None and links.draft is not None:
        yield draft_line(links.draft)
    if wide:
        yield from timeline(request.status.timeline)
        yield from _conditions(request)
    needs = needed_approvals(request)
    if needs and objection is not None:
        if has_approved(request, may.user):
            # Until the operator has counted it, the status lists that very approval as missing.
            needs = [*(() if is_unseen(request) else needs), sentences("You have approved it.")]
        else:
            needs.append(sentences(f"You cannot approve it: {objection}."))
        may = replace(may, approve=False)
    if request.phase is Phase.PENDING and APPROVE not in offers(request, may):
        command = command_on(request, "explain")
        needs.append(sentences("To see what it still needs: ", (command, "cyan")))
    yield from _paragraph((*needs, *offer_lines(request, may)))


def brief(
    request: ApprovalRequest,
    now: datetime,
    old_values: OldValues | None = None,
    logs: Sequence[JobLog] = (),
) -> Iterator[Line]:
    """Yield the lines after ``propose``: the plan, the result, and who has to approve."""
    view = view_of(request, old_values=old_values, now=now)
    yield from _top(request, view, now)
    yield from _risk(request, view, "  Risk") if view.shows_risk else ()
    yield from plan_lines(view)
    yield from output_lines(request, logs)
    if needs := needed_approvals(request):
        command = suggested(f"show {request.key}", for_anyone=True)
        yield from _paragraph(
            (*needs, sentences("Approvers can view it with: ", (command, "cyan")))
        )
    elif request.phase is not Phase.PENDING:
        yield from _paragraph(offer_lines(request, Permissions(request.spec.requested_by)))


def confirmation(
    request: ApprovalRequest, now: datetime, old_values: OldValues, known: str | None
) -> Iterator[Line]:
    """Yield the lines that precede the question whether to approve or deny.

    The change and its reason are last, so that they stay in view.
    """
    view = view_of(request, old_values=old_values, now=now)
    reason = clip(view.reason, _REASON_LIMIT)
    whole = field("Reason", view.reason) if len(view.reason) > _REASON_LIMIT else ()
    if above := [*whole, *_facts(request, view, now, None, wide=False), *signatures(request)]:
        yield from (*dropwhile(lambda blank: not blank.plain, above), line())
    yield from _top(request, view, now)
    yield from warning_count(view)
    yield from _asked(request, reason, now)
    yield from notice(known)


def _paragraph(lines: Iterable[Line]) -> list[Line]:
    own = list(lines)
    return own and [line(), *own]


def _top(request: ApprovalRequest, view: RequestView, now: datetime) -> Iterator[Line]:
    """Yield the first lines about a request: its name, state and title, and what it changes.

    They also include what blocks it, its result or headline, and any message that adds to these.
    """
    level, color = risk(request) if is_only_planned(request) else ("", "")
    result = result_of(request)
    risk_level = (level and f"  {level} risk", color)
    yield line((request.key, "bold"), in_cluster(), "  ", phase(request), risk_level, hang=2)
    if view.steps:
        yield line((view.title, "bold"), hang=2)
    yield from setback_lines(view)
    yield from (sentences((text, "yellow")) for text in block_sentences(request))
    if is_only_planned(request):
        yield from net_lines(view.net_change)
    if result is None:
        yield from headline_lines(request, headline(request, view))
    else:
        yield from (line(), *result_lines(result, now), *detail_lines(result), line())
    if not is_only_planned(request):
        if view.net_change.objects:
            yield line("Planned changes:")
        yield from net_lines(view.net_change)
    elif request.status.plan and request.current_plan is None and not request.phase.terminal:
        yield line(("This plan is stale: a new one is being made.", "red"))
    elif is_unseen(request) or not (
        message_repeats_blocks(request) or _only_lacks_approvals(request)
    ):
        # If nothing would change, the message has advice where it otherwise repeats the plan.
        has_changes = request.current_plan is not None and request.current_plan.changes_anything
        yield sentences(state_of(request) if has_changes else message_of(request))


def _only_lacks_approvals(request: ApprovalRequest) -> bool:
    """Whether the message only repeats the first plan and the approvals that are missing."""
    plan, approved = request.current_plan, request.status.condition(ConditionType.APPROVED)
    if (
        plan is None
        or approved is None
        or plan.revision > 1
        or not request.status.missing_signatures
    ):
        return False
    is_ordinary = plan.changes_anything and not request.spec.signatures
    return is_ordinary and approved.reason == SIGNATURES_MISSING


def _risk(request: ApprovalRequest, view: RequestView, label: str) -> Iterator[Line]:
    (level, colour), reasons = risk(request), view.risk_reasons
    yield from field(label, (f"{level}: {'; '.join(reasons)}" if reasons else level, colour))


def _facts(
    request: ApprovalRequest, view: RequestView, now: datetime, links: Links | None, *, wide: bool
) -> Iterator[Line]:
    """Yield a request's links, incident, playbook and unusual terms, and then its plan.

    The action is included if there is no plan. With ``wide``, so are the outcome, the targets'
    states, the usual terms and the plan's digest.
    """
    spec, plan = request.spec, request.status.plan
    if wide or plan is None:
        yield from _action(request, view)
    if wide:
        if outcome := outcome_sentence(request):
            yield from field("Outcome", outcome)
        for state in view.states:
            yield from field("When planned", state)
    for label, text in link_fields(links or links_of(request), now):
        yield from field(label, text)
    if spec.links:
        yield from field("Links", "\n".join(f"{link.name}: {link.url}" for link in spec.links))
    yield from _terms(request, view, wide=wide)
    if wide and plan is not None:
        yield line()
        yield line((f"Plan {plan.revision}", "bold"), f", made {age(plan.planned_at, now)} ago")
        yield line("  ", (plan.digest, "dim"))
    yield from plan_lines(view, wide=wide)


def _terms(request: ApprovalRequest, view: RequestView, *, wide: bool) -> Iterator[Line]:
    """Yield a request's service account, risk, start time and claimed impact, if unusual.

    With ``wide``, the account and the risk are always included, and so is the expiry.
    """
    spec, expires_at = request.spec, request.status.expires_at
    has_other_account = spec.service_account_name != EXECUTOR
    if wide or has_other_account:
        yield from field("Runs as", f"service account {spec.service_account_name}")
    if view.shows_risk or (wide and view.risk is not None):
        yield from _risk(request, view, "Risk")
    if spec.not_before is not None:
        yield from field("Not before", timestamp(spec.not_before))
    if wide and expires_at is not None:
        yield from field("Expires", timestamp(expires_at))
    if spec.blast_radius is not None and (expected := _expected(spec.blast_radius)):
        yield from field("Claimed", expected)


def _expected(claim: BlastRadius) -> str:
    """Describe the impact that the requester claims, leaving out values that are only defaults."""
    blank = BlastRadius()
    parts = (
        f"{claim.affected_pods} pods" if claim.affected_pods else "",
        *claim.related_services,
        f"downtime {claim.estimated_downtime}"
        if claim.estimated_downtime != blank.estimated_downtime
        else "",
        f"data impact {claim.data_impact}" if claim.data_impact != blank.data_impact else "",
    )
    return ", ".join(filter(None, parts))


def notice(text: str | None) -> Iterator[Line]:
    """Yield a highlighted note for approvers, for example that the plan is out of date."""
    if text is not None:
        yield line()
        yield sentences((text, "bold yellow"))


def _asked(request: ApprovalRequest, reason: str, now: datetime) -> Iterator[Line]:
    """Yield a request's reason, its requester with age and confidence, and any cancellation."""
    yield from field("Reason", reason or ("none given", "dim"))
    spec, ago = request.spec, age(request.metadata.creation_timestamp, now)
    sure = "" if spec.confidence is None else f", confidence {spec.confidence:.0%}"
    yield from field("Requested by", f"{spec.requested_by or 'unknown'}, {ago} ago{sure}")
    if spec.author is not None:
        yield from field("Author", f"{spec.author}, who cannot approve it")
    if spec.cancelled:
        yield line(request.cancellation, hang=2)


def link_fields(links: Links, now: datetime) -> list[tuple[str, Span]]:
    """Return a label and a text for the request's incident and its playbook, if it has them."""
    found = []
    if links.incident_name is not None:
        found.append(("Incident", _incident(links.incident_name, links.incident)))
    if links.playbook_name:
        found.append(("Playbook", _playbook(links.playbook_name, links.playbook, now)))
    return found


def _incident(name: str, incident: Incident | str | None) -> Span:
    if not isinstance(incident, Incident):
        return (f"{name} ({incident})", "yellow") if incident else (name, "")
    summary = f": {incident.spec.summary}" if incident.spec.summary else ""
    return f"{incident.metadata.name} ({incident.phase}{summary})", _INCIDENTS[incident.phase]


def _playbook(name: str, playbook: Playbook | str | None, now: datetime) -> Span:
    if not isinstance(playbook, Playbook):
        return (f"{name} ({playbook})", "yellow") if playbook else (name, "")
    spec, status = playbook.spec, playbook.status
    record = "never used"
    if status.executions:
        record = f"{status.successes} of {status.executions} succeeded"
    used = f", last {age(status.last_used, now)} ago" if status.last_used else ""
    trust = rounded(playbook_trust(playbook, now))
    return f"{name} ({spec.state}, trust {trust}: {record}{used})", _PLAYBOOKS[spec.state]


def _action(request: ApprovalRequest, view: RequestView) -> Iterator[Line]:
    if view.shows_manifests:
        return
    if action := action_text(request):
        yield from field("Action", action)
    if manifest := manifest_text(request):
        yield from field("Manifest", manifest)


# --- Signatures and results -----------------------------------------------------------------------


def signatures(request: ApprovalRequest) -> Iterator[Line]:
    """Yield a heading and a line for each signature of a request; nothing if it has none."""
    if not request.spec.signatures:
        return
    yield line()
    signed = f" ({request.status.signed})" if request.status.signed else ""
    yield line((f"Signatures{signed}", "bold"))
    yield from map(_signature, approvals(request, ENGLISH))
    if alone := decision_sentence(request):
        yield line("  ", (alone, "bold red"), hang=2)


def _review(request: ApprovalRequest) -> Iterator[Line]:
    """Yield a heading, and the state of the review with its comment; nothing without a review."""
    if not (sentence := review_sentence(request)):
        return
    yield from (line(), line(("Review", "bold")), line("  ", sentence, hang=2))
    if request.review and request.review.comment:
        yield line("  | ", request.review.comment, hang=4)


def _signature(each: ApprovalView) -> Line:
    approves, ignored_because = each.approves, each.ignored
    symbol = ("✓", "green") if approves else ("✗", "red")
    groups = f" ({', '.join(each.groups)})" if each.groups else ""
    recorded = f", recorded by {each.recorded_by}" if each.recorded_by else ""
    comment = f": {each.comment}" if each.comment else ""
    return line(
        "  ",
        symbol if ignored_because is None else ("-", "dim"),
        " ",
        (each.actor.name, "bold"),
        f"{groups} {'approves' if approves else 'denies'}",
        (" in an emergency (break-glass)" if each.break_glass else "", "bold red"),
        f"{recorded}{comment}",
        (f" - does not count: {ignored_because}" if ignored_because else "", "yellow"),
        hang=4,
    )


def output_lines(request: ApprovalRequest, logs: Sequence[JobLog] = ()) -> Iterator[Line]:
    """What commands, tests and Jobs have printed."""
    if request.output:
        yield from _printed("Output", request.output)
    for log in logs:
        if log.why_missing is None:
            yield from _printed(f"Log of Job {log.job}", log.text)
        else:
            yield from (line(), line(ENGLISH.word(log.why_missing)))


def _printed(heading: str, output: str) -> Iterator[Line]:
    yield line()
    yield line((heading, "bold"))
    yield from (line("  | ", text) for text in output.splitlines())


def draft_line(playbook: Playbook) -> Line:
    """The line that reports a repair's Draft playbook, with the command that approves it."""
    metadata, approved = playbook.metadata, shlex.quote('{"spec":{"state":"Approved"}}')
    command = (
        f"kubectl patch playbook {metadata.name} -n {metadata.namespace}{connection_options.get()} "
        f"--type=merge -p {approved}"
    )
    return sentences(
        "This repair was saved as a Draft playbook. To let policies and the operator use it: ",
        (command, "cyan"),
    )


def timeline(events: Sequence[TimelineEvent]) -> Iterator[Line]:
    """The events of a request, with a heading."""
    if events:
        yield line()
        yield line(("Timeline", "bold"))
        yield from event_lines(events)


def event_lines(events: Sequence[TimelineEvent]) -> Iterator[Line]:
    for event in events:
        start = f"  {timestamp(event.time)}  "
        yield line(
            start,
            _SYMBOLS[event.status],
            f" {event.actor}: ",
            (event.title, "bold"),
            f": {event.description}" if event.description else "",
            hang=len(start) + 2,
        )


def _conditions(request: ApprovalRequest) -> Iterator[Line]:
    if not request.status.conditions:
        return
    yield line()
    yield line(("Conditions", "bold"))
    for each in request.status.conditions:
        yield line(
            f"  {each.type:<9} ", (f"{each.status:<8}", _CONDITIONS[each.status]), each.reason
        )


def needed_approvals(request: ApprovalRequest) -> list[Line]:
    """The approvals that are missing, in one line; empty if it waits for none."""
    is_waiting = request.current_plan is not None and not request.spec.dry_run
    text = " ".join(map(ENGLISH.word, missing(request, ENGLISH))) if is_waiting else ""
    return [sentences(text)] if text else []
