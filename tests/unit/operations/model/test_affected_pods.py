"""Which pods an operation affects, based on the operation and its object."""

from collections.abc import Callable
from typing import Any

from countersign.cluster.pods import NOT_ENDED, Pod
from countersign.operations.model.affected_pods import (
    NO_PODS,
    AffectedPods,
    Disruption,
    max_unavailable,
)
from countersign.operations.model.change import Change
from countersign.operations.model.operation import Operation
from countersign.schema.object_key import ObjectKey
from tests.support.for_each import for_each

Json = dict[str, Any]
SOME = (Change(field="spec.template.spec.containers[web].image", before="web:1", after="web:2"),)
WEB = ObjectKey("shop", "Deployment", "web")
LABELS = {"app": "web"}


def _on(kind: str, type_: str = "RestartRollout", **more: Any) -> Operation:
    target = {"kind": kind, "name": "web", "namespace": "shop"}
    if kind in {"Node", "Namespace"}:
        del target["namespace"]
    if kind == "Rollout":
        target["apiVersion"] = "argoproj.io/v1alpha1"
    return Operation.model_validate({"type": type_, "target": target, **more})


def _live(replicas: int = 4, ready: int | None = None, /, **spec: Any) -> Json:
    return {
        "metadata": {"name": "web", "namespace": "shop", "labels": {"other": "labels"}},
        "spec": {
            "replicas": replicas,
            "template": {"metadata": {"labels": LABELS}},
            **spec,
        },
        "status": {
            "observedGeneration": 1,
            "replicas": replicas,
            "readyReplicas": replicas if ready is None else ready,
        },
    }


def _daemons(there: int, ready: int, /, **strategy: Any) -> Json:
    live = _live(0, updateStrategy=strategy)
    live["status"] = {
        "desiredNumberScheduled": there,
        "currentNumberScheduled": there,
        "numberReady": ready,
    }
    return live


def _rolling(**fields: Any) -> Json:
    return {"type": "RollingUpdate", "rollingUpdate": fields}


def _scale(replicas: int) -> dict[str, Any]:
    return {"type_": "Scale", "scale": {"replicas": replicas}}


RESTART = _on("Deployment")
STATEFUL = _on("StatefulSet")
DAEMONS = _on("DaemonSet")
ONE_BY_ONE = (4, 0, 0, False)
AT_ONCE = (4, 4, 0, True)
NONE = (0, 0, 0, False)

