"""The first page: the requests that wait for the user's signature."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.server import pages
from countersign.server.entries import entry
from countersign.server.pages import User

_PER_PAGE = 50


async def inbox(user: User, number: int = 1) -> str:
    """A page of the requests that wait for the user; they are numbered from 1."""
    menu = await pages.menu(user)
    shown: list[ApprovalRequest] = list(menu.to_sign[(number - 1) * _PER_PAGE : number * _PER_PAGE])
    return pages.render(
        "inbox.html",
        user,
        menu,
        here="sign",
        rows=[entry(each, has_incident=each.key in menu.with_incident) for each in shown],
        number=number,
        has_more=len(menu.to_sign) > number * _PER_PAGE,
    )
