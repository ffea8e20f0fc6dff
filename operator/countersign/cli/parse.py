"""The command ``countersign parse``."""

import json
import sys
from typing import Annotated

import typer

from countersign.cli.plugin.output.screen import Screen
from countersign.operations.model.operation import Operation
from countersign.parsing import Foreign, Rejection, RejectionClass, parse
lazy from countersign.parsing.render import describe

_REJECTED = 2
"""Exit status if the action is rejected or cannot be executed."""


def parse_command(
    text: Annotated[
        str | None, typer.Argument(help="The action: a kubectl command or a plain sentence.")
    ] = None,
    *,
    jsonl: Annotated[
        bool,
        typer.Option(
            "--jsonl",
            help="Read one JSON object with an action field from each line of standard "
            "input, and print one result per line.",
        ),
    ] = False,
) -> None:
    """Print the operation that an action is parsed as.

    If the action is rejected, prints the reason and exits with status 2.
    """
    if jsonl == (text is not None):
        raise typer.BadParameter("specify either an action or --jsonl")
    if text is None:
        for line in sys.stdin.buffer:  # JSON is in UTF-8, also where texts are not.
            _print(_parse_line(line))
        return
    outcome = parse(text)
    _print(outcome)
    if not isinstance(outcome, Operation):
        raise typer.Exit(_REJECTED)


def _parse_line(line: bytes) -> Operation | Foreign | Rejection:
    try:
        action = json.loads(line)["action"]
    except ValueError, LookupError, TypeError, RecursionError:
        action = None
    if not isinstance(action, str):
        return Rejection(
            RejectionClass.MALFORMED,
            'The line is not a JSON object with a string "action". Expected {"action": "kubectl '
            '…"}.',
        )
    return parse(action)


def _print(outcome: Operation | Foreign | Rejection) -> None:
    match outcome:
        case Rejection():
            fields = {"refused": outcome.rejected.value, "message": outcome.message}
        case Foreign():
            fields = {**outcome.described, "unsupported": outcome.message}
        case Operation():
            fields = describe(outcome)
    print(json.dumps(fields, ensure_ascii=not Screen().is_unicode))
