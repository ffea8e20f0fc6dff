"""Links requests to incidents, and computes the status of incidents."""

import re
from collections.abc import Iterable
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import (
    MAX_DISPOSITIONS,
    Anomaly,
    Disposition,
    Incident,
    IncidentOutcome,
    IncidentPhase,
    IncidentSpec,
    IncidentStatus,
)
from countersign.api.status import ApprovalMode
from countersign.incidents.anomalies import anomaly_key
from countersign.incidents.links import QUALIFIED_NAME, incident_reference, locate_incident
from countersign.stores.records import Disposition as DispositionKind
from countersign.stores.records import Execution, Frequency
from countersign.text.untrusted import one_line, visible

AUTOMATIC_REQUESTER = "auto_approve"
NO_INCIDENT = (
    "No incident is linked: spec.incident is not set, and the request mentions no INC-… ID."
)
MIN_SCORE = 4
"""Effectiveness (1 to 5) of a successful repair without a rating."""
APPROVED_FROM = 5
"""The effectiveness from which the playbook of a repair is approved."""
LOW_SCORE = 2
"""A rating up to this one withdraws the success of a repair."""
_NOTES_LIMIT = 4096
_NAME_LIMIT = 253
_NAME_IN_TEXT = re.compile(r"INC-[A-Z0-9-]+")
_OBJECT_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")


def incident_name(request: ApprovalRequest, action: str) -> str | None:
    """Return the name of the linked incident in lower case, or None.

    This is ``spec.incident``, or the first ``INC-…`` in the description, the action or the
    requester. An incident in another namespace is returned as ``NAMESPACE/NAME``.
    """
    spec, own = request.spec, request.metadata.namespace
    if spec.incident and QUALIFIED_NAME.fullmatch(spec.incident):
        namespace, name = locate_incident(spec.incident.lower(), own)
        is_valid = _OBJECT_NAME.fullmatch(namespace) and _OBJECT_NAME.fullmatch(name)
        return incident_reference(namespace, name, own) if is_valid else None
    named = one_line(spec.incident or "")
    if not named:
        for text in (f"{spec.description}\n{action}", spec.requested_by or ""):
            if found := _NAME_IN_TEXT.search(text):
                named = found[0].rstrip("-")
                break
    name = named.lower()
    return name if len(name) <= _NAME_LIMIT and _OBJECT_NAME.fullmatch(name) else None


def is_automatic(request: ApprovalRequest) -> bool:
    """Whether a policy approved the request, or ``auto_approve`` requested it."""
    approval = request.status.approval
    if approval is not None and approval.mode is ApprovalMode.AUTOMATIC:
        return True
    return (request.spec.requested_by or "").lower() == AUTOMATIC_REQUESTER


def disposition_of(request: ApprovalRequest) -> DispositionKind:
    return "auto_executed" if is_automatic(request) else "human_approved"


# --- The status of an incident --------------------------------------------------------------------


def opened(
    incident: Incident, frequency: Frequency, repairs: Iterable[Execution], now: datetime
) -> IncidentStatus:
    """Return the status of a new incident, with statistics about its anomaly.

    ``frequency`` includes this occurrence, and ``repairs`` are the earlier executions.
    """
    succeeded = [each.disposition for each in repairs if each.success]
    anomaly = Anomaly(
        key=anomaly_key(incident.spec),
        last_hour=frequency.last_hour,
        last_day=frequency.last_day,
        last_week=frequency.last_week,
        human_approved=succeeded.count("human_approved"),
        auto_executed=succeeded.count("auto_executed"),
        counted_at=now,
    )
    status = incident.status.model_copy(update={"phase": incident.phase, "anomaly": anomaly})
    return closed(incident.spec, status)


def closed(spec: IncidentSpec, status: IncidentStatus) -> IncidentStatus:
    """Return the status after ``spec.closed`` was set. Resolved incidents do not change."""
    if not spec.closed or status.phase not in (None, IncidentPhase.OPEN):
        return status
    return status.model_copy(update={"phase": IncidentPhase.CLOSED})


