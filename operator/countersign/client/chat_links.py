"""Creates and reads ChatLinks. Functions raise ``ApiError``."""

from __future__ import annotations

import secrets
from http import HTTPStatus

from countersign.api.chat_link import LINK_PLURAL, ChatLink, ChatLinkSpec, hash_of
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.transport import listing
from countersign.cluster.connection import Call
from countersign.cluster.interface import ObjectPath, PatchType
from countersign.errors import ApiError
from countersign.schema.resources import API_VERSION

_LINKS = ObjectPath(API_VERSION, LINK_PLURAL, None).url


async def read_links(client: Client) -> list[ChatLink]:
    pages = listing.pages(client.connection, Call("GET", _LINKS))
    return [ChatLink.model_validate(each) async for page in pages for each in page]


async def create_link(client: Client, service: str) -> tuple[ChatLink, str]:
    """Create a link for the user, and delete their expired ones. Returns it with its code."""
    person, code = await client.who(), secrets.token_hex(16)
    try:
        links = await read_links(client)
    except ApiError as error:
        if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
            raise
        raise ClientError(
            "Approval in chat is turned off in this cluster, or you lack the role "
            "countersign-chat-user. See docs/guides/chat-approvals.md."
        ) from error
    for each in links:
        if each.spec.user == person.name and each.has_ended(client.now()):
            await client.connection.request(Call("DELETE", f"{_LINKS}/{each.metadata.name}"))
    groups, hashed = person.groups_to_sign_with, hash_of(code, person.name)
    spec = ChatLinkSpec(user=person.name, groups=groups, service=service, code_hash=hashed)
    about = {"apiVersion": API_VERSION, "kind": "ChatLink"}
    body = {**about, "metadata": {"generateName": f"{service}-"}, "spec": spec.to_json()}
    created = await client.connection.request(Call("POST", _LINKS, body))
    return ChatLink.model_validate(created), code


async def claim_link(client: Client, link: ChatLink, account: str) -> ChatLink:
    """Set the chat account of a link. The API server allows that only once."""
    url, body = f"{_LINKS}/{link.metadata.name}/status", {"status": {"account": account}}
    claimed = await client.connection.request(Call("PATCH", url, body, PatchType.MERGE))
    return ChatLink.model_validate(claimed)
