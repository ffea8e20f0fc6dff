"""Starts the login of an everyday command before its options are parsed, and runs the command.

Loading Typer takes about as long as a login, so the two overlap. A login can open a browser or ask
for a password. It therefore starts early only if the words leave no doubt about the context.
"""

import os
import sys
from collections.abc import Coroutine, Iterator, Sequence
from contextlib import AsyncExitStack, contextmanager
from contextvars import ContextVar
lazy import asyncio
lazy from typing import Any

from countersign.cluster.transport.kubectl_start import KubectlProcesses, find_kubectl
lazy from countersign.cluster.transport.connecting import logging_in_early

COMMANDS = ("list", "show", "explain", "propose", "approve", "deny", "wait", "cancel", "undo")
OPTIONS = {
    *("-n", "--namespace", "-A", "--all-namespaces", "-o", "--output", "--as", "--as-group"),
    *("-f", "-k", "--name", "-d", "--description", "--wait", "--for", "--timeout", "--if-changed"),
    "--release",
    *("--mine", "--to-sign", "-y", "--yes", "-m", "--message", "--plan"),
}
"""With any other option, such as ``--help``, ``--context`` or a typing error, the login waits."""
_runner: ContextVar[asyncio.Runner] = ContextVar("runner")


def uses_current_context(arguments: Sequence[str]) -> bool:
    """Whether a command line is known to connect with the kubeconfig's current context."""
    command, *words = arguments or [""]
    options = {word.partition("=")[0] for word in words if word.startswith("-")}
    is_complete = command == "list" or bool(words)
    has_action_with_context = any("--context" in word for word in words)
    is_everyday = command in COMMANDS and options <= OPTIONS
    return is_everyday and is_complete and not has_action_with_context


@contextmanager
def logging_in_for(arguments: Sequence[str]) -> Iterator[None]:
    """Let kubectl log in during the block, if the command line is known to need that."""
    if not (uses_current_context(arguments) and (program := find_kubectl())):
        yield
        return
    stack = AsyncExitStack()
    with KubectlProcesses(program) as kubectl, _new_runner() as runner, _runner.set(runner):
        runner.run(stack.enter_async_context(logging_in_early(kubectl)))
        try:
            yield
        finally:
            runner.run(stack.aclose())


def run_command(command: Coroutine[Any, Any, None]) -> None:
    """Run a command in the event loop of the early login, or else in one of its own."""
    if runner := _runner.get(None):
        runner.run(command)
        return
    with _new_runner() as runner:
        runner.run(command)


def _new_runner() -> asyncio.Runner:
    # On Windows, the driver for PostgreSQL cannot use the default event loop.
    needs_selector = sys.platform == "win32" and "COUNTERSIGN_STORE_URL" in os.environ
    return asyncio.Runner(loop_factory=asyncio.SelectorEventLoop if needs_selector else None)
