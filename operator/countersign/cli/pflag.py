"""Reads options as kubectl does: also ``-n=shop``, ``-A=true`` and ``--watch=false``."""

from collections.abc import Iterator
from itertools import islice
from typing import Any

from typer.core import TyperCommand, TyperGroup, TyperOption

_BOOLEANS = {
    **dict.fromkeys(("1", "t", "T", "TRUE", "true", "True"), True),
    **dict.fromkeys(("0", "f", "F", "FALSE", "false", "False"), False),
}
"""The boolean values that kubectl's pflag library accepts."""
AFTER_DASHES = "countersign.after_dashes"
"""The key in the context's ``meta`` for the words that follow ``--``."""
DEPENDS_ON = {
    "--anyway": ("--playbook",),
    "--as-group": ("--as",),
    "--for": ("--wait",),
    "--release": ("--if-changed",),
    "--recursive": ("--file",),
    "--save": ("--agent",),
    "--step": ("--playbook",),
    "--target": ("--operation",),
    "--up-to": ("--approvers",),
    "--view": ("--agent",),
    "--with": ("--operation",),
}
"""Options that have no effect without one of some others, in the commands that have those."""


PROGRAM_OPTIONS: dict[str, Any] = {
    "no_args_is_help": True,
    "pretty_exceptions_enable": False,
    "rich_markup_mode": None,
    "context_settings": {"help_option_names": ["-h", "--help"], "max_content_width": 100},
}
"""Arguments of ``typer.Typer`` for plain help like kubectl's, and for plain tracebacks."""


class PflagCommand(TyperCommand):
    """A command whose options can be written in every way that kubectl knows."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Write the arguments in the way that typer knows, and parse them."""
        ctx.meta[AFTER_DASHES] = args[args.index("--") + 1 :] if "--" in args else []
        options = _options(self, ctx)
        flags: dict[str | None, str] = {}
        others = list(_without_flags(options, iter(args), flags))
        rest = super().parse_args(ctx, [*filter(None, flags.values()), *others])
        if not ctx.resilient_parsing:
            _check_dependencies(ctx, options)
        return rest


class PflagGroup(TyperGroup):
    """A program with such commands, whose options may also precede the command."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        if args and args[0].startswith("-") and args[0] not in _options(self, ctx):
            args = self._command_first(ctx, args)
        return super().parse_args(ctx, args)

    def _command_first(self, ctx: Any, args: list[str]) -> list[str]:
        for at, word in enumerate(args[1:], 1):
            if word in self.commands:
                options = _options(self.commands[word], ctx)
                *_, (name, value) = _split(options, args[at - 1])
                if name not in options or options[name].is_flag or value is not None:
                    return [word, *args[:at], *args[at + 1 :]]
        return args


def _options(command: Any, ctx: Any) -> dict[str, TyperOption]:
    return {
        name: each
        for each in command.get_params(ctx)
        if isinstance(each, TyperOption)
        for name in (*each.opts, *each.secondary_opts)
    }


def _check_dependencies(ctx: Any, options: dict[str, TyperOption]) -> None:
    given = [name for name, each in options.items() if _is_given(ctx, each)]
    for name in given:
        needed = [each for each in DEPENDS_ON.get(name, ()) if each in options]
        if needed and set(needed).isdisjoint(given):
            ctx.fail(f"{name} requires {' or '.join(needed)}.")


def _is_given(ctx: Any, option: TyperOption) -> bool:
    source = ctx.get_parameter_source(str(option.name))
    return source is not None and source.name == "COMMANDLINE"


def _without_flags(
    options: dict[str, TyperOption], words: Iterator[str], flags: dict[str | None, str]
) -> Iterator[str]:
    """Yield the words of a command line except for Boolean flags, which go into ``flags``.

    If a flag is given several times, the last one counts, as with kubectl.
    """
    for word in words:
        if word == "--":
            yield from (word, *words)
            return
        for name, value in _split(options, word):
            option = options.get(name)
            if option is None:
                yield name
            elif not option.is_flag:
                yield from (name, *(islice(words, 1) if value is None else [value]))
            elif value is not None and value not in _BOOLEANS:
                yield f"{option.opts[0]}={value}"  # Typer reports the error.
            else:
                is_on = (name in option.opts) is _BOOLEANS[value or "true"]
                chosen = option.opts if is_on else option.secondary_opts
                flags[option.name] = chosen[0] if chosen else ""


def _split(options: dict[str, TyperOption], word: str) -> Iterator[tuple[str, str | None]]:
    """Yield the options in a word, each with its value if that is in the word as well.

    Anything else is yielded as it is.
    """
    name, equals, value = word.partition("=")
    if word[:2] not in options:
        yield (name, value if equals else None) if name in options else (word, None)
        return
    letters = word[1:]
    while letters:
        name, letters = f"-{letters[0]}", letters[1:]
        if name not in options:
            yield name + letters, None
            return
        if letters and (letters[0] == "=" or not options[name].is_flag):
            yield name, letters.removeprefix("=")
            return
        yield name, None
