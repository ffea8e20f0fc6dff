"""Parses the steps of a request, which can also be checks or lines that only read.

On their own, such lines have nothing to approve, so ``parse`` rejects them.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache

from pydantic import ValidationError

from countersign.errors import RejectedError
from countersign.operations.model.operation import Operation
from countersign.operations.model.wait import Wait
from countersign.parsing import bare_action, commands, parse, shell, waits
from countersign.parsing.arguments import Arguments
from countersign.parsing.characters import checked
from countersign.parsing.kinds import is_built_in
from countersign.parsing.rejection import Foreign, ParseError, Rejection, RejectionClass, quote
from countersign.parsing.script import read_line, split_at, text_of
from countersign.parsing.verbs import explain_invalid

_SHELL_COMMAND = re.compile(r"(?:sleep|echo|printf(?! +-)|cat|ls)(?=\s|$)|(?:date|pwd|true)$")
_OTHER_WAITS = (("app", "wait"), ("argo", "rollouts", "status"))
NO_CHANGE = Rejection(
    RejectionClass.READ_ONLY,
    "The text changes nothing, so there is nothing to approve. Run it yourself.",
)


@dataclass(frozen=True)
class ReadOnly:
    """A line that is left out. ``command`` is its program and verb: ``kubectl get``.

    ``may_fail`` means that its exit status depends on something that a request cannot evaluate.
    """

    command: str
    may_fail: bool = True

    @property
    def note(self) -> str:
        return f"{self.command} is left out, because it changes nothing."


Meaning = Operation | Wait | ReadOnly | Foreign | Rejection


@dataclass(frozen=True)
class Action:
    """A command, or a typed operation, in the entry of ``spec.steps`` with the index ``entry``."""

    meaning: Meaning
    text: str = ""
    entry: int = 0
    is_chained: bool = False
    """Whether ``&&`` follows it."""

    @property
    def is_get(self) -> bool:
        """Whether it is ``kubectl get``, which matters only if a change follows."""
        return not isinstance(self.meaning, Operation) and kubectl_call(self.text)[0] == "get"

    @property
    def is_optional(self) -> bool:
        """Whether it is a check that is left out if the service account cannot make it."""
        return self.is_get and not self.is_chained

    @property
    def ignores_missing(self) -> bool:
        verb, arguments = kubectl_call(self.text)
        return verb == "delete" and arguments.matters("ignore-not-found")

    @property
    def names_timeout(self) -> bool:
        return kubectl_call(self.text)[1].matters("timeout")

    @property
    def own_timeout(self) -> int | None:
        """The seconds after which kubectl would give up on a drain or deletion, if it would."""
        verb, arguments = kubectl_call(self.text)
        is_awaited = arguments.matters("wait") or "wait" not in arguments.flags
        if not verb.endswith(("delete", "drain")) or not is_awaited:
            return None
        try:
            return waits.timeout_of(arguments) or None
        except ParseError as error:
            raise RejectedError("Unparseable", str(error)) from error


def kubectl_call(text: str) -> tuple[str, Arguments]:
    """Return the verb and the arguments of a kubectl command; an empty verb for any other text."""
    with suppress(ParseError):
        if text and commands.is_command(action := bare_action(checked(text))):
            program, verb, arguments = commands.verb_and_arguments(action)
            return " ".join(verb) if program == "kubectl" else "", arguments
    return "", Arguments()


def parse_steps(steps: Sequence[str | Operation]) -> list[Action]:
    """Parse the entries of ``spec.steps``, of which one must have an operation."""
    actions = [
        replace(action, entry=entry)
        for entry, step in enumerate(steps)
        for action in (_parse_entry(step) if isinstance(step, str) else [Action(step)])
    ]
    for index in reversed(range(len(actions))):
        if actions[index].is_get:
            actions[index] = replace(actions[index], meaning=ReadOnly("kubectl get"))
        elif not isinstance(actions[index].meaning, Wait | ReadOnly):
            return actions
    return [Action(NO_CHANGE)]


def _parse_entry(text: str) -> list[Action]:
    """Parse one command, or checks and at most one change that ``&&`` or ``;`` separate."""
    whole = Action(parse_step(text), text)
    if not isinstance(whole.meaning, Rejection):
        return [whole]
    try:
        tokens, end = read_line(line := checked(text), 0)
    except ParseError:
        return [whole]
    parts = [(text_of(own, "comment"), kind) for own, kind in split_at(tokens, "and", "semicolon")]
    actions = [
        Action(parse_step(part), part, is_chained=kind == "and")
        for part, kind in parts
        if part or kind
    ]
    others = [action.meaning for action in actions if not isinstance(action.meaning, Wait)]
    is_valid = len(others) <= 1 and not any(isinstance(other, ReadOnly) for other in others)
    return actions if is_valid and len(parts) > 1 and end == len(line) else [whole]


@lru_cache(256)
def parse_step(text: str) -> Meaning:
    """Parse one command of a runbook, as if a change followed it. Never raises."""
    action = parse(text)
    if not isinstance(action, Rejection):
        return action
    try:
        return _other_step(bare_action(checked(text)), action)
    except ParseError as error:
        return error.rejection
    except ValidationError as error:
        return ParseError(explain_invalid(error)).rejection


def _other_step(text: str, rejection: Rejection) -> Wait | ReadOnly | Rejection:
    if _SHELL_COMMAND.match(text):
        program, *words = (word.text for word in shell.split(text))
        may_fail = program in ("cat", "ls")
        return waits.sleep(words) if program == "sleep" else ReadOnly(program, may_fail)
    if rejection.rejected is not RejectionClass.READ_ONLY or not commands.is_command(text):
        return rejection
    program, verb, arguments = commands.verb_and_arguments(text)
    if verb == ("wait",):
        return waits.kubectl_wait(arguments)
    is_watching = arguments.matters("watch") or "watch" not in arguments.flags
    if verb == ("rollout", "status") and is_watching:
        return waits.rollout_status(arguments)
    if (program, *verb) == ("kubectl", "get"):
        return _get(arguments)
    if verb in _OTHER_WAITS:
        raise ParseError(
            f"{quote(' '.join(verb))} is not supported. A sync or promotion is verified without "
            "it. To wait for anything else, use kubectl wait --for=jsonpath.",
            RejectionClass.UNSUPPORTED,
        )
    flags = (f"--{flag}" for flag in ("dry-run", "help") if arguments.matters(flag))
    known = (word for word in verb if re.fullmatch("[a-z-]{1,20}", word))
    return ReadOnly(" ".join((program, *known, *flags)))


def _get(arguments: Arguments) -> Wait | ReadOnly:
    """A listing succeeds even if it is empty, but only if the cluster has its kind."""
    words = arguments.positionals
    has_files = arguments.matters("filename") or arguments.matters("kustomize")
    names_objects = has_files or len(words) > 1 or any("/" in word for word in words)
    if names_objects and not arguments.matters("ignore-not-found"):
        return waits.kubectl_get(arguments)
    kinds = "".join(words[:1]).partition("/")[0].split(",")
    are_known = all(kind in ("all", "ev", "events") or is_built_in(kind) for kind in kinds)
    return ReadOnly("kubectl get", may_fail=not are_known)
