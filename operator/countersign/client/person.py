"""Who the user is, and what they may approve."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass

from countersign.client.transport.gather import gather
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Call, Connection
from countersign.cluster.objects import part
from countersign.errors import ApiError
from countersign.schema.resources import OWN_REQUESTS_VERB, permission_to_approve

_ALL_USERS = "system:authenticated"
_MAX_GROUPS, _MAX_GROUP = 64, 256
"""The most groups in a signature and characters in each, as in the admission policy."""


@dataclass(frozen=True)
class Person:
    """A user of the API server."""

    name: str
    groups: tuple[str, ...]

    @property
    def groups_to_sign_with(self) -> tuple[str, ...]:
        """The groups for a signature, selected as the admission policy does it.

        Empty for users with more groups than a signature can contain: ``within`` selects theirs.
        """
        return () if self.has_too_many_groups else self._storable_groups

    @property
    def has_too_many_groups(self) -> bool:
        """Whether a signature or a chat link cannot contain all the user's groups."""
        return len(self._storable_groups) > _MAX_GROUPS

    def within(self, wanted: Collection[str]) -> Person:
        """Return the user with only the ``wanted`` groups, if they have too many."""
        if not self.has_too_many_groups:
            return self
        kept = tuple(group for group in self._storable_groups if group in wanted)
        return Person(self.name, kept[:_MAX_GROUPS])

    @property
    def _storable_groups(self) -> tuple[str, ...]:
        return tuple(each for each in self.groups if each != _ALL_USERS and len(each) <= _MAX_GROUP)


@dataclass(frozen=True, order=True)
class Tier:
    """The risk and the namespace (empty for all) that permission to approve depends on."""

    risk: str
    namespace: str


async def who(connection: Connection) -> Person:
    """The user of a connection."""
    url = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
    body = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
    user = part(await connection.request(Call("POST", url, body)), "status", "userInfo")
    if not user.get("username"):
        raise ApiError("the API server did not report your identity")
    return Person(str(user["username"]), tuple(map(str, user.get("groups") or ())))


async def may_sign(connection: Connection, tiers: Iterable[Tier]) -> set[Tier]:
    """Return the tiers that the user may approve.

    If a risk has several namespaces, the first request checks all namespaces together.
    """
    wanted = set(tiers)
    several = {
        Tier(risk, "")
        for risk in {each.risk for each in wanted}
        if len({each.namespace for each in wanted if each.risk == risk}) > 1
    }
    everywhere = {each.risk for each in await _allowed(connection, several)}
    others = {each for each in wanted if each.risk not in everywhere}
    return (wanted - others) | await _allowed(connection, others)


async def may_break_glass(connection: Connection, tier: Tier) -> bool:
    return await is_allowed(
        connection, permission_to_approve(tier.risk, tier.namespace, "break-glass")
    )


async def may_approve_own(connection: Connection, tier: Tier) -> bool:
    """Whether admission accepts the user's own break-glass approval: no wildcard grants that."""
    named, every = await gather(
        *(
            is_allowed(connection, permission_to_approve(tier.risk, tier.namespace, verb))
            for verb in (OWN_REQUESTS_VERB, "*")
        )
    )
    return named and not every


async def _allowed(connection: Connection, tiers: set[Tier]) -> set[Tier]:
    asked = sorted(tiers)
    permissions = (permission_to_approve(each.risk, each.namespace) for each in asked)
    answers = await gather(*(is_allowed(connection, each) for each in permissions))
    return {each for each, allowed in zip(asked, answers, strict=True) if allowed}
