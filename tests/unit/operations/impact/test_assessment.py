"""Our own assessment of risk."""

import itertools
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import BUILT_IN
from countersign.operations.model.change import Change
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.operation import Operation
from countersign.operations.model.risk import Risk, effective
from countersign.operations.objects.hiding import differences
from tests.support.for_each import for_each
from tests.support.harnesses.operation import assess
from tests.support.objects.builders import operation

LOW, MEDIUM, HIGH, CRITICAL = Risk
_CLUSTER_SCOPED = {resource.kind for resource in BUILT_IN if not resource.namespaced}


def risk_of(*args: Any, **kwargs: Any) -> Risk:
    return assess(*args, **kwargs)[0]


def on(
    kind: str, type_: str, *, namespace: str = "shop", name: str = "x", **more: Any
) -> Operation:
    """An operation on one object; ``kind`` may have its API version before it."""
    version, _, bare = kind.rpartition(" ")
    target = {"kind": bare, "name": name, "apiVersion": version or None}
    if bare not in _CLUSTER_SCOPED and namespace:
        target["namespace"] = namespace
    return Operation.model_validate({"type": type_, "target": target, **more})


def label(kind: str, **where: str) -> Operation:
    return on(kind, "Label", label={"set": {"a": "b"}}, **where)


def annotate(kind: str, **where: str) -> Operation:
    return on(kind, "Annotate", annotate={"set": {"a": "b"}}, **where)


def patch(kind: str, text: str = "{}", **where: str) -> Operation:
    return on(kind, "Patch", patch={"patch": text}, **where)


def apply(kind: str, manifest: str = "{}", *, force: bool = False) -> Operation:
    return on(kind, "Apply", apply={"manifest": manifest, "forceConflicts": force})


def delete(kind: str, **more: Any) -> Operation:
    return on(kind, "DeleteResource", **more)


def taint(effect: str) -> Operation:
    return on("Node", "TaintNode", taintNode={"add": [{"key": "a", "effect": effect}]})


