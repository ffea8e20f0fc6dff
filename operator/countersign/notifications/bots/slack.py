"""A Slack app: it posts cards with the Web API, and receives clicks in Socket Mode.

Untrusted text is only in Block Kit's ``plain_text`` and in the ``text`` elements of rich text,
where Slack reads no markup.
"""

import asyncio
import logging
import secrets
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Any
from urllib.parse import urlsplit

import aiohttp
import structlog
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.socket_mode.aiohttp import SocketModeClient
from slack_sdk.socket_mode.async_client import AsyncBaseSocketModeClient
from slack_sdk.socket_mode.request import SocketModeRequest
from slack_sdk.web.async_client import AsyncWebClient

from countersign.errors import ConfigError
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.network.proxies import proxy_for
from countersign.notifications.bots.bot import (
    LABELS,
    NOT_A_MEMBER,
    Bot,
    Card,
    ChatError,
    ClickHandler,
    ContentError,
    MessageGoneError,
)
from countersign.notifications.bots.ticket import Ticket
from countersign.notifications.channels.slack import escape
from countersign.notifications.config import SecretReference
from countersign.notifications.text.layout import ChatFormat
from countersign.text.untrusted import clip

log = structlog.get_logger()
_SILENT = logging.getLogger("countersign.slack-sdk")
_SILENT.setLevel(logging.CRITICAL + 1)  # The SDK logs payloads and the secret URL of the socket.
_TIMEOUT, _CHECK_SECONDS = 10, 5
_HISTORY_PAGES = 25
_OUTSIDERS = ("deleted", "is_bot", "is_restricted", "is_ultra_restricted", "is_stranger")
Json = dict[str, Any]
_NO_MARKUP = {"parse": "none", "unfurl_links": False, "unfurl_media": False}


class _NoThreadError(ChatError):
    """A reply is rejected, but a message in the channel would not be."""


_ERRORS: dict[str, type[ChatError]] = {
    **dict.fromkeys(
        ("message_not_found", "cant_update_message", "edit_window_closed", "block_mismatch"),
        MessageGoneError,
    ),
    **dict.fromkeys(("invalid_blocks", "msg_blocks_too_long", "msg_too_long"), ContentError),
    "restricted_action_non_threadable_channel": _NoThreadError,
    "restricted_action_thread_locked": _NoThreadError,
    "cannot_reply_to_message": _NoThreadError,
}
_ADVICE = {
    **dict.fromkeys(
        ("invalid_auth", "token_revoked", "token_expired", "account_inactive"),
        "Copy the token from the app's settings into the Secret again.",
    ),
    "not_allowed_token_type": "token must start with xoxb-, and appToken with xapp-.",
    "missing_scope": "Update the app from its manifest, and reinstall it.",
    "channel_not_found": "Set chat to the channel's ID, and invite the app to the channel.",
    "not_in_channel": "Invite the app to the channel.",
    "is_archived": "Unarchive the channel, or choose another one.",
}


