"""Waits for requests."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable
from contextlib import aclosing, suppress
from dataclasses import dataclass
from datetime import timedelta
from http import HTTPStatus

from countersign.api.approval_request import ApprovalRequest
from countersign.api.conditions import Condition, ConditionType
from countersign.api.outcome import ChangeState, Health
from countersign.api.phase import Phase
from countersign.api.readiness import Readiness, readiness_of
from countersign.api.tasks import pending
from countersign.client.api import Client, command_on
from countersign.client.errors import NotFoundError, WaitTimeoutError
from countersign.client.goal import Goal
from countersign.client.transport.decoding import read
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError, ForbiddenError, is_transient
from countersign.schema.resources import DECIDING
from countersign.text.suggestions import suggested
lazy from countersign.evidence.results.outcome import outcome_of
lazy from countersign.view.offers import CALL_OFF, KEEP, ROLL_BACK, STOP, offers

PATIENCE = timedelta(seconds=30)
"""How long an operator may take to look at a request or at a new signature."""
NO_STATUS = "The operator has not processed it yet."
"""How the message for a request without a status starts."""
_NOT_COUNTED = "The operator has not counted the latest approvals yet."
_RECONNECT_SECONDS = 1.0
_OUTAGE_SECONDS, _RETRY_SECONDS = 60.0, 3.0
_TASK_SECONDS = 5.0


async def wait(
    client: Client,
    request: ApprovalRequest,
    goal: Goal,
    seconds: float | None,
    show: Callable[[ApprovalRequest], Awaitable[None]] | None = None,
    *,
    until_trouble: bool = False,
    until: Callable[[ApprovalRequest], bool] = lambda _: False,
    is_patient: bool = False,
) -> ApprovalRequest:
    """Wait until a request has reached the goal, has ended, or meets ``until``, and return it.

    With ``until_trouble``, it also returns as soon as the request has a ``trouble``.
    Calls ``show`` with each earlier version. Raises ``WaitTimeoutError``; None means no timeout.
    ``is_patient`` is as for ``versions``.
    """
    latest, all_versions = request, versions(client, request, is_patient=is_patient)
    try:
        async with asyncio.timeout(seconds), aclosing(all_versions):
            async for latest in all_versions:
                if latest.phase.terminal or has_reached(latest, goal) or until(latest):
                    break
                if until_trouble and latest.trouble is not None:
                    break
                if show is not None:
                    await show(latest)
    except TimeoutError:
        raise WaitTimeoutError(
            f"{request.key} is still {latest.phase}: {state_of(latest)} "
            f"{how_to_go_on(latest, goal)}"
        ) from None
    return latest


def how_to_go_on(request: ApprovalRequest, goal: Goal) -> str:
    """Return the sentences that end each error which ends a wait, but not its request."""
    command = command_on(request, "wait", f"--for {goal}")
    return f"The request continues. To keep waiting: {command}.{how_to_stop(request)}"


async def patiently[T](call: Callable[[], Awaitable[T]]) -> T:
    """Repeat a call for up to a minute while the login fails or the API server is unavailable."""
    outage = _Outage()
    while True:
        try:
            return await call()
        except ApiError as error:
            if not (is_transient(error) or error.code == HTTPStatus.UNAUTHORIZED):
                raise
            await outage.sit_out(error)


@dataclass
class _Outage:
    """A series of failed calls."""

    ends: float | None = None

    async def sit_out(self, error: ApiError) -> None:
        """Pause before the next call, or raise the error if the series has lasted too long."""
        now = asyncio.get_running_loop().time()
        self.ends = self.ends or now + _OUTAGE_SECONDS
        if now >= self.ends:
            raise error
        await asyncio.sleep(_RETRY_SECONDS)


async def reaction(client: Client, signed: ApprovalRequest) -> ApprovalRequest:
    """Wait until the operator has counted a new signature, and return the request then.

    If that was the last one, wait until the execution has begun: only then does the operator
    find out that the target has changed. Returns after ``PATIENCE`` in any case.
    """

    def has_reacted(latest: ApprovalRequest) -> bool:
        plan = latest.current_plan
        is_planned = latest.phase is Phase.PENDING and plan is not None
        has_advanced = latest.phase not in (Phase.PENDING, Phase.APPROVED)
        waits = latest.status.next_attempt_at or (plan and plan.steps[0].waits_before)
        return bool(counted(latest, signed) and (is_planned or has_advanced or waits))

    return await wait_until(client, signed, has_reacted, PATIENCE.total_seconds())


async def followed_up(
    client: Client, request: ApprovalRequest, task: str, seconds: float = _TASK_SECONDS
) -> None:
    """Wait some seconds for a follow-up task that is pending."""
    await wait_until(client, request, lambda new: task not in pending(new.status.tasks), seconds)


async def wait_until(
    client: Client,
    request: ApprovalRequest,
    is_done: Callable[[ApprovalRequest], bool],
    seconds: float,
) -> ApprovalRequest:
    """Wait for a version that ``is_done``. After a timeout or ``ApiError``, return the latest."""
    latest = request
    with suppress(TimeoutError, ApiError):
        async with asyncio.timeout(seconds), aclosing(versions(client, request)) as all_versions:
            async for latest in all_versions:
                if is_done(latest):
                    break
    return latest


def counted(request: ApprovalRequest, signed: ApprovalRequest) -> Condition | None:
    """Return the condition Approved once it counts the signatures of the earlier ``signed``."""
    approved = request.status.condition(ConditionType.APPROVED)
    if approved is None or (approved.observed_generation or 0) < signed.metadata.generation:
        return None
    return approved


def is_unseen(request: ApprovalRequest) -> bool:
    """Whether no operator has looked at a request, or at its latest signatures."""
    if request.status.phase is None:
        return True
    if request.phase is not Phase.PENDING or request.current_plan is None:
        return False
    approved = request.status.condition(ConditionType.APPROVED)
    return approved is not None and counted(request, request) is None


def message_of(request: ApprovalRequest) -> str:
    """Return the status message, or a note that the operator has not caught up with a request."""
    if not request.status.message:
        return _with_advice(NO_STATUS)
    return _with_advice(_NOT_COUNTED) if is_unseen(request) else request.status.message


def state_of(request: ApprovalRequest) -> str:
    """Like ``message_of``, without the summary of the plan with which a pending request starts."""
    approved = request.status.condition(ConditionType.APPROVED)
    is_waiting = request.phase is Phase.PENDING and request.current_plan and not is_unseen(request)
    return approved.message if is_waiting and approved else message_of(request)


def _with_advice(delay: str) -> str:
    return f"{delay} If this persists, run: {suggested('status', for_anyone=True)}."


def has_reached(request: ApprovalRequest, goal: Goal) -> bool:
    done = request.phase is Phase.SUCCEEDED
    match goal:
        case Goal.PLANNED:
            approved = request.status.condition(ConditionType.APPROVED)
            is_decided = approved is None or approved.reason != DECIDING
            return _is_true(request, ConditionType.PLANNED) and is_decided
        case Goal.APPROVED:
            return done or _is_true(request, ConditionType.APPROVED)
        case Goal.EXECUTED:
            return done or _is_true(request, ConditionType.EXECUTED)
        case Goal.END:
            return done and readiness_of(request.phase, outcome_of(request)) is Readiness.ENDED_WELL
        case Goal.HEALTHY:
            outcome = outcome_of(request)
            is_in_place = outcome.change in (ChangeState.APPLIED, ChangeState.NONE)
            return done and is_in_place and outcome.health in (Health.HEALTHY, None)


async def versions(
    client: Client, request: ApprovalRequest, *, is_patient: bool = False
) -> AsyncGenerator[ApprovalRequest]:
    """Yield the request and each later version. Reconnects if the connection is lost.

    If it ``is_patient``, it also tries for a minute while the login fails, or while a restarting
    API server forbids everything. A user who may not watch at all gets the error immediately.
    """
    yield request
    outage, is_first = _Outage(), True
    while True:
        try:
            metadata = request.metadata
            async with client.watch(
                metadata.namespace, metadata.resource_version, metadata.name
            ) as events:
                outage, is_first = _Outage(), False
                async with aclosing(_watched(request, events)) as watched:
                    async for request in watched:  # noqa: PLR1704 - it is the latest version
                        yield request
            latest = await client.request(request.key)
        except ApiError as error:
            is_restarting = isinstance(error, ForbiddenError) and not is_first
            is_first = False
            if is_transient(error):
                await asyncio.sleep(_RECONNECT_SECONDS)
            elif is_patient and (is_restarting or error.code == HTTPStatus.UNAUTHORIZED):
                await outage.sit_out(error)
            else:
                raise
            continue
        if latest.metadata.uid != request.metadata.uid:
            raise _deleted(request)
        request = latest
        yield request


async def _watched(
    request: ApprovalRequest, events: AsyncIterator[JsonObject]
) -> AsyncGenerator[ApprovalRequest]:
    """Yield the versions of a request that one watch reports."""
    async for event in events:
        match event.get("type"):
            case "ADDED" | "MODIFIED":
                yield read(event["object"])
            case "DELETED":
                raise _deleted(request)
            case "BOOKMARK":
                pass
            case _:  # For example because the version is too old to watch from.
                return


async def changes(
    client: Client, namespace: str | None, version: str
) -> AsyncGenerator[JsonObject]:
    """Yield each request that changes after a version of the list. Reconnects if necessary.

    Ends if the version is too old: then the requests have to be listed again.
    """
    while True:
        try:
            async with client.watch(namespace, version) as events:
                async for event in events:
                    if event.get("type") == "ERROR":
                        return
                    version = event["object"]["metadata"]["resourceVersion"]
                    if event.get("type") in ("ADDED", "MODIFIED"):
                        yield event["object"]
        except ApiError as error:
            if error.code == HTTPStatus.GONE:
                return
            if not is_transient(error):
                raise
        await asyncio.sleep(_RECONNECT_SECONDS)


def how_to_stop(request: ApprovalRequest) -> str:
    """A sentence with the safest command that stops an execution; empty if there is none."""
    ways = [offer for offer in offers(request) if offer in (STOP, KEEP, ROLL_BACK, CALL_OFF)]
    if not ways:
        return ""
    return f" {ways[-1].purpose.text}: {ways[-1].command_for(request)}."


def _deleted(request: ApprovalRequest) -> NotFoundError:
    return NotFoundError(f"{request.key} was deleted.")


def _is_true(request: ApprovalRequest, kind: ConditionType) -> bool:
    found = request.status.condition(kind)
    return found is not None and found.status == "True"
