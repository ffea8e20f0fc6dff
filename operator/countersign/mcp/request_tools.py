"""The tools with which agents propose actions and follow them."""

import re
import time
from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC, datetime
from itertools import count
from typing import Annotated, Any, Literal

from mcp.server.mcpserver import Context
from mcp_types import InputRequiredResult
from pydantic import Field, field_validator

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import Link
from countersign.api.phase import ENDED, OPEN
from countersign.api.tasks import REVERT_CHECK
from countersign.client import playbooks, policies, proposals, steps, waiting
from countersign.client.api import Client
from countersign.client.errors import ClientError, WaitTimeoutError
from countersign.client.goal import Goal
from countersign.client.playbooks import Repair
from countersign.client.proposing import contexts, left_out
from countersign.client.records.text_search import mentions
from countersign.client.targets import job_logs, origins
from countersign.client.transport.decoding import is_listed_command, read, read_or_none
from countersign.cluster.interface import JsonObject
from countersign.mcp import answers
from countersign.mcp.page import Page, as_answer, as_request
from countersign.mcp.request_schemas import Explained, ListedRequest, RequestAnswer
from countersign.mcp.server import LIMIT, ClientOf, Namespace, Text, Tools
from countersign.text.untrusted import one_line

_MOMENT = 15.0
"""How many seconds to wait for what the operator does immediately."""
Name = Annotated[str, Field(description="Name of the request, such as shop/restart-web-x7k2q.")]
Reason = Annotated[
    str, Field(description="The reason, for approvers: what you observed and what you expect.")
]

Where = Annotated[
    str,
    Field(description="The namespace of the objects to change. Defaults to your namespace."),
]
Rollback = Annotated[
    bool | None,
    Field(description="Whether a failure rolls the change back. By default, if that is safe."),
]
Observation = Annotated[
    int | None,
    Field(
        ge=0,
        le=3600,
        description="How long to watch for crash loops and lost availability after the last step. "
        "Defaults to 120.",
    ),
]
VerifyTimeout = Annotated[
    int | None,
    Field(
        ge=1,
        le=86_400,
        description="How long each step may take without progress, for example for slow pods. "
        "Defaults to 300.",
    ),
]
Hold = Annotated[
    int | None,
    Field(
        ge=1,
        le=10_080,
        description="If Argo CD or Flux would revert the change: for how many minutes at most to "
        "keep it while you update Git.",
    ),
]
Brief = Annotated[bool, Field(description="Omit what the answer would repeat. Recommended.")]
WithoutPlan = Annotated[
    bool, Field(description="Return only what has happened, without the plan. Recommended.")
]


def _safeguards(observe_seconds: int | None, *, rollback: bool | None) -> JsonObject:
    """Return the spec's fields for the rollback and the observation."""
    period = None if observe_seconds is None else f"{observe_seconds}s"
    return {"rollbackOnFailure": rollback, "observeFor": period}


def _common_fields(
    reason: str, links: Sequence[Link], verify_seconds: int | None, hold_minutes: int | None
) -> JsonObject:
    """Return the spec's fields for the arguments that actions and playbooks have in common."""
    return {
        "description": one_line(reason),
        "links": [each.to_json() for each in links] or None,
        "hold": hold_minutes and f"{hold_minutes}m",
        "verify": None if verify_seconds is None else {"timeout": f"{verify_seconds}s"},
    }


async def _after(
    client: Client,
    request: ApprovalRequest,
    goal: Goal,
    seconds: float,
    report: Callable[[ApprovalRequest], Awaitable[None]] | None = None,
    *,
    until_trouble: bool = False,
) -> ApprovalRequest:
    """Wait until a request has reached the goal or time is up, and return it in either case."""
    try:
        return await waiting.wait(
            client, request, goal, seconds, report, until_trouble=until_trouble
        )
    except WaitTimeoutError:
        return await client.request(request.key)


class LabeledLink(Link):
    """A page that helps to judge the request."""

    name: str = Field(
        description="Letters, digits, hyphens and spaces, for example Grafana memory.",
        max_length=63,
    )

    @field_validator("name")
    @classmethod
    def _with_hyphens(cls, name: str) -> str:
        """Replace spaces, because a stored name is one word."""
        stored = "-".join(name.split())
        if not re.fullmatch("[A-Za-z0-9-]+", stored):
            raise ValueError("use only ASCII letters, digits, hyphens and spaces")
        return stored


Links = Annotated[
    tuple[LabeledLink, ...],
    Field(description="Links for approvers. list_operations shows the required ones."),
]


