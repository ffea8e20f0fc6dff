"""The MCP server over Streamable HTTP. Agents send tokens of their service accounts."""

from urllib.parse import urlsplit

from mcp.server.auth.middleware.auth_context import get_access_token
from mcp.server.auth.provider import AccessToken, TokenVerifier
from mcp.server.auth.settings import AuthSettings
from mcp.server.mcpserver import Context
from mcp.server.transport_security import TransportSecuritySettings
from starlette.applications import Starlette

from countersign.client.api import Client
from countersign.cluster.callers import Callers
from countersign.cluster.connection import Connection
from countersign.cluster.interface import ServiceAccount
from countersign.mcp.tools import create_server
from countersign.network.http import origin

PATH = "/mcp"
_MAX_BODY = 512 * 1024
"""Bytes. The longest manifest that can be proposed fits, whatever its encoding."""


def create_app(connection: Connection, url: str) -> Starlette:
    """Create the application for a server whose page is at ``url``.

    It keeps no sessions, so that any replica can answer any request.
    """
    callers = Callers(connection, f"{url}{PATH}")
    verifier = _Verifier(callers)
    server = create_server(
        verifier.client_of,
        web_page=url,
        token_verifier=verifier,
        # Without the URL of a resource server, it does not advertise where clients could log in.
        # They cannot: their tokens come from the API server, which is not an OAuth server.
        auth=AuthSettings(issuer_url=url, resource_server_url=None),
        subscriptions=False,  # Nothing changes, and their streams would never end.
    )
    return server.streamable_http_app(
        streamable_http_path=PATH,
        stateless_http=True,
        max_request_body_size=_MAX_BODY,
        transport_security=TransportSecuritySettings(
            allowed_hosts=[urlsplit(origin(url)).netloc], allowed_origins=[origin(url)]
        ),
    )


class _Verifier(TokenVerifier):
    """Lets service accounts call the server."""

    def __init__(self, callers: Callers) -> None:
        self._callers = callers

    async def verify_token(self, token: str) -> AccessToken | None:
        account = await self._callers.identify(token)
        # The token is no longer needed.
        return None if account is None else AccessToken(token="", client_id=account.user, scopes=[])

    async def client_of(self, _: Context) -> Client:
        """The client of the current caller."""
        caller = get_access_token()
        account = ServiceAccount.of_user(caller.client_id) if caller else None
        if account is None:
            raise AssertionError("calls without a token are rejected")
        return Client(self._callers.acting_as(account), account.namespace)
