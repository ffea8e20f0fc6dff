"""The digest that approvals apply to."""

from collections.abc import Sequence

from countersign.operations.model.change import digest_of
from countersign.operations.model.plan_format import FORMAT, SEQUENCE_FORMAT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.safeguards import Safeguards


def plan_digest(
    steps: Sequence[PlanStep], revision: int, safeguards: Safeguards | None = None
) -> str:
    """Return the digest that approvals apply to. It changes whenever a new approval is required.

    It includes the revision, so that old approvals do not become valid again if a stale plan's
    target returns to its old state. ``safeguards`` is None for a plain plan.
    """
    has_rollback = safeguards is not None and safeguards.rollback
    beyond_undo = {"restart_after", "deletes_stuck_pods"} if has_rollback else set()
    as_stored = {"waits", "waits_before", "timeout_seconds", "replaces_stuck_pods", "not_held"}
    approved = [
        {
            "operation": step.operation.to_json(),
            "targetUid": step.target.uid,
            "effect": step.changes_digest,
        }
        | ({"rollback": step.undo.to_json()} if step.rollback and step.undo else {})
        | step.to_json(only=as_stored | beyond_undo)
        for step in steps
    ]
    whole = {"format": FORMAT, "steps": approved, "revision": revision}
    if safeguards is not None:
        whole |= {"format": SEQUENCE_FORMAT, "safeguards": safeguards.to_json()}
    return digest_of(whole)
