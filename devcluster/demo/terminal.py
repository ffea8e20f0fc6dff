"""Prints the demo: colored and wrapped on a terminal, otherwise as plain text."""

import sys
import textwrap
from io import TextIOWrapper
from typing import Final

from rich.console import Console
from rich.text import Text

_TEXT_WIDTH: Final = 80
_COLOURS: Final = (
    (r"\b(Succeeded|successfully|yes|condition met)\b", "green"),
    (r"\bPending\b", "yellow"),
    (r"(\bFailed\b|^no$)", "red"),
    (r"(?s)\AError from server.*", "red"),
    (r"(?s)(?<=denied request: ).*", "bold"),
    (r"sha256:\w+", "cyan"),
)


class Terminal:
    """Standard output."""

    def __init__(self) -> None:
        if isinstance(sys.stdout, TextIOWrapper):
            sys.stdout.reconfigure(errors="replace")  # not every terminal can show a check mark
        self._console = Console(highlight=False, markup=False)

    def title(self, text: str) -> None:
        """Print the first or last line."""
        self._wrapped(text, "bold")

    def headline(self, number: int, text: str) -> None:
        """Print the title of a step."""
        title = Text(f"{number}. {text}", "bold cyan")
        if self._console.is_terminal:
            title.append(" " + "─" * (self._width - title.cell_len - 1), "dim cyan")
        self.blank()
        self._line(title)

    def say(self, text: str) -> None:
        """Print an explanation."""
        self.blank()
        self._wrapped(text, "")

    def command(self, line: str) -> None:
        """Print a command, with its input (a heredoc) in another color."""
        first, *rest = line.split("\n")
        self.blank()
        self._line(Text.assemble(("$ ", "bold green"), (first, "bold")))
        for text in rest:
            self._line(Text(text, "cyan" if "<<EOF" in first else "bold"))

    def output(self, text: str) -> None:
        """Print the output of a command, without wrapping, so that it can be copied."""
        for line in text.strip("\n").split("\n"):
            shown = Text(line.rstrip())
            for pattern, colour in _COLOURS:
                shown.highlight_regex(pattern, colour)
            self._line(shown)

    def conclusion(self, text: str) -> None:
        """Print what a step has shown."""
        self.blank()
        self._wrapped(f"✓ {text}", "green")

    def failure(self, text: str) -> None:
        """Print an error."""
        self.blank()
        self._line(Text(f"✗ {text}", "red"))

    def blank(self) -> None:
        """Print an empty line."""
        self._console.print()

    def lines(self, *lines: str) -> None:
        """Print lines without wrapping, so that they can be copied."""
        for line in lines:
            self._line(Text(line))

    def _wrapped(self, text: str, style: str) -> None:
        self._line(Text(textwrap.fill(text, self._width), style))

    @property
    def _width(self) -> int:
        return min(self._console.width, _TEXT_WIDTH)

    def _line(self, text: Text) -> None:
        self._console.print(text, soft_wrap=True)
