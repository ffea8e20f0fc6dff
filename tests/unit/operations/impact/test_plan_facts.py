"""What a plan reports besides its changes: deleted data, state, restarts, and what is unknown."""

import json
import re
from typing import Any

import pytest

from countersign.api.phase import Phase
from countersign.cluster.kinds import Resource
from countersign.i18n.language import Language, Locale
from countersign.operations.impact.target_state import state_of
from countersign.operations.model.measured_radius import MeasuredRadius
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.target import Target
from tests.support.for_each import for_each
from tests.support.harnesses.operation import cron_job, pod
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import workload

Json = dict[str, Any]
CHINESE = Language(Locale.ZH_TW)


def assert_translated(*texts: str) -> None:
    for text in texts:
        assert not re.search(
            r"\b(is|are|it|its|of|the)\b", CHINESE.translate(text), re.IGNORECASE
        ), text


async def planned(action: str | Json, *objects: Json, writer: str = "") -> ReconcilerHarness:
    spec: Json = {"action": action} if isinstance(action, str) else {"operation": action}
    harness = ReconcilerHarness(**spec)
    harness.writers.add(writer)
    harness.cluster.custom.append(Resource("Cluster", "example.com/v1", "clusters"))
    for each in objects:
        harness.cluster.put(each)
    await harness.reconcile()
    assert_translated(*plan_of(harness).warnings, *plan_of(harness).risk_reasons)
    assert_translated(radius_of(harness).unknown or "")
    return harness


def plan_of(harness: ReconcilerHarness) -> Plan:
    assert harness.request.status.plan is not None, harness.message
    return harness.request.status.plan


def radius_of(harness: ReconcilerHarness) -> MeasuredRadius:
    radius = plan_of(harness).blast_radius
    assert radius is not None
    return radius


def named(kind: str, name: str, version: str = "v1", **fields: Any) -> Json:
    metadata = {"name": name, "namespace": "shop"}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, **fields}


def patch(target: str, body: Json) -> str:
    return f"kubectl patch {target} --type=merge -p '{json.dumps(body)}'"


# --- Deleted data ---------------------------------------------------------------------------------


def database(replicas: int = 3, **policy: str) -> Json:
    return workload(
        "StatefulSet",
        "db",
        replicas=replicas,
        uid="db",
        volumeClaimTemplates=[{"metadata": {"name": "disk"}}],
        persistentVolumeClaimRetentionPolicy=policy,
    )


_POLICY = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}


@pytest.mark.slow
@for_each(
    ("action", "when", "ordinals"),
    [
        ("kubectl scale sts/db --replicas=1", "whenScaled", [1, 2]),
        ("kubectl scale sts/db --replicas=1", "whenDeleted", []),
        ("kubectl scale sts/db --replicas=4", "whenScaled", []),
        (patch("sts/db", {"spec": {"ordinals": {"start": 1}}}), "whenScaled", [0]),
        (patch("sts/db", {"spec": {"replicas": 2, **_POLICY}}), "whenDeleted", [2]),
        ("kubectl delete sts/db", "whenDeleted", [0, 1, 2]),
        ("kubectl delete sts/db", "whenScaled", []),
        ("kubectl delete sts/db --cascade=orphan", "whenDeleted", []),
    ],
)
async def test_claims_that_a_retention_policy_deletes_are_named(
    action: str, when: str, ordinals: list[int]
) -> None:
    harness = await planned(action, database(**{when: "Delete"}))
    [step] = plan_of(harness).steps
    assert step.deletes == tuple(f"PersistentVolumeClaim shop/disk-db-{n}" for n in ordinals)
    if ordinals:
        assert (harness.request.status.risk_level, step.undo) == ("critical", None)
        assert step.summary.count("cannot be undone") == 1


async def test_claims_beyond_the_limit_are_counted() -> None:
    harness = await planned("kubectl scale sts/db --replicas=0", database(100, whenScaled="Delete"))
    deletes = plan_of(harness).steps[0].deletes
    assert (len(deletes), deletes[-1]) == (MAX_NAMES, "69 more PersistentVolumeClaims")


