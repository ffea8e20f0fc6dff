"""Creates operations from the arguments of commands.

``COMMANDS`` contains all supported commands. They are derived from the operations, except for
``kubectl apply``, which is recognized but cannot be executed.
"""

import re
import shlex
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any, Literal, get_args, get_origin

from annotated_types import Ge, Le
from pydantic import ValidationError
from pydantic.fields import FieldInfo

from countersign.errors import RejectedError
from countersign.operations.model.command import Command
from countersign.operations.model.lookup import stands_for_pod
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.parameters import Flag
from countersign.operations.model.target import Target
from countersign.parsing.arguments import Arguments, whole_number
from countersign.parsing.characters import with_plain_patch
from countersign.parsing.names import valid_container, valid_namespace, valid_selector
from countersign.parsing.rejection import APPLY, Foreign, ParseError, RejectionClass, one_of, quote
from countersign.parsing.targets import (
    OperationTypes,
    parse_targets,
    parse_targets_of_kind,
    select_all,
)
from countersign.schema.models import first_problem
from countersign.text.untrusted import odd_character

_MAX_NUMBER = 2**31 - 1
_CHECKS: dict[str, Callable[[str], str]] = {
    "container": valid_container,
    "containers": valid_container,
    "patch": with_plain_patch,
    "pod-selector": valid_selector,
}
"""What checks or corrects the values of certain flags."""
_REJECTIONS = {
    "Ambiguous": RejectionClass.AMBIGUOUS,
    "Interactive": RejectionClass.INTERACTIVE,
    "Unsupported": RejectionClass.UNSUPPORTED,
}
_PATH = re.compile(r"[\w.~/:@%+=?&\\-]{1,1024}", re.ASCII)


@dataclass(frozen=True, slots=True)
class Verb:
    """How the arguments of a command such as ``kubectl rollout restart`` are read."""

    flags: frozenset[str]
    """The flags that it uses."""
    build: Callable[[Arguments], Operation | Foreign]
    runs_program: bool = False
    """Whether a program and its arguments follow ``--``."""
    without_kind: bool = False
    """Whether the first positional argument is a name, not a kind."""


def _build(types: OperationTypes, command: Command, arguments: Arguments) -> Operation:
    try:
        return _operation(types, command, arguments)
    except RejectedError as error:
        rejected = _REJECTIONS.get(error.reason, RejectionClass.MALFORMED)
        raise ParseError(str(error), rejected) from error
    except ValidationError as error:
        raise ParseError(explain_invalid(error)) from error


def explain_invalid(error: ValidationError) -> str:
    """Describe the first validation error by the value that the user typed, and not its field."""
    first = error.errors()[0]
    given, limits = first["input"], first.get("ctx", {})
    if not isinstance(given, str):
        if "max_length" in limits:
            return f"More than {limits['max_length']} are given. Use several requests."
        return f"{first_problem(error)}."
    if "min_length" in limits:
        return f"{quote(given)} is too short. Enter it in full."
    if "max_length" in limits:
        return f"{quote(given)} is longer than {limits['max_length']} characters. Shorten it."
    if odd := odd_character(given):
        return f"{quote(given)} is not valid here, because it has {odd}. Remove that character."
    return (
        f"{quote(given)} is not valid here. It must begin and end with a letter or digit, and "
        "names must be lowercase."
    )


def _operation(types: OperationTypes, command: Command, arguments: Arguments) -> Operation:
    """Create the operation: of several with the same verb, the first that works on the targets."""
    if command.namespace is not None:
        arguments.flags.setdefault("namespace", [command.namespace])
    for name, (flag, value) in command.shorthands.items():
        if arguments.is_set(name) and arguments.flags.setdefault(flag, [value]) != [value]:
            raise ParseError(f"--{name} and --{flag} contradict each other. Use only one of them.")
    objects, rest = _split_arguments(types[-1], command, arguments)
    if command.all:
        kinds = types[-1].kinds if command.all == "by default" else None
        select_all(arguments, objects, by_default=kinds or ())
    parse = parse_targets_of_kind if command.without_kind else parse_targets
    written = parse(types, types[-1].read_objects(objects), arguments)
    targets = tuple(_as_found(types[-1], each) for each in written)
    chosen = next((each for each in types if all(map(each.works_on, targets))), None)
    if chosen is None:
        raise ParseError(
            "These objects require separate commands. Use several requests.",
            RejectionClass.AMBIGUOUS,
        )
    _reject_unsupported_values(chosen, arguments)
    parameters = _flag_parameters(chosen, arguments) | chosen.read_arguments(rest)
    target = {"target": targets[0]} if len(targets) == 1 else {"targets": targets}
    operation = chosen.model_validate({chosen.field(): parameters, **target})
    operation.check_parameters()
    return operation if targets == written else operation.on(written[0])