class RequestTools(Tools):
    """The tools that propose and follow requests. Their docstrings are shown to agents."""

    def __init__(self, client_of: ClientOf, page: Page) -> None:
        super().__init__(client_of)
        self._page = page

    # --- Proposing --------------------------------------------------------------------------------

    async def propose_action(  # noqa: PLR0913 - the parameters are the tool's schema
        self,
        context: Context,
        action: Annotated[
            str | dict[str, Any] | list[str | dict[str, Any]],
            Field(
                description="A kubectl command, such as kubectl rollout restart deployment/web -n "
                'shop; or an operation, such as {"type": "Scale", "target": {"kind": "Deployment", '
                '"name": "web"}, "scale": {"replicas": 5}}. For up to 10 steps, send a list, or '
                "commands that are separated by && or line breaks. kubectl wait, rollout status "
                "and get KIND NAME are checks that stop it. A test is kubectl run NAME "
                "--rm -i --restart=Never --image=IMAGE -- COMMAND. Send a manifest as "
                "kubectl apply -f - <<'EOF'."
            ),
        ],
        reason: Reason,
        links: Links = (),
        incident: Annotated[str, Field(description="Name of the incident it repairs.")] = "",
        confidence: Annotated[
            float | None, Field(ge=0, le=1, description="Your confidence that it will help.")
        ] = None,
        namespace: Where = "",
        *,
        rollback_on_failure: Rollback = None,
        observe_seconds: Observation = None,
        verify_timeout_seconds: VerifyTimeout = None,
        hold_minutes: Hold = None,
        not_passwords: Annotated[
            tuple[str, ...], Field(description="Names that were wrongly rejected as passwords.")
        ] = (),
        dry_run: Annotated[
            bool, Field(description="Only return the plan. No approver is asked, and nothing runs.")
        ] = False,
        brief: Brief = False,
    ) -> RequestAnswer:
        """Propose a change to the cluster. Approvers review its plan and approve or deny it.

        Use this instead of changing the cluster yourself. Nothing changes before approval. If the
        action is rejected, no request is created, and the error explains what to send instead. If
        you already have an open request for the same action, that request is returned.

        Propose all steps of a repair together: they share one approval and run in order, and a
        failure stops the rest.

        A kubectl exec of a command in list_operations runs immediately, and returns its output.
        """
        spec = _common_fields(reason, links, verify_timeout_seconds, hold_minutes)
        spec |= {"incident": incident.lower(), "confidence": confidence}
        spec |= {"notPasswords": list(not_passwords) or None, "dryRun": dry_run or None}
        async with self.client(context) as client:
            spec |= _safeguards(observe_seconds, rollback=rollback_on_failure)
            proposed = steps.read_steps(action if isinstance(action, list) else [action])
            there = client.within(namespace)
            contexts.check_contexts(proposed.outline.commands, there)
            body = steps.steps_body(proposed, spec, namespace=there.chosen_namespace)
            proposal = await proposals.propose_once(there, body)
            answer = await self._planned(there, proposal, brief=brief)
            warning = await playbooks.missing_incident(there, proposal.item, "incident")
        notes = (f"{note}." for note in left_out.notes_of(proposed.outline))
        note = " ".join(filter(None, (answer.note, warning, *notes)))
        return answer.model_copy(update={"note": note})

    async def propose_playbook(  # noqa: PLR0913 - the parameters are the tool's schema
        self,
        context: Context,
        playbook: Annotated[str, Field(description="Name of the playbook.")],
        incident: Annotated[str, Field(description="Name of the incident.")],
        reason: Reason,
        step: Annotated[
            int | None, Field(ge=1, description="Propose only this step. Default: all.")
        ] = None,
        namespace: Where = "",
        *,
        links: Links = (),
        rollback_on_failure: Rollback = None,
        observe_seconds: Observation = None,
        verify_timeout_seconds: VerifyTimeout = None,
        hold_minutes: Hold = None,
        brief: Brief = False,
    ) -> RequestAnswer:
        """Propose a playbook, a repair that has worked before, for an incident.

        Prefer it to propose_action if list_playbooks has one for the incident.
        """
        repair = Repair(playbook, incident.lower(), step)
        async with self.client(context) as client:
            there = client.within(namespace)
            spec = _safeguards(observe_seconds, rollback=rollback_on_failure)
            spec |= _common_fields(reason, links, verify_timeout_seconds, hold_minutes)
            body = await playbooks.repair_body(there, repair, spec)
            proposal = await proposals.propose_once(there, body)
            return await self._planned(there, proposal, brief=brief)

    async def undo_request(
        self,
        context: Context,
        name: Name,
        reason: Reason,
        *,
        links: Links = (),
        brief: Brief = False,
    ) -> RequestAnswer:
        """Propose to undo what a finished request has changed. Returns the new request.

        It needs approval like any other. Restarts, commands and deletions cannot be undone.
        Without links, it gets those of the request.
        """
        async with self.client(context) as client:
            request = await client.request(name)
            there = client.within(request.metadata.namespace)
            first, *others = await proposals.undo_once(
                there, request, one_line(reason), links=[link.to_json() for link in links]
            )
            answer = await self._planned(there, first, brief=brief)
        if not others:
            return answer
        names = ", ".join(read(each.item).key for each in others)
        note = f"{answer.note} The undo continues in these requests, in this order: {names}."
        return answer.model_copy(update={"note": note.strip()})

    async def _planned(
        self, client: Client, proposal: proposals.Proposal, *, brief: bool
    ) -> RequestAnswer:
        """Describe a request after waiting a moment for its plan, or for a listed command."""
        request = await _after(client, read(proposal.item), Goal.PLANNED, _MOMENT)
        if request.is_listed_command:
            request = await _after(client, request, Goal.END, 2 * _MOMENT)
        answer = await self._details(client, request, brief=brief)
        note = " ".join(filter(None, (answers.repeated(proposal), answer.note)))
        return answer.model_copy(update={"note": note})

    async def _details(
        self, client: Client, request: ApprovalRequest, *, brief: bool = False
    ) -> RequestAnswer:
        answer = answers.details(request, self._page.of(request), brief=brief)
        answer = answers.with_logs(answer, await job_logs.read(client, request))
        found = await origins.read(client, request)
        return answer.model_copy(update={"in_git": answers.in_git(request, found)})

    async def _outcome(
        self, client: Client, request: ApprovalRequest, *, brief: bool
    ) -> RequestAnswer:
        if brief:
            answer = answers.progress(request, self._page.of(request))
            return answers.with_logs(answer, await job_logs.read(client, request))
        return await self._details(client, request)

    async def cancel_request(
        self,
        context: Context,
        name: Name,
        *,
        roll_back: Annotated[
            bool, Field(description="Roll the changes back now, even without harm.")
        ] = False,
        brief: WithoutPlan = False,
    ) -> RequestAnswer:
        """Cancel a request that you have proposed, or stop its execution.

        If its plan has a rollback, the changes so far are still observed, and rolled back on harm,
        or immediately if a policy requires the rollback.
        """
        async with self.client(context) as client:
            request, me = await client.request(name), await client.who()
            if not request.is_proposed_by(me.name):
                raise ClientError(f"{request.key} was proposed by {request.spec.requested_by}.")
            request = read(await proposals.cancel(client, name, roll_back=roll_back))
            request = await _after(client, request, Goal.END, _MOMENT)
            return await self._outcome(client, request, brief=brief)

    # --- Following --------------------------------------------------------------------------------

    async def wait_for_request(
        self,
        context: Context,
        name: Name,
        seconds: Annotated[int, Field(ge=1, le=600, description="The longest time to wait.")] = 50,
        *,
        until: Annotated[
            Literal["finished", "helped", "trouble"],
            Field(
                description="With helped, also wait for the check whether the change helped. With "
                "trouble, also return at the first sign that the change may fail, which the field "
                "trouble then describes."
            ),
        ] = "finished",
        brief: WithoutPlan = False,
    ) -> RequestAnswer | InputRequiredResult:
        """Wait until a request has finished, or until the timeout.

        If finished is false in the result, call this tool again: approval can take hours. You can
        do other work in the meantime.
        """
        steps, deadline = count(1), time.monotonic() + seconds

        async def report(request: ApprovalRequest) -> None:
            await context.report_progress(next(steps), message=request.status.message)

        async with self.client(context) as client:
            request = await client.request(name)
            offer = self._page.offer(context, request)
            if (answer := as_answer(context, offer)) is not None:
                return answer
            async with as_request(context, offer):
                request = await _after(
                    client, request, Goal.END, seconds, report, until_trouble=until == "trouble"
                )
            if until == "helped" and request.awaits_check:
                left = deadline - time.monotonic()
                await waiting.followed_up(client, request, REVERT_CHECK, left)
                request = await client.request(request.key)
            return await self._outcome(client, request, brief=brief)

    async def show_request(
        self, context: Context, name: Name, *, brief: Brief = False
    ) -> RequestAnswer:
        """Show a request: its plan, what it is waiting for, and its outcome."""
        async with self.client(context) as client:
            return await self._details(client, await client.request(name), brief=brief)

    async def explain_request(self, context: Context, name: Name) -> Explained:
        """Explain why a request is not approved yet: what is missing, and who can approve it."""
        async with self.client(context) as client:
            request, now = await client.request(name), datetime.now(UTC)
            trust = (await playbooks.read_links(client, request)).trust(request, now)
            found = await policies.explain_request(client, request, now, trust)
        message = answers.failure_message(request) or found.explanation.message
        return Explained(**dict(found.explanation) | {"message": message}, unseen=found.unseen)

    async def list_requests(
        self,
        context: Context,
        *,
        finished: Annotated[
            bool, Field(description="List finished requests instead of open ones.")
        ] = False,
        namespace: Namespace = "",
        text: Text = "",
    ) -> list[ListedRequest]:
        """List requests, including those of other users, newest first.

        Check this list before you propose a change, to avoid duplicates. Commands that a policy
        lists are included only if you search for a text.
        """

        def matches(item: JsonObject) -> bool:
            request = read_or_none(item) if text or not is_listed_command(item) else None
            return request is not None and mentions(request, text)

        async with self.client(context) as client:
            where = namespace or client.namespace
            items = await client.requests(
                where, phases=ENDED if finished else OPEN, newest=LIMIT + 1, matches=matches
            )
        rows = [answers.summary(read(item)) for item in reversed(items[-LIMIT:])]
        if len(items) > LIMIT:
            more = f"Only the newest {LIMIT} are listed, and there are more. Search with text."
            rows[-1] = rows[-1].model_copy(update={"omitted": more})
        return rows
