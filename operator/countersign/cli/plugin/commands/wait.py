"""The command ``wait``, which ``propose --wait`` uses as well."""

import asyncio
import sys
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Annotated

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.options import (
    ClusterOptions,
    Name,
    OutputOptions,
    TimeoutOptions,
    command,
)
from countersign.cli.plugin.output.lines import phase, sentences
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, UnsuccessfulError, from_api_error
from countersign.client.goal import Goal
from countersign.client.transport.decoding import read
from countersign.client.transport.gather import send
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.loading import load
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.api.outcome import ChangeState, Health
lazy from countersign.api.tasks import PLAYBOOK
lazy from countersign.cli.plugin.output.details import draft_line, output_lines
lazy from countersign.cli.plugin.output.headline import offer_lines
lazy from countersign.cli.plugin.output.progress import ProgressLog
lazy from countersign.cli.plugin.output.result import detail_lines, result_lines
lazy from countersign.client import playbooks, waiting
lazy from countersign.client.api import Client, command_on
lazy from countersign.client.approvers import permissions_on
lazy from countersign.client.targets import old_values
lazy from countersign.evidence.results.outcome import outcome_of
lazy from countersign.view.offers import ANYONE
lazy from countersign.view.result.build import result_of
lazy from countersign.view.summary import summary_of

_LAST_READ_SECONDS = 5.0
_OPERATOR_SECONDS = 10.0
"""How long the operator may ignore a request before the wait warns of that."""


@dataclass(frozen=True)
class WaitOptions(TimeoutOptions):
    """Options of ``wait``."""

    goal: Annotated[Goal, typer.Option("--for", help="The stage to wait for.")] = Goal.END
    fail_fast: Annotated[
        bool,
        typer.Option(
            "--fail-fast", help="Exit with status 1 at the first sign of trouble in the new pods."
        ),
    ] = False


@command
async def wait(
    name: Name, until: WaitOptions, where: ClusterOptions, output: OutputOptions
) -> None:
    """Wait for a request to reach a stage.

    \b
      planned    the request has a plan
      approved   the request is approved
      executed   the change has been made
      end        it has ended well, as its condition Ready says (the default)
      healthy    it has succeeded, its change is in place, and it works

    The results of steps, and the health during the observation, are written to standard error as
    they come in. The operator continues if you stop waiting.

    Exits with status 1 if the request ends without reaching the stage, and with 3 on timeout. A
    request has ended well if it has succeeded, unless it is a repair whose health is still Failing.

    --for healthy is stricter. It exits with 0 only if the request has succeeded, its change is
    Applied or None, and its health is Healthy, or there is nothing to measure.
    """
    screen, seconds = Screen(), until.seconds
    async with where.connect() as client:
        response = await send(client.get(name))
        load(ProgressLog)
        request = await wait_for(
            client, await response, until.goal, seconds, screen, output, fail_fast=until.fail_fast
        )
        if output.for_programs:
            return
        print_result(screen, request)
        await _show_draft(client, request, screen)


def print_result(screen: Screen, request: ApprovalRequest) -> None:
    """Print the result of a request, or its state if it has not started."""
    if (result := result_of(request)) is None:
        message = f" {request.status.message}" if request.status.message else ""
        screen.print((request.key, "bold"), " is ", phase(request), f".{message}")
    else:
        screen.print_lines(result_lines(result, datetime.now(UTC)))
        screen.print((request.key, "bold"), " is ", phase(request), ".")


async def _show_draft(client: Client, request: ApprovalRequest, screen: Screen) -> None:
    """Report whether the repair has become a playbook that waits for approval."""
    if PLAYBOOK not in request.status.tasks:
        return
    await waiting.followed_up(client, request, PLAYBOOK)
    latest = await client.request(request.key)
    if draft := (await playbooks.read_links(client, latest)).draft:
        screen.print_lines([draft_line(draft)])


async def write_latest(
    client: Client, item: JsonObject, screen: Screen, output: OutputOptions
) -> None:
    """Write the latest version of a request, or ``item`` if that cannot be read now."""
    with suppress(ApiError, ClientError, TimeoutError):
        async with asyncio.timeout(_LAST_READ_SECONDS):
            item = await client.get(read(item).key)
    formats.write(screen, output.output, [item])


