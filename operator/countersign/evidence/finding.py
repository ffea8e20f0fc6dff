"""One observation of the check whether a request helped."""

from __future__ import annotations

from dataclasses import dataclass

from countersign.api.helped import Answer

CHANGED_LATER = "ChangedLater"
"""The reason if another change makes it impossible to judge this one."""


@dataclass(frozen=True)
class Finding:
    """An answer with its evidence, as in ``status.helped``."""

    answer: Answer
    reason: str
    message: str
