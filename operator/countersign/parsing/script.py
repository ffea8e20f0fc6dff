"""Finds the quotes, comments, separators and here-documents of a script, as a shell would."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from countersign.parsing.rejection import ParseError, quote

_TOKEN = re.compile(
    r"""(?P<space>(?:[^\S\n]|\\\n)++)
      | (?P<comment>(?<!\S)(?<!\\[ ])\#[^\n]*+|(?<=[&;|])(?<!\\.)\#[^\n]*+)
      | (?P<and>&&)
      | (?P<newline>\n)
      | (?P<semicolon>;)
      | (?P<or>\|\|)
      | (?P<pipe>\|)
      | (?P<errors>(?<!\S)(?<!\\[ ])2>(?:&1|>?[ ]*+/dev/null)(?![^\s;&|]))
      | (?P<discard>(?:(?:(?<!\S)(?<!\\[ ])1|&)?>>?[ ]*+/dev/null|(?<!\S)1?>&2)(?![^\s;&|]))
      | <<< | (?<!\S)[0-9]++>++
      | (?P<document><<(?P<tabs>-?)[ \t]*+(?:(?P<quote>['"])(?P<quoted>[\w -]{1,64})(?P=quote)
                                             | (?P<escaped>\\?)(?P<plain>\w[\w-]{0,63})))
      | \\.
      | \$'(?:[^'\\]|\\.)*+'?
      | '[^']*+'?
      | "(?:[^"\\]|\\.)*+"?
      | .
    """,
    re.VERBOSE | re.DOTALL,
)
_FLAG_LINE = re.compile(r"[ \t]*+(?!-r[w-][xs-])--?[A-Za-z]")
"""No step begins with a flag. The output of ``ls -l`` only looks like one."""
_LINE = re.compile(r"([ \t]*+)([^\n]*+)(?:\n|\Z)")
SEPARATORS = ("and", "semicolon", "newline")
"""The kinds of tokens that end a command."""


@dataclass
class Token:
    """``kind`` is a group of ``_TOKEN``, or None for a part of a word.

    A document's ``text`` is its operator, and ``content`` has its lines. ``is_literal`` means that
    its delimiter is quoted, so that a shell expands nothing in them.
    """

    kind: str | None
    text: str
    content: str = ""
    is_literal: bool = False


def read_line(text: str, position: int) -> tuple[list[Token], int]:
    """Return the tokens of one line, and the position after its continuations and here-documents.

    Raises ``ParseError`` for a here-document that has no end.
    """
    tokens: list[Token] = []
    unread: list[tuple[Token, re.Match[str]]] = []
    is_open = False
    while match := _TOKEN.match(text, position):
        token, position = Token(match.lastgroup, match[0]), match.end()
        tokens.append(token)
        if token.kind == "document":
            unread.append((token, match))
        elif token.kind == "newline":
            if is_open:
                token.kind, token.text = "space", " "
            elif not unread and _FLAG_LINE.match(text, position):
                token.kind = None
            while unread:
                position = _read_document(*unread.pop(0), text, position)
            if token.kind == "newline":
                break
        if token.kind not in ("space", "comment"):
            is_open = token.kind in ("pipe", "or")
    if unread:
        raise _without_end(unread[0][1])
    return tokens, position


def split_at(tokens: Iterable[Token], *kinds: str) -> Iterator[tuple[list[Token], str | None]]:
    """Yield the tokens between those of some kinds, each time with the kind that ends them."""
    part: list[Token] = []
    for token in tokens:
        if token.kind in kinds:
            yield part, token.kind
            part = []
        else:
            part.append(token)
    yield part, None


def text_of(tokens: Iterable[Token], *without: str) -> str:
    """Join tokens, with a space in place of those of some kinds, and none at the ends."""
    parts = [Token("space", " ") if token.kind in without else token for token in tokens]
    inner = [index for index, token in enumerate(parts) if token.kind != "space"]
    return "".join(token.text for token in parts[inner[0] : inner[-1] + 1]) if inner else ""


def without_comments(text: str) -> str:
    """A command without what a shell would ignore as comments."""
    return "".join(match[0] for match in _TOKEN.finditer(text) if match.lastgroup != "comment")


def _read_document(token: Token, operator: re.Match[str], text: str, start: int) -> int:
    """Add the lines from ``start`` to the token, and return the position after them.

    Runbooks indent whole blocks, so the delimiter may be indented as far as the first line.
    """
    lines: list[str] = []
    first_indentation = None
    for line in _LINE.finditer(text, start):
        indentation = line[1].lstrip("\t") if operator["tabs"] else line[1]
        if first_indentation is None and line[2]:
            first_indentation = indentation
        is_delimiter = line[2].rstrip() == _delimiter(operator)
        if is_delimiter and len(indentation) <= len(first_indentation or ""):
            token.content = "".join(f"{own.removeprefix(indentation)}\n" for own in lines)
            token.is_literal = bool(operator["quoted"] or operator["escaped"])
            return line.end()
        lines.append(indentation + line[2])
    raise _without_end(operator)


def _delimiter(operator: re.Match[str]) -> str:
    return operator["quoted"] or operator["plain"]


def _without_end(operator: re.Match[str]) -> ParseError:
    delimiter = quote(_delimiter(operator))
    return ParseError(f"The here-document has no end. Add a line with only {delimiter}.")
