"""The option ``--version`` of both programs."""

from typing import Annotated
lazy from importlib.metadata import version

import typer


def _print_version(wanted: bool) -> None:  # noqa: FBT001 - typer calls it like this
    if wanted:
        print(version("countersign-operator"))
        raise typer.Exit


def version_option(
    *,
    version: Annotated[
        bool, typer.Option(is_eager=True, callback=_print_version, help="Print the version.")
    ] = False,
) -> None:
    """Options before any command."""
    del version  # The callback has printed it.
