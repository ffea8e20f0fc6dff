"""Parses the steps of a request, including checks and lines that only read.

The checks are ``sleep``, and kubectl's ``wait``, ``rollout status`` and ``get``. On their own, such
lines have nothing to approve, so ``parse`` rejects them.
"""

import math
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache

from pydantic import ValidationError

from countersign.api.duration import parse_duration
from countersign.errors import RejectedError
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.operations.objects.json_path import is_status_path
from countersign.parsing import bare_action, commands, parse, shell
from countersign.parsing.arguments import Arguments, reject_other_flags
from countersign.parsing.characters import checked
from countersign.parsing.kinds import is_built_in
from countersign.parsing.rejection import (
    READ,
    Foreign,
    ParseError,
    Rejection,
    RejectionClass,
    quote,
)
from countersign.parsing.script import read_line, split_at, text_of
from countersign.parsing.targets import parse_targets, select_all
from countersign.parsing.verbs import explain_invalid

_SHELL_COMMAND = re.compile(r"(?:sleep|echo|printf(?! +-)|cat|ls)(?=\s|$)|(?:date|pwd|true)$")
_OTHER_WAITS = (("app", "wait"), ("argo", "rollouts", "status"))
NO_CHANGE = Rejection(
    RejectionClass.READ_ONLY,
    f"The text changes nothing, so there is nothing to approve. {READ}",
)
_SLEEP = re.compile(r"([0-9]{1,6}(?:\.[0-9]{1,6})?)([smh]?)")
_CONDITION = re.compile(r"condition=([\w./-]{1,316})(?:=(\w{1,32}))?", re.ASCII | re.IGNORECASE)
_WAIT_FLAGS = frozenset({"namespace", "selector", "all"})
_KUBECTL_WAIT_SECONDS = 30
_ROLLOUT_SECONDS = 300
"""kubectl would wait forever."""
_JSON_PATH = re.compile(r"jsonpath=(?:\{\.?([^{}]++)\}|\.?([^{}=]++))(?:=([^=\n]++))?")
_GET_FLAGS = frozenset(
    {"label-columns", "namespace", "no-headers", "show-kind", "show-labels", "sort-by", "watch"}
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
            return timeout_of(arguments) or None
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
        return sleep(words) if program == "sleep" else ReadOnly(program, may_fail)
    if rejection.rejected is not RejectionClass.READ_ONLY or not commands.is_command(text):
        return rejection
    program, verb, arguments = commands.verb_and_arguments(text)
    if verb == ("wait",):
        return kubectl_wait(arguments)
    is_watching = arguments.matters("watch") or "watch" not in arguments.flags
    if verb == ("rollout", "status") and is_watching:
        return rollout_status(arguments)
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
    """Parse ``kubectl get``: a check if it names objects, and otherwise a line that only reads.

    A listing succeeds even if it is empty, but only if the cluster has its kind.
    """
    words = arguments.positionals
    has_files = arguments.matters("filename") or arguments.matters("kustomize")
    names_objects = has_files or len(words) > 1 or any("/" in word for word in words)
    if names_objects and not arguments.matters("ignore-not-found"):
        return kubectl_get(arguments)
    kinds = "".join(words[:1]).partition("/")[0].split(",")
    are_known = all(kind in ("all", "ev", "events") or is_built_in(kind) for kind in kinds)
    return ReadOnly("kubectl get", may_fail=not are_known)


def sleep(words: Sequence[str]) -> Wait:
    duration = _SLEEP.fullmatch(words[0]) if len(words) == 1 else None
    if duration is None:
        raise ParseError("sleep requires one duration. For example, write sleep 30 or sleep 2m.")
    return Wait(until="time", seconds=_seconds(duration[1] + (duration[2] or "s")))


def kubectl_get(arguments: Arguments) -> Wait:
    """Parse a ``kubectl get`` of named objects, which fails unless all of them exist."""
    reject_other_flags(arguments, _GET_FLAGS)
    return Wait(until="exists", seconds=0, targets=_targets(arguments))


def kubectl_wait(arguments: Arguments) -> Wait:
    reject_other_flags(arguments, {"for", *_WAIT_FLAGS})
    wanted, timeout, targets = (
        arguments.value("for") or "",
        timeout_of(arguments),
        _targets(arguments),
    )
    seconds = _KUBECTL_WAIT_SECONDS if timeout is None else timeout
    if wanted.lower() == "create":
        return Wait(until="exists", seconds=seconds, targets=targets)
    if wanted.lower() == "delete":
        return Wait(until="deleted", seconds=seconds, targets=targets)
    if wanted.startswith("jsonpath="):
        return _for_value(wanted, targets, seconds)
    if (condition := _CONDITION.fullmatch(wanted)) is None:
        raise ParseError(
            "kubectl wait requires --for=condition=NAME, --for=create, --for=delete or "
            "--for=jsonpath. Write one of those.",
            RejectionClass.UNSUPPORTED,
        )
    text = f"{condition[1]}={condition[2] or 'True'}"
    return Wait(until="condition", seconds=seconds, targets=targets, condition=text)


def _for_value(wanted: str, targets: tuple[Target, ...], seconds: int) -> Wait:
    """Parse ``--for=jsonpath``. Decision 28 explains what it may read."""
    parts = _JSON_PATH.fullmatch(wanted)
    path = f".{parts[1] or parts[2]}" if parts else ""
    has_data = any(target.kind in ("ConfigMap", "Secret") for target in targets)
    if parts is None or has_data or not is_status_path(path):
        raise ParseError(
            "--for=jsonpath can read one field below .status, and no Secret or ConfigMap. Write a "
            """path of keys, [0] and [?(@.type=="Ready")], as in """
            "--for=jsonpath='{.status.phase}'=Running.",
            RejectionClass.UNSUPPORTED,
        )
    value = parts[3] and parts[3].strip("'\"")
    return Wait(
        until="condition",
        seconds=seconds,
        targets=targets,
        condition=path if value is None else f"{path}={value}",
        json_path=path,
        value=value,
    )


def rollout_status(arguments: Arguments) -> Wait:
    reject_other_flags(arguments, {"watch", *_WAIT_FLAGS})
    select_all(arguments, arguments.positionals, by_default=ROLLED_OUT)
    targets = _targets(arguments)
    if any(target.group_kind not in ROLLED_OUT for target in targets):
        raise ParseError(
            "rollout status works only on a Deployment, StatefulSet or DaemonSet. For other "
            "kinds, add a step with kubectl wait.",
            RejectionClass.UNSUPPORTED,
        )
    return Wait(
        until="rolledOut", seconds=timeout_of(arguments) or _ROLLOUT_SECONDS, targets=targets
    )


def _targets(arguments: Arguments) -> tuple[Target, ...]:
    select_all(arguments, arguments.positionals)
    of_any_kind = [OPERATIONS["Label"]]
    return parse_targets(of_any_kind, arguments.positionals, arguments)


def timeout_of(arguments: Arguments) -> int | None:
    """Return the seconds of ``--timeout``; None if a command does not have that flag."""
    text = arguments.value("timeout")
    return None if text is None else _seconds("0s" if text == "0" else text)


def _seconds(duration: str) -> int:
    try:
        return math.ceil(parse_duration(duration).total_seconds())
    except ValueError as error:
        message = f"{quote(duration)} is not a valid duration. For example, write 90s or 5m."
        raise ParseError(message) from error
