"""Searches objects for words."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from countersign.api.approval_request import ApprovalRequest
from countersign.api.status import ApprovalMode
from countersign.parsing.render import action_text


def mentions(request: ApprovalRequest, text: str) -> bool:
    """Whether a request contains all words of a text: what is done, why, by whom, its phase.

    The words ``break-glass`` and ``alone`` find such approvals.
    """
    spec, status = request.spec, request.status
    plan = status.plan.summary if status.plan is not None else None
    texts = (request.key, action_text(request), plan, spec.description, request.targets)
    people = (spec.requested_by, spec.author, *(each.signer for each in spec.signatures))
    approval = status.approval
    is_emergency = approval is not None and approval.mode is ApprovalMode.BREAK_GLASS
    modes = (is_emergency and "break-glass", approval and approval.own_request and "own alone")
    return contains((*texts, *people, *modes, str(request.phase)), text)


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
