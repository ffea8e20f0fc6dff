"""The plan, the rollback section and the undo agree on what can be undone."""

import pytest

from countersign.api.phase import Phase
from countersign.client.proposing.undo_operations import caveats
from countersign.operations.reverse.outlook import undo_outlook
from countersign.view.request import view_of
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import workload

STOP = "kubectl scale deployment/web --replicas=0"
LABEL = "kubectl label deployment/api tier=back"
DELETE = "kubectl delete deployment/web"
RESTART = "kubectl rollout restart deployment/api"
RESUME = "kubectl rollout resume deployment/web"


@pytest.mark.parametrize(
    ("actions", "extent", "sentence", "lasting"),
    [
        ((STOP, LABEL), "all", "Can be undone.", {}),
        ((STOP, RESTART), "part", "Countersign can undo only part of it.", {1: "no-reverse"}),
        ((STOP, DELETE), "none", "Countersign cannot undo it.", {0: "blocked", 1: "no-reverse"}),
        (
            (STOP, LABEL, DELETE),
            "part",
            "Countersign can undo only part of it.",
            {0: "blocked", 2: "no-reverse"},
        ),
    ],
)
async def test_what_approvers_read_is_what_an_undo_does(actions, extent, sentence, lasting):
    steps = [{"action": action} for action in actions]
    harness = ReconcilerHarness(action=None, steps=steps, verify={"enabled": False})
    harness.cluster.put(workload(name="api", uid="api"))
    await harness.approve()
    outlook = undo_outlook(harness.request.status.plan)
    assert (outlook.extent, view_of(harness.request).undo) == (extent, sentence)
    assert {index: why.reason for index, why in outlook.lasting.items()} == lasting
    await harness.reconcile()
    request = harness.request
    assert (harness.phase, view_of(request).undo) == (Phase.SUCCEEDED, sentence)
    assert tuple(step.index for step in request.left_to_undo) == outlook.undone
    assert bool(caveats(request)) == bool(lasting)


@pytest.mark.parametrize(
    "spec", [{"action": RESUME}, {"action": None, "steps": [{"action": RESUME}]}]
)
@pytest.mark.parametrize(
    ("updated", "extent", "sentence"),
    [
        (1, "part", "Pausing the rollout again does not bring back the old pods."),
        (3, "all", "Can be undone."),
    ],
)
async def test_pausing_again_does_not_undo_a_rollout_that_was_resumed(
    spec, updated, extent, sentence
):
    harness = ReconcilerHarness(**spec)
    paused = workload(paused=True)
    paused["status"]["updatedReplicas"] = updated
    harness.cluster.put(paused)
    await harness.reconcile()
    outlook = undo_outlook(harness.request.status.plan)
    assert (outlook.extent, view_of(harness.request).undo) == (extent, sentence)


async def test_a_restart_counts_as_undone_if_the_undo_repeats_it():
    configure = """kubectl patch configmap/settings -p '{"data": {"new": "1"}}'"""
    steps = [{"action": configure}, {"action": "kubectl rollout restart deployment/web"}]
    harness = ReconcilerHarness(action=None, steps=steps)
    container = {"name": "web", "envFrom": [{"configMapRef": {"name": "settings"}}]}
    harness.cluster.put(workload(template={"spec": {"containers": [container]}}))
    metadata = {"name": "settings", "namespace": "shop"}
    harness.cluster.put(
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"a": "b"}}
    )
    await harness.reconcile()
    plan = harness.request.status.plan
    assert (undo_outlook(plan).extent, undo_outlook(plan).undone) == ("all", (0,))
    assert list(undo_outlook(plan, [1]).lasting) == [1]
