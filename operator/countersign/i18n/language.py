"""The language and the time zone of the users who read chat messages and the knowledge base.

The operator writes English everywhere else: the status of a request is for programs as well, and
every version can read it. ``Language.translate`` translates such a text when it is written for
users. So messages that were stored before are translated too, and what the catalogue does not have
stays English.

A long text is put together from several entries of the catalogue: the parts between full stops,
semicolons, colons and commas. Users can write something that looks like a text of the operator,
but a translation has all values of the original, so nothing can be hidden by that.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import MAXYEAR, datetime
from enum import StrEnum
from functools import cached_property
from itertools import pairwise, takewhile
from zoneinfo import ZoneInfo

from countersign.i18n.catalogue import (
    COMMENT,
    LIST,
    PLACEHOLDER,
    SEPARATORS,
    Catalogue,
    read_catalogue,
    read_texts,
    split,
)
from countersign.i18n.phrase import Phrase
from countersign.schema.models import format_seconds
from countersign.schema.notices import Notice

MOST_PARTS = 3
"""The most parts of one entry."""
_CAPITALIZED = re.compile(r"[A-Z][a-z]*\b")
"""A clause of one message can start a sentence of another."""
_REASON = re.compile(r"[A-Z][A-Za-z]+")
_HAN = r"[\u4e00-\u9fff]"
_DEEPEST = 5
"""No text of the operator has more texts within each other, but a user could write one."""


class Locale(StrEnum):
    """The languages, as BCP 47 tags."""

    EN = "en"
    ZH_TW = "zh-TW"


def _without_inner_spaces(template: str, values: Mapping[str, object]) -> str:
    """Remove the spaces that set off a value in Latin letters, if the value is Chinese too."""
    for name, value in values.items():
        if re.match(_HAN, str(value)):
            template = re.sub(rf"(?<={_HAN}) (?=\{{{name}\}})", "", template)
        if re.match(_HAN, str(value)[-1:]):
            template = re.sub(rf"(?<=\{{{name}\}}) (?={_HAN})", "", template)
    return template


class Language:
    """Writes texts and times for a team."""

    def __init__(
        self, locale: Locale = Locale.EN, time_zone: str = "UTC", *, short_times: bool = False
    ) -> None:
        self._locale = locale
        self._zone = ZoneInfo(time_zone)
        self._short_times = short_times
        self._is_default = locale is Locale.EN and time_zone == "UTC" and not short_times

    @cached_property
    def for_chat(self) -> Language:
        """The same language with times such as ``2026-03-01 22:00 CET``."""
        return Language(self._locale, self._zone.key, short_times=True)

    @cached_property
    def _catalogue(self) -> Catalogue:
        return read_catalogue("stored", translated=self._locale is not Locale.EN)

    def translate(self, text: str) -> str:
        """Translate a text that the operator has written. It is one line."""
        if self._is_default:
            return text
        if with_comment := self._entry(text, 0, COMMENT):
            return with_comment
        stop = self._catalogue.marks["."] if text.endswith(".") else ""
        said = self._parts(text.removesuffix("."))
        return text if said is None else said + stop

    @cached_property
    def _phrases(self) -> dict[str, str]:
        return {} if self._locale is Locale.EN else dict(read_texts("view"))

    def word(self, phrase: Phrase) -> str:
        """Translate a phrase and fill in its values, which can be phrases too."""
        values = {
            name: self.word(value) if isinstance(value, Phrase) else value
            for name, value in phrase.values.items()
        }
        if (translation := self._phrases.get(phrase.template)) is None:
            return phrase.template.format(**values)
        return _without_inner_spaces(translation, values).format(**values)

    def notice(self, notice: Notice) -> Notice:
        """Translate the text of a warning or of a piece of advice."""
        return notice.model_copy(update={"text": self.translate(notice.text)})

    def labeled(self, label: str, text: str) -> str:
        """Join two translated texts with a colon. If ``text`` is empty, return the label."""
        return self.word(Phrase("{title}: {text}").of(title=label, text=text)) if text else label

    def sentences(self, texts: Iterable[str]) -> str:
        """Join translated sentences. Chinese has no spaces between them."""
        return (" " if self._locale is Locale.EN else "").join(filter(None, texts))

    def time(self, moment: datetime) -> str:
        """Format a time, to the second unless it is for chat."""
        if moment.year == MAXYEAR:  # Converting it could overflow into the year 10000.
            return format_seconds(moment)
        local = moment.astimezone(self._zone)
        if self._short_times:
            return f"{local:%Y-%m-%d %H:%M %Z}"
        return (
            format_seconds(moment) if self._zone.key == "UTC" else local.isoformat(" ", "seconds")
        )

    def listed(self, names: Iterable[object]) -> str:
        """Join names."""
        return (LIST if self._is_default else self._catalogue.marks[LIST]).join(map(str, names))

    # These return None if no part of the text is in the catalogue. ``depth`` is in how many other
    # entries the text is.

    def _parts(
        self, text: str, depth: int = 0, separators: Sequence[str] = SEPARATORS
    ) -> str | None:
        """Translate the parts of a text."""
        if not separators:
            return self._list(text, depth)
        said = list(self._neighbours(text, depth, separators))
        if all(found is None for _, found in said):
            return None
        words = [part if found is None else found for part, found in said]
        for at, (found, following) in enumerate(pairwise(found for _, found in said)):
            is_known = found or (following and separators[0] != ". ")
            words[at] += self._catalogue.marks[separators[0]] if is_known else separators[0]
        return "".join(words)

    def _neighbours(
        self, text: str, depth: int, separators: Sequence[str]
    ) -> Iterator[tuple[str, str | None]]:
        """Yield one part at a time, or several that are one entry, with their translation."""
        separator, *smaller = separators
        parts = split(text, separator)
        while parts:
            for count in range(min(len(parts), MOST_PARTS), 0, -1):
                part, shape = separator.join(parts[:count]), separator * (count - 1)
                found = (
                    self._entry(part, depth, shape) if shape else self._parts(part, depth, smaller)
                )
                if found is not None:
                    break
            yield part, found
            parts = parts[count:]

    def _list(self, text: str, depth: int) -> str | None:
        """Translate the texts of a list if all of them are known, else the text as a whole.

        Failing that, reasons of Kubernetes such as ``CrashLoopBackOff`` can stay as they are.
        """
        parts, mark = split(text, LIST), self._catalogue.marks[LIST]
        known = list(takewhile(bool, (self._entry(each, depth) for each in parts)))
        if len(known) == len(parts):
            return mark.join(filter(None, known))
        if len(parts) == 1:
            return None
        if (whole := self._entry(text, depth)) or not any(map(_REASON.fullmatch, parts)):
            return whole
        words = [part if _REASON.fullmatch(part) else self._entry(part, depth) for part in parts]
        return mark.join(filter(None, words)) if all(words) and words != parts else None

    def _entry(self, text: str, depth: int, shape: str = "") -> str | None:
        """Translate a text that is one entry."""
        for entry in self._catalogue.entries.get(shape, ()):
            if entry.literal not in text or (match := entry.pattern.fullmatch(text)) is None:
                continue
            if (values := self._values(match, depth)) is not None:
                parts = PLACEHOLDER.split(entry.translation)
                parts[1::2] = (values[name] for name in parts[1::2])
                return "".join(parts)
        if self._locale is not Locale.EN and _CAPITALIZED.match(text):
            return self._entry(text[0].lower() + text[1:], depth, shape)
        return None

    def _values(self, match: re.Match[str], depth: int) -> dict[str, str] | None:
        """The values for the placeholders of a translation; None if they cannot be meant."""
        values = match.groupdict()
        for name, value in values.items():
            if value.count("(") != value.count(")"):
                return None
            if name == "time":
                try:
                    values[name] = self.time(datetime.fromisoformat(value))
                except ValueError:  # A user has written the 30th of February.
                    return None
            elif name.isupper():
                said = self._parts(value, depth + 1) if depth < _DEEPEST else None
                if said is None and match.start(name) == 0:
                    return None
                values[name] = said or value
        return values


ENGLISH = Language()
