"""Finds pods that have to be deleted before a StatefulSet can be rolled out.

A StatefulSet replaces no pod until all are ready. A pod with a broken template never is, so it also
keeps a better template from being used. Kubernetes calls its deletion a forced rollback.
"""

from collections.abc import Sequence

import structlog

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import number, part
from countersign.cluster.pods import Pod, selected_pods
from countersign.errors import ApiError
from countersign.operations.delete_pod import DeletePod
from countersign.operations.model.operation import MAX_TARGETS, Operation
from countersign.operations.model.target import Target
from countersign.schema.object_key import ObjectKey

log = structlog.get_logger()

_REVISION = "controller-revision-hash"


async def deletion_of_blocking_pods(api: Api, path: ObjectPath) -> Operation | None:
    """Return the operation that deletes the pods that block a StatefulSet; None if none do.

    The result is also None if the pods cannot be read, or if ``path`` is of another kind.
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
    """Return the unready pods of a StatefulSet that prevent its rollout, with an older template."""
    return [pod for pod in own_pods if waits_for_ready_pods(live) and _blocks(pod, live)]


def deletion_of(blocking: Sequence[Pod]) -> Operation:
    """Return the operation that deletes these pods, up to the limit of one operation's targets."""
    names = sorted((pod.namespace, pod.name) for pod in blocking)[:MAX_TARGETS]
    return DeletePod(targets=tuple(Target(kind="Pod", name=n, namespace=ns) for ns, n in names))


def waits_for_ready_pods(live: JsonObject) -> bool:
    """Whether a StatefulSet replaces pods only while all are ready, so a rollout can get stuck."""
    spec = part(live, "spec")
    is_ordered = spec.get("podManagementPolicy") != "Parallel"
    return is_ordered and part(spec, "updateStrategy").get("type") != "OnDelete"


def gets_template(pod: Pod, live: JsonObject) -> bool:
    """Whether the replacement of a pod gets the present template, despite a partition."""
    rolling = part(live, "spec", "updateStrategy", "rollingUpdate")
    ordinal = pod.name.rpartition("-")[2]
    return ordinal.isdecimal() and int(ordinal) >= number(rolling, "partition")


def _blocks(pod: Pod, live: JsonObject) -> bool:
    """Whether a pod is unready and outdated, and its replacement would get the new template."""
    status, (namespace, name) = part(live, "status"), name_of(live)
    # The status names the revision of an older template until the controller has seen the new one.
    if number(status, "observedGeneration") < number(part(live, "metadata"), "generation"):
        return False
    if pod.workload != ObjectKey(namespace, "StatefulSet", name) or pod.is_ready or pod.is_leaving:
        return False
    is_outdated = pod.labels.get(_REVISION) != status.get("updateRevision")
    return is_outdated and gets_template(pod, live)
