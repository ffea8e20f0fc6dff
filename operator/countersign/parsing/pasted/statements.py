"""Splits a pasted text into commands, comments and the output of commands."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from typing import Literal

from countersign.parsing import Rejection, bare_action, commands, parse
from countersign.parsing.other_programs import local_program
from countersign.parsing.reading import PROMPT, has_root_prompt
from countersign.parsing.rejection import ParseError, RejectionClass
from countersign.parsing.script import SEPARATORS, Token, read_line, split_at, text_of

Reason = Literal["Comment", "Filter", "Ignored", "Output", "Read", "Setting", "Variable"]
_CODE_BLOCK = re.compile(r"(\s*+)```[a-z-]{0,20}[ ]*+(\n.*\n)[ ]*+```\s*+", re.DOTALL)
_LINE = re.compile(r"([^\S\n]*+)([^\n]*+)\n?")
_MISSING_COMMAND = "A command is missing before or after && or ;. Add it, or remove the operator."
_PRINTS_ANYTHING = re.compile(r"\b(?:argo|argocd|cat|echo|edit|exec|logs|ls|printf)\b")
_PRINTS_OBJECTS = re.compile(r"\b(?:auth|config|describe|diff|events|get|history|top)\b|\s-o")
_EDIT = re.compile(r"\b(?:kubectl|oc|k)\s(?:.{0,200}\s)?edit\s")
_YAML = re.compile(r"\.\.\.\s*$|(?:- )?[\w./-]++:(?:\s|$)")
_LIKE_A_PROGRAM = re.compile(
    r"""(?!(?:daemon|error|evicting|partitioned|statefulset|waiting)\s)
        (?:[a-z][\w-]*+(?!\S|[ ]{3})(?![ ]"[\w.:-]++"[ ][a-z])|[.~]{0,2}/)
      | [A-Z_][A-Z0-9_]*+= | \w++=\S*+$""",
    re.VERBOSE,
)
"""The start of any command or assignment, but not of what kubectl prints for a change or wait."""
_LIKE_A_COMMAND = re.compile(
    r"""(?!Warning:).*?(?<!["'`])kubectl\s+[a-z-]  # kubectl names itself in warnings and quotes.
      | [a-z][\w-]*+(?:[ ]\S++)*?[ ](?:--?[a-z]|[<>][ ])
      | \.{1,2}/\S+\.sh\b""",
    re.VERBOSE,
)
"""What is unusual even in tables and logs: kubectl, a script, or words with a flag or a file."""


@dataclass(frozen=True)
class LeftOut:
    """Lines that become neither a step nor a check. ``command`` is their text, if they are one."""

    lines: range
    reason: Reason
    command: str = ""


@dataclass(frozen=True)
class Statement:
    """A command up to its separator. ``is_chained`` means that the separator is ``&&``."""

    lines: range
    prompt: str
    tokens: list[Token]
    is_chained: bool


class LineError(ParseError):
    """A ``ParseError`` with the part of the text that it is about, such as ``Line 3``."""

    def __init__(self, place: str, error: ParseError) -> None:
        super().__init__(error.rejection.message, error.rejection.rejected)
        self.place = place


@contextmanager
def errors_at(place: str) -> Iterator[None]:
    """Turn a ``ParseError`` into a ``LineError``."""
    try:
        yield
    except ParseError as error:
        raise LineError(place, error) from error


def statements_in(text: str, first_line: int = 1) -> Iterator[Statement | LeftOut]:
    """Yield the statements of a pasted text, and a ``LeftOut`` for each comment or line of output.

    Blank lines and a code fence are skipped. Raises ``ParseError``.
    """
    text = text.removeprefix("\ufeff").replace("\r\n", "\n")
    if block := _CODE_BLOCK.fullmatch(text):
        text = block[1] + block[2]
    position, number, is_open, output = 0, first_line, False, Output()
    root_prompt = "# " if _is_one_command_of_root(text.strip()) else ""
    while (line := _LINE.match(text, position)) and line[0]:
        prompt = match[0] if (match := PROMPT.match(f"{line[2]} ")) else root_prompt
        rest, end, own = line[2][len(prompt) :].strip(), line.end(), range(number, number + 1)
        with errors_at(f"Line {number}"):
            if "\r" in rest:  # A comment or output would swallow the lines after it.
                raise ParseError("A line ends in CR alone (U+000D). Save the text with LF or CRLF.")
            if rest.startswith("#"):
                comment = bare_action(rest.lstrip("# "))
                yield LeftOut(own, "Comment", comment if commands.is_command(comment) else "")
            elif rest and not (prompt or is_open) and output.includes(rest):
                yield LeftOut(own, "Output")
            elif rest:
                tokens, end = read_line(text, line.start(2) + len(prompt))
                own = range(number, number + text.count("\n", position, end - 1) + 1)
                for statement in _statements(own, prompt, tokens):
                    yield statement
                    is_open = statement.is_chained
                output = Output(text_of(tokens), output.is_transcript or bool(prompt))
        position, number = end, own.stop
    if is_open:
        raise ParseError(_MISSING_COMMAND)


def _is_one_command_of_root(text: str) -> bool:
    """Whether ``#`` can only be a prompt: the text has one command, and nothing else."""
    if not has_root_prompt(text) or "\n" in text.replace("\\\n", ""):
        return False
    return not any(token.kind in SEPARATORS for token in read_line(text, 2)[0])


def _statements(lines: range, prompt: str, tokens: list[Token]) -> Iterator[Statement]:
    for position, (own, separator) in enumerate(split_at(tokens, *SEPARATORS)):
        if text_of(own, "comment"):
            yield Statement(lines, "" if position else prompt, own, separator == "and")
        elif separator in ("and", "semicolon"):
            raise ParseError(_MISSING_COMMAND)


@dataclass
class Output:
    """What may follow a ``command``. Only a transcript, which has prompts, contains output."""

    command: str = ""
    is_transcript: bool = False
    _has_begun: bool = False

    def includes(self, line: str) -> bool:
        """Whether a line without a prompt is output. Raises ``ParseError`` if that is unclear."""
        action = bare_action(line)
        is_command = commands.is_command(action)
        if not self.is_transcript:  # Runbooks show an excerpt of what to write in the editor.
            is_excerpt = self._is_edit and bool(_YAML.match(line)) and not is_command
            return is_excerpt and (action == line or not _is_action(line))
        if self._is_brief:
            is_command = is_command or bool(_LIKE_A_PROGRAM.match(line))
            if not self._has_begun and (is_command or _is_action(line)):
                return False
        # In a table, two spaces follow the name of an object.
        is_program = (local_program(action) or "").isalpha() and "  " not in action
        if is_command or is_program or _LIKE_A_COMMAND.match(line):
            raise ParseError(
                "This line has no prompt, so it can be a command or the output of the previous "
                "one. Put $ before it, or remove it.",
                RejectionClass.AMBIGUOUS,
            )
        self._has_begun = True
        return True

    @cached_property
    def _is_edit(self) -> bool:
        return _EDIT.search(self.command) is not None

    @cached_property
    def _is_brief(self) -> bool:
        """Whether the command only reports what it has done."""
        return not (_PRINTS_ANYTHING.search(self.command) or _PRINTS_OBJECTS.search(self.command))


def _is_action(line: str) -> bool:
    return not isinstance(parse(line), Rejection)
