"""Selects groups for a user who has more than a request or a chat link can store.

Users of Microsoft Entra ID often have hundreds. Only two sorts matter: the groups that policies
name, and those through which RBAC lets the user approve. Any selection is safe, because admission
accepts only the user's own groups, and a missing group grants nothing.
"""

from collections.abc import Iterable

from countersign.client.api import Client
from countersign.client.namespaces import indexed_namespaces, read_permitted
from countersign.client.person import Person, Tier
from countersign.client.transport.decoding import read_or_none
from countersign.client.transport.gather import gather
from countersign.cluster.access import granting_groups
from countersign.operations.model.risk import Risk
from countersign.schema.resources import permission_to_approve
lazy from countersign.client.permitted import PermittedReader

_RECENT_REQUESTS = 50


async def as_approver_of(client: Client, person: Person, tier: Tier) -> Person:
    """Return the user with the groups that let them approve a tier. Raises ``ApiError``."""
    if not person.has_too_many_groups:
        return person
    return person.within(await _approver_groups(client, person, [tier]))


async def for_chat_link(client: Client, person: Person) -> Person:
    """Return the user with the groups that any approval of theirs can need. Raises ``ApiError``."""
    if not person.has_too_many_groups:
        return person
    recent, policies, indexed = await gather(
        read_permitted(client, lambda where: client.requests(where, newest=_RECENT_REQUESTS)),
        PermittedReader(client).policies(),
        indexed_namespaces(client),
    )
    items = [*found for found in recent.results.values()]
    if recent.namespaces is None:  # The newest requests of all namespaces can omit a quiet one.
        quiet = (indexed or set()) - {item["metadata"]["namespace"] for item in items}
        lists = await gather(*(client.requests(name, newest=1) for name in sorted(quiet)))
        items += (*found for found in lists)
    # Most teams may not read policies, but their requests show which groups those name.
    requests = list(filter(None, map(read_or_none, items)))
    named = {*request.status.policy_groups for request in requests}
    named |= {*policy.require.named_groups for policy in policies or ()}
    namespaces = {client.namespace, *(request.metadata.namespace for request in requests)}
    tiers = [Tier(risk, namespace) for namespace in namespaces for risk in Risk]
    return person.within(named | await _approver_groups(client, person, tiers))


async def _approver_groups(client: Client, person: Person, tiers: Iterable[Tier]) -> set[str]:
    permissions = (permission_to_approve(tier.risk, tier.namespace) for tier in tiers)
    reviews = (granting_groups(client.connection, each, person.groups) for each in permissions)
    return {*groups for groups in await gather(*reviews)}
