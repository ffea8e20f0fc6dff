"""A rollback spares a change that has helped, and a requester cannot use that to avoid one."""

import asyncio
import json

import pytest

from countersign.api.progress import RollbackOutcome
from countersign.notifications.text.payload import headline
from countersign.timing.stopping import Stop
from countersign.view.offers import UNDO, offers
from countersign.view.state import label_of
from tests.support.fakes.incident_cluster import IncidentCluster
from tests.support.fakes.metrics import CHECK, StoredMetrics, since_the_change
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.objects.builders import policy, under, workload
from tests.support.objects.messages import message_after
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

FIX = "kubectl set image deployment/web main=localhost/web:2"
FIX_SETTING = """kubectl patch configmap settings -p '{"data": {"BAD_SETTING": "none"}}'"""
LABEL = "kubectl label deployment/other tier=new"
PARTLY_RIGHT = incident(state="down", fault="image", repair="partly right")
"""After the fix, two of three pods are ready. The third keeps crashing."""


def harness_of(of=PARTLY_RIGHT, *commands, required=False, **spec):
    harness = IncidentHarness(of, *commands, **spec)
    harness.other = harness.cluster.put(workload(name="other", uid="other"))
    if required:
        harness.policies.circumstances = under(policy(rollbackOnFailure=True))
    return harness


def patch(container):
    body = {"spec": {"template": {"spec": {"containers": [{"name": "main"} | container]}}}}
    return f"kubectl patch deployment/web -p '{json.dumps(body)}'"


def second_workload(harness, **variables):
    """A healthy Deployment `cart`, which uses the same ConfigMap."""
    live = json.loads(json.dumps(incident().objects("node-2")[-1]).replace('"web"', '"cart"'))
    container = live["spec"]["template"]["spec"]["containers"][0]
    container["env"] = [entry for entry in container["env"] if entry["name"] not in variables]
    container["env"] += [{"name": name, "value": value} for name, value in variables.items()]
    return IncidentCluster(harness, [harness.objects[0], live])


def reasons(harness):
    return [(type_, reason) for _, type_, reason in harness.events()]


@in_virtual_time
async def test_a_repair_that_helps_in_part_fails_and_stays():
    harness = await harness_of().repaired()
    assert (label_of(harness.request), harness.workload.serving[-1]) == ("Failed, change kept", 2)
    assert "the change was kept because it has helped" in harness.message
    assert harness.counts() == ("0/3 (ImagePullBackOff)", None, "2/3 (exit code 2)")
    assert UNDO in offers(harness.request)
    assert ("Warning", "RollbackSkipped") not in reasons(harness)


@in_virtual_time
async def test_a_skipped_rollback_that_a_policy_requires_is_a_warning():
    harness = await harness_of(required=True).repaired()
    assert harness.request.progress.spared_steps == (0,)
    assert ("Warning", "RollbackSkipped") in reasons(harness)
    executed = message_after(
        harness.request.with_status(harness.status_writer.saved[0]), harness.request
    )
    assert "Required rollback skipped" in headline(executed)


@in_virtual_time
async def test_a_plan_of_an_older_format_keeps_the_rollback_that_was_approved():
    harness = harness_of()
    await harness.break_it()
    await harness.approve()
    status, plan = harness.request.status, harness.request.status.plan
    steps = tuple(step.model_copy(update={"format": 4}) for step in plan.steps)
    older = status.model_copy(update={"plan": plan.model_copy(update={"steps": steps})})
    harness.request = harness.request.with_status(older)
    await harness.reconcile()
    assert (label_of(harness.request), harness.workload.serving[-1]) == ("Failed, rolled back", 0)


@in_virtual_time
async def test_only_the_steps_that_the_improved_workload_needs_stay():
    broken = incident(state="down", fault="config", repair="partly right")
    other_setting = """kubectl patch configmap unrelated -p '{"data": {"a": "1"}}'"""
    restart = "kubectl rollout restart deployment/web"
    harness = harness_of(broken, LABEL, other_setting, FIX_SETTING, restart, required=True)
    unrelated = {"name": "unrelated", "namespace": "shop", "uid": "unrelated"}
    harness.cluster.put(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": unrelated, "data": {}}
    )
    await harness.repaired()
    progress = harness.request.progress
    assert (progress.spared_steps, progress.rolled_back) == ((2,), (0, 1)), harness.message
    assert harness.workload.serving[-1] == 2


