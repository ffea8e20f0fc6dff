"""The Policies page: policies in sentences, freeze windows, and protected namespaces."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.policy.approval_policy import ParsedPolicy, PolicyRequire
from countersign.policy.match import PolicyMatch
from countersign.policy.requirements.break_glass import BreakGlassConditions
from countersign.policy.summary import approved_automatically
from countersign.schema.resources import PROTECTION_LABEL
from countersign.server import pages, words
from countersign.server.pages import User
from countersign.server.words import count, page_text

_NAME = "kubernetes.io/metadata.name"
PROTECTED = {
    "refuse": "Direct changes are rejected.",
    "warn": "Direct changes get a warning.",
    "audit": "Direct changes are recorded.",
}


@dataclass(frozen=True)
class Rule:
    """A policy: what it is about, and a sentence for each thing that it requires."""

    name: str
    about: str
    sentences: Sequence[str]
    problem: str | None
    stops: bool


@dataclass(frozen=True)
class Freeze:
    """A freeze window that is active until a time, or begins later."""

    name: str
    policy: str
    about: str
    until: datetime | None
    begins: datetime | None


async def rules(user: User) -> str:
    """The page with all rules that the user may read."""
    reader, now = PermittedReader(user.client), datetime.now(UTC)
    # Without permission to read namespaces, the page is about policies alone.
    namespaces = PermittedReader(user.client).namespaces()
    menu, policies, labels_of = await gather(pages.menu(user), reader.policies(), namespaces)
    policies = policies or ()
    protected = [
        (name, page_text(PROTECTED[labels[PROTECTION_LABEL]]))
        for name, labels in sorted(labels_of.known.items())
        if labels.get(PROTECTION_LABEL) in PROTECTED
    ]
    return pages.render(
        "rules.html",
        user,
        menu,
        here="rules",
        rules=[_rule(each) for each in policies],
        freezes=[found for each in policies for found in _freezes(each, now)],
        protected=protected,
        unseen=reader.unseen,
    )


def _rule(policy: ParsedPolicy) -> Rule:
    stops = bool(policy.require.suspend)
    return Rule(policy.name, _about(policy.match), list(_sentences(policy)), policy.problem, stops)


def _about(match: PolicyMatch | None) -> str:
    """Which requests a policy is about, in a phrase: ``SetImage, Deployment, label team=shop``."""
    if match is None:
        return page_text("All requests")
    parts = [*match.operations, *match.target_kinds, *match.target_names]
    parts += [page_text(f"{each} risk") for each in match.risk_levels]
    if match.requesters is not None:
        parts.append(page_text("proposed by {names}", names=", ".join(match.requesters.users)))
    if (selector := match.namespace_selector) is not None:
        labels = [
            value if key == _NAME else f"{key}={value}"
            for key, value in selector.match_labels.items()
        ]
        labels += [
            f"{each.key} {each.operator} {', '.join(each.values)}".strip()
            for each in selector.match_expressions
        ]
        parts.append(page_text("namespace {labels}", labels=", ".join(labels)))
    return " · ".join(parts) or page_text("All requests")


def _sentences(policy: ParsedPolicy) -> Iterator[str]:
    require = policy.require
    if require.suspend:
        yield page_text("Execution is suspended.")
    if require.deny is not None:
        yield page_text("Denied: {message}", message=require.deny.message)
    if require.description:
        yield page_text("Requests without a description are denied.")
    for link in require.links:
        yield page_text(
            "Requests without a link named {name} to a page under {url} are denied.",
            name=link.name,
            url=link.url_prefix,
        )
    yield from _people(require)
    if (automatic := approved_automatically(policy)) != "nothing":
        yield page_text(
            "Approved automatically if the conditions are met: {what}.",
            what=words.translate(automatic),
        )
    if require.rollback_on_failure:
        yield page_text("A change that fails is rolled back.")
    for check in require.url_checks:
        yield page_text("Checks the URL {name} after a change.", name=check.name)
    yield from _times(require)


def _people(require: PolicyRequire) -> Iterator[str]:
    if (people := require.signatures) is not None:
        yield count(people, "Requires {count} approval.", "Requires {count} approvals.")
    for each in require.thresholds:
        who = page_text(" or ").join((*each.groups, *each.users))
        yield page_text(
            "{name}: requires approval from {count} of {who}.",
            name=each.name,
            count=each.count,
            who=who,
        )
    if require.comment:
        yield page_text("Approvals require a comment.")
    if require.break_glass is not None:
        yield words.current().sentences(_emergency(require.break_glass))


def _emergency(rules: BreakGlassConditions) -> Iterator[str]:
    groups = ", ".join(rules.groups)
    yield page_text(
        "In an emergency, a member of {groups} with the break-glass role can approve alone.",
        groups=groups,
    )
    if (own := rules.own_requests) is not None:
        yield page_text(
            "That includes their own requests, up to {risk}.",
            risk=page_text(f"{own.risk_at_most} risk"),
        )
    if (period := rules.review_within) is not None:
        yield page_text("Another approver has to review it within {time}.", time=_length(period))


def _times(require: PolicyRequire) -> Iterator[str]:
    if require.expires_after is not None:
        yield page_text("Expires after {time}.", time=_length(require.expires_after))
    if require.cooldown is not None:
        yield page_text("Cooldown for the same object: {time}.", time=_length(require.cooldown))
    if (rate := require.rate_limit) is not None:
        yield page_text("At most {count} in {time}.", count=rate.count, time=_length(rate.per))


def _length(time: timedelta) -> str:
    now = datetime.now(UTC)
    return words.duration(now, now + time)


def _freezes(policy: ParsedPolicy, now: datetime) -> Iterator[Freeze]:
    for window in policy.require.freeze_windows:
        until, begins = window.active_until(now), window.next_start(now)
        if until or begins:
            yield Freeze(window.name, policy.name, _about(policy.match), until, begins)
