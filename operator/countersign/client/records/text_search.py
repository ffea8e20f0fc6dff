"""Searches objects for words."""

import re
from collections.abc import Iterator
from string import ascii_lowercase
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import ApprovalMode
from countersign.parsing.render import action_text

_WORD = re.compile(r"[!-~]+|[^\s!-~]+")
"""Chinese is typed without a space before a name."""


def mentions(request: ApprovalRequest, text: str) -> bool:
    """Whether a request has all words of a text."""
    return has_words(texts_of(request), text)


def has_words(value: Any, text: str) -> bool:
    """Whether each word of a text begins a word in a JSON value. Chinese is found anywhere."""
    found = " ".join(_texts(value)).lower()
    patterns = (
        ("(?<![a-z])" if word[0] in ascii_lowercase else "") + re.escape(word)
        for word in _WORD.findall(text.lower())
    )
    return all(re.search(pattern, found) for pattern in patterns)


def texts_of(request: ApprovalRequest) -> tuple[object, ...]:
    """Return what a search looks at: what is done, why, by whom, and the phase.

    The words ``break-glass`` and ``alone`` find such approvals.
    """
    spec, status = request.spec, request.status
    plan = status.plan.summary if status.plan is not None else None
    texts = (request.key, action_text(request), plan, spec.description, request.targets)
    people = (spec.requested_by, spec.author, *(each.signer for each in spec.signatures))
    approval = status.approval
    is_emergency = approval is not None and approval.mode is ApprovalMode.BREAK_GLASS
    modes = (is_emergency and "break-glass", approval and approval.own_request and "own alone")
    comments = (each.comment for each in spec.signatures)
    return (*texts, *people, *modes, *comments, str(request.phase))


def contains(value: Any, text: str) -> bool:
    """Whether the texts in a JSON value contain all words of a text, in any case."""
    words = text.lower().split()
    found = " ".join(_texts(value)).lower() if words else ""
    return all(word in found for word in words)


def _texts(value: Any) -> Iterator[str]:
    match value:
        case str():
            yield value
        case dict():
            yield from _texts(value.values())
        case None | bool() | int() | float():
            return
        case _:
            for each in value:
                yield from _texts(each)
