"""A step is judged where it takes effect, which is not always its own object."""

import asyncio
import json

import pytest

from benchmarks.incidents.indirect import Selector, StuckStatefulSet
from countersign.cluster.kinds import Resource
from countersign.operations.model.plan_digest import plan_digest
from countersign.operations.objects.conventions import _reconciled, has_new_error
from countersign.policy.facts import facts_of
from countersign.view.request import view_of
from countersign.view.state import label_of
from tests.support.fakes.api_server import forbidden
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.harnesses.reconciler import without_safeguards
from tests.support.objects.builders import policy, under
from tests.support.objects.workloads import autoscaler, config_map
from tests.support.virtual_time import in_virtual_time

CHECK = "kubectl rollout status deployment/green"
SWITCH = """kubectl patch service web -p '{"spec":{"selector":{"app":"green"}}}'"""
WRONG_PORT = """kubectl patch svc web -p '{"spec":{"ports":[{"port":8080,"targetPort":"x"}]}}'"""
DRAIN = "kubectl drain node-2"


def stuck(*commands, **spec):
    of = incident("statefulset", "stuck rollout", "env", kind=StuckStatefulSet, undoes=True)
    return IncidentHarness(of, *commands, **spec)


def affected(harness):
    return [(str(entry.name), entry.how) for entry in harness.request.status.plan.steps[0].affects]


@pytest.mark.parametrize("is_blocked", [True, False])
@in_virtual_time
async def test_a_changed_quota_affects_the_deployments_that_cannot_create_pods(is_blocked):
    patch = json.dumps({"spec": {"hard": {"pods": "9"}}})
    harness = IncidentHarness(incident(), f"kubectl patch resourcequota pods -p '{patch}'")
    quota = {"kind": "ResourceQuota", "metadata": {"name": "pods"}, "spec": {"hard": {"pods": "2"}}}
    harness.cluster.put(quota)
    await harness.break_it()
    failure = {"type": "ReplicaFailure", "status": str(is_blocked)}
    harness.workload.live["status"]["conditions"] = [failure]
    await harness.approve()
    assert affected(harness) == ([("Deployment shop/web", "Unblocking")] if is_blocked else [])


@pytest.mark.parametrize(("name", "is_needed"), [("missing", True), ("other", False)])
@in_virtual_time
async def test_a_new_config_map_affects_the_workloads_whose_pods_wait_for_it(name, is_needed):
    operation = {"type": "Apply", "apply": {"manifest": json.dumps(config_map(name))}}
    harness = IncidentHarness(incident(), steps=[{"operation": operation}])
    volume = {"name": "files", "configMap": {"name": "missing"}}
    harness.objects[-1]["spec"]["template"]["spec"]["volumes"] = [volume]
    await harness.break_it()
    await harness.approve()
    assert affected(harness) == ([("Deployment shop/web", "Unblocking")] if is_needed else [])


@pytest.mark.parametrize(("is_pinned", "replicas"), [(False, 3), (True, 3), (False, 0)])
@in_virtual_time
async def test_a_drain_is_not_verified_if_only_the_pods_can_be_read(is_pinned, replicas):
    harness = IncidentHarness(incident(), DRAIN)
    get = harness.cluster.get

    async def without_deployments(path, account):
        if path.plural == "deployments":
            raise forbidden()
        return await get(path, account)

    harness.cluster.get = without_deployments
    if is_pinned:
        harness.pin()
    await harness.break_it()
    harness.later(0.1, lambda live: live["spec"].update(replicas=replicas), harness.workload.path)
    await harness.repaired()
    assert any("shop/web is not observed" in text for text in view_of(harness.request).warnings)
    expected = ("Failed", "False/Degraded") if is_pinned else ("Succeeded", None)
    assert (harness.phase, harness.condition("Verified")) == expected
    assert harness.workload.serving[-1] == replicas


