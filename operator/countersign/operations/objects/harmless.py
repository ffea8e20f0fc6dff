"""Decides which values of variables, commands and arguments are plainly harmless.

Credentials hide in such values under any name, so no list of patterns finds them all. This is the
opposite list: what is not on it is kept from users who may not be able to read its object.
"""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache

from countersign.operations.model.change import HIDDEN
from countersign.operations.objects.secrets import contains_secret

_NUMBER = r"[0-9]{1,9}(?:\.[0-9]{1,6})?"
"""A longer one can be a card, a telephone or an account."""
_HARMLESS = re.compile(
    rf"[-+]?{_NUMBER}(?:%|[numkKMGTPE]i?[Bb]?|[kmg]b?)?"  # A number or a quantity.
    rf"|(?:{_NUMBER}(?:ns|us|ms|[smhdw])){{1,4}}"  # A duration.
    r"|v?[0-9]{1,4}(?:\.[0-9]{1,4}){0,2}(?:-?(?:alpha|beta|rc)\.?[0-9]{0,3})?"  # A version.
    r"|[A-Za-z][a-z]{0,11}|[A-Z]{1,12}|"  # A short word, such as a boolean, or nothing.
)
_SUGGESTS_CREDENTIAL = re.compile(
    r"auth|bearer|cert|cookie|cred|dsn|hash|hmac|jwt|key|licen[cs]e|nonce|pass|pepper|private|psk"
    r"|pw|salt|secret|seed|sign|token|(?<![a-z])(?:code|otp|pat|pin|sk)(?![a-z])",
    re.IGNORECASE,
)
_FLAG = re.compile(r"-[A-Za-z]|--|--?[a-z]{1,16}(?:(?:[-._][a-z]|[A-Z])[a-z]{0,16}){0,6}")
_VARIABLE = r"[A-Z][A-Z_]{0,40}(?==[^\s;&|`(]*+\Z)"
"""A script can begin with a variable, but must not look as if it only set that."""
_ASSIGNMENT = re.compile(rf"({_FLAG.pattern}|{_VARIABLE})=(.*)", re.DOTALL)
_PASSWORD_FLAGS = ("-a", "-k", "-p", "-P", "-u", "-w")
"""Well-known programs take a password after these, or directly attached to them."""


def is_harmless(name: str, value: str) -> bool:
    """Whether a value is a number, a quantity, a duration, a version or one short word.

    Under a name that suggests a credential, only a boolean and the empty value are.
    """
    if value.lower() in ("", "true", "false"):
        return True
    return not suggests_credential(name) and _HARMLESS.fullmatch(value) is not None


def suggests_credential(name: str) -> bool:
    """Whether the name of a variable or a flag has a word such as key, pass or token."""
    return _SUGGESTS_CREDENTIAL.search(name) is not None or name in _PASSWORD_FLAGS


def harmless_words(words: Sequence[str]) -> list[str]:
    """Return the words of a command, with ``(hidden)`` for each value that is not harmless.

    The name of a flag stays. A word is the value of the word before it.
    """
    if _has_password(tuple(words)):  # Its place is known only to the program, as in mysql -pX.
        return [HIDDEN] * len(words)
    return list(_harmless_words(words))


@lru_cache(4)  # A plan asks several times about the old and the new version of a command.
def _has_password(words: tuple[str, ...]) -> bool:
    return contains_secret(list(words))


def _harmless_words(words: Sequence[str]) -> Iterator[str]:
    for previous, word in zip(("", *words), words, strict=False):
        name = "" if "=" in previous else previous
        if assignment := _ASSIGNMENT.fullmatch(word):
            flag, value = assignment.groups()
            yield word if is_harmless(flag, value) else f"{flag}={HIDDEN}"
        elif _FLAG.fullmatch(word) and not _has_attached_password(word):
            yield word
        else:
            yield word if is_harmless(name, word) else HIDDEN


def _has_attached_password(word: str) -> bool:
    return word.startswith(_PASSWORD_FLAGS) and word not in _PASSWORD_FLAGS
