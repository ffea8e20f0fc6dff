"""The section about the verification of a plan that has something to wait for."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.evidence.changed_workloads import workloads_of
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.operation import Polled
from countersign.view.model import Section


def verification_section(request: ApprovalRequest, language: Language) -> Section | None:
    plan, verification = request.status.plan, request.verification
    if plan is None or request.status.result is not None:
        return None
    if not (workloads_of(plan) or any(isinstance(s.operation, Polled) for s in plan.steps)):
        return None
    line = Phrase("None. The request does not wait for the result.")
    if verification.enabled:
        waits = Phrase("A step fails if it is not complete within {timeout}.")
        line = waits.of(timeout=format_duration(verification.timeout))
    return Section(language.word(Phrase("Timeout")), (language.word(line),))