CASES: dict[str, tuple[Operation, Risk]] = {
    "restarting a Deployment is medium": (operation(), MEDIUM),
    "scaling a Deployment is medium": (operation(replicas=3), MEDIUM),
    "scaling a ReplicaSet is medium": (operation("ReplicaSet", replicas=3), MEDIUM),
    "restarting a StatefulSet is high": (operation("StatefulSet"), HIGH),
    "scaling a StatefulSet is high": (operation("StatefulSet", replicas=3), HIGH),
    "restarting a DaemonSet is high": (operation("DaemonSet"), HIGH),
    "scaling to zero is high": (operation(replicas=0), HIGH),
    "scaling to one is medium": (operation(replicas=1), MEDIUM),
    "default is one step more": (operation(namespace="default"), HIGH),
    "kube-system is one step more": (operation(namespace="kube-system"), HIGH),
    "any kube- namespace is one step more": (operation(namespace="kube-public"), HIGH),
    "our own namespace is one step more": (operation(namespace="countersign-system"), HIGH),
    "a name that only begins like default is not protected": (
        operation(namespace="default-shop"),
        MEDIUM,
    ),
    "OpenShift's namespaces too": (operation(namespace="openshift-ingress"), HIGH),
    "those that GKE manages too": (operation(namespace="gke-managed-system"), HIGH),
    "a name that only contains kube- is not protected": (
        operation(namespace="my-kube-shop"),
        MEDIUM,
    ),
    "scaling to zero in kube-system is critical": (
        operation(namespace="kube-system", replicas=0),
        CRITICAL,
    ),
    "a DaemonSet in kube-system is critical": (
        operation("DaemonSet", namespace="kube-system"),
        CRITICAL,
    ),
    "a StatefulSet to zero in default is critical and no more": (
        operation("StatefulSet", namespace="default", replicas=0),
        CRITICAL,
    ),
    # --- Rollouts
    "a rollback of a Deployment is medium": (on("Deployment", "RollbackRollout"), MEDIUM),
    "a rollback of a StatefulSet is high": (on("StatefulSet", "RollbackRollout"), HIGH),
    "a pause is low": (on("Deployment", "PauseRollout"), LOW),
    "a pause in kube-system is medium": (
        on("Deployment", "PauseRollout", namespace="kube-system"),
        MEDIUM,
    ),
    "resuming is medium": (on("Deployment", "ResumeRollout"), MEDIUM),
    "a new image is medium": (
        on("Deployment", "SetImage", setImage={"images": [{"container": "*", "image": "a"}]}),
        MEDIUM,
    ),
    "a new image for every node is high": (
        on("DaemonSet", "SetImage", setImage={"images": [{"container": "*", "image": "a"}]}),
        HIGH,
    ),
    "new variables are medium": (on("Deployment", "SetEnv", setEnv={"set": {"A": "b"}}), MEDIUM),
    # --- Labels and annotations
    "a label on a Deployment is low": (label("Deployment"), LOW),
    "a label on a StatefulSet is low": (label("StatefulSet"), LOW),
    "a label on a ConfigMap in default is medium": (
        label("ConfigMap", namespace="default"),
        MEDIUM,
    ),
    "a label on a Pod may take it out of its Service": (label("Pod"), MEDIUM),
    "an annotation on a Pod is low": (annotate("Pod"), LOW),
    "an annotation on a Service may speak to a controller": (annotate("Service"), MEDIUM),
    "a label on a Node is high": (label("Node"), HIGH),
    "a label on a Namespace is critical: admission goes by it": (label("Namespace"), CRITICAL),
    "a label on kube-system is critical": (label("Namespace", name="kube-system"), CRITICAL),
    "a label on a ClusterRole may widen another one": (label("ClusterRole"), CRITICAL),
    "a label on an unknown kind is medium": (label("example.org/v1 Widget"), MEDIUM),
    "a label on an unknown kind without a namespace is high": (
        label("example.org/v1 Widget", namespace=""),
        HIGH,
    ),
    "a label on a StorageClass is medium": (label("StorageClass"), MEDIUM),
    # --- Patches and manifests
    "a patch of a Deployment is medium": (patch("Deployment"), MEDIUM),
    "a patch of a StatefulSet is high": (patch("StatefulSet"), HIGH),
    "a patch of a ConfigMap is medium": (patch("ConfigMap"), MEDIUM),
    "a patch of a Secret is high": (patch("Secret"), HIGH),
    "a patch of a Service is high": (patch("Service"), HIGH),
    "a patch of a NetworkPolicy is high": (patch("NetworkPolicy"), HIGH),
    "a patch of a Role is critical": (patch("Role"), CRITICAL),
    "a patch of a RoleBinding is critical": (patch("RoleBinding"), CRITICAL),
    "a patch of a webhook is critical": (patch("ValidatingWebhookConfiguration"), CRITICAL),
    "a patch of a CRD is critical": (patch("CustomResourceDefinition"), CRITICAL),
    "a patch of a policy of ours is critical": (
        patch("countersign.dev/v1alpha1 ApprovalPolicy"),
        CRITICAL,
    ),
    "a patch of an older Role is critical": (
        patch("rbac.authorization.k8s.io/v1beta1 Role"),
        CRITICAL,
    ),
    "a patch of an unknown kind is high": (patch("example.org/v1 Widget"), HIGH),
    "a manifest of a Deployment is medium": (apply("Deployment"), MEDIUM),
    "a new object has no fields to take over": (apply("Deployment", force=True), MEDIUM),
    # --- Pods
    "deleting a pod is medium": (on("Pod", "DeletePod"), MEDIUM),
    "deleting a pod by force is high": (on("Pod", "DeletePod", deletePod={"force": True}), HIGH),
    "deleting a pod without grace is high": (
        on("Pod", "DeletePod", deletePod={"gracePeriodSeconds": 0}),
        HIGH,
    ),
    "deleting a pod with grace is medium": (
        on("Pod", "DeletePod", deletePod={"gracePeriodSeconds": 5}),
        MEDIUM,
    ),
    "evicting a pod is medium": (on("Pod", "EvictPod"), MEDIUM),
    "evicting a pod without grace is high": (
        on("Pod", "EvictPod", evictPod={"gracePeriodSeconds": 0}),
        HIGH,
    ),
    "a command in a pod is high": (on("Pod", "Exec", exec={"command": ["date"]}), HIGH),
    "a command in kube-system is critical": (
        on("Pod", "Exec", exec={"command": ["date"]}, namespace="kube-system"),
        CRITICAL,
    ),
    # --- Deletions
    "deleting a Deployment is high": (delete("Deployment"), HIGH),
    "deleting a Deployment by force is critical": (
        delete("Deployment", deleteResource={"force": True}),
        CRITICAL,
    ),
    "deleting a Deployment without grace is critical": (
        delete("Deployment", deleteResource={"gracePeriodSeconds": 0}),
        CRITICAL,
    ),
    "deleting a StatefulSet is critical": (delete("StatefulSet"), CRITICAL),
    "deleting a DaemonSet is critical": (delete("DaemonSet"), CRITICAL),
    "deleting a claim is critical: its data goes": (delete("PersistentVolumeClaim"), CRITICAL),
    "deleting a PersistentVolume is critical": (delete("PersistentVolume"), CRITICAL),
    "deleting a Namespace is critical": (delete("Namespace"), CRITICAL),
    "deleting a CRD is critical": (delete("CustomResourceDefinition"), CRITICAL),
    "deleting a Node is critical": (delete("Node"), CRITICAL),
    "deleting a Role is critical": (delete("Role"), CRITICAL),
    "a SealedSecret is like a Secret": (apply("SealedSecret"), HIGH),
    "an ExternalSecret is like a Secret": (patch("ExternalSecret"), HIGH),
    "deleting an ExternalSecret is high": (delete("ExternalSecret"), HIGH),
    "deleting a Secret is high": (delete("Secret"), HIGH),
    "deleting a Service is high": (delete("Service"), HIGH),
    "deleting a ConfigMap is high": (delete("ConfigMap"), HIGH),
    "deleting a Job is medium": (delete("Job"), MEDIUM),
    "deleting a Pod is medium": (delete("Pod"), MEDIUM),
    "deleting a disruption budget is high": (delete("PodDisruptionBudget"), HIGH),
    "deleting an unknown kind is high": (delete("example.org/v1 Widget"), HIGH),
    "deleting an unknown kind without a namespace is critical": (
        delete("example.org/v1 Widget", namespace=""),
        CRITICAL,
    ),
    # --- Nodes and Jobs
    "a cordon is medium": (on("Node", "CordonNode"), MEDIUM),
    "an uncordon is medium": (on("Node", "UncordonNode"), MEDIUM),
    "a drain is high": (on("Node", "DrainNode"), HIGH),
    "a drain that leaves DaemonSets alone is high": (
        on("Node", "DrainNode", drainNode={"ignoreDaemonSets": True}),
        HIGH,
    ),
    "a drain that loses data is critical": (
        on("Node", "DrainNode", drainNode={"deleteEmptyDirData": True}),
        CRITICAL,
    ),
    "a drain by force is critical": (on("Node", "DrainNode", drainNode={"force": True}), CRITICAL),
    "a drain without grace is critical": (
        on("Node", "DrainNode", drainNode={"gracePeriodSeconds": 0}),
        CRITICAL,
    ),
    "a taint NoSchedule is medium": (taint("NoSchedule"), MEDIUM),
    "a taint NoExecute is high": (taint("NoExecute"), HIGH),
    "taking a taint off is medium": (
        on("Node", "TaintNode", taintNode={"remove": [{"key": "a"}]}),
        MEDIUM,
    ),
    "running a Job is medium": (on("CronJob", "RunJob"), MEDIUM),
}


