"""The program ``kubectl countersign``.

Commands import slow modules lazily, so that help and completion respond quickly
(docs/contributing/decisions/0011-plugin.md).
"""

import os
import shlex
import textwrap
from collections.abc import Iterable
from importlib import import_module
from typing import Any

import typer
from typer.completion import get_completion_inspect_parameters

from countersign.cli.pflag import PROGRAM_OPTIONS, PflagCommand, PflagGroup
from countersign.cli.plugin.exits import MEANINGS, Exit, exit_status
from countersign.cli.plugin.output.screen import Screen
from countersign.cli.version import version_option
from countersign.client.errors import ClientError, DeclinedError, UnknownClusterError
from countersign.errors import ConfigError
from countersign.schema.resources import INDEX_READER
from countersign.text.suggestions import CLUSTER_OPTION, inert_word, suggested

PROGRAM = "kubectl-countersign"
VARIABLE = "_KUBECTL_COUNTERSIGN_COMPLETE"
"""The environment variable with which a shell asks for completion."""
_STATUSES = "\n".join(
    textwrap.fill(f"  {status.value:<4} {meaning}", 76, subsequent_indent=" " * 7)
    for status, meaning in MEANINGS.items()
)
_UNQUOTED = (
    'Quote an action that has options: kubectl countersign propose "kubectl scale deployment/web '
    '--replicas=3".'
)

ROLES = {
    "Everyday commands": {
        "list": "listing.command:list_",
        "show": "show:show",
        "propose": "propose:propose",
        "exec": "exec:exec_",
        "approve": "sign:approve",
        "deny": "sign:deny",
        "wait": "wait:wait",
        "cancel": "sign:cancel",
        "undo": "undo:undo",
    },
    "For approvers": {
        "ui": "ui:ui",
        "explain": "show:explain",
        "withdraw": "sign:withdraw",
        "review": "review:review",
        "link": "link:link",
        "unlink": "link:unlink",
    },
    "For requesters and agents": {
        "holds": "holds:holds",
        "release": "holds:release",
        "search": "search:search",
        "mcp": "mcp:mcp",
    },
    "For auditors": {"history": "history:history", "changes": "changes:changes"},
    "For administrators": {
        "status": "status:status",
        "setup": "access.setup:setup",
        "grants": "access.grants:grants",
        "revoke": "access.revoke:revoke",
        "protect": "protect:protect",
        "policy": "policy:app",
        "completion": "completion:completion",
    },
}
"""The sections of the help, with the module and function of each command, or the app of a group."""
COMMANDS = {**commands for commands in ROLES.values()}


class _ByRole(PflagGroup):
    """A program whose help groups the commands by role."""

    def format_commands(self, ctx: Any, formatter: Any) -> None:  # noqa: ARG002
        width = max(map(len, COMMANDS))
        limit = formatter.width - width - 6
        for title, names in ROLES.items():
            with formatter.section(title):
                rows = [(n.ljust(width), self.commands[n].get_short_help_str(limit)) for n in names]
                formatter.write_dl(rows)


def create_app(names: Iterable[str] = COMMANDS) -> typer.Typer:
    """Create the program with some of its commands."""
    app = typer.Typer(
        name=PROGRAM,
        cls=_ByRole,
        add_completion=False,
        epilog=f"\b\nExit status:\n{_STATUSES}\n\n"
        "Paths that start with docs/ are pages in the Git repository of Countersign, from which "
        "you have installed this plugin. For plain kubectl commands, see "
        "docs/getting-started/kubectl.md.",
        help="Propose, approve and track changes to a Kubernetes cluster.\n\nResults go to "
        "standard output, and other messages to standard error. Control and "
        "invisible characters in users' text are shown as escape sequences, and "
        "credentials are never printed. Color is used only on a terminal, and not "
        "if NO_COLOR is set. On a narrow terminal, tables omit columns; -o wide and "
        "piped output have all of them.",
        **PROGRAM_OPTIONS,
    )
    app.callback()(version_option)
    for name in names:
        module, _, function = COMMANDS[name].partition(":")
        command = getattr(import_module(f"countersign.cli.plugin.commands.{module}"), function)
        if isinstance(command, typer.Typer):
            app.add_typer(command, name=name)
        else:
            app.command(name, cls=PflagCommand)(command)
    return app


def invoke(arguments: list[str]) -> int:
    """Run a command. Returns the exit status."""
    program = "kubectl countersign"
    if VARIABLE in os.environ:
        program = PROGRAM
        get_completion_inspect_parameters()  # Registers the completion of each shell.
    # Most of the time before a command runs is for the other commands, if they are loaded.
    chosen = arguments[:1] if arguments and arguments[0] in COMMANDS else COMMANDS
    try:
        create_app(chosen)(arguments, prog_name=program)
    except UnknownClusterError as error:
        Screen().error(f"{error} {_with_context_instead(arguments)}")
        return exit_status(error)
    except DeclinedError as answer:
        Screen().info(str(answer))
        return exit_status(answer)
    except (ClientError, ConfigError) as error:
        Screen().error(str(error))
        return exit_status(error)
    except SystemExit as end:
        if isinstance(end.__context__, BrokenPipeError):
            return Exit.DONE  # The output is piped to a program that has ended, such as head.
        if end.code == Exit.INTERRUPTED:  # Typer's status after a KeyboardInterrupt.
            report_interruption()
        if end.code == Exit.REFUSED and arguments[:1] == ["propose"] and "kubectl" in arguments:
            Screen().info(_UNQUOTED)
        return end.code if isinstance(end.code, int) else Exit.REFUSED
    return Exit.DONE


def report_interruption() -> None:
    Screen().error("Interrupted.")


def _with_context_instead(arguments: list[str]) -> str:
    """Return the advice to repeat a command with --context in place of the cluster's name.

    The context is left for the user to fill in, because a guess could be the wrong cluster.
    """
    end = arguments.index("--") if "--" in arguments else len(arguments)
    own, kept = iter(arguments[:end]), []
    for word in own:
        if word == CLUSTER_OPTION:
            next(own, None)
        elif not word.startswith(f"{CLUSTER_OPTION}="):
            kept.append(word)
    if all(word.partition("=")[0] != "--context" for word in kept):
        kept += ["--context", "CONTEXT"]
    # An error is one line, which would join the lines of an action.
    words = (
        shlex.quote(word) if word == " ".join(word.split()) else inert_word(word)
        for word in (*kept, *arguments[end:])
    )
    return (
        f"Reading the name requires the Role {INDEX_READER} (docs/guides/clusters.md). If you "
        f"know the cluster's context, run: {suggested(' '.join(words))}"
    )