def _as_found(type_: type[Operation], target: Target) -> Target:
    """Return a target with a provisional kind, so that its operation passes validation.

    The planner looks up the real kind, or the pod that a workload stands for, later.
    """
    if stands_for_pod(type_, target):
        return target.of_kind("Pod")
    return target.of_kind(target.kind or "Deployment")


def _split_arguments(
    type_: type[Operation], command: Command, arguments: Arguments
) -> tuple[list[str], list[str]]:
    """Return the words that name objects, and the other words."""
    words = arguments.positionals
    if command.object_flag:
        target = arguments.value(command.object_flag)
        if target is None:
            kind = (type_.kinds or ("KIND",))[0].lower()
            raise ParseError(
                f"--{command.object_flag}={kind}/NAME is missing; nothing else is supported. "
                "Add it.",
                RejectionClass.UNSUPPORTED,
            )
        return [target], words
    if command.runs_program:
        if arguments.after_dashes is None:
            type_.read_arguments(words[1:])  # May raise a more helpful error.
            raise ParseError(
                f"Write -- before the command: {command.program} {command.verb} NAME -- COMMAND."
            )
        if len(words) > 1:
            raise ParseError(
                f"More than one word ({quote(' '.join(words))}) comes before the --. Write only "
                "the name of the object there."
            )
        return words, arguments.after_dashes
    if command.arguments is not None:
        for at, word in enumerate(words):
            if command.arguments.fullmatch(word):
                return words[:at], words[at:]
    return words, []


# --- Flags ----------------------------------------------------------------------------------------


def _parameter_flags(type_: type[Operation]) -> list[tuple[str, FieldInfo, Flag]]:
    """The parameters that are set by flags: name, field and flag."""
    return [
        (name, field, flag)
        for name, field in type_.parameters_model().model_fields.items()
        for flag in field.metadata
        if isinstance(flag, Flag)
    ]


def _flag_parameters(type_: type[Operation], arguments: Arguments) -> dict[str, Any]:
    """Return the values that a command's flags give to parameters. Raises ``ParseError``."""
    parameters: dict[str, Any] = {}
    for name, field, flag in _parameter_flags(type_):
        given = [each for each in (flag.name, *flag.also) if arguments.value(each) is not None]
        if len({arguments.value(each) for each in given}) > 1:
            raise ParseError(
                f"--{given[0]} and --{given[1]} have different values. Use only one of them.",
                RejectionClass.AMBIGUOUS,
            )
        if given:
            parameters[name] = _flag_value(field, flag, given[0], arguments)
        elif field.is_required():
            example = f"--{flag.name}={shlex.quote(str(type_.example[field.alias or name]))}"
            raise ParseError(f"--{flag.name} is missing. For example, use {example}.")
    return parameters


def _flag_value(field: FieldInfo, flag: Flag, name: str, arguments: Arguments) -> Any:
    types = (field.annotation, *get_args(field.annotation))
    text = arguments.value(name) or ""
    if bool in types:
        return arguments.is_set(name)
    if int in types:
        lowest = next((int(str(each.ge)) for each in field.metadata if isinstance(each, Ge)), 0)
        highest = next(
            (int(str(each.le)) for each in field.metadata if isinstance(each, Le)), _MAX_NUMBER
        )
        unset = lowest if flag.unset is None else flag.unset
        number = whole_number(text, f"--{name}", min(lowest, unset), highest)
        return None if number == flag.unset else number
    value = flag.read(text)
    if get_origin(field.annotation) is Literal and value not in get_args(field.annotation):
        raise ParseError(
            f"--{name}={quote(value)} is not known. Write {one_of(get_args(field.annotation))}."
        )
    return _CHECKS[name](value) if name in _CHECKS else value