class SlackBot(Bot):
    """A Slack app in one channel."""

    form, takes_comments = ChatFormat(str, 8000), True
    _identity: Json | None = None

    async def name(self) -> str:
        self._identity = await self._call("auth.test")
        return str(self._identity["user"])

    async def post(self, card: Card, reply_to: str | None = None) -> str:
        if reply_to:
            try:
                return await self._post(card, thread_ts=reply_to, reply_broadcast=True)
            except _NoThreadError as error:
                self._warn(f"{error} The bot posts such replies in the channel.")
        return await self._post(card)

    async def _post(self, card: Card, **where: object) -> str:
        content = {"channel": self.config.chat, **message_content(card, self.language), **where}
        return str((await self._call("chat.postMessage", content))["ts"])

    async def edit(self, message: str, card: Card) -> None:
        where = {"channel": self.config.chat, "ts": message}
        await self._call("chat.update", where | message_content(card, self.language))

    async def find(self, uid: str, since: datetime) -> str | None:
        query = {"channel": self.config.chat, "oldest": f"{since.timestamp():.0f}", "limit": 200}
        for _ in range(_HISTORY_PAGES):
            try:
                page = await self._call("conversations.history", query=query)
            except ChatError as error:
                if error.retry_after:
                    raise
                return None  # The scopes for reading are optional.
            own = (await self._self())["bot_id"]
            for message in page["messages"]:
                ids = (block.get("block_id", "") for block in message.get("blocks", ()))
                if message.get("bot_id") == own and any(id_.startswith(uid) for id_ in ids):
                    return str(message["ts"])
            if not (cursor := (page.get("response_metadata") or {}).get("next_cursor")):
                break
            query |= {"cursor": cursor}
        return None

    async def close(self) -> None:
        """Do nothing, because the SDK closes its connection after each call."""

    # --- Clicks -------------------------------------------------------------------------------

    async def check_listening(self) -> None:
        await self._call("users.info", query={"user": (await self._self())["user_id"]})
        async with self._socket(None):
            pass

    async def listen(
        self, click_handler: ClickHandler, connected: Callable[[], None], chats: Sequence[str]
    ) -> None:
        del chats  # Membership is that of the workspace.
        async with self._socket(click_handler) as socket:
            connected()
            failures = 0
            while failures < 3:  # noqa: PLR2004 - the SDK reconnects by itself at first
                await asyncio.sleep(_CHECK_SECONDS)
                failures = 0 if await socket.is_connected() else failures + 1
        raise ChatError("Slack: the Socket Mode connection has failed.")

    @asynccontextmanager
    async def _socket(self, click_handler: ClickHandler | None) -> AsyncIterator[SocketModeClient]:
        async def receive(client: AsyncBaseSocketModeClient, request: SocketModeRequest) -> None:
            try:
                if click_handler is not None:
                    await self._receive(click_handler, client, request)
            except Exception as error:  # noqa: BLE001 - the SDK's log is off
                why = str(error) if isinstance(error, ChatError) else type(error).__name__
                log.warning("failed to answer a user in Slack", error=why)

        token = self.config.app_token or self.config.token
        # With a wrong token, the SDK would retry forever.
        url = str((await self._call("apps.connections.open", token=token))["url"])
        socket = SocketModeClient(_read(token), logger=_SILENT, web_client=self._client())
        # The constructor replaces None with HTTPS_PROXY, regardless of NO_PROXY.
        socket.wss_uri, socket.proxy = url, proxy_for(f"http{url.removeprefix('ws')}")
        socket.socket_mode_request_listeners.append(receive)
        try:
            try:
                await asyncio.wait_for(socket.connect(), _TIMEOUT)  # type: ignore[no-untyped-call]
            except TimeoutError:
                route = "through the proxy" if socket.proxy else "directly"
                host = urlsplit(url).hostname
                raise ChatError(f"Slack's WebSocket at {host} cannot be reached {route}.") from None
            yield socket
        finally:
            await socket.close()  # type: ignore[no-untyped-call]

    async def _receive(
        self,
        click_handler: ClickHandler,
        client: AsyncBaseSocketModeClient,
        request: SocketModeRequest,
    ) -> None:
        payload, kind = request.payload, request.payload.get("type")
        asking = Card.saying(self.language.word(Phrase("Asking the cluster…")))
        waiting = dialog(asking, self.language)
        receipt: Json = {"envelope_id": request.envelope_id}
        if kind == "view_submission":
            receipt["payload"] = {"response_action": "update", "view": waiting}
        await client.send_socket_mode_response(receipt)  # Slack waits for only three seconds.
        event = payload.get("event") or {}
        if event.get("channel_type") == "im" and not {"bot_id", "subtype"} & event.keys():
            card = await self._member(event["user"])
            if not isinstance(card, Card):
                name = str(card.get("real_name") or card.get("name") or "")
                card = await click_handler.link(event["user"], name, event["text"])
            await self._post(card, channel=event["channel"])
        elif kind == "block_actions" and (
            ticket := Ticket.parse(payload["actions"][0].get("value", ""))
        ):
            user, opening = payload["user"]["id"], {"trigger_id": payload["trigger_id"]}
            view = (await self._call("views.open", opening | {"view": waiting}))["view"]
            await self._show(
                view, await self._stranger(user) or await click_handler.review(user, ticket)
            )
        elif kind == "view_submission" and (
            ticket := Ticket.parse(payload["view"]["private_metadata"])
        ):
            user, view = payload["user"]["id"], payload["view"]
            comment = view["state"]["values"]["comment"]["comment"].get("value")
            card = await self._stranger(user) or await click_handler.decide(user, ticket, comment)
            await self._show(view, card)

    async def _member(self, account: str) -> Json | Card:
        """A full member of the app's workspace or organization, or the answer for other users."""
        try:
            user: Json = (await self._call("users.info", query={"user": account}))["user"]
            own = await self._self()
        except ChatError as error:
            return self._failed(error)
        enterprise = (user.get("enterprise_user") or {}).get("enterprise_id")
        is_ours = user.get("team_id") == own["team_id"] or (
            enterprise and enterprise == own.get("enterprise_id")
        )
        if is_ours and not any(map(user.get, _OUTSIDERS)):
            return user
        return Card.saying(self.language.word(NOT_A_MEMBER))

    async def _stranger(self, account: str) -> Card | None:
        member = await self._member(account)
        return member if isinstance(member, Card) else None

    async def _show(self, view: Json, card: Card) -> None:
        async def update(shown: Card) -> None:
            content = {"view_id": view["id"], "view": dialog(shown, self.language)}
            await self._call("views.update", content)

        try:
            await update(card)
        except ChatError as error:
            if not card.tickets:  # A decision may have been recorded.
                raise
            await update(self._failed(error))

    # --- Calls --------------------------------------------------------------------------------

    async def _self(self) -> Json:
        self._identity = self._identity or await self._call("auth.test")
        return self._identity

    def _client(self, token: SecretReference | None = None) -> AsyncWebClient:
        url = f"{self.config.api_url or 'https://slack.com/api'}/"
        # Without retry handlers: they would post a second message after a lost answer.
        client = AsyncWebClient(
            _read(token or self.config.token), url, _TIMEOUT, logger=_SILENT, retry_handlers=[]
        )
        client.proxy = proxy_for(url)  # The SDK's own choice ignores NO_PROXY.
        return client

    async def _call(
        self,
        method: str,
        body: Json | None = None,
        *,
        query: Json | None = None,
        token: SecretReference | None = None,
    ) -> Json:
        try:
            answer = await self._client(token).api_call(method, json=body, params=query)
        except SlackApiError as error:
            raise _failure(method, error.response) from None
        except (SlackClientError, aiohttp.ClientError, OSError) as error:
            raise ChatError(f"Slack is not responding ({type(error).__name__}).") from None
        return answer.data if isinstance(answer.data, dict) else {}