@pytest.mark.slow
@in_virtual_time
async def test_replacements_are_waited_for_after_the_uncordon_that_they_need():
    harness = IncidentHarness(incident(), DRAIN, "sleep 60", "kubectl uncordon node-2")
    harness.pin()
    await harness.repaired()
    assert harness.condition("Verified") == "True/Done", harness.message


@in_virtual_time
async def test_the_plan_of_a_service_counts_its_pods_before_and_after():
    harness = await IncidentHarness(incident(repair="harmful", kind=Selector)).repaired()
    view = view_of(harness.request)
    assert "Service shop/web loses all its ready pods." in view.dangers
    assert "selects 3 ready pods before the change, and 0 afterward." in view.consequences
    assert label_of(harness.request) == "Failed, rolled back"


@pytest.mark.parametrize(
    ("commands", "is_conditional"),
    [
        ((CHECK, SWITCH), True),
        (("kubectl annotate configmap notes on=1", CHECK, SWITCH), True),
        (("kubectl wait --for=condition=Ready pod -l app=green", SWITCH), True),
        (("kubectl rollout status deployment/unrelated", SWITCH), True),
        ((SWITCH, CHECK), False),
        ((CHECK, WRONG_PORT), False),
    ],
)
@in_virtual_time
async def test_the_pods_of_a_new_selector_may_become_ready_during_a_check(commands, is_conditional):
    harness = IncidentHarness(incident(), *commands)
    await harness.break_it()
    await harness.approve()
    view = view_of(harness.request)
    ending = " unless the newly selected pods are ready in time." if is_conditional else "."
    assert f"Service shop/web loses all its ready pods{ending}" in view.dangers
    assert ("and 0 afterward" in view.consequences) != is_conditional
    assert ("new selector matched 0 when the plan was made" in view.consequences) == is_conditional


@in_virtual_time
async def test_the_warning_about_a_service_without_pods_allows_for_an_earlier_check():
    harness = IncidentHarness(incident(state="down", fault="service", kind=Selector), CHECK, SWITCH)
    await harness.break_it()
    await harness.approve()
    assert "has no ready pod after this change unless" in str(view_of(harness.request).warnings)


@pytest.mark.parametrize("is_used", [True, False])
@pytest.mark.parametrize("field", ["metadata/labels/incident", "spec/containers/0/ports/0/name"])
@in_virtual_time
async def test_a_rollout_fails_if_it_takes_all_pods_from_a_service(field, is_used):
    patch = json.dumps([{"op": "replace", "path": f"/spec/template/{field}", "value": "new"}])
    harness = IncidentHarness(incident(), f"kubectl patch deployment/web --type=json -p '{patch}'")
    if is_used:
        harness.service["spec"]["selector"]["incident"] = harness.incident.label
        harness.service["spec"]["ports"][0]["targetPort"] = "http"
    await harness.repaired()
    assert (("Service shop/web", "Traffic") in affected(harness)) == is_used
    assert label_of(harness.request) == ("Failed, rolled back" if is_used else "Succeeded")
    assert harness.workload.serving[-1] == 3


@pytest.mark.parametrize(
    ("state", "fault", "outcome"),
    [("down", "service", "Failed, change kept"), ("healthy", None, "Failed, rolled back")],
)
@in_virtual_time
async def test_a_service_change_outlasts_a_failed_step_only_if_it_has_helped(state, fault, outcome):
    of = incident(state=state, fault=fault, kind=Selector)
    harness = IncidentHarness(of, *of.runbook, "kubectl annotate configmap notes on=1")
    await harness.break_it()
    await harness.approve()
    patch = harness.cluster.patch

    async def without_config_maps(path, *arguments, **options):
        if path.plural == "configmaps" and not options.get("dry_run"):
            raise forbidden()
        return await patch(path, *arguments, **options)

    harness.cluster.patch = without_config_maps
    await harness.reconcile()
    await harness.pass_time(2)
    assert (label_of(harness.request), harness.workload.serving[-1]) == (outcome, 3), (
        harness.message
    )


