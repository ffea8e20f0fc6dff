"""Advice for ``propose`` when a repair and its incident are in different namespaces."""

from countersign.cli.plugin.output.screen import Screen
from countersign.client.api import Client
from countersign.client.clusters import wait_for_name
from countersign.client.errors import ClientError
from countersign.client.playbooks import missing_incident, ssh_on_bastion
from countersign.cluster.interface import JsonObject
from countersign.incidents.links import locate_incident
from countersign.parsing.bastion import BASTION_NAMESPACE
from countersign.text.quoting import command_text
from countersign.text.suggestions import suggested


async def reject_ssh(client: Client, text: str, incident: str | None) -> None:
    """Raise ``ClientError`` for an ssh command, with the command that proposes it on the bastion.

    Without ``-n`` and ``--incident``, the action that the parser suggests is enough.
    """
    if not incident and not client.chosen_namespace:
        return
    command = ssh_on_bastion(text)
    if command is None:
        return
    words = ["propose", "-n", BASTION_NAMESPACE, command]
    if incident:
        words += ["--incident", "/".join(locate_incident(incident, client.namespace))]
    await wait_for_name(client)  # The suggested command names the cluster.
    raise ClientError(
        "Countersign does not run commands on hosts. If you have a bastion pod "
        "(docs/guides/bastion.md), add your other options to this command: "
        f"{suggested(command_text(words))}"
    )


async def warn_of_missing_incident(client: Client, screen: Screen, item: JsonObject) -> None:
    """Warn if the incident of a new request does not exist."""
    if warning := await missing_incident(client, item, "--incident"):
        screen.info(("warning:", "bold yellow"), f" {warning}")
