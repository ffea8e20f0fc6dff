"""What reaches a terminal, and what must not."""

import asyncio
import functools
import io
import itertools
import os
import signal
from typing import Any

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from countersign.cli.plugin import formats
from countersign.cli.plugin.output.lines import Line, columns, escape_document, indented
from countersign.cli.plugin.output.screen import Screen
from countersign.text.untrusted import escape, is_unseen
from tests.support.eventually import eventually
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import HOSTILE, Terminal, dangerous, plain

pytestmark = pytest.mark.slow


@given(st.text())
def test_no_text_writes_a_control_character(text: str) -> None:
    assert dangerous(escape(text)) == set()
    assert "\n" not in escape(text)
    assert dangerous(escape_document(text)) == set()


@given(st.lists(st.tuples(st.text(), st.sampled_from(["", "bold", "red"])), max_size=4))
@example([("a ", "bold")])
def test_output_in_a_pipe_has_no_control_characters_and_no_spaces_at_the_end(
    spans: list[tuple[str, str]],
) -> None:
    out, written = io.StringIO(), Line(tuple(spans), hang=4)
    Screen(out, io.StringIO()).print_lines([written])
    assert dangerous(out.getvalue()) == set()
    assert out.getvalue() == plain([written])


def without_sgr(text: str) -> str:
    """Remove the colors that the plugin adds."""
    for code in ("1", "31", "0"):
        text = text.replace(f"\x1b[{code}m", "")
    return text


@given(st.lists(st.tuples(st.text(), st.sampled_from(["", "bold", "red"])), max_size=4))
def test_output_on_a_terminal_has_no_escape_sequences_but_colours(
    spans: list[tuple[str, str]],
) -> None:
    out = Terminal()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TERM", "xterm-256color")
        patch.delenv("NO_COLOR", raising=False)
        Screen(out, io.StringIO()).print_lines([Line(tuple(spans), hang=4)])
    assert dangerous(without_sgr(out.getvalue())) == set()


@given(st.text(), st.text())
def test_every_output_function_escapes_control_characters(text: str, more: str) -> None:
    out, err = io.StringIO(), io.StringIO()
    screen = Screen(out, err)
    screen.print(text, (more, "red"))
    screen.info(text)
    screen.error(text)
    screen.document(text)
    screen.print_lines(columns([[text, more], [more, text]]))
    assert dangerous(out.getvalue() + err.getvalue()) == set()


def test_invisible_characters_are_shown_as_escapes() -> None:
    assert escape(HOSTILE) == (
        r"\x1b[2J\x1b[31mred\x07\x9b1m\u202eevil\u2066\u200b\x0d\x00\x7f[bold]x[/bold]:bomb:"
    )
    assert escape("a\tb") == "a    b"
    assert escape("\u3164\u2800 ⚠️ \U000e0101") == r"\u3164\u2800 ⚠️ \U000e0101"
    assert escape("重启 müde ✓") == "重启 müde ✓"


