"""Cards as text with Telegram's entities.

Messages have no ``parse_mode``, so nothing is markup. Telegram still turns addresses, names and
commands into links unless they are inside code.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from countersign.notifications.bots.bot import Card
from countersign.notifications.text.layout import utf16_length

_Piece = tuple[str, str]
"""A text, and the type of its entity or nothing."""
_MAX_ENTITIES = 80
"""Telegram ignores entities after the hundredth. The others are left for mentions."""
_LINKABLE = re.compile(r"[@#$/]|\.[^\s”]|:[^\s\d]|[。．｡][!-~]|\d[-\d ()]{5}")
_TIME = re.compile(r"(?<!\S)\d{4}-\d\d-\d\d \d\d:\d\d(?= )")


def text_and_entities(card: Card) -> tuple[str, list[dict[str, Any]]]:
    """The offsets of entities count UTF-16 units."""
    body = [piece for line in card.body for piece in (("\n", ""), *_guarded(line))]
    prompt = [("\n\n", ""), *_guarded(card.text.prompt, "bold")] if card.text.prompt else []
    if sum(bool(kind) for _, kind in (*body, *prompt)) > _MAX_ENTITIES:
        body, prompt = _block("\n".join(card.body)), _block(card.text.prompt)
    names = " ".join(mention for mention in card.mentions if mention.startswith("@"))
    pieces = [
        (card.title, "bold"),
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
