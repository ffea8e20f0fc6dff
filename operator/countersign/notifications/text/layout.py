"""Fits the content of a chat message into the size limit of a service.

Warnings get space before the diff does, and a message always reports what it leaves out.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.protection import Message, ProtectionNotification
from countersign.notifications.summary import RequestSummary
from countersign.notifications.text import content
from countersign.notifications.text.content import ChatLine, Priority
from countersign.notifications.text.payload import headline
from countersign.text.untrusted import clip, one_line

# These sizes are measured after escaping.
_TITLE_SIZE, _LINE_SIZE, _DIFF_SIZE, _SMALL_PRINT_SIZE = 400, 1200, 2800, 1500
_RESERVED = 400
"""For the notes about omitted lines, and for the markup that a channel adds."""
_SEPARATOR = " · "


def utf16_length(text: str) -> int:
    """The length in UTF-16 code units, which is never less than the number of characters."""
    return len(text.encode("utf-16-le")) // 2


@dataclass(frozen=True)
class ChatFormat:
    """How a service escapes a line, and how long the body of its messages can be."""

    escape: Callable[[str], str]
    limit: int

    def size(self, text: str) -> int:
        """The length of an escaped line and its line break."""
        return utf16_length(self.escape(text)) + 1

    def cut(self, text: str, size: int) -> str:
        """Shorten a text until it has at most this size. An ellipsis marks a cut."""
        line = clip(text, size)
        while self.size(line) > size:
            line = clip(line, len(line) * 9 // 10)
        return line


@dataclass(frozen=True)
class ChatMessage:
    """The parts of a message, in the order in which they are shown. Any of them can be empty.

    Only ``headline``, ``command`` and ``url`` are trusted. A channel has to escape all others.
    """

    headline: str
    cluster: str
    subject: str
    small_print: str
    outcome: str = ""
    lines: tuple[str, ...] = ()
    diff: tuple[str, ...] = ()
    command: str = ""
    url: str = ""
    link_text: str = ""


def lay_out(message: Message, language: Language, form: ChatFormat) -> ChatMessage:
    chat = ChatMessage(
        headline=headline(message, language),
        cluster=message.cluster or "",
        subject=message.key,
        small_print=_small_print((), message.id, form),
    )
    if isinstance(message, ProtectionNotification):
        return _with_lines(chat, content.protection_lines(message, language), language, form)
    view, asks = message.summary(language), content.asks_for_approval(message)
    # While approvals are missing, the status only repeats the title and what is missing.
    outcome = "" if asks and view.missing else language.translate(message.error or message.message)
    command = f"kubectl countersign show {message.request} -n {message.request_namespace}"
    chat = replace(
        chat,
        subject=f"{form.cut(view.title, _TITLE_SIZE)} ({message.key})",
        small_print=_small_print(content.details(message, view, language), message.id, form),
        outcome=form.cut(outcome, _LINE_SIZE),
        command=command if asks else "",
        url=message.url or "",
        link_text=language.word(Phrase("Open the request")),
    )
    if not content.shows_plan(message):
        return _with_lines(chat, content.result_lines(message, view, language), language, form)
    chat = _with_lines(chat, content.plan_lines(message, view, language), language, form)
    return replace(chat, diff=_diff(view, _room(chat, form), language, form))


def _room(chat: ChatMessage, form: ChatFormat) -> int:
    used = (chat.subject, chat.outcome, chat.command, chat.url, *chat.lines)
    return form.limit - _RESERVED - sum(map(form.size, used))


def _with_lines(
    chat: ChatMessage, lines: Iterable[ChatLine], language: Language, form: ChatFormat
) -> ChatMessage:
    """Add the lines that fit, by priority, and count the others."""
    room, kept, warnings, others = _room(chat, form), {}, 0, 0
    for at, line in sorted(enumerate(lines), key=lambda each: each[1].priority):
        text = form.cut(line.text, _LINE_SIZE)
        is_context = line.priority >= Priority.STEP
        if form.size(text) <= room and not (is_context and warnings):
            kept[at] = text
            room -= form.size(text)
        elif is_context:
            others += 1
        else:
            warnings += 1
    shown = [kept[at] for at in sorted(kept)]
    if warnings:
        note = Phrase(
            "{count} more warning does not fit here. Read the whole request.",
            "{count} more warnings do not fit here. Read the whole request.",
        )
        shown.append(f"⚠️ {language.word(note.of(count=warnings))}")
    if others:
        shown.append(_omitted(others, language))
    return replace(chat, lines=tuple(shown))


def _diff(view: RequestSummary, room: int, language: Language, form: ChatFormat) -> tuple[str, ...]:
    shown = _first(view.diff, min(room, _DIFF_SIZE), form)
    omitted = len(view.diff) - len(shown) + view.diff_lines_omitted
    return (*shown, _omitted(omitted, language)) if omitted else shown


def _first(lines: Sequence[str], room: int, form: ChatFormat) -> tuple[str, ...]:
    """The lines from the beginning that fit."""
    for at, line in enumerate(lines):
        room -= form.size(line)
        if room < 0:
            return tuple(lines[:at])
    return tuple(lines)


def _omitted(count: int, language: Language) -> str:
    note = Phrase("… {count} more line is not shown.", "… {count} more lines are not shown.")
    return language.word(note.of(count=count))


def _small_print(details: Iterable[str], message_id: str, form: ChatFormat) -> str:
    """Join the details. A value cannot contain the separator, so it cannot pose as a detail."""
    text = _SEPARATOR.join(one_line(each).replace("·", ".") for each in details)
    return _SEPARATOR.join(filter(None, (form.cut(text, _SMALL_PRINT_SIZE), message_id)))
