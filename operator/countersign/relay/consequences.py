"""What an approval would do under the policies, for the user who is about to give it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from countersign.api.chat_link import ChatLink
from countersign.api.signature import Signature
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.policy.assessment import Assessment


def consequences(present: Assessment, link: ChatLink, language: Language) -> Iterator[str]:
    """Warnings that it overrides a freeze, does not end one, or is not among those required."""
    user = link.spec.user
    others = tuple(entry for entry in present.request.spec.signatures if entry.signer != user)
    # A policy can require a comment, which the user has yet to enter.
    own = Signature(signer=user, groups=link.spec.groups, plan=present.plan.digest, comment="-")
    before, after = _with_entries(present, others), _with_entries(present, (*others, own))
    for delay in before.delays:
        note = Phrase("Once approved, it {wait}.")
        if delay not in after.delays:
            note = Phrase("Your approval overrides a freeze. Without it, the request {wait}.")
        if delay.reason != "NotBefore":  # The plan shows that.
            yield f"⚠️ {language.word(note.of(wait=language.translate(delay.message)))}"
    if before.quorum.missing and after.quorum.missing == before.quorum.missing:
        useless = Phrase("Your approval is not one of those that the request still needs.")
        yield f"⚠️ {language.word(useless)}"


def _with_entries(present: Assessment, entries: tuple[Signature, ...]) -> Assessment:
    """Only the operator can check entries from chat, so they are assumed to count."""
    request = present.request
    request = request.model_copy(
        update={"spec": request.spec.model_copy(update={"signatures": entries})}
    )
    context = replace(present.context, relayed=dict.fromkeys(entry.signer for entry in entries))
    return replace(present, request=request, context=context)