@pytest.mark.slow
@in_virtual_time
async def test_an_emergency_stop_holds_back_the_deletion_of_a_stuck_pod():
    harness = stuck()
    await harness.break_it()
    await harness.approve()
    usual, patch = harness.policies.circumstances, harness.cluster.patch

    async def with_emergency_stop(*arguments, **options):
        if not options.get("dry_run"):
            harness.policies.circumstances = under(policy(suspend=True))
        return await patch(*arguments, **options)

    harness.cluster.patch = with_emergency_stop
    attempt = asyncio.create_task(harness.reconcile())
    await harness.pass_time(15)
    assert harness.request.progress.steps[0].state == "Applied"
    assert harness.cluster.count("delete") == 0
    harness.policies.circumstances = usual
    await attempt
    assert harness.phase == "Succeeded", harness.message
    assert harness.request.progress.steps[0].deleted_pods == ("web-2",)


@pytest.mark.slow
@in_virtual_time
async def test_approvals_and_policies_cover_the_deletion_of_a_stuck_pod():
    single = {"steps": None, "rollbackOnFailure": None, "observeFor": None}
    harness = await stuck(action="kubectl rollout undo statefulset/web", **single).repaired()
    plan = harness.request.status.plan
    [step] = plan.steps
    assert (harness.phase, step.format, step.replaces_stuck_pods) == ("Succeeded", 9, ("web-2",))
    assert "Deletes pod web-2" in view_of(harness.request).consequences
    assert ("DeletePod",) in [view.operations for view in facts_of(harness.request, plan).views]
    other = step.model_copy(update={"replaces_stuck_pods": ("web-0",)})
    assert plan_digest([step], 1, plan.safeguards) != plan_digest([other], 1, plan.safeguards)


@pytest.mark.slow
@pytest.mark.parametrize("is_revoked", [False, True])
@in_virtual_time
async def test_without_the_permission_a_stuck_pod_and_the_repair_both_stay(is_revoked):
    harness = stuck()
    harness.cluster.allowed_operations = None if is_revoked else ("RollbackRollout",)
    await harness.break_it()
    await harness.approve()
    assert ("web-2" in str(view_of(harness.request).warnings)) != is_revoked
    harness.cluster.allowed_operations = ("RollbackRollout",) if is_revoked else None
    await harness.reconcile()
    assert (harness.phase, harness.request.progress.rollback) == ("Failed", ())
    assert "kubectl delete pod/web-2" in harness.message


@pytest.mark.parametrize(("owner", "phase"), [("notes", "Succeeded"), ("other", "Failed")])
@in_virtual_time
async def test_only_a_step_on_the_owner_explains_a_revert(owner, phase):
    steps = ("kubectl scale deployment/web --replicas=0", "kubectl annotate configmap notes on=1")
    harness = IncidentHarness(incident(has_rollback=False), *steps)
    reference = {"kind": "ConfigMap", "name": owner, "controller": True}
    harness.objects[-1]["metadata"]["ownerReferences"] = [reference]
    await harness.break_it()
    harness.later(12, lambda live: live["spec"].update(replicas=3), harness.workload.path)
    await harness.repaired()
    assert harness.phase == phase, harness.message
    assert harness.condition("Verified") != "True/Done"


def managed_by(manager, **metadata):
    entry = {"manager": manager, "operation": "Apply", "fieldsV1": {"f:spec": {"f:replicas": {}}}}
    return {"managedFields": [entry], **metadata}


