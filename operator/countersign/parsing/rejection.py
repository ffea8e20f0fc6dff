"""The results of parsing a text that is not an operation, and helpers for their messages."""

import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import get_close_matches
from enum import StrEnum
from typing import Any

APPLY = (
    "Propose the manifest with kubectl countersign propose -f FILE, or as the operation "
    "{type: Apply, apply: {manifest: …}}."
)
"""The next step for a manifest, which no command can contain. Agents have only the second way."""
GENERATE = f"To get its manifest, run the command with --dry-run=client -o yaml. {APPLY}"
"""The next step for a command that creates an object."""
TEST_FORM = "kubectl run smoke --rm -i --restart=Never --image=curlimages/curl -- curl -fsS URL"
"""How to test a repair from inside the cluster."""
READ = (
    "With the role view, you can read logs and most objects of your namespace yourself. To read a "
    "Secret or anything else, ask an administrator."
)
"""The next step for a read. The recommended roles allow no more, and a request shows no Secret."""
DIFF = "To see what a file would change, run: kubectl countersign propose -f FILE --dry-run"
"""The next step for ``kubectl diff``, which requires the permission to write."""
SUPPORTED = "docs/reference/operations.md lists the supported commands."
MAX_MESSAGE = 400
_LONGEST_QUOTE = 40


class RejectionClass(StrEnum):
    """Why a text is rejected."""

    READ_ONLY = "read-only"
    INTERACTIVE = "interactive"
    COMPOUND = "compound"
    UNSUPPORTED = "unsupported"
    NO_TARGET = "no-target"
    AMBIGUOUS = "ambiguous"
    MALFORMED = "malformed"


@dataclass(frozen=True, slots=True)
class Rejection:
    """A text that was not understood.

    The message explains why and what to write instead, in at most 400 characters.
    """

    rejected: RejectionClass
    message: str


@dataclass(frozen=True)
class Foreign:
    """An action that was understood, but is for another program, file or cluster.

    It is shown to users and never executed. ``described`` is JSON as in ``render.describe``. The
    message shows why it cannot be executed and what to write instead, in at most 400 characters.
    """

    described: dict[str, Any]
    message: str

    def __post_init__(self) -> None:
        """Check the length of the message."""
        if len(self.message) > MAX_MESSAGE:
            raise ValueError("a message has at most 400 characters")


class ParseError(Exception):
    """The text is rejected. Raised anywhere in the parser; ``parse`` returns a ``Rejection``.

    ``errors.RejectedError`` is for actions that were understood but cannot be executed.
    """

    def __init__(self, message: str, rejected: RejectionClass = RejectionClass.MALFORMED) -> None:
        super().__init__(message)
        shortened = message if len(message) <= MAX_MESSAGE else message[: MAX_MESSAGE - 1] + "…"
        self.rejection = Rejection(rejected, shortened)


def quote(text: str) -> str:
    """Quote untrusted text for a message: shortened, with invisible characters escaped."""
    shortened = text if len(text) <= _LONGEST_QUOTE else text[: _LONGEST_QUOTE - 1] + "…"
    return f'"{"".join(_visible(character) for character in shortened)}"'


def similar(text: str, known: Iterable[str]) -> str | None:
    """The known word that is closest to a misspelled one."""
    # Sorted, because the order of a set would decide between equally similar words.
    return next(iter(get_close_matches(text[:_LONGEST_QUOTE], sorted(known), cutoff=0.7)), None)


def _visible(character: str) -> str:
    if character.isprintable() and not unicodedata.combining(character):
        return character
    return f"\\u{ord(character):04x}"


def one_of(words: Iterable[str]) -> str:
    """Join words as alternatives: ``a, b or c``."""
    *most, last = words
    return f"{', '.join(most)} or {last}" if most else last