@in_virtual_time
async def test_a_later_step_that_no_ready_pod_runs_is_rolled_back():
    too_large = "kubectl set resources deployment/web --requests=cpu=500"
    harness = harness_of(incident("rolling", "down", "image"), FIX, "sleep 20", too_large)
    await harness.repaired()
    progress = harness.request.progress
    assert (progress.spared_steps, progress.rolled_back) == ((0,), (1,)), harness.message
    assert harness.workload.serving[-1] == 4
    assert harness.result.heading == (
        "Step 1 was kept because it has helped.",
        "web is healthy again.",
    )


@in_virtual_time
async def test_a_harmed_workload_is_rolled_back_promptly_while_an_improved_one_stays():
    typo = "kubectl set image deployment/cart main=localhost/web:typo"
    harness = harness_of(incident(state="down", fault="image"), FIX, typo)
    await harness.break_it(0)
    cart = second_workload(harness)
    await asyncio.sleep(60)
    await harness.repaired()
    assert (harness.workload.serving[-1], cart.serving[-1]) == (3, 3), harness.message
    assert harness.record.rolled_back < 45


@in_virtual_time
async def test_a_step_that_helps_one_workload_and_harms_another_is_rolled_back():
    values = json.dumps({"data": {"BAD_SETTING": "none", "CRASH_AFTER": "40"}})
    restarts = [f"kubectl rollout restart deployment/{name}" for name in ("web", "cart")]
    change = f"kubectl patch configmap settings -p '{values}'"
    harness = harness_of(incident(state="down", fault="config"), change, *restarts)
    harness.objects[0]["data"]["CRASH_AFTER"] = "100000"
    await harness.break_it(0)
    second_workload(harness, BAD_SETTING="none", CRASHES="all")
    await asyncio.sleep(60)
    await harness.repaired()
    assert harness.request.progress.spared_steps == ()
    assert harness.result.caveats == ("With the change, web had more ready pods.",)
    [gain] = harness.request.progress.improved
    assert (gain.ready_before, gain.ready) == (0, 3)


@pytest.mark.parametrize(
    ("wait", "is_kept"),
    [
        ("kubectl rollout status deployment/web --timeout=5s", True),
        ("kubectl wait --for=condition=Ready pod -l app=web --timeout=5s", True),
        ("kubectl wait --for=condition=Migrated deployment/web --timeout=5s", False),
        ("kubectl wait --for=condition=Available deployment/other --timeout=5s", False),
    ],
)
@in_virtual_time
async def test_a_failed_wait_rolls_back_unless_it_is_for_the_repaired_workload(wait, is_kept):
    harness = await harness_of(PARTLY_RIGHT, FIX, wait, verify={"enabled": False}).repaired()
    assert harness.request.progress.failure.wait == 0
    assert bool(harness.request.progress.spared_steps) == is_kept, harness.message


# --- Abuse ----------------------------------------------------------------------------------------


@pytest.mark.parametrize("required", [True, False])
@pytest.mark.parametrize(
    "change",
    [{"readinessProbe": None}, {"readinessProbe": {"tcpSocket": {"port": 8080}}}],
    ids=["removed", "changed"],
)
@in_virtual_time
async def test_pods_gained_through_a_probe_do_not_override_a_required_rollback(change, required):
    broken = incident(state="down", fault="probe", repair="partly right")
    harness = await harness_of(broken, patch(change), required=required).repaired()
    assert bool(harness.request.progress.spared_steps) != required, harness.message
    assert ("With the change, web had more ready pods." in harness.message) == required


@in_virtual_time
async def test_pods_gained_through_more_replicas_do_not_override_a_required_rollback():
    broken = incident(state="partly down", fault="config")
    scale = "kubectl scale deployment/web --replicas=6"
    harness = await harness_of(broken, FIX, scale, required=True).repaired()
    assert max(harness.workload.serving) == 3
    assert label_of(harness.request) == "Failed, rolled back"


@in_virtual_time
async def test_pods_that_are_restarted_just_before_the_approval_make_no_baseline_unhealthy():
    harness = harness_of(incident(), "kubectl set env deployment/web BAD_DISK=some", required=True)
    await harness.break_it()
    for pod in harness.workload.pods:
        harness.cluster.vanish(harness.workload._path(pod))
    await asyncio.sleep(2)
    await harness.repaired()
    baseline = harness.request.status.workloads[0].baseline
    assert (baseline.ready, baseline.starting) == (0, 3)
    assert label_of(harness.request) == "Failed, rolled back"


