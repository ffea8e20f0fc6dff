"""Finds out whether others depend on an object that a rollback or an undo would delete."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime

from countersign.cluster.interface import Api, JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.pods import NOT_ENDED, Pod, list_pods
from countersign.errors import ApiError, is_transient
from countersign.evidence.pods.pod_state import is_created_since
from countersign.operations.model.affected_pods import USED_BY_PODS


async def new_user(api: Api, live: JsonObject, planned: Collection[str]) -> str | None:
    """Name a workload or pod, other than the ``planned`` ones, that has begun to use an object.

    Returns None if there is none, or if the pods may not be listed.
    """
    kind, (namespace, name) = live["kind"], name_of(live)
    if kind not in USED_BY_PODS or live["apiVersion"] != "v1":
        return None
    created = datetime.fromisoformat(live["metadata"]["creationTimestamp"])

    def is_new_user(pod: Pod) -> bool:
        is_new = pod.is_active and is_created_since(pod, created)
        is_outside = pod.workload_name not in planned
        return is_new and is_outside and name in pod.spec.references(kind)

    try:
        users = await list_pods(api, namespace, fields=NOT_ENDED, keep=is_new_user)
    except ApiError as error:
        if is_transient(error):
            raise
        return None
    return users[0].workload_name if users else None
