"""Changes that need more attention than others, the most dangerous ones first."""

from __future__ import annotations

import re
from dataclasses import dataclass

from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change
from countersign.operations.model.plan import PlanStep
from countersign.operations.objects.images import split_image


@dataclass(frozen=True)
class Mark:
    """``field`` and ``value`` are patterns for the end of a path and for the new value.

    ``note`` stands next to the change. ``danger`` is for the headline, with the target's
    ``{name}``.
    """

    field: str
    value: str
    note: Phrase
    danger: Phrase | None


OTHER_IMAGE = Mark(
    r"\.image",
    ".*",
    Phrase("This is a different image, not only a different version."),
    Phrase("Runs a different image in {name}, not only a different version."),
)
MARKS = (
    Mark(
        r"\.privileged",
        "true",
        Phrase("This gives the container full access to its node."),
        Phrase("Runs a privileged container in {name}."),
    ),
    Mark(
        r"\.hostPath\b.*",
        ".+",
        Phrase("This gives access to files on the node."),
        Phrase("Gives {name} access to files on the node."),
    ),
    Mark(
        r"\.hostNetwork",
        "true",
        Phrase("This shares a namespace of the node."),
        Phrase("Puts {name} on the node's network."),
    ),
    Mark(
        r"\.host(PID|IPC)",
        "true",
        Phrase("This shares a namespace of the node."),
        Phrase("Gives {name} access to the node's processes."),
    ),
    Mark(
        r"\brules\b.*",
        r".*\*.*",
        Phrase("This rule contains a wildcard."),
        Phrase("Puts a wildcard into a rule of {name}."),
    ),
    Mark(
        r"\broleRef\b.*|\bsubjects\b.*",
        ".*",
        Phrase("This changes who has which permissions."),
        Phrase("Grants permissions through {name}."),
    ),
    Mark(
        r"\.capabilities\.add\b.*",
        ".+",
        Phrase("This adds Linux capabilities."),
        Phrase("Adds Linux capabilities to {name}."),
    ),
    Mark(
        r"\.allowPrivilegeEscalation",
        "true",
        Phrase("This allows privilege escalation."),
        Phrase("Allows privilege escalation in {name}."),
    ),
    Mark(
        r"\.runAsUser",
        "0",
        Phrase("This runs the container as root."),
        Phrase("Lets {name} run as root."),
    ),
    Mark(
        r"\.runAsNonRoot",
        "false",
        Phrase("This allows the container to run as root."),
        Phrase("Lets {name} run as root."),
    ),
    Mark(
        r"\bspec\.type",
        "LoadBalancer|NodePort",
        Phrase("This can expose it outside the cluster."),
        Phrase("Can expose {name} outside the cluster."),
    ),
    OTHER_IMAGE,
    Mark(
        r"\.serviceAccount(Name)?",
        ".+",
        Phrase("This sets the service account of the pods."),
        Phrase("Sets the service account of {name}."),
    ),
    # The measured impact reports whether ready pods are lost.
    Mark(r"\bspec\.replicas", "0", Phrase("This leaves no pods."), None),
)
_ANY_FIELD = re.compile(f"(?:{'|'.join(mark.field for mark in MARKS)})$")
"""A plan can have thousands of changes, and few of them are marked."""


def mark_of(change: Change) -> Mark | None:
    """Why a change needs more attention than others; None if it does not."""
    before, after = change.before, change.after
    if after is None or not _ANY_FIELD.search(f".{change.field}"):
        return None
    for mark in MARKS:
        if mark is OTHER_IMAGE and (not before or split_image(before)[0] == split_image(after)[0]):
            continue
        is_field = re.search(f"(?:{mark.field})$", f".{change.field}")
        if is_field and re.fullmatch(mark.value, after, re.DOTALL):
            return mark
    return None


def dangerous_marks(step: PlanStep) -> list[Mark]:
    """The marks of a step that belong in the headline."""
    return [mark for mark in map(mark_of, step.in_full) if mark and mark.danger]


def severity(step: PlanStep) -> int:
    """0 without a dangerous change, and higher for a more dangerous one."""
    return max((len(MARKS) - MARKS.index(mark) for mark in dangerous_marks(step)), default=0)
