"""A Slack app: the Web API for messages, and Socket Mode for clicks.

Untrusted text is only in ``plain_text`` and in the ``text`` elements of rich text, where Slack
reads no markup.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from datetime import datetime
from typing import Any

import aiohttp
import structlog
from slack_sdk.errors import SlackApiError, SlackClientError
from slack_sdk.socket_mode.aiohttp import SocketModeClient
from slack_sdk.socket_mode.async_client import AsyncBaseSocketModeClient
from slack_sdk.socket_mode.request import SocketModeRequest
from slack_sdk.web.async_client import AsyncWebClient

from countersign.errors import ConfigError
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
from countersign.text.untrusted import clip

log = structlog.get_logger()
_SILENT = logging.getLogger("countersign.slack-sdk")
_SILENT.setLevel(logging.CRITICAL + 1)  # The SDK logs payloads and the secret URL of the socket.
Json = dict[str, Any]
_TIMEOUT, _CHECK_SECONDS = 10, 5
_NO_MARKUP = {"parse": "none", "unfurl_links": False, "unfurl_media": False}
_OUTSIDERS = ("deleted", "is_bot", "is_restricted", "is_ultra_restricted", "is_stranger")
_ERRORS: dict[str, type[ChatError]] = {
    **dict.fromkeys(
        ("message_not_found", "cant_update_message", "edit_window_closed", "block_mismatch"),
        MessageGoneError,
    ),
    **dict.fromkeys(("invalid_blocks", "msg_blocks_too_long", "msg_too_long"), ContentError),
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

    limit, takes_comments = 8000, True
    _identity: Json | None = None

    async def name(self) -> str:
        return str((await self._self())["user"])

    async def post(self, card: Card, reply_to: str | None = None) -> str:
        thread = {"thread_ts": reply_to, "reply_broadcast": True} if reply_to else {}
        content = self._message(card) | thread
        return str((await self._call("chat.postMessage", content))["ts"])

    async def edit(self, message: str, card: Card) -> None:
        await self._call("chat.update", self._message(card) | {"ts": message})

    async def find(self, uid: str, since: datetime) -> str | None:
        query = {"channel": self.config.chat, "oldest": f"{since.timestamp():.0f}", "limit": 200}
        try:
            found = await self._call("conversations.history", query=query)
        except ChatError as error:
            if error.retry_after:
                raise
            return None  # The scopes for reading are optional.
        own = (await self._self())["bot_id"]
        for each in found["messages"]:
            blocks = (block.get("block_id", "") for block in each.get("blocks", ()))
            if each.get("bot_id") == own and uid in blocks:
                return str(each["ts"])
        return None

    async def close(self) -> None:
        """The SDK closes its connection after each call."""

    # --- Clicks -------------------------------------------------------------------------------

    async def check_listening(self) -> None:
        await self._socket_url()

    async def _socket_url(self) -> str:
        return str((await self._call("apps.connections.open", token=self.config.app_token))["url"])

    async def listen(self, click_handler: ClickHandler, connected: Callable[[], None]) -> None:
        async def receive(client: AsyncBaseSocketModeClient, request: SocketModeRequest) -> None:
            try:
                await self._receive(click_handler, client, request)
            except Exception as error:  # noqa: BLE001 - the SDK's log is off
                why = str(error) if isinstance(error, ChatError) else type(error).__name__
                log.warning("failed to answer a user in Slack", error=why)

        url = await self._socket_url()  # With a wrong token, the SDK would retry forever.
        token, web = _read(self.config.app_token or self.config.token), self._client()
        socket = SocketModeClient(token, logger=_SILENT, web_client=web, proxy=web.proxy)
        socket.wss_uri = url
        socket.socket_mode_request_listeners.append(receive)
        try:
            await asyncio.wait_for(socket.connect(), _TIMEOUT)  # type: ignore[no-untyped-call]
            connected()
            failures = 0
            while failures < 3:  # noqa: PLR2004 - the SDK reconnects by itself at first
                await asyncio.sleep(_CHECK_SECONDS)
                failures = 0 if await socket.is_connected() else failures + 1
        except TimeoutError:
            pass
        finally:
            await socket.close()  # type: ignore[no-untyped-call]
        raise ChatError("Slack: the Socket Mode connection has failed.")

    async def _receive(
        self,
        click_handler: ClickHandler,
        client: AsyncBaseSocketModeClient,
        request: SocketModeRequest,
    ) -> None:
        payload, kind = request.payload, request.payload.get("type")
        waiting = self._dialog(Card.saying(self.language.word(Phrase("Asking the cluster…"))))
        receipt: Json = {"envelope_id": request.envelope_id}
        if kind == "view_submission":
            receipt["payload"] = {"response_action": "update", "view": waiting}
        await client.send_socket_mode_response(receipt)  # Slack waits for only three seconds.
        event = payload.get("event") or {}
        if event.get("channel_type") == "im" and not {"bot_id", "subtype"} & event.keys():
            card = await self._stranger(event["user"]) or await click_handler.link(
                event["user"], event["text"]
            )
            await self._call(
                "chat.postMessage", self._message(card) | {"channel": event["channel"]}
            )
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

    async def _stranger(self, account: str) -> Card | None:
        """The answer for a user who is not a full member of the app's workspace or organization."""
        try:
            user = (await self._call("users.info", query={"user": account}))["user"]
            own = await self._self()
        except ChatError as error:
            return Card.saying(self.language.word(Phrase("Nothing was recorded.")), str(error))
        enterprise = (user.get("enterprise_user") or {}).get("enterprise_id")
        is_ours = user.get("team_id") == own["team_id"] or (
            enterprise and enterprise == own.get("enterprise_id")
        )
        if is_ours and not any(map(user.get, _OUTSIDERS)):
            return None
        return Card.saying(self.language.word(NOT_A_MEMBER))

    async def _show(self, view: Json, card: Card) -> None:
        await self._call("views.update", {"view_id": view["id"], "view": self._dialog(card)})

    # --- Blocks -------------------------------------------------------------------------------

    def _message(self, card: Card) -> Json:
        buttons: list[Json] = [
            {"text": _plain(self.language.word(LABELS[each.decision])), "value": str(each)}
            | {"style": "primary" if each.decision == "Approve" else "danger"}
            for each in card.tickets
        ]
        if card.text.url:
            buttons.append({"text": _plain(card.text.link_text), "url": card.text.url})
        elements = [{"type": "button", **each} for each in buttons]
        actions = [{"type": "actions", "elements": elements}] if elements else []
        text = escape(": ".join(filter(None, (card.title, card.text.subject))))
        content = {"text": text, "blocks": _blocks(card) + actions}
        return {"channel": self.config.chat, **content, **_NO_MARKUP}

    def _dialog(self, card: Card) -> Json:
        view: Json = {"type": "modal", "title": _plain("Countersign"), "blocks": _blocks(card)}
        for ticket in card.tickets:
            field = {"type": "plain_text_input", "action_id": "comment", "max_length": 1024}
            label = _plain(self.language.word(Phrase("Comment")))
            comment = {"type": "input", "block_id": "comment", "optional": True, "label": label}
            view["blocks"].append(comment | {"element": field})
            view["submit"] = _plain(self.language.word(LABELS[ticket.decision]))
            view["private_metadata"] = str(ticket)
        return view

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
    """Most errors come with the status 200. A proxy's error has no JSON."""
    data = getattr(response, "data", None)
    code = clip(str(data.get("error")), 80) if isinstance(data, dict) else "invalid response"
    wait = str(response.headers.get("Retry-After", ""))
    text = f"Slack rejected {method} ({code}). {_ADVICE.get(code, '')}".strip()
    return _ERRORS.get(code, ChatError)(text, float(wait) if wait.isdecimal() else 0.0)


def _plain(text: str) -> Json:
    return {"type": "plain_text", "text": text, "emoji": False}


def _blocks(card: Card) -> list[Json]:
    words: list[Json] = [{"type": "text", "text": card.title, "style": {"bold": True}}]
    words += [{"type": "text", "text": f"\n{each}"} for each in card.body]
    for each in card.mentions:
        if not each.startswith("@"):  # Those are names in Telegram.
            kind = "usergroup" if each.startswith("S") else "user"
            words += [{"type": "text", "text": " "}, {"type": kind, f"{kind}_id": each}]
    parts = [{"type": "rich_text_section", "elements": words}]
    parts += [
        {"type": "rich_text_preformatted", "elements": [{"type": "text", "text": each}]}
        for each in ("\n".join(card.text.diff), card.text.command)
        if each
    ]
    blocks: list[Json] = [{"type": "rich_text", "elements": parts}]
    if card.uid:
        blocks[0]["block_id"] = card.uid
    if card.text.small_print:
        blocks.append({"type": "context", "elements": [_plain(card.text.small_print)]})
    return blocks
