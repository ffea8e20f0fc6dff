"""Finds out whether others depend on an object that a rollback or an undo would delete."""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from datetime import datetime
from itertools import product

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import key_of, name_of
from countersign.cluster.objects import part
from countersign.cluster.pod_spec import POD_SPECS, references, required_config_maps
from countersign.cluster.pods import NOT_ENDED, Pod, list_pods
from countersign.errors import RefusedError
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.bases.stamp import path_of
from countersign.operations.model.affected_pods import USED_BY_PODS
from countersign.operations.model.operation import Operation
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.schema.object_key import ObjectKey

_WITH_TEMPLATES = dict.fromkeys(ROLLED_OUT, "apps/v1") | {"CronJob": "batch/v1"}


class UsersOutsideUndo:
    """Finds the workloads that an undo does not change, and that need an object which it deletes.

    An undo can come days later, so unlike a rollback, it also considers workloads without pods.
    Its methods raise ``ApiError`` if a retry may help.
    """

    def __init__(self, api: Api, operations: Iterable[Operation]) -> None:
        self._api = api
        self._planned = {target.key for own in operations for target in own.all_targets}
        self._needs: dict[str | None, dict[tuple[str, str], ObjectKey]] = {}
        """For each namespace: a workload that needs an object, by the object's kind and name."""

    async def against(self, operation: Operation) -> str | None:
        """Return why an operation on one object has to be left out; None if it does not."""
        target = operation.one
        if not (operation.is_deletion and target.group_kind in USED_BY_PODS):
            return None
        try:
            live = await self._api.get(await path_of(self._api, target))
        except RefusedError:
            return None  # The dry run reports it.
        if target.namespace not in self._needs:
            self._needs[target.namespace] = await self._needs_in(target.namespace)
        user = self._needs[target.namespace].get((live["kind"], name_of(live)[1]))
        user = user or await new_user(self._api, live, self._planned)
        return user and f"{user} uses {target.described} now, so it is not deleted."

    async def _needs_in(self, namespace: str | None) -> dict[tuple[str, str], ObjectKey]:
        needs: dict[tuple[str, str], ObjectKey] = {}
        for kind, api_version in _WITH_TEMPLATES.items():
            path = ObjectPath(api_version, f"{kind.lower()}s", namespace)
            with suppress(RefusedError):
                async for workload in self._api.select(path):
                    name = key_of(kind, workload)
                    if name not in self._planned:
                        needs |= dict.fromkeys(_needed_by(workload), name)
        return needs


def _needed_by(workload: JsonObject) -> Iterator[tuple[str, str]]:
    for spec, kind in product((part(workload, *path) for path in POD_SPECS[1:]), USED_BY_PODS):
        names = required_config_maps(spec) if kind == "ConfigMap" else references(spec, kind)
        yield from ((kind, name) for name in names)


async def new_user(api: Api, live: JsonObject, planned: Collection[ObjectKey]) -> ObjectKey | None:
    """Name a workload or pod, other than the ``planned`` ones, that has begun to use an object.

    Returns None if there is none, or if the pods may not be listed.
    """
    kind, (namespace, name) = live["kind"], name_of(live)
    if kind not in USED_BY_PODS or live["apiVersion"] != "v1":
        return None
    created = datetime.fromisoformat(live["metadata"]["creationTimestamp"])

    def is_new_user(pod: Pod) -> bool:
        is_new = pod.is_active and is_created_since(pod, created)
        is_outside = pod.workload_key not in planned
        return is_new and is_outside and name in pod.spec.references(kind)

    try:
        users = await list_pods(api, namespace, fields=NOT_ENDED, keep=is_new_user)
    except RefusedError:
        return None
    return users[0].workload_key if users else None