LOSSES: dict[str, tuple[Operation, Json, tuple[int, int, int, bool]]] = {
    # pods, pods stopped together, reduction in desired replicas, everything
    "a restart replaces all replicas, little by little": (RESTART, _live(), ONE_BY_ONE),
    "a rollback as well": (_on("Deployment", "RollbackRollout"), _live(), ONE_BY_ONE),
    "a new image as well": (
        _on(
            "Deployment", "SetImage", setImage={"images": [{"container": "web", "image": "web:2"}]}
        ),
        _live(),
        ONE_BY_ONE,
    ),
    "Recreate takes all at once": (RESTART, _live(strategy={"type": "Recreate"}), AT_ONCE),
    "maxUnavailable of 100 % as well": (
        RESTART,
        _live(strategy=_rolling(maxUnavailable="100%")),
        AT_ONCE,
    ),
    "as many unavailable as there are as well": (
        RESTART,
        _live(strategy=_rolling(maxUnavailable=4)),
        AT_ONCE,
    ),
    "one less does not": (RESTART, _live(strategy=_rolling(maxUnavailable=3)), ONE_BY_ONE),
    "99 % of four does not": (RESTART, _live(strategy=_rolling(maxUnavailable="99%")), ONE_BY_ONE),
    "what is not a number is the worst": (
        RESTART,
        _live(strategy=_rolling(maxUnavailable="all")),
        AT_ONCE,
    ),
    "a single replica is replaced by one that came up before": (
        RESTART,
        _live(1),
        (1, 0, 0, False),
    ),
    "a single replica without surge is gone meanwhile": (
        RESTART,
        _live(1, strategy=_rolling(maxSurge=0, maxUnavailable="25%")),
        (1, 1, 0, True),
    ),
    "of two replicas without surge one stays": (
        RESTART,
        _live(2, strategy=_rolling(maxSurge=0, maxUnavailable="25%")),
        (2, 0, 0, False),
    ),
    "all unavailable without surge are all at once": (
        RESTART,
        _live(strategy=_rolling(maxSurge=0, maxUnavailable=4)),
        AT_ONCE,
    ),
    "where nothing is ready nothing is lost": (
        RESTART,
        _live(4, 0, strategy={"type": "Recreate"}),
        ONE_BY_ONE,
    ),
    "a paused Deployment replaces nothing": (
        _on("Deployment", "SetEnv", setEnv={"set": {"A": "1"}}),
        _live(paused=True),
        NONE,
    ),
    "a workload that no controller has seen has the pods that it wants": (
        RESTART,
        _live() | {"status": {}},
        ONE_BY_ONE,
    ),
    "a workload whose controller made no pod yet has none": (
        RESTART,
        _live() | {"status": {"observedGeneration": 1}},
        NONE,
    ),
    "a StatefulSet goes one by one": (STATEFUL, _live(), ONE_BY_ONE),
    "a StatefulSet of one replica is gone meanwhile": (STATEFUL, _live(1), (1, 1, 0, True)),
    "a StatefulSet replaces only what is above its partition": (
        STATEFUL,
        _live(updateStrategy=_rolling(partition=3)),
        (1, 0, 0, False),
    ),
    "a partition keeps one even if all others may go at once": (
        STATEFUL,
        _live(updateStrategy=_rolling(partition=1, maxUnavailable="100%")),
        (3, 0, 0, False),
    ),
    "a partition counts from the first ordinal": (
        STATEFUL,
        _live(ordinals={"start": 10}, updateStrategy=_rolling(partition=12)),
        (2, 0, 0, False),
    ),
    "OnDelete replaces nothing": (
        _on("StatefulSet", "SetEnv", setEnv={"set": {"A": "1"}}),
        _live(updateStrategy={"type": "OnDelete"}),
        NONE,
    ),
    "a DaemonSet goes one by one": (DAEMONS, _daemons(3, 3), (3, 0, 0, False)),
    "a DaemonSet on one node is gone meanwhile": (DAEMONS, _daemons(1, 1), (1, 1, 0, True)),
    "unless it may surge": (
        DAEMONS,
        _daemons(1, 1, **_rolling(maxSurge=1, maxUnavailable=0)),
        (1, 0, 0, False),
    ),
    "a DaemonSet's maxUnavailable that is not a number is the worst": (
        DAEMONS,
        _daemons(3, 3, **_rolling(maxUnavailable="all")),
        (3, 3, 0, True),
    ),
    "a DaemonSet's percentage is rounded up": (
        DAEMONS,
        _daemons(3, 3, **_rolling(maxUnavailable="67%")),
        (3, 3, 0, True),
    ),
    "a ReplicaSet's template is for pods to come": (
        _on("ReplicaSet", "SetEnv", setEnv={"set": {"A": "1"}}),
        _live(),
        NONE,
    ),
    "scaling up takes nothing": (_on("Deployment", **_scale(5)), _live(), NONE),
    "scaling down takes the difference": (
        _on("Deployment", **_scale(3)),
        _live(),
        (1, 1, 1, False),
    ),
    "scaling to zero takes all": (_on("Deployment", **_scale(0)), _live(), AT_ONCE),
    "scaling a single replica to zero takes it": (
        _on("Deployment", **_scale(0)),
        _live(1),
        (1, 1, 0, True),
    ),
    "scaling to zero where nothing is ready loses nothing ready": (
        _on("Deployment", **_scale(0)),
        _live(4, 0),
        (4, 0, 0, False),
    ),
    "unready replicas go first": (_on("Deployment", **_scale(2)), _live(4, 3), (2, 1, 2, False)),
    "in a StatefulSet the last ones go first": (
        _on("StatefulSet", **_scale(2)),
        _live(4, 3),
        (2, 2, 2, False),
    ),
    "resuming replaces what is not of the template": (
        _on("Deployment", "ResumeRollout"),
        _live(paused=True) | {"status": {"observedGeneration": 1, "replicas": 4, "readyReplicas": 4, "updatedReplicas": 3}},
        (1, 0, 0, False),
    ),
    "resuming with Recreate takes all at once": (
        _on("Deployment", "ResumeRollout"),
        _live(paused=True, strategy={"type": "Recreate"}),
        AT_ONCE,
    ),
    "resuming what is not paused replaces nothing": (
        _on("Deployment", "ResumeRollout"),
        _live(),
        NONE,
    ),
    "deleting a workload takes all": (_on("Deployment", "DeleteResource"), _live(), AT_ONCE),
    "resuming where all is of the template already replaces nothing": (
        _on("Deployment", "ResumeRollout"),
        _live(1, paused=True, strategy={"type": "Recreate"})
        | {
            "status": {
                "observedGeneration": 1,
                "replicas": 1,
                "readyReplicas": 1,
                "updatedReplicas": 1,
            }
        },
        NONE,
    ),
    "deleting a workload where nothing is ready loses nothing ready": (
        _on("Deployment", "DeleteResource"),
        _live(4, 0),
        (4, 0, 0, False),
    ),
    "deleting a Job takes what runs of it": (
        _on("Job", "DeleteResource"),
        _live() | {"status": {"active": 2, "ready": 1}},
        (2, 1, 0, True),
    ),
    "deleting a CronJob takes the Jobs that run": (
        _on("CronJob", "DeleteResource"),
        {
            "metadata": {"name": "web", "namespace": "shop"},
            "spec": {"jobTemplate": {"spec": {"template": {"metadata": {"labels": LABELS}}}}},
            "status": {"active": [{"name": "web-1"}]},
        },
        (1, 1, 0, True),
    ),
}  # fmt: skip


