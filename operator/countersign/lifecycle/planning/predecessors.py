"""Compares a new object with its predecessor: an object or a manifest that had the same name.

The API server cannot do that in a dry run, because the name is still taken. So one side has the
server's defaults, and the other may not. A default that this module does not know is shown as a
difference, which is safer than hiding a field that someone has set.
"""

import re
from typing import Any

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import built_in
from countersign.cluster.objects import part
from countersign.operations.model.change import Change, compact
from countersign.operations.objects import quantities
from countersign.operations.objects.differences import (
    ABSENT,
    ITEMIZED,
    LAST_APPLIED,
    Difference,
    Path,
    compare,
    path_text,
)
from countersign.operations.objects.fields import owners, value_at
from countersign.operations.objects.hiding import differences
from countersign.operations.objects.images import split_image
from countersign.operations.objects.managed_fields import entries_of
from countersign.operations.objects.revisions import TEMPLATE_RECORDS
from countersign.schema.models import is_our_key

_METADATA = ("labels", "annotations", "finalizers", "ownerReferences")
_RECORDS = (LAST_APPLIED, *TEMPLATE_RECORDS, "deployment.kubernetes.io/revision")
_ITEM = r"\[[^\]]*\]"
_SPEC = r"spec\.(?:jobTemplate\.spec\.)?"
_POD = rf"{_SPEC}(?:template\.spec\.)?"
_CONTAINER = rf"{_POD}(?:initC|c)ontainers{_ITEM}\."
_DEFAULTS = {
    _SPEC: (
        r"(?:replicas|completions|parallelism|failedJobsHistoryLimit)=1",
        r"(?:suspend|manualSelector|paused)=false",
        r"backoffLimit=6|completionMode=NonIndexed|podReplacementPolicy=TerminatingOrFailed",
        r"concurrencyPolicy=Allow|successfulJobsHistoryLimit=3",
        r"revisionHistoryLimit=10|progressDeadlineSeconds=600|minReadySeconds=0",
        r"(?:strategy|updateStrategy)\.type=RollingUpdate|podManagementPolicy=OrderedReady",
        r"strategy\.rollingUpdate\.max\w+=25%",
        r"updateStrategy\.rollingUpdate\.(?:maxUnavailable=1|maxSurge=0|partition=0)",
        r"persistentVolumeClaimRetentionPolicy\.\w+=Retain",
        rf"volumeClaimTemplates{_ITEM}\.(?:apiVersion|kind|status\.phase)=.*",
        rf"(?:volumeClaimTemplates{_ITEM}\.spec\.)?volumeMode=Filesystem",
        r"type=ClusterIP|sessionAffinity=None|(?:in|ex)ternalTrafficPolicy=Cluster",
        rf"allocateLoadBalancerNodePorts=true|ports{_ITEM}\.protocol=TCP",
        r"(?:template\.|jobTemplate\.)?metadata(?:\.labels|\.annotations)?=\{\}",
    ),
    _POD: (
        r"dnsPolicy=ClusterFirst|restartPolicy=Always|schedulerName=default-scheduler",
        r"terminationGracePeriodSeconds=30|enableServiceLinks=true|host(?:Network|PID|IPC)=false",
        r"(?:securityContext|nodeSelector|affinity)=\{\}|priorityClassName=",
        rf"volumes{_ITEM}\.(?:\w+\.defaultMode=420|hostPath\.type=|\w+\.readOnly=false)",
    ),
    _CONTAINER: (
        r"terminationMessagePath=/dev/termination-log|terminationMessagePolicy=File",
        r"(?:securityContext|resources(?:\.limits|\.requests)?)=\{\}|(?:stdin|tty)=false",
        rf"ports{_ITEM}\.protocol=TCP|volumeMounts{_ITEM}\.(?:readOnly=false|subPath=)",
        rf"env{_ITEM}\.(?:value=|valueFrom\.fieldRef\.apiVersion=v1)",
        rf"env{_ITEM}\.valueFrom\.resourceFieldRef\.divisor=0",
        r"(?:\w+Probe|lifecycle\.\w+)\.httpGet\.scheme=HTTP",
        r"\w+Probe\.(?:timeoutSeconds=1|periodSeconds=10|initialDelaySeconds=0)",
        r"\w+Probe\.(?:successThreshold=1|failureThreshold=3)",
    ),
}
"""The values that mean the same as a missing field, as ``path=value``, by the start of the path."""
_DEFAULT = re.compile("|".join(f"{start}(?:{'|'.join(own)})" for start, own in _DEFAULTS.items()))
_JOB_LABELS = (
    ("metadata", "labels"),
    ("spec", "template", "metadata", "labels"),
    ("spec", "selector", "matchLabels"),
)
_GENERATED = re.compile(r"(?:batch\.kubernetes\.io/)?(?:controller-uid|job-name)")
_QUANTITY = re.compile(r".*\.(?:resources\.(?:limits|requests)\b.*|sizeLimit)")


