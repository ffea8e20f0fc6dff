"""Cards as Slack's Block Kit.

Untrusted text is only in ``plain_text`` and in the ``text`` elements of rich text, where Slack
reads no markup.
"""

from __future__ import annotations

from typing import Any

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import LABELS, Card
from countersign.notifications.channels.slack import escape

Json = dict[str, Any]
_NO_MARKUP = {"parse": "none", "unfurl_links": False, "unfurl_media": False}


def message_content(card: Card, language: Language) -> Json:
    buttons = [
        {"text": _plain(language.word(LABELS[ticket.decision])), "value": str(ticket)}
        | {"style": "primary" if ticket.decision == "Approve" else "danger"}
        for ticket in card.tickets
    ]
    blocks = [_body(card), *_prompt(card), *_actions(*buttons, *_link(card))]
    # Phones show this text in their notifications.
    text = escape(": ".join(filter(None, (card.title, card.text.subject))))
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
    return {"type": "rich_text", "elements": parts} | ({"block_id": card.uid} if card.uid else {})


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
