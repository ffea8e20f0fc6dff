"""Checks that a text contains only characters that approvers can see."""

import itertools
import re
import unicodedata
from collections.abc import Iterator
from contextlib import suppress

from countersign.parsing.rejection import ParseError
from countersign.text.documents import DocumentError, document
from countersign.text.untrusted import NON_JOINER, SPELLING_NON_JOINER, code_point, is_unseen

MAX_TEXT = 4096
_ODD_SPACES = "\u00a0\u3000"
"""Spaces of web pages and of Chinese, which look like a plain one."""
_QUOTED = r"""\\.|\$'(?:[^'\\]|\\.)*+'|'[^']*+'|"(?:[^"\\]|\\.)*+\""""
_SPACE = re.compile(rf"(?P<kept>{_QUOTED})|[\t{_ODD_SPACES}]", re.DOTALL)
_HIDDEN = frozenset("\ufe0e\ufe0f\ufffc\ufffd")
"""Characters that have no place in a command, although texts may have them: variation selectors,
and replacements of other characters."""
_CJK = (
    r"\u2e80-\u2fdf\u3005-\u3007\u3041-\u3096\u3099-\u309f\u30a0-\u30ff\u31f0-\u31ff"
    r"\u3400-\u4dbf\u4e00-\u9fff\uf900-\ufaff"
)
_CJK_PUNCTUATION = (
    r"\u3001-\u3003\u3008-\u3011\u3014-\u301f\uff01-\uff0f\uff1a-\uff20\uff3b-\uff40\uff5b-\uff65"
)
# Greek, Cyrillic, Armenian and Cherokee, without the μ of units such as μs.
_LOOK_ALIKE = "[\u0370-\u03bb\u03bd-\u058f\u13a0-\u13ff]"
_MIXED = re.compile(f"[A-Za-z]{_LOOK_ALIKE}|{_LOOK_ALIKE}[A-Za-z]|{NON_JOINER}")
_WORD = re.compile(rf"[\w.{NON_JOINER}-]++")
_DOMAIN = re.compile(r"\w\.[A-Za-z]{2}|[A-Za-z]\.\w{2}")
CJK = re.compile(f"[{_CJK}{_CJK_PUNCTUATION}]")


def checked(text: str) -> str:
    """Return the text with plain newlines.

    Raises ``ParseError`` if the text is too long or contains invisible characters.
    """
    if len(text) > MAX_TEXT:
        raise ParseError(
            f"The action is longer than {MAX_TEXT} characters. Write one short command."
        )
    plain = text.strip(" \t\r\n").replace("\r\n", "\n")
    # Persian words need a non-joiner, but two hosts must not differ only in one.
    is_in_host = NON_JOINER in plain and any(NON_JOINER in host for host in hosts_in(plain))
    judged = plain if is_in_host else SPELLING_NON_JOINER.sub("", plain)
    hidden = {character for character in set(judged) if _is_hidden(character)}
    for before, character in itertools.pairwise(f" {judged}" if hidden else ""):
        # After a symbol, this variation selector is allowed: it makes the symbol an emoji.
        if character in hidden and (character, unicodedata.category(before)) != ("\ufe0f", "So"):
            raise ParseError(
                f"The action contains the invisible character {code_point(character)}. "
                "Type the text again instead of pasting it."
            )
    return plain


def with_plain_spaces(text: str) -> str:
    """Replace tabs and odd spaces by plain ones, but not where a shell finds them in quotes."""
    return _SPACE.sub(lambda found: found["kept"] or " ", text)


def with_plain_patch(text: str) -> str:
    """Replace tabs and odd spaces between the values of a patch by plain ones.

    They are between the values if it makes no difference how many of them there are. Others stay.
    """
    one, two = (re.sub(f"[\t{_ODD_SPACES}]", spaces, text) for spaces in (" ", "  "))
    with suppress(DocumentError):
        if one == text or document(one) == document(two):
            return one
    return text


def reject_odd_spaces(text: str) -> None:
    """Raise ``ParseError`` for a space that looks like a plain one: approvers could not see it."""
    if odd := next((each for each in _ODD_SPACES if each in text), None):
        raise ParseError(
            f"A quoted string contains {code_point(odd)}, which looks like a plain space. Replace "
            "it with a plain space."
        )


def look_alike(text: str) -> str | None:
    """The first Greek, Cyrillic, Armenian or Cherokee letter next to a Latin one.

    A non-joiner counts too, because a name looks almost the same without it.
    """
    found = _MIXED.search(text)
    return found and next(letter for letter in found.group() if not letter.isascii())


def hosts_in(text: str) -> Iterator[str]:
    """Yield the words of a text that may be hosts: those of URLs, and those with a domain."""
    for word in _WORD.finditer(text):
        if text.endswith(("://", "@"), 0, word.start()) or _DOMAIN.search(word[0]):
            yield word[0]


def _is_hidden(character: str) -> bool:
    if character in f" \n\t{_ODD_SPACES}":
        return False
    is_unknown = unicodedata.category(character) in ("Cn", "Zs")  # Unassigned, or an odd space.
    return is_unknown or character in _HIDDEN or is_unseen(character)
