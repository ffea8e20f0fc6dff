"""Messages for Slack's incoming webhooks.

Words that could be read as markup are in code spans. ``&``, ``<`` and ``>`` are escaped, so that
there are no mentions or links, and ``verbatim`` keeps Slack from adding links.
"""

from collections.abc import Iterable
from typing import Any

from countersign.i18n.language import ENGLISH, Language
from countersign.notifications.channels.http import HttpChannel
from countersign.notifications.protection import Message
from countersign.notifications.text.layout import ChatFormat, lay_out, utf16_length
from countersign.notifications.text.markdown import code_block, literal
from countersign.notifications.text.payload import Payload, json_payload

_SECTION_LIMIT = 3000
_BODY_LIMIT = 8000
"""Slack does not document a limit for all blocks together. Users report one of about 13,000."""
_ENTITIES = str.maketrans({"&": "&amp;", "<": "&lt;", ">": "&gt;"})


class SlackChannel(HttpChannel):
    """An incoming webhook of Slack."""

    def _payload(self, message: Message) -> Payload:
        return json_payload(slack_body(message, self._language))


def slack_body(message: Message, language: Language = ENGLISH) -> dict[str, Any]:
    chat = lay_out(message, language, ChatFormat(escape, _BODY_LIMIT))
    cluster = f" · {escape(chat.cluster)}" if chat.cluster else ""
    heading, subject = f"{escape(chat.headline)}{cluster}", f"*{escape(chat.subject)}*"
    title = f"{heading} – {subject}" if chat.result else f"{heading}: {subject}"
    link = f"<{chat.url}|{chat.link_text}>" if chat.url else ""
    after = (escape(chat.outcome), "" if chat.command else link)
    parts = [" – ".join(filter(None, (title, *after)))]
    if chat.result:
        parts = [heading, *map(escape, chat.result), " – ".join(filter(None, (subject, *after)))]
    parts += map(escape, chat.lines)
    if chat.diff:
        parts.append(code_block(chat.diff).translate(_ENTITIES))
    if chat.command:
        parts.append(" · ".join(filter(None, (link, f"`{chat.command}`"))))
    return {
        # For notifications on phones, and for clients that do not support blocks.
        "text": title,
        "unfurl_links": False,
        "unfurl_media": False,
        "blocks": [
            *({"type": "section", "text": _mrkdwn(each)} for each in _sections(parts)),
            {"type": "context", "elements": [_mrkdwn(escape(chat.small_print))]},
        ],
    }


def _sections(parts: Iterable[str]) -> list[str]:
    """Join parts into as few sections as possible, without splitting any."""
    sections: list[str] = []
    for part in parts:
        if sections and utf16_length(f"{sections[-1]}\n{part}") <= _SECTION_LIMIT:
            sections[-1] += f"\n{part}"
        else:
            sections.append(part)
    return sections


def _mrkdwn(text: str) -> dict[str, Any]:
    return {"type": "mrkdwn", "text": text, "verbatim": True}


def escape(text: str) -> str:
    return literal(text).translate(_ENTITIES)