@for_each("what", CASES)
def test_risk_is_assessed_from_operation_and_target(what: str) -> None:
    of, risk = CASES[what]
    assert risk_of(of) is risk


def deployment(**pod_spec: Any) -> JsonObject:
    """As a dry run returns it, with the fields that the API server fills in."""
    containers = pod_spec.pop("containers", [{"name": "web", "image": "web:1"}])
    pod = {"containers": containers, "securityContext": {}, "dnsPolicy": "ClusterFirst"}
    return {
        "metadata": {"name": "x", "managedFields": [{"fieldsV1": {"f:secret": {}}}]},
        "spec": {"replicas": 1, "template": {"spec": {**pod, **pod_spec}}},
    }


def container(**fields: Any) -> JsonObject:
    return deployment(containers=[{"name": "web", "image": "web:1", **fields}])


SECRET_KEY = {"secretKeyRef": {"name": "x", "key": "y"}}
SECRET_STORE = {"driver": "a", "volumeAttributes": {"secretProviderClass": "x"}}
PERMISSIONS: dict[str, JsonObject] = {
    "a service account": deployment(serviceAccountName="x"),
    "privileges": container(securityContext={"privileged": True}),
    "a capability": container(securityContext={"capabilities": {"add": ["SYS_ADMIN"]}}),
    "a Secret in a variable of a misleading name": container(
        env=[{"name": "managedFields", "valueFrom": SECRET_KEY}]
    ),
    "a Secret in one of two variables of the same name": container(
        env=[{"name": "A"}, {"name": "A", "valueFrom": SECRET_KEY}, {"name": "2:A"}]
    ),
    "no confinement": container(securityContext={"seccompProfile": {"type": "Unconfined"}}),
    "no confinement, by an annotation": {
        **deployment(),
        "spec": {
            **deployment()["spec"],
            "template": {
                **deployment()["spec"]["template"],
                "metadata": {
                    "annotations": {
                        "container.apparmor.security.beta.kubernetes.io/web": "unconfined"
                    }
                },
            },
        },
    },
    "another SELinux type": container(securityContext={"seLinuxOptions": {"type": "spc_t"}}),
    "another sandbox": deployment(runtimeClassName="runc"),
    "the whole of /proc": container(securityContext={"procMount": "Unmasked"}),
    "the host's network": deployment(hostNetwork=True),
    "the host's folders": deployment(volumes=[{"name": "a", "hostPath": {"path": "/"}}]),
    "a process of a Windows host": deployment(
        securityContext={"windowsOptions": {"hostProcess": True}}
    ),
    "a Secret in a variable": container(env=[{"name": "A", "valueFrom": SECRET_KEY}]),
    "a mounted Secret": deployment(volumes=[{"name": "a", "secret": {"secretName": "x"}}]),
    "a projected Secret": deployment(
        volumes=[{"name": "a", "projected": {"sources": [{"secret": {"name": "x"}}]}}]
    ),
    "a Secret of a CSI driver": deployment(volumes=[{"name": "a", "csi": SECRET_STORE}]),
    "a claim": deployment(volumes=[{"name": "a", "persistentVolumeClaim": {"claimName": "x"}}]),
}


