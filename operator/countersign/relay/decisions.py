"""Answers users in chat, for every service.

These checks show users early what would not count. Admission and the operator enforce them.
"""

import asyncio
import re
from collections.abc import Awaitable, Iterator
from dataclasses import replace

import structlog

from countersign.api.chat_link import ChatLink, hash_of
from countersign.api.phase import Phase
from countersign.api.signature import Signature
from countersign.client.api import Client
from countersign.client.chat_links import claim_link, read_links
from countersign.client.errors import ClientError
from countersign.client.person import Person
from countersign.client.policies import assessment_of
from countersign.client.signing import Decision, field_manager, signature_body
from countersign.client.transport.decoding import read_or_none
from countersign.cluster.access import is_allowed
from countersign.cluster.interface import PatchType
from countersign.errors import ApiError, CountersignError
from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.notifications.bots.bot import NOT_RECORDED, Bot, Card
from countersign.notifications.bots.cards import present, with_other_way
from countersign.notifications.bots.confirmation import (
    CLOSED,
    NEEDS_COMMENT,
    TOO_LONG,
    ChatLimits,
    whole_plan,
)
from countersign.notifications.bots.ticket import Ticket
from countersign.notifications.config import NotificationConfig
from countersign.notifications.message import Notification
from countersign.notifications.text.content import requester_line
from countersign.notifications.text.layout import ChatMessage, heading
from countersign.policy.assessment import Assessment
from countersign.text.suggestions import suggested
from countersign.text.untrusted import clip

log = structlog.get_logger()
_CODE = re.compile(r"\b[0-9a-f]{32}\b")
_NAME_LIMIT = 100
_DECIDED = Phrase("This request is no longer waiting for approval.")
_CHANGED = Phrase("The plan has changed. Review the new one.")


class _RejectedError(CountersignError):
    """The user cannot do this in chat. With ``elsewhere``, the answer shows another way."""

    def __init__(self, why: Phrase, elsewhere: Notification | None = None) -> None:
        self.why, self.elsewhere = why, elsewhere


