"""Warns if other labels change the traffic that NetworkPolicies allow to the pods of a workload.

Labels look harmless in a plan, and summaries only count those that record a version.
"""

from collections.abc import Iterator, Mapping, Sequence

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import key_of
from countersign.cluster.objects import listed, matches, part, strings
from countersign.cluster.pod_spec import POD_SPECS
from countersign.errors import RefusedError
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.model.operation import Draft
from countersign.schema.notices import NETWORK_POLICY, Notice

type _Labels = Mapping[str, str]


async def network_policy_warnings(api: Api, drafts: Sequence[Drafted]) -> list[Notice]:
    """Return a warning for each policy that treats a step's pods differently afterward.

    It leaves out the policies that the plan changes, because each such change is a danger of its
    own. Raises ``ApiError`` if a retry may help.
    """
    planned = {draft.target.key for _, draft in drafts if _changes_spec(draft)}
    policies: dict[str | None, list[JsonObject]] = {}
    warnings = []
    for _, draft in drafts:
        namespace, workload = draft.target.namespace, draft.target.key
        for before, after in _changed_labels(draft):
            if namespace not in policies:
                policies[namespace] = await _policies(api, namespace)
            for policy in policies[namespace]:
                name = key_of("NetworkPolicy", policy)
                differs = _selections(policy, before) != _selections(policy, after)
                if differs and name not in planned:
                    text = f"The new labels of {workload} change which traffic {name} allows."
                    warnings.append(Notice.of(NETWORK_POLICY, text, workload))
    return warnings


def _changes_spec(draft: Draft) -> bool:
    return part(draft.live, "spec") != part(draft.after, "spec")


def _changed_labels(draft: Draft) -> Iterator[tuple[_Labels, _Labels]]:
    """Yield the old and the new labels of an existing object's pods, if they differ."""
    for *owner, spec in POD_SPECS:
        old, new = part(draft.live, *owner), part(draft.after, *owner)
        before, after = strings(old, "metadata", "labels"), strings(new, "metadata", "labels")
        if before != after and all("containers" in part(version, spec) for version in (old, new)):
            yield before, after


def _selections(policy: JsonObject, labels: _Labels) -> list[bool]:
    """Return whether a policy applies to such pods, and whether each of its rules names them."""
    spec = part(policy, "spec")
    peers = (
        listed(rule, side)
        for direction, side in (("ingress", "from"), ("egress", "to"))
        for rule in listed(spec, direction)
    )
    named = (any(matches(peer.get("podSelector"), labels) for peer in own) for own in peers)
    return [matches(part(spec, "podSelector"), labels), *named]


async def _policies(api: Api, namespace: str | None) -> list[JsonObject]:
    """Return the policies of a namespace; none if the account may not list them."""
    path = ObjectPath("networking.k8s.io/v1", "networkpolicies", namespace)
    try:
        return [policy async for policy in api.select(path)]
    except RefusedError:
        return []