@for_each("what", LOSSES)
def test_pods_are_counted_from_the_workload_alone(what: str) -> None:
    operation, live, (pods, gone, fewer, everything) = LOSSES[what]
    workload = ObjectKey("shop", operation.one.kind, "web")
    assert operation.affected_pods(SOME, live) == AffectedPods(
        disruption=Disruption(workload, LABELS, pods, gone, fewer, everything)
    )


def _patch(kind: str, *changes: tuple[str, str | None]) -> tuple[Operation, tuple[Change, ...]]:
    made = tuple(Change(field=field, before="x", after=after) for field, after in changes)
    return _on(kind, "Patch", patch={"patch": "{}"}), made


PATCHES: dict[str, tuple[tuple[Operation, tuple[Change, ...]], Json, tuple[int, bool]]] = {
    "a patch of the template replaces all": (
        _patch("Deployment", ("spec.template.spec.containers[web].image", "web:2")),
        _live(),
        (4, False),
    ),
    "a patch of the whole spec as well": (_patch("Deployment", ("spec", "…")), _live(), (4, True)),
    "a patch of labels replaces nothing": (
        _patch("Deployment", ("metadata.labels[template]", "1")),
        _live(),
        (0, False),
    ),
    "a field that only begins like the template replaces nothing": (
        _patch("Deployment", ("spec.templates", "1")),
        _live(),
        (0, False),
    ),
    "a patch of the replicas takes the difference": (
        _patch("Deployment", ("spec.replicas", "1")),
        _live(),
        (3, False),
    ),
    "a patch to zero takes all at once": (
        _patch("Deployment", ("spec.replicas", "0")),
        _live(),
        (4, True),
    ),
    "replicas that are removed are one": (
        _patch("Deployment", ("spec.replicas", None)),
        _live(),
        (3, False),
    ),
    "replicas that are no number are none": (
        _patch("Deployment", ("spec.replicas", "1e1")),
        _live(),
        (4, True),
    ),
    "template and replicas together are all, at once where all go": (
        _patch("Deployment", ("spec.template.spec", "…"), ("spec.replicas", "0")),
        _live(),
        (4, True),
    ),
    "a new strategy with the template may take all at once": (
        _patch("Deployment", ("spec.strategy.type", "Recreate"), ("spec.template.spec", "…")),
        _live(),
        (4, True),
    ),
    "the template with fewer replicas is all, little by little": (
        _patch("Deployment", ("spec.template.spec", "…"), ("spec.replicas", "1")),
        _live(),
        (4, False),
    ),
    "the template with fewer replicas and Recreate is all at once": (
        _patch("Deployment", ("spec.template.spec", "…"), ("spec.replicas", "1")),
        _live(strategy={"type": "Recreate"}),
        (4, True),
    ),
    "a partition that may go protects nothing": (
        _patch("StatefulSet", ("spec.updateStrategy", "…"), ("spec.template.spec", "…")),
        _live(updateStrategy=_rolling(partition=3)),
        (4, True),
    ),
    "two replicas of a StatefulSet are replaced one by one": (
        _patch("StatefulSet", ("spec.template.spec", "…")),
        _live(2),
        (2, False),
    ),
    "a pause that may end protects nothing": (
        _patch("Deployment", ("spec.paused", None), ("spec.template.spec", "…")),
        _live(paused=True),
        (4, True),
    ),
    "a strategy alone takes nothing": (
        _patch("Deployment", ("spec.strategy.type", "Recreate")),
        _live() | {"status": _live()["status"] | {"updatedReplicas": 4}},
        (0, False),
    ),
    "a strategy lets a pending rollout replace the other pods": (
        _patch("Deployment", ("spec.strategy.rollingUpdate.maxUnavailable", "1")),
        _live() | {"status": _live()["status"] | {"updatedReplicas": 1}},
        (3, False),
    ),
    "resuming by patch is resuming": (
        _patch("Deployment", ("spec.paused", None)),
        _live(paused=True),
        (4, False),
    ),
}


