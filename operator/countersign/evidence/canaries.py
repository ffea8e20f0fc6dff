"""Tells an idle Deployment from one whose template another controller releases as a canary."""

from __future__ import annotations

from countersign.cluster.interface import Api, ObjectPath
from countersign.errors import ApiError, is_transient
from countersign.evidence.baseline import Snapshot
from countersign.operations.impact.argo_rollout_pods import using_template


async def is_template(api: Api, snapshot: Snapshot) -> bool:
    """Whether a Deployment is known to want no pods because Flagger or a Rollout runs its template.

    Flagger serves from a copy whose name ends with ``-primary``. Raises a transient ``ApiError``.
    """
    workload, live = snapshot.workload, snapshot.live
    if workload.kind != "Deployment" or live is None or snapshot.desired:
        return False
    primary = ObjectPath("apps/v1", "deployments", workload.namespace, f"{workload.name}-primary")
    try:
        await api.get(primary)
    except ApiError as error:
        if is_transient(error):
            raise
        return bool(await using_template(api, live))
    return True