def _read(token: SecretReference) -> str:
    try:
        return token.read()
    except ConfigError as error:
        raise ChatError(str(error)) from None


def _failure(method: str, response: Any) -> ChatError:
    """Return the error for a failed call to Slack, with advice and the time to wait.

    Slack reports most errors in JSON with the status 200. A response without that is a proxy's.
    """
    data = getattr(response, "data", None)
    wait = str(response.headers.get("Retry-After", ""))
    if isinstance(data, dict) and data.get("error"):
        code = clip(str(data["error"]), 80)
        text = f"Slack rejected {method} ({code}). {_ADVICE.get(code, '')}".strip()
    else:
        code, status = "", getattr(response, "status_code", None) or response.status
        text = f"The response to {method} is not from Slack's API (HTTP {status}). Check the proxy."
    return _ERRORS.get(code, ChatError)(text, float(wait) if wait.isdecimal() else 0.0)


def message_content(card: Card, language: Language) -> Json:
    buttons = [
        {"text": _plain(language.word(LABELS[ticket.decision])), "value": str(ticket)}
        | {"style": "primary" if ticket.decision == "Approve" else "danger"}
        for ticket in card.tickets
    ]
    blocks = [_body(card), *_prompt(card), *_actions(*buttons, *_link(card))]
    separator = " – " if card.text.result else ": "  # The title of a result ends with a period.
    # Phones show this text in their notifications.
    text = escape(separator.join(filter(None, (card.title, card.text.subject))))
    return {"text": text, "blocks": blocks, **_NO_MARKUP}


def dialog(card: Card, language: Language) -> Json:
    """A modal view. Its submit button confirms the card's ticket, if there is one."""
    view: Json = {"type": "modal", "title": _plain("Countersign")}
    if not card.tickets:
        return view | {"blocks": [_body(card), *_prompt(card), *_actions(*_link(card))]}
    [ticket] = card.tickets
    comment = {
        "type": "input",
        "block_id": "comment",
        "optional": not card.needs_comment,
        "label": _plain(language.word(Phrase("Comment"))),
        "element": {"type": "plain_text_input", "action_id": "comment", "max_length": 1024},
    }
    return view | {
        "blocks": [_body(card), *_actions(*_link(card)), comment, *_prompt(card)],
        "submit": _plain(language.word(LABELS[ticket.decision])),
        "private_metadata": str(ticket),
    }


def _body(card: Card) -> Json:
    words = [_bold(card.title), *({"type": "text", "text": f"\n{line}"} for line in card.body)]
    for mention in card.mentions:
        if not mention.startswith("@"):  # Mentions with @ are Telegram user names.
            kind = "usergroup" if mention.startswith("S") else "user"
            words += [{"type": "text", "text": " "}, {"type": kind, f"{kind}_id": mention}]
    parts = [{"type": "rich_text_section", "elements": words}, *_code("\n".join(card.text.diff))]
    block = {"type": "rich_text", "elements": parts}
    # ``find`` looks for the UID. Slack asks for a new ID in each version of a message.
    return block | ({"block_id": f"{card.uid}.{secrets.token_hex(4)}"} if card.uid else {})


def _prompt(card: Card) -> list[Json]:
    parts = _code(card.text.command)
    if card.text.prompt:
        parts.insert(0, {"type": "rich_text_section", "elements": [_bold(card.text.prompt)]})
    return [{"type": "rich_text", "elements": parts}] if parts else []


def _link(card: Card) -> list[Json]:
    return [{"text": _plain(card.text.link_text), "url": card.text.url}] if card.text.url else []


def _actions(*buttons: Json) -> list[Json]:
    elements = [{"type": "button", **button} for button in buttons]
    return [{"type": "actions", "elements": elements}] if elements else []


def _code(text: str) -> list[Json]:
    elements = [{"type": "text", "text": text}]
    return [{"type": "rich_text_preformatted", "elements": elements}] if text else []


def _bold(text: str) -> Json:
    return {"type": "text", "text": text, "style": {"bold": True}}


def _plain(text: str) -> Json:
    return {"type": "plain_text", "text": text, "emoji": False}
