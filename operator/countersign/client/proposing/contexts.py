"""Checks that the ``--context`` of a proposed command is the cluster that gets the request."""

from collections.abc import Iterable

from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.cluster.transport.kubeconfig import KubeconfigError
from countersign.parsing.pasted.outline import Command
from countersign.parsing.rejection import quote
from countersign.parsing.runbook import kubectl_call


def common_context(commands: Iterable[Command]) -> str | None:
    """Return the context that all commands name, if there is one."""
    pipelines = (command.pipeline for command in commands)
    names = {own.context for own in pipelines if not own.text.startswith("sleep")}
    return names.pop() if len(names) == 1 else None


def check_contexts(commands: Iterable[Command], client: Client) -> None:
    """Raise ``ClientError`` if kubectl would run a command in another place than the request."""
    for command in commands:
        if (name := command.pipeline.context) is None:
            continue
        flag = ": ".join(filter(None, (command.place, f"--context {quote(name)}")))
        if client.read_context is None:
            raise ClientError(
                f"{flag} cannot be checked, because your kubeconfig is not available here. Remove "
                "the flag if you mean this cluster."
            )
        try:
            context = client.read_context(name)
        except KubeconfigError as error:
            raise ClientError(f"{flag}: {error}") from error
        if context.cluster["server"].rstrip("/") != client.connection.server.rstrip("/"):
            raise ClientError(
                f"{flag} is not the cluster that gets the request. Propose the commands for that "
                "cluster in a request there."
            )
        has_namespace = kubectl_call(command.pipeline.text)[1].matters("namespace")
        if not (has_namespace or client.chosen_namespace or context.namespace == client.namespace):
            raise ClientError(f"{flag} has another default namespace. Add -n to the command.")
