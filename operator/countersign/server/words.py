"""The words of the page, in the language that the browser asks for.

``page_text`` writes the page's own texts, and ``translate`` those of the operator. Users' text is
not translated.
"""

import re
from bisect import bisect
from contextvars import ContextVar
from datetime import UTC, datetime, timedelta
from functools import cache
from itertools import accumulate
from unicodedata import east_asian_width

from markupsafe import Markup, escape

from countersign.i18n.catalogue import read_texts
from countersign.i18n.language import Language, Locale
from countersign.schema.models import format_seconds
from countersign.text.untrusted import visible

_LANGUAGES = {each: Language(each) for each in Locale}
_language: ContextVar[Locale] = ContextVar("language", default=Locale.EN)
_PREFERENCE = re.compile(r"\s*([A-Za-z-]+)\s*(?:;\s*q=([01](?:\.[0-9]*)?))?\s*")
_TRADITIONAL = ("zh-tw", "zh-hk", "zh-mo", "zh-hant")
_TIME = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z")
_ENGLISH_WORDS = re.compile(r"\b(?:the|is|are|was|has|not|cannot|may|to|of|for|and)\b [a-z]")
"""A name or a command can stay in a translation, but such a word shows an English sentence."""
_LEAST_FOLDED = 40
UNITS = (
    (86_400, "{count} d"),
    (3600, "{count} h"),
    (60, "{count} min"),
    (1, "{count} s"),
)


def choose(accepted: str) -> None:
    """Use the language that a browser prefers, according to its header Accept-Language."""
    wanted: list[tuple[float, int, str]] = []
    for each in accepted.split(","):
        if found := _PREFERENCE.fullmatch(each):
            wanted.append((-float(found[2] or "1"), len(wanted), found[1].lower()))
    known = (_known(tag) for _, _, tag in sorted(wanted))
    _language.set(next((each for each in known if each is not None), Locale.EN))


def _known(tag: str) -> Locale | None:
    if tag == "zh" or tag.startswith(_TRADITIONAL):
        return Locale.ZH_TW
    return Locale.EN if tag.partition("-")[0] == "en" else None


def language() -> str:
    """The language of the page, as a BCP 47 tag."""
    return _language.get().value


@cache
def _translations() -> dict[str, str]:
    return dict(read_texts("page"))


def page_text(text: str, **values: object) -> str:
    """A text of the page, with ``values`` for its placeholders."""
    said = _translations().get(text, text) if _language.get() is Locale.ZH_TW else text
    return said.format(**values) if values else said


def count(number: int, one: str, many: str) -> str:
    """A text with a number, such as ``{count} pods``."""
    return page_text(one if number == 1 else many, count=number)


def current() -> Language:
    """The language of the page."""
    return _LANGUAGES[_language.get()]


def translate(text: str) -> str:
    """A text of the operator."""
    return current().translate(text)


def error_text(text: str) -> str:
    """An error in the page's language. One that the catalog has only in part stays whole."""
    said = translate(text)
    if _language.get() is Locale.EN or not _ENGLISH_WORDS.search(said):
        return said
    return page_text("It did not work. The reason is available only in English: {why}", why=text)


def with_times(text: str | None) -> Markup:
    """A text of the operator, whose times the browser shows in its own time zone."""
    return mark_times(translate(text or ""))


def mark_times(text: str) -> Markup:
    """Escape a translated text, and mark its times for the browser."""
    said = str(escape(visible(text)))
    return Markup(_TIME.sub(r'<time datetime="\g<0>">\g<0></time>', said))  # noqa: S704 - is escaped


def beginning(text: str, width: int) -> tuple[str, str]:
    """Split a text near a width, in columns. The second part is empty unless the text is long."""
    ends = list(accumulate(2 if east_asian_width(letter) in "WF" else 1 for letter in text))
    if not ends or ends[-1] <= width + _LEAST_FOLDED:
        return text, ""
    limit = bisect(ends, width)
    sentence = max(text.rfind(end, 0, limit) for end in (". ", "。")) + 1
    cut = next((at for at in (sentence, text.rfind(" ", 0, limit)) if at > limit // 2), limit)
    return text[:cut], text[cut:]


def breakable(path: str) -> Markup:
    """Escape a field path, and let the browser break it between its elements."""
    shown = visible(f"{path}.")[:-1]  # It can be a part of a line, so trailing spaces stay.
    return Markup("<wbr>").join(
        re.split(r"(?=[.\[])(?<!\d)|(?<=[,/])(?=\w)|(?<=\w{12})(?=[A-Z][a-z])", shown)
    )


def duration(start: datetime, end: datetime) -> str:
    """The time between two moments in its largest unit: ``4 min``.

    It is rounded up only if at most a tenth of the unit is missing. Four hours then do not become
    ``3 h left`` within a minute, and no deadline looks much later than it is.
    """
    seconds = max(1, abs(int((end - start).total_seconds())))
    size, text = next(each for each in UNITS if seconds >= each[0])
    return page_text(text, count=(seconds + size // 10) // size)


def moment(time: datetime) -> Markup:
    """A time, which the browser shows in its own time zone."""
    text = format_seconds(time)
    return Markup('<time datetime="{0}">{0}</time>').format(text)


def clock(time: datetime) -> Markup:
    """A time, which the browser shortens to ``03:06``, with the date unless that is today."""
    in_utc = f"{time.astimezone(UTC):%Y-%m-%d %H:%M} UTC"
    return Markup('<time datetime="{}" data-clock>{}</time>').format(format_seconds(time), in_utc)


def countdown(left: timedelta) -> str:
    """The time that is left, as ``1:18`` or ``1:00:00``. ``page.js`` continues in this format."""
    minutes, seconds = divmod(int(left.total_seconds()), 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours}:{minutes:02}:{seconds:02}" if hours else f"{minutes}:{seconds:02}"


def fill(text: str, **parts: Markup) -> Markup:
    """Escape a text of the page, and put markup into its placeholders."""
    return escape(text).format(**parts)
