"""Argo CD: its commands, what approvers approve, and which sync is the request's own."""

from dataclasses import replace
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import Resource
from countersign.errors import ApiError, RejectedError, StaleError, is_transient
from countersign.lifecycle.approval.stage import _check_same_revisions
from countersign.operations.bases.simulation import Simulation
from countersign.operations.bases.sync_operation import user_of
from countersign.operations.model.operation import Operation
from countersign.operations.model.outcome import Trace
from countersign.parsing import parse
from countersign.parsing.rejection import Rejection
from countersign.parsing.render import render
from countersign.policy.approval_policy import parse_policy
from countersign.policy.assessment import PolicyContext
from countersign.policy.facts import facts_of
from countersign.policy.match import NamespaceLabels
from countersign.schema.models import format_seconds
from tests.support.for_each import for_each
from tests.support.harnesses.operation import STAMPED, OperationHarness, assess
from tests.support.objects.plans import with_steps

OLD, LAST, NEW, OTHER = (letter * 40 for letter in "abcd")
SOURCE = {"repoURL": "https://git.example.com/shop", "path": "web", "targetRevision": "main"}
OURS = {"initiatedBy": {"username": user_of(STAMPED)}}
SYNC, ROLLBACK = "argocd app sync shop", "argocd app rollback shop"
AUTOMATED = {"spec.syncPolicy.automated": {}}


def edit(live: JsonObject, fields: dict[str, Any]) -> JsonObject:
    for path, value in fields.items():
        *parents, last = path.split(".")
        place = live
        for each in parents:
            place = place.setdefault(each, {})
        place[last] = value
    return live


def harness(text: str, fields: dict[str, Any] | None = None) -> OperationHarness:
    web = {"kind": "Deployment", "namespace": "web", "name": "web", "status": "OutOfSync"}
    old = {**web, "kind": "Service", "namespace": "edge", "requiresPruning": True}
    live = {
        "apiVersion": "argoproj.io/v1alpha1",
        "kind": "Application",
        "metadata": {"name": "shop", "namespace": "argocd"},
        "spec": {
            "project": "default",
            "source": dict(SOURCE),
            "destination": {"name": "in-cluster", "namespace": "web"},
        },
        "status": {
            "sync": {"status": "OutOfSync", "revision": NEW, "comparedTo": {"source": SOURCE}},
            "resources": [web, old],
            "history": [
                {"id": 0, "revision": OLD, "source": SOURCE | {"path": "v1"}},
                {"id": 1, "revision": LAST, "source": SOURCE},
            ],
        },
    }
    operation = parse(text)
    assert isinstance(operation, Operation), operation
    made = OperationHarness(operation)
    made.cluster.custom += (Resource("Application", "argoproj.io/v1alpha1", "applications"),)
    made.path = made.cluster.put(edit(live, fields or {}))
    return made


def change(made: OperationHarness, fields: dict[str, Any]) -> None:
    made.cluster.change(made.path, lambda live: edit(live, fields))


@for_each(
    ("text", "rendered"),
    [
        (f"{SYNC} --grpc-web --timeout 60", f"{SYNC} --namespace=argocd"),
        ("argocd app sync team/shop --prune", f"{SYNC} --prune --namespace=team"),
        (f"{SYNC} cart -N team", f"{SYNC} cart --namespace=team"),
        (f"{ROLLBACK} 0 --app-namespace=team", f"{ROLLBACK} 0 --namespace=team"),
        ("argocd app rollback 12 3", "argocd app rollback 12 3 --namespace=argocd"),
    ],
)
def test_commands_are_read_as_argocd_reads_them(text: str, rendered: str) -> None:
    operation = parse(text)
    assert isinstance(operation, Operation), operation
    assert render(operation) == rendered


