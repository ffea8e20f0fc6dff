"""What keeps a pending request from starting, according to its status."""

from collections.abc import Iterator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import Block
from countersign.api.conditions import ConditionType
from countersign.api.phase import Phase
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.text.untrusted import one_line


def block_sentences(request: ApprovalRequest, language: Language = ENGLISH) -> tuple[str, ...]:
    """One text for each block, and one about what an approval does; empty if nothing blocks it."""
    causes = (map(language.word, _cause(block, language)) for block in request.blocks)
    outlook = _outlook(request, [block for block in request.blocks if not block.overridden])
    return (*map(language.sentences, causes), *([language.word(outlook)] if outlook else ()))


def _cause(block: Block, language: Language) -> Iterator[Phrase]:
    if block.overridden:
        lifted = Phrase(
            "It can run during freeze window {window} of policy {policy}, which an approval has "
            "overridden."
        )
        yield lifted.of(window=block.window, policy=block.policy)
        return
    if block.window and block.until:
        frozen = Phrase("It cannot run until {time} (freeze window {window} of policy {policy}).")
        if block.upcoming:
            frozen = Phrase(
                "If it still waits when freeze window {window} of policy {policy} begins, it "
                "cannot run until {time}."
            )
        yield frozen.of(time=language.time(block.until), window=block.window, policy=block.policy)
    elif block.message:
        stopped = Phrase("It cannot run while policy {policy} suspends it: {message}")
        yield stopped.of(policy=block.policy, message=one_line(block.message))
    else:
        yield Phrase("It cannot run while policy {policy} suspends it.").of(policy=block.policy)
    if groups := block.override_groups:
        yield Phrase(
            "An approval from group {groups} overrides this freeze.",
            "An approval from any of the groups {groups} overrides this freeze.",
        ).of(count=len(groups), groups=language.listed(groups))


def _outlook(request: ApprovalRequest, blocks: list[Block]) -> Phrase | None:
    active = [block for block in blocks if not block.upcoming] or blocks
    can_override = all(block.override_groups for block in active)
    # With notBefore, an approval can postpone the expiry. A freeze postpones the default one.
    is_fixed = not (request.spec.not_before or request.status.lifetime)
    expires = request.status.expires_at if is_fixed else None
    if expires and any(block.until and block.until >= expires for block in blocks):
        if can_override:
            return Phrase("Without an override, the request expires before the freeze ends.")
        return Phrase("The request expires before the freeze ends.")
    if request.phase is Phase.PENDING and request.status.expires_before_start:
        return Phrase("Even with all approvals, the request expires before it can run.")
    return _after_approval(request, can_override=can_override) if blocks else None


def _after_approval(request: ApprovalRequest, *, can_override: bool) -> Phrase:
    if request.status.missing_signatures and can_override:
        return Phrase("If each active freeze is overridden, it runs once it has all approvals.")
    if not request.status.missing_signatures:
        return Phrase("It needs no more approvals, and runs once nothing blocks it.")
    return Phrase("An approval given now counts, and takes effect once nothing blocks the request.")


def message_repeats_blocks(request: ApprovalRequest) -> bool:
    """Whether the message of the status is about a block, so that the sentences replace it."""
    approved = request.status.condition(ConditionType.APPROVED)
    return approved is not None and any(block.reason == approved.reason for block in request.blocks)
