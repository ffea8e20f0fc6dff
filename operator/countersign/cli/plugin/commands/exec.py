"""The command ``exec``."""

import asyncio
import os
import stat
import sys
from contextlib import aclosing, suppress
from dataclasses import dataclass
from typing import Annotated

import typer

from countersign.cli.pflag import AFTER_DASHES
from countersign.cli.plugin.inputs.request_options import NotPasswords, RequestFields
from countersign.cli.plugin.options import ClusterOptions, TimeoutOptions, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, UnsuccessfulError, WaitTimeoutError
from countersign.client.transport.decoding import read
from countersign.cluster.interface import OUTPUT_LIMIT
from countersign.errors import ApiError
from countersign.text.quoting import command_text
from countersign.text.suggestions import suggested
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.api.conditions import Condition, ConditionType
lazy from countersign.client import api, proposals, steps, waiting
lazy from countersign.client.api import Client, command_on
lazy from countersign.schema.resources import DECIDING

_UNCHANGED = "Users with the role countersign-shell get exact output from kubectl exec or cp."


@dataclass(frozen=True)
class ExecOptions:
    """The arguments of kubectl exec, and those for a command that needs approval."""

    target: Annotated[
        str, typer.Argument(metavar="POD", help="A pod, or a workload such as deploy/web.")
    ] = ""
    words: Annotated[
        list[str] | None,
        typer.Argument(metavar="-- COMMAND", help="The command and its arguments."),
    ] = None
    container: Annotated[
        str | None,
        typer.Option(
            "--container",
            "-c",
            metavar="NAME",
            help="The container. Defaults to the pod's default container.",
        ),
    ] = None
    stdin: Annotated[
        bool, typer.Option("--stdin", "-i", help="Ignored. Piped input is rejected.")
    ] = False
    tty: Annotated[bool, typer.Option("--tty", "-t", help="Ignored.")] = False
    description: Annotated[
        str | None,
        typer.Option("--description", "-d", metavar="TEXT", help="The reason, shown to approvers."),
    ] = None
    link: Annotated[
        list[str] | None,
        typer.Option(metavar="NAME=URL", help="A link for approvers. May be repeated."),
    ] = None
    timeout: Annotated[
        str,
        typer.Option(
            metavar="DURATION", help="How long to wait, including the approval. 0s means no limit."
        ),
    ] = "0s"
    verify_timeout: Annotated[
        str | None,
        typer.Option(
            metavar="DURATION",
            help="How long the operator waits for the command to end. Defaults to 5m.",
        ),
    ] = None
    not_password: NotPasswords = None

    def action(self, after_dashes: list[str]) -> str:
        """Return the kubectl command. Raises ``ClientError``."""
        # Without the dashes, an option of the command could be taken for one of ours.
        if not self.words or self.words != after_dashes:
            raise ClientError(
                "Write one pod, then --, then the command: kubectl countersign exec POD -- df -h"
            )
        if self.stdin and _has_piped_input():
            raise ClientError(
                "A request has no input, so the command would not get what you pipe to it. Remove "
                "-i, and pass the text as an argument, as in psql -c 'SQL'."
            )
        container = ("-c", self.container) if self.container else ()
        return command_text(["kubectl", "exec", self.target, *container, "--", *self.words])


