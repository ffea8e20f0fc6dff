"""The first page: the requests that wait for the user's signature."""

from __future__ import annotations

from countersign.api.approval_request import ApprovalRequest
from countersign.client.approvers import tier_of
from countersign.client.namespaces import indexed_namespaces
from countersign.operations.model.risk import Risk
from countersign.schema.resources import permission_to_approve
from countersign.server import pages
from countersign.server.entries import entry
from countersign.server.pages import Menu, User

_PER_PAGE = 50


async def inbox(user: User, number: int = 1) -> str:
    """A page of the requests that wait for the user; they are numbered from 1."""
    menu = await pages.menu(user)
    shown: list[ApprovalRequest] = list(menu.to_sign[(number - 1) * _PER_PAGE : number * _PER_PAGE])
    everywhere = [risk for risk in Risk if await _may_approve_in(user, risk, {""})]
    known = await indexed_namespaces(user.client) if menu.namespaces is None else menu.namespaces
    return pages.render(
        "inbox.html",
        user,
        menu,
        here="sign",
        rows=[entry(each, has_incident=each.key in menu.with_incident) for each in shown],
        number=number,
        has_more=len(menu.to_sign) > number * _PER_PAGE,
        may_sign=everywhere,
        may_sign_in=await _namespaces_by_risks(user, menu, everywhere, set(known or ())),
        has_index=known is not None,
    )


async def _namespaces_by_risks(
    user: User, menu: Menu, everywhere: list[Risk], candidates: set[str]
) -> dict[tuple[Risk, ...], list[str]]:
    """The namespaces in which the user can approve more than ``everywhere``, by their risks."""
    if menu.namespaces is None:
        candidates = candidates | {user.client.namespace}
    waiting = {tier_of(each) for each in menu.to_sign}  # The cache may be older than these.
    allowed = {
        risk: {tier.namespace for tier in waiting if tier.risk == risk}.union(
            await _may_approve_in(user, risk, candidates)
        )
        for risk in Risk
        if risk not in everywhere
    }
    grouped: dict[tuple[Risk, ...], list[str]] = {}
    for name in sorted({name for names in allowed.values() for name in names}):
        risks = tuple(risk for risk in Risk if risk in everywhere or name in allowed[risk])
        grouped.setdefault(risks, []).append(name)
    return grouped


async def _may_approve_in(user: User, risk: Risk, namespaces: set[str]) -> list[str]:
    permission = permission_to_approve(risk, "")
    return await user.permissions.allowed_in(user.client, permission, namespaces)
