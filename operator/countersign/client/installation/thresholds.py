"""Finds policies that require approvals from groups that lack the permission to approve."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.cluster.access import is_allowed
from countersign.errors import ForbiddenError
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.match import NamespaceLabels
from countersign.schema.resources import permission_to_approve


@dataclass(frozen=True)
class RequiredGroups:
    """In ``namespaces``, a policy requires approval of a risk from one of the ``groups``."""

    policy: str
    groups: tuple[str, ...]
    risk: Risk
    namespaces: tuple[str, ...]


def required_approvals(
    policies: Sequence[ParsedPolicy],
    labels: NamespaceLabels,
    namespaces: Sequence[str],
    has_approvers: Callable[[Risk, str], bool],
) -> Iterator[RequiredGroups]:
    """The thresholds to check, each with those of ``namespaces`` that its policy applies to.

    Thresholds that name users are left out, because a user's groups are unknown. If a policy names
    no risks, those that have no approvers in a namespace are taken as not wanted there.
    """
    for policy in policies:
        if policy.match is None or policy.problem is not None:
            continue
        named = policy.match.risk_levels
        selected = [each for each in namespaces if labels.selected(policy.namespace_selector, each)]
        for groups in dict.fromkeys(t.groups for t in policy.require.thresholds if not t.users):
            for risk in named or Risk:
                if places := tuple(each for each in selected if named or has_approvers(risk, each)):
                    yield RequiredGroups(policy.name, groups, risk, places)


async def unmet_thresholds(
    reader: PermittedReader, required: Sequence[RequiredGroups]
) -> tuple[RequiredGroups, ...]:
    """Ask the API server where the groups may not approve. Raises ``ApiError``."""
    try:
        found = await gather(*(_without_permission(reader, each) for each in required))
    except ForbiddenError:
        reader.unseen.append(
            "You may not check the permissions of groups, so it is unknown whether the policies "
            "can be satisfied."
        )
        return ()
    return tuple(each for each in found if each.namespaces)


async def _without_permission(reader: PermittedReader, each: RequiredGroups) -> RequiredGroups:
    async def may_approve(namespace: str) -> bool:
        groups = [*each.groups, "system:authenticated"]
        wanted = permission_to_approve(each.risk, namespace)
        return await is_allowed(reader.client.connection, wanted, groups=groups)

    everywhere = await may_approve("")
    lacking = (
        [] if everywhere else [name for name in each.namespaces if not await may_approve(name)]
    )
    return RequiredGroups(each.policy, each.groups, each.risk, tuple(lacking))
