"""Finds pods that have to be deleted before a StatefulSet can be rolled out.

A StatefulSet replaces no pod until all are ready. A pod with a broken template never is, so it also
keeps a better template from being used. Kubernetes calls its deletion a forced rollback.
"""

from __future__ import annotations

from collections.abc import Sequence

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import Workload, name_of
from countersign.cluster.objects import number, part
from countersign.cluster.pods import Pod, selected_pods
from countersign.errors import ApiError
from countersign.operations.delete_pod import DeletePod
from countersign.operations.model.operation import MAX_TARGETS, Operation
from countersign.operations.model.target import Target

log = structlog.get_logger()

_REVISION = "controller-revision-hash"


async def deletion_of_blocking_pods(api: Api, path: ObjectPath) -> Operation | None:
    """The deletion of unready pods that do not have the present template; None if there are none.

    Never raises ``ApiError``: what cannot be read is left out.
    """
    if path.plural != "statefulsets":
        return None
    try:
        live = await api.get(path)
        own_pods = await selected_pods(api, live, "StatefulSet")
    except ApiError as error:
        log.info("pods that block a rollout could not be read", error=str(error))
        return None
    blocking = blocking_pods(live, own_pods)
    return deletion_of(blocking) if blocking else None


def blocking_pods(live: JsonObject, own_pods: Sequence[Pod]) -> list[Pod]:
    """The unready pods of a StatefulSet that do not have its present template."""
    return [pod for pod in own_pods if waits_for_ready_pods(live) and _blocks(pod, live)]


def deletion_of(blocking: Sequence[Pod]) -> Operation:
    names = sorted((pod.namespace, pod.name) for pod in blocking)[:MAX_TARGETS]
    return DeletePod(targets=tuple(Target(kind="Pod", name=n, namespace=ns) for ns, n in names))


def waits_for_ready_pods(live: JsonObject) -> bool:
    """Whether the rollouts of a StatefulSet can get stuck."""
    spec = part(live, "spec")
    is_ordered = spec.get("podManagementPolicy") != "Parallel"
    return is_ordered and part(spec, "updateStrategy").get("type") != "OnDelete"


def gets_template(pod: Pod, live: JsonObject) -> bool:
    """Whether the replacement of a pod gets the present template, despite a partition."""
    rolling = part(live, "spec", "updateStrategy", "rollingUpdate")
    ordinal = pod.name.rpartition("-")[2]
    return ordinal.isdecimal() and int(ordinal) >= number(rolling, "partition")


def _blocks(pod: Pod, live: JsonObject) -> bool:
    status, (namespace, name) = part(live, "status"), name_of(live)
    return (
        number(status, "observedGeneration") >= number(part(live, "metadata"), "generation")
        and pod.workload == Workload(namespace, "StatefulSet", name)
        and pod.labels.get(_REVISION) != status.get("updateRevision")
        and not (pod.is_ready or pod.is_leaving)
        and gets_template(pod, live)
    )
