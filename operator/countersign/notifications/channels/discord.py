"""Messages for Discord's webhooks.

Words that could be read as markup are in code spans, and ``allowed_mentions`` is empty, so that no
one is mentioned.
"""

from typing import Any
from urllib.parse import urlsplit

from countersign.i18n.language import ENGLISH, Language
from countersign.notifications.channels.http import HttpChannel
from countersign.notifications.message import NotificationStep
from countersign.notifications.protection import Message, ProtectionNotification
from countersign.notifications.text.layout import ChatFormat, lay_out
from countersign.notifications.text.markdown import code_block, literal
from countersign.notifications.text.payload import Payload, json_payload
from countersign.schema.models import format_time

_HOSTS = ("discord.com", "discordapp.com")
_FORMAT = ChatFormat(literal, limit=4096)
"""The limit of a description. With the title and the footer, an embed stays below its 6000."""
_GREEN, _RED, _AMBER, _BLUE = 0x2E7D32, 0xC62828, 0xF9A825, 0x1565C0


class DiscordChannel(HttpChannel):
    """A webhook of a Discord channel."""

    def _url(self) -> str:
        return discord_url(super()._url())

    def _payload(self, message: Message) -> Payload:
        return json_payload(discord_body(message, self._language))


def discord_url(url: str) -> str:
    """Return a URL that responds when the message is stored, not when it is received.

    It also gets a version, because the oldest one of the API writes milliseconds into Retry-After.
    """
    parts = urlsplit(url)
    path = parts.path
    if (parts.hostname or "").endswith(_HOSTS) and path.startswith("/api/webhooks/"):
        path = path.replace("/api/", "/api/v10/")
    query = f"{parts.query}&wait=true" if parts.query else "wait=true"
    return parts._replace(path=path, query=query).geturl()


def discord_body(message: Message, language: Language = ENGLISH) -> dict[str, Any]:
    chat = lay_out(message, language, _FORMAT)
    parts = (
        *map(literal, chat.result),
        " – ".join(filter(None, (f"**{literal(chat.subject)}**", literal(chat.outcome)))),
        *map(literal, chat.lines),
        code_block(chat.diff, "diff") if chat.diff else "",
        chat.url,  # Not as ``url``: Discord rejects messages if the host there has no dot.
        f"`{chat.command}`" if chat.command else "",
    )
    return {
        "allowed_mentions": {"parse": []},
        "embeds": [
            {
                "title": " · ".join(filter(None, map(literal, (chat.headline, chat.cluster)))),
                "description": "\n".join(filter(None, parts)),
                "color": _colour(message),
                "timestamp": format_time(message.time),
                "footer": {"text": chat.small_print},  # Footers have no markup.
            }
        ],
    }


def _colour(message: Message) -> int:
    if isinstance(message, ProtectionNotification):
        return _AMBER
    if message.tone in ("good", "bad"):
        return _GREEN if message.tone == "good" else _RED
    return _BLUE if message.step is NotificationStep.SIGNATURE_WANTED else _AMBER
