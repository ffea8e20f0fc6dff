"""A command that is shown gives the same words in bash, and in the operator's own parser."""

import subprocess

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.parsing.shell import command_line, split
from countersign.text.quoting import command_on_one_line, command_text
from countersign.text.untrusted import one_line
from tests.support.properties import examples

ASCII = "ab =!'\"\\$`*~#;&|(){}"
WORDS = st.lists(st.text(f"{ASCII}\n\t\r\x1b\u00a0\u200bé中", max_size=8), min_size=1, max_size=5)


def read_by_bash(commands):
    """History expansion is on, as it is when a user pastes a command."""
    script = "".join(f"printf '%s\\0' {command}; printf '\\1'\n" for command in commands)
    script = f"set -o history -H\n{script}"
    said = subprocess.run(["bash"], input=script.encode(), capture_output=True, check=True)
    return [part.split("\0")[:-1] for part in said.stdout.decode().split("\1")[:-1]]


@pytest.mark.slow
@examples(100)
@given(st.lists(WORDS, min_size=10, max_size=10))
def test_bash_reads_the_same_words_even_after_the_lines_were_joined(commands):
    assert read_by_bash(one_line(command_on_one_line(words)) for words in commands) == commands
    plain = [[word.replace("\n", "") for word in words] for words in commands]
    assert read_by_bash(map(command_text, plain)) == plain


@examples(200)
@given(st.lists(st.text(ASCII, max_size=8), max_size=5))
def test_the_operator_reads_the_same_words(words):
    assert [word.text for word in split(command_line(["echo", *words]))] == ["echo", *words]


@pytest.mark.parametrize(
    ("word", "shown"),
    [
        ("SET state='paid'", "\"SET state='paid'\""),
        ("""SET "A"='x' WHERE b != $1""", r'''"SET \"A\"='x' WHERE b != \$1"'''),
        ("a\nb", r"$'a\nb'"),
        ("a b", "'a b'"),
    ],
)
def test_a_word_is_quoted_as_a_person_would(word, shown):
    assert command_on_one_line([word]) == shown
