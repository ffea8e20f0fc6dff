"""The interface of a chat service. Each service implements ``Bot`` in one file."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

import structlog

from countersign.errors import CountersignError
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.ticket import ChatDecision, Ticket
from countersign.notifications.config import BotConfig
from countersign.notifications.text.layout import ChatFormat, ChatMessage

log = structlog.get_logger()
LABELS: dict[ChatDecision, Phrase] = {"Approve": Phrase("Approve"), "Deny": Phrase("Deny")}
NOT_RECORDED = Phrase("Nothing was recorded.")
NOT_A_MEMBER = Phrase("Only full members can decide in chat, not guests or bots.")


class ChatError(CountersignError):
    """A call has failed. The message contains no secrets; ``retry_after`` is in seconds."""

    def __init__(self, message: str, retry_after: float = 0.0) -> None:
        super().__init__(message)
        self.retry_after = retry_after


class MessageGoneError(ChatError):
    """The message was deleted, or can no longer be edited."""


class ContentError(ChatError):
    """The service rejects the content of the message."""


@dataclass(frozen=True)
class Card:
    """A message. ``uid`` is that of its request, and ``mentions`` come from the configuration."""

    text: ChatMessage
    tickets: tuple[Ticket, ...] = ()
    mentions: tuple[str, ...] = ()
    uid: str = ""
    needs_comment: bool = False

    @classmethod
    def saying(cls, headline: str, *lines: str) -> Card:
        """A short message."""
        return cls(ChatMessage(headline, lines=lines))

    @property
    def title(self) -> str:
        return " · ".join(filter(None, (self.text.headline, self.text.cluster)))

    @property
    def body(self) -> tuple[str, ...]:
        text = self.text
        return tuple(filter(None, (*text.result, text.subject, text.outcome, *text.lines)))


class ClickHandler(Protocol):
    """Answers users. ``account`` is the ID of a full member. No method raises ``ApiError``."""

    async def link(self, account: str, name: str, code: str) -> Card:
        """Link an account with a one-time code. Its user has chosen its ``name``."""

    async def review(self, account: str, ticket: Ticket) -> Card:
        """Return the request with the ticket to confirm, or without one the reason."""

    async def decide(self, account: str, ticket: Ticket, comment: str | None) -> Card:
        """Record a confirmed decision. Returns what has happened."""


class Bot(ABC):
    """A bot in one chat. Its methods raise ``ChatError``, and read the token for each call."""

    form: ChatFormat
    takes_comments: bool

    def __init__(self, config: BotConfig, language: Language) -> None:
        self.config = config
        self.language = language.for_chat
        self.warnings: list[str] = []
        """What it works around, and what an administrator can do about it."""

    def _failed(self, error: ChatError) -> Card:
        """The answer to a click that has failed before any decision."""
        return Card.saying(self.language.word(NOT_RECORDED), str(error))

    def _warn(self, warning: str) -> None:
        if warning not in self.warnings:
            self.warnings.append(warning)
            log.warning("a bot is misconfigured", chat=self.config.chat, warning=warning)

    @abstractmethod
    async def name(self) -> str:
        """Check the token, and return the name of the bot."""

    @abstractmethod
    async def post(self, card: Card, reply_to: str | None = None) -> str:
        """Send a message, and return its ID."""

    @abstractmethod
    async def edit(self, message: str, card: Card) -> None:
        """Replace the content of a message."""

    async def find(self, uid: str, since: datetime) -> str | None:
        """The ID of the bot's message about a request; None if it cannot be found."""
        del uid, since
        return None

    @abstractmethod
    async def check_listening(self) -> None:
        """Check what ``listen`` needs, while the relay keeps running."""

    @abstractmethod
    async def listen(
        self, click_handler: ClickHandler, connected: Callable[[], None], chats: Sequence[str]
    ) -> None:
        """Pass clicks and private messages to ``click_handler`` until the connection fails.

        It listens for all bots with its token, which are in ``chats``.
        """

    @abstractmethod
    async def close(self) -> None:
        """Close all connections."""
