"""Creates, reads and deletes ChatLinks. Functions raise ``ApiError``."""

import asyncio
import secrets
from collections.abc import Iterable
from contextlib import suppress
from http import HTTPStatus

from countersign.api.chat_link import LINK_PLURAL, ChatLink, ChatLinkSpec, hash_of
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.groups import for_chat_link
from countersign.client.transport import listing
from countersign.cluster.connection import Call
from countersign.cluster.interface import ObjectPath, PatchType
from countersign.errors import AbsentError, ApiError, is_transient
from countersign.schema.resources import API_VERSION

_LINKS = ObjectPath(API_VERSION, LINK_PLURAL, None).url
_POLL_SECONDS = 1.0
"""The role of chat users cannot watch links."""


async def read_links(client: Client) -> list[ChatLink]:
    pages = listing.pages(client.connection, Call("GET", _LINKS))
    return [ChatLink.model_validate(each) async for page in pages for each in page]


async def own_links(client: Client, service: str | None = None) -> list[ChatLink]:
    """The user's links to a service, or to all. Raises ``ClientError`` if they can have none."""
    person = await client.who()
    try:
        links = await read_links(client)
    except ApiError as error:
        if error.code not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
            raise
        raise ClientError(
            "Countersign is not installed, approval in chat is turned off in this cluster, or you "
            "lack the role countersign-chat-user. See docs/guides/chat.md."
        ) from error
    own = (link for link in links if link.spec.user == person.name)
    return [link for link in own if service in (None, link.spec.service)]


async def delete_links(client: Client, links: Iterable[ChatLink]) -> None:
    for link in links:
        with suppress(AbsentError):
            await client.connection.request(Call("DELETE", f"{_LINKS}/{link.metadata.name}"))


async def create_link(client: Client, service: str) -> tuple[ChatLink, str]:
    """Create a link for the user, and delete their expired ones. Returns it with its code."""
    person, code, links = await client.who(), secrets.token_hex(16), await own_links(client)
    await delete_links(client, (link for link in links if link.has_ended(client.now())))
    groups = (await for_chat_link(client, person)).groups_to_sign_with
    hashed = hash_of(code, person.name)
    spec = ChatLinkSpec(user=person.name, groups=groups, service=service, code_hash=hashed)
    about = {"apiVersion": API_VERSION, "kind": "ChatLink"}
    body = {**about, "metadata": {"generateName": f"{service}-"}, "spec": spec.to_json()}
    created = await client.connection.request(Call("POST", _LINKS, body))
    return ChatLink.model_validate(created), code


async def wait_for_account(client: Client, link: ChatLink) -> ChatLink:
    """Return a link once its code is used. Raises ``ClientError`` if that can no longer happen."""
    while link.status.account is None:
        if link.has_ended(client.now()):
            raise ClientError("No account sent the code within 10 minutes. Run this again.")
        await asyncio.sleep(_POLL_SECONDS)
        try:
            live = await client.connection.request(Call("GET", f"{_LINKS}/{link.metadata.name}"))
            link = ChatLink.model_validate(live)
        except AbsentError:
            raise ClientError("The link was deleted before its code was used.") from None
        except ApiError as error:
            if not is_transient(error):
                raise
    return link


async def claim_link(client: Client, link: ChatLink, account: str, name: str) -> ChatLink:
    """Set the chat account of a link. The API server allows that only once."""
    url = f"{_LINKS}/{link.metadata.name}/status"
    body = {"status": {"account": account, "accountName": name or None}}
    claimed = await client.connection.request(Call("PATCH", url, body, PatchType.MERGE))
    return ChatLink.model_validate(claimed)
