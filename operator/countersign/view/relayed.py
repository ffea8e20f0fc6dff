"""The section about decisions that were made in chat."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.view.approvals import actor
from countersign.view.model import Section

_DIGEST = len("sha256:") + 12


def relayed_section(request: ApprovalRequest, language: Language) -> Section:
    """Each relayed entry with its plan and its relay. It has no lines if there is none."""
    lines = (
        Phrase("{name}: plan {digest}, recorded by {relay}").of(
            name=each.signer,
            digest=(each.plan or "")[:_DIGEST],
            relay=actor(each.recorded_by or "", request.metadata.namespace).short,
        )
        for each in request.spec.signatures
        if each.chat_link is not None
    )
    title = language.word(Phrase("Entries from chat"))
    return Section(title, tuple(map(language.word, lines)), is_record=True)
