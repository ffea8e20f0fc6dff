"""Shell completion for ``kubectl-countersign`` and ``kubectl countersign``.

For the latter, kubectl runs ``kubectl_complete-countersign`` with the words so far, of which the
last one is to be completed. It expects one suggestion per line and a directive of Cobra at the end.
"""

import io
import os
import shlex
from contextlib import redirect_stdout
from typing import Annotated, Literal

import typer

from countersign.cli.plugin.app import PROGRAM, VARIABLE, invoke
from countersign.cli.plugin.output.screen import Screen


def completion(
    shell: Annotated[
        Literal["bash", "zsh", "fish"],
        typer.Argument(metavar="SHELL", help="The shell: bash, zsh or fish."),
    ],
) -> None:
    """Print a completion script for a shell.

    \b
      source <(kubectl countersign completion bash)

    The script completes kubectl-countersign. You do not need it for kubectl countersign: kubectl's
    own completion uses kubectl_complete-countersign, which is installed with the plugin.
    """
    Screen().document(_run(f"source_{shell}", {}, []))


def suggestions(words: list[str]) -> list[str]:
    """Return suggestions for the last word."""
    words = words or [""]
    variables = {
        "COMP_WORDS": " ".join([PROGRAM, *map(shlex.quote, words[:-1]), words[-1]]),
        "COMP_CWORD": str(len(words)),
    }
    return [line for line in _run("complete_bash", variables, words[:-1]).splitlines() if line]


def _run(instruction: str, variables: dict[str, str], typed: list[str]) -> str:
    """Run the program with the variables that a shell sets. Returns the output."""
    output = io.StringIO()
    before = dict(os.environ)
    os.environ.update(variables | {VARIABLE: instruction})
    try:
        with redirect_stdout(output):
            invoke(typed[:1])  # If that is a command, the others are not loaded.
    finally:
        os.environ.clear()
        os.environ.update(before)
    return output.getvalue()
