"""What all pages have in common: who looks at them, the language, the menu, and what is stopped."""

import os
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime

from jinja2 import Environment, PackageLoader, StrictUndefined

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import SUSPENDED
from countersign.client.api import Client
from countersign.client.approvers import PROPOSE
from countersign.client.errors import ClientError
from countersign.client.inbox import inbox_of
from countersign.client.namespaces import GRANT_INDEX, PermissionCache, Permitted, read_permitted
from countersign.client.permitted import PermittedReader
from countersign.client.person import Person
from countersign.client.policies import labels_of
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.policy.approval_policy import ParsedPolicy
from countersign.schema.notices import sentence
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL
from countersign.server import states, words
from countersign.text.suggestions import cluster_name, suggested
from countersign.text.untrusted import visible
from countersign.view.approvals import actor
from countersign.view.policy import scope_of
from countersign.view.summary import summary_of
from countersign.view.title import operation_title, reason_of, title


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
    "suggested": suggested,
    "_": words.page_text,
    "count": words.count,
    "language": words.language,
    "duration": words.duration,
    "moment": words.moment,
    "clock": words.clock,
    "countdown": words.countdown,
    "summary": lambda request: summary_of(request, words.current()),
    "health_text": states.health_text,
    "change_text": states.change_text,
    "title": lambda request: title(request, words.current()),
    "reason": lambda request: reason_of(request, words.current()),
    "actor": actor,
    "grant_index": GRANT_INDEX,
}
_templates.filters |= {
    "titled": lambda operation: operation_title(operation, words.current()),
    "_": words.page_text,
    "sentence": sentence,
    "told": words.with_times,
    "timed": words.mark_times,
    "error": words.error_text,
    "translated": words.translate,
    "breakable": words.breakable,
    "beginning": words.beginning,
    "fill": words.fill,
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
    permissions: PermissionCache = field(default_factory=PermissionCache)

    async def may_propose_in(self, namespaces: Collection[str]) -> list[str]:
        """Those of the namespaces in which the user can create requests."""
        return await self.permissions.allowed_in(self.client, PROPOSE, namespaces)


class RejectedFormError(ClientError):
    """A form cannot be served. Unlike other errors, its text is in the page's language."""


@dataclass(frozen=True)
class Rejection:
    """Why a form has done nothing, in the page's language, with what the user has written."""

    text: str
    comment: str = ""


@dataclass(frozen=True)
class Menu:
    """What every page shows: the requests that wait for the user, and policies that stop all.

    ``stops`` has the message of each such policy, by its name.
    ``namespaces`` are the only ones whose requests the user may list; None if they may list all.
    ``with_incident`` has the keys of the requests whose incident is known to exist.
    """

    to_sign: Sequence[ApprovalRequest] = ()
    stops: Mapping[str, str | None] = field(default_factory=dict)
    namespaces: Sequence[str] | None = None
    with_incident: Collection[str] = ()
    lacks_index: bool = False
    has_incidents: bool = False
    may_read_policies: bool = True
    scopes: Mapping[str, str] = field(default_factory=dict)
    """Which requests each of the ``stops`` is for, if the user can read its policy."""


async def menu(user: User) -> Menu:
    """Read what every page shows, the most urgent request first. Raises ``ApiError``."""
    reader = PermittedReader(user.client)
    (pending, read), policies = await gather(_pending(user), reader.policies())
    inbox, incidents = await gather(
        inbox_of(user.client, pending, user.person), _has_incidents(reader, read.results)
    )
    suspending = await _suspending(user, policies or (), read.namespaces)
    stops = _stops(pending, suspending)
    return Menu(
        inbox.requests,
        stops,
        read.namespaces,
        inbox.with_incident,
        read.lacks_index,
        has_incidents=incidents,
        may_read_policies=not reader.unseen,
        scopes={policy.name: scope_of(policy, words.current()) for policy in suspending},
    )


async def _has_incidents(reader: PermittedReader, namespaces: Collection[str | None]) -> bool:
    """Whether the user can list at least one incident in these namespaces (None means all)."""
    paths = (ObjectPath(API_VERSION, INCIDENT_PLURAL, namespace) for namespace in namespaces)
    lists = await gather(*(reader.get(path, limit="1") for path in paths))
    return any(incidents and incidents.get("items") for incidents in lists)


async def _pending(user: User) -> tuple[list[ApprovalRequest], Permitted[list[JsonObject]]]:
    """The readable requests that await approvals or a review, and where they were looked for."""
    pending: list[ApprovalRequest] = []

    def collect(item: JsonObject) -> bool:
        request = read_or_none(item)  # Once: with hundreds of requests, this takes the most time.
        if request is not None:
            pending.append(request)
        return False

    client = user.client
    return pending, await read_permitted(
        client, lambda name: client.awaiting_users(name, collect), user.permissions
    )


async def _suspending(
    user: User, policies: Sequence[ParsedPolicy], namespaces: Sequence[str] | None
) -> list[ParsedPolicy]:
    """Return the emergency stops that can apply in the user's namespaces (None means all)."""
    stops = [policy for policy in policies if policy.require.suspend]
    if namespaces is None or not any(policy.selects_namespaces for policy in stops):
        return stops
    labels = await labels_of(user.client, namespaces)
    return [
        policy
        for policy in stops
        if any(labels.selects(policy.namespace_selector, name) is not False for name in namespaces)
    ]


def _stops(
    pending: Sequence[ApprovalRequest], policies: Sequence[ParsedPolicy]
) -> dict[str, str | None]:
    """Return the message of each emergency stop, by the name of its policy.

    They come from the requests that they block, and from readable policies, which may block none
    yet.
    """
    blocks = (*request.blocks for request in pending)
    stops = {block.policy: block.message for block in blocks if block.reason == SUSPENDED}
    return stops | {policy.name: policy.require.suspend_message for policy in policies}


async def listed(
    user: User, wanted: Callable[[JsonObject], bool], *, phases: Sequence[str] = ()
) -> Permitted[list[JsonObject]]:
    """The wanted requests that the user may list."""
    client = user.client
    return await read_permitted(
        client, lambda name: client.requests(name, wanted, phases=phases), user.permissions
    )


def render(
    template: str, user: User | None, menu: Menu | None, *, here: str = "", **values: object
) -> str:
    """Fill in a template. ``menu`` is None if it is unknown, and ``here`` its present entry."""
    cluster = cluster_name() or os.environ.get("COUNTERSIGN_CLUSTER_NAME", "").strip()
    values.setdefault("rejection", None)
    return _templates.get_template(template).render(
        user=user, menu=menu, here=here, now=datetime.now(UTC), cluster=cluster, **values
    )


def problem(user: User | None, error: ClientError | str, *, again: str = "") -> str:
    """A page that only shows what went wrong. ``again`` is where to log in again, if that helps."""
    return render("problem.html", user, None, problem=text_of(error), again=again)


def text_of(error: ClientError | str) -> str:
    """Word an error in the page's language."""
    if isinstance(error, RejectedFormError):
        return error.problem
    return words.error_text(error if isinstance(error, str) else error.problem)


def logged_out(provider: str | None) -> str:
    """The page after a logout. ``provider`` is where users can log out of the identity provider."""
    return render("logged_out.html", None, None, provider=provider)
