"""The table for auditors, one row per request: ``history -o csv``, and the web UI's export.

Its texts were written by others, and a spreadsheet evaluates any text that begins like a formula.
OWASP's ASVS (1.2.10) requires an apostrophe before such a text.
"""

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from countersign.api.outcome import ChangeState
from countersign.api.phase import Phase
from countersign.api.review import ReviewState
from countersign.api.status import ApprovalMode
from countersign.api.upgrade import signers_of
from countersign.client.namespaces import read_index
from countersign.client.permitted import PermittedReader
from countersign.cluster.interface import ObjectPath
from countersign.cluster.leader_election import LEASE
from countersign.cluster.objects import listed, part
from countersign.evidence.changes.change_state import step_state_of
from countersign.evidence.results.outcome import outcome_of
from countersign.i18n.language import ENGLISH
from countersign.incidents.status import incident_name
from countersign.operations.objects.secrets import without_secrets
from countersign.parsing.render import action_text, manifest_text, render
from countersign.schema.models import format_seconds
from countersign.schema.object_key import ObjectKey
from countersign.schema.resources import DEFAULT_NAMESPACE, INDEX_CLUSTER_KEY, NAMESPACE_VARIABLE
from countersign.text.untrusted import clip_words, escape
from countersign.view.changes.net import object_lines
from countersign.view.result.build import facts_of
from countersign.view.result.table import table_of
from countersign.view.sections import sections_of
from countersign.view.state import label_of, revert_of
from countersign.view.steps import reported_steps, state_label, step_line
from countersign.view.summary import summary_of
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.client.api import Client
lazy from countersign.operations.model.plan_step import PlanStep
lazy from countersign.view.model import ReportedStep

COLUMNS = (
    "Proposed at",
    "Namespace",
    "Name",
    "Requested by",
    "Change",
    "Target",
    "Risk",
    "Signed by",
    "Signed at",
    "Approval",
    "Began at",
    "Ended at",
    "Outcome",
    "Why not",
    "Taken back by",
    "Reason",
    "Comments",
    "UID",
    "Digest",
    "Command",
    "Policies",
    "Required approvals",
    "Steps",
    "Still applied",
    "Safeguards",
    "Cluster",
    "Incident",
    "Links",
    "Old values",
    "New values",
    "Net change",
    "Cancellation",
    "Health",
    "Change state",
    "Reviewed by",
    "Reviewed at",
    "Review",
    "Review comment",
    "Health at the end",
    "Counts at the end",
    "State",
    "Author",
)
_FORMULA = re.compile(r'(^|;)(?=[\s"]*[=+\-@＝＋－＠])')
"""The beginning of a formula.

Where cells end with semicolons, one can begin after each of them, and quotes there are removed.
"""
_CELL_LIMIT = 30_000
"""A cell in Excel holds 32,767 characters."""
_UNKNOWN = "unknown"
_CLUSTER_NAME = "COUNTERSIGN_CLUSTER_NAME"


async def cluster_name(client: Client) -> str:
    """The name in the operator's index, the environment or its Deployment; empty if unknown.

    The index is first, because a variable stays in a shell when its context changes. The name of a
    context is not a substitute, because users choose their own. Raises ``ApiError``.
    """
    if name := (await read_index(client)).get(INDEX_CLUSTER_KEY, ""):
        return name
    if name := os.environ.get(_CLUSTER_NAME, "").strip():
        return name
    namespace = os.environ.get(NAMESPACE_VARIABLE) or DEFAULT_NAMESPACE
    path = ObjectPath("apps/v1", "deployments", namespace, LEASE)
    pod = part(await PermittedReader(client).get(path), "spec", "template", "spec")
    variables = (*listed(one, "env") for one in listed(pod, "containers"))
    return str({each["name"]: each.get("value") for each in variables}.get(_CLUSTER_NAME) or "")


