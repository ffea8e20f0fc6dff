"""Tells the output in a pasted transcript from a command that only lacks its prompt."""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import cached_property

from countersign.parsing import Rejection, bare_action, commands, parse
from countersign.parsing.other_programs import local_program
from countersign.parsing.rejection import ParseError, RejectionClass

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
