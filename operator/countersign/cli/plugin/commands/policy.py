"""The commands of ``policy``."""

import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Annotated

import typer

from countersign.cli.pflag import PflagCommand, PflagGroup
from countersign.cli.plugin import formats
from countersign.cli.plugin.options import ClusterOptions, OutputOptions, age_limit, command
from countersign.cli.plugin.output.lines import Line, indented, line
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.errors import ConfigError
from countersign.loading import load, needing_extra
from countersign.text.files import read_stream, read_text
lazy from countersign.api.status import MissingSignatures
lazy from countersign.client.policy_test.policy_files import policies_of
lazy from countersign.client.policy_test.replay import replay
lazy from countersign.client.policy_test.report import LeftOut, ReplayedRequest, ReplayReport

_SHOWN = 5
"""The most requests of each kind that are shown, unless with -o wide."""


@command
async def replay_file(
    file: Annotated[
        str,
        typer.Argument(
            metavar="FILE", help="A YAML or JSON file with ApprovalPolicies, or - for stdin."
        ),
    ],
    where: ClusterOptions,
    output: OutputOptions,
    since: Annotated[
        str,
        typer.Option(
            metavar="AGE", help="Replay requests that ended within this time, for example 30d."
        ),
    ] = "90d",
) -> None:
    """Show how policies would have affected past requests.

    \b
      kubectl countersign policy test production.yaml --since 90d

    Replays finished requests against the cluster's policies and those in the file, which replace
    policies of the same name. It covers all namespaces unless you add -n, and changes nothing.

    The report lists requests that would have run automatically or with the approvals they had,
    needed more approvals, been denied or delayed, not been denied, or had a safeguard such as a
    rollback added to their plans.

    The command needs the Python extra policy-test, and prints how to install it if it is missing.
    """
    if output.output == "name":
        raise ClientError("-o name is not supported by this command. Use -o json or -o yaml.")
    with needing_extra("policy-test", "This command"):
        load(policies_of)
    back = age_limit(since)
    try:
        text = read_stream(sys.stdin.buffer) if file == "-" else read_text(Path(file))
        policies = policies_of(text)
    except (ConfigError, ClientError) as error:
        raise ClientError(f"The file {file}: {str(error).removesuffix('.')}.") from error
    screen = Screen()
    async with where.connect() as client:
        with screen.waiting() as progress:
            progress("Replaying past requests …")
            found = await replay(client, policies, back)
    if output.for_programs:
        formats.write(screen, output.output, [found.to_json()])
    else:
        screen.print_lines(_lines(found, None if output.output == "wide" else _SHOWN))


def _lines(found: ReplayReport, most: int | None) -> Iterator[Line]:
    """Yield the report of a replay: warnings, what would have gone differently, and its limits.

    At most ``most`` requests are listed for each kind of difference; None lists all.
    """
    for each in found.policies:
        if each.selector and each.namespaces == 0:
            yield _warning(f"Policy {each.name} matches no namespace: none has {each.selector}.")
        elif found.requests and not each.requests:
            yield _warning(f"Policy {each.name} matches none of these requests.")
        yield from (_warning(f"Policy {each.name}: {text}") for text in each.warnings or ())
    number = _requests(found.requests) if found.requests else "No request has"
    yield line(f"{number} ended since {found.since:%Y-%m-%d}.")
    kinds = list(_kinds(found))
    for what, requests in kinds:
        yield line()
        yield line((f"{len(requests)} {what}:", "bold"))
        for one, text in requests[:most]:
            yield indented(f"  {one.ended_at:%Y-%m-%d} ", (one.request, "cyan"), f" {text}")
        if more := len(requests) - len(requests[:most]):
            yield line(f"  and {more} more; -o wide shows all")
    if found.requests and not kinds:
        yield line("Nothing would have gone differently.")
    limits = [line((text, "dim")) for text in _limits(found)]
    yield from [line(), *limits] if limits else ()


