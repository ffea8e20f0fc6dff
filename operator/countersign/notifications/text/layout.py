"""Fits the content of a chat message into the size limit of a service.

Warnings get space before the diff does, and a message always reports what it leaves out.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.message import Notification
from countersign.notifications.protection import Message, ProtectionNotification
from countersign.notifications.summary import diff_lines, first_lines
from countersign.notifications.text import content
from countersign.notifications.text.content import ChatLine, Priority
from countersign.notifications.text.payload import headline
from countersign.notifications.text.result import opening_lines
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip, one_line
from countersign.view.model import RequestView
from countersign.view.review import review_sentence

# These sizes are measured after escaping.
_TITLE_SIZE, LINE_SIZE, _DIFF_SIZE, _SMALL_PRINT_SIZE = 400, 1200, 2800, 1500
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

    Only ``command`` and ``url`` are trusted. A channel has to escape all others.
    """

    headline: str
    cluster: str = ""
    subject: str = ""
    outcome: str = ""
    lines: tuple[str, ...] = ()
    diff: tuple[str, ...] = ()
    prompt: str = ""
    """What a bot asks of the reader. It stands next to the command and the buttons."""
    command: str = ""
    url: str = ""
    link_text: str = ""
    small_print: str = ""
    result: tuple[str, ...] = ()
    """The lines of a result. They are shown directly after the headline, which starts it."""


def lay_out(message: Message, language: Language, form: ChatFormat) -> ChatMessage:
    """The message of a channel."""
    language = language.for_chat
    if isinstance(message, ProtectionNotification):
        chat = ChatMessage(headline(message, language), message.cluster or "", message.key)
        chat = replace(chat, small_print=_small_print((), message.id, form))
        return _with_lines(chat, content.protection_lines(message, language), language, form)
    view = message.view_in(language)
    small_print = _small_print(content.details(message, view, language), message.id, form)
    chat = replace(heading(message, view, language, form), small_print=small_print)
    if content.asks_for_approval(message):
        chat = replace(chat, command=command_for("show", message))
    if content.shows_plan(message):
        return with_body(chat, content.plan_lines(message, view, language), view, language, form)
    lines = content.result_lines(message, view, language)
    return with_body(chat, lines, None, language, form)


def heading(
    message: Notification, view: RequestView, language: Language, form: ChatFormat
) -> ChatMessage:
    """What has happened to which request in which cluster, and the link to it."""
    # While approvals are missing, the status only repeats the title and what is missing.
    is_plain = content.only_lacks_approvals(message)
    outcome = "" if is_plain else language.translate(message.error or message.message)
    if message.review_overdue:
        outcome = review_sentence(message.approval_request, language)
    opening: tuple[str, ...] = ()
    if (result := message.result_in(language)) is not None:
        texts = [text for text in opening_lines(result, language) if text]
        size = min(LINE_SIZE, form.limit // 2 // max(len(texts), 1))
        outcome, opening = "", tuple(form.cut(text, size) for text in texts)
    return ChatMessage(
        headline=headline(message, language),
        cluster=message.cluster or "",
        subject=f"{form.cut(view.title, _TITLE_SIZE)} ({message.key})",
        outcome=form.cut(outcome, LINE_SIZE),
        result=opening,
        command=command_for("show", message) if message.review_overdue else "",
        url=message.url or "",
        link_text=language.word(Phrase("Open the request")),
    )


def command_for(verb: str, message: Notification) -> str:
    return suggested(f"{verb} {message.request} -n {message.request_namespace}")


def with_body(
    chat: ChatMessage,
    lines: Iterable[ChatLine],
    diff_of: RequestView | None,
    language: Language,
    form: ChatFormat,
) -> ChatMessage:
    """Add as much of the lines and of the diff as fits."""
    chat = _with_lines(chat, lines, language, form)
    if diff_of is None:
        return chat
    return replace(chat, diff=_diff(diff_of, room_in(chat, form), language, form))


def room_in(chat: ChatMessage, form: ChatFormat) -> int:
    """How much more fits into a message; negative if it is too long."""
    used = (
        *chat.result,
        chat.subject,
        chat.outcome,
        *chat.lines,
        *chat.diff,
        chat.command,
        chat.url,
    )
    return form.limit - _RESERVED - sum(map(form.size, (*used, chat.prompt)))


def _with_lines(
    chat: ChatMessage, lines: Iterable[ChatLine], language: Language, form: ChatFormat
) -> ChatMessage:
    """Add the lines that fit, by priority, and count the others."""
    room, kept, warnings, others = room_in(chat, form), {}, 0, 0
    for at, line in sorted(enumerate(lines), key=lambda each: each[1].priority):
        text = form.cut(line.text, LINE_SIZE)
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
        shown.append(content.omitted(others, language))
    return replace(chat, lines=tuple(shown))


def _diff(view: RequestView, room: int, language: Language, form: ChatFormat) -> tuple[str, ...]:
    lines = list(diff_lines(content.for_diff(view)))
    shown = _first(first_lines(lines), min(room, _DIFF_SIZE), form)
    omitted = len(lines) - len(shown)
    return (*shown, content.omitted(omitted, language)) if omitted else shown


def _first(lines: Sequence[str], room: int, form: ChatFormat) -> tuple[str, ...]:
    """The lines from the beginning that fit."""
    for at, line in enumerate(lines):
        room -= form.size(line)
        if room < 0:
            return tuple(lines[:at])
    return tuple(lines)


def _small_print(details: Iterable[str], message_id: str, form: ChatFormat) -> str:
    """Join the details. A value cannot contain the separator, so it cannot pose as a detail."""
    text = _SEPARATOR.join(one_line(each).replace("·", ".") for each in details)
    return _SEPARATOR.join(filter(None, (form.cut(text, _SMALL_PRINT_SIZE), message_id)))
