"""Service accounts that call ``countersign server``: agents and Alertmanager.

The API server reports whose token it is, and accepts only those that were issued for this server.
The token is used for nothing else: whatever the caller asks for is done as its account, by
constrained impersonation. ``manifests/server/callers`` limits what that can be, and an admission
policy rejects every signature that is made this way.
"""

import asyncio
from typing import Any

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ServiceAccount
from countersign.cluster.objects import part

_MAX_REVIEWS = 4
"""How many tokens are checked at a time, so that forged ones cannot keep the API server busy."""


class Callers:
    """Identifies callers by tokens that were issued for ``audience``, a URL of the server."""

    def __init__(self, connection: Connection, audience: str) -> None:
        self.audience = audience
        self._connection = connection
        self._reviews = asyncio.Semaphore(_MAX_REVIEWS)

    async def identify(self, token: str) -> ServiceAccount | None:
        """Whose token it is; None if it is not valid or was not issued for this URL.

        aiohttp limits its length. Raises ``ApiError``.
        """
        url = "/apis/authentication.k8s.io/v1/tokenreviews"
        body: dict[str, Any] = {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenReview",
            "spec": {"token": token, "audiences": [self.audience]},
        }
        async with self._reviews:
            status = part(await self._connection.request(Call("POST", url, body)), "status")
        # An API server that does not know audiences returns none.
        if not status.get("authenticated") or self.audience not in (status.get("audiences") or ()):
            return None
        return ServiceAccount.of_user(str(part(status, "user").get("username")))

    def acting_as(self, account: ServiceAccount) -> Connection:
        """The connection with the permissions of a caller."""
        return self._connection.acting_as(user=account.user)
