"""Decides what becomes of each line of a text: a change, a check, nothing, or a rejection."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from countersign.api.approval_request_spec import MAX_REQUEST_STEPS
from countersign.operations.model.operation import Operation
from countersign.operations.model.wait import Wait
from countersign.parsing import bare_action, commands, parse, shell
from countersign.parsing.characters import MAX_TEXT
from countersign.parsing.other_programs import not_proposable
from countersign.parsing.pasted.pipelines import Pipeline, read_pipeline
from countersign.parsing.pasted.statements import LeftOut, Statement, errors_at, statements_in
from countersign.parsing.pasted.variables import Variables
from countersign.parsing.reading import NO_LOOPS, ONLY_COMMENTS
from countersign.parsing.rejection import DIFF, ParseError, Rejection, RejectionClass
from countersign.parsing.runbook import NO_CHANGE, Meaning, ReadOnly, kubectl_call, parse_step
from countersign.parsing.script import text_of, without_comments

MAX_SCRIPT = 2 * MAX_REQUEST_STEPS * MAX_TEXT
"""The most characters of all steps, with as much room again for comments."""
_MAX_COMMANDS = 10 * MAX_REQUEST_STEPS
_CHECKS = ("get", "rollout status", "wait")
_SET = re.compile(
    r"set(?:\s+(?:-[Eeuvx]*o\s+(?:errexit|errtrace|nounset|pipefail|verbose|xtrace)|-[Eeuvx]+|\+[uvx]+))+"
)
_CONTROL_FLOW = re.compile(r"(?:case|for|function|until|while)\s|[{(]\s|\w+ ?\(\)")


@dataclass(frozen=True)
class Command:
    """A change or a check. ``place`` names it in errors, unless it is the only one."""

    place: str
    lines: range
    pipeline: Pipeline
    written: str
    """Its text for the request: as it was pasted, unless that needs a shell."""
    meaning: Meaning
    """A client may still accept what is rejected here, for example by reading a file."""
    is_chained: bool = False
    """Whether the next command depends on it explicitly, through ``&&`` or ``|| exit``."""
    has_pipefail: bool = False

    @property
    def verb(self) -> str:
        return kubectl_call(self.pipeline.text)[0]

    @property
    def is_change(self) -> bool:
        return not isinstance(self.meaning, Wait | ReadOnly) and self.verb not in _CHECKS

    @property
    def is_test(self) -> bool:
        return isinstance(self.meaning, Operation) and self.meaning.is_test

    @property
    def is_failure_ignored(self) -> bool:
        """Whether it ends with something like ``|| true``."""
        return self.pipeline.on_failure == "continue"

    @property
    def is_failure_hidden(self) -> bool:
        """Whether a shell would go on after a failure.

        Without pipefail, the exit status of a pipe is that of its last command.
        """
        return self.is_failure_ignored or (bool(self.pipeline.filters) and not self.has_pipefail)


@dataclass
class Outline:
    """The changes and checks of a text in their order, and all other lines."""

    commands: list[Command] = field(default_factory=list)
    left_out: list[LeftOut] = field(default_factory=list)


def outline_of(given: Sequence[str | Operation]) -> Outline:
    """Read texts and operations as one script, each from a new line. Raises ``ParseError``."""
    if sum(len(text) for text in given if isinstance(text, str)) > MAX_SCRIPT:
        message = f"The text is longer than {MAX_SCRIPT} characters. Write fewer or shorter steps."
        raise ParseError(message)
    reader = _Reader()
    for number, action in enumerate(given, start=1):
        reader.add(action, f"Action {number}" if len(given) > 1 else "")
    outline = Outline(left_out=reader.left_out)
    for index, command in enumerate(reader.commands):
        with errors_at(command.place):
            _sort(command, reader.commands[index + 1 :], outline)
    changes = sum(command.is_change for command in outline.commands)
    if not changes and any(command.verb == "diff" for command in reader.commands):
        raise ParseError(f"kubectl diff requires write access. {DIFF}", NO_CHANGE.rejected)
    if not changes:
        raise ParseError(NO_CHANGE.message, NO_CHANGE.rejected)
    if changes > MAX_REQUEST_STEPS:
        raise ParseError(
            f"A request can have at most {MAX_REQUEST_STEPS} steps, and this has {changes}. Split "
            "it into several requests.",
            RejectionClass.COMPOUND,
        )
    outline.left_out.sort(key=lambda lines: lines.lines.start)
    return outline


class _Reader:
    """Collects commands, and keeps what a shell remembers from one to the next."""

    def __init__(self) -> None:
        self.commands: list[Command] = []
        self.left_out: list[LeftOut] = []
        self._variables, self._has_pipefail, self._line = Variables(), False, 1

    def add(self, action: str | Operation, place: str) -> None:
        text = action if isinstance(action, str) else ""
        lines = range(self._line, self._line + text.rstrip().count("\n") + 1)
        self._line = lines.stop
        whole = parse(action) if isinstance(action, str) else action
        if isinstance(whole, Operation) or not text.strip():
            plain = without_comments(bare_action(text.replace("\r\n", "\n"))).strip()
            self.commands.append(Command(place, lines, Pipeline(plain), text, whole))
        else:
            self._add_script(text, lines, place)
        if len(self.commands) > _MAX_COMMANDS:
            raise ParseError(f"The text has more than {_MAX_COMMANDS} commands. Shorten it.")

    def _add_script(self, text: str, lines: range, place: str) -> None:
        parts = list(statements_in(text, lines.start))
        self.left_out += (part for part in parts if isinstance(part, LeftOut))
        statements = [part for part in parts if isinstance(part, Statement)]
        if not statements and not place:
            raise ParseError(ONLY_COMMENTS)
        if not place and text_of(statements[-1].tokens, "comment") in ("exit", "exit 0"):
            self.left_out.append(LeftOut(statements.pop().lines, "Setting"))
        for index, statement in enumerate(statements):
            own = f"Action {index + 1}" if len(statements) > 1 else ""
            own = place or (f"Line {statement.lines.start}" if len(lines) > 1 else own)
            with errors_at(own):
                if len(self.commands) <= _MAX_COMMANDS and not self._is_setting(statement):
                    is_in_list = index > 0 and statements[index - 1].is_chained
                    self.commands.append(self._command(statement, own, is_in_list=is_in_list))

    def _is_setting(self, statement: Statement) -> bool:
        """Apply a statement that only changes the shell; return False for any other."""
        text = text_of(statement.tokens, "comment")
        if _SET.fullmatch(text):
            self._has_pipefail |= "pipefail" in text
            self.left_out.append(LeftOut(statement.lines, "Setting"))
        elif self._variables.assign(statement.tokens):
            self.left_out.append(LeftOut(statement.lines, "Variable"))
        elif re.match(r"set\s+[+-]", text):
            raise ParseError(
                "A request always stops at the first failure, as with set -e, and supports no "
                "other shell options than -u, -x and -o pipefail. Remove the line."
            )
        else:
            return False
        return True

    def _command(self, statement: Statement, place: str, *, is_in_list: bool) -> Command:
        tokens = statement.tokens
        original = text_of(tokens, "comment")
        if place and original.startswith(("if ", "! ")):
            raise ParseError(
                "Conditions need a shell. To stop unless an object exists, write kubectl get KIND "
                "NAME as a line. To stop if it does, write kubectl wait --for=delete KIND/NAME."
            )
        if place and _CONTROL_FLOW.match(original):
            raise ParseError(NO_LOOPS, RejectionClass.COMPOUND)
        pipeline = read_pipeline(self._variables.expand(tokens))
        if pipeline.on_failure == "continue" and is_in_list:
            raise ParseError(
                "After &&, || also hides a failure of the commands before it. Put this command "
                "on a line of its own."
            )
        if pipeline.on_failure == "continue" and kubectl_call(pipeline.text)[0] == "delete":
            text = f"{pipeline.text} --ignore-not-found"
            pipeline = replace(pipeline, text=text, on_failure=None)
        written = statement.prompt + text_of(tokens)
        if pipeline.text != bare_action(original):  # A comment can name the incident.
            written = " ".join((pipeline.text, *(t.text for t in tokens if t.kind == "comment")))
        meaning = parse_step(pipeline.text)
        if place and isinstance(meaning, Rejection):
            self._reject_other_program(pipeline.text, meaning)
        is_chained = statement.is_chained or pipeline.on_failure == "exit"
        return Command(
            place, statement.lines, pipeline, written, meaning, is_chained, self._has_pipefail
        )

    def _reject_other_program(self, text: str, rejection: Rejection) -> None:
        """Raise ``ParseError`` if a rejected line of a script runs a program other than kubectl.

        A line that does not even start like a sentence is taken for a program.
        """
        if rejection.rejected is RejectionClass.COMPOUND and " | " not in text:
            raise ParseError(rejection.message)  # It may be the cause of an error in a later line.
        if (program := text.partition(" ")[0]) in ("time", "timeout", "watch"):
            raise ParseError(f"Write the command without {program}. A wait has --timeout instead.")
        if text.startswith("```"):
            raise ParseError("The text has more than a code block. Paste only the commands.")
        if rejection.rejected is not RejectionClass.UNSUPPORTED or commands.is_command(text):
            return
        if not self.commands and any(lines.command for lines in self.left_out):
            raise ParseError(ONLY_COMMENTS)  # It is probably the output in a transcript of root.
        if "=" not in program:
            raise not_proposable(program)


def _sort(command: Command, following: Sequence[Command], outline: Outline) -> None:
    """Add a command to the outline, or list it as left out. Raises ``ParseError``."""
    pipeline = command.pipeline
    gates_a_change = any(later.is_change for later in following)
    can_stop_a_change = gates_a_change and not command.is_failure_hidden
    is_only_read = isinstance(command.meaning, ReadOnly) or (
        command.verb == "get" and not can_stop_a_change
    )
    is_idle_wait = isinstance(command.meaning, Wait) and not gates_a_change
    if gates_a_change:
        _reject_unchecked_condition(command, following)
    if is_only_read:
        text = pipeline.text if commands.is_command(pipeline.text) else pipeline.text.split()[0]
        outline.left_out.append(LeftOut(command.lines, "Read", text))
    elif is_idle_wait and command.is_failure_ignored:
        outline.left_out.append(LeftOut(command.lines, "Ignored", pipeline.text))
    else:
        _reject_hidden_failure(command, gates_a_change=gates_a_change)
        outline.commands.append(command)
        if pipeline.filters and command.verb == "exec":
            outline.left_out.append(LeftOut(command.lines, "Filter", pipeline.filters))


def _reject_unchecked_condition(command: Command, following: Sequence[Command]) -> None:
    """Raise ``ParseError`` if a shell may stop before a later change, but a request could not."""
    if command.pipeline.is_tested and not command.is_failure_ignored:
        raise ParseError(
            "A shell may stop here if the filter finds nothing, which a request cannot check. "
            "Use kubectl wait as a check, or remove the line if it is only for you to read."
        )
    may_fail = isinstance(command.meaning, ReadOnly) and command.meaning.may_fail
    if may_fail and not command.is_failure_hidden and _is_condition(command, following):
        raise ParseError(
            "The next change depends on this command, and a request cannot evaluate it. Use "
            "kubectl get KIND NAME or kubectl wait as a check, or run it and remove it."
        )


def _reject_hidden_failure(command: Command, *, gates_a_change: bool) -> None:
    """Raise ``ParseError`` if a shell would go on after a failure that stops a request."""
    if command.is_failure_ignored:
        raise ParseError(f'The action contains the shell operator "||". {shell.NO_ALTERNATIVES}')
    is_piped_test = command.is_test and command.pipeline.filters
    if is_piped_test or (gates_a_change and command.is_failure_hidden):
        raise ParseError(
            "The pipe would hide a failure of this command, but a failure stops a request. Remove "
            "the pipe. For a pipe in a container, quote it as the argument of sh -c."
        )


def _is_condition(command: Command, following: Sequence[Command]) -> bool:
    """Whether ``&&`` or ``|| exit`` makes a change depend on the success of a command."""
    for earlier, later in pairwise((command, *following)):
        if not earlier.is_chained or later.is_change or earlier.pipeline.on_failure == "exit":
            return earlier.is_chained
    return False
