"""Which operations can be approved in chat, and which relayed entries count."""

from collections.abc import Sequence
from datetime import datetime

from pydantic import Field

from countersign.api.chat_link import ChatLink
from countersign.api.signature import Signature
from countersign.operations.model.plan import Plan
from countersign.policy.requirement import Requirement

CHAT_OPERATIONS = frozenset(
    {
        *("RestartRollout", "PauseRollout", "Scale", "SetBounds", "SetResources", "SuspendFlux"),
        *("DeletePod", "EvictPod", "CordonNode", "UncordonNode", "DrainNode"),
    }
)
"""These cannot run other code or change what pods may do. A new operation is not among them."""
UNCHECKED = "only the operator can check an approval from chat"


class ChatOperations(Requirement):
    """Allows more operations to be approved in chat."""

    chat_operations: tuple[str, ...] | None = Field(
        default=None,
        description="Operations that can be approved in chat although they can run code or change "
        "what pods may do, for example SetImage. Every matching policy that sets this field must "
        "name the operation.",
        max_length=64,
        json_schema_extra={"items": {"type": "string", "minLength": 1, "maxLength": 63}},
    )

    def allows_in_chat(self, operation: str) -> bool:
        return operation in (self.chat_operations or ())


def barred_operation(plan: Plan, policies: Sequence[tuple[ChatOperations, bool]]) -> str | None:
    """The first operation that cannot be approved in chat; None if all can.

    Each matching policy comes with whether it matches only a part of the request.
    """
    stated = [(each, partial) for each, partial in policies if each.chat_operations is not None]
    is_covered = any(not partial for _, partial in stated)
    for operation in (step.operation.type for step in plan.steps):
        is_named = is_covered and all(each.allows_in_chat(operation) for each, _ in stated)
        if operation not in CHAT_OPERATIONS and not is_named:
            return operation
    return None


def against_link(signature: Signature, link: ChatLink | None, now: datetime) -> str | None:
    """Why a link does not back a relayed entry; None if it does."""
    if link is None or link.spec.user != signature.signer or not link.is_active(now):
        return "its chat link is missing or has expired"
    if not set(signature.groups) <= set(link.spec.groups):
        return "it has groups that its chat link lacks"
    return None