@for_each(
    ("text", "says"),
    [
        (f"{SYNC} --revision main", "full commit ID"),
        (f"{SYNC} --force", "--force is not supported"),
        (f"{SYNC} --local .", "--local is not supported, and without it"),
        (f"{SYNC} --resource apps:Deployment:web/web", "the whole Application"),
        (f"{SYNC} --label=app.kubernetes.io/name=web", "the whole Application"),
        (f"{SYNC} --apply-out-of-sync-only", "the whole Application"),
        (f"{SYNC} --strategy apply", "with its hooks"),
        (f"{SYNC} --revisions 1.2 --source-positions 1", "the tracked revision"),
        (f"{SYNC} team/cart", "given twice"),
        (f"{ROLLBACK} cart", "takes one Application"),
        (f"{ROLLBACK} 1 2", "not a valid argument"),
        ("argocd app diff shop", "changes nothing"),
        ("argocd app delete shop", "is not supported"),
    ],
)
def test_other_commands_are_rejected(text: str, says: str) -> None:
    rejection = parse(text)
    assert isinstance(rejection, Rejection), rejection
    assert says in rejection.message


@for_each(
    ("text", "fields", "risk"),
    [
        (SYNC, {}, "high"),
        (ROLLBACK, {}, "high"),
        (f"{SYNC} --revision {NEW}", AUTOMATED, "high"),
        (f"{SYNC} --revision {OLD}", {}, "high"),
        (f"{SYNC} --revision {OTHER}", {}, "critical"),
        (f"{SYNC} --prune", {}, "critical"),
        (SYNC, {"spec.destination.namespace": "kube-system"}, "critical"),
    ],
)
async def test_the_risk_is_at_least_high(text: str, fields: Any, risk: str) -> None:
    made = harness(text, fields)
    draft = await made.of.plan(made.api)
    assert assess(made.of, draft.live, changes=draft.changes)[0] == risk


@for_each(
    ("text", "fields", "says"),
    [
        (ROLLBACK, AUTOMATED, "has automated sync"),
        (f"{SYNC} --revision {OLD}", AUTOMATED, "has automated sync"),
        (f"{ROLLBACK} 7", {}, "no such sync"),
        (ROLLBACK, {"status.history": [{"revision": OLD, "source": SOURCE}]}, "no such sync"),
        (SYNC, {"status.sync.status": "Unknown"}, "has not compared"),
        (SYNC, {"status.sync.revision": "main"}, "has not compared"),
        (SYNC, {"spec.source.targetRevision": "next"}, "has not compared"),
        (f"{SYNC} --revision {OLD}", {"spec.sources": [SOURCE, SOURCE]}, "only source"),
        (SYNC, {"spec.sourceHydrator.drySource": SOURCE}, "source hydrator"),
    ],
)
async def test_a_sync_that_cannot_be_pinned_or_kept_is_rejected(
    text: str, fields: Any, says: str
) -> None:
    with pytest.raises(RejectedError, match=says):
        await harness(text, fields).plan()


@for_each("text", [SYNC, ROLLBACK])
async def test_the_plan_warns_of_a_sync_window_that_the_status_shows(text: str) -> None:
    blocked = "Sync operation blocked by sync window"
    for state, warns in (
        ({}, False),
        ({"phase": "Running", "message": "waiting for a hook"}, False),
        ({"phase": "Failed", "message": blocked}, False),
        ({"phase": "Running", "message": blocked}, True),
        ({"phase": "Running", "message": f"{blocked}: invalid sync windows"}, True),
    ):
        made = harness(text, {"status.operationState": state})
        assert ("sync window" in str((await made.of.plan(made.api)).warnings)) is warns


async def test_a_rollback_sends_the_earlier_source_and_the_plan_does_not_show_it() -> None:
    made = harness(ROLLBACK, {"spec.syncPolicy": {"syncOptions": ["A=b"], "retry": {"limit": 5}}})
    draft, step = await made.of.plan(made.api), await made.plan()
    assert "git.example.com" not in str((step.to_json(), draft.warnings))
    assert any("another source" in each for each in draft.warnings)
    await made.execute(step)
    sync = {"source": SOURCE | {"path": "v1"}, "revision": OLD, "syncOptions": ["A=b"]}
    assert made.live["operation"] == {"sync": sync | {"syncStrategy": {"apply": {}}}, **OURS}


