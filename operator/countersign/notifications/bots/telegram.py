"""A Telegram bot, which receives clicks by long polling. Its URLs contain the token.

Messages have no ``parse_mode``, so nothing is markup. Telegram still turns addresses, names and
commands into links unless they are inside code.
"""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property, partial
from http import HTTPStatus
from typing import Any

import structlog

from countersign.errors import ConfigError
from countersign.i18n.phrase import Phrase
from countersign.network.http import HttpClient, NoAnswerError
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
from countersign.notifications.text.layout import ChatFormat, utf16_length
from countersign.text.untrusted import clip

log = structlog.get_logger()
Json = dict[str, Any]
_POLL_SECONDS, _MAX_ANSWER = 20, 4 << 20
_MAX_TEXT, _MAX_ALERT, _MAX_ENTITIES = 4096, 200, 60
"""Telegram ignores entities after the hundredth. The others are left for mentions."""
_FORMAT = ChatFormat(str, _MAX_TEXT)
_LINKABLE = re.compile(r"[@#$/]|[.:。．｡]\S|\d[-\d ()]{5}")
_MEMBERS = ("creator", "administrator", "member")
_ADVICE = {
    "unauthorized": "Copy the token from BotFather into the Secret again.",
    "chat not found": "Set chat to the group's ID, and add the bot to the group.",
    "kicked": "Add the bot to the group again.",
    "conflict": "Each cluster needs a bot of its own, without a webhook.",
}


class _NotModifiedError(ChatError):
    """The message already has this content."""


_ERRORS = {
    "not modified": _NotModifiedError,
    "message to edit not found": MessageGoneError,
    "can't be edited": MessageGoneError,
    "too long": ContentError,
    "url": ContentError,
}


class TelegramBot(Bot):
    """A Telegram bot in one group."""

    limit, takes_comments = 3600, False
    _offset = 0

    @cached_property
    def _http(self) -> HttpClient:
        return HttpClient(timeout=partial(asyncio.timeout, _POLL_SECONDS + 10))

    async def name(self) -> str:
        return str((await self._call("getMe"))["username"])

    async def post(self, card: Card, reply_to: str | None = None) -> str:
        content = self._content(card)
        if reply_to:
            reply = {"message_id": int(reply_to), "allow_sending_without_reply": True}
            content["reply_parameters"] = reply
        sent = await self._call("sendMessage", chat_id=self.config.chat, **content)
        return str(sent["message_id"])

    async def edit(self, message: str, card: Card) -> None:
        await self._edit(self.config.chat, int(message), card)

    async def _edit(self, chat: str, message: int, card: Card) -> None:
        content = self._content(card)
        with suppress(_NotModifiedError):
            await self._call("editMessageText", chat_id=chat, message_id=message, **content)

    async def close(self) -> None:
        await self._http.close()

    # --- Clicks -------------------------------------------------------------------------------

    async def check_listening(self) -> None:
        if (await self._call("getWebhookInfo")).get("url"):
            raise ChatError("The bot has a webhook, so it cannot poll. Use a bot of its own.")

    async def listen(self, click_handler: ClickHandler, connected: Callable[[], None]) -> None:
        seconds = 0
        while True:
            kinds = ["message", "callback_query"]
            updates = await self._call(
                "getUpdates", offset=self._offset, timeout=seconds, allowed_updates=kinds
            )
            connected()
            seconds = _POLL_SECONDS
            for each in updates:
                try:
                    await self._receive(click_handler, each)
                except Exception as error:  # noqa: BLE001 - one update must not block the others
                    why = str(error) if isinstance(error, ChatError) else type(error).__name__
                    log.warning("failed to answer a user in Telegram", error=why)
                self._offset = each["update_id"] + 1  # Only now, so that a crash loses no click.

    async def _receive(self, click_handler: ClickHandler, update: Json) -> None:
        if query := update.get("callback_query"):
            answer = await self._clicked(click_handler, query)
            text = _FORMAT.cut(" ".join((answer.title, *answer.body)), _MAX_ALERT)
            await self._call(
                "answerCallbackQuery", callback_query_id=query["id"], text=text, show_alert=True
            )
        elif (message := update.get("message")) and message["chat"]["type"] == "private":
            user, text = str(message["from"]["id"]), message.get("text", "")
            card = await self._stranger(user) or await click_handler.link(user, text)
            await self._call("sendMessage", chat_id=user, **self._content(card))

    async def _clicked(self, click_handler: ClickHandler, query: Json) -> Card:
        """A click in the group asks for a confirmation. Only one in the private chat decides."""
        user, message = str(query["from"]["id"]), query["message"]
        if (ticket := Ticket.parse(query.get("data", ""))) is None:
            return Card.saying(self.language.word(Phrase("Nothing was recorded.")))
        if (rejection := await self._stranger(user)) is not None:
            return rejection
        if str(message["chat"]["id"]) == user:
            card = await click_handler.decide(user, ticket, None)
            with suppress(ChatError):  # The alert reports it as well.
                await self._edit(user, message["message_id"], card)
            return card
        card = await click_handler.review(user, ticket)
        if not card.tickets and not card.text.command:
            return card
        try:
            await self._call("sendMessage", chat_id=user, **self._content(card))
        except ChatError as error:
            return Card.saying(self.language.word(Phrase("Nothing was recorded.")), str(error))
        return Card.saying(
            self.language.word(Phrase("Continue in your private chat with the bot."))
        )

    async def _stranger(self, user: str) -> Card | None:
        """The answer for a user who is not an unrestricted member of the group."""
        try:
            member = await self._call("getChatMember", chat_id=self.config.chat, user_id=int(user))
        except ChatError as error:
            return Card.saying(self.language.word(Phrase("Nothing was recorded.")), str(error))
        is_member = member["status"] in _MEMBERS
        return None if is_member else Card.saying(self.language.word(NOT_A_MEMBER))

    # --- Content and calls --------------------------------------------------------------------

    def _content(self, card: Card) -> Json:
        buttons = [
            {"text": self.language.word(LABELS[each.decision]), "callback_data": str(each)}
            for each in card.tickets
        ]
        links = [{"text": card.text.link_text, "url": card.text.url}] if card.text.url else []
        text, entities = _text(card)
        return {
            "text": text,
            "entities": entities,
            "link_preview_options": {"is_disabled": True},
            "reply_markup": {"inline_keyboard": [row for row in (buttons, links) if row]},
        }

    async def _call(self, method: str, **parameters: Any) -> Any:
        try:
            base = self.config.api_url or "https://api.telegram.org"
            response = await self._http.send(
                "POST",
                f"{base}/bot{self.config.token.read()}/{method}",
                headers={"Content-Type": "application/json"},
                body=json.dumps(parameters).encode(),
                read=_MAX_ANSWER,
            )
            answer = json.loads(response.body)
        except (ConfigError, NoAnswerError) as error:
            raise ChatError(f"Telegram cannot be reached: {error}.") from None
        except ValueError:
            raise ChatError(f"Telegram's response is invalid (HTTP {response.code}).") from None
        if not answer.get("ok"):
            raise _failure(method, answer)
        return answer.get("result")


