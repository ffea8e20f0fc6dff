"""Searches objects for words."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.parsing.render import action_text


def mentions(request: ApprovalRequest, text: str) -> bool:
    """Whether a request contains all words of a text: what is done, why, who asks, its phase."""
    spec, status = request.spec, request.status
    plan = status.plan.summary if status.plan is not None else None
    texts = (request.key, action_text(request), plan, spec.description, status.target)
    return contains((*texts, spec.requested_by, str(request.phase)), text)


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
