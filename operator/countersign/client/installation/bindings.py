"""Reads who is bound to the approver roles, and to that of the namespace index."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from countersign.client.api import Client
from countersign.client.approvers import APPROVER_ROLE
from countersign.client.granted import Grants
from countersign.client.impersonators import impersonating_approvers
from countersign.client.permitted import PermittedReader
from countersign.client.person import Tier
from countersign.client.transport.gather import gather
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, part
from countersign.operations.model.risk import Risk
from countersign.schema.resources import DEFAULT_NAMESPACE, INDEX_READER

_RBAC = "rbac.authorization.k8s.io/v1"


@dataclass(frozen=True)
class ApproverBindings:
    """Who is bound to the approvers' roles, by risk; only the user if not ``complete``.

    ``places`` are the risk and the namespace of each binding; None for the whole cluster.
    """

    names: dict[Risk, tuple[str, ...]]
    complete: bool
    places: frozenset[tuple[Risk, str | None]] = frozenset()

    def cover(self, risk: Risk, namespace: str) -> bool:
        """Whether the role for a risk is bound in a namespace; True if that is unknown."""
        return not self.complete or not self.places.isdisjoint({(risk, None), (risk, namespace)})


async def read_approvers(reader: PermittedReader, scope: str | None) -> ApproverBindings:
    """Who has the built-in roles in a namespace, or in all (None). Raises ``ApiError``."""
    bindings = await gather(
        reader.get(ObjectPath(_RBAC, "clusterrolebindings", None)),
        reader.get(ObjectPath(_RBAC, "rolebindings", scope)),
    )
    if None in bindings:
        reader.unseen.append("You may not read role bindings, so other approvers are unknown.")
        allowed = await reader.client.may_sign({Tier(each, scope or "") for each in Risk})
        own: dict[Risk, tuple[str, ...]]
        own = {risk: ("you",) for risk in Risk if Tier(risk, scope or "") in allowed}
        return ApproverBindings(own, complete=False)
    roles = {f"{APPROVER_ROLE}{risk}": risk for risk in Risk}
    names: dict[Risk, dict[str, None]] = {}
    places = set()
    for binding in (*listed(found, "items") for found in bindings):
        if risk := roles.get(str(part(binding, "roleRef").get("name"))):
            names.setdefault(risk, {}).update(dict.fromkeys(_subjects(binding, scope)))
            if listed(binding, "subjects"):
                places.add((risk, part(binding, "metadata").get("namespace")))
    by_risk = {risk: tuple(names[risk]) for risk in Risk if risk in names}
    return ApproverBindings(by_risk, complete=True, places=frozenset(places))


async def read_impersonating_approvers(
    client: Client, namespaces: Sequence[str]
) -> dict[str, tuple[str, ...]]:
    """By namespace, the approvers who can act as its service accounts. Raises ``ApiError``."""
    if not namespaces:
        return {}
    grants = Grants(PermittedReader(client))
    await grants.read_ahead(namespaces)
    found = {each: await impersonating_approvers(grants, each) for each in namespaces}
    return {namespace: tuple(map(str, names)) for namespace, names in found.items() if names}


def _subjects(binding: JsonObject, scope: str | None) -> Iterator[str]:
    """Yield each subject of a role binding, as in ``group sre`` or ``group sre in shop``."""
    namespace = part(binding, "metadata").get("namespace")
    where = f" in {namespace}" if namespace and scope is None else ""
    for each in listed(binding, "subjects"):
        yield f"{str(each.get('kind')).lower()} {each.get('name')}{where}"


async def index_readers(client: Client) -> list[JsonObject] | None:
    """Return the subjects of the default binding of the namespace index. Raises ``ApiError``.

    It has none if only the Role is left. The result is None if neither exists, or that is unknown.
    """
    for plural in ("rolebindings", "roles"):
        path = ObjectPath(_RBAC, plural, DEFAULT_NAMESPACE, INDEX_READER)
        found = await PermittedReader(client).get(path)
        if found is None:
            return None
        if found:
            return listed(found, "subjects")
    return None