def _failure(method: str, answer: Json) -> ChatError:
    said, more = clip(str(answer.get("description")), 120), answer.get("parameters") or {}
    advice = next((text for words, text in _ADVICE.items() if words in said.lower()), "")
    if answer.get("error_code") == HTTPStatus.NOT_FOUND:
        advice = _ADVICE["unauthorized"]
    if moved := more.get("migrate_to_chat_id"):
        advice = f"The group has a new ID. Set chat to {moved}."
    kind = next((each for words, each in _ERRORS.items() if words in said.lower()), ChatError)
    text = f"Telegram rejected {method} ({said}). {advice}".strip()
    return kind(text, float(more.get("retry_after") or 0))


def _text(card: Card) -> tuple[str, list[Json]]:
    """The text of a message, and its entities, whose offsets count UTF-16 units."""
    body = card.body if len(card.body) <= _MAX_ENTITIES else ()
    pieces = [(card.title, "bold")]
    for line in body:
        pieces += [("\n", ""), *_guarded(line)]
    blocks = (() if body else card.body, card.text.diff, (card.text.command,))
    for block in filter(None, map("\n".join, blocks)):
        pieces += [("\n", ""), (block, "pre")]
    if names := " ".join(each for each in card.mentions if each.startswith("@")):
        pieces.append((f"\n{names}", ""))
    room = _MAX_TEXT - sum(utf16_length(text) for text, _ in pieces)
    if card.text.small_print and room > _MAX_ALERT:
        pieces += [("\n\n", ""), *_guarded(_FORMAT.cut(card.text.small_print, room - 2))]
    entities, offset = [], 0
    for text, kind in pieces:
        if kind:
            entities.append({"type": kind, "offset": offset, "length": utf16_length(text)})
        offset += utf16_length(text)
    return "".join(text for text, _ in pieces), entities


def _guarded(line: str) -> list[tuple[str, str]]:
    """Split a line so that all words that could become a link are in one piece of code."""
    if not (found := list(_LINKABLE.finditer(line))):
        return [(line, "")]
    start = line.rfind(" ", 0, found[0].start()) + 1
    end = f"{line} ".index(" ", found[-1].end())
    return [(line[:start], ""), (line[start:end], "code"), (line[end:], "")]