@command
async def exec_(options: ExecOptions, where: ClusterOptions, invocation: typer.Context) -> None:
    """Run a command in a container, and print its output.

    \b
      kubectl countersign exec deploy/web -- df -h
      kubectl countersign exec db-0 -d "Find the lock." -- psql -c 'table pg_locks'

    Proposes the command as a request. If a policy lists it in approvedCommands, it runs
    immediately. Otherwise, this shows who can approve it, and waits. If you run it again while it
    waits, you wait for the same request. The chosen pod and container are named on standard error.

    The exit status is the command's. If it did not run, or its status is unknown, an error message
    and the plugin's own status follow instead.

    The request stores the last 8,192 characters of each stream, without recognized passwords and
    control characters. Anyone who can read requests can read them. For more options, use propose.
    """
    screen, seconds = Screen(), TimeoutOptions(options.timeout).seconds
    spec = RequestFields(
        description=options.description,
        link=options.link,
        verify_timeout=options.verify_timeout,
        not_password=options.not_password,
    ).spec()
    action = options.action(invocation.meta[AFTER_DASHES])
    body = steps.steps_body(steps.read_steps([action]), spec)
    async with where.connect() as client:
        request = read((await proposals.propose_once(client, body)).item)
        if request.command_output is not None:  # An earlier run, whose checks have not ended yet.
            request = read(await proposals.propose(client, body))
        request = await _wait_for_output(client, request, seconds, screen)
    raise typer.Exit(_print_output(request, screen))


def _has_piped_input() -> bool:
    with suppress(OSError, ValueError):  # There is no standard input.
        mode = os.fstat(sys.stdin.fileno()).st_mode
        return stat.S_ISFIFO(mode) or stat.S_ISREG(mode)
    return False


async def _wait_for_output(
    client: Client, request: ApprovalRequest, seconds: float | None, screen: Screen
) -> ApprovalRequest:
    """Wait until the command has ended. Report where it runs, and each reason to wait."""
    reported, place = "", ""
    left = f"{request.key} stays open. To cancel it: {api.command_on(request, 'cancel')}"
    versions = waiting.versions(client, request, is_patient=True)
    try:
        async with asyncio.timeout(seconds), aclosing(versions) as watch:
            with screen.waiting() as show:
                async for request in watch:  # noqa: PLR1704 - its latest version
                    # A workload has several pods, and the default container can be a sidecar.
                    if (plan := request.status.plan) and plan.summary != place:
                        screen.info(place := plan.summary)
                    if request.phase.terminal or request.command_output is not None:
                        break
                    show(f"{request.key} {request.phase}: {waiting.message_of(request)}")
                    if (cause := _cause_of_wait(request)) and cause.reason != reported:
                        screen.info(f"{request.key}: {cause.message}{_who_approves(request)}")
                        reported = cause.reason
    except TimeoutError:
        why = "It has not run yet." if reported else waiting.message_of(request)
        raise WaitTimeoutError(f"{why} {left}") from None
    except asyncio.CancelledError, ApiError:
        screen.info(left)
        raise
    return request


def _cause_of_wait(request: ApprovalRequest) -> Condition | None:
    """Return the condition Approved, if the operator has decided that the request must wait."""
    approved = request.status.condition(ConditionType.APPROVED)
    is_waiting = approved and approved.status == "False" and approved.reason != DECIDING
    return approved if is_waiting else None


def _who_approves(request: ApprovalRequest) -> str:
    if not request.status.missing_signatures:
        return ""
    approvers = request.status.approvers
    who = " or ".join(approvers.described) if approvers is not None else ""
    approve = suggested(f"approve {request.key}", for_anyone=True)
    return f" Ask {who or 'an approver'} to run: {approve}"


def _print_output(request: ApprovalRequest, screen: Screen) -> int:
    """Print what the command has printed, and return its exit code.

    Raises ``UnsuccessfulError`` if there is none.
    """
    output, warning = request.command_output, ("warning: ", "bold yellow")
    if output is not None:
        screen.streams(output.stdout, output.stderr)
        if output.truncated:
            cut = f"The output was cut off to its last {OUTPUT_LIMIT} characters."
            screen.info(warning, f"{cut} {_UNCHANGED}")
        elif output.altered:
            screen.info(warning, f"The output was changed to be stored safely. {_UNCHANGED}")
    show = command_on(request, "show")
    if output is None or output.exit_code is None:
        raise UnsuccessfulError(f"{request.key}: {request.status.message}")
    if output.exit_code:
        screen.info(f"command terminated with exit code {output.exit_code}")
    elif not request.phase.terminal and not request.is_listed_command:
        screen.info(f"The checks of the policy continue. For their result: {show}")
    return output.exit_code