def row(request: ApprovalRequest, cluster: str = "") -> list[str]:
    """The cells of a request, in the order of ``COLUMNS``. Times are in UTC."""
    spec, status, times = request.spec, request.status, _signing_times(request)
    outcome, summary = outcome_of(request), summary_of(request)
    cells = (
        format_seconds(request.metadata.creation_timestamp),
        request.metadata.namespace,
        request.metadata.name,
        spec.requested_by,
        summary.title if status.plan or manifest_text(request) else action_text(request),
        request.targets,
        status.risk_level,
        ", ".join(_signatures(request)),
        ", ".join(_time(times.get(each.signer)) for each in spec.signatures),
        _approval(request),
        *_execution(request),
        " ".join(spec.description.split()),
        "; ".join(f"{each.signer}: {each.comment}" for each in spec.signatures if each.comment),
        request.metadata.uid,
        status.plan.digest if status.plan else None,
        _command(request),
        ", ".join(each.name for each in status.policies),
        None if status.required_signatures is None else str(status.required_signatures),
        *_steps(request),
        cluster,
        incident_name(request, action_text(request)) or spec.incident,
        " ".join(f"{each.name}={without_secrets(each.url)}" for each in spec.links),
        *map(_cell, _changes(status.plan.steps if status.plan else ())),
        _cancellation(request),
        outcome.health,
        outcome.change,
        *_review(request),
        *_at_the_end(request),
        summary.state,
        spec.author,
    )
    return [_FORMULA.sub(r"\1'", escape(each or "")) for each in cells]


def _execution(request: ApprovalRequest) -> tuple[str | None, ...]:
    """Return five cells: start, end, outcome, why it did not succeed, and what undid it."""
    status = request.status
    return (
        format_seconds(status.attempts[0].started_at) if status.attempts else None,
        _time(request.ended_at) if request.phase.terminal else None,
        label_of(request),
        None if request.phase is Phase.SUCCEEDED else _why_not(request),
        ", ".join(request.undone_by) or revert_of(request) or request.later_request,
    )


def _review(request: ApprovalRequest) -> tuple[str | None, ...]:
    """Return four cells: the reviewer, the time, the verdict or else the state, and the comment."""
    status, review = request.status.review, request.review
    if status is None:
        return (None,) * 4
    if review is None:
        is_overdue = status.overdue and status.state is ReviewState.OPEN
        return None, None, "Overdue" if is_overdue else status.state, None
    return review.reviewer, _time(status.closed_at), status.state, review.comment


def _at_the_end(request: ApprovalRequest) -> tuple[str | None, str | None]:
    """Return two cells: the health at the time "Ended at", and the table that shows it."""
    facts = facts_of(request, ENGLISH)
    if (ended := facts and facts.at_the_end) is None:
        return None, None
    return ended.outcome.health, _cell(row.in_one_line("at the end") for row in table_of(ended))


def _cancellation(request: ApprovalRequest) -> str:
    """Who canceled or kept a request, and what keeping it has cut short."""
    if request.finished_early_by and request.progress:
        return " ".join(filter(None, (request.progress.observation, request.spec.cancel_comment)))
    return request.cancellation


def _why_not(request: ApprovalRequest) -> str | None:
    """Return why a request did not succeed, for the audit export.

    This is the status message, or only its cause if the message describes changes as still in
    place, which may no longer be true.
    """
    status = request.status
    note = status.result.note if status.result else None
    if status.result and status.result.change and note and note.cause:
        return note.cause  # The columns Health and Change state have the rest of its result.
    if not (request.undone_by or request.changed_steps):
        return status.message
    if note is None:
        return f"When it ended: {status.message}"
    return note.cause or note.state


def _command(request: ApprovalRequest) -> str:
    """The command of each planned step: what was understood, not what the requester typed."""
    if (plan := request.status.plan) is None:
        return ""
    commands = [render(each.operation) for each in plan.steps]
    return "; ".join(commands if plan.is_ordered else dict.fromkeys(commands))


def _changes(steps: Sequence[PlanStep]) -> tuple[list[str], list[str], list[str]]:
    """The values before and after each step, and the net change of each object."""
    before, after, by_object = [], [], dict[ObjectKey, list["PlanStep"]]()
    for step in (step for step in steps if step.in_full):
        before.append(f"{step.described} {_values((c.field, c.before) for c in step.in_full)}")
        after.append(f"{step.described} {_values((c.field, c.after) for c in step.in_full)}")
        by_object.setdefault(step.key, []).append(step)
    net = [
        f"{name}: {', '.join(without_secrets(n.text) for n in object_lines(own, ENGLISH, {}))}"
        for name, own in by_object.items()
    ]
    return before, after, net


