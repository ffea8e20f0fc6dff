"""Lists holds and ends them."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import COMPLETED_ON
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject, PatchType
from countersign.cluster.objects import part


async def holds(client: Client, namespace: str | None) -> list[JsonObject]:
    """The requests of a namespace or of all (None) that hold a change, next deadline first."""
    pages = client.pages(namespace, f"{COMPLETED_ON}=")
    found = [each async for page in pages for each in page if _is_held(each)]
    return sorted(found, key=lambda each: str(each["status"]["hold"]["until"]))


def can_end_hold(request: ApprovalRequest) -> bool:
    """Whether a request has a hold that no one has asked to end."""
    hold = request.status.hold
    return hold is not None and hold.state == "Held" and not request.spec.hold_ended


async def end_hold(client: Client, name: str) -> JsonObject:
    """Ask the operator to end the hold of a request. Returns the request."""
    item = await client.get(name)
    if not _is_held(item):
        why = part(item, "status", "hold").get("message", "")
        raise ClientError(f"{'/'.join(client.locate(name))} holds nothing. {why}".strip())
    if item["spec"].get("holdEnded"):
        return item
    return await client.patch(name, {"spec": {"holdEnded": True}}, PatchType.MERGE)


def _is_held(item: JsonObject) -> bool:
    return part(item, "status", "hold").get("state") == "Held"
