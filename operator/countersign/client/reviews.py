"""Reviews a break-glass approval after its request has finished."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.review import Verdict
from countersign.client.api import Client
from countersign.client.approvers import against_review, allowed_tiers, missing_role, tier_of
from countersign.client.errors import ClientError
from countersign.client.person import Person
from countersign.cluster.interface import JsonObject, PatchType
from countersign.text.untrusted import one_line


async def review(
    client: Client, request: ApprovalRequest, person: Person, verdict: Verdict, comment: str | None
) -> JsonObject:
    """Write the user's review, and return the request. Raises ``ClientError`` if they cannot."""
    tier, comment = tier_of(request), one_line(comment or "").strip()
    why_not = against_review(request, person)
    if why_not is None and tier not in (allowed := await allowed_tiers(client, tier.namespace)):
        why_not = missing_role(tier, allowed)
    if why_not is not None:
        raise ClientError(f"You ({person.name}) cannot review {request.key}: {why_not}.")
    if verdict == "Object" and not comment:
        raise ClientError("An objection requires a comment, so nothing was submitted.")
    entry = {"reviewer": person.name, "verdict": verdict, "comment": comment or None}
    # The UID prevents reviewing a later request of the same name.
    body = {"metadata": {"uid": request.metadata.uid}, "spec": {"review": entry}}
    return await client.patch(request.key, body, PatchType.MERGE)
