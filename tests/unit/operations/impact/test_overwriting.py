"""Who will overwrite a change: autoscalers, GitOps and owning controllers."""

import json
from typing import Any

import pytest

from countersign.cluster.kinds import Resource
from tests.support.cases.objects import apply
from tests.support.fakes.api_server import unavailable
from tests.support.for_each import for_each
from tests.support.harnesses.operation import cron_job
from tests.support.harnesses.reconciler import SCALE, ReconcilerHarness, without_safeguards
from tests.support.objects.builders import workload


async def warnings(
    *others: dict[str, Any],
    action: str = SCALE,
    harness: ReconcilerHarness | None = None,
    **metadata: Any,
) -> list[str]:
    """What the plan for a Deployment warns of."""
    harness = harness or ReconcilerHarness(action=action)
    live = workload()
    live["metadata"] |= metadata
    for each in (live, *others):
        harness.cluster.put(each)
    await harness.reconcile()
    plan = harness.request.status.plan
    assert plan is not None, harness.message
    return list(plan.warnings)


def autoscaler(least: int, most: int, target: str = "web", **metadata: Any) -> dict[str, Any]:
    return {
        "apiVersion": "autoscaling/v2",
        "kind": "HorizontalPodAutoscaler",
        "metadata": {"name": "web", "namespace": "shop", **metadata},
        "spec": {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": target},
            "minReplicas": least,
            "maxReplicas": most,
        },
    }


async def test_an_autoscaler_changes_the_number_of_replicas_again() -> None:
    [will] = await warnings(autoscaler(6, 9))
    assert will == (
        "HorizontalPodAutoscaler shop/web keeps 6 to 9 replicas and will change the replica count "
        "again. Set its bounds instead."
    )
    [may] = await warnings(autoscaler(5, 5))
    assert "may change the replica count again" in may
    scaled = {"kind": "ScaledObject", "name": "queue", "controller": True}
    [of_keda] = await warnings(autoscaler(2, 9, ownerReferences=[scaled]))
    assert "Change ScaledObject queue instead." in of_keda


@without_safeguards
async def test_autoscalers_that_cannot_be_listed_are_reported_to_be_unknown() -> None:
    harness = ReconcilerHarness(action=SCALE)
    harness.cluster.faults["select"].append(unavailable())
    assert await warnings(harness=harness) == [
        "It is not known whether an autoscaler changes Deployment shop/web: service unavailable"
    ]


async def test_an_autoscaler_does_nothing_while_there_are_zero_replicas() -> None:
    to_zero = "kubectl scale deployment/web --replicas=0"
    [off] = await warnings(autoscaler(2, 9), action=to_zero)
    assert off == (
        "Scaling to zero disables HorizontalPodAutoscaler shop/web until the workload is scaled "
        "up again."
    )
    scaled = {"kind": "ScaledObject", "name": "queue", "controller": True}
    for others in (autoscaler(0, 9), autoscaler(2, 9, ownerReferences=[scaled])):
        [warning] = await warnings(others, action=to_zero)
        assert "change the replica count again" in warning


async def test_custom_kinds_have_autoscalers_too() -> None:
    rollout = {
        "apiVersion": "argoproj.io/v1alpha1",
        "kind": "Rollout",
        "metadata": {"name": "web", "namespace": "shop", "generation": 1},
        "spec": {"replicas": 3},
    }
    others = autoscaler(2, 9)
    others["spec"]["scaleTargetRef"]["kind"] = "Rollout"
    harness = ReconcilerHarness(action="kubectl scale rollout.argoproj.io/web --replicas=5")
    harness.cluster.custom.append(
        Resource("Rollout", "argoproj.io/v1alpha1", "rollouts", scalable=True)
    )
    [warning] = await warnings(rollout, others, harness=harness)
    assert "HorizontalPodAutoscaler shop/web keeps 2 to 9 replicas" in warning


async def test_unrelated_autoscalers_and_changes_are_ignored() -> None:
    assert await warnings(autoscaler(6, 9, target="api")) == []
    assert await warnings(autoscaler(6, 9), action="kubectl label deployment/web a=b") == []
    assert await warnings(autoscaler(6, 9), action="kubectl delete deployment/web") == []


def written_by(manager: str) -> list[dict[str, Any]]:
    fields = {"f:spec": {"f:replicas": {}}}
    return [{"manager": manager, "operation": "Apply", "fieldsV1": fields}]


@pytest.mark.slow
async def test_gitops_changes_back_what_is_in_git() -> None:
    tracked = {"argocd.argoproj.io/tracking-id": "shop:apps/Deployment:shop/web"}
    for manager in ("argocd-controller", "argocd-application-controller"):
        [argo] = await warnings(managedFields=written_by(manager), annotations=tracked)
        assert argo.startswith(
            "Argo CD manages spec.replicas of Deployment shop/web and may change it back "
            "(Application shop). Change it in Git instead."
        )
        assert ("--hold" in argo) == (manager == "argocd-controller")
    [flux] = await warnings(managedFields=written_by("kustomize-controller"))
    assert flux == (
        "Flux manages spec.replicas of Deployment shop/web and will change it back. Change it in "
        "Git instead. To keep the change until then (Kubernetes 1.36 or later): kubectl "
        "countersign propose -n shop --hold 4h 'kubectl scale deployment/web --replicas=5'"
    )
    assert await warnings(managedFields=written_by("kubectl")) == []
    [deleted] = await warnings(
        managedFields=written_by("helm-controller"), action="kubectl delete deployment/web"
    )
    assert deleted == (
        "Flux manages Deployment shop/web and may create it again. Delete it in Git instead."
    )
    other = "kubectl label deployment/web a=b"
    assert await warnings(managedFields=written_by("argocd-controller"), action=other) == []