@for_each(
    "fields",
    [
        {"status.sync.revision": OTHER},
        {"spec.source.helm": {"values": "a: b"}},
        {"spec.destination.name": "production"},
        {"spec.project": "admin"},
        {"spec.syncPolicy.syncOptions": ["Replace=true"]},
        {"status.resources": []},
        {
            "metadata.ownerReferences": [{"kind": "ApplicationSet"}],
            "status.operationState.phase": "Failed",
            "status.operationState.startedAt": format_seconds(STAMPED.approved_at),
        },
    ],
)
async def test_nothing_is_synced_if_something_else_would_be_applied(fields: Any) -> None:
    made = harness(f"{SYNC} --prune")
    step = await made.plan()
    change(made, fields)
    with pytest.raises(StaleError):
        await made.execute(step)
    assert "operation" not in made.live


async def test_a_new_plan_of_a_rollback_does_not_undo_another_rollback() -> None:
    made = harness(ROLLBACK)
    first = with_steps((await made.plan()).to_json()).status.plan
    again = {"id": 2, "revision": OLD, "source": SOURCE}
    change(made, {"status.history": [*made.live["status"]["history"], again]})
    second = with_steps((await made.plan()).to_json()).status.plan
    assert second is not None
    with pytest.raises(RejectedError, match="another revision"):
        _check_same_revisions(first, second)


async def test_another_sync_is_waited_for() -> None:
    made = harness(SYNC, {"status.operationState.phase": "Running"})
    with pytest.raises(ApiError, match="another sync") as raised:
        await made.execute(await made.plan())
    assert is_transient(raised.value)
    assert "operation" not in made.live


async def test_two_steps_cannot_sync_the_same_application() -> None:
    made = harness(SYNC)
    simulation = Simulation(made.api)
    await made.of.plan(simulation)
    simulation.next_step()
    with pytest.raises(RejectedError, match="earlier step"):
        await made.of.plan(simulation)


def state(phase: str, revision: str = NEW, by: JsonObject = OURS) -> dict[str, Any]:
    ended = {"phase": phase, "operation": by, "syncResult": {"revision": revision}}
    return {"status.operationState": ended}


@for_each(
    ("fields", "result"),
    [
        ({"operation": OURS} | state("Succeeded", by={}), "underway"),
        (state("Running"), "underway"),
        (state("Succeeded"), "done"),
        (state("Succeeded", OTHER), "degraded"),
        (state("Failed"), "degraded"),
        (state("Error"), "degraded"),
        (state("Failed", by={}) | {"status.history": [{"revision": NEW, **OURS}]}, "done"),
    ],
)
async def test_the_own_sync_is_found_without_the_stamp(fields: Any, result: str) -> None:
    made = harness(SYNC)
    step = await made.plan()
    change(made, fields)
    outcome = await made.execute(step)
    assert (outcome.earlier, made.effects(), await made.trace(step)) == (True, 0, Trace.DONE)
    assert (await made.poll(step, outcome)).state == result


async def test_the_success_of_another_sync_does_not_count() -> None:
    made = harness(SYNC)
    step = await made.plan()
    change(made, state("Succeeded", by={}))
    outcome = await made.execute(step, replace(STAMPED, applied=True))
    assert made.effects() == 0
    assert (await made.poll(step, outcome)).state == "superseded"


@for_each(
    ("selected", "partial"),
    [
        (["web"], [True]),
        (["edge"], [True]),
        (["shop", "argocd"], [True]),
        (["shop", "argocd", "web", "edge"], [False]),
        (["other"], []),
    ],
)
async def test_policies_of_the_destination_only_add_requirements(
    selected: list[str], partial: list[bool]
) -> None:
    request = with_steps((await harness(SYNC).plan()).to_json())
    names = {"key": "name", "operator": "In", "values": selected}
    spec = {
        "match": {"namespaceSelector": {"matchExpressions": [names]}},
        "require": {"signatures": 1},
    }
    labels = {each: {"name": each} for each in ("shop", "argocd", "web", "edge", "other")}
    context = PolicyContext((parse_policy({"spec": spec}),), NamespaceLabels(labels, complete=True))
    assert request.status.plan is not None
    facts = facts_of(request, request.status.plan)
    assert [each.partial for each in context.matching(facts)] == partial
    # The destination can be in another cluster.
    assert facts.existing_namespaces == {"shop", "argocd"}
