"""The entry points of the plugin, which start kubectl before they import anything slow."""

import gc
import os
import sys

from countersign.cli.plugin.early_login import logging_in_for
lazy from countersign.cli.plugin.app import invoke, report_interruption
lazy from countersign.cli.plugin.commands.completion import suggestions
lazy from countersign.cli.plugin.exits import Exit

_OBJECTS_BETWEEN_COLLECTIONS = 200_000
_NO_FILES = ":4"
"""Cobra's directive for suggesting no file names."""


def main() -> None:
    """Entry point of ``kubectl-countersign``."""
    _set_up_process()
    try:
        with logging_in_for(sys.argv[1:]):
            status = invoke(sys.argv[1:])
    except KeyboardInterrupt:
        report_interruption()
        status = Exit.INTERRUPTED
    gc.freeze()
    sys.exit(status)


def complete() -> None:
    """Entry point of ``kubectl_complete-countersign``, which kubectl runs with the words so far."""
    _set_up_process()
    print(*suggestions(sys.argv[1:]), _NO_FILES, sep="\n")
    gc.freeze()


def _set_up_process() -> None:
    for stream in (sys.stdout, sys.stderr):
        # Escape characters that the terminal cannot show.
        stream.reconfigure(errors="backslashreplace")  # type: ignore[union-attr]
    # Most objects come from imports and live until the end, so collecting them only takes time.
    gc.set_threshold(_OBJECTS_BETWEEN_COLLECTIONS)
    # Otherwise pydantic reads the entry points of all installed packages.
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")


if __name__ == "__main__":
    main()