@for_each("what", PATCHES)
def test_a_patch_affects_the_pods_that_its_fields_affect(what: str) -> None:
    (operation, changes), live, (pods, everything) = PATCHES[what]
    loss = operation.affected_pods(changes, live).disruption or Disruption(WEB)
    assert (loss.pods, loss.all_replicas) == (pods, everything)


NOTHING_TAKEN: dict[str, tuple[Operation, tuple[Change, ...]]] = {
    "a restart that changes nothing": (RESTART, ()),
    "a pause": (_on("Deployment", "PauseRollout"), SOME),
    "a label on a workload": (_on("Deployment", "Label", label={"set": {"a": "b"}}), SOME),
    "a label that changes on a workload": (
        _on("Deployment", "Label", label={"set": {"other": "x"}, "overwrite": True}),
        SOME,
    ),
    "an annotation on a pod": (_on("Pod", "Annotate", annotate={"set": {"a": "b"}}), SOME),
    "an image that a pod has already": (
        _on("Pod", "SetImage", setImage={"images": [{"container": "*", "image": "a"}]}),
        (),
    ),
    "a patch of a pod's annotations": _patch("Pod", ("metadata.annotations[a]", "b")),
    "a patch of a Job's labels": _patch("Job", ("metadata.labels[a]", "b")),
    "a patch of how often a Job is tried": _patch("Job", ("spec.backoffLimit", "1")),
    "a patch of a ConfigMap's labels": _patch("ConfigMap", ("metadata.labels[a]", "b")),
    "a patch of another kind's spec": _patch("Ingress", ("spec.rules", "…")),
    "a deletion of an unknown kind that leaves what it owns": (
        _on("Rollout", "DeleteResource", deleteResource={"cascade": "orphan"}),
        SOME,
    ),
    "a new label on a pod": (_on("Pod", "Label", label={"set": {"a": "b"}}), SOME),
    "a label that a pod has already": (
        _on("Pod", "Label", label={"set": {"other": "labels"}}),
        (),
    ),
    "a label that is removed and not there": (_on("Pod", "Label", label={"remove": ["a"]}), SOME),
    "a cordon": (_on("Node", "CordonNode"), SOME),
    "a taint NoSchedule": (
        _on("Node", "TaintNode", taintNode={"add": [{"key": "a", "effect": "NoSchedule"}]}),
        SOME,
    ),
    "a taint that is there already": (
        _on("Node", "TaintNode", taintNode={"add": [{"key": "a", "effect": "NoExecute"}]}),
        (),
    ),
    "running a Job": (_on("CronJob", "RunJob"), SOME),
    "a deletion that leaves the pods": (
        _on("Deployment", "DeleteResource", deleteResource={"cascade": "orphan"}),
        SOME,
    ),
    "an image for Jobs to come": (
        _on("CronJob", "SetImage", setImage={"images": [{"container": "*", "image": "a"}]}),
        SOME,
    ),
}