async def test_approvals_are_void_if_more_data_would_be_deleted_at_the_same_risk() -> None:
    harness = await planned("kubectl delete sts/db", database())
    harness.sign("alice", "bob")
    await harness.reconcile()
    assert harness.request.phase is Phase.APPROVED
    harness.cluster.put(database(whenDeleted="Delete"))
    await harness.pass_time(60)
    await harness.reconcile()
    assert harness.condition("Planned") == "False/Stale"
    assert "also delete PersistentVolumeClaim shop/disk-db-0" in harness.message


# --- What is unknown ------------------------------------------------------------------------------

_IMAGE = {"spec": {"containers": [{"name": "web", "image": "web:1"}]}}
_OBJECTS = (
    named("Cluster", "ledger", "example.com/v1"),
    named("Ingress", "web", "networking.k8s.io/v1"),
    named("NetworkPolicy", "web", "networking.k8s.io/v1"),
    named("ConfigMap", "settings"),
    workload(name="template", replicas=0, uid="template", template=_IMAGE),
    workload(name="api", uid="api", template=_IMAGE),
    cron_job(),
    pod("lone"),
)


@pytest.mark.slow
@for_each(
    ("action", "is_unknown"),
    [
        ("kubectl annotate cluster.example.com/ledger hibernation=on", True),
        ("kubectl label cluster.example.com/ledger a=b", True),
        ("kubectl annotate ingress/web a=b", True),
        ("kubectl delete networkpolicy/web", True),
        ("kubectl label pod/lone a=b", True),
        ("kubectl exec lone -- redis-cli FLUSHALL", True),
        ("kubectl create job now-1 --from=cronjob/backup", True),
        ("kubectl set image deployment/template web=web:2", True),
        ("kubectl set image deployment/api web=web:2", False),
        ("kubectl label ingress/web absent-", False),
        ("kubectl annotate configmap/settings a=b", False),
        ("kubectl label deployment/web a=b", False),
    ],
)
async def test_impact_is_unknown_unless_it_was_measured(action: str, is_unknown: bool) -> None:
    assert bool(radius_of(await planned(action, *_OBJECTS)).unknown) is is_unknown


async def test_a_drain_does_not_know_whether_volumes_can_follow_their_pods() -> None:
    node, mounting = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1"}}, pod()
    assert radius_of(await planned("kubectl drain node-1", node, mounting)).unknown is None
    mounting["spec"]["volumes"] = [{"name": "a", "persistentVolumeClaim": {"claimName": "a"}}]
    unknown = radius_of(await planned("kubectl drain node-1", node, mounting)).unknown
    assert "available on another node" in (unknown or "")


async def test_a_job_that_is_started_by_hand_ignores_the_settings_of_its_cron_job() -> None:
    action = "kubectl create job now-1 --from=cronjob/backup"
    assert plan_of(await planned(action, cron_job())).warnings == ()
    busy = cron_job(concurrencyPolicy="Forbid", suspend=True) | {"status": {"active": [{}]}}
    plan = plan_of(await planned(action, busy))
    assert plan.warnings == (
        (
            "The concurrencyPolicy Forbid of CronJob shop/backup does not apply to this Job. Another "
            "of its Jobs is active, so both may run at the same time."
        ),
        "CronJob shop/backup is suspended, but this Job runs anyway.",
    )
    assert not plan.may_be_overwritten


# --- Writers --------------------------------------------------------------------------------------


@pytest.mark.slow
@for_each(
    ("action", "risk"),
    [
        ("kubectl set image deployment/api web=web:2", "high"),
        ("kubectl set env deployment/api A=b", "high"),
        ("kubectl exec lone -- date", "critical"),
        ("kubectl set resources deployment/api --limits=cpu=1", "medium"),
        ("kubectl rollout restart deployment/api", "medium"),
        ("kubectl scale deployment/api --replicas=4", "medium"),
    ],
)
async def test_choosing_what_a_writer_runs_is_a_higher_risk(action: str, risk: str) -> None:
    harness = await planned(action, *_OBJECTS, writer="shop/default")
    assert harness.request.status.risk_level == risk


