"""What all pages have in common: who looks at them, the language, the menu, and what is stopped."""

from __future__ import annotations

import os
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from http import HTTPStatus
from typing import TypeVar

from jinja2 import Environment, PackageLoader, StrictUndefined

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import Phase
from countersign.client.api import Client, Person, gather, read_or_none
from countersign.client.approvers import objection, tier_of
from countersign.client.permitted import PermittedReader
from countersign.client.playbooks import links_of
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy
from countersign.server import words
from countersign.server.freezes import frozen
from countersign.text.untrusted import visible
from countersign.view.approvals import actor
from countersign.view.title import title

Read = TypeVar("Read")


def _shown(value: object) -> object:
    """Replace invisible characters in a text. Trailing spaces stay: it can be part of a value."""
    if type(value) is not str:
        return value
    return visible(value.rstrip("\n") + ".").removesuffix(".")


_templates = Environment(
    loader=PackageLoader("countersign.server"),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
    finalize=_shown,
)
_templates.globals |= {
    "_": words.page_text,
    "count": words.count,
    "language": words.language,
    "duration": words.duration,
    "moment": words.moment,
    "title": lambda request: title(request, words.current()),
    "actor": actor,
}
_templates.filters |= {
    "_": words.page_text,
    "told": words.with_times,
    "timed": words.mark_times,
    "translated": words.translate,
    "breakable": words.breakable,
    "beginning": words.beginning,
}


@dataclass(frozen=True)
class User:
    """Who looks at the page, and a client with their credentials.

    ``context`` is that of the kubeconfig, if the address of the page does not name the cluster.
    """

    client: Client
    person: Person
    can_log_out: bool = False
    context: str = ""


@dataclass(frozen=True)
class Menu:
    """What every page shows: the requests that wait for the user, and policies that stop all.

    ``frozen`` says until when freeze windows hold up some of these requests, by their keys.
    ``namespace`` is the only one whose requests the user may list; None if they may list all.
    """

    to_sign: Sequence[ApprovalRequest] = ()
    stops: Sequence[ParsedPolicy] = ()
    frozen: Mapping[str, datetime] = field(default_factory=dict)
    namespace: str | None = None


async def menu(user: User) -> Menu:
    """Read what every page shows. Raises ``ApiError``."""
    reader = PermittedReader(user.client)
    (waiting, namespace), policies = await gather(_to_sign(user), reader.policies())
    stops = tuple(each for each in policies if each.require.suspend)
    held_up = await frozen(reader, waiting, policies, datetime.now(UTC))
    return Menu(waiting, stops, held_up, namespace)


async def _to_sign(user: User) -> tuple[list[ApprovalRequest], str | None]:
    """The requests that the user can sign, the most urgent ones first."""
    found: list[ApprovalRequest] = []

    def collect(item: JsonObject) -> bool:
        request = read_or_none(item)  # Once: with hundreds of requests, this takes the most time.
        if request is not None and objection(request, user.person) is None:
            found.append(request)
        return False

    _, namespace = await listed(user.client, collect, phases=(str(Phase.PENDING),))
    allowed = await user.client.may_sign({tier_of(each) for each in found})
    return sorted((each for each in found if tier_of(each) in allowed), key=_urgency), namespace


def _urgency(request: ApprovalRequest) -> tuple[bool, bool, datetime, datetime]:
    """Critical requests come first, then incidents, then what expires soon, then the oldest."""
    ends = request.status.expires_at or datetime.max.replace(tzinfo=UTC)
    return (
        request.status.risk_level is not Risk.CRITICAL,
        links_of(request).incident_name is None,
        ends,
        request.metadata.creation_timestamp,
    )


async def listed(
    client: Client,
    wanted: Callable[[JsonObject], bool],
    *,
    phases: Sequence[str] = (),
    newest: int | None = None,
) -> tuple[list[JsonObject], str | None]:
    """The wanted requests of all namespaces, oldest first.

    If the user may not list them, those of their own namespace, which is returned as well.
    """
    return await where_allowed(
        client, lambda namespace: client.requests(namespace, wanted, phases=phases, newest=newest)
    )


async def where_allowed(
    client: Client, read: Callable[[str | None], Awaitable[Read]]
) -> tuple[Read, str | None]:
    """Read all namespaces (None), or else the user's own. Returns the result and the namespace."""
    try:
        return await read(None), None
    except ApiError as error:
        if error.code != HTTPStatus.FORBIDDEN:
            raise
    return await read(client.namespace), client.namespace


def render(
    template: str, user: User | None, menu: Menu | None, *, here: str = "", **values: object
) -> str:
    """Fill in a template. ``menu`` is None if it is unknown, and ``here`` its present entry."""
    cluster = os.environ.get("COUNTERSIGN_CLUSTER_NAME", "").strip()
    return _templates.get_template(template).render(
        user=user, menu=menu, here=here, now=datetime.now(UTC), cluster=cluster, **values
    )


def problem(user: User | None, text: str, *, again: str = "") -> str:
    """A page that only says what went wrong. ``again`` is where to log in again, if that helps."""
    return render("problem.html", user, None, problem=text, again=again)


def logged_out(provider: str | None) -> str:
    """The page after a logout. ``provider`` is where users can log out of the identity provider."""
    return render("logged_out.html", None, None, provider=provider)