@for_each("what", NOTHING_TAKEN)
def test_harmless_operations_affect_no_pods(what: str) -> None:
    operation, changes = NOTHING_TAKEN[what]
    assert operation.affected_pods(changes, _live()) == NO_PODS


def _affected(
    planned: tuple[Operation, tuple[Change, ...]], live: Json | None = None
) -> AffectedPods:
    operation, changes = planned
    return operation.affected_pods(changes, live or _live())


@for_each(
    ("type_", "more"),
    [
        ("DeletePod", {}),
        ("EvictPod", {}),
        ("DeleteResource", {}),
        ("SetImage", {"setImage": {"images": [{"container": "*", "image": "a"}]}}),
        ("Label", {"label": {"set": {"other": "x"}, "overwrite": True}}),
        ("Label", {"label": {"remove": ["other"]}}),
    ],
)
def test_an_operation_on_a_pod_affects_only_that_pod(type_: str, more: Json) -> None:
    live = _live()
    assert _on("Pod", type_, **more).affected_pods(SOME, live) == AffectedPods(pod=Pod.of(live))
    ended = live | {"status": {"phase": "Succeeded"}}
    assert _on("Pod", type_, **more).affected_pods(SOME, ended) == NO_PODS
    mirrored = {"annotations": {"kubernetes.io/config.mirror": "x"}}
    static = live | {"metadata": live["metadata"] | mirrored}
    assert _on("Pod", type_, **more).affected_pods(SOME, static) == NO_PODS


def test_a_service_is_named_where_it_is_what_changes() -> None:
    assert _on("Service", "DeleteResource").affected_pods(SOME, _live()).services == ("shop/web",)
    assert _affected(_patch("Service", ("spec.selector[app]", "db"))).services == ("shop/web",)
    assert _affected(_patch("Service", ("metadata.labels[a]", "b"))) == NO_PODS


def test_the_affected_pods_of_an_unknown_kind_are_unknown() -> None:
    operation, changes = _patch("Rollout", ("spec.template.spec", "…"))
    assert "Rollout shop/web" in operation.affected_pods(changes, _live()).unknown
    assert "Rollout shop/web" in _on("Rollout", "DeleteResource").affected_pods((), _live()).unknown
    assert (
        _on("Rollout", "Label", label={"set": {"a": "b"}}).affected_pods(SOME, _live()) == NO_PODS
    )


def test_a_deployment_of_another_group_is_an_unknown_kind() -> None:
    operation = Operation.model_validate(
        {
            "type": "DeleteResource",
            "target": {
                "apiVersion": "example.org/v1",
                "kind": "Deployment",
                "name": "web",
                "namespace": "shop",
            },
        }
    )
    assert operation.affected_pods((), _live()).unknown


# --- Pods that have to be looked up ---------------------------------------------------------------


def _pod(owner: str | None = "ReplicaSet", **more: Any) -> Pod:
    owners = [{"kind": owner, "name": "web-1", "controller": True}] if owner else []
    live = {
        "metadata": {"name": "web-1-x", "namespace": "shop", "ownerReferences": owners}
        | more.pop("metadata", {}),
        "spec": more.pop("spec", {}),
        "status": {"phase": "Running"} | more,
    }
    return Pod.of(live)


EMPTY_DIR = {"volumes": [{"name": "tmp", "emptyDir": {}}]}
DRAINS: dict[str, tuple[Json, Pod, bool]] = {
    "a pod that is made again is evicted": ({}, _pod(), True),
    "a pod of a DaemonSet stays": ({"ignoreDaemonSets": True}, _pod("DaemonSet"), False),
    "a static pod stays": (
        {"force": True},
        _pod(metadata={"annotations": {"kubernetes.io/config.mirror": "x"}}),
        False,
    ),
    "a pod that nobody makes again stays": ({}, _pod(None), False),
    "unless it is by force": ({"force": True}, _pod(None), True),
    "a pod with local data stays": ({}, _pod(spec=EMPTY_DIR), False),
    "unless its data may be lost": ({"deleteEmptyDirData": True}, _pod(spec=EMPTY_DIR), True),
    "a pod that has ended does not count": ({}, _pod(phase="Failed"), False),
    "a pod that is leaving does not count": (
        {},
        _pod(metadata={"deletionTimestamp": "2025-01-01T00:00:00Z"}),
        False,
    ),
}


