"""Splits a text into the steps of a request: ``a && b``, or one action per line.

It only finds where steps end, as a shell would. Each step is then parsed like any other action,
which rejects all other shell syntax.
"""

from __future__ import annotations

import re

from countersign.api.approval_request_spec import MAX_REQUEST_STEPS
from countersign.parsing import parse
from countersign.parsing.characters import MAX_TEXT
from countersign.parsing.rejection import ParseError, Rejection, RejectionClass
from countersign.parsing.secret_data import creates_secret

MAX_SCRIPT = 2 * MAX_REQUEST_STEPS * MAX_TEXT
"""The most characters of all steps, with as much room again for comments."""
_TOKEN = re.compile(
    r"""(?P<space>(?:[^\S\n]|\\\n)++)
      | (?P<comment>(?<!\S)(?<!\\[ ])\#[^\n]*+|(?<=&&)\#[^\n]*+)
      | (?P<and>&&)
      | (?P<newline>\n(?![ \t]*+--?[A-Za-z]))  # No step begins with a flag.
      | (?P<document><<)
      | \\.
      | \$'(?:[^'\\]|\\.)*+'?
      | '[^']*+'?
      | "(?:[^"\\]|\\.)*+"?
      | .
    """,
    re.VERBOSE | re.DOTALL,
)
_CODE_BLOCK = re.compile(r"```[a-z]{0,20}[ ]*\n(.*)\n[ ]*```", re.DOTALL)
_MISSING_COMMAND = 'A command is missing before or after "&&". Add it, or remove the operator.'


def split(text: str) -> tuple[str, ...] | Rejection:
    """The text of each step; at least one, which may not be a valid action.

    A text that is one action is returned as it is. Otherwise blank lines and comment lines are
    dropped, but a comment after a command stays with it.
    """
    if len(text) > MAX_SCRIPT:
        message = f"The text is longer than {MAX_SCRIPT} characters. Write fewer or shorter steps."
        return Rejection(RejectionClass.MALFORMED, message)
    if not isinstance(parse(text), Rejection) or creates_secret(text):
        return (text,)
    plain = text.removeprefix("\ufeff").replace("\r\n", "\n").strip(" \t\n")
    block = _CODE_BLOCK.fullmatch(plain)
    tokens = list(_TOKEN.finditer(block[1] if block else plain))
    if any(each.lastgroup == "document" for each in tokens):  # Its lines are not commands.
        return (text,)
    try:
        steps = _steps(tokens)
    except ParseError as error:
        return error.rejection
    return too_many(len(steps)) or steps or (text,)


def too_many(count: int) -> Rejection | None:
    """The error for a request with so many steps; None if it can have them."""
    if count <= MAX_REQUEST_STEPS:
        return None
    message = (
        f"A request can have at most {MAX_REQUEST_STEPS} steps, and this has {count}. Split it "
        "into several requests."
    )
    return Rejection(RejectionClass.COMPOUND, message)


def without_comments(text: str) -> str:
    """A command without what a shell would ignore as comments."""
    return "".join(each[0] for each in _TOKEN.finditer(text) if each.lastgroup != "comment")


def _steps(tokens: list[re.Match[str]]) -> tuple[str, ...]:
    """Raises ``ParseError`` if ``&&`` lacks one of its commands."""
    steps: list[str] = []
    parts: list[str] = []
    space, needs_command = "", False
    for token in tokens:
        kind = token.lastgroup
        if kind == "space":
            space = token[0]
        elif kind in ("and", "newline"):
            if parts:
                steps.append("".join(parts))
            elif kind == "and":
                raise ParseError(_MISSING_COMMAND)
            parts, needs_command = [], needs_command or kind == "and"
        elif parts or kind != "comment":
            parts += [space if parts else "", token[0]]
            space, needs_command = "", False
    if needs_command:
        raise ParseError(_MISSING_COMMAND)
    return (*steps, "".join(parts)) if parts else tuple(steps)