async def wait_for(
    client: Client,
    item: JsonObject,
    goal: Goal,
    seconds: float | None,
    screen: Screen,
    output: OutputOptions,
    *,
    fail_fast: bool = False,
    shown_plans: set[str] | None = None,
) -> ApprovalRequest:
    """Wait, and write the request if programs read the output, however the wait ends.

    With ``shown_plans``, each plan that waits for approvers is written to standard error, and its
    digest is added to them.
    Raises ``UnsuccessfulError`` if the request ends without reaching the goal.
    """
    request = read(item)
    log = ProgressLog(screen, request, goal, shown_plans)

    async def report(version: ApprovalRequest) -> None:
        old = None
        if log.has_plan_to_show(version):
            old = await old_values.read_for_requester(client, version, is_private=screen.is_private)
        log.update(version, old)

    try:
        with screen.waiting() as show:
            show(log.status)
            request = await _wait(
                client, request, goal, seconds, screen, report=report, until_trouble=fail_fast
            )
        if request.phase.terminal:
            log.update(request)
    finally:
        if output.for_programs:
            await write_latest(client, item, screen, output)
    if not waiting.has_reached(request, goal):
        raise UnsuccessfulError(await _report_failure(client, request))
    if request.phase == "Succeeded" and outcome_of(request).health == Health.FAILING:
        screen.info(
            ("warning: ", "bold yellow"),
            f"{request.key} has succeeded, but its health is Failing. To exit with an error in "
            "this case, use --for healthy.",
        )
    return request


async def wait_while(
    client: Client,
    request: ApprovalRequest,
    is_so: Callable[[ApprovalRequest], bool],
    seconds: float | None,
    screen: Screen,
) -> None:
    """Wait while something is true of a request, without reporting its progress or its result."""
    await _wait(client, request, Goal.END, seconds, screen, until=lambda latest: not is_so(latest))


async def _wait(
    client: Client,
    request: ApprovalRequest,
    goal: Goal,
    seconds: float | None,
    screen: Screen,
    *,
    until: Callable[[ApprovalRequest], bool] = lambda _: False,
    until_trouble: bool = False,
    report: Callable[[ApprovalRequest], Awaitable[None]] | None = None,
) -> ApprovalRequest:
    """Wait, say so if no operator answers, and name the request in whatever ends the wait early."""
    latest = request
    alarm: asyncio.TimerHandle | None = None

    async def note(version: ApprovalRequest) -> None:
        nonlocal latest, alarm
        latest = version
        if report is not None:
            await report(version)
        if alarm is not None:
            alarm.cancel()
        if waiting.is_unseen(version):
            text = f"{version.key}: {waiting.message_of(version)}"
            alarm = asyncio.get_running_loop().call_later(_OPERATOR_SECONDS, screen.warning, text)

    try:
        return await waiting.wait(
            client,
            request,
            goal,
            seconds,
            note,
            until=until,
            until_trouble=until_trouble,
            is_patient=True,
        )
    except ApiError as error:
        explained = from_api_error(error, client.connection.server)
        stopped = f"Stopped waiting for {request.key}. {waiting.how_to_go_on(latest, goal)}"
        raise type(explained)(f"{explained} {stopped}") from error
    except asyncio.CancelledError:
        screen.info(f"Stopped waiting for {request.key}. {waiting.how_to_go_on(latest, goal)}")
        raise
    finally:
        if alarm is not None:
            alarm.cancel()


async def _report_failure(client: Client, request: ApprovalRequest) -> str:
    """Print the result of an unsuccessful request and what to do, and return the error."""
    may, result = ANYONE, result_of(request)
    with suppress(ApiError):  # The exit status must report the request's failure.
        may = await permissions_on(client, request)
    lines = [
        *(result_lines(result, datetime.now(UTC)) if result else ()),
        *offer_lines(request, may),
    ]
    if result is not None and _has_failed_in_a_job(request):  # Only the details say why.
        lines += detail_lines(result)
    elif result is not None and result.details:
        show = command_on(request, "show")
        lines.append(sentences("For details: ", (show, "cyan")))
    lines += output_lines(request)
    Screen(sys.stderr).print_lines(lines)
    state = (
        f"is {summary_of(request).short_state}"
        if request.phase.terminal
        else f"is still {request.phase}"
    )
    if request.phase == "Failed" and request.status.plan is None:
        state = "could not be planned"
    elif request.phase == "Failed" and result is None and request.current_plan is None:
        state = "could not be planned again, so nothing was changed"
    elif request.phase == "Succeeded":
        state = f"has succeeded, but {_why_not_healthy(request)}"
    reason = request.status.message or "no reason was reported."
    return f"{request.key} {state}." if result else f"{request.key} {state}: {reason}"


def _has_failed_in_a_job(request: ApprovalRequest) -> bool:
    return any(step.planned.creates_job and step.errors for step in request.steps)


def _why_not_healthy(request: ApprovalRequest) -> str:
    outcome = outcome_of(request)
    is_in_place = outcome.change in (ChangeState.APPLIED, ChangeState.NONE)
    if is_in_place or outcome.health == Health.FAILING:
        return f"its health is {outcome.health}"
    return f"its change is {outcome.change}"