@for_each("what", DRAINS)
def test_a_drain_takes_the_pods_that_kubectl_would_evict(what: str) -> None:
    flags, pod, taken = DRAINS[what]
    search = _on("Node", "DrainNode", drainNode=flags).affected_pods(SOME, _live()).search
    assert search is not None
    assert (search.namespace, search.fields) == (None, "spec.nodeName=web")
    assert search.matches(pod) is taken


def test_a_drain_evicts_only_the_pods_that_its_selector_matches() -> None:
    search = _affected((_on("Node", "DrainNode", drainNode={"podSelector": "a=b"}), ())).search
    assert search is not None
    assert search.labels == "a=b"


TOLERATIONS: dict[str, tuple[Json, bool]] = {
    "no toleration": ({}, True),
    "the same key and value": ({"key": "gpu", "value": "yes"}, False),
    "another value": ({"key": "gpu", "value": "no"}, True),
    "any value": ({"key": "gpu", "operator": "Exists"}, False),
    "another key": ({"key": "disk", "operator": "Exists"}, True),
    "everything": ({"operator": "Exists"}, False),
    "another effect": ({"operator": "Exists", "effect": "NoSchedule"}, True),
    "this effect": ({"operator": "Exists", "effect": "NoExecute"}, False),
    "for some seconds": ({"operator": "Exists", "tolerationSeconds": 300}, True),
    "an operator of tomorrow": ({"key": "gpu", "operator": "Gt", "value": "yes"}, True),
}


@for_each("what", TOLERATIONS)
def test_a_no_execute_taint_evicts_pods_that_do_not_tolerate_it(what: str) -> None:
    toleration, goes = TOLERATIONS[what]
    add = [{"key": "gpu", "value": "yes", "effect": "NoExecute"}]
    search = _on("Node", "TaintNode", taintNode={"add": add}).affected_pods(SOME, _live()).search
    assert search is not None
    assert search.matches(_pod(spec={"tolerations": [toleration] if toleration else []})) is goes


def test_of_two_taints_one_that_is_not_tolerated_is_enough() -> None:
    add = [{"key": key, "effect": "NoExecute"} for key in ("gpu", "disk")]
    search = _on("Node", "TaintNode", taintNode={"add": add}).affected_pods(SOME, _live()).search
    assert search is not None
    assert search.matches(_pod(spec={"tolerations": [{"key": "gpu", "operator": "Exists"}]}))
    assert not search.matches(_pod(spec={"tolerations": [{"operator": "Exists"}]}))
    assert not search.matches(_pod(phase="Succeeded"))


@for_each("field", ["spec.suspend", "spec.parallelism"])
def test_a_patch_that_stops_a_job_affects_its_running_pods(field: str) -> None:
    live = _live() | {"status": {"active": 2, "ready": 2}}
    loss = _affected(_patch("Job", (field, "0")), live).disruption
    assert loss == Disruption(WEB._replace(kind="Job"), LABELS, 2, 2, 0, all_replicas=True)


def test_combined_disruptions_have_the_greater_value_of_each_field() -> None:
    one = Disruption(WEB, LABELS, pods=4, unavailable=1, scaled_down=0, all_replicas=True)
    other = Disruption(WEB, LABELS, pods=2, unavailable=3, scaled_down=2)
    worst = Disruption(WEB, LABELS, pods=4, unavailable=3, scaled_down=2, all_replicas=True)
    assert one.combined(other) == other.combined(one) == worst


def test_deleting_a_namespace_or_a_node_takes_all_that_runs_there() -> None:
    of_namespace = _on("Namespace", "DeleteResource").affected_pods((), _live()).search
    of_node = _on("Node", "DeleteResource").affected_pods((), _live()).search
    assert of_namespace is not None
    assert of_node is not None
    assert (of_namespace.namespace, of_namespace.fields, of_namespace.whole_namespace) == (
        "web",
        NOT_ENDED,
        True,
    )
    assert (of_node.namespace, of_node.fields, of_node.whole_namespace) == (
        None,
        "spec.nodeName=web",
        False,
    )
    for search in (of_namespace, of_node):
        assert search.matches(_pod("DaemonSet"))
        assert not search.matches(_pod(phase="Succeeded"))


