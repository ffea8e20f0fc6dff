"""Discovery of custom kinds, by any name that kubectl accepts."""

import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from difflib import get_close_matches

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import JsonObject, ServiceAccount
from countersign.cluster.kinds import BUILT_IN, Resource
from countersign.errors import RejectedError

REMEMBERED = 60.0
"""Seconds for which the result is cached. Later a CRD may have another version."""
_AGGREGATED = (
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json"
)


class Discovery:
    """Finds the resources of custom kinds, and caches them for a minute."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._cached_at = -REMEMBERED
        self._cache: tuple[Resource, ...] = ()

    async def resource(
        self, name: str, api_version: str | None, account: ServiceAccount
    ) -> Resource:
        """Return the resource with a name. Raises the errors of ``find``."""
        if time.monotonic() - self._cached_at < REMEMBERED:
            with suppress(RejectedError):  # The kind may have been installed since.
                return find(name, api_version, self._cache)
        self._cache = await served(self._connection, account)
        self._cached_at = time.monotonic()
        return find(name, api_version, self._cache)


async def served(
    connection: Connection, account: ServiceAccount | None = None
) -> tuple[Resource, ...]:
    """The resources of all API groups except the core group, preferred versions first."""
    call = Call("GET", "/apis", account=account, accept=_AGGREGATED)
    return tuple(_resources(await connection.request(call)))


def find(name: str, api_version: str | None, resources: Iterable[Resource]) -> Resource:
    """Return the resource with a name such as ``crontabs``, ``CronTab``, ``ct``, ``crontabs.x.io``.

    As in kubectl, the beginning of a group is enough if no other group has such a resource. Of
    several versions of a group, it is the first in ``resources``. Raises ``RejectedError`` if there
    is no such resource, or if several API groups have one.
    """
    word, _, group = name.lower().partition(".")
    candidates = [
        each
        for each in resources
        if each.group.startswith(group) and api_version in (None, each.api_version)
    ]
    found = _named(word, [each for each in candidates if each.group == group])
    preferred = {each.group: each for each in reversed(found or _named(word, candidates))}
    if len(preferred) == 1:
        return preferred.popitem()[1]
    if preferred:
        versions = ", ".join(sorted(each.api_version for each in preferred.values()))
        names = " or ".join(sorted(f"{each.plural}.{each.group}" for each in preferred.values()))
        raise RejectedError(
            "Ambiguous",
            f"Several API groups have a kind {name} ({versions}). Write {names}, or the apiVersion "
            "in spec.operation.",
        )
    where = f"{api_version} has" if api_version else "The API server has"
    known = {each.plural for each in (*BUILT_IN, *candidates)}
    similar = get_close_matches(word, known, cutoff=0.8)
    hint = f" Did you mean {similar[0]}?" if similar else ""
    raise RejectedError(
        "TargetNotFound",
        f"{where} no kind {name}.{hint} Check its spelling (kubectl api-resources).",
    )


def _named(word: str, resources: Sequence[Resource]) -> list[Resource]:
    """The resources with a name. A short name is used only if it is not also a plural or a kind."""
    found = [each for each in resources if word in (each.plural, each.kind.lower())]
    return found or [each for each in resources if word in each.names]


def _resources(discovered: JsonObject) -> Iterator[Resource]:
    """Convert an ``APIGroupDiscoveryList``, which lists a group's preferred version first."""
    for group in discovered.get("items") or []:
        for version in group.get("versions") or []:
            for each in version.get("resources") or []:
                kind = (each.get("responseKind") or {}).get("kind") or ""
                singular = each.get("singularResource") or kind.lower()
                subresources = each.get("subresources") or []
                yield Resource(
                    kind,
                    f"{group['metadata']['name']}/{version['version']}",
                    each["resource"],
                    each.get("scope") == "Namespaced",
                    names=(
                        *([singular] if singular != kind.lower() else []),
                        *(each.get("shortNames") or []),
                    ),
                    scalable=any(sub.get("subresource") == "scale" for sub in subresources),
                    is_read_only="patch" not in (each.get("verbs") or ["patch"]),
                )