def _values(fields: Iterable[tuple[str, str | None]]) -> str:
    return ", ".join(
        f"{path}: {'(not set)' if value is None else without_secrets(value)}"
        for path, value in fields
    )


def _cell(texts: Iterable[str]) -> str:
    text = "; ".join(texts)
    return text if len(escape(text)) <= _CELL_LIMIT else clip_words(text, _CELL_LIMIT)


def _for_audit(step: ReportedStep, request: ApprovalRequest) -> ReportedStep:
    """Label a step with the last known state of its change.

    An export is read long afterward, so it says "applied", and never "still applied".
    """
    if (status := step.status) is None or status.applied is False:
        return step
    state = step_state_of(request, request.steps[step.number - 1])
    if state is ChangeState.OVERWRITTEN:
        how = "reverted" if revert_of(request) else "overwritten"
        status = replace(status, label=f"{status.state}, {how}", applied=False)
    elif state is ChangeState.UNKNOWN and status.applied:
        status = replace(status, label=f"{status.state}, unknown whether applied", applied=None)
    elif state is ChangeState.APPLIED and request.phase is Phase.FAILED:
        has_ended = status.state in ("Succeeded", "Failed", "RollbackFailed")
        label = f"{state_label(status.state)}, applied" if has_ended else status.label
        status = replace(status, label=label)
    return replace(step, status=status)


def _steps(request: ApprovalRequest) -> tuple[str, str, str]:
    """Return three cells: each step's status, the steps still applied, and the view's sections."""
    steps = [_for_audit(step, request) for step in reported_steps(request)]
    applied = (
        f"Step {each.number}{' (unknown)' if each.status.applied is None else ''}"
        for each in steps
        if each.status is not None and each.status.applied is not False
    )
    sections = sections_of(request, ENGLISH) if steps else ()
    return (
        "; ".join(map(step_line, steps)),
        ", ".join(applied),
        " ".join(f"{each.title}: {' '.join(each.lines)}" for each in sections),
    )


def _time(moment: datetime | None) -> str:
    return format_seconds(moment) if moment else _UNKNOWN


def _signatures(request: ApprovalRequest) -> Iterator[str]:
    """Yield each signer, with a note if the entry is a denial, did not count, or was relayed."""
    approval = request.status.approval
    for each in request.spec.signatures:
        notes = []
        if each.decision == "Deny":
            notes.append("denied")
        elif approval is not None and each.signer not in approval.signers:
            notes.append("not counted")
        if each.recorded_by:
            notes.append(f"recorded by {each.recorded_by}")
        yield f"{each.signer} ({', '.join(notes)})" if notes else each.signer


def _approval(request: ApprovalRequest) -> str:
    approval = request.status.approval
    if approval is None:
        return ""
    words = {
        ApprovalMode.SIGNATURES: "signatures",
        ApprovalMode.AUTOMATIC: "automatic",
        ApprovalMode.BREAK_GLASS: "break-glass",
    }
    why = f": {approval.reason}" if approval.reason else ""
    alone = " by the requester alone" if approval.own_request else ""
    return f"{words[approval.mode]}{alone}{why}"


def _signing_times(request: ApprovalRequest) -> dict[str, datetime | None]:
    """When the operator has counted each signature.

    Signatures have no time of their own, but the timeline names the signers whenever one is added.
    It keeps the latest events only: a signature counted before them has the time None.

    Operators up to 0.2.0, whose events have no ``signers``, recorded no event for a signature
    beyond the required number. Such a signature first appears in a later event, for example when a
    freeze ends, so its time is None too.
    """
    required = request.status.required_signatures or 1
    counted: dict[str, datetime | None] = {}
    is_complete = False
    for event in request.status.timeline:
        signers = signers_of(event, request.spec.signatures)
        if event.type in ("propose", "plan"):  # A new plan has no signatures.
            counted, is_complete = {}, True
        elif event.type == "sign":
            new = event.time if is_complete else None
            counted = {each: counted.get(each, new) for each in signers}
            is_complete = event.signers is not None or len(counted) < required
        elif event.type == "decide" and request.phase is Phase.DENIED:
            counted |= dict.fromkeys(signers, event.time)
    return counted