def _container(**fields: Any) -> Json:
    return {"containers": [{"name": "a", **fields}]}


USES: dict[str, tuple[str, Callable[[str], Json]]] = {
    "a claim": (
        "PersistentVolumeClaim",
        lambda name: {"volumes": [{"persistentVolumeClaim": {"claimName": name}}]},
    ),
    "a mounted ConfigMap": (
        "ConfigMap",
        lambda name: {"volumes": [{"name": "a", "configMap": {"name": name}}]},
    ),
    "a projected ConfigMap": (
        "ConfigMap",
        lambda name: {"volumes": [{"projected": {"sources": [{"configMap": {"name": name}}]}}]},
    ),
    "a variable from a ConfigMap": (
        "ConfigMap",
        lambda name: _container(
            env=[{"name": "A", "valueFrom": {"configMapKeyRef": {"name": name, "key": "k"}}}]
        ),
    ),
    "all variables of a ConfigMap": (
        "ConfigMap",
        lambda name: _container(envFrom=[{"configMapRef": {"name": name}}]),
    ),
    "a mounted Secret": (
        "Secret",
        lambda name: {"volumes": [{"name": "a", "secret": {"secretName": name}}]},
    ),
    "a Secret for images": ("Secret", lambda name: {"imagePullSecrets": [{"name": name}]}),
    "a service account": ("ServiceAccount", lambda name: {"serviceAccountName": name}),
}


@for_each("what", USES)
def test_an_object_matters_to_the_pods_that_use_it(what: str) -> None:
    kind, spec = USES[what]
    for of in ((_on(kind, "DeleteResource"), SOME), _patch(kind, ("data.a", "b"))):
        search = _affected(of).search
        assert search is not None
        assert (search.namespace, search.stops) == ("shop", False)
        assert search.matches(_pod(spec=spec("web")))
        assert not search.matches(_pod(spec=spec("other")))
        assert not search.matches(_pod(spec=_container(env=[{"name": "web", "value": "web"}])))
        assert not search.matches(_pod(spec=spec("web"), phase="Succeeded"))


def test_annotations_matter_to_pods_only_on_their_service_account() -> None:
    changes = (Change(field="metadata.annotations[a]", after="b"),)
    for kind, matters in {"ServiceAccount": True, "ConfigMap": False}.items():
        annotate = _on(kind, "Annotate", annotate={"set": {"a": "b"}})
        assert (annotate.affected_pods(changes, _live()) != NO_PODS) is matters


@for_each("after", ["dedicated=a:NoExecute", None])
def test_a_node_patch_that_evicts_pods_affects_all_of_them(after: str | None) -> None:
    search = _affected(_patch("Node", ("spec.taints[0]", after))).search
    assert (search is not None) is (after is not None)


@for_each("broken", [{}, {"spec": None}, {"spec": [], "status": "x", "metadata": 1}])
def test_an_object_with_missing_fields_causes_no_error(broken: Json) -> None:
    for of in (RESTART, STATEFUL, DAEMONS, _on("Deployment", **_scale(0))):
        assert of.affected_pods(SOME, broken).disruption is not None


def test_a_command_affects_its_pod_although_that_does_not_stop() -> None:
    command = _on("Pod", "Exec", exec={"command": ["date"]})
    assert command.affected_pods(SOME, _live()) == AffectedPods(
        workloads=(WEB._replace(kind="Pod"),)
    )


@for_each(
    ("kind", "percent", "count"),
    [("StatefulSet", "50%", 1), ("StatefulSet", "10%", 1), ("DaemonSet", "50%", 2)],
)
def test_a_percentage_of_unavailable_pods_is_rounded_as_the_controller_does(kind, percent, count):
    spec = {"replicas": 3, "updateStrategy": _rolling(maxUnavailable=percent)}
    assert max_unavailable(kind, {"spec": spec, "status": {"desiredNumberScheduled": 3}}) == count
