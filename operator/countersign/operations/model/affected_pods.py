"""Which pods an operation affects.

For a workload, this follows from the object itself: its template has the pods' labels, and its
status their number. Other pods have to be looked up (``PodSearch``).
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from countersign.cluster.interface import JsonObject
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import (
    escape_field_value,
    int_or_percent,
    listed,
    number,
    part,
    strings,
)
from countersign.cluster.pods import NOT_ENDED, Pod
from countersign.operations.model.change import Change, touches
from countersign.operations.model.target import Target
from countersign.schema.object_key import ObjectKey

POD_CONTROLLERS = frozenset(
    {"Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController"}
)
USED_BY_PODS = frozenset({"ConfigMap", "PersistentVolumeClaim", "Secret", "ServiceAccount"})
ROLLOUT_SETTINGS = ("spec.strategy", "spec.updateStrategy", "spec.paused")
_LABELS = "metadata.labels"
_MARKS = (_LABELS, "metadata.annotations")


@dataclass(frozen=True)
class Disruption:
    """Pods with the same labels that are replaced, removed or stopped.

    ``pods``: their number.
    ``unavailable``: how many ready pods are missing at the same time, beyond what the workload's
    own rollout strategy allows.
    ``scaled_down``: by how much the wanted number of pods decreases.
    ``all_replicas``: whether there is a time without any ready replica.
    """

    workload: ObjectKey
    labels: Mapping[str, str] = field(default_factory=dict)
    pods: int = 0
    unavailable: int = 0
    scaled_down: int = 0
    all_replicas: bool = False

    def combined(self, other: Disruption) -> Disruption:
        """Two disruptions of the same workload at the same time."""
        return replace(
            self,
            pods=max(self.pods, other.pods),
            unavailable=max(self.unavailable, other.unavailable),
            scaled_down=max(self.scaled_down, other.scaled_down),
            all_replicas=self.all_replicas or other.all_replicas,
        )


@dataclass(frozen=True)
class PodSearch:
    """A query for pods, and a condition that the results have to meet.

    ``namespace``: None for all namespaces.
    ``stops``: whether the pods stop. If not, they use an object that changes or is deleted.
    ``whole_namespace``: whether the namespace loses all its pods.
    ``leave_node``: whether their replacements have to run on another node.
    """

    namespace: str | None
    matches: Callable[[Pod], bool]
    fields: str = ""
    labels: str = ""
    stops: bool = True
    whole_namespace: bool = False
    leave_node: bool = False

    @property
    def query(self) -> tuple[str | None, str, str]:
        """What is asked for: namespace, labels and fields."""
        return self.namespace, self.labels, self.fields


@dataclass(frozen=True)
class AffectedPods:
    """The pods that an operation affects: those of a workload, a single pod, or a search.

    ``services`` are Services that the operation changes itself, ``workloads`` those that it affects
    although no pod stops. ``unknown`` describes what cannot be found out.
    """

    disruption: Disruption | None = None
    pod: Pod | None = None
    search: PodSearch | None = None
    services: tuple[str, ...] = ()
    workloads: tuple[ObjectKey, ...] = ()
    unknown: str = ""


NO_PODS = AffectedPods()


def of_rollout(kind: str, changes: Sequence[Change], live: JsonObject) -> AffectedPods:
    """The pods that a change of the pod template replaces; no pods for kinds without one."""
    if kind in POD_CONTROLLERS and changes:
        return AffectedPods(disruption=rollout(kind, live))
    return single_pod(live) if kind == "Pod" and changes else NO_PODS


def single_pod(live: JsonObject) -> AffectedPods:
    """The pod, unless it has ended or is a static pod, which the API cannot stop."""
    pod = Pod.of(live)
    return NO_PODS if pod.has_ended or pod.is_static else AffectedPods(pod=pod)


def loses_label(changes: Sequence[Change]) -> bool:
    """Whether a label is removed or gets another value, so that a selector may no longer match."""
    return any(each.path.is_within(_LABELS) and each.before is not None for each in changes)


def of_unknown_kind(target: Target) -> AffectedPods:
    """Report the affected pods of a custom kind as unknown: its controller may do anything."""
    what = target.key
    return AffectedPods(
        unknown=f"the effect on the pods of {what}, which depends on its controller"
    )


def that_use(target: Target, changes: Sequence[Change]) -> AffectedPods:
    """The pods that use a ConfigMap, Secret, claim or service account; no pods for other kinds.

    Labels and annotations do not matter to them, except those of a service account, which can
    grant a cloud role.
    """
    is_account = target.group_kind == "ServiceAccount"
    matters = any(is_account or not each.path.is_within(*_MARKS) for each in changes)
    return that_refer_to(target) if matters else NO_PODS


def that_refer_to(target: Target) -> AffectedPods:
    """The pods that refer to an object, such as a ConfigMap, which may not exist yet.

    Pods wait for a missing object, unless their reference is optional. They keep running if an
    object is deleted, but their replacements cannot start.
    """
    if (kind := target.group_kind) not in USED_BY_PODS:
        return NO_PODS

    def refers(pod: Pod) -> bool:
        return pod.is_active and target.name in pod.spec.references(kind)

    return AffectedPods(search=PodSearch(target.namespace, refers, NOT_ENDED, stops=False))


def on_node(live: JsonObject, matches: Callable[[Pod], bool], labels: str = "") -> AffectedPods:
    """The pods on the node ``live`` that match."""
    name = str(part(live, "metadata").get("name"))
    fields = f"spec.nodeName={escape_field_value(name)}"
    search = PodSearch(None, matches, fields=fields, labels=labels, leave_node=True)
    return AffectedPods(search=search)


def rollout(kind: str, live: JsonObject, *, strategy_changes: bool = False) -> Disruption:
    """Return the disruption when the workload's rollout strategy replaces its replicas.

    With ``strategy_changes``, the new strategy is not known and the worst one is assumed.
    """
    nothing, (replicas, ready) = _no_disruption(kind, live), _count_replicas(kind, live)
    if not strategy_changes:
        if _replaces_no_pods(kind, live):
            return nothing
        if kind == "StatefulSet":
            replicas = min(replicas, above_partition(live))
    all_replicas = ready > 0 and (strategy_changes or _may_stop_all(kind, live))
    return replace(
        nothing, pods=replicas, unavailable=ready if all_replicas else 0, all_replicas=all_replicas
    )


def continued_rollout(kind: str, changes: Sequence[Change], live: JsonObject) -> Disruption:
    """The pods without the present template, which new settings for its rollout let it replace."""
    settings = [change for change in changes if touches([change], *ROLLOUT_SETTINGS)]
    status, after = part(live, "status"), live
    for change in settings:
        after = _with_setting(after, change.path, change.after)
    whole = rollout(kind, after)
    updated = number(status, "updatedReplicas") or number(status, "updatedNumberScheduled")
    if not settings or whole.pods <= updated:
        return _no_disruption(kind, live)
    return replace(whole, pods=whole.pods - updated)


def _with_setting(parent: JsonObject, keys: Sequence[str], text: str | None) -> JsonObject:
    """Return a copy with the new value of a change, which is a number, a Boolean or a word."""
    key, others = keys[0], {name: value for name, value in parent.items() if name != keys[0]}
    if keys[1:]:
        return others | {key: _with_setting(part(parent, key), keys[1:], text)}
    if text is None or text == "false":
        return others
    return others | {key: int(text) if text.isdecimal() else text == "true" or text}


def scaled(kind: str, live: JsonObject, wanted: int) -> Disruption:
    """Return the disruption when a workload is scaled to ``wanted`` replicas: its surplus pods."""
    replicas, ready = _count_replicas(kind, live)
    removed = max(0, replicas - wanted)
    # A StatefulSet removes the highest ordinals, other workloads the pods that are not ready.
    removed_unready = 0 if kind == "StatefulSet" else replicas - ready
    return replace(
        _no_disruption(kind, live),
        pods=removed,
        unavailable=min(ready, max(0, removed - removed_unready)),
        scaled_down=removed if wanted else 0,
        all_replicas=wanted == 0 and ready > 0,
    )


def deleted(kind: str, live: JsonObject) -> Disruption:
    """Return the disruption when a workload is deleted with all its pods."""
    replicas, ready = _count_replicas(kind, live)
    nothing = _no_disruption(kind, live)
    return replace(nothing, pods=replicas, unavailable=ready, all_replicas=ready > 0)


def _no_disruption(kind: str, live: JsonObject) -> Disruption:
    job = ("jobTemplate", "spec") if kind == "CronJob" else ()
    labels = strings(live, "spec", *job, "template", "metadata", "labels")
    namespace, name = name_of(live)
    return Disruption(ObjectKey(namespace, kind, name), labels)


def _count_replicas(kind: str, live: JsonObject) -> tuple[int, int]:
    """The number of all replicas and of ready ones.

    Both are the wanted number until the workload's controller has written a status.
    """
    status = part(live, "status")
    if kind == "CronJob":
        jobs = len(listed(status, "active"))
        return jobs, jobs
    if kind == "Job":
        return number(status, "active"), number(status, "ready")
    if kind == "DaemonSet":
        wanted = number(status, "desiredNumberScheduled")
        ready = number(status, "numberReady", number(status, "numberAvailable"))
        return number(status, "currentNumberScheduled", wanted), ready
    if "observedGeneration" not in status:
        return (_wanted(live),) * 2
    return number(status, "replicas"), number(status, "readyReplicas")


def _wanted(live: JsonObject) -> int:
    return number(part(live, "spec"), "replicas")


def _replaces_no_pods(kind: str, live: JsonObject) -> bool:
    """Whether a new template leaves the existing pods as they are."""
    spec = part(live, "spec")
    if kind == "Deployment":
        return spec.get("paused") is True
    on_delete = part(spec, "updateStrategy").get("type") == "OnDelete"
    return on_delete or kind in {"ReplicaSet", "ReplicationController"}


def _may_stop_all(kind: str, live: JsonObject) -> bool:
    """Whether the rollout strategy allows all replicas to be missing at the same time."""
    if kind not in ("Deployment", "DaemonSet") and above_partition(live) < _wanted(live):
        return False
    return max_unavailable(kind, live) >= _desired(kind, live)


def max_unavailable(kind: str, live: JsonObject) -> int:
    """Return how many pods a rollout may take down at the same time; all if that is unknown."""
    of, strategy = _desired(kind, live), part(live, "spec", "strategy")
    if strategy.get("type") == "Recreate":
        return of
    if kind == "Deployment":
        rolling = part(strategy, "rollingUpdate")
        unavailable = int_or_percent(rolling.get("maxUnavailable", "25%"), of, up=False)
        surge = int_or_percent(rolling.get("maxSurge", "25%"), of, up=True)
        if unavailable == 0 and surge == 0:
            unavailable = 1  # Its controller does the same, because no pod could be replaced.
    else:  # It is 0 in a DaemonSet with maxSurge.
        rolling = part(live, "spec", "updateStrategy", "rollingUpdate")
        unavailable = int_or_percent(rolling.get("maxUnavailable", 1), of, up=kind == "DaemonSet")
        if kind == "StatefulSet" and unavailable == 0:
            unavailable = 1  # Its controller rounds a percentage down, but not below one.
    return of if unavailable is None else unavailable


def _desired(kind: str, live: JsonObject) -> int:
    if kind == "DaemonSet":
        return number(part(live, "status"), "desiredNumberScheduled")
    return _wanted(live)


def above_partition(live: JsonObject) -> int:
    """How many replicas of a StatefulSet a rollout replaces."""
    spec, of = part(live, "spec"), _wanted(live)
    first = number(part(spec, "ordinals"), "start")
    partition = number(part(spec, "updateStrategy", "rollingUpdate"), "partition")
    return max(0, min(of, first + of - partition))
