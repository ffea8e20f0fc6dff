"""Finds words of English sentences among the arguments of a command.

To a shell, ``kubectl delete pod web-0 but not web-1`` deletes four pods. So conjunctions among the
arguments, and any common English words among the names of objects, are rejected unless they are
quoted.
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from countersign.parsing.rejection import ParseError, RejectionClass, quote


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_CONJUNCTIONS = _words(
    "after afterwards although because before but cannot don't every except for if just kidding "
    "maybe never only otherwise perhaps please since the then to tomorrow unless until when "
    "whenever while without"
)
_FUNCTION_WORDS = _CONJUNCTIONS | _words(
    "again all also always an and are as at be by each eg etc everywhere first from hourly in "
    "instead into is it later no nope not now of off on once or should so soon still than that "
    "them there this today too twice was we were what where which will with yet you"
)
_COMMON_WORDS = _FUNCTION_WORDS | _words(
    "affected another any bad both broken can carefully corresponding crashed crashing current "
    "degraded do either else entire evicted existing failed failing faulty few gracefully half "
    "healthy how hung idle immediately impacted its last latest least less manually many more most "
    "my new next none nor nothing old oldest onto other others our out over own previous "
    "problematic relevant remaining running safely same selected several slowly some specific "
    "specified stuck such temporarily terminating their these they those tonight unhealthy us who "
    "whole why would yes your"
)
_SENTENCE_END = re.compile(r"[A-Za-z]{2,}[.!?]+")


class ProseError(ParseError):
    """The text contains words that belong neither to a command nor to a known sentence."""

    def __init__(self, message: str, rejected: RejectionClass = RejectionClass.AMBIGUOUS) -> None:
        super().__init__(message, rejected)


def is_common(word: str) -> bool:
    """Whether a word must be quoted to be used as a name in a sentence."""
    return word.lower() in _COMMON_WORDS


def is_prose(word: str) -> bool:
    """Whether a word must be quoted to be used as a name in a command."""
    return word.lower() in _FUNCTION_WORDS or _SENTENCE_END.fullmatch(word) is not None


def reject_prose(unquoted: Sequence[str], *, names: bool) -> None:
    """Raise ``ProseError`` for words of a sentence.

    ``names`` is whether the words are names of objects, of which more are rejected.
    """
    for before, word in pairwise(["", *unquoted]):
        plain = word.rstrip(",;:").lower()
        in_namespace = (before.lower(), plain) == ("in", "namespace")
        rejected = _FUNCTION_WORDS if names else _CONJUNCTIONS
        is_policy = word == "Never" and before in ("--image-pull-policy", "--restart")
        if (plain in rejected and not is_policy) or in_namespace or _SENTENCE_END.fullmatch(word):
            raise ProseError(
                f"{quote(word)} looks like prose, not part of the command. Write only the "
                "command, and quote the word if it is a name."
            )