CONTROL_THE_NODE = {
    "privileges",
    "a capability",
    "the host's folders",
    "a process of a Windows host",
}
MAY_RESTRICT = {
    *("a service account", "another SELinux type", "another sandbox", "a claim"),
}


@pytest.mark.slow
@for_each("what", PERMISSIONS)
def test_pods_that_may_do_more_are_a_higher_risk(what: str) -> None:
    plain, permitted = deployment(), PERMISSIONS[what]
    granting = Risk.CRITICAL if what in CONTROL_THE_NODE else HIGH
    for of in (patch("Deployment"), apply("Deployment"), on("Deployment", "RollbackRollout")):
        assert risk_of(of, plain, after=plain) is MEDIUM
        assert risk_of(of, plain, after=permitted) is granting
        assert risk_of(of, permitted, after=plain) is (HIGH if what in MAY_RESTRICT else MEDIUM)
        assert risk_of(of, None, after=permitted) is granting
        same = permitted | {"spec": {**permitted["spec"], "replicas": 2}}
        assert risk_of(of, permitted, after=same) is (HIGH if what == "a claim" else MEDIUM)


@for_each(
    ("before", "after", "risk"),
    [
        ("web:1", "team/web:2", HIGH),
        ("team/web:1", "tearn/web:1", HIGH),
        ("web:1", "web:2@sha256:0a", MEDIUM),
        ("localhost:5000/web:1", "localhost:5000/web", MEDIUM),
        ("web:1", "docker.io/library/web:1", MEDIUM),
        ("web:1", "ghcr.io/web:1", HIGH),
        ("ghcr.io/web:1", "web:1", HIGH),
        ("ghcr.io/web:1", "ghcr.io/team/web:1", HIGH),
        ("ghcr.io/web:1", "ghcr.io.example/web:1", HIGH),
        ("localhost/web:1", "localhost:5000/web:1", HIGH),
        ("web:1", "localhost/web:1", HIGH),
        ("web:1", "EVIL/web:1", HIGH),
    ],
)
def test_images_from_another_registry_or_repository_are_a_higher_risk(
    before: str, after: str, risk: Risk
) -> None:
    live = container(image=before)
    sidecar = deployment(
        containers=[{"name": "web", "image": before}],
        initContainers=[{"name": "a", "image": after}],
    )
    for changed in (container(image=after), sidecar):
        assert risk_of(patch("Deployment"), live, after=changed) is risk


