"""Splits a command into words like a shell, but never runs or expands anything.

Quotes and backslashes are read. Operators, substitutions and variables outside quotes are rejected,
because the approved text does not contain what they run or expand to.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from countersign.parsing.characters import CJK
from countersign.parsing.prose import ProseError, is_prose
from countersign.parsing.rejection import APPLY, ParseError, RejectionClass, quote
from countersign.text.quoting import quoted

_VARIABLE = r"\$[\w{\[@*\#?$!-]"
_IN_DOUBLE_QUOTES = rf'(?:[^"\\`$]|\\.|(?!{_VARIABLE}|\$\()\$)*+'
# Only some of the escapes in $'…': others can produce invisible characters.
_IN_ANSI_QUOTES = r"""(?:[^'\\]|\\[nt\\'"?])*+"""
_PART = re.compile(
    rf"""(?P<continuation>\\\n)
      | (?P<space>[ ]+)
      | (?P<newline>\n)
      | (?P<literal>[^\s'"\\$`;&|<>(){{}}“”‘’]+|\$(?![\w{{\[@*\#?$!"'(-])
                  | (?<=jsonpath=)\{{(?:\.[\w\[\]*-]++)++\}})
      | \\(?!\s+\n)(?P<escaped>[^nrt])
      | '(?P<single>[^']*+)'
      | "(?P<double>{_IN_DOUBLE_QUOTES})"
      | \$'(?P<ansi>{_IN_ANSI_QUOTES})'
    """,
    re.VERBOSE | re.DOTALL,
)
_OPEN_QUOTE = re.compile(
    rf"""'[^']*+|"{_IN_DOUBLE_QUOTES}|\$'{_IN_ANSI_QUOTES}""", re.VERBOSE | re.DOTALL
)
_COMMENT = re.compile(r"#[^\n]*")
_DASHES = re.compile(r"[-‐‑‒–—―−]{1,3}(?=[A-Za-z])")
_ANSI_C = {"n": "\n", "t": "\t"}
_PLAIN = "Write plain commands, without pipes, redirections or substitutions."
USE_STEPS = "Put each command into its own entry of spec.steps."
NO_SUBSTITUTION = (
    "The action contains a command substitution. If your roles allow the inner command, run it "
    "yourself, and write its output in its place."
)
_PIPE = (
    "If the line only reads, remove it. If one command finds objects for the other, run it "
    "yourself and write their names. For a pipe in a container, quote it as the argument of sh -c."
)
NO_ALTERNATIVES = (
    "A failure stops the request, so remove the rest of the line. To undo the steps after a "
    "failure, propose them with --rollback-on-failure. To delete an object that may not exist, add "
    "--ignore-not-found."
)
_QUOTE_PATCH = (
    "{} is not quoted, or the shell has removed the quotes. Write it in single quotes, without "
    "double ones: -p '{spec: {paused: true}}'."
)
_WRITES_FILE = (
    "The shell operator {} writes a file, which a request cannot do. If your roles allow that "
    "line, run it yourself first. Otherwise remove the redirection."
)
_FOLDED = (
    "A word starts with a backslash and a space, as when YAML joins the lines below >. Write "
    "action: | instead, or remove the backslash."
)
_JSON_PATH = "{} is not quoted. Write it in single quotes."
_ERRORS = (
    (r"\Z", "MALFORMED", "The command has an unclosed quote. Close it."),
    (r"`|\$\(", "COMPOUND", NO_SUBSTITUTION),
    (
        r"\$\{[^}]{1,60}\}|\$\{?\w+|\$.?",
        "MALFORMED",
        "{} is a variable, whose value is not known. Write the value.",
    ),
    (r"\{\.[\w.]{1,60}\}", "MALFORMED", _JSON_PATH),
    (r"""\{["']?[\w./-]{1,60}["']?:""", "MALFORMED", _QUOTE_PATCH),
    (
        r"<(?:no value|none)>",
        "MALFORMED",
        "{} means that there is no value. Remove it, as in KEY:EFFECT.",
    ),
    (r"<\w[\w .:/-]{0,60}>|[{}].{0,20}", "MALFORMED", "{} is a placeholder. Write the real name."),
    (
        r"[“”‘’]",
        "MALFORMED",
        "{} is a typographic quote, which shells do not recognize. Write ' or \".",
    ),
    (
        r"\\\s+\n",
        "MALFORMED",
        "A space follows the backslash at the end of a line. Remove the space.",
    ),
    (r"<<(?!<)", "COMPOUND", f"A command cannot contain a here-document. {APPLY}"),
    (
        r"\|(?=\s*kubectl\s[^|]{0,200}\b(?:apply|create|replace)\s)",
        "COMPOUND",
        f"The action contains the shell operator {{}}. Save its input to a file. {APPLY}",
    ),
    (r"\|\|", "COMPOUND", f"The action contains the shell operator {{}}. {NO_ALTERNATIVES}"),
    (r"\|", "COMPOUND", f"The action contains the shell operator {{}}. {_PIPE}"),
    (r"&&", "COMPOUND", f"The action contains the shell operator {{}}. {USE_STEPS}"),
    (r"> +-", "COMPOUND", "A line starts with the prompt for a continuation. Remove its >."),
    (r">", "COMPOUND", _WRITES_FILE),
    (r"\\\Z", "MALFORMED", "The command ends in a backslash. Enter it in full."),
    (r"\\.", "MALFORMED", "The escape {} is not supported. Write the character itself."),
    (r".", "COMPOUND", f"The action contains the shell operator {{}}. {_PLAIN}"),
)
"""Patterns of text that cannot be split, each with the error's class and message."""


@dataclass(frozen=True, slots=True)
class Word:
    """A word without its quotes; ``quoted`` is whether any part of it was quoted or escaped."""

    text: str
    quoted: bool = False


def split(text: str) -> list[Word]:
    """Split one command into words, without comments. Raises ``ParseError``."""
    words: list[Word] = []
    parts: list[str] = []
    position, quoted, ended = 0, False, False
    while position < len(text):
        if not parts and (comment := _COMMENT.match(text, position)):
            position = comment.end()
            continue
        part = _PART.match(text, position)
        if part is None:
            raise _error(text, position)
        position = part.end()
        if part.lastgroup == "continuation":
            continue
        if part.lastgroup in ("space", "newline"):
            if parts:
                words.append(_word("".join(parts), quoted=quoted))
            ended = ended or (part.lastgroup == "newline" and bool(words))
            parts, quoted = [], False
        elif ended and part[0].startswith("-") and part[0] != "-":
            message = "A line starts with a flag. End the line before it with a backslash."
            raise ParseError(message, RejectionClass.COMPOUND)
        elif ended:
            raise ParseError(f"The action has a second line. {USE_STEPS}", RejectionClass.COMPOUND)
        elif part[0] == "\\ " and not parts:
            raise ParseError(_FOLDED)
        else:
            quoted = quoted or part.lastgroup != "literal"
            parts.append(_unquoted(part))
    return [*words, _word("".join(parts), quoted=quoted)] if parts else words


def command_line(words: Sequence[str]) -> str:
    """Join words to a command that ``split`` and a shell split into the same words."""
    return " ".join(
        f"'{word}'" if is_prose(word) and quoted(word) == word else quoted(word) for word in words
    )


def _unquoted(part: re.Match[str]) -> str:
    text = part[str(part.lastgroup)]
    match part.lastgroup:
        case "literal" if CJK.search(text):
            raise ProseError("Chinese and Japanese text in a command must be quoted.")
        case "double":
            return re.sub(r"\\([$`\"\\\n])", lambda escape: escape[1].replace("\n", ""), text)
        case "ansi":
            return re.sub(r"\\(.)", lambda escape: _ANSI_C.get(escape[1], escape[1]), text)
        case _:
            return text


def _word(text: str, *, quoted: bool) -> Word:
    """Make a word. Typographic dashes, which editors make of a flag's hyphens, become hyphens."""
    dashes = None if quoted else _DASHES.match(text)
    if dashes is None or not dashes.group().strip("-"):
        return Word(text, quoted)
    rest = text[dashes.end() :]
    return Word(("-" if len(rest) == 1 or rest[1:2] == "=" else "--") + rest)


def _error(text: str, position: int) -> ParseError:
    """The error for a text that cannot be split at this position."""
    quote_ = _OPEN_QUOTE.match(text, position)
    rest = text[quote_.end() if quote_ else position :]
    for pattern, rejected, message in _ERRORS:
        if found := re.match(pattern, rest, re.DOTALL):
            return ParseError(message.replace("{}", quote(found.group())), RejectionClass[rejected])
    raise AssertionError("the last pattern matches anything")
