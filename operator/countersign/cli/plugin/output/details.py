"""Formats a request in full."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import BlastRadius
from countersign.api.incident import Incident, IncidentPhase
from countersign.api.phase import MOVING, Phase
from countersign.api.playbook import Playbook, PlaybookState
from countersign.api.status import TimelineEvent
from countersign.cli.plugin.output.lines import (
    Line,
    Span,
    field,
    indented,
    line,
    phase,
    risk,
    sentences,
)
from countersign.cli.plugin.output.plans import headline, plan_lines, step_progress
from countersign.client.api import command_name, connection_options
from countersign.client.playbooks import Links, links_of
from countersign.client.times import age, timestamp
from countersign.client.waiting import message_of
from countersign.i18n.language import ENGLISH
from countersign.incidents.trust import playbook_trust
from countersign.parsing.render import action_text, manifest_text
from countersign.policy.requirement import rounded
from countersign.view.approvals import approvals, missing
from countersign.view.helped import offers_undo
from countersign.view.model import ApprovalView
from countersign.view.origin import Origin
from countersign.view.request import OldValues, view_of
from countersign.view.steps import overview, step_views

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


def details(
    request: ApprovalRequest,
    now: datetime,
    links: Links | None = None,
    objection: str | None = None,
    known: str | None = None,
    old_values: OldValues | None = None,
    origins: Sequence[Origin] = (),
) -> Iterator[Line]:
    """Everything about a request.

    ``links`` are its incident and playbook, if already read. ``objection`` says why the user cannot
    approve it, and ``known`` what approvers should know before they decide.
    """
    yield from summary(request, now, links, old_values, origins)
    yield from notice(known)
    yield from signatures(request)
    yield from _outcome(request)
    if links is not None and links.draft is not None:
        yield draft_line(links.draft)
    yield from timeline(request.status.timeline)
    yield from _conditions(request)
    yield from _next_commands(request, objection)


def summary(
    request: ApprovalRequest,
    now: datetime,
    links: Links | None = None,
    old_values: OldValues | None = None,
    origins: Sequence[Origin] = (),
) -> Iterator[Line]:
    """What is requested and planned: what approvers read before they decide."""
    spec, status = request.spec, request.status
    view = view_of(request, old_values=old_values, origins=origins)
    yield line((request.key, "bold"), "  ", phase(request))
    if status.message or request.phase is Phase.PENDING:
        yield sentences(message_of(request))
    yield line()
    yield from headline(view)
    yield from _action(request)
    if view.reason:
        yield from field("Reason", view.reason)
    for state in view.states:
        yield from field("When planned", state)
    for label, text in link_fields(links or links_of(request), now):
        yield from field(label, text)
    yield from _requester(request, now)
    yield from field("Runs as", f"service account {spec.service_account_name}")
    if view.risk is not None:
        (level, colour), reasons = risk(request), view.risk_reasons
        yield from field("Risk", (f"{level}: {'; '.join(reasons)}" if reasons else level, colour))
    if spec.not_before is not None:
        yield from field("Not before", timestamp(spec.not_before))
    if status.expires_at is not None:
        yield from field("Expires", timestamp(status.expires_at))
    if spec.dry_run:
        yield from field("Dry run", "planned only; never executed")
    if spec.blast_radius is not None and (expected := _expected(spec.blast_radius)):
        yield from field("Claimed", expected)
    yield from plan_lines(request, view, now)


def _expected(claim: BlastRadius) -> str:
    """What the requester claims about the impact, without the values that are only defaults."""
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
    """What approvers should know before they decide, for example that the plan is out of date."""
    if text is not None:
        yield line()
        yield sentences((text, "bold yellow"))


def _requester(request: ApprovalRequest, now: datetime) -> Iterator[Line]:
    """Who proposes it, the pages that they name, and who has cancelled it."""
    spec, ago = request.spec, age(request.metadata.creation_timestamp, now)
    sure = "" if spec.confidence is None else f", confidence {spec.confidence:.0%}"
    yield from field("Requested by", f"{spec.requested_by or 'unknown'}, {ago} ago{sure}")
    if spec.links:
        yield from field("Links", "\n".join(f"{each.name}: {each.url}" for each in spec.links))
    if spec.cancelled:
        yield line(spec.cancellation, hang=2)


def link_fields(links: Links, now: datetime) -> list[tuple[str, Span]]:
    """Labels and texts for the incident and the playbook of a request."""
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


def _action(request: ApprovalRequest) -> Iterator[Line]:
    if action := action_text(request):
        yield from field("Action", action)
    if manifest := manifest_text(request):
        yield from field("Manifest", manifest)


# --- Signatures and results -----------------------------------------------------------------------


def signatures(request: ApprovalRequest) -> Iterator[Line]:
    """All signatures, and why some do not count."""
    if not request.spec.signatures:
        return
    yield line()
    signed = f" ({request.status.signed})" if request.status.signed else ""
    yield line((f"Signatures{signed}", "bold"))
    yield from map(_signature, approvals(request, ENGLISH))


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


def _outcome(request: ApprovalRequest) -> Iterator[Line]:
    """What an execution has done, with a heading if the message at the top does not say it all."""
    steps = overview(request, tuple(step_views(request)))
    lines = [text for step in steps for text in step_progress(step)]
    lines += _result(request)
    if lines:
        yield line()
        yield line(("Progress" if request.phase in MOVING else "Outcome", "bold"))
        yield from lines


def _result(request: ApprovalRequest) -> Iterator[Line]:
    result = request.status.result
    if result is None:
        return
    if result.message != request.status.message:
        yield indented("  ", result.message)
    for text in (result.output or "").splitlines():
        yield line("  | ", text)
    if offers_undo(request):
        command = f"kubectl countersign undo {command_name(request)}"
        yield sentences("  To undo it: ", (command, "cyan"))


def draft_line(playbook: Playbook) -> Line:
    """What a repair has become, and how to approve that."""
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


def _next_commands(request: ApprovalRequest, objection: str | None) -> Iterator[Line]:
    """Commands for a request that has not ended."""
    name = command_name(request)
    if request.phase in MOVING and not request.spec.cancelled:
        yield line()
        yield sentences("To stop it: ", (f"kubectl countersign cancel {name}", "cyan"))
        if request.can_roll_back:
            yield sentences("To also roll it back, add ", ("--roll-back", "cyan"), ".")
    if request.phase is not Phase.PENDING or request.spec.dry_run or not request.current_plan:
        return
    yield line()
    if needs := [ENGLISH.word(each) for each in missing(request, ENGLISH)]:
        yield sentences(" ".join(needs))
        if objection is None:  # Policies can require a comment.
            command = f"kubectl countersign approve {name} -m COMMENT"
            yield sentences("To approve it: ", (command, "cyan"))
        else:
            yield sentences(f"You cannot approve it: {objection}.")
    yield sentences("To see what it still needs: ", (f"kubectl countersign explain {name}", "cyan"))
