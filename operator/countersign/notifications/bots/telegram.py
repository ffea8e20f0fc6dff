"""A Telegram bot, which receives clicks by long polling. Its URLs contain the token.

Messages have no ``parse_mode``, so nothing is markup. Telegram still turns addresses, names and
commands into links unless they are inside code.
"""

import asyncio
import json
import re
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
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
    NOT_RECORDED,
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
_MAX_ALERT = 200
_GENERAL_TOPIC = 1
"""Telegram rejects this ID, and uses this topic for messages that name none."""
_MEMBERS = ("creator", "administrator", "member")
_ADVICE = {
    "unauthorized": "Copy the token from BotFather into the Secret again.",
    "chat not found": "Set chat to the group's ID, and add the bot to the group.",
    "kicked": "Add the bot to the group again.",
    "thread not found": "Set topic to the ID of a topic of this group.",
    "topic_closed": "Reopen the topic, or choose another one.",
    "conflict": "Each cluster needs a bot of its own, without a webhook.",
}
_Piece = tuple[str, str]
"""A text, and the type of its entity or nothing."""
_MAX_ENTITIES = 80
"""Telegram ignores entities after the hundredth. The others are left for mentions."""
_LINKABLE = re.compile(r"[@#$/]|\.[^\s”]|:[^\s\d]|[。．｡][!-~]|\d[-\d ()]{5}")
_TIME = re.compile(r"(?<!\S)\d{4}-\d\d-\d\d \d\d:\d\d(?= )")


class _NotModifiedError(ChatError):
    """The message already has this content."""


class _LinkError(ChatError):
    """A button cannot have this URL, for example because its host has no dot."""


class _MovedError(ChatError):
    """The group has become a supergroup with another ID, in which messages have new IDs."""

    chat = ""


_ERRORS = {
    "not modified": _NotModifiedError,
    "message to edit not found": MessageGoneError,
    "can't be edited": MessageGoneError,
    "too long": ContentError,
    "url": _LinkError,
}