def test_adding_a_restriction_does_not_raise_the_risk_but_removing_one_does() -> None:
    restricted = container(
        securityContext={"runAsNonRoot": True, "allowPrivilegeEscalation": False}
    )
    assert risk_of(patch("Deployment"), deployment(), after=restricted) is MEDIUM
    assert risk_of(patch("Deployment"), restricted, after=deployment()) is HIGH


@for_each(
    ("before", "after", "risk"),
    [("3", "99", MEDIUM), ("10", "100", HIGH), ("11", "109", MEDIUM), ("0", "100", HIGH)],
)
def test_hundreds_of_replicas_more_are_a_high_risk(before: str, after: str, risk: Risk) -> None:
    scale = on("Deployment", "Scale", scale={"replicas": int(after)})
    for of, field in (
        (scale, "spec.replicas"),
        (patch("Deployment"), "spec.replicas"),
        (
            on(
                "HorizontalPodAutoscaler",
                "SetBounds",
                setBounds={"minReplicas": 1, "maxReplicas": 9},
            ),
            "spec.maxReplicas",
        ),
    ):
        assert risk_of(of, changes=(Change(field=field, before=before, after=after),)) is risk


def test_a_large_number_in_another_field_is_not_a_high_risk() -> None:
    change = Change(field="spec.revisionHistoryLimit", before="1", after="100")
    assert risk_of(patch("Deployment"), changes=(change,)) is MEDIUM


def test_finalizers_are_a_higher_risk() -> None:
    live, after = {"metadata": {"finalizers": ["a"]}}, {"metadata": {}}
    assert risk_of(patch("PersistentVolumeClaim"), live, after=after) is CRITICAL


def test_a_name_and_a_field_manager_are_not_permissions() -> None:
    volumes = [{"name": "secret-cache", "emptyDir": {}}]
    after = deployment(volumes=volumes) | {"metadata": {"name": "x", "managedFields": [{}]}}
    assert risk_of(patch("Deployment"), deployment(), after=after) is MEDIUM


def test_the_requester_can_raise_the_risk_but_never_lower_it() -> None:
    for assessed, proposed in itertools.product(Risk, Risk):
        counts = effective(assessed, proposed)
        assert counts.rank == max(assessed.rank, proposed.rank), (assessed, proposed)


