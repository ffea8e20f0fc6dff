"""docs/reference/commands.md: the help of both programs."""

import inspect
import textwrap
from collections.abc import Iterator
from enum import Enum, EnumType
from typing import Any, Literal, get_args, get_origin

from typer.main import get_command

from countersign.cli.app import app
from countersign.cli.plugin.app import create_app
from hack.reference.markdown import code, document, fenced, inline, paragraph, table

_INTRODUCTION = """
    This page lists the commands and options of [`kubectl countersign`](#kubectl-countersign), the
    kubectl plugin, and of [`countersign`](#countersign), which runs the operator and its tools. To
    read the same text in a terminal, add `--help` to a command.
    """


def page() -> str:
    """Return the page."""
    programs = {"kubectl countersign": create_app(), "countersign": app}
    blocks = (*_program(name, get_command(each)) for name, each in programs.items())
    return document("the commands' help", "Commands", _INTRODUCTION, blocks)


def _program(name: str, program: Any) -> Iterator[str]:
    commands = dict(_commands(name, program))
    rows = {each: _rows(command) for each, command in commands.items()}
    # Options that most commands have are listed once.
    every = [*found for found in rows.values()]
    common = [row for row in dict.fromkeys(every) if every.count(row) > len(commands) / 2]
    yield f"## `{name}`"
    yield from _text(program.help)
    yield table(("Option", "Description"), _rows(program))
    yield from _text(program.epilog)
    if common:
        yield f"### Common options of `{name}`"
        yield table(("Option", "Description"), common)
    for each, command in commands.items():
        yield f"### `{each}`"
        yield fenced("text", " ".join((each, "[OPTIONS]", *map(_name, _arguments(command)))))
        yield from _text(command.help)
        own = (row for row in rows[each] if row not in common)
        yield table(("Argument or option", "Description"), own)
        yield _common_options(name, common, rows[each])
        yield from _text(command.epilog)


def _commands(name: str, group: Any) -> Iterator[tuple[str, Any]]:
    for word, command in group.commands.items():
        if hasattr(command, "commands"):
            yield from _commands(f"{name} {word}", command)
        elif not command.hidden:
            yield f"{name} {word}", command


def _common_options(name: str, common: list[tuple[str, str]], rows: list[tuple[str, str]]) -> str:
    accepted = [row[0] for row in common if row in rows]
    link = f"[common options](#common-options-of-{name.replace(' ', '-')})"
    if not accepted:
        return ""
    if len(accepted) == len(common):
        return f"Also accepts the {link}."
    others = [row[0] for row in common if row not in rows]
    if len(others) < len(accepted):
        return paragraph(f"Also accepts the {link}, except {', '.join(others)}.")
    return paragraph(f"Also accepts these {link}: {', '.join(accepted)}.")


def _text(written: str | None) -> Iterator[str]:
    """Convert help to blocks. In help, a backspace marks a paragraph that is not wrapped."""
    for each in filter(None, inspect.cleandoc(written or "").partition("\f")[0].split("\n\n")):
        if "\b" in each or each.startswith(" "):
            yield fenced("text", textwrap.dedent(each.replace("\b\n", "")))
        else:
            yield paragraph(inline(each))


def _arguments(command: Any) -> list[Any]:
    return [each for each in command.params if each.param_type_name == "argument"]


def _rows(command: Any) -> list[tuple[str, str]]:
    return [(code(_name(each)), _description(each)) for each in command.params if not each.hidden]


def _name(parameter: Any) -> str:
    if parameter.param_type_name == "argument":
        name: str = parameter.metavar or parameter.name.upper() + "..." * (parameter.nargs < 0)
        return name if parameter.required or name.startswith("[") else f"[{name}]"
    names = ", ".join(sorted(parameter.opts, key=len) + parameter.secondary_opts)
    if parameter.is_flag or parameter.count:
        return names
    return f"{names} {parameter.metavar or parameter.name.upper().strip('_')}"


def _description(parameter: Any) -> str:
    found = [inline(parameter.help or "")]
    if parameter.param_type_name == "option" and parameter.required:
        found.append("Required.")
    if choices := _choices(parameter.type_descriptor.annotation):
        found.append(f"Values: {', '.join(map(code, choices))}.")
    if parameter.show_default and parameter.default and not callable(parameter.default):
        shown = parameter.show_default
        found.append(f"Default: {code(shown if isinstance(shown, str) else parameter.default)}.")
    return " ".join(found).strip()


def _choices(annotation: Any) -> list[str]:
    """The values of an enumeration or a literal type, also if it is optional or in a list."""
    if isinstance(annotation, EnumType):
        members: list[Enum] = list(annotation)
        return [str(each.value) for each in members]
    if get_origin(annotation) is Literal:
        return list(map(str, get_args(annotation)))
    return [*_choices(each) for each in get_args(annotation)]