def test_markup_and_emoji_codes_are_plain_text(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    out = Terminal()
    Screen(out, io.StringIO()).print("[bold red]x[/] :bomb: [link=http://evil]y")
    assert out.getvalue() == "[bold red]x[/] :bomb: [link=http://evil]y\n"


@for_each(
    ("terminal", "variables", "coloured"),
    [
        (True, {}, True),
        (True, {"NO_COLOR": "1"}, False),
        (True, {"TERM": "dumb"}, False),
        (False, {}, False),
        (False, {"FORCE_COLOR": "1"}, False),
    ],
)
def test_colours_are_used_only_on_terminals_that_support_them(
    terminal: bool, variables: dict[str, str], coloured: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("NO_COLOR", "FORCE_COLOR", "TTY_COMPATIBLE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("TERM", "xterm-256color")
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    out = Terminal() if terminal else io.StringIO()
    Screen(out, io.StringIO()).print(("Pending", "red"))
    assert ("\x1b[31m" in out.getvalue()) == coloured
    assert "Pending" in out.getvalue()


def test_long_lines_are_wrapped_with_an_indent(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("COLUMNS", "40")
    out = Terminal()
    text = "one two three four five six seven eight nine ten"
    Screen(out, io.StringIO()).print_lines([indented("Why       ", text)])
    assert out.getvalue().splitlines() == [
        "Why       one two three four five six",
        "          seven eight nine ten",
    ]
    piped = io.StringIO()
    Screen(piped, io.StringIO()).print_lines([indented("Why       ", text)])
    assert piped.getvalue() == f"Why       {text}\n"


def test_long_errors_are_wrapped_between_words_and_keep_commands_whole(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("NO_COLOR", "1")
    monkeypatch.setenv("COLUMNS", "40")
    command = "kubectl countersign approve web -n shop --context alice"
    text = f"The target has changed since then. To approve it: {command}. See {'long/' * 10}path."
    wrapped, piped = Terminal(), io.StringIO()
    Screen(io.StringIO(), wrapped).error(text)
    assert without_sgr(wrapped.getvalue()).splitlines() == [
        "error: The target has changed since",
        "then. To approve it:",
        command,
        "See",
        f"{'long/' * 10}path.",
    ]
    Screen(io.StringIO(), piped).error(text)
    assert piped.getvalue() == f"error: {text}\n"


@for_each(
    "lines",
    [
        [f"To see it: kubectl {'a' * 61}"],
        ["a" * 81, "is long"],
        [f"{'a' * 39} {'b' * 40}", "c"],
    ],
)
def test_a_line_is_filled_up_to_the_last_column(
    lines: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TERM", "dumb")
    Screen(out := Terminal()).print(" ".join(lines))
    assert out.getvalue().splitlines() == lines


def test_columns_are_aligned_with_wide_characters() -> None:
    lines = columns([["NAME", "AGE"], ["重启", "3m"], ["a\x1b", "1d"]])
    assert [each.plain for each in lines] == ["NAME    AGE", "重启    3m", "a\\x1b   1d"]


async def test_a_wait_is_shown_on_a_terminal_once_it_takes_long(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setattr("countersign.cli.plugin.output.screen._SHOWN_AFTER", 0.0)
    err, piped = Terminal(), io.StringIO()
    with Screen(io.StringIO(), piped).waiting() as show:
        show("Waiting")
        await asyncio.sleep(0)
    with Screen(io.StringIO(), err).waiting() as show:
        show("Waiting for \x1b[2J")
        shown = functools.partial(shows, err)
        await asyncio.to_thread(shown, r"Waiting for \x1b[2J")
        show("Still \x1b[2J")
        await asyncio.to_thread(shown, r"Still \x1b[2J")
    assert "\x1b[2J" not in err.getvalue()
    assert "\x1b[?25h" in err.getvalue(), "the cursor is to be seen again"
    assert piped.getvalue() == ""


def shows(stream: io.StringIO, text: str) -> None:
    """Wait until a stream has been sent a text."""
    eventually(lambda: text in stream.getvalue(), what=f"{text} to be shown")


async def test_a_wait_that_is_over_is_not_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setattr("countersign.cli.plugin.output.screen._SHOWN_AFTER", 0.0)
    err = Terminal()
    with Screen(io.StringIO(), err).waiting() as show:
        show("Waiting")
    for _ in range(3):  # Let pending tasks start.
        await asyncio.sleep(0)
    assert err.getvalue() == ""


@for_each(("keyboard", "shown"), itertools.product([io.StringIO, Terminal], repeat=2))
def test_only_users_who_read_and_type_at_a_terminal_can_be_asked(
    keyboard: type[io.StringIO], shown: type[io.StringIO], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdin", keyboard())
    assert Screen(err=shown()).is_terminal == (keyboard is shown is Terminal)


@for_each(
    ("typed", "yes"), [("y\n", True), ("YES\n", True), ("\n", False), ("n\n", False), ("", False)]
)
async def test_only_yes_confirms(typed: str, yes: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    reading, writing = os.pipe()
    os.write(writing, typed.encode())
    os.close(writing)
    err = io.StringIO()
    with os.fdopen(reading) as answers:
        monkeypatch.setattr("sys.stdin", answers)
        assert await Screen(io.StringIO(), err).ask("Sign?\x1b") is yes
    assert err.getvalue() == r"Sign?\x1b [y/N] " + ("" if typed else "\n")


def not_on_windows(*_: object) -> None:
    raise NotImplementedError


async def test_questions_work_with_event_loops_that_cannot_wait_for_input(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(asyncio.get_running_loop(), "add_reader", not_on_windows)
    monkeypatch.setattr("sys.stdin", io.StringIO("y\n"))
    assert await Screen(io.StringIO(), io.StringIO()).ask("Sign?")


class Interrupted(io.StringIO):
    """A terminal at which Ctrl-C is pressed as soon as something is seen."""

    def flush(self) -> None:
        signal.raise_signal(signal.SIGINT)


def test_ctrl_c_ends_a_question_as_soon_as_it_is_seen(monkeypatch: pytest.MonkeyPatch) -> None:
    terminal = Interrupted()
    reading, writing = os.pipe()
    with os.fdopen(reading) as answers, os.fdopen(writing, "w"):
        monkeypatch.setattr("sys.stdin", answers)
        with pytest.raises(KeyboardInterrupt):
            asyncio.run(Screen(io.StringIO(), terminal).ask("Sign?"))
    assert terminal.getvalue() == "Sign? [y/N] \n"  # Later output starts on a new line.


class Interrupting(io.StringIO):
    """A keyboard at which Ctrl-C is pressed before the answer."""

    def readline(self, _: int = -1) -> str:
        signal.raise_signal(signal.SIGINT)
        return "y\n"


def test_ctrl_c_during_a_blocking_read_does_not_confirm(monkeypatch: pytest.MonkeyPatch) -> None:
    answers = []

    async def ask() -> None:
        monkeypatch.setattr(asyncio.get_running_loop(), "add_reader", not_on_windows)
        answers.append(await Screen(io.StringIO(), io.StringIO()).ask("Sign?"))

    monkeypatch.setattr("sys.stdin", Interrupting())
    with pytest.raises(KeyboardInterrupt):
        asyncio.run(ask())
    assert answers == []


def test_printable_lines_are_not_checked_character_by_character(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    looked_at: list[str] = []

    def looks(character: str) -> bool:
        looked_at.append(character)
        return is_unseen(character)

    def written(value: Any) -> str:
        formats.write_json(Screen(out := io.StringIO(), io.StringIO()), value)
        return out.getvalue()

    monkeypatch.setattr(formats, "is_unseen", looks)
    value = {"spec": {"action": "kubectl rollout restart deployment/web"}}
    assert written([value] * 1000).count("restart") == 1000
    assert looked_at == []
    assert "\\u202e" in written([value, "\u202e"])
    assert "\\u3164" in written([value, "重启 \u3164"])


def test_a_long_path_is_wrapped_between_its_elements(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("COLUMNS", "30")
    out = Terminal()
    Screen(out, io.StringIO()).print_lines([indented("  ", "env[A].valueFrom.secretKeyRef.name x")])
    assert out.getvalue() == "  env[A].valueFrom.\n  secretKeyRef.name x\n"
