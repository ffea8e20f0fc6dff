"""Offers to open a request in the web UI for the user, if the agent's program can open pages."""

import asyncio
from collections import deque
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from mcp.server.mcpserver import Context
from mcp_types import (
    ClientCapabilities,
    ElicitationCapability,
    ElicitRequest,
    ElicitRequestURLParams,
    InputRequiredResult,
    UrlElicitationCapability,
)
from mcp_types.version import is_version_at_least

from countersign.api.approval_request import ApprovalRequest
from countersign.text.untrusted import clip

_OPENS_PAGES = ClientCapabilities(elicitation=ElicitationCapability(url=UrlElicitationCapability()))
_ANSWERS_ASK = "2026-07-28"
"""The first version of the protocol in which a tool's result can prompt the user."""
_REMEMBERED = 1000
_MAX_SUMMARY = 300


class Page:
    """The web UI, where users approve requests. It is not offered without a URL."""

    def __init__(self, url: str | None) -> None:
        self._url = url and url.rstrip("/")
        self._offered: deque[str] = deque(maxlen=_REMEMBERED)

    def of(self, request: ApprovalRequest) -> str | None:
        """The URL of a request's page."""
        return f"{self._url}/requests/{request.key}" if self._url else None

    def offer(self, context: Context, request: ApprovalRequest) -> ElicitRequestURLParams | None:
        """The offer to open the page: once for each request, while signatures are missing."""
        uid, plan, url = request.metadata.uid, request.status.plan, self.of(request)
        if context.input_responses:  # The reply to an offer, possibly another replica's.
            self._offered.append(uid)
        if (
            url is None
            or plan is None
            or not request.status.missing_signatures
            or uid in self._offered
            or not context.session.check_client_capability(_OPENS_PAGES)
        ):
            return None
        self._offered.append(uid)
        return ElicitRequestURLParams(
            message=f"{clip(plan.summary, _MAX_SUMMARY)}: approve or deny it on this page.",
            url=url,
            elicitation_id=uid,
        )


def as_answer(context: Context, offer: ElicitRequestURLParams | None) -> InputRequiredResult | None:
    """The offer as the answer of a tool, which the client then calls again.

    None if there is no offer, or if the client speaks an older version of the protocol.
    """
    if offer is None or not is_version_at_least(str(context.protocol_version), _ANSWERS_ASK):
        return None
    return InputRequiredResult(input_requests={"page": ElicitRequest(params=offer)})


@asynccontextmanager
async def as_request(context: Context, offer: ElicitRequestURLParams | None) -> AsyncIterator[None]:
    """Send the offer, if any, as older versions of the protocol do, while the block runs."""
    if offer is None:
        yield
        return
    sending = asyncio.create_task(
        context.elicit_url(offer.message, offer.url, str(offer.elicitation_id))
    )
    try:
        yield
    finally:
        sending.cancel()
        await asyncio.gather(sending, return_exceptions=True)  # Nothing depends on the answer.
