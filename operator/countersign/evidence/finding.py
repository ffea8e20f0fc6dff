"""What the observation and the later check find, and what they conclude from it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from countersign.api.helped import Answer

CHANGED_LATER = "ChangedLater"
"""The reason if another change makes it impossible to judge this one."""


@dataclass(frozen=True)
class Finding:
    """An answer with its evidence, as in ``status.helped``."""

    answer: Answer
    reason: str
    message: str


IN_EFFECT = Finding("Yes", "InEffect", "The change is still in effect.")
_NOTHING = Finding("Unknown", "NotObservable", "There is no evidence of whether it helped.")


def deleted(name: str) -> Finding:
    return Finding("Unknown", CHANGED_LATER, f"{name} was deleted after this request.")


def conclusion(findings: Sequence[Finding]) -> Finding:
    """A revert is certain. Other harm counts only if no later change can have caused it."""

    def rank(finding: Finding) -> tuple[bool, ...]:
        return (
            finding.reason == "Reverted",
            finding.reason == CHANGED_LATER,
            finding.answer == "No",
            finding.answer == "Unknown",
            finding is not IN_EFFECT,
        )

    finding = max(findings, key=rank, default=_NOTHING)
    healthy = sum(finding.reason == "Healthy" for finding in findings)
    if finding.reason == "Healthy" and healthy > 1:
        return replace(finding, message=f"{healthy} workloads are available, without new restarts.")
    return finding
