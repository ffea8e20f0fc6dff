"""Writes to the terminal. All output of the plugin goes through ``Screen``."""

import asyncio
import codecs
import csv
import io
import re
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property
from typing import TextIO

lazy from rich.cells import cell_len
lazy from rich.console import Console
lazy from rich.markdown import Markdown
lazy from rich.segment import Segment, Segments
lazy from rich.text import Text

from countersign.cli.plugin.output.lines import Line, Span, escape_document, line, sentences
from countersign.text.suggestions import cluster_name
from countersign.text.untrusted import escape

_SHOWN_AFTER = 2.0
"""Seconds before the progress of a wait is shown."""
_COMMAND = re.compile(r"(?<=: )kubectl (?:(?<=[ $])'[^']*'|(?![.,;)](?:\s|$)).)+")
"""A command after a colon, without the punctuation after it. Quoted words can have their own."""


class Screen:
    """Standard output and standard error.

    Colors are for terminals only, and not if NO_COLOR is set or the terminal is dumb.
    """

    def __init__(self, out: TextIO | None = None, err: TextIO | None = None) -> None:
        self._out = out or sys.stdout
        self._err = err or sys.stderr

    @property
    def is_private(self) -> bool:
        """Whether only the user sees the output, because neither stream goes to a log or a pipe."""
        return self._out.isatty() and self._err.isatty()

    def print_lines(self, lines: Iterable[Line]) -> None:
        """Write lines to standard output."""
        _write(self._console, lines)

    def print(self, *parts: str | Span) -> None:
        """Write sentences to standard output."""
        self.print_lines([sentences(*parts)])

    def info(self, *parts: str | Span) -> None:
        """Write sentences to standard error: hints, and whatever is not the result."""
        self.info_lines([sentences(*parts)])

    def info_lines(self, lines: Iterable[Line]) -> None:
        """Write lines to standard error."""
        _write(self._error_console, lines)

    def warning(self, text: str, command: str = "") -> None:
        """Write a warning to standard error. Its last sentence introduces the ``command``."""
        self.info(
            ("warning:", "bold yellow"), f" {text}: " if command else f" {text}", (command, "cyan")
        )

    def example(self, texts: Iterable[str]) -> None:
        """Write lines that a hint shows for copying to standard error, without wrapping them."""
        _write(self._error_console, (line("  ", (text, "cyan")) for text in texts))

    def error(self, message: str) -> None:
        """Write an error to standard error, in a pipe as one line."""
        self.info(("error:", "bold red"), f" {' '.join(message.split())}")

    @property
    def is_unicode(self) -> bool:
        """Whether standard output has every character. In a pipe on Windows, it often does not."""
        return codecs.lookup(self._out.encoding or "utf-8").name.startswith("utf")

    def document(self, text: str) -> None:
        """Write JSON or YAML to standard output."""
        self._out.write(escape_document(text.rstrip("\n")) + "\n")
        self._out.flush()  # A program that reads a watch from a pipe is waiting for it.

    def streams(self, stdout: str, stderr: str) -> None:
        """Write the output of a command in a container. Tabs and line breaks stay as they are."""
        for stream, text in ((self._out, stdout), (self._err, stderr)):
            stream.write("\t".join(map(escape_document, text.split("\t"))))
            stream.flush()

    def spreadsheet(self, rows: Iterable[Sequence[str]]) -> None:
        """Write CSV to standard output, always in UTF-8, with a byte order mark for Excel."""
        if isinstance(self._out, io.TextIOWrapper):
            encoding = "utf-8" if self._out.isatty() else "utf-8-sig"
            self._out.reconfigure(encoding=encoding, newline="")
        csv.writer(self._out, quoting=csv.QUOTE_ALL).writerows(rows)
        self._out.flush()

    def markdown(self, text: str) -> None:
        """Write Markdown: rendered on a terminal, unchanged in a pipe."""
        if not self._console.is_terminal:
            self.document(text)
            return
        # Links could show one address and open another.
        rendered = Markdown(escape_document(text), hyperlinks=False)
        # Escape again, because Markdown renders `&#27;` as an escape character.
        parts = (
            Segment(escape_document(each.text), each.style)
            for each in self._console.render(rendered)
            if not each.control
        )
        self._console.print(Segments(parts), end="")

    @property
    def width(self) -> int | None:
        """The width of the terminal in columns; None if the output is not a terminal."""
        return self._console.width if self._console.is_terminal else None

    @property
    def is_terminal(self) -> bool:
        """Whether the user can be asked."""
        return sys.stdin.isatty() and self._err.isatty()

    async def ask(self, question: str) -> bool:
        """Ask a yes-no question, after the name of the cluster. The default is no."""
        place = f"Cluster {name}: " if (name := cluster_name()) else ""
        self._err.write(f"{escape(place + question)} [y/N] ")
        self._err.flush()
        try:
            await _input()
            answer = sys.stdin.readline()
            await asyncio.sleep(0)  # Here, Ctrl-C during the read takes effect.
        except asyncio.CancelledError:
            self._err.write("\n")  # The next output starts on a new line.
            raise
        if not answer.endswith("\n"):
            self._err.write("\n")  # The same after Ctrl-D.
        return answer.strip().lower() in ("y", "yes")

    @contextmanager
    def waiting(self) -> Iterator[Callable[[str | Callable[[], str]], None]]:
        """Yield a function that shows the progress of a wait, if it takes long, on a terminal.

        It takes a text or, for a countdown that goes on between updates, a function for it.
        """
        if not self._error_console.is_terminal:
            yield lambda _: None
            return
        status = self._error_console.status("")
        start = asyncio.get_running_loop().call_later(_SHOWN_AFTER, status.start)
        try:
            yield lambda text: status.update(_LiveText(text))
        finally:
            start.cancel()
            status.stop()

    @cached_property
    def _console(self) -> Console:
        return _console_on(self._out)

    @cached_property
    def _error_console(self) -> Console:
        return _console_on(self._err)