def _reject_unsupported_values(type_: type[Operation], arguments: Arguments) -> None:
    """Reject flags that the operation does not support, unless their value changes nothing."""
    without_effect = type_.command.without_effect if type_.command else {}
    for name, harmless in without_effect.items():
        value = arguments.value(name)
        if value is not None and value not in harmless:
            raise ParseError(
                f"--{name}={value} is not supported for this operation. Remove it.",
                RejectionClass.UNSUPPORTED,
            )


# --- Supported commands ---------------------------------------------------------------------------


def _operation_verbs() -> dict[tuple[str, ...], Verb]:
    by_path: dict[tuple[str, ...], list[tuple[type[Operation], Command]]] = {}
    for _, type_ in sorted(OPERATIONS.items()):
        if command := type_.command:
            for verb in (command.verb, *command.also):
                path = (command.program, *verb.split())
                by_path.setdefault(path, []).append((type_, command))
    return {path: _verb(found) for path, found in by_path.items()}


def _verb(found: list[tuple[type[Operation], Command]]) -> Verb:
    """Combine the operations that share a verb. One that works on any kind comes last."""
    found = sorted(found, key=lambda each: each[0].kinds is None)
    types, commands = zip(*found, strict=True)
    return Verb(
        frozenset().union(*(_used_flags(*each) for each in found)),
        partial(_build, types, commands[-1]),
        runs_program=any(each.runs_program for each in commands),
        without_kind=all(each.without_kind for each in commands),
    )


def _used_flags(type_: type[Operation], command: Command) -> set[str]:
    names = {name for _, _, flag in _parameter_flags(type_) for name in (flag.name, *flag.also)}
    names |= {"namespace", *command.shorthands, *command.without_effect}
    if command.selector:
        names.add("selector")
    if command.all:
        names.add("all")
    if command.object_flag:
        names.add(command.object_flag)
    return names


def _apply(arguments: Arguments) -> Foreign:
    """Read ``kubectl apply -f FILE``."""
    files = [*arguments.flags.get("filename", ()), *arguments.flags.get("kustomize", ())]
    if arguments.positionals:
        raise ParseError(
            f"{quote(arguments.positionals[0])} is not a valid argument for this command. Write "
            "kubectl apply -f FILE."
        )
    if not files:
        raise ParseError(f"The command names no file. {APPLY}", RejectionClass.NO_TARGET)
    if len(files) > 1 or "," in files[0]:
        raise ParseError(f"More than one file is named. {APPLY}", RejectionClass.AMBIGUOUS)
    if files[0] == "-":
        raise ParseError(
            f"An action has no standard input. {APPLY}",
            RejectionClass.UNSUPPORTED,
        )
    if not _PATH.fullmatch(files[0]):
        raise ParseError(
            f"{quote(files[0])} is not a valid file name. {APPLY}", RejectionClass.UNSUPPORTED
        )
    for flag in ("wait", "server-side"):
        arguments.is_set(flag)  # Raises an error if the value is not a boolean.
    described: dict[str, Any] = {
        "operation": "Apply",
        "kind": None,
        "name": None,
        "namespace": valid_namespace(arguments.value("namespace")),
        "manifest": files[0],
    }
    if arguments.is_set("force-conflicts"):
        described["forceConflicts"] = True
    return Foreign(
        described,
        f"Files and URLs are not read here. {APPLY}",
    )


_APPLY_FLAGS = frozenset(
    {"filename", "kustomize", "wait", "server-side", "force-conflicts", "namespace"}
)
COMMANDS = {**_operation_verbs(), ("kubectl", "apply"): Verb(_APPLY_FLAGS, _apply)}
"""The supported commands by their words, such as ``("kubectl", "rollout", "restart")``."""
PROGRAMS = frozenset(path[0] for path in COMMANDS)
