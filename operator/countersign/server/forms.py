"""Which forms the page of a request has for a user, and what each of them would do.

A form sends back what it has shown. The server acts only if the page would show the same now, so a
button never does something else than it has said.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime

from countersign.api.approval_request import ApprovalRequest
from countersign.api.phase import OPEN, Phase
from countersign.client import playbooks, policies
from countersign.client.approvers import OwnSignature, own_signature, signature_of
from countersign.client.person import Person
from countersign.client.playbooks import Links
from countersign.client.proposals import may_run
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.client.undo_preview import UndoPreview, preview_undo
from countersign.client.waiting import is_unseen
from countersign.cluster.interface import JsonObject
from countersign.server import words
from countersign.server.pages import User
from countersign.view.approvals import counted_approvals
from countersign.view.offers import UNDO, Offer, offers

ACTIONS = frozenset(
    {"approve", "deny", "break-glass", "withdraw", "accept", "object"}
    | {"cancel", "keep", "roll-back", "release", "undo"}
)
_UNKNOWN = "unknown"


@dataclass(frozen=True)
class Standing:
    """A request, and all that decides what one user can do with it."""

    request: ApprovalRequest
    person: Person
    links: Links
    explained: policies.RequestExplanation
    own: OwnSignature
    undo: UndoPreview | None
    waiting_undo: ApprovalRequest | None
    """An open request that undoes it, so that no second one is offered."""

    @property
    def offered(self) -> tuple[Offer, ...]:
        may_propose = self.undo is not None or self.waiting_undo is not None
        return offers(self.request, self.own.permissions(may_propose=may_propose))

    @property
    def forms(self) -> dict[str, str]:
        """What each form would do, by its action. A form with only one meaning has no words."""
        return {} if self.request.uncounted_denial else dict(self._forms())

    def shown_by(self, action: str) -> str:
        """Return the value of a form's hidden field: the request, its plan, and the effect."""
        plan = self.request.status.plan
        return f"{self.request.metadata.uid} {plan.digest if plan else ''} {self.forms[action]}"

    def has_shown(self, action: str, form: Mapping[str, str]) -> bool:
        """A form that has said that it may start the request has covered each effect."""
        if action not in self.forms:
            return False
        shown = self.shown_by(action)
        return form.get("shown") in (shown, shown.removesuffix(self.forms[action]) + _UNKNOWN)

    def _forms(self) -> Iterator[tuple[str, str]]:
        request, own = self.request, self.own
        can = {offer.action for offer in self.offered if offer.command}
        yield from ((action, "") for action in can & {"accept", "object", "keep", "release"})
        if "roll-back" in can:
            yield "roll-back", ""
        if "approve" in can:
            yield "approve", self._effect_of_approval()
        if "approve" in can or own.only_denies:
            yield "deny", ""
        elif "cancel" in can:
            yield "cancel", "before its start"
        elif "stop" in can:
            plan = request.status.plan
            yield "cancel", "observe" if plan and plan.observes_after_cancellation else "leave"
        if "approve-own" in can:
            yield "break-glass", "own"
        elif own.objection is None and own.breaks_glass:
            yield "break-glass", ""
        if request.phase is Phase.PENDING and signature_of(request, own.user) is not None:
            yield "withdraw", ""
        if "undo" in can and self.undo is not None and self.undo.start != "never":
            yield "undo", self.undo.start

    def _effect_of_approval(self) -> str:
        request, person = self.request, self.person
        missing = request.status.missing_signatures
        if is_unseen(request):  # The status does not say yet how many approvals are missing.
            uncounted = max(len(request.spec.signatures) - counted_approvals(request), 0)
            is_far = any(need.count > uncounted + 1 for need in missing)
            return "after approval" if is_far else _UNKNOWN
        if not all(
            need.count == 1 and need.accepts(person.name, person.groups) for need in missing
        ):
            return "after approval"
        is_blocked = any(not block.overridden for block in request.blocks)
        if self.explained.explanation.obstructions or is_blocked:
            return "later"
        return "see notice" if self.own.notice else "immediately"


async def standing_of(user: User, request: ApprovalRequest, now: datetime) -> Standing:
    """Read what decides on the forms. Raises ``ApiError``."""
    (links, explained, own), (undo, waiting) = await gather(
        _requirements(user, request, now), _undo(user, request)
    )
    return Standing(request, user.person, links, explained, own, undo, waiting)


async def _requirements(
    user: User, request: ApprovalRequest, now: datetime
) -> tuple[Links, policies.RequestExplanation, OwnSignature]:
    """Read a request's links, what it still needs, and whether the user's approval would count."""
    links = await playbooks.read_links(user.client, request)
    explained = await policies.explain_request(user.client, request, now, links.trust(request, now))
    groups = explained.explanation.break_glass_groups
    return links, explained, await own_signature(user.client, request, groups, user.person)


async def _undo(
    user: User, request: ApprovalRequest
) -> tuple[UndoPreview | None, ApprovalRequest | None]:
    """Return the preview of an undo that the user can propose, or else one that is open."""
    if UNDO not in offers(request):
        return None, None
    name, namespace = request.metadata.name, request.metadata.namespace

    def is_undo(item: JsonObject) -> bool:
        return item["spec"].get("undoes") == name and may_run(item)

    items, allowed = await gather(
        user.client.requests(namespace, is_undo, phases=OPEN), user.may_propose_in({namespace})
    )
    if waiting := next(filter(None, map(read_or_none, items)), None):
        return None, waiting
    if not allowed:
        return None, None
    return await preview_undo(user.client, request, user.person, words.current()), None