@dataclass(frozen=True)
class _LiveText:
    """A text that rich asks for each time that it draws."""

    text: str | Callable[[], str]

    def __rich__(self) -> Text:
        return _text(line(self.text if isinstance(self.text, str) else self.text()))


async def _input() -> None:
    """Wait for input. Ctrl-C cancels this, while it can be missed by a blocking read."""
    loop, is_there = asyncio.get_running_loop(), asyncio.Event()
    with suppress(NotImplementedError):  # On Windows, the read has to block.
        loop.add_reader(sys.stdin, is_there.set)
        try:
            await is_there.wait()
        finally:
            loop.remove_reader(sys.stdin)


def _console_on(stream: TextIO) -> Console:
    return Console(
        file=stream,
        # Ignore FORCE_COLOR: programs read what is written to a pipe.
        force_terminal=stream.isatty(),
        highlight=False,
        markup=False,
        emoji=False,
    )


def _text(line_: Line) -> Text:
    text = Text()
    for part, style in line_.spans:
        text.append(escape(part), style)
    text.rstrip()
    return text


def _write(console: Console, lines: Iterable[Line]) -> None:
    for each in lines:
        text = _text(each)
        if not console.is_terminal or text.cell_len <= console.width:
            console.print(text, soft_wrap=True)
        elif each.says:
            _write_sentences(console, text)
        elif each.hang and console.width > 2 * each.hang:
            _write_wrapped(console, text, each.hang)
        else:
            console.print(text, soft_wrap=True)


def _write_wrapped(console: Console, text: Text, hang: int) -> None:
    head, rest = text.divide([hang])
    for number, part in enumerate(_wrapped(console, rest, console.width - hang)):
        part.rstrip()
        console.print((Text(" " * hang) if number else head) + part, soft_wrap=True)


def _wrapped(console: Console, text: Text, width: int) -> Iterator[Text]:
    """Wrap between words. Break a longer word, such as a field path, after its punctuation."""
    breaks = []
    for word in re.finditer(rf"\S{{{width + 1},}}", text.plain):
        parts = re.finditer(rf".{{1,{width}}}$|.{{0,{width - 1}}}[.,/&]|.{{{width}}}", word[0])
        breaks += [word.start() + part.start() for part in parts][1:]
    for part in text.divide(breaks):
        yield from part.wrap(console, width)


def _write_sentences(console: Console, text: Text) -> None:
    """Wrap text between words, and write each command whole on a line of its own."""
    ends = [*span for span in command_spans(text.plain)]
    for number, part in enumerate(text.divide(ends)):
        if number % 2:
            console.print(part, soft_wrap=True)
        elif rest := part.plain.lstrip(".,; " if number else ""):
            for each in _between_words(part[len(part) - len(rest) :], console.width):
                each.rstrip()
                console.print(each, soft_wrap=True)


def _between_words(text: Text, width: int) -> Iterator[Text]:
    """Wrap a text at spaces, and yield its lines.

    Unlike rich, this leaves a word whole that exceeds the width, so that paths can be copied.
    """
    start = 0
    for word in re.finditer(r"\S+", text.plain):
        if word.start() > start and cell_len(text.plain[start : word.end()]) > width:
            yield text[start : word.start()]
            start = word.start()
    yield text[start:]


def command_spans(text: str) -> list[tuple[int, int]]:
    """Return the start and end of each command that follows a colon, and so can be copied whole."""
    return [match.span() for match in _COMMAND.finditer(text)]