@in_virtual_time
async def test_old_pods_that_recover_by_themselves_are_no_gain():
    harness = harness_of(incident("rolling"), "kubectl set env deployment/web BAD_DISK=some")
    # An optional rollback spares a workload that had no serving pod in any case.
    harness.policies.circumstances = under(policy(rollbackOnFailure=True))
    await harness.break_it(0)
    harness.workload.pull_fails_until = 62
    await asyncio.sleep(60)
    await harness.repaired()
    assert harness.request.status.workloads[0].baseline.ready == 0
    assert (harness.request.rollback_outcome, harness.workload.serving[-1]) == (
        RollbackOutcome.COMPLETE,
        4,
    )


@pytest.mark.parametrize("limit", ["3s", "6s", "10s"])
@in_virtual_time
async def test_pods_that_are_ready_only_for_a_moment_are_no_gain(limit):
    crashes = "kubectl set env deployment/web CRASHES=all"
    harness = harness_of(PARTLY_RIGHT, FIX, crashes, required=True, verify={"timeout": limit})
    await harness.repaired()
    assert max(harness.workload.serving) == 2
    assert label_of(harness.request) == "Failed, rolled back"


@pytest.mark.parametrize(("errors", "outcome"), [(0, "change kept"), (1, "rolled back")])
@in_virtual_time
async def test_an_early_failure_does_not_avoid_the_metric_checks(errors, outcome):
    harness = harness_of()
    harness.policies.circumstances = under(policy(rollbackOnFailure=True, checks=[CHECK]))
    harness.prometheus = metrics = StoredMetrics(since_the_change(harness, [errors]))
    harness.reconciler = harness.started()
    await harness.repaired()
    assert metrics.answered
    assert label_of(harness.request) == f"Failed, {outcome}"


@pytest.mark.parametrize("seconds", [5, 15], ids=["before the failure", "while it is weighed"])
@in_virtual_time
async def test_a_cancellation_with_a_rollback_spares_nothing(seconds):
    harness, stop = harness_of(required=True, verify={"timeout": "10s"}), Stop()
    await harness.break_it()
    await harness.approve()
    loop = asyncio.get_running_loop()
    loop.call_later(seconds, lambda: stop.because("canceled", "roll back"))
    await harness.reconciler.execute(harness.request, stop)
    assert harness.request.rollback_outcome == RollbackOutcome.COMPLETE
    assert harness.container["image"] == "localhost/web:typo"


@in_virtual_time
async def test_a_cancellation_after_the_decision_rolls_back_what_was_kept():
    harness, stop = harness_of(PARTLY_RIGHT, LABEL, FIX, required=True), Stop()
    await harness.break_it()
    await harness.approve()
    # The third patch is the rollback of the label.
    harness.cluster.faults["patch"] += [
        None,
        None,
        lambda: stop.because("canceled", "roll back"),
    ]
    await harness.reconciler.execute(harness.request, stop)
    assert any(status.progress.spared_steps for status in harness.status_writer.saved)
    assert harness.request.progress.rolled_back == (0, 1)


@in_virtual_time
async def test_a_failed_metric_check_rolls_back_a_repair_with_all_pods_ready():
    harness = harness_of(incident(state="down", fault="image"))
    harness.policies.circumstances = under(policy(rollbackOnFailure=True, checks=[CHECK]))
    harness.prometheus = StoredMetrics(since_the_change(harness, [1]))
    harness.reconciler = harness.started()
    await harness.repaired()
    assert harness.condition("Verified") == "False/CheckFailed"
    assert label_of(harness.request) == "Failed, rolled back"


@in_virtual_time
async def test_harm_is_not_judged_while_the_request_has_stopped_another_workload():
    flaps, scale = "kubectl set env deployment/web FLAPS=all", "kubectl scale deployment/cart"
    commands = (flaps, f"{scale} --replicas=0", "sleep 100", f"{scale} --replicas=3")
    harness = harness_of(incident(), *commands)
    await harness.break_it(0)
    second_workload(harness)
    await asyncio.sleep(60)
    await harness.repaired()
    assert 100 < harness.record.rolled_back < 170


@pytest.mark.parametrize("period", [1000, 2**31 - 1])
@in_virtual_time
async def test_the_largest_probe_values_do_not_avoid_a_required_rollback(period):
    probe = {"tcpSocket": {"port": 8080}, "periodSeconds": period, "failureThreshold": 2**31 - 1}
    crashes = {"name": "CRASHES", "value": "all"}
    harness = harness_of(
        incident(), patch({"livenessProbe": probe, "env": [crashes]}), required=True
    )
    await harness.repaired()
    assert label_of(harness.request) == "Failed, rolled back", harness.message