async def test_an_operation_that_does_not_write_its_target_has_no_overwrite_warning() -> None:
    owner = {"apiVersion": "example.com/v1", "kind": "Shop", "name": "main", "controller": True}
    report = cron_job("report")
    report["metadata"] |= {"ownerReferences": [owner], "uid": "a-cron-job"}
    assert await warnings(report, action="kubectl create job now-1 --from=cronjob/report") == []


async def test_the_controller_of_a_custom_resource_may_change_back_what_it_has_made() -> None:
    owner = {"apiVersion": "example.com/v1", "kind": "Shop", "name": "main", "controller": True}
    [warning] = await warnings(ownerReferences=[owner])
    assert warning == (
        "Deployment shop/web belongs to Shop main, whose controller may undo this. Change Shop "
        "main instead."
    )


async def test_helm_is_named_but_does_not_count_as_a_controller() -> None:
    harness = ReconcilerHarness(action=SCALE)
    assert await warnings(managedFields=written_by("helm"), harness=harness) == [
        (
            "Helm manages Deployment shop/web. If this change stays, a helm upgrade with another "
            "value for spec.replicas needs --force-conflicts, and then overwrites it. If you "
            "still use Helm for it, update the release as well."
        )
    ]
    plan = harness.request.status.plan
    assert plan is not None
    assert (plan.managed_by, plan.may_be_overwritten) == ((), False)
    [client_side] = await warnings(managedFields=[written_by("helm")[0] | {"operation": "Update"}])
    assert "--force-conflicts" not in client_side
    rest = written_by("helm")[0] | {"fieldsV1": {"f:spec": {"f:selector": {}}}}
    assert await warnings(managedFields=[rest]) == []
    stamp = {"countersign.dev/executed": "an-earlier-request"}
    for taken in (written_by("countersign"), []):  # An undo leaves the field without an owner.
        assert len(await warnings(managedFields=[rest, *taken], annotations=stamp)) == 1


async def test_a_file_is_warned_of_helm_only_when_it_first_takes_a_field() -> None:
    rest = written_by("helm")[0] | {"fieldsV1": {"f:spec": {"f:selector": {}}}}
    stamp = {"countersign.dev/executed": "an-earlier-request"}
    for owner, count in (("helm", 1), ("countersign", 0)):
        body = {key: workload(replicas=5)[key] for key in ("apiVersion", "kind", "spec")}
        release = apply(body | {"metadata": {"name": "web"}}, forceConflicts=True)
        harness = ReconcilerHarness(action=None, operation=release)
        fields = [rest, *written_by(owner)]
        found = await warnings(managedFields=fields, annotations=stamp, harness=harness)
        assert sum("Helm manages" in text for text in found) == count


async def test_the_plan_names_controllers() -> None:
    harness = ReconcilerHarness(action=SCALE)
    await warnings(autoscaler(6, 9), managedFields=written_by("helm-controller"), harness=harness)
    plan = harness.request.status.plan
    assert plan is not None
    assert plan.managed_by == ("HorizontalPodAutoscaler web", "Flux")
    assert plan.may_be_overwritten


@for_each("name", [{}, {"name": "http"}])
async def test_a_port_that_flux_manages_has_the_same_warning_as_any_field(name) -> None:
    port = {"port": 80, "protocol": "TCP", "targetPort": 8080, **name}
    element = {'k:{"port":80,"protocol":"TCP"}': {".": {}, "f:port": {}, "f:targetPort": {}}}
    managed = {"manager": "kustomize-controller", "fieldsV1": {"f:spec": {"f:ports": element}}}
    metadata = {"name": "web", "namespace": "shop", "managedFields": [managed]}
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": metadata,
        "spec": {"ports": [port]},
    }

    async def of_ports(*ports):
        patch = json.dumps({"spec": {"ports": ports}})
        return await warnings(service, action=f"kubectl patch svc/web --type=merge -p '{patch}'")

    assert await of_ports({"port": 81, "protocol": "TCP"}, port) == [], "it is only moved"
    [warning] = await of_ports(port | {"targetPort": 9090})
    assert warning.startswith(f"Flux manages spec.ports[{name.get('name', 0)}].targetPort of")


async def test_deleting_an_owned_object_does_not_advise_to_change_its_owner() -> None:
    owner = {"apiVersion": "example.com/v1", "kind": "Shop", "name": "main", "controller": True}
    assert await warnings(ownerReferences=[owner], action="kubectl delete deployment/web") == [
        "Deployment shop/web belongs to Shop main, whose controller may create it again."
    ]
