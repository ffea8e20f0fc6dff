"""Parses a step of a runbook, which can also be a wait or a line that only reads.

On their own, such lines have nothing to approve, so ``parse`` rejects them.
"""

from __future__ import annotations

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache

from pydantic import ValidationError

from countersign.api.duration import parse_duration
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait
from countersign.parsing import bare_action, commands, parse, shell
from countersign.parsing.arguments import Arguments, reject_other_flags
from countersign.parsing.characters import checked
from countersign.parsing.rejection import Foreign, ParseError, Rejection, RejectionClass, quote
from countersign.parsing.targets import parse_targets, select_all
from countersign.parsing.verbs import explain_invalid

_SHELL_COMMAND = re.compile(r"(?:sleep|echo)(?=\s|$)")
_SLEEP = re.compile(r"([0-9]{1,6}(?:\.[0-9]{1,6})?)([smh]?)")
_CONDITION = re.compile(r"condition=([\w./-]{1,316})(?:=(\w{1,32}))?", re.ASCII)
_WAIT_FLAGS = frozenset({"namespace", "selector", "all"})
_KUBECTL_WAIT_SECONDS = 30
_ROLLOUT_SECONDS = 300
"""kubectl would wait forever."""
_ROLLED_OUT = ("Deployment", "StatefulSet", "DaemonSet")
_OTHER_WAITS = (("app", "wait"), ("argo", "rollouts", "status"))
_FIRST_CHANGE = (
    "A wait must come after a change. Remove it, or run it yourself before you propose the rest."
)


@dataclass(frozen=True)
class ReadOnly:
    """A line that is left out. ``command`` is its program and verb: ``kubectl get``."""

    command: str

    @property
    def note(self) -> str:
        return f"{self.command} is left out, because it changes nothing."


RunbookStep = Operation | Wait | ReadOnly


def parse_steps(steps: Sequence[str | RunbookStep]) -> list[RunbookStep | Foreign | Rejection]:
    """Parse the texts among the steps of a request, of which one must be an operation."""
    parsed: list[RunbookStep | Foreign | Rejection] = []
    for step in steps:
        is_after_change = any(isinstance(earlier, Operation) for earlier in parsed)
        parsed.append(
            _parse_step(step, is_after_change=is_after_change) if isinstance(step, str) else step
        )
    if len(steps) > 1 and not all(isinstance(step, ReadOnly) for step in parsed):
        return parsed
    return [parse(step) if isinstance(step, str) else step for step in steps]


def is_read_only(text: str) -> bool:
    """Whether a step is left out regardless of its position."""
    return isinstance(_parse_step(text, is_after_change=True), ReadOnly)


@lru_cache(256)
def _parse_step(text: str, *, is_after_change: bool) -> RunbookStep | Foreign | Rejection:
    action = parse(text)
    if not isinstance(action, Rejection):
        return action
    try:
        step = _other_step(bare_action(checked(text)), action)
    except ParseError as error:
        return error.rejection
    except ValidationError as error:
        return ParseError(explain_invalid(error)).rejection
    if isinstance(step, Wait) and not is_after_change:
        if step.until == "rolledOut":  # Runbooks begin by looking at the fault.
            return ReadOnly("kubectl rollout status")
        return Rejection(RejectionClass.UNSUPPORTED, _FIRST_CHANGE)
    return step


def ignores_missing(text: str) -> bool:
    """Whether a valid action is ``kubectl delete --ignore-not-found``."""
    action = bare_action(checked(text))
    if "ignore-not-found" not in action or not commands.is_command(action):
        return False
    _, verb, arguments = commands.verb_and_arguments(action)
    return verb == ("delete",) and arguments.matters("ignore-not-found")


def _other_step(text: str, rejection: Rejection) -> Wait | ReadOnly | Rejection:
    if _SHELL_COMMAND.match(text):
        program, *words = (word.text for word in shell.split(text))
        return _sleep(words) if program == "sleep" else ReadOnly(program)
    if rejection.rejected is not RejectionClass.READ_ONLY or not commands.is_command(text):
        return rejection
    program, verb, arguments = commands.verb_and_arguments(text)
    if verb == ("wait",):
        return _kubectl_wait(arguments)
    if verb == ("rollout", "status") and (
        arguments.matters("watch") or "watch" not in arguments.flags
    ):
        return _rollout_status(arguments)
    if verb in _OTHER_WAITS:
        raise ParseError(
            f"{quote(' '.join(verb))} is not supported. Remove it: each step is verified before "
            "the next one starts.",
            RejectionClass.UNSUPPORTED,
        )
    flags = (f"--{flag}" for flag in ("dry-run", "help") if arguments.matters(flag))
    known = (word for word in verb if re.fullmatch("[a-z-]{1,20}", word))
    return ReadOnly(" ".join((program, *known, *flags)))


def _sleep(words: Sequence[str]) -> Wait:
    duration = _SLEEP.fullmatch(words[0]) if len(words) == 1 else None
    if duration is None:
        raise ParseError("sleep requires one duration. For example, write sleep 30 or sleep 2m.")
    return Wait(until="time", seconds=_seconds(duration[1] + (duration[2] or "s")))


def _kubectl_wait(arguments: Arguments) -> Wait:
    reject_other_flags(arguments, {"for", *_WAIT_FLAGS})
    wanted = arguments.value("for") or ""
    condition = _CONDITION.fullmatch(wanted)
    if condition is None and wanted.lower() != "delete":
        raise ParseError(
            "kubectl wait supports only --for=condition=NAME and --for=delete. Write one of those, "
            "or remove the line: each step is verified before the next one starts.",
            RejectionClass.UNSUPPORTED,
        )
    timeout = _timeout(arguments)
    return Wait(
        until="condition" if condition else "deleted",
        seconds=_KUBECTL_WAIT_SECONDS if timeout is None else timeout,
        targets=_targets(arguments),
        condition=condition and f"{condition[1]}={condition[2] or 'True'}",
    )


def _rollout_status(arguments: Arguments) -> Wait:
    reject_other_flags(arguments, {"watch", *_WAIT_FLAGS})
    select_all(arguments, arguments.positionals, by_default=_ROLLED_OUT)
    targets = _targets(arguments)
    if any(target.group_kind not in _ROLLED_OUT for target in targets):
        raise ParseError(
            "rollout status works only on a Deployment, StatefulSet or DaemonSet. For other "
            "kinds, add a step with kubectl wait.",
            RejectionClass.UNSUPPORTED,
        )
    return Wait(until="rolledOut", seconds=_timeout(arguments) or _ROLLOUT_SECONDS, targets=targets)


def _targets(arguments: Arguments) -> tuple[Target, ...]:
    select_all(arguments, arguments.positionals)
    of_any_kind = [OPERATIONS["Label"]]
    return parse_targets(of_any_kind, arguments.positionals, arguments)


def _timeout(arguments: Arguments) -> int | None:
    text = arguments.value("timeout")
    return None if text is None else _seconds("0s" if text == "0" else text)


def _seconds(duration: str) -> int:
    try:
        return math.ceil(parse_duration(duration).total_seconds())
    except ValueError as error:
        message = f"{quote(duration)} is not a valid duration. For example, write 90s or 5m."
        raise ParseError(message) from error
