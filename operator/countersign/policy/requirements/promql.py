"""Replaces the placeholders of a PromQL query, so that names stay text.

Requesters choose the names of targets, and some kinds allow any character in them. A placeholder
is therefore allowed only in the quoted value of a label matcher, where its escaping is known.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

_NAMES = ("namespace", "name")
_PLACEHOLDER = re.compile(r"\$\((\w*)\)")
_TOKEN = re.compile(
    r"""(?P<space>(?:\s|\#[^\r\n]*)+)|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`"""
    r"|\$\(\w*\)|[=!]~|[=!<>]=|.",
    re.DOTALL,
)
_EQUALITY, _REGEX = ("=", "!="), ("=~", "!~")
_SPECIAL_IN_REGEX = re.compile(r"[\\.+*?()|\[\]{}^$]")
_SPECIAL_IN_STRING = re.compile(r"""[^!-~]|["'\\]""")


def placeholders(query: str) -> frozenset[str]:
    """The placeholders that a query uses. Raises ``ValueError`` if one is not allowed."""
    found: set[str] = set()
    for token, previous in _tokens(query):
        if token in ('"', "'", "`"):
            raise ValueError(f"a string has no closing {token}")
        for each in _PLACEHOLDER.finditer(token):
            if each[1] not in _NAMES:
                raise ValueError(f"{each[0]} is unknown; use $(namespace) or $(name)")
            if token[0] not in "\"'" or previous not in (*_EQUALITY, *_REGEX):
                raise ValueError(
                    f'{each[0]} must be in the quoted value of a label matcher: label="{each[0]}"'
                )
            if token[each.start() - 1] == "\\":
                raise ValueError(f"remove the backslash before {each[0]}")
            found.add(each[1])
    return frozenset(found)


def filled(query: str, values: Mapping[str, str]) -> str:
    """A query that ``placeholders`` accepts, with these values, and without comments."""
    parts = (
        _replaced(token, values, is_regex=previous in _REGEX) for token, previous in _tokens(query)
    )
    return "".join(parts).strip()


def _tokens(query: str) -> Iterator[tuple[str, str]]:
    """Each token with the one before it. Comments and white space become one space."""
    previous = ""
    for each in _TOKEN.finditer(query):
        if each["space"]:
            yield " ", previous
        else:
            yield each[0], previous
            previous = each[0]


def _replaced(token: str, values: Mapping[str, str], *, is_regex: bool) -> str:
    def escaped(placeholder: re.Match[str]) -> str:
        text = values[placeholder[1]]
        text = _SPECIAL_IN_REGEX.sub(r"\\\g<0>", text) if is_regex else text
        return _SPECIAL_IN_STRING.sub(_escape_sequence, text)

    return _PLACEHOLDER.sub(escaped, token)


def _escape_sequence(character: re.Match[str]) -> str:
    """Go's syntax, which is the same in single and double quotes."""
    return "\\\\" if character[0] == "\\" else f"\\U{ord(character[0]):08x}"
