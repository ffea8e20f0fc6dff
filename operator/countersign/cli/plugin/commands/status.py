"""The command ``status``."""

from collections.abc import Iterator, Mapping, Sequence

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import ClusterOptions, OperatorNamespace, OutputOptions, command
from countersign.cli.plugin.output.lines import Line, columns, indented, line, sentences
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.client.times import timestamp
from countersign.schema.resources import IMPERSONATION_RISK, INSTALL_COMMAND
lazy from countersign.client.installation import Installation, Versions, inspect
lazy from countersign.client.installation.storage import Storage, mebibytes
lazy from countersign.client.installation.ungranted import ungranted_notice
lazy from countersign.text.suggestions import connection_options

_NAMESPACES = 10


@command
async def status(
    where: ClusterOptions,
    output: OutputOptions,
    operator_namespace: OperatorNamespace = "countersign-system",
) -> None:
    """Check the health of the Countersign installation.

    Checks the admission policies, the operator and its pods, notifications and the relay, writes to
    the knowledge base, requests and their size, objects that cannot be read, the archive, approval
    policies, executor service accounts, approvers and versions, in all namespaces unless you add
    -n. Each problem comes with a command that fixes it or shows more. Anything that you lack
    permission to read is listed as unknown. Exits with status 1 if something needs attention.

    For a single namespace, it also names the kinds that exist there and that no request can
    change, if you can read the roles and their bindings.
    """
    if output.output == "name":
        raise ClientError("-o name is not supported by this command. Use -o json or -o yaml.")
    async with where.connect() as client:
        found = await inspect(client, operator_namespace)
    if output.for_programs:
        formats.write(Screen(), output.output, [found.to_json()])
    else:
        Screen().print_lines(_lines(found, connection_options.get()))
    if not found.healthy:
        raise typer.Exit(Exit.UNSUCCESSFUL)


def _lines(found: Installation, options: str) -> Iterator[Line]:
    """Yield the output of ``status``: each problem with its command, and then what is known.

    ``options`` are the user's connection options, which are appended to each command.
    """
    for each in found.problems:
        yield indented(("! ", "bold red"), each.message)
        programs = each.command.split(" | ") if each.command == INSTALL_COMMAND else [each.command]
        yield line("  ", (" | ".join(f"{program}{options}" for program in programs), "cyan"))
        yield line()
    if found.healthy:
        yield line(
            (
                "No problems found."
                if not found.unseen
                else "No problems found in what you can read.",
                "green",
            )
        )
    facts = {
        "Versions": _versions(found.versions),
        "Approvers": _approvers(found),
        "Actions in": _shortened(found.namespaces),
        "Protected": _protected(found),
        "Requests": _requests(found.storage),
        "Storage": _census(found.storage),
        "Archive": _archive(found.storage),
        "Knowledge": _knowledge(found.storage),
    }
    for row in columns([[name, text] for name, text in facts.items() if text]):
        yield indented(*row.spans)
    for text in (*found.missing_features, *found.unseen):
        yield line((text, "dim"))
    yield from _ungranted(found.ungranted_kinds)
    yield from _impersonation(found.impersonating_approvers)
    yield from _only_warning(found.protected.get("warn", ()))


def _ungranted(kinds: Mapping[str, tuple[str, ...]]) -> Iterator[Line]:
    """A team may not want requests to change a kind, so this is no problem."""
    for namespace, names in kinds.items():
        yield line()
        yield sentences(ungranted_notice(namespace, names))


def _impersonation(approvers: Mapping[str, Sequence[str]]) -> Iterator[Line]:
    """Teams keep their write access while they try Countersign, so this is no problem either."""
    if names := [f"{name} in {where}" for where, found in approvers.items() for name in found]:
        yield line()
        who = f"These approvers can act as service accounts: {_shortened(names)}."
        yield sentences(f"{who} {IMPERSONATION_RISK}")


def _only_warning(namespaces: Sequence[str]) -> Iterator[Line]:
    """Yield the advice on warnings. Every installation starts with them, so they are no problem."""
    if namespaces:
        yield line()
        yield sentences(
            f"Namespace {_shortened(namespaces)} only warns of direct changes. To reject them, set "
            "the chart value protection.mode to refuse, or run protect without --warn."
        )


def _protected(found: Installation) -> str:
    """Describe the protected namespaces by their mode, as in ``shop; test (warn only)``."""
    text = "; ".join(
        f"{_shortened(names)}{'' if mode == 'refuse' else f' ({mode} only)'}"
        for mode, names in found.protected.items()
    )
    return f"unknown; labeled: {text}" if text and found.admission == "unknown" else text


def _requests(found: Storage) -> str:
    if found.requests is None:
        return "unknown"
    return (
        f"{found.requests:,} stored{f' in namespace {found.namespace}' if found.namespace else ''}"
    )


def _census(found: Storage) -> str:
    if (census := found.census) is None:
        return "unknown"
    bound = "at least " if "requests" in census.incomplete else ""
    size = f"{bound}{mebibytes(census.request_bytes)} of requests in the cluster"
    return f"{size} at {timestamp(census.at)}"


def _archive(found: Storage) -> str:
    """Describe the archive, as in ``suspended; last succeeded TIME, and left 3 managed ...``."""
    state = {"absent": "not scheduled", "suspended": "suspended"}.get(found.archive_job)
    if (last := found.last_archived) is None:
        return state or "no successful run is known"
    left = f"{last.managed:,} managed request{'' if last.managed == 1 else 's'}"
    run = f"last succeeded {timestamp(last.at)}, and left {left}"
    return f"{state}; {run}" if state else run


def _knowledge(found: Storage) -> str:
    if found.knowledge_store is None:
        return "unknown"
    if found.knowledge_since is None:
        return "no executions at the operator's last check"
    return f"reaches back to {found.knowledge_since}"


def _shortened(names: Sequence[str]) -> str:
    others = names[_NAMESPACES:]
    return ", ".join(names[:_NAMESPACES]) + (f" and {len(others)} more" if others else "")


def _versions(found: Versions) -> str:
    names = {"plugin": found.plugin, "operator": found.operator, "manifests": found.manifests}
    return ", ".join(f"{name} {number or 'unknown'}" for name, number in names.items())


def _approvers(found: Installation) -> str:
    """Describe who can approve each risk, as in ``low and medium: group sre; high: user dave``."""
    risks: dict[tuple[str, ...], list[str]] = {}
    for risk, names in found.approvers.items():
        risks.setdefault(names, []).append(risk)
    return "; ".join(f"{' and '.join(each)}: {', '.join(names)}" for names, each in risks.items())
