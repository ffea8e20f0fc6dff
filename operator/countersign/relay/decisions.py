"""Answers users in chat, for every service.

These checks tell users early what would not count. Admission and the operator enforce them.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Awaitable
from dataclasses import replace

import structlog

from countersign.api.approval_request import ApprovalRequest
from countersign.api.chat_link import ChatLink, hash_of
from countersign.api.phase import Phase
from countersign.client.api import Client, read_or_none
from countersign.client.chat_links import claim_link, read_links
from countersign.client.errors import ClientError
from countersign.client.person import Person
from countersign.client.policies import assessment_of
from countersign.client.signing import Decision, field_manager, signature_body
from countersign.cluster.access import is_allowed
from countersign.cluster.interface import PatchType
from countersign.errors import ApiError, CountersignError
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import Bot, Card
from countersign.notifications.bots.cards import card_of, present
from countersign.notifications.bots.ticket import Ticket
from countersign.notifications.config import NotificationConfig
from countersign.schema.resources import permission_to_approve
from countersign.text.untrusted import clip

log = structlog.get_logger()
_CODE = re.compile(r"\b[0-9a-f]{32}\b")
_DECIDED = Phrase("This request is no longer waiting for approval.")


class _RejectedError(CountersignError):
    """The user cannot do this in chat. With ``elsewhere``, the answer shows another way."""

    def __init__(self, why: Phrase, elsewhere: ApprovalRequest | None = None) -> None:
        self.why, self.elsewhere = why, elsewhere


class DecisionRelay:
    """The ``ClickHandler`` of one bot. It keeps nothing in memory between two calls."""

    def __init__(self, client: Client, bot: Bot, config: NotificationConfig, cluster: str) -> None:
        self._client, self._bot, self._config, self._cluster = client, bot, config, cluster
        self._word, self._service = bot.language.word, bot.config.service
        self._linking = asyncio.Lock()

    async def link(self, account: str, code: str) -> Card:
        async with self._linking:
            return await self._answer(self._link(account, code))

    async def review(self, account: str, ticket: Ticket) -> Card:
        return await self._answer(self._review(account, ticket), ticket)

    async def decide(self, account: str, ticket: Ticket, comment: str | None) -> Card:
        return await self._answer(self._decide(account, ticket, clip(comment or "")), ticket)

    async def _answer(self, work: Awaitable[Card], ticket: Ticket | None = None) -> Card:
        try:
            return await work
        except _RejectedError as error:
            if error.why is _DECIDED:  # Perhaps by this user's earlier click.
                return Card.saying(self._word(_DECIDED))
            card = Card.saying(self._word(Phrase("Nothing was recorded.")), self._word(error.why))
            if error.elsewhere is None or ticket is None:
                return card
            about, page = error.elsewhere.metadata, self._config.web_page
            text = replace(
                card.text,
                command=f"kubectl countersign {ticket.decision.lower()} {about.name} "
                f"-n {about.namespace}",
                url=f"{page}/requests/{error.elsewhere.key}" if page else "",
                link_text=self._word(Phrase("Open the request")),
            )
            return Card(text)
        except (ApiError, ClientError) as error:
            log.warning("the API server did not confirm a call", error=str(error))
            unknown = Phrase("The cluster did not confirm this. It is safe to try again.")
            return Card.saying(self._word(unknown), clip(str(error), 300))

    # --- Links --------------------------------------------------------------------------------

    async def _links(self) -> list[ChatLink]:
        links = await read_links(self._client)
        now = self._client.now()
        return [e for e in links if e.spec.service == self._service and not e.has_ended(now)]

    async def _link(self, account: str, text: str) -> Card:
        if (code := _CODE.search(text)) is None:
            how = Phrase("To link your account, send the code from: {command}")
            return Card.saying("Countersign", self._word(how.of(command=self._link_command)))
        links = await self._links()
        found = [each for each in links if each.spec.code_hash == hash_of(code[0], each.spec.user)]
        if len(found) != 1 or found[0].status.account not in (None, account):
            invalid = Phrase("This code is not valid, or is used or expired. Run: {command}")
            raise _RejectedError(invalid.of(command=self._link_command))
        for each in links:
            if each.status.account == account and each.spec.user != found[0].spec.user:
                taken = Phrase("This account is linked to another user by the ChatLink {name}.")
                raise _RejectedError(taken.of(name=each.metadata.name))
        link = await claim_link(self._client, found[0], account)
        log.info("chat account linked", user=link.spec.user, link=link.metadata.name)
        until = self._bot.language.time(link.expires_at)
        linked = Phrase("Your account is linked to {user} until {time}.")
        return Card.saying("Countersign", self._word(linked.of(user=link.spec.user, time=until)))

    @property
    def _link_command(self) -> str:
        return f"kubectl countersign link {self._service}"

    async def _link_of(self, account: str) -> ChatLink:
        links = [each for each in await self._links() if each.status.account == account]
        if len({each.spec.user for each in links}) != 1:
            unlinked = Phrase("Your account is not linked, or its link has expired. Run: {command}")
            raise _RejectedError(unlinked.of(command=self._link_command))
        return max(links, key=lambda each: each.metadata.creation_timestamp)

    # --- Decisions ----------------------------------------------------------------------------

    async def _review(self, account: str, ticket: Ticket) -> Card:
        link = await self._link_of(account)
        request = await self._request(ticket)
        await self._check(request, link, ticket, has_comment=self._bot.takes_comments)
        if (message := present(request, self._config, self._cluster, self._client.now())) is None:
            raise _RejectedError(_DECIDED)
        card = card_of(message, self._bot)
        question = Phrase("Approve plan {digest} as {user}?")
        if ticket.decision == "Deny":
            question = Phrase("Deny plan {digest} as {user}?")
        asked = self._word(question.of(digest=ticket.plan[:12], user=clip(link.spec.user, 100)))
        return Card(replace(card.text, outcome=asked), (ticket,))

    async def _decide(self, account: str, ticket: Ticket, comment: str) -> Card:
        link = await self._link_of(account)
        request = await self._request(ticket)
        digest = await self._check(request, link, ticket, has_comment=bool(comment))
        person, relay = Person(link.spec.user, link.spec.groups), await self._client.who()
        decision = Decision.DENY if ticket.decision == "Deny" else Decision.APPROVE
        body = signature_body(request, person, decision, digest, comment or None)
        body["spec"]["signatures"][0] |= {"recordedBy": relay.name, "chatLink": link.metadata.name}
        # With the user's own field manager, so that they can replace the entry with kubectl.
        await self._client.patch(request.key, body, PatchType.APPLY, manager=field_manager(person))
        log.info("decision recorded", request=request.key, user=person.name, plan=digest)
        done = Phrase("Your approval is recorded.")
        if ticket.decision == "Deny":
            done = Phrase("Your denial is recorded.")
        return Card.saying(self._word(done), request.key)

    async def _request(self, ticket: Ticket) -> ApprovalRequest:
        found = await self._client.requests(
            None, lambda each: each["metadata"]["uid"] == ticket.uid, phases=[Phase.PENDING]
        )
        if not found or (request := read_or_none(found[0])) is None:
            raise _RejectedError(_DECIDED)
        return request

    async def _check(
        self, request: ApprovalRequest, link: ChatLink, ticket: Ticket, *, has_comment: bool
    ) -> str:
        """Return the digest to record. Raises ``_RejectedError``."""
        plan, user, risk = request.current_plan, link.spec.user, request.status.risk_level
        if plan is None or risk is None or Ticket.of(ticket.decision, request) != ticket:
            raise _RejectedError(Phrase("The plan has changed. Review the new one."))
        if request.is_proposed_by(user):
            raise _RejectedError(Phrase("You proposed this request, so another user must decide."))
        if not await self._may(request, "relay"):
            raise _RejectedError(Phrase("This risk cannot be decided in chat here."), request)
        groups = [*link.spec.groups, "system:authenticated"]
        if not await self._may(request, "approve", user=user, groups=groups):
            raise _RejectedError(Phrase("You may not approve this risk in this namespace."))
        if any(each.signer == user and not each.chat_link for each in request.spec.signatures):
            raise _RejectedError(
                Phrase("You already have an entry that is not from chat."), request
            )
        if ticket.decision == "Approve":
            found = await assessment_of(self._client, request, plan)
            if operation := found.barred_from_chat:
                barred = Phrase("No policy allows approving {operation} in chat.")
                raise _RejectedError(barred.of(operation=operation), request)
            if not has_comment and any(each.require.comment for each in found.policies):
                raise _RejectedError(Phrase("A policy requires a comment."), request)
        return plan.digest

    async def _may(self, request: ApprovalRequest, verb: str, **subject: object) -> bool:
        about, risk = request.metadata, request.status.risk_level or "critical"
        permission = permission_to_approve(risk, about.namespace, verb) | {"name": about.name}
        return await is_allowed(self._client.connection, permission, **subject)
