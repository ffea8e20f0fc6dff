"""Advice for ``propose`` when a repair and its incident are in different namespaces."""

from __future__ import annotations

import re
import shlex

from countersign.api.metadata import OBJECT_NAME
from countersign.cli.plugin.options import ClusterOptions
from countersign.cli.plugin.output.screen import Screen
from countersign.client.api import Client, connection_options
from countersign.client.errors import ClientError, NotFoundError
from countersign.client.playbooks import ssh_on_bastion
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.incidents.links import locate_incident
from countersign.parsing.bastion import BASTION_NAMESPACE


async def reject_ssh(action: list[str], incident: str | None, where: ClusterOptions) -> None:
    """Raise ``ClientError`` for an ssh command, with the command that proposes it on the bastion.

    Without ``-n`` and ``--incident``, the action that the parser suggests is enough.
    """
    if not incident and not where.namespace:
        return
    command = ssh_on_bastion(action[0] if len(action) == 1 else shlex.join(action))
    if command is None:
        return
    words = ["kubectl", "countersign", "propose", "-n", BASTION_NAMESPACE, command]
    async with where.connect() as client:
        if incident:
            words += ["--incident", "/".join(locate_incident(incident, client.namespace))]
    raise ClientError(
        "Countersign does not run commands on hosts. If you have a bastion pod "
        "(docs/guides/bastion.md), add your other options to this command: "
        f"{shlex.join(words)}{connection_options.get()}"
    )


async def warn_of_missing_incident(client: Client, screen: Screen, item: JsonObject) -> None:
    """Warn if the incident of a new request does not exist.

    This is not an error, because ``spec.incident`` can also name a ticket in another system.
    """
    incident = item["spec"].get("incident", "")
    where, name = locate_incident(incident.lower(), item["metadata"]["namespace"])
    if not all(re.fullmatch(OBJECT_NAME, each) for each in (where, name)):
        return
    try:
        await client.incident(where, name)
    except NotFoundError:
        screen.info(
            ("warning:", "bold yellow"),
            f" There is no incident {name} in namespace {where}. For an incident in another "
            "namespace, cancel this request and propose it with --incident NAMESPACE/NAME.",
        )
    except (ApiError, ClientError):
        return  # The request exists, so a failed check must not fail the command.
