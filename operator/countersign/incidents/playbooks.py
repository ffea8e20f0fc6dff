"""Creates playbooks from successful repairs, and counts how often they succeed."""

import re
from collections.abc import Sequence
from datetime import datetime
from itertools import groupby
from math import floor

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.playbook import (
    MAX_OUTCOMES,
    MAX_SOURCES,
    MAX_STEPS,
    Playbook,
    PlaybookOutcome,
    PlaybookSpec,
    PlaybookState,
    PlaybookStatus,
    PlaybookStep,
)
from countersign.incidents.anomalies import alert_of, fingerprint, identifying_labels
from countersign.incidents.links import incident_reference
from countersign.incidents.status import approves_playbook, resolving_repair
from countersign.incidents.trust import trust_of_outcomes
from countersign.operations.flux import without_sources
from countersign.operations.model.change import digest_of
from countersign.operations.model.lookup import needs_lookup
from countersign.operations.model.operation import MAX_TARGETS, Operation
from countersign.operations.model.plan import Plan
from countersign.parsing import parse
from countersign.text.untrusted import clip, visible

_TITLE_LIMIT = 256
_DESCRIPTION_LIMIT = 4096
_CATEGORY_LIMIT = 128
_SSH = re.compile(r"ssh\b", re.IGNORECASE)
_SSH_LIMIT = 4096
_SLUG_LIMIT = 32
_HASH_DIGITS = 10
_TRUST_DIGITS = 10_000
"""Trust is rounded down to four digits."""


def extract_playbook(
    incident: Incident, request: ApprovalRequest, now: datetime
) -> tuple[str, PlaybookSpec] | None:
    """Create the name and the spec of the playbook for the request that resolved an incident.

    The steps are the operations of the plan, or the learning notes if they begin with ``ssh``.
    Returns None if there are no steps, or too many.

    The playbook belongs to the request's namespace. The notes and the rating of an incident in
    another namespace have no effect on it, because their authors may have no permissions here.
    """
    namespace, about = request.metadata.namespace, incident.metadata
    is_local, plan = about.namespace == namespace, request.status.plan
    outcome = incident.status.outcome if is_local else None
    steps = _steps(outcome.learning_notes if outcome else "", plan)
    if not 0 < len(steps) <= MAX_STEPS:
        return None
    repair = resolving_repair(incident.status)
    rated = is_local and repair is not None and repair.uid == request.metadata.uid
    reference = incident_reference(about.namespace, about.name, namespace)
    source = f"Incident {reference} and ApprovalRequest {request.metadata.name}"
    name, spec = _drawn_from(
        incident,
        steps,
        summary=steps[0].ssh or (_summary(plan) if plan else ""),
        description=(request.spec.description, f"Created from {source} on {now:%F}."),
        approved=rated and approves_playbook(incident.status),
    )
    return name, spec.model_copy(update={"source_incidents": (reference,)})


def playbook_by_hand(incident: Incident, now: datetime) -> tuple[str, PlaybookSpec] | None:
    """Create the name and the spec of the playbook for a manual repair.

    The steps are the learning notes, if these begin with ``ssh`` or if each line is an action that
    could be proposed. Returns None for other notes. The repair is unverified, so it is a draft.
    """
    steps = _steps_in(incident.spec.learning_notes or "", incident.metadata.namespace)
    if not 0 < len(steps) <= MAX_STEPS:
        return None
    source = f"Created from the notes of Incident {incident.metadata.name} on {now:%F}."
    summary = "; ".join(
        each.operation.short if each.operation else each.ssh or "" for each in steps
    )
    return _drawn_from(incident, steps, summary=summary, description=(source,), approved=False)


def _summary(plan: Plan) -> str:
    """What a plan does, without its safeguards, which a playbook does not have."""
    if len(plan.steps) > 1 and not plan.is_ordered:
        return plan.summary
    return "; ".join(step.summary for step in plan.steps)


def _drawn_from(
    incident: Incident,
    steps: tuple[PlaybookStep, ...],
    *,
    summary: str,
    description: tuple[str, ...],
    approved: bool,
) -> tuple[str, PlaybookSpec]:
    spec, alert = incident.spec, alert_of(incident.spec)
    texts = filter(None, map(visible, (spec.summary, *description)))
    return playbook_name(alert, steps), PlaybookSpec(
        title=clip(f"{alert}: {summary}" if alert else summary, _TITLE_LIMIT),
        description="\n\n".join(texts)[-_DESCRIPTION_LIMIT:],
        state=PlaybookState.APPROVED if approved else PlaybookState.DRAFT,
        category=clip(spec.alert_category or "", _CATEGORY_LIMIT) or None,
        symptoms=identifying_labels(spec.signals[0]) if spec.signals else {},
        steps=steps,
        source_incidents=(incident.metadata.name,),
    )


