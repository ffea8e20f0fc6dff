"""The Policies page: the rules of one namespace, the other policies, and protected namespaces."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from countersign.client.permitted import PermittedReader
from countersign.client.policies import labels_of
from countersign.client.transport.gather import gather
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.requirements.time_windows import end_of_adjoining
from countersign.schema.resources import PROTECTION_LABEL
from countersign.server import pages, words
from countersign.server.pages import User
from countersign.server.words import page_text
from countersign.view.policy import rules_of, scope_of

PROTECTED = {
    "refuse": "Direct changes are rejected.",
    "warn": "Direct changes get a warning.",
    "audit": "Direct changes are recorded.",
}


@dataclass(frozen=True)
class Rule:
    """A policy: what it is about, and a text for each thing that it requires."""

    name: str
    about: str
    sentences: Sequence[str]
    problem: str | None
    stops: bool
    applies: bool | None
    """Whether it selects the page's namespace; None if the user cannot read its labels."""


@dataclass(frozen=True)
class Freeze:
    """A freeze window that is active until a time, or begins later."""

    name: str
    policy: str
    about: str
    until: datetime | None
    begins: datetime | None


async def rules(user: User, chosen: str | None = None) -> str:
    """The page that starts with the rules of a namespace, by default one of the user's own."""
    reader, now = PermittedReader(user.client), datetime.now(UTC)
    # Without permission to read namespaces, the page is about policies alone.
    namespaces = PermittedReader(user.client).namespaces()
    menu, policies, labels = await gather(pages.menu(user), reader.policies(), namespaces)
    own = menu.namespaces or [request.metadata.namespace for request in menu.to_sign]
    default = user.client.namespace if user.client.namespace in own or not own else own[0]
    namespace = (chosen or "").strip() or default
    if not labels.complete:
        labels = await labels_of(user.client, [namespace])
    applies = {
        own.name: labels.selects(own.namespace_selector, namespace) for own in policies or ()
    }
    applying = [policy for policy in policies or () if applies[policy.name] is not False]
    protected = [
        (name, page_text(PROTECTED[labels[PROTECTION_LABEL]]))
        for name, labels in sorted(labels.known.items())
        if labels.get(PROTECTION_LABEL) in PROTECTED
    ]
    return pages.render(
        "rules.html",
        user,
        menu,
        here="rules",
        namespace=namespace,
        namespaces=menu.namespaces or sorted(labels.known),
        is_missing=labels.complete and namespace not in labels.known,
        is_readable=policies is not None,
        rules=[_rule(policy, applies=applies[policy.name]) for policy in policies or ()],
        freezes=[*_freezes(policy, now) for policy in applying],
        protected=protected,
    )


def _rule(policy: ParsedPolicy, *, applies: bool | None) -> Rule:
    sentences, stops = rules_of(policy, words.current()), bool(policy.require.suspend)
    return Rule(policy.name, _about(policy), sentences, policy.problem, stops, applies)


def _about(policy: ParsedPolicy) -> str:
    return scope_of(policy, words.current()) or page_text("All requests")


def _freezes(policy: ParsedPolicy, now: datetime) -> Iterator[Freeze]:
    windows = policy.require.freeze_windows
    for window in windows:
        until, begins = window.active_until(now), window.next_start(now)
        if until or begins:
            until = until and end_of_adjoining(windows, until)
            yield Freeze(window.name, policy.name, _about(policy), until, begins)