# --- Restarts -------------------------------------------------------------------------------------

_MAP = {"name": "settings"}
_MOUNTED = {"name": "c", "volumeMounts": [{"name": "v"}]}


def variable(key: str) -> Json:
    return {"env": [{"name": "A", "valueFrom": {"configMapKeyRef": _MAP | {"key": key}}}]}


def mount(**fields: str) -> Json:
    return {"volumeMounts": [{"name": "v", **fields}]}


_ITEMS = {
    "projected": {"sources": [{"configMap": _MAP | {"items": [{"key": "a", "path": "d/x"}]}}]}
}
USES: dict[str, tuple[Json, Json, bool]] = {
    "a volume": (mount(), {}, False),
    "the changed key in a variable": (variable("a"), {}, True),
    "another key in a variable": (variable("b"), {}, False),
    "all keys in variables": ({"envFrom": [{"configMapRef": _MAP}]}, {}, True),
    "the changed key as subPath": (mount(subPath="a"), {}, True),
    "another key as subPath": (mount(subPath="b"), {}, False),
    "a subPathExpr": (mount(subPathExpr="$(A)"), {}, True),
    "a projected folder": (mount(subPath="d"), {"volumes": [{"name": "v", **_ITEMS}]}, True),
    "an init container": ({}, {"initContainers": [_MOUNTED]}, True),
    "a sidecar": ({}, {"initContainers": [_MOUNTED | {"restartPolicy": "Always"}]}, False),
}


@pytest.mark.slow
@for_each("use", USES)
async def test_pods_that_read_a_changed_key_only_at_their_start_need_a_restart(use: str) -> None:
    (container, spec, expected), user = USES[use], pod()
    user["spec"]["containers"][0] |= container
    user["spec"] |= {"volumes": [{"name": "v", "configMap": _MAP}]} | spec
    settings = named("ConfigMap", "settings", data={"a": "1", "b": "1"})
    harness = await planned(patch("configmap/settings", {"data": {"a": "2"}}), settings, user)
    [affected] = radius_of(harness).affected
    assert (affected.pods, affected.needs_restart) == (1, expected)


# --- The state ------------------------------------------------------------------------------------

_ROLLING = {"replicas": 4, "readyReplicas": 3, "updatedReplicas": 1}
_STUCK = {"conditions": [{"type": "Progressing", "reason": "ProgressDeadlineExceeded"}]}
_CRASHING = {"restartCount": 7, "state": {"waiting": {"reason": "CrashLoopBackOff"}}}


@for_each(
    ("kind", "live", "state"),
    [
        (
            "Deployment",
            {"spec": {"replicas": 3}, "status": _ROLLING},
            "3 of 3 replicas are ready; a rollout is not complete (1 of 4 pods are updated).",
        ),
        (
            "Deployment",
            {"spec": {"replicas": 3}, "status": _ROLLING | _STUCK},
            "3 of 3 replicas are ready; its rollout is stuck (ProgressDeadlineExceeded).",
        ),
        (
            "Deployment",
            {"spec": {"replicas": 2, "paused": True}},
            "0 of 2 replicas are ready; its rollout is paused.",
        ),
        (
            "Pod",
            {"status": {"phase": "Running", "containerStatuses": [_CRASHING]}},
            (
                "Its phase is Running; it is not ready; a container is waiting (CrashLoopBackOff); "
                "its restart count is 7."
            ),
        ),
        ("Node", {"spec": {"unschedulable": True}}, "It is cordoned."),
        ("CronJob", {"spec": {"suspend": True}}, "It has 0 active Jobs; it is suspended."),
        ("ConfigMap", {"metadata": {"deletionTimestamp": "now"}}, "It is being deleted."),
        ("ConfigMap", {}, None),
    ],
)
def test_the_state_of_a_target_is_one_sentence(kind: str, live: Json, state: str | None) -> None:
    assert state_of(Target(kind=kind, name="a"), live) == state
    assert_translated(state or "")
