"""Verifies the approvals and denials that the chat relay has recorded for users.

It covers what admission cannot check: that the user's ChatLink is valid, and that the user and the
relay have permission for the request's present risk.
"""

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.chat_link import LINK_PLURAL, ChatLink
from countersign.api.signature import Signature
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ObjectPath
from countersign.errors import RefusedError
from countersign.policy.requirements.chat import against_link
from countersign.schema.resources import API_VERSION

_EVERYONE = "system:authenticated"


class RelayedEntries:
    """Checks the entries of ``spec.signatures`` that came from chat.

    Nothing is cached, so a deleted link or role binding takes effect at the next decision.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def check(self, request: ApprovalRequest, now: datetime) -> dict[str, str | None]:
        """Map each user who decided in chat to why their entry is ignored, or to None if valid.

        Raises ``ApiError`` if that cannot be determined at the moment.
        """
        relayed = (each for each in request.spec.signatures if each.chat_link is not None)
        return {each.signer: await self._why_ignored(request, each, now) for each in relayed}

    async def _why_ignored(
        self, request: ApprovalRequest, entry: Signature, now: datetime
    ) -> str | None:
        """Return why an entry from chat does not count; None if its link and permissions hold."""
        if why := against_link(entry, await self._read_link(entry.chat_link or ""), now):
            return why
        if not await self._is_allowed(request, "approve", entry.signer, *entry.groups):
            return "the user may not approve this risk"
        # The risk can have risen since admission checked this.
        if not entry.recorded_by or not await self._is_allowed(request, "relay", entry.recorded_by):
            return "this risk cannot be approved in chat"
        return None

    async def _read_link(self, name: str) -> ChatLink | None:
        """Read a ChatLink; None if it is missing or unreadable. A transient error is raised."""
        call = Call("GET", ObjectPath(API_VERSION, LINK_PLURAL, None, name).url)
        try:
            return ChatLink.model_validate(await self._connection.request(call))
        except RefusedError:
            return None  # Also if the relay is not installed.

    async def _is_allowed(
        self, request: ApprovalRequest, verb: str, user: str, *groups: str
    ) -> bool:
        """Whether RBAC gives a user a verb, ``approve`` or ``relay``, for this request."""
        subject = {"user": user, "groups": [*groups, _EVERYONE]}
        return await is_allowed(self._connection, request.permission(verb), **subject)