def _warning(text: str) -> Line:
    return indented(("! ", "bold red"), text)


def _kinds(found: ReplayReport) -> Iterator[tuple[str, list[tuple[ReplayedRequest, str]]]]:
    """Yield a heading for each kind of difference, with its requests and a text about each."""
    automatic, signed = found.without_people, found.more_signatures
    if automatic:
        yield "would have been approved automatically", [(each, each.summary) for each in automatic]
    if signed:
        lacking = [(each, _missing(each.missing)) for each in signed]
        yield "would have needed more approvals", lacking
    badly = [(each, f"(automatic) {_ending(each)}") for each in automatic if each.ended_badly]
    badly += [(each, f"(more approvals) {_ending(each)}") for each in signed if each.ended_badly]
    if badly:
        yield "of these had been denied, had failed or were reverted", badly
    if found.enough_signatures:
        ended = [(each, _ending(each)) for each in found.enough_signatures]
        yield "would have run with the approvals they had, but did not", ended
    if found.not_denied:
        ended = [(each, _ending(each)) for each in found.not_denied]
        yield "would not have been denied by a policy", ended
    if found.stopped:
        stopped = [(each, each.why or "") for each in found.stopped]
        yield "would have been denied or held up", stopped
    if found.more_safeguards:
        added = [(each, _safeguarded(each)) for each in found.more_safeguards]
        yield "would have had more safeguards, such as a rollback", added
    if found.own_requests:
        covered = [(each, each.summary) for each in found.own_requests]
        yield "had only changes that a requester on call could approve alone", covered


def _safeguarded(request: ReplayedRequest) -> str:
    text = f"{request.summary}{' (failed)' if request.phase == 'Failed' else ''}"
    text += request.safeguards.checks_summary if request.safeguards else ""
    if count := request.irreversible_steps:
        return f"{text}; {count} step{'' if count == 1 else 's'} cannot be rolled back"
    return text


def _ending(request: ReplayedRequest) -> str:
    return f"{'Failed: ' if request.phase == 'Failed' else ''}{request.message}"


def _missing(signatures: Sequence[MissingSignatures]) -> str:
    return ", ".join(
        each.described if each.policy else f"{each.count} of {each.what}" for each in signatures
    )


def _requests(number: int) -> str:
    return f"{number} request{'' if number == 1 else 's'}"


def _limits(found: ReplayReport) -> Iterator[str]:
    """Yield a sentence for each reason why the result of a replay may be incomplete or inexact."""
    if found.oldest is not None and found.oldest > found.since:
        yield f"The oldest existing request is from {found.oldest:%Y-%m-%d}."
    if found.other_policies:
        yield f"Other policies were evaluated as they are today: {', '.join(found.other_policies)}."
    if found.by_labels:
        yield "Namespaces were matched by the labels that they have today."
    if any(each.safeguards and each.safeguards.rollback for each in found.more_safeguards):
        yield "A rollback can raise the risk of a request. The replay uses the recorded risk."
    yield from _left_out(found.left_out)
    yield from found.unseen


def _left_out(left_out: LeftOut) -> Iterator[str]:
    for number, why in (
        (left_out.without_plan, "without a plan"),
        (left_out.trust_unknown, "that depend on trust, which is not known for the past"),
        (left_out.undo_unknown, "with an undo, for which undoAlone decides"),
        (left_out.namespace_unknown, "in namespaces whose labels are not known"),
        (left_out.unreadable, "that this version of the plugin cannot read"),
        (left_out.waiting, "still waiting, which the file may approve or deny immediately"),
    ):
        if number:
            yield f"Left out: {_requests(number)} {why}."


app = typer.Typer(cls=PflagGroup, no_args_is_help=True, rich_markup_mode=None)
app.command("test", cls=PflagCommand)(replay_file)


@app.callback()
def _policy() -> None:
    """Test approval policies before you apply them."""