class TelegramBot(Bot):
    """A Telegram bot in one group.

    The ID of a message is a number, or ``GROUP:NUMBER`` if the group's ID has changed.
    """

    form, takes_comments = ChatFormat(str, 3600), False
    _offset = 0

    @cached_property
    def _moved(self) -> dict[str, str]:
        """The new ID of each group that Telegram has migrated, by its old ID."""
        return {}

    @cached_property
    def _http(self) -> HttpClient:
        return HttpClient(timeout=partial(asyncio.timeout, _POLL_SECONDS + 10))

    async def name(self) -> str:
        return str((await self._call("getMe"))["username"])

    async def post(self, card: Card, reply_to: str | None = None) -> str:
        async def send(chat: str) -> str:
            where: Json = {"chat_id": chat}
            if self.config.topic not in (None, _GENERAL_TOPIC):
                where["message_thread_id"] = self.config.topic
            if reply_to and (first := self._place(reply_to))[0] == chat:
                reply = {"message_id": first[1], "allow_sending_without_reply": True}
                where["reply_parameters"] = reply
            number = (await self._send("sendMessage", card, **where))["message_id"]
            return str(number) if chat == self.config.chat else f"{chat}:{number}"

        return await self._in_group(self.config.chat, send)

    async def edit(self, message: str, card: Card) -> None:
        try:
            await self._edit(*self._place(message), card)
        except _MovedError as error:
            raise MessageGoneError(str(error)) from None

    def _place(self, message: str) -> tuple[str, int]:
        chat, _, number = message.rpartition(":")
        return chat or self.config.chat, int(number)

    async def _edit(self, chat: str, message: int, card: Card) -> None:
        with suppress(_NotModifiedError):
            await self._send("editMessageText", card, chat_id=chat, message_id=message)

    async def close(self) -> None:
        await self._http.close()

    # --- Clicks -------------------------------------------------------------------------------

    async def check_listening(self) -> None:
        if (await self._call("getWebhookInfo")).get("url"):
            raise ChatError("The bot has a webhook, so it cannot poll. Use a bot of its own.")
        own = str((await self._call("getMe"))["id"])
        if await self._status(self.config.chat, own) != "administrator":
            self._warn("Make the bot an administrator, or it may fail to check who is a member.")

    async def listen(
        self, click_handler: ClickHandler, connected: Callable[[], None], chats: Sequence[str]
    ) -> None:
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
                    await self._receive(click_handler, each, chats)
                except Exception as error:  # noqa: BLE001 - one update must not block the others
                    why = str(error) if isinstance(error, ChatError) else type(error).__name__
                    log.warning("failed to answer a user in Telegram", error=why)
                self._offset = each["update_id"] + 1  # Only now, so that a crash loses no click.

    async def _receive(
        self, click_handler: ClickHandler, update: Json, chats: Sequence[str]
    ) -> None:
        if query := update.get("callback_query"):
            answer = await self._clicked(click_handler, query, chats)
            text = self.form.cut(" ".join((answer.title, *answer.body)), _MAX_ALERT)
            await self._call(
                "answerCallbackQuery", callback_query_id=query["id"], text=text, show_alert=True
            )
        elif (message := update.get("message")) and message["chat"]["type"] == "private":
            sender, text = message["from"], message.get("text", "")
            user, name = str(sender["id"]), sender.get("username") or sender.get("first_name", "")
            card = await self._stranger(user, chats) or await click_handler.link(user, name, text)
            await self._send("sendMessage", card, chat_id=user)

    async def _clicked(
        self, click_handler: ClickHandler, query: Json, chats: Sequence[str]
    ) -> Card:
        """Handle a click on a button, and return the answer for the user.

        A click in a group only sends a confirmation to the private chat, where a click decides.
        """
        user, message = str(query["from"]["id"]), query["message"]
        where = str(message["chat"]["id"])
        if (ticket := Ticket.parse(query.get("data", ""))) is None:
            return Card.saying(self.language.word(NOT_RECORDED))
        if rejection := await self._stranger(user, sorted(chats, key=lambda chat: chat != where)):
            return rejection
        if where == user:
            card = await click_handler.decide(user, ticket, None)
            with suppress(ChatError):  # The alert reports it as well.
                await self._edit(user, message["message_id"], card)
            return card
        card = await click_handler.review(user, ticket)
        if not card.tickets and not card.text.command:
            return card
        try:
            await self._send("sendMessage", card, chat_id=user)
        except ChatError as error:
            return self._failed(error)
        return Card.saying(
            self.language.word(Phrase("Continue in your private chat with the bot."))
        )

    async def _stranger(self, user: str, chats: Sequence[str]) -> Card | None:
        """The answer for a user who is not an unrestricted member of any of the groups."""
        answer = Card.saying(self.language.word(NOT_A_MEMBER))
        for chat in chats:
            try:
                if await self._status(chat, user) in _MEMBERS:
                    return None
            except ChatError as error:  # One team's broken group must not lock out the others.
                answer = self._failed(error)
        return answer

    async def _status(self, group: str, user: str) -> str:
        async def ask(chat: str) -> str:
            return str(
                (await self._call("getChatMember", chat_id=chat, user_id=int(user)))["status"]
            )

        return await self._in_group(group, ask)

    # --- Content and calls --------------------------------------------------------------------

    async def _in_group(self, group: str, call: Callable[[str], Awaitable[str]]) -> str:
        """Make a call with the present ID of a group."""
        try:
            return await call(self._moved.get(group, group))
        except _MovedError as error:
            self._moved[group] = error.chat
            self._warn(f"The group {group} has a new ID. Set chat to {error.chat}.")
            return await call(error.chat)

    async def _send(self, method: str, card: Card, **where: Any) -> Any:
        try:
            return await self._call(method, **where, **self._content(card))
        except _LinkError:
            self._warn("Telegram rejects webPage in a button, so messages have the link as text.")
            text = replace(card.text, url="", lines=(*card.text.lines, card.text.url))
            return await self._call(method, **where, **self._content(replace(card, text=text)))

    def _content(self, card: Card) -> Json:
        buttons = [
            {"text": self.language.word(LABELS[each.decision]), "callback_data": str(each)}
            for each in card.tickets
        ]
        links = [{"text": card.text.link_text, "url": card.text.url}] if card.text.url else []
        text, entities = text_and_entities(card)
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
    kind = next((each for words, each in _ERRORS.items() if words in said.lower()), ChatError)
    text = f"Telegram rejected {method} ({said}). {advice}".strip()
    if chat := more.get("migrate_to_chat_id"):
        moved = _MovedError(text)
        moved.chat = str(chat)
        return moved
    return kind(text, float(more.get("retry_after") or 0))


def text_and_entities(card: Card) -> tuple[str, list[dict[str, Any]]]:
    """Return a card as the text of a Telegram message, and the entities that format it.

    The offsets and lengths of entities count UTF-16 code units.
    """
    body = [piece for line in card.body for piece in (("\n", ""), *_guarded(line))]
    prompt = [("\n\n", ""), *_guarded(card.text.prompt, "bold")] if card.text.prompt else []
    if sum(bool(kind) for _, kind in (*body, *prompt)) > _MAX_ENTITIES:
        body, prompt = _block("\n".join(card.body)), _block(card.text.prompt)
    names = " ".join(mention for mention in card.mentions if mention.startswith("@"))
    pieces = [
        *_guarded(card.title, "bold"),
        *body,
        (names and f"\n{names}", ""),
        *_block("\n".join(card.text.diff)),
        *prompt,
        *_block(card.text.command),
    ]
    entities, offset = [], 0
    for text, kind in pieces:
        if kind and text:
            entities.append({"type": kind, "offset": offset, "length": utf16_length(text)})
        offset += utf16_length(text)
    return "".join(text for text, _ in pieces), entities


def _block(text: str) -> list[_Piece]:
    return [("\n", ""), (text, "pre")] if text else []


def _guarded(line: str, kind: str = "") -> Iterator[_Piece]:
    """Split a line so that each word that could become a link is a piece of code."""
    without_times = _TIME.sub(lambda time: "x" * len(time[0]), line)
    position = 0
    while match := _LINKABLE.search(without_times, position):
        start = max(position, line.rfind(" ", 0, match.start()) + 1)
        end = f"{line} ".index(" ", match.end())
        start = match.start() - len(line[start : match.start()].lstrip("(“"))
        end = match.end() + len(line[match.end() : end].rstrip(").,:;?”"))
        yield from ((line[position:start], kind), (line[start:end], "code"))
        position = end
    yield line[position:], kind