def resolved(
    incident: Incident, request: ApprovalRequest, action: str, now: datetime
) -> IncidentStatus:
    """Return the status after a request has repaired the incident.

    ``action`` becomes the learning notes, unless a user has written some.
    """
    status = incident.status
    held = status.outcome if status.outcome and status.outcome.execution_success else None
    learned = held.learning_notes if held else action
    over = incident.phase in (IncidentPhase.RESOLVED, IncidentPhase.CLOSED)
    score = incident.spec.effectiveness_score or 0
    resolution = {"phase": IncidentPhase.RESOLVED, "resolved_at": now, "score_at_repair": score}
    end = {} if over else resolution
    return status.model_copy(
        update={
            **end,
            "outcome": _outcome(incident.spec, learned),
            "dispositions": _with_disposition(incident, request, now),
        }
    )


def partly_repaired(incident: Incident, request: ApprovalRequest, now: datetime) -> IncidentStatus:
    """Return the status after a request has repaired only one of the incident's targets."""
    dispositions = _with_disposition(incident, request, now)
    return incident.status.model_copy(update={"dispositions": dispositions})


def without_repair(spec: IncidentSpec, status: IncidentStatus, uid: str) -> IncidentStatus:
    """Return the status after a repair has turned out not to help.

    The incident reopens, unless users have closed it or a later repair has succeeded.
    """
    others = tuple(each for each in status.dispositions if each.uid != uid)
    if others == status.dispositions:
        return status
    if status.dispositions[-1].uid != uid or status.phase is IncidentPhase.CLOSED:
        return status.model_copy(update={"dispositions": others})
    outcome = IncidentOutcome(
        execution_success=False,
        effectiveness_score=min(LOW_SCORE, spec.effectiveness_score or 1),
        learning_notes=status.outcome.learning_notes if status.outcome else "",
    )
    update = {"phase": IncidentPhase.OPEN, "resolved_at": None, "score_at_repair": None}
    return closed(
        spec, status.model_copy(update={**update, "outcome": outcome, "dispositions": others})
    )


def is_rated_low(spec: IncidentSpec, status: IncidentStatus) -> bool:
    """Whether a user gave a low score after the repair. An earlier one is not about it."""
    score, before = spec.effectiveness_score, status.score_at_repair
    return score is not None and score <= LOW_SCORE and before not in (None, score)


def rated(spec: IncidentSpec, status: IncidentStatus) -> IncidentStatus:
    """Return the status after a user has changed the rating or the notes in the spec."""
    held = status.outcome is not None and status.outcome.execution_success
    if not held and not repaired_by_hand(spec, status):
        return status
    outcome = _outcome(spec, status.outcome.learning_notes if status.outcome else "")
    return status.model_copy(update={"outcome": outcome})


def repaired_by_hand(spec: IncidentSpec, status: IncidentStatus) -> bool:
    """Whether a user closed the incident and described the repair."""
    return status.phase is IncidentPhase.CLOSED and bool(visible(spec.learning_notes or ""))


def approves_playbook(status: IncidentStatus) -> bool:
    """Whether the rating is good enough to approve the playbook of the repair."""
    return status.outcome is not None and status.outcome.effectiveness_score >= APPROVED_FROM


def resolving_repair(status: IncidentStatus) -> Disposition | None:
    """Return the repair that resolved the incident, or None if a user closed it.

    The rating is about this repair, and not about later ones.
    """
    return next((each for each in status.dispositions if each.at == status.resolved_at), None)


def _outcome(spec: IncidentSpec, learned: str) -> IncidentOutcome:
    notes = visible(spec.learning_notes or "") or visible(learned)
    return IncidentOutcome(
        execution_success=True,
        effectiveness_score=max(MIN_SCORE, spec.effectiveness_score or MIN_SCORE),
        learning_notes=notes[:_NOTES_LIMIT],
    )


def _with_disposition(
    incident: Incident, request: ApprovalRequest, now: datetime
) -> tuple[Disposition, ...]:
    """Add a request, unless it is there. If there are too many, the second oldest is removed."""
    before, uid = incident.status.dispositions, request.metadata.uid
    if any(each.uid == uid for each in before):
        return before
    namespace = request.metadata.namespace
    new = Disposition(
        request=request.metadata.name,
        namespace=None if namespace == incident.metadata.namespace else namespace,
        uid=uid,
        disposition=disposition_of(request),
        at=now,
    )
    first, *others = (*before, new)
    return (first, *others[1 - MAX_DISPOSITIONS :])
