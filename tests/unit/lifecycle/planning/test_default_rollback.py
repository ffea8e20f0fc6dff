"""Which plans get a rollback and an observation although no one has asked for them."""

import pytest

from countersign.errors import RejectedError
from countersign.lifecycle.planning.planner import Planner
from countersign.operations.model.risk import Risk
from countersign.view.request import view_of
from tests.support.fakes.pod_controller import PodController
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import policy, under
from tests.support.objects.interrupted_requests import config_map
from tests.support.virtual_time import LoopClock, in_virtual_time

IMAGE, ENV = "set image deployment/web main=web:2", "set env deployment/web MODE=new"
LABEL = "label deployment/web team=shop"
STOP, START = (f"scale deployment/web --replicas={count}" for count in (0, 2))
CLAIM = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
MOUNT = {"name": "data", "mountPath": "/data"}
NFS = {"name": "data", "nfs": {"server": "files", "path": "/db"}}
SECRET_STORE = {"name": "data", "csi": {"driver": "secrets-store.csi.k8s.io", "readOnly": True}}
NODE_FILES = {"name": "data", "hostPath": {"path": "/data"}}


async def planned(
    *actions,
    kind="Deployment",
    volume=None,
    mount=frozendict(),
    policies=(),
    paused=False,
    **spec,
):
    steps = [{"action": f"kubectl {action}"} for action in actions]
    given = {"action": None, "steps": steps} if len(steps) > 1 else steps[0]
    harness = ReconcilerHarness(clock=LoopClock(), **given, **spec)
    PodController(harness, kind, MODE="old")
    harness.cluster.put(config_map("notes", pool="5"))
    harness.cluster.put({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1"}})
    harness.cluster.objects[harness.path]["spec"]["paused"] = paused
    if volume:
        pod = harness.cluster.objects[harness.path]["spec"]["template"]["spec"]
        pod["volumes"], pod["containers"][0]["volumeMounts"] = [volume], [MOUNT | mount]
    harness.policies.circumstances = under(*policies)
    await harness.reconcile()
    assert harness.request.status.plan, harness.message
    return harness.request


def obstacle(request):
    plan = request.status.plan
    assert plan.has_rollback == (plan.no_rollback is None)
    return plan.no_rollback and plan.no_rollback.reason


@pytest.mark.parametrize(
    ("actions", "given", "reason"),
    [
        ([IMAGE], {}, None),
        (["scale deployment/web --replicas=5"], {}, None),
        ([STOP, ENV, START], {}, None),
        ([ENV], {"volume": CLAIM}, None),
        ([LABEL, "label configmap/notes team=shop"], {}, None),
        ([LABEL], {}, "NothingWatched"),
        ([IMAGE], {"verify": {"enabled": False}}, "NotVerified"),
        (["rollout restart deployment/web"], {}, "NoReverse"),
        (["exec web-0 -- migrate", IMAGE], {}, "Program"),
        ([IMAGE, "delete configmap/notes"], {}, "Deletion"),
        ([IMAGE, "cordon node-1"], {}, "Node"),
        ([IMAGE], {"volume": CLAIM}, "StoredData"),
        ([IMAGE], {"volume": NODE_FILES}, "StoredData"),
        ([IMAGE], {"volume": NFS}, "StoredData"),
        ([IMAGE], {"volume": {"name": "data", "typeOfNextYear": {}}}, "StoredData"),
        ([IMAGE], {"volume": NFS, "mount": {"readOnly": True}}, None),
        ([IMAGE], {"volume": SECRET_STORE}, None),
        ([IMAGE], {"volume": {"name": "data", "emptyDir": {}}}, None),
        (["set image statefulset/web main=web:2"], {"kind": "StatefulSet"}, "StoredData"),
        ([STOP], {}, "Stop"),
    ],
)
@in_virtual_time
async def test_a_plan_has_a_rollback_only_if_going_back_is_safe(actions, given, reason):
    request = await planned(*actions, **given)
    assert obstacle(request) == reason
    says_why = view_of(request).rollback.startswith("No automatic rollback, because")
    assert says_why == (reason not in (None, "NothingWatched"))


@in_virtual_time
async def test_a_request_can_ask_for_a_rollback_or_turn_it_off():
    asked = await planned(IMAGE, volume=CLAIM, rollbackOnFailure=True)
    assert obstacle(asked) is None
    declined = (await planned(IMAGE, rollbackOnFailure=False)).status.plan
    assert (declined.has_rollback, declined.no_rollback) == (False, None)
    required = [policy(rollbackOnFailure=True)]
    overruled = await planned(IMAGE, rollbackOnFailure=False, policies=required)
    assert overruled.status.plan.safeguards.rollback_required


@in_virtual_time
async def test_the_default_neither_raises_the_risk_nor_rejects_a_plan(monkeypatch):
    original, problem = Planner.with_safeguards, None

    async def plan(*args, **options):
        made, risk = await original(*args, **options)
        if made.has_rollback and problem:
            raise problem
        return made, Risk.HIGH if made.has_rollback else risk

    monkeypatch.setattr(Planner, "with_safeguards", plan)
    request = await planned(IMAGE)
    assert (obstacle(request), request.status.risk_level) == ("HigherRisk", "medium")
    problem = RejectedError("TooLarge", "the plan is too large")
    request = await planned(IMAGE)
    assert (obstacle(request), request.phase) == ("NotPlanned", "Pending")
    assert "too large" in view_of(request).rollback


@pytest.mark.parametrize(
    ("action", "spec", "seconds", "shown"),
    [
        (IMAGE, {}, 120, "Checks only readiness."),
        (IMAGE, {"rollbackOnFailure": False}, 120, "Checks only readiness, for 2m."),
        (IMAGE, {"rollbackOnFailure": False, "observeFor": "5m"}, 300, "for 5m."),
        (IMAGE, {"verify": {"enabled": False}}, None, ""),
        (LABEL, {}, None, "Nothing watches this change."),
    ],
)
@in_virtual_time
async def test_a_change_is_observed_if_there_is_something_to_observe(action, spec, seconds, shown):
    request = await planned(action, **spec)
    assert request.status.plan.safeguards.observe_seconds == seconds
    assert view_of(request).checked.endswith(shown)


@in_virtual_time
async def test_a_rollback_is_not_promised_for_what_nothing_watches():
    request = await planned("label configmap/notes team=shop", rollbackOnFailure=True)
    assert view_of(request).rollback == "Rolls back only if a step or a check fails."
    assert "rolls back" not in request.status.plan.summary


@in_virtual_time
async def test_the_digest_covers_the_period():
    plans = [(await planned(IMAGE, observeFor=period)).status.plan for period in ("1m", "5m")]
    assert plans[0].digest != plans[1].digest


@in_virtual_time
async def test_the_default_brings_in_no_other_policy():
    patch = """patch configmap/notes -p '{"data": {"pool": "9"}}'"""
    of_restarts = policy(match={"operations": ["RestartRollout"]}, signatures=3)
    given = {"volume": {"name": "notes", "configMap": {"name": "notes"}}, "policies": [of_restarts]}
    request = await planned(patch, ENV, **given)
    assert (obstacle(request), request.status.required_signatures) == ("Policy", 1)
    assert (
        await planned(patch, ENV, **given, rollbackOnFailure=True)
    ).status.required_signatures == 3


@in_virtual_time
async def test_one_step_without_a_reverse_rules_out_the_default():
    request = await planned(ENV, "rollout resume deployment/web", paused=True)
    assert (obstacle(request), request.status.plan.no_rollback.step) == ("NoReverse", 1)