def test_the_assessed_risk_applies_if_the_requester_sets_none() -> None:
    assert [effective(risk, None) for risk in Risk] == list(Risk)


# --- What is known of the target ------------------------------------------------------------------


def owned_by(kind: str) -> dict[str, Any]:
    return {"metadata": {"ownerReferences": [{"kind": kind, "name": "x", "controller": True}]}}


CLAIM = {"volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]}
ON_LIVE: dict[str, tuple[Operation, dict[str, Any], Risk]] = {
    "a pod that its ReplicaSet makes again": (
        on("Pod", "DeletePod"),
        owned_by("ReplicaSet"),
        MEDIUM,
    ),
    "a pod that nobody makes again": (on("Pod", "DeletePod"), {"metadata": {}}, HIGH),
    "a pod that nobody makes again, by its resource": (delete("Pod"), {"metadata": {}}, HIGH),
    "a pod that has ended": (
        on("Pod", "DeletePod"),
        {"metadata": {}, "status": {"phase": "Succeeded"}},
        MEDIUM,
    ),
    "a Job that nobody owns": (delete("Job"), {"metadata": {}}, MEDIUM),
    "a pod of a StatefulSet": (on("Pod", "EvictPod"), owned_by("StatefulSet"), HIGH),
    "a pod of a StatefulSet by force": (
        on("Pod", "DeletePod", deletePod={"force": True}),
        owned_by("StatefulSet"),
        CRITICAL,
    ),
    "a pod with a claim": (
        on("Pod", "DeletePod"),
        owned_by("ReplicaSet") | {"spec": CLAIM},
        HIGH,
    ),
    "a Deployment whose pods have a claim": (
        operation(),
        {"spec": {"template": {"spec": CLAIM}}},
        HIGH,
    ),
    "a patch of a Deployment whose pods have a claim": (
        patch("Deployment"),
        {"spec": {"template": {"spec": CLAIM}}},
        HIGH,
    ),
    "a new image of a pod with a claim": (
        on("Pod", "SetImage", setImage={"images": [{"container": "*", "image": "a"}]}),
        {"kind": "Pod", "spec": CLAIM},
        HIGH,
    ),
    "a new image of a CronJob whose pods have a claim": (
        on("CronJob", "SetImage", setImage={"images": [{"container": "*", "image": "a"}]}),
        {"spec": {"jobTemplate": {"spec": {"template": {"spec": CLAIM}}}}},
        HIGH,
    ),
    "a node of the control plane": (
        on("Node", "CordonNode"),
        {"metadata": {"labels": {"node-role.kubernetes.io/control-plane": ""}}},
        HIGH,
    ),
    "a workload that bears the label of such a node": (
        operation(),
        {"metadata": {"labels": {"node-role.kubernetes.io/control-plane": ""}}},
        MEDIUM,
    ),
    "a pod beside the host's processes that is deleted": (
        on("Pod", "DeletePod"),
        owned_by("ReplicaSet") | {"spec": {"hostPID": True}},
        MEDIUM,
    ),
    "a command in a privileged container": (
        on("Pod", "Exec", exec={"command": ["date"]}),
        {"spec": {"containers": [{"securityContext": {"privileged": True}}]}},
        CRITICAL,
    ),
    "a command beside the host's processes": (
        on("Pod", "Exec", exec={"command": ["date"]}),
        {"spec": {"hostPID": True}},
        CRITICAL,
    ),
    "a command with the host's folders": (
        on("Pod", "Exec", exec={"command": ["date"]}),
        {"spec": {"volumes": [{"hostPath": {"path": "/"}}]}},
        CRITICAL,
    ),
    "a command beside a privileged container for debugging": (
        on("Pod", "Exec", exec={"command": ["date"]}),
        {"spec": {"ephemeralContainers": [{"securityContext": {"privileged": True}}]}},
        CRITICAL,
    ),
    "a command in an ordinary pod": (
        on("Pod", "Exec", exec={"command": ["date"]}),
        {"spec": {"containers": [{"securityContext": {"privileged": False}}]}},
        HIGH,
    ),
}


@for_each("what", ON_LIVE)
def test_what_is_known_of_the_target_counts(what: str) -> None:
    of, live, risk = ON_LIVE[what]
    assert risk_of(of, live) is risk


# --- What was measured ----------------------------------------------------------------------------

ALL = MeasuredRadius(pods=1, all_replicas=True)
BUDGET = MeasuredRadius(pods=1, disruption_budgets=("shop/web",))
BOTH = MeasuredRadius(pods=1, all_replicas=True, disruption_budgets=("shop/web",))
MEASURED: dict[str, tuple[Operation, MeasuredRadius, Risk]] = {
    "all replicas at once are high": (operation(), ALL, HIGH),
    "all replicas of a StatefulSet stay high": (operation("StatefulSet"), ALL, HIGH),
    "all replicas in kube-system are critical": (
        operation(namespace="kube-system"),
        ALL,
        CRITICAL,
    ),
    "a violated budget is one step more": (operation(), BUDGET, HIGH),
    "all replicas and a violated budget are critical": (operation(), BOTH, CRITICAL),
    "many pods alone are as before": (operation(), MeasuredRadius(pods=500), MEDIUM),
    "Services alone are as before": (
        operation(),
        MeasuredRadius(pods=1, services=("shop/web",)),
        MEDIUM,
    ),
    "what could not be measured lowers nothing": (
        operation(replicas=0),
        MeasuredRadius(unknown="Pods: not allowed to list"),
        HIGH,
    ),
}


@for_each("what", MEASURED)
def test_what_was_measured_counts(what: str) -> None:
    of, radius, risk = MEASURED[what]
    assert risk_of(of, None, radius) is risk


# --- Properties of all operations -----------------------------------------------------------------

ANY = st.sampled_from([of for of, _ in CASES.values()])
LIVES = st.sampled_from([None, {}, *(live for _, live, _ in ON_LIVE.values())])
RADII = st.none() | st.builds(
    MeasuredRadius,
    pods=st.integers(0, 9),
    all_replicas=st.booleans(),
    disruption_budgets=st.sampled_from([(), ("shop/web",)]),
)


@given(ANY, LIVES, RADII)
def test_knowing_more_never_lowers_the_risk(
    of: Operation, live: dict[str, Any] | None, radius: MeasuredRadius | None
) -> None:
    assert risk_of(of, live, radius).rank >= max(risk_of(of, live).rank, risk_of(of).rank)


@given(ANY, LIVES, RADII)
def test_a_protected_namespace_never_lowers_the_risk(
    of: Operation, live: dict[str, Any] | None, radius: MeasuredRadius | None
) -> None:
    if of.one.namespace is None:
        return
    there = of.on(of.one.model_copy(update={"namespace": "kube-system"}))
    assert risk_of(there, live, radius).rank >= risk_of(of, live, radius).rank


@given(LIVES, RADII, st.sampled_from(["DeletePod", "DeleteResource", "DrainNode", "Apply"]))
def test_force_never_lowers_the_risk(
    live: dict[str, Any] | None, radius: MeasuredRadius | None, type_: str
) -> None:
    kinds = {"DeletePod": "Pod", "DrainNode": "Node"}
    parameters = type_[0].lower() + type_[1:]
    by_force = {"manifest": "{}", "forceConflicts": True} if type_ == "Apply" else {"force": True}
    without = {"manifest": "{}"} if type_ == "Apply" else {}
    forced, gentle = (
        on(kinds.get(type_, "Deployment"), type_, **{parameters: given_})
        for given_ in (by_force, without)
    )
    assert risk_of(forced, live, radius).rank >= risk_of(gentle, live, radius).rank
    existing = deployment() if type_ == "Apply" else None
    assert risk_of(forced, existing).rank > risk_of(gentle, existing).rank


@given(ANY, LIVES, RADII)
def test_losing_all_replicas_is_high_at_least(
    of: Operation, live: dict[str, Any] | None, radius: MeasuredRadius | None
) -> None:
    everything = (radius or MeasuredRadius()).model_copy(update={"all_replicas": True})
    assert risk_of(of, live, everything).rank >= max(HIGH.rank, risk_of(of, live, radius).rank)


@for_each("resource", BUILT_IN)
def test_deleting_is_at_least_as_risky_as_patching_and_patching_as_labeling(
    resource: Any,
) -> None:
    marked, written, deleted = (
        risk_of(of) for of in (label(resource.kind), patch(resource.kind), delete(resource.kind))
    )
    assert marked.rank <= written.rank <= deleted.rank


REASONS: dict[str, tuple[Operation, tuple[str, ...]]] = {
    "the kind": (operation("StatefulSet"), ("it is a StatefulSet",)),
    "the number": (operation(replicas=0), ("it scales the workload to zero",)),
    "the namespace": (
        operation(namespace="kube-system"),
        ("pods may be replaced", "namespace kube-system is critical to the cluster"),
    ),
    "an option": (
        on("Pod", "DeletePod", deletePod={"force": True}),
        ("an object is removed", "pods get no grace period"),
    ),
}


@for_each("what", REASONS)
def test_a_risk_reports_why_it_is_not_lower(what: str) -> None:
    of, reasons = REASONS[what]
    assert assess(of)[1] == reasons


CONFINED = f"container.apparmor.security.beta.kubernetes.io/{'a' * 63}"


@for_each(
    ("reason", "after"),
    [
        ("its pods use the network of the node", deployment(hostNetwork=True)),
        (
            f"the security setting {CONFINED} may allow more than before",
            deployment() | {"metadata": {"name": "x", "annotations": {CONFINED: "a"}}},
        ),
    ],
)
def test_a_changed_permission_is_named(reason: str, after: JsonObject) -> None:
    assert assess(patch("Deployment"), deployment(), after=after)[1] == (
        reason,
        "a Deployment is changed",
    )


TOKEN = {"projected": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}


@for_each(
    ("kind", "fields"),
    [
        ("PersistentVolumeClaim", {"metadata": {"finalizers": ["kubernetes.io/pvc-protection"]}}),
        ("PersistentVolume", {"metadata": {"finalizers": ["kubernetes.io/pv-protection"]}}),
        ("Namespace", {"spec": {"finalizers": ["kubernetes"]}}),
        ("Pod", {"spec": {"imagePullSecrets": [{"name": "registry"}]}}),
        ("Pod", {"spec": {"volumes": [{"name": "kube-api-access-x7k2p", **TOKEN}]}}),
    ],
)
def test_a_default_raises_the_risk_only_if_it_is_written(kind: str, fields: JsonObject) -> None:
    def is_raised(live: JsonObject | None, written: JsonObject) -> bool:
        reasons = assess(apply(kind), live, after=fields, changes=differences({}, written))[1]
        return len(reasons) > 1

    assert not is_raised(None, {})
    assert is_raised(None, fields)
    assert is_raised({"metadata": {"name": "x"}}, {})


@for_each(
    "added",
    [
        {"metadata": {"finalizers": ["kubernetes.io/pvc-protection", "example.com/hold"]}},
        {"spec": {"serviceAccountName": "admin"}},
        {"spec": {"volumes": [{"name": "other", **TOKEN}]}},
        {"spec": {"volumes": [{"name": "kube-api-access-x7k2p", "hostPath": {"path": "/srv"}}]}},
    ],
)
def test_what_a_webhook_adds_to_a_new_object_raises_the_risk(added: JsonObject) -> None:
    assert risk_of(apply("Pod"), after=added) is HIGH