class DecisionRelay:
    """The ``ClickHandler`` of all bots with one token. It keeps nothing between two calls."""

    def __init__(self, client: Client, bot: Bot, config: NotificationConfig, cluster: str) -> None:
        self._client, self._bot, self._config, self._cluster = client, bot, config, cluster
        self._word, self._service = bot.language.word, bot.config.service
        self._linking = asyncio.Lock()

    async def link(self, account: str, name: str, code: str) -> Card:
        async with self._linking:
            return await self._answer(self._link(account, clip(name, _NAME_LIMIT), code))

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
            if error.elsewhere is None or ticket is None:
                return Card.saying(self._word(NOT_RECORDED), self._word(error.why))
            chat = self._heading(error.elsewhere, NOT_RECORDED)
            language = self._bot.language
            return Card(with_other_way(chat, ticket.decision, error.why, error.elsewhere, language))
        except (ApiError, ClientError) as error:
            log.warning("the API server did not confirm a call", error=str(error))
            unknown = Phrase("The cluster did not confirm this. It is safe to try again.")
            return Card.saying(self._word(unknown), clip(str(error), 300))

    def _heading(self, message: Notification, headline: Phrase) -> ChatMessage:
        language = self._bot.language
        chat = heading(message, message.view_in(language), language, self._bot.form)
        return replace(chat, headline=self._word(headline), outcome="", result=())

    # --- Links --------------------------------------------------------------------------------

    async def _links(self) -> list[ChatLink]:
        links = await read_links(self._client)
        now = self._client.now()
        return [e for e in links if e.spec.service == self._service and not e.has_ended(now)]

    async def _link(self, account: str, name: str, text: str) -> Card:
        if (code := _CODE.search(text)) is None:
            how = Phrase("To link your account, send the code from: {command}")
            return Card.saying("Countersign", self._word(how.of(command=self._link_command)))
        links = await self._links()
        link = self._with_code(links, code[0], account)
        link = await claim_link(self._client, link, account, name)
        user, until = link.spec.user, self._bot.language.time(link.expires_at)
        log.info("chat account linked", user=user, link=link.metadata.name)
        linked = Phrase("Your account, with the ID {account}, is linked to {user} until {time}.")
        lines = [linked.of(account=account, user=user, time=until)]
        if any(e.spec.user == user and e.status.account not in (None, account) for e in links):
            other = Phrase(
                "Another account can also approve as {user}, until you confirm this one in your "
                "terminal. If you are not asked there, revoke all links and link again: {command}"
            )
            lines.append(other.of(user=user, command=suggested("unlink")))
        return Card.saying("Countersign", *map(self._word, lines))

    def _with_code(self, links: list[ChatLink], code: str, account: str) -> ChatLink:
        """The link that an account can claim with a code. Raises ``_RejectedError``."""
        matching = [link for link in links if link.spec.code_hash == hash_of(code, link.spec.user)]
        if len(matching) != 1:
            invalid = Phrase("This code is not valid, or has expired. Run: {command}")
            raise _RejectedError(invalid.of(command=self._link_command))
        [link] = matching
        if link.status.account not in (None, account):
            log.warning("a second chat account has sent a link's code", link=link.metadata.name)
            stolen = Phrase(
                "Another account has already used this code, and can approve in your name. Answer "
                "no in your terminal, or revoke your links: {command}"
            )
            raise _RejectedError(stolen.of(command=suggested("unlink")))
        for other in links:
            if other.status.account == account and other.spec.user != link.spec.user:
                taken = Phrase("This account is linked to another user by the ChatLink {name}.")
                raise _RejectedError(taken.of(name=other.metadata.name))
        return link

    @property
    def _link_command(self) -> str:
        return suggested(f"link {self._service}")

    async def _link_of(self, account: str) -> ChatLink:
        links = [each for each in await self._links() if each.status.account == account]
        if len({each.spec.user for each in links}) != 1:
            unlinked = Phrase("Your account is not linked, or its link has expired. Run: {command}")
            raise _RejectedError(unlinked.of(command=self._link_command))
        return max(links, key=lambda each: each.metadata.creation_timestamp)

    # --- Decisions ----------------------------------------------------------------------------

    async def _review(self, account: str, ticket: Ticket) -> Card:
        link, message = await self._link_of(account), await self._message(ticket)
        assessment = await self._check(message, link, ticket)
        user = clip(link.spec.user, _NAME_LIMIT)
        if assessment is None:
            chat = self._heading(message, Phrase("Confirm your denial"))
            question = self._word(Phrase("Deny this request as {user}?").of(user=user))
            lines = (requester_line(message, self._bot.language).text,)
            return Card(replace(chat, lines=lines, prompt=question), (ticket,))
        notes = consequences(assessment, link, self._bot.language)
        if (plan := whole_plan(message, self._bot, notes)) is None:
            raise _RejectedError(TOO_LONG, message)
        risk = self._bot.language.translate(f"risk {message.risk_level}")
        title = f"{self._word(Phrase('Confirm your approval'))} · {risk}"
        question = self._word(Phrase("Approve this plan as {user}?").of(user=user))
        chat = replace(plan, headline=title, prompt=question)
        return Card(chat, (ticket,), needs_comment=ChatLimits.of(assessment).needs_comment)

    async def _decide(self, account: str, ticket: Ticket, comment: str) -> Card:
        link, message = await self._link_of(account), await self._message(ticket)
        assessment = await self._check(message, link, ticket)
        if assessment is not None and ChatLimits.of(assessment).needs_comment and not comment:
            raise _RejectedError(NEEDS_COMMENT, message)
        request, digest = message.approval_request, str(message.plan)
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
        return Card(self._heading(message, done))

    async def _message(self, ticket: Ticket) -> Notification:
        """The pending request of a ticket, as it is now."""
        items = await self._client.requests(
            None, lambda item: item["metadata"]["uid"] == ticket.uid, phases=[Phase.PENDING]
        )
        if not items or (request := read_or_none(items[0])) is None:
            raise _RejectedError(_DECIDED)
        if (message := present(request, self._config, self._cluster, self._client.now())) is None:
            raise _RejectedError(_CHANGED)
        return message

    async def _check(
        self, message: Notification, link: ChatLink, ticket: Ticket
    ) -> Assessment | None:
        """Raise ``_RejectedError`` unless the linked user may make this decision in chat.

        Returns the request's assessment under its policies for an approval, and None for a denial.
        """
        request, user, connection = (
            message.approval_request,
            link.spec.user,
            self._client.connection,
        )
        if (plan := request.current_plan) is None or Ticket.of(ticket.decision, request) != ticket:
            raise _RejectedError(_CHANGED)
        if request.is_proposed_by(user):
            raise _RejectedError(Phrase("You proposed this request, so another user must decide."))
        groups = [*link.spec.groups, "system:authenticated"]
        # Before any answer that shows the request, because the user may be in another team's chat.
        if not await is_allowed(
            connection, request.permission("approve"), user=user, groups=groups
        ):
            raise _RejectedError(Phrase("You may not approve this risk in this namespace."))
        if request.is_authored_by(user) and ticket.decision != "Deny":
            raise _RejectedError(Phrase("You are the author, so another user must approve."))
        if not await is_allowed(connection, request.permission("relay")):
            raise _RejectedError(CLOSED, message)
        if any(entry.signer == user and not entry.chat_link for entry in request.spec.signatures):
            raise _RejectedError(
                Phrase("You already have an entry that is not from chat."), message
            )
        if ticket.decision == "Deny":
            return None
        assessment = await assessment_of(self._client, request, plan)
        if (obstacle := ChatLimits.of(assessment).obstacle(message, self._bot)) is not None:
            raise _RejectedError(obstacle, message)
        return assessment


def consequences(present: Assessment, link: ChatLink, language: Language) -> Iterator[str]:
    """Yield warnings about what the approval of a chat user would do, or fail to do.

    It may override a freeze, leave the request waiting, or not be among the required approvals.
    """
    user = link.spec.user
    others = tuple(entry for entry in present.request.spec.signatures if entry.signer != user)
    # A policy can require a comment, which the user has yet to enter.
    own = Signature(signer=user, groups=link.spec.groups, plan=present.plan.digest, comment="-")
    before, after = _with_entries(present, others), _with_entries(present, (*others, own))
    for delay in before.delays:
        note = Phrase("Once approved, it {wait}.")
        if delay not in after.delays:
            note = Phrase("Your approval overrides a freeze. Without it, the request {wait}.")
        if delay.reason != "NotBefore":  # The plan shows that.
            yield f"⚠️ {language.word(note.of(wait=language.translate(delay.message)))}"
    if before.quorum.missing and after.quorum.missing == before.quorum.missing:
        useless = Phrase("Your approval is not one of those that the request still needs.")
        yield f"⚠️ {language.word(useless)}"


def _with_entries(present: Assessment, entries: tuple[Signature, ...]) -> Assessment:
    """Return the assessment that a request would have with ``entries`` as its signatures.

    Only the operator can check entries from chat, so they are assumed to count.
    """
    request = present.request
    request = request.model_copy(
        update={"spec": request.spec.model_copy(update={"signatures": entries})}
    )
    context = replace(present.context, relayed=dict.fromkeys(entry.signer for entry in entries))
    return replace(present, request=request, context=context)
