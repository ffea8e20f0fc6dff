"""Suggests names of objects and contexts when a shell completes an option."""

import asyncio

import typer

from countersign.errors import CountersignError
lazy from countersign.client.api import connect
lazy from countersign.cluster.transport.kubeconfig import contexts

TIMEOUT = 3.0
"""The timeout for reading suggestions from the API server, in seconds."""


def request_names(context: typer.Context, incomplete: str) -> list[str]:
    return _names(context, incomplete, "approvalrequests")


def playbook_names(context: typer.Context, incomplete: str) -> list[str]:
    return _names(context, incomplete, "playbooks")


def incident_names(context: typer.Context, incomplete: str) -> list[str]:
    return _names(context, incomplete, "incidents")


def _names(context: typer.Context, incomplete: str, plural: str) -> list[str]:
    """Names of objects in the namespace that the options or the kubeconfig select."""

    async def names() -> list[str]:
        given = context.params
        place = (given.get(name) for name in ("kubeconfig", "context", "namespace"))
        groups = given.get("groups") or ()
        async with (
            connect(*place, user=given.get("user"), groups=groups) as client,
            asyncio.timeout(TIMEOUT),
        ):
            return await client.names(plural)

    if context.params.get("cluster_name") and not context.params.get("context"):
        return []  # Looking for the cluster could start a login for each context.
    try:
        return [name for name in asyncio.run(names()) if name.startswith(incomplete)]
    except CountersignError, TimeoutError:
        return []  # The shell cannot show errors.


def context_names(incomplete: str) -> list[str]:
    return [name for name in contexts() if name.startswith(incomplete)]
