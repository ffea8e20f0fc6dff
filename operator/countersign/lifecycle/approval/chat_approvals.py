"""Checks what admission cannot check of the entries that the chat relay has recorded."""

from __future__ import annotations

from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.chat_link import LINK_PLURAL, ChatLink
from countersign.api.signature import Signature
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ObjectPath
from countersign.errors import ApiError, is_transient
from countersign.policy.requirements.chat import against_link
from countersign.schema.resources import API_VERSION

_EVERYONE = "system:authenticated"


class RelayedEntries:
    """Nothing is cached, so a deleted link or binding takes effect at the next decision."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def check(self, request: ApprovalRequest, now: datetime) -> dict[str, str | None]:
        """For each signer of a relayed entry, why it does not count, or None if it may.

        Raises ``ApiError`` if that is unknown at the moment.
        """
        relayed = (each for each in request.spec.signatures if each.chat_link is not None)
        return {each.signer: await self._why_ignored(request, each, now) for each in relayed}

    async def _why_ignored(
        self, request: ApprovalRequest, entry: Signature, now: datetime
    ) -> str | None:
        if why := against_link(entry, await self._read_link(entry.chat_link or ""), now):
            return why
        if not await self._is_allowed(request, "approve", entry.signer, *entry.groups):
            return "the user may not approve this risk"
        # The risk can have risen since admission checked this.
        if not entry.recorded_by or not await self._is_allowed(request, "relay", entry.recorded_by):
            return "this risk cannot be approved in chat"
        return None

    async def _read_link(self, name: str) -> ChatLink | None:
        call = Call("GET", ObjectPath(API_VERSION, LINK_PLURAL, None, name).url)
        try:
            return ChatLink.model_validate(await self._connection.request(call))
        except ApiError as error:
            if is_transient(error):
                raise
            return None  # Also if the relay is not installed.

    async def _is_allowed(
        self, request: ApprovalRequest, verb: str, user: str, *groups: str
    ) -> bool:
        subject = {"user": user, "groups": [*groups, _EVERYONE]}
        return await is_allowed(self._connection, request.permission(verb), **subject)