def playbook_name(alert: str, steps: Sequence[PlaybookStep]) -> str:
    """Return ``<alert>-<operation>-<10 hex digits>``, the same for the same repair.

    The digits are a hash of the alert and the steps.
    """
    operation = steps[0].operation
    identity = {"alertname": alert, "steps": [step.to_json() for step in steps]}
    word = _slug(operation.type) if operation else "ssh"
    return f"{_slug(alert) or 'alert'}-{word}-{fingerprint(identity, _HASH_DIGITS)}"


def operations_of(plan: Plan) -> tuple[Operation, ...]:
    """Return the operations of a plan in order. Successive equal ones are combined."""
    groups = (list(group) for _, group in groupby(without_sources(plan), key=_without_targets))
    return tuple(_combined(part) for group in groups for part in _parts(group))


def _without_targets(operation: Operation) -> str:
    return digest_of(operation.model_copy(update={"target": None, "targets": ()}).to_json())


def extended_playbook(existing: PlaybookSpec, found: PlaybookSpec) -> PlaybookSpec | None:
    """Return the new spec of an existing playbook after the same repair has succeeded again.

    This adds the source incident. It also approves a draft if the new repair was rated well, unless
    a user has changed the draft's symptoms or category. Returns None if the steps differ.
    """
    if existing.steps != found.steps:
        return None
    sources = tuple(dict.fromkeys((*existing.source_incidents, *found.source_incidents)))
    approves = found.state is PlaybookState.APPROVED and existing.state is PlaybookState.DRAFT
    approves &= (existing.symptoms, existing.category) == (found.symptoms, found.category)
    return (found if approves else existing).model_copy(
        update={"source_incidents": sources[-MAX_SOURCES:]}
    )


def with_outcome(playbook: Playbook, uid: str, at: datetime, *, success: bool) -> PlaybookStatus:
    """Return the status after an execution of all steps. Each request (``uid``) counts once.

    A success can become a failure later, but a failure stays one.
    """
    status = playbook.status
    known = next((each for each in status.outcomes if each.uid == uid), None)
    if known is not None and (success or not known.success):
        return status
    others = (each for each in status.outcomes if each.uid != uid)
    all_steps = len(playbook.spec.steps) > 1 or None
    every = (*others, PlaybookOutcome(uid=uid, at=at, success=success, all_steps=all_steps))
    latest = sorted(every, key=lambda each: each.at)[-MAX_OUTCOMES:]
    last_used = latest[-1].at
    value = trust_of_outcomes(playbook, latest, last_used)
    return status.model_copy(
        update={
            "executions": status.executions + (known is None),
            "successes": status.successes + success - (known is not None),
            "last_used": last_used,
            "trust": floor(value * _TRUST_DIGITS) / _TRUST_DIGITS,
            "outcomes": tuple(latest),
        }
    )


def _steps_in(notes: str, namespace: str) -> tuple[PlaybookStep, ...]:
    """The steps that notes consist of; none if a line is anything else."""
    if _SSH.match(notes.strip()):
        return _steps(notes, None)
    lines = [each for each in notes.splitlines() if each.strip()]
    if len(lines) > MAX_STEPS:
        return ()
    found = [parse(each) for each in lines]
    operations = [each.in_namespace(namespace) for each in found if isinstance(each, Operation)]
    if len(operations) != len(found) or any(map(needs_lookup, operations)):
        return ()
    return tuple(map(_step, operations))


def _steps(learned: str, plan: Plan | None) -> tuple[PlaybookStep, ...]:
    if _SSH.match(learned.strip()):
        return (PlaybookStep(ssh=visible(learned.strip())[:_SSH_LIMIT]),)
    if plan is None or plan.has_waits:  # A playbook would run the steps without their waits.
        return ()
    return tuple(map(_step, operations_of(plan)))


def _step(operation: Operation) -> PlaybookStep:
    """Make a playbook step. An Apply loses its target, which the API server would reject."""
    bare = operation if operation.needs_target else operation.model_copy(update={"target": None})
    return PlaybookStep(operation=bare)


def _parts(group: Sequence[Operation]) -> list[Sequence[Operation]]:
    """Split equal operations into parts that can be combined."""
    is_distinct = len({digest_of(each.to_json()) for each in group}) == len(group)
    size = MAX_TARGETS if is_distinct and all(each.needs_target for each in group) else 1
    return [group[at : at + size] for at in range(0, len(group), size)]


def _combined(group: Sequence[Operation]) -> Operation:
    if len(group) == 1:
        return group[0]
    targets = tuple(target for each in group for target in each.all_targets)
    return group[0].model_copy(update={"target": None, "targets": targets})


def _slug(text: str) -> str:
    """Return ``kube-pod-crash-looping`` for ``KubePodCrashLooping``; empty if it is not ASCII."""
    spaced = re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])", "-", text)
    words = re.sub(r"[^a-z0-9]+", "-", spaced.lower() if spaced.isascii() else "")
    return words[:_SLUG_LIMIT].strip("-")
