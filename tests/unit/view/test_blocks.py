"""What users read about emergency stops and freeze windows."""

from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.view.blocks import block_sentences
from tests.support.objects.builders import FREEZE_BLOCK, STOP_BLOCK, item


def sentences(phase: str = "Pending", **status: Any) -> tuple[str, ...]:
    status = {"blocks": [STOP_BLOCK, FREEZE_BLOCK], "expiresAt": None} | status
    return block_sentences(ApprovalRequest.model_validate(item(phase=phase, status=status)))


def test_blocks_have_a_cause_an_end_and_the_effect_of_an_approval() -> None:
    stop, freeze, outlook = sentences()
    assert stop == "It cannot run while policy stop suspends it: Failover."
    assert freeze == (
        "It cannot run until 2026-11-28T00:00:00Z (freeze window sale of policy freeze). "
        "An approval from group leads overrides this freeze."
    )
    assert outlook.startswith("An approval given now counts")
    assert sentences(missingSignatures=[])[-1].startswith("It needs no more approvals")


def test_a_request_that_expires_first_is_not_promised_to_run() -> None:
    outlook = sentences(expiresAt=FREEZE_BLOCK["until"])[-1]
    assert outlook == "The request expires before the freeze ends."


def test_only_a_pending_request_with_blocks_has_sentences() -> None:
    assert sentences("Executing") == sentences(blocks=[]) == ()


def test_an_approval_that_overrides_every_block_is_not_promised_to_wait() -> None:
    assert "once it has all approvals" in sentences(blocks=[FREEZE_BLOCK])[-1]


def test_a_later_freeze_is_not_promised_to_stop_a_request_that_overrides_the_present_one() -> None:
    later = FREEZE_BLOCK | {"upcoming": True, "overrideGroups": []}
    _, upcoming, outlook = sentences(blocks=[FREEZE_BLOCK, later])
    assert upcoming.startswith("If it still waits")
    assert "it runs once it has all approvals" in outlook
