"""Finds the kinds that the executor service account has permissions for, and lists them."""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from countersign.cluster.access import allows, own_rules
from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.kinds import BUILT_IN, Resource
from countersign.errors import RefusedError, RejectedError
from countersign.operations.bases.stamp import reference
from countersign.operations.model.target import ObjectReference


class Listed(NamedTuple):
    """An object from a list."""

    target: ObjectReference
    live: JsonObject


async def granted_kinds(api: Api, namespace: str, verb: str) -> set[Resource]:
    """Return the namespaced kinds on which the account has a verb. Raises ``ApiError``.

    A custom kind counts if a rule names it, and not through a wildcard.
    """
    rules = [rule for rule in await own_rules(api, namespace) if not rule.get("resourceNames")]
    granted = {
        resource
        for resource in BUILT_IN
        if any(allows(rule, [verb], resource.group, resource.plural) for rule in rules)
    }
    named = {
        f"{plural}.{group}"
        for rule in rules
        for group in rule.get("apiGroups") or ()
        for plural in rule.get("resources") or ()
        if "." in group and plural.isalnum() and allows(rule, [verb], group, plural)
    }
    for name in sorted(named - {resource.full_name for resource in granted}):
        with suppress(RejectedError):  # The cluster does not have this kind.
            granted.add(await api.resource(name, None))
    return {resource for resource in granted if resource.namespaced}


async def objects_of_kinds(
    api: Api,
    namespace: str,
    kinds: Iterable[Resource],
    *,
    keep: Callable[[JsonObject], bool],
    labels: str = "",
) -> tuple[list[Listed], list[Resource]]:
    """Return the objects to keep, and the kinds that cannot be listed. Raises ``ApiError``."""
    objects, refused = list[Listed](), list[Resource]()

    async def add(resource: Resource) -> None:
        collection = ObjectPath(resource.api_version, resource.plural, namespace)
        try:
            async for live in api.select(collection, labels=labels):
                if keep(live):
                    path = replace(collection, name=live["metadata"]["name"])
                    objects.append(Listed(reference(path, resource.kind, live), live))
        except RefusedError:
            refused.append(resource)

    await asyncio.gather(*map(add, kinds))
    return sorted(objects, key=lambda listed: listed.target.identity), refused