FLUX = "kustomize.toolkit.fluxcd.io"
OWNERS = {
    Resource("Kustomization", f"{FLUX}/v1", "kustomizations"): managed_by(
        "kustomize-controller", labels={f"{FLUX}/name": "own", f"{FLUX}/namespace": "shop"}
    ),
    Resource("Application", "argoproj.io/v1alpha1", "applications"): managed_by(
        "argocd-controller",
        annotations={"argocd.argoproj.io/tracking-id": "own:apps/Deployment:shop/web"},
    ),
    Resource("HorizontalPodAutoscaler", "autoscaling/v2", "horizontalpodautoscalers"): {},
}
"""The metadata of a Deployment whose owner is of that kind and has the name `own`."""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "expected"), [("own", (1, "Succeeded")), ("other", (None, "Failed"))]
)
@pytest.mark.parametrize("owner", OWNERS, ids=lambda owner: owner.kind)
@in_virtual_time
async def test_a_step_on_its_gitops_source_or_autoscaler_explains_a_revert(owner, name, expected):
    resume = f"kubectl annotate {owner.plural}.{owner.group} {name} on=1"
    harness = IncidentHarness(
        incident(has_rollback=False), "kubectl scale deployment/web --replicas=0", resume
    )
    harness.objects[-1]["metadata"] |= OWNERS[owner]
    if owner.kind == "HorizontalPodAutoscaler":
        own = autoscaler("own", 3, 9)
        own["spec"]["scaleTargetRef"]["name"] = "web"
        harness.cluster.put(own)
        harness.cluster.put(autoscaler("other", 3, 9))
    else:
        harness.cluster.custom.append(owner)
        harness.cluster.put({"kind": owner.kind, "metadata": {"name": name}})
    await harness.break_it()
    harness.later(12, lambda live: live["spec"].update(replicas=3), harness.workload.path)
    await harness.repaired()
    step = harness.request.status.plan.steps[0]
    assert (step.owner_step, harness.phase) == expected, harness.message
    assert harness.condition("Verified") != "True/Done"


@pytest.mark.parametrize(
    ("type_", "status", "reason", "generation", "is_error"),
    [
        ("Synced", "False", "ReconcileError", 2, True),
        ("ReconcileError", "True", "Timeout", 2, True),
        ("Synced", "False", "ReconcileError", 1, False),
        ("Progressing", "False", "NoErrors", 2, False),
        ("FailoverEnabled", "True", "Configured", 2, False),
    ],
)
def test_a_current_error_outweighs_ready(type_, status, reason, generation, is_error):
    other = {"type": type_, "status": status, "reason": reason, "observedGeneration": generation}
    ready = {"type": "Ready", "status": "True", "observedGeneration": 2}
    live = {"metadata": {"generation": 2}, "status": {"conditions": [ready, other]}}
    assert _reconciled(live, is_new=False).state == ("underway" if is_error else "done")
    assert (has_new_error(live, {}), has_new_error(live, live)) == (is_error, False)


@pytest.mark.parametrize("command", [DRAIN, "kubectl delete pod <pod-0>"])
@pytest.mark.parametrize(("kind", "seconds", "least"), [("rolling", 40, 40), ("worker", 0, 5)])
@without_safeguards
@in_virtual_time
async def test_a_replacement_counts_only_once_it_has_stayed_ready(command, kind, seconds, least):
    harness = IncidentHarness(incident(kind, has_rollback=False), command)
    harness.objects[-1]["spec"]["minReadySeconds"] = seconds
    await harness.repaired()
    assert harness.condition("Verified") == "True/Done", harness.message
    assert least <= harness.record.ended < least + 15


@pytest.mark.parametrize("required", [0, 1])
@in_virtual_time
async def test_a_budget_keeps_a_drain_from_taking_all_ready_pods(required):
    harness = IncidentHarness(incident(), DRAIN)
    status = {"desiredHealthy": required, "disruptionsAllowed": 3 - required}
    budget = {"kind": "PodDisruptionBudget", "metadata": {"name": "web"}, "status": status}
    harness.cluster.put(budget | {"spec": {"selector": {}}})
    harness.pin()
    await harness.break_it()
    await harness.approve()
    view = view_of(harness.request)
    assert ("loses all its ready pods" in view.dangers) == (not required)
    assert ("waits for the PodDisruptionBudget" in str(view.warnings)) == bool(required)
