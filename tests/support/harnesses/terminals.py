"""Terminals, and what must not reach them."""

import io
import unicodedata
from collections.abc import Iterable

from countersign.cli.plugin.output.lines import Line

HOSTILE = "\x1b[2J\x1b[31mred\x07\x9b1m\u202eevil\u2066\u200b\r\x00\x7f[bold]x[/bold]:bomb:"
_DANGEROUS = {"Cc", "Cf", "Zl", "Zp", "Cs", "Co"}


class Terminal(io.StringIO):
    """A stream that reports it is a terminal."""

    def isatty(self) -> bool:
        return True


def dangerous(text: str) -> set[str]:
    """The characters in a text that a terminal would interpret or a user would not see."""
    return {each for each in text if unicodedata.category(each) in _DANGEROUS} - {"\n"}


def plain(lines: Iterable[Line]) -> str:
    """What is written to a pipe."""
    return "".join(f"{line.plain}\n" for line in lines)
