"""Matches playbooks to an incident, and describes them to approvers."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime

from countersign.api.incident import Incident, Signal, present_alerts
from countersign.api.playbook import Playbook, PlaybookState
from countersign.errors import RejectedError
from countersign.incidents.anomalies import identifying_labels
from countersign.incidents.trust import per_object, playbook_trust
from countersign.operations.model.operation import Operation
from countersign.operations.objects.secrets import without_secrets
from countersign.text.untrusted import clip, one_line

_MAX_DESCRIPTION = 4096
_DIFFERENCES_SHOWN = 4


def differences(symptoms: Mapping[str, str], signals: Sequence[Signal]) -> str:
    """How the most similar alert differs from the symptoms; empty if one has all of them."""
    if not symptoms:
        return ""
    if not signals:
        return "it has none"
    fewest = min((_differing_labels(symptoms, each) for each in present_alerts(signals)), key=len)
    hidden = len(fewest) - _DIFFERENCES_SHOWN
    more = f" and {hidden} more" if hidden > 0 else ""
    return ", ".join(fewest[:_DIFFERENCES_SHOWN]) + more


def _differing_labels(symptoms: Mapping[str, str], signal: Signal) -> list[str]:
    """Describe each of a playbook's symptoms that an alert lacks, as in ``it has no pod``.

    A symptom can match a label as the alert has it, or as a learned playbook would record it.
    """
    labels, learned = signal.labels, identifying_labels(signal)
    return [
        f"{key} is {labels[key]}, not {value}" if key in labels else f"it has no {key}"
        for key, value in symptoms.items()
        if value not in (labels.get(key), learned.get(key))
    ]


def alerts_for(playbook: Playbook, incident: Incident) -> list[Signal]:
    """Return the alerts that fit a playbook best, whose labels fill its placeholders."""
    symptoms, alerts = playbook.spec.symptoms, present_alerts(incident.spec.signals) or [Signal()]
    fewest = min(len(_differing_labels(symptoms, alert)) for alert in alerts)
    return [alert for alert in alerts if len(_differing_labels(symptoms, alert)) == fewest]


def fill(operation: Operation, alert: Signal) -> Operation:
    """Replace the placeholders of a playbook's operation by the labels of an alert.

    Raises ``RejectedError`` if a label is missing, or is not a name.
    """
    has_placeholders = any(target.placeholder for target in operation.all_targets)
    return operation.filled(alert.labels) if has_placeholders else operation


def other_firing_target(signals: Sequence[Signal], repaired: Collection[str]) -> str | None:
    """Return what a firing alert has in the label in which another names a repaired object."""
    labels = {
        key for signal in signals for key, value in signal.labels.items() if value in repaired
    }
    firing = (signal.labels for signal in signals if signal.ends_at is None)
    named = (alert[key] for alert in firing for key in sorted(labels & alert.keys()))
    return next((name for name in named if name not in repaired), None)


def describe(
    playbook: Playbook, incident: Incident, reason: str | None = None, remark: str | None = None
) -> str:
    """The description of a request that follows a playbook, for approvers.

    It begins with the ``reason`` and ends with the ``remark``.
    """
    state = playbook.spec.state
    unproven = "" if state is PlaybookState.APPROVED else f" ({state})"
    summary = one_line(incident.spec.summary)
    # The description of a playbook that was learned begins with the summary of such an incident.
    about = (each for each in playbook.spec.description.splitlines() if one_line(each) != summary)
    sentences = (
        f"Incident {incident.metadata.name}: {summary}",
        f"Playbook {playbook.metadata.name}{unproven}: {playbook.spec.title}",
        " ".join(about),
        remark,
    )
    every = (reason, *(without_secrets(each) for each in sentences if each))
    given = [one_line(each).rstrip(".。") for each in every if each and each.strip()]
    return clip(f"{'. '.join(given)}.", _MAX_DESCRIPTION)


# --- Playbooks that the operator proposes ---------------------------------------------------------


def responses(
    playbooks: Iterable[Playbook], incident: Incident, now: datetime
) -> list[tuple[Playbook, list[Operation]]]:
    """The playbooks that may be proposed for an incident by themselves, the most trusted first.

    These are approved, have symptoms, and consist of operations on named objects in the
    namespace of the incident.
    """
    found = [
        (each, operations)
        for each in playbooks
        if each.spec.state is PlaybookState.APPROVED
        and each.spec.symptoms
        and not differences(each.spec.symptoms, incident.spec.signals)
        and (operations := _local_operations(each, incident))
    ]
    return sorted(found, key=lambda one: (-playbook_trust(one[0], now), one[0].metadata.name))


def _local_operations(playbook: Playbook, incident: Incident) -> list[Operation]:
    """The operations of all steps; none if a step is manual, or a target unknown or elsewhere."""
    namespace, operations = incident.metadata.namespace, []
    for step in playbook.spec.steps:
        if step.operation is None:
            return []
        try:
            operation = fill(step.operation, alerts_for(playbook, incident)[0])
        except RejectedError:
            return []
        targets = [each.one for each in per_object(operation, namespace) or ()]
        if not targets or not all(each.name and each.namespace == namespace for each in targets):
            return []
        operations.append(operation)
    return operations