def changes_since(old: JsonObject, new: JsonObject, written: object = None) -> list[Change]:
    """Return how ``new`` differs from ``old``, each of which is a manifest or a whole object.

    Values are hidden as in a change of ``old``. If ``new`` is the result of a dry run, ``written``
    has to be the requester's manifest.
    """
    before, after = _content(old), _content(new)
    version = str(part(old, "metadata").get("resourceVersion", ""))
    changes = differences(before, after, str(new.get("kind")), version, written or new)
    found = zip(compare(before, after), changes, strict=True)
    return [change for difference, change in found if _is_real(difference, old, new)]


def _content(body: JsonObject) -> JsonObject:
    """Return an object without its identity, its status and the records of tools."""
    metadata = part(body, "metadata")
    annotations = {
        key: value
        for key, value in part(metadata, "annotations").items()
        if key not in _RECORDS and not is_our_key(key)
    }
    kept = {key: metadata.get(key) for key in _METADATA} | {"annotations": annotations}
    own = {key: value for key, value in body.items() if key not in ("kind", "status")}
    content: JsonObject = _without_nulls(own | {"metadata": {k: v for k, v in kept.items() if v}})
    return {"metadata": {}} | content


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_nulls(item) for key, item in value.items() if item is not None}
    return list(map(_without_nulls, value)) if isinstance(value, list) else value


def _is_real(difference: Difference, old: JsonObject, new: JsonObject) -> bool:
    """Whether a difference is more than a default or another spelling."""
    path, before, after = difference.path, difference.before, difference.after
    if before is ITEMIZED:
        return False
    if before is ABSENT:
        return not _is_default(new, path, after)
    if after is ABSENT:
        # No manager owns what admission or the API server has added, such as an address.
        is_added = bool(entries_of(old)) and not owners(old, path)
        return not (is_added or _is_default(old, path, before))
    is_quantity = _is_built_in(old) and _QUANTITY.fullmatch(path_text(path))
    return not (is_quantity and quantities.same(str(before), str(after)))


def _is_built_in(body: JsonObject) -> bool:
    return built_in(str(body.get("kind")), body.get("apiVersion")) is not None


def _is_default(body: JsonObject, path: Path, value: Any) -> bool:
    """Whether the object would have this value even if its manifest lacked the field."""
    if not _is_built_in(body):
        return False
    parent = value_at(body, path[:-1])
    match path:
        case _ if body["kind"] == "Job" and path[:-1] in _JOB_LABELS:
            return _is_generated_label(body, path)
        case "spec", *_, "spec", "serviceAccount":
            return bool(value == parent.get("serviceAccountName"))
        case "spec", *_, "containers" | "initContainers", _, "imagePullPolicy":
            is_latest = split_image(str(parent.get("image")))[1] in ("", "latest")
            return bool(value == ("Always" if is_latest else "IfNotPresent"))
        case "spec", "ports", _, "targetPort":
            return bool(value == parent.get("port"))
        case _:
            text = value if isinstance(value, str) else compact(value)
            return value == [] or _DEFAULT.fullmatch(f"{path_text(path)}={text}") is not None


def _is_generated_label(job: JsonObject, path: Path) -> bool:
    """Whether a Job has a label only to find its pods, or as a copy of those of its pods."""
    own, of_pods, _ = (part(job, *place) for place in _JOB_LABELS)
    # A stored Job whose manifest had no labels has those of its pods, including the generated ones.
    is_copy = path[0] == "metadata" and own == of_pods and any(map(_GENERATED.fullmatch, own))
    is_generated = _GENERATED.fullmatch(path[-1]) and not part(job, "spec").get("manualSelector")
    return is_copy or bool(is_generated)
