"""The sections of the view: titled lines that every interface shows with the plan."""

from __future__ import annotations

from collections.abc import Callable

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import Language
from countersign.view.checks import checks_section
from countersign.view.hold import hold_section
from countersign.view.model import Section
from countersign.view.relayed import relayed_section
from countersign.view.rollback import rollback_section
from countersign.view.verification import verification_section
from countersign.view.waits import left_out_section, notes_section, waits_section

SECTIONS: tuple[Callable[[ApprovalRequest, Language], Section | None], ...] = (
    waits_section,
    notes_section,
    checks_section,
    rollback_section,
    verification_section,
    hold_section,
    left_out_section,
    relayed_section,
)
"""Each function returns its section of a request that has a plan, or None if it does not apply."""


def sections_of(request: ApprovalRequest, language: Language) -> tuple[Section, ...]:
    found = (each(request, language) for each in SECTIONS)
    return tuple(each for each in found if each is not None and each.lines)
