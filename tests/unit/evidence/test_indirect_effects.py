"""A step is judged where it takes effect, which is not always its own object."""

from __future__ import annotations

import pytest

from benchmarks.incidents.indirect import Selector, StuckStatefulSet
from countersign.operations.model.plan import plan_digest
from countersign.operations.objects.conventions import _reconciled, has_new_error
from countersign.policy.facts import facts_of
from countersign.view.request import view_of
from tests.support.fakes.api_server import forbidden
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.virtual_time import in_virtual_time

DRAIN = "kubectl drain node-2"


def stuck(*commands, **spec):
    of = incident("statefulset", "stuck rollout", "env", kind=StuckStatefulSet, undoes=True)
    return IncidentHarness(of, *commands, **spec)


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
    assert harness.request.outcome == "Failed, rolled back"


@in_virtual_time
async def test_approvals_and_policies_cover_the_deletion_of_a_stuck_pod():
    single = {"steps": None, "rollbackOnFailure": None, "observeFor": None}
    harness = await stuck(action="kubectl rollout undo statefulset/web", **single).repaired()
    plan = harness.request.status.plan
    [step] = plan.steps
    assert (harness.phase, step.format, step.replaces_stuck_pods) == ("Succeeded", 5, ("web-2",))
    assert "Deletes pod web-2" in view_of(harness.request).consequences
    assert ("DeletePod",) in [view.operations for view in facts_of(harness.request, plan).views]
    other = step.model_copy(update={"replaces_stuck_pods": ("web-0",)})
    assert plan_digest([step], 1, plan.safeguards) != plan_digest([other], 1, plan.safeguards)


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
